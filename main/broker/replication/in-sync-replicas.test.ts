import { describe, expect, test } from 'vitest';
import { toBrokerId } from '../../core/ids.ts';
import { nextHighWatermark } from './high-watermark.ts';
import {
  proposeIsrExpansion,
  isCaughtUp,
  maximalIsr,
  outOfSyncReplicas,
  updateFollowerProgress,
  resetFollowerProgress,
  markCaughtUpIfIdle,
  proposeIsrShrink,
  newFollowerProgress,
  type FollowerProgress,
  type IsrState,
} from './in-sync-replicas.ts';

const [one, two, three] = [toBrokerId(1), toBrokerId(2), toBrokerId(3)];

function follower(id: number, logEndOffset: number, lastCaughtUpMs = 0): FollowerProgress {
  return { ...newFollowerProgress(toBrokerId(id)), logEndOffset, lastCaughtUpMs };
}

function committedIsr(...ids: number[]): IsrState {
  return { kind: 'committed', inSync: ids.map(toBrokerId) };
}

function highWatermark(
  inSync: IsrState,
  followers: FollowerProgress[],
  overrides: { inSyncMin?: number; eligible?: boolean } = {},
): number {
  return nextHighWatermark({
    leaderLogEndOffset: 100,
    followers,
    inSync,
    inSyncMin: overrides.inSyncMin ?? 1,
    nowMs: 50_000,
    replicaLagTimeMaxMs: 1000,
    eligibility: { isEligible: () => overrides.eligible ?? true },
  });
}

describe('follower progress', () => {
  test('a fetch at the log end marks the follower as caught up', () => {
    const progress = follower(2, -1, -Infinity);
    updateFollowerProgress(progress, 10, 0, 10, 500, 7);
    expect(progress).toMatchObject({ logEndOffset: 10, lastCaughtUpMs: 500, brokerEpoch: 7 });
  });

  test('a follower that reaches the log end seen at its previous fetch counts as caught up as of that fetch', () => {
    const progress = follower(2, -1, -Infinity);
    updateFollowerProgress(progress, 5, 0, 10, 500, 7);
    expect(progress.lastCaughtUpMs).toBe(-Infinity);
    updateFollowerProgress(progress, 10, 0, 30, 900, 7);
    expect(progress.lastCaughtUpMs).toBe(500);
  });

  test('an empty incremental fetch updates the caught-up time of a follower at the log end', () => {
    const progress = follower(2, -1);
    updateFollowerProgress(progress, 10, 0, 10, 500, 7);
    progress.contact = { lastFetchMs: 60_000 };
    markCaughtUpIfIdle(progress, 10);
    expect(isCaughtUp(progress, 11, 60_500, 1000)).toBe(true);
    expect(isCaughtUp(progress, 11, 61_001, 1000)).toBe(false);
  });

  test('an empty incremental fetch does not update the progress of a lagging follower', () => {
    const progress = follower(2, -1);
    updateFollowerProgress(progress, 5, 0, 10, 500, 7);
    progress.contact = { lastFetchMs: 60_000 };
    markCaughtUpIfIdle(progress, 10);
    expect(progress.lastFetchMs).toBe(500);
  });

  test('a new leader resets the lag timer only for ISR members', () => {
    const progress = follower(2, 50, 3);
    resetFollowerProgress(progress, true, 1000);
    expect(progress).toMatchObject({ logEndOffset: -1, lastCaughtUpMs: 1000 });
    resetFollowerProgress(progress, false, 1000);
    expect(isCaughtUp(progress, 100, 1000, 30_000)).toBe(false);
  });
});

describe('the ISR state', () => {
  test('a pending expansion adds the replica to the maximal ISR but not to the committed ISR', () => {
    const state = proposeIsrExpansion(committedIsr(1, 2), three);
    expect(state.inSync).toEqual([one, two]);
    expect(maximalIsr(state)).toEqual([one, two, three]);
  });

  test('a pending shrink keeps the removed replica in the maximal ISR', () => {
    const state = proposeIsrShrink(committedIsr(1, 2, 3), [three]);
    expect(state.proposed).toEqual([one, two]);
    expect(maximalIsr(state)).toEqual([one, two, three]);
  });

  test('only members that have lagged for longer than replica.lag.time.max.ms are out of sync', () => {
    const followers = [follower(2, 100, 0), follower(3, 90, 49_500), follower(4, 90, 48_999), follower(5, 90, 0)];
    expect(outOfSyncReplicas(committedIsr(1, 2, 3, 4), followers, 100, 50_000, 1000)).toEqual([4]);
  });
});

describe('the high watermark', () => {
  test('is the lowest log end offset in the ISR', () => {
    expect(highWatermark(committedIsr(1, 2, 3), [follower(2, 80), follower(3, 90)])).toBe(80);
  });

  test('ignores a replica outside the ISR', () => {
    expect(highWatermark(committedIsr(1, 2), [follower(2, 95), follower(3, 10)])).toBe(95);
  });

  test('waits for a replica that is joining the ISR or is eligible to join', () => {
    expect(highWatermark(proposeIsrExpansion(committedIsr(1, 2), three), [follower(2, 95), follower(3, 60)])).toBe(60);
    const caughtUp = follower(3, 60, 49_900);
    expect(highWatermark(committedIsr(1, 2), [follower(2, 95), caughtUp])).toBe(60);
    expect(highWatermark(committedIsr(1, 2), [follower(2, 95), caughtUp], { eligible: false })).toBe(95);
  });

  test('does not advance while the ISR is below min.insync.replicas', () => {
    expect(highWatermark(committedIsr(1), [follower(2, 10), follower(3, 10)], { inSyncMin: 2 })).toBe(-1);
  });

  test('does not advance until every ISR member has fetched', () => {
    expect(highWatermark(committedIsr(1, 2), [follower(2, -1)])).toBe(-1);
  });

  test('equals the log end offset with a single replica', () => {
    expect(highWatermark(committedIsr(1), [])).toBe(100);
  });
});
