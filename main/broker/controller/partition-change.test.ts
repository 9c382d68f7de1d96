// Tests the leader, ISR and ELR that result from a change to one partition.

import { describe, expect, it } from 'vitest';
import { toLeaderEpoch } from '../../core/ids.ts';
import { applyPartitionChangeRecord, type PartitionRegistration } from '../metadata/topics-image.ts';
import { buildPartitionChangeRecord, type PartitionChangeOptions } from './partition-change.ts';

function partition(fields: Partial<PartitionRegistration> = {}): PartitionRegistration {
  const replicas = fields.replicas ?? [1, 2, 3];
  return {
    replicas,
    directories: replicas.map((id) => `directory-of-broker-0${id}-`),
    inSyncReplicas: replicas,
    eligibleLeaderReplicas: [],
    lastKnownEligibleLeaders: [],
    removingReplicas: [],
    addingReplicas: [],
    leader: 1,
    leaderRecoveryState: 0,
    leaderEpoch: toLeaderEpoch(5),
    partitionEpoch: 7,
    ...fields,
  };
}

/** Returns the partition after the change, or null if nothing changes. */
function applyChange(
  before: PartitionRegistration,
  alive: readonly number[],
  options: Partial<PartitionChangeOptions> = {},
) {
  const record = buildPartitionChangeRecord({
    topicId: 'abcdefghijklmnopqrstug',
    partitionId: 0,
    partition: before,
    isAcceptableLeader: (id) => alive.includes(id),
    minInSyncReplicas: 2,
    isElrEnabled: true,
    defaultDirectory: (id) => `directory-of-broker-0${id}-`,
    ...options,
  });
  return record?.name === 'PartitionChangeRecord' ? applyPartitionChangeRecord(before, record.value) : null;
}

describe('leader election', () => {
  it('keeps a leader that is alive and in sync', () => {
    expect(applyChange(partition(), [1, 2, 3])).toBeNull();
  });

  it('elects the first in-sync replica in assignment order', () => {
    const now = applyChange(partition({ inSyncReplicas: [1, 3] }), [2, 3], { inSyncReplicas: [3] });
    expect(now).toMatchObject({ leader: 3, leaderEpoch: 6, partitionEpoch: 8, inSyncReplicas: [3] });
  });

  it('returns to the preferred leader only in a preferred election, and only if it is in sync', () => {
    expect(applyChange(partition({ leader: 2 }), [1, 2, 3])).toBeNull();
    expect(applyChange(partition({ leader: 2 }), [1, 2, 3], { election: 'preferred' })).toMatchObject({ leader: 1 });
    const lagging = partition({ leader: 2, inSyncReplicas: [2, 3] });
    expect(applyChange(lagging, [1, 2, 3], { election: 'preferred' })).toBeNull();
  });

  it('leaves the partition offline rather than lose acknowledged records', () => {
    const now = applyChange(partition({ inSyncReplicas: [1] }), [2, 3], { inSyncReplicas: [], isElrEnabled: false });
    expect(now).toMatchObject({ leader: -1, inSyncReplicas: [1] });
  });

  it('an unclean election picks a live out-of-sync replica and marks it as recovering', () => {
    const now = applyChange(partition({ inSyncReplicas: [1] }), [2, 3], {
      inSyncReplicas: [],
      isElrEnabled: false,
      election: 'unclean',
    });
    expect(now).toMatchObject({ leader: 2, inSyncReplicas: [2], leaderRecoveryState: 1 });
  });
});

