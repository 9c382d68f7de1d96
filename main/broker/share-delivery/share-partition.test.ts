// Tests one share partition, with a stub share coordinator whose responses the test controls.

import { expect, it } from 'vitest';
import { toLeaderEpoch, toTopicId } from '../../core/ids.ts';
import type { ShareStateStore } from '../coordinators/share/share-state-store.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { WriteShareGroupStateResponse } from '../../wire/protocol/messages/write-share-group-state.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { SharePartition } from './share-partition.ts';

const topicId = toTopicId('fZOYrdsgQeS0sd3Y312nGQ');
const noError = { partition: 0, errorCode: ErrorCode.NONE, errorMessage: null };

/** Loads a share partition with room for one in-flight record, and acquires that record for member `a`. */
async function startWithAcquiredRecord() {
  const world = new SimulatedWorld({ seed: 1 });
  const writes: Parameters<ShareStateStore['write']>[0][] = [];
  /** The value of `canAcquire` at each call of `onProgress`. */
  const progress: boolean[] = [];
  const responses: ((response: WriteShareGroupStateResponse) => void)[] = [];
  const never = (): Promise<never> => Promise.reject(new Error('unexpected call'));
  const stored = { ...noError, stateEpoch: 1, startOffset: 0, stateBatches: [] };
  const state: ShareStateStore = {
    initialize: never,
    delete: never,
    readSummary: never,
    read: () => Promise.resolve({ results: [{ topicId, partitions: [stored] }] }),
    write: (request) => {
      writes.push(request);
      return new Promise((resolve) => responses.push(resolve));
    },
  };
  const share = new SharePartition({
    groupId: 'workers',
    topicId,
    topic: 'jobs',
    partition: 0,
    leaderEpoch: toLeaderEpoch(0),
    clock: world.runtimeFor(1).clock,
    state,
    settings: () => ({
      sessionTimeoutMs: 1000,
      heartbeatIntervalMs: 100,
      assignmentIntervalMs: 0,
      recordLockDurationMs: 1000,
      deliveryCountLimit: 1,
      partitionMaxRecordLocks: 1,
      isRenewAllowed: true,
      isReadCommitted: false,
      autoOffsetReset: 'earliest',
    }),
    firstOffset: () => Promise.resolve(0),
    onProgress: ({ canAcquire }) => progress.push(canAcquire),
    onUnusable: () => undefined,
  });
  await share.load();
  const batches = [{ firstOffset: 0, lastOffset: 0 }];
  share.acquire({ memberId: 'a', fetchOffset: 0, batches, recordsMax: 1, recordsPerRange: 1, isStrict: false });
  return { world, share, writes, responses, progress };
}

it('archives a record whose last lock expires during a failed state write, and resumes delivery', async () => {
  const { world, share, writes, responses, progress } = await startWithAcquiredRecord();
  const acknowledgement = share.acknowledge('a', [{ firstOffset: 0, lastOffset: 0, types: ['accept'] }]);
  await world.runFor(2000);
  const unavailable = { ...noError, errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE };
  responses[0]?.({ results: [{ topicId, partitions: [unavailable] }] });
  expect((await acknowledgement).errorCode).toBe(ErrorCode.COORDINATOR_NOT_AVAILABLE);
  await world.runFor(10);
  responses[1]?.({ results: [{ topicId, partitions: [noError] }] });
  await world.runFor(10);
  expect(progress.at(-1)).toBe(true);
  const archived = { firstOffset: 0, lastOffset: 0, deliveryState: 4, deliveryCount: 1 };
  expect(writes[1]?.topics?.[0]?.partitions?.[0]?.stateBatches).toEqual([archived]);
});

it('an acknowledgement fails if the share partition is fenced during the state write', async () => {
  const { share, responses } = await startWithAcquiredRecord();
  const acknowledgement = share.acknowledge('a', [{ firstOffset: 0, lastOffset: 0, types: ['accept'] }]);
  share.fence();
  responses[0]?.({ results: [{ topicId, partitions: [noError] }] });
  expect((await acknowledgement).errorCode).toBe(ErrorCode.NOT_LEADER_OR_FOLLOWER);
});
