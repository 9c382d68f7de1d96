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

it('an acknowledgement fails if the share partition is fenced during the state write', async () => {
  const responses: ((response: WriteShareGroupStateResponse) => void)[] = [];
  const never = (): Promise<never> => Promise.reject(new Error('unexpected call'));
  const stored = { ...noError, stateEpoch: 1, startOffset: 0, stateBatches: [] };
  const state: ShareStateStore = {
    initialize: never,
    delete: never,
    readSummary: never,
    read: () => Promise.resolve({ results: [{ topicId, partitions: [stored] }] }),
    write: () => new Promise((resolve) => responses.push(resolve)),
  };
  const share = new SharePartition({
    groupId: 'workers',
    topicId,
    topic: 'jobs',
    partition: 0,
    leaderEpoch: toLeaderEpoch(0),
    clock: new SimulatedWorld({ seed: 1 }).runtimeFor(1).clock,
    state,
    settings: () => ({
      sessionTimeoutMs: 1000,
      heartbeatIntervalMs: 100,
      assignmentIntervalMs: 0,
      recordLockDurationMs: 1000,
      deliveryCountLimit: 5,
      partitionMaxRecordLocks: 100,
      isRenewAllowed: true,
      isReadCommitted: false,
      autoOffsetReset: 'earliest',
    }),
    firstOffset: () => Promise.resolve(0),
    onProgress: () => undefined,
    onUnusable: () => undefined,
  });
  await share.load();
  const batches = [{ firstOffset: 0, lastOffset: 0 }];
  share.acquire({ memberId: 'a', fetchOffset: 0, batches, recordsMax: 1, recordsPerRange: 1, isStrict: false });
  const acknowledgement = share.acknowledge('a', [{ firstOffset: 0, lastOffset: 0, types: ['accept'] }]);
  share.fence();
  responses[0]?.({ results: [{ topicId, partitions: [noError] }] });
  expect((await acknowledgement).errorCode).toBe(ErrorCode.NOT_LEADER_OR_FOLLOWER);
});