describe('eligible leader replicas (ELR)', () => {
  it('include replicas that leave the ISR when it falls below min.insync.replicas', () => {
    expect(applyChange(partition(), [1, 2], { inSyncReplicas: [1, 2] })).toMatchObject({ eligibleLeaderReplicas: [] });
    const now = applyChange(partition({ inSyncReplicas: [1, 2] }), [1], { inSyncReplicas: [1] });
    expect(now).toMatchObject({ leader: 1, inSyncReplicas: [1], eligibleLeaderReplicas: [2] });
  });

  it('are elected cleanly when the ISR is empty', () => {
    const down = applyChange(partition({ inSyncReplicas: [1], eligibleLeaderReplicas: [2] }), [], {
      inSyncReplicas: [],
    });
    expect(down).toMatchObject({
      leader: -1,
      inSyncReplicas: [],
      eligibleLeaderReplicas: [1, 2],
      lastKnownEligibleLeaders: [1],
    });
    const afterElection = down === null ? null : applyChange(down, [2]);
    expect(afterElection).toMatchObject({
      leader: 2,
      inSyncReplicas: [2],
      eligibleLeaderReplicas: [1],
      leaderRecoveryState: 0,
    });
    expect(afterElection?.lastKnownEligibleLeaders).toEqual([]);
  });

  it('are cleared after an election when min.insync.replicas is 1', () => {
    const down = partition({ leader: -1, inSyncReplicas: [], eligibleLeaderReplicas: [1, 2] });
    const afterElection = applyChange(down, [2], { minInSyncReplicas: 1 });
    expect(afterElection).toMatchObject({ leader: 2, inSyncReplicas: [2], eligibleLeaderReplicas: [] });
  });

  it('exclude a replica that shut down uncleanly', () => {
    const options = { inSyncReplicas: [1], uncleanShutdownReplicas: [2] };
    const now = applyChange(partition({ inSyncReplicas: [1, 2] }), [1], options);
    expect(now).toMatchObject({ inSyncReplicas: [1], eligibleLeaderReplicas: [] });
  });

  it('exclude a broker that was removed from the replica set', () => {
    expect(applyChange(partition(), [1], { replicas: [1], inSyncReplicas: [1] })).toMatchObject({
      eligibleLeaderReplicas: [],
    });
  });

  it('with an empty ISR and ELR, only the last known leader is elected', () => {
    const lost = partition({ leader: -1, inSyncReplicas: [], lastKnownEligibleLeaders: [3] });
    expect(applyChange(lost, [1, 2])).toBeNull();
    expect(applyChange(lost, [1, 2, 3])).toMatchObject({ leader: 3, inSyncReplicas: [3], leaderRecoveryState: 1 });
  });

  it('a leader that can no longer lead is stored as the last known leader, although it stays in the ISR', () => {
    const now = applyChange(partition({ inSyncReplicas: [1] }), []);
    expect(now).toMatchObject({ leader: -1, inSyncReplicas: [1], lastKnownEligibleLeaders: [1] });
  });

  it('the last ISR member of a leaderless partition is stored as the last known leader', () => {
    // The replica's log directory is offline, so it is in the ISR but cannot lead.
    const before = partition({ leader: -1, inSyncReplicas: [1] });
    const empty = applyChange(before, [], { inSyncReplicas: [], uncleanShutdownReplicas: [1] });
    expect(empty).toMatchObject({ leader: -1, inSyncReplicas: [], lastKnownEligibleLeaders: [1] });
    const afterElection = empty === null ? null : applyChange(empty, [1, 2, 3]);
    expect(afterElection).toMatchObject({ leader: 1, leaderRecoveryState: 1 });
  });

  it('are cleared when the ISR reaches min.insync.replicas again', () => {
    const before = partition({ inSyncReplicas: [1], eligibleLeaderReplicas: [2] });
    expect(applyChange(before, [1, 2, 3], { inSyncReplicas: [1, 2] })).toMatchObject({ eligibleLeaderReplicas: [] });
  });
});

describe('reassignment', () => {
  it('adds the new replicas first and removes the old ones once the new ones are in sync', () => {
    const started = applyChange(partition(), [1, 2, 3, 4], {
      replicas: [2, 3, 4, 1],
      addingReplicas: [4],
      removingReplicas: [1],
    });
    expect(started).toMatchObject({ replicas: [2, 3, 4, 1], leader: 1, leaderEpoch: 5, inSyncReplicas: [1, 2, 3] });
    const done = started === null ? null : applyChange(started, [1, 2, 3, 4], { inSyncReplicas: [1, 2, 3, 4] });
    expect(done).toMatchObject({
      replicas: [2, 3, 4],
      inSyncReplicas: [2, 3, 4],
      addingReplicas: [],
      removingReplicas: [],
      leader: 2,
      leaderEpoch: 6,
    });
    expect(done?.directories).toHaveLength(3);
  });

  it('completes even below min.insync.replicas, unless it lowers the replication factor', () => {
    const moving = partition({
      replicas: [1, 2, 4, 3],
      addingReplicas: [4],
      removingReplicas: [3],
      inSyncReplicas: [1, 3],
    });
    expect(applyChange(moving, [1, 3, 4], { inSyncReplicas: [1, 3, 4] })).toMatchObject({
      replicas: [1, 2, 4],
      inSyncReplicas: [1, 4],
      addingReplicas: [],
      removingReplicas: [],
    });
    const belowMinimum = applyChange(moving, [1, 3, 4], { inSyncReplicas: [1, 3, 4], minInSyncReplicas: 3 });
    expect(belowMinimum).toMatchObject({ replicas: [1, 2, 4], inSyncReplicas: [1, 4] });
    // The replica being removed is already outside the ISR. Removing it therefore does not shrink the ISR, and the
    // reassignment can complete.
    const behind = applyChange({ ...moving, inSyncReplicas: [1] }, [1, 4], {
      inSyncReplicas: [1, 4],
      minInSyncReplicas: 3,
    });
    expect(behind).toMatchObject({ replicas: [1, 2, 4], inSyncReplicas: [1, 4] });
    const fewer = partition({ removingReplicas: [3], inSyncReplicas: [1, 3] });
    expect(applyChange(fewer, [1, 3])).toBeNull();
  });

  it('applies a pure reordering immediately, without bumping the leader epoch', () => {
    const now = applyChange(partition(), [1, 2, 3], { replicas: [3, 2, 1] });
    expect(now).toMatchObject({ replicas: [3, 2, 1], leader: 1, leaderEpoch: 5 });
  });

  it('bumps the leader epoch when a replica is removed, even if the leader is unchanged', () => {
    const now = applyChange(partition({ removingReplicas: [3], inSyncReplicas: [1, 2] }), [1, 2, 3]);
    expect(now).toMatchObject({ replicas: [1, 2], leader: 1, leaderEpoch: 6 });
  });
});
