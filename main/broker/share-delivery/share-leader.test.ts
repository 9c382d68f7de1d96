// Tests SharePartitionManager on a real partition log, with a stub share coordinator that accepts every read and write.

import { expect, it, vi } from 'vitest';
import { ReplicationTestCluster, testTopicId } from '../../../tests/support/replication-test-cluster.ts';
import type { TopicId } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { buildEndTransactionMarker } from '../../wire/records/control-records.ts';
import { LogError } from '../log/log-error.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import { ConfigResourceType } from '../metadata/settings-image.ts';
import { emptyMetadataImage } from '../metadata/metadata-image.ts';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { readShareGroupConfig } from '../coordinators/group/share/share-group-config.ts';
import type { ShareStateStore } from '../coordinators/share/share-state-store.ts';
import { SharePartitionManager } from './share-leader.ts';

const groupId = 'workers';
const requested = { topicId: testTopicId, partition: 0 };
const noError = { partition: 0, errorCode: ErrorCode.NONE, errorMessage: null };
const never = (): Promise<never> => Promise.reject(new Error('unexpected call'));
const acceptingStore: ShareStateStore = {
  initialize: never,
  delete: never,
  readSummary: never,
  read: () =>
    Promise.resolve({
      results: [
        { topicId: testTopicId, partitions: [{ ...noError, stateEpoch: 1, startOffset: 0, stateBatches: [] }] },
      ],
    }),
  write: () => Promise.resolve({ results: [{ topicId: testTopicId, partitions: [noError] }] }),
};

/** Starts a SharePartitionManager with the group configs in `settings`. */
async function start(settings: Readonly<Record<string, string>> = {}) {
  const logConfig = { minInsyncReplicas: 1, transactionPartitionVerificationEnable: false };
  const cluster = new ReplicationTestCluster({ seed: 1, nodeCount: 1, logConfig });
  const image = new MetadataDelta(emptyMetadataImage)
    .replayAll(
      Object.entries(settings).map(([name, value]) => ({
        name: 'ConfigRecord',
        version: 0,
        value: { resourceType: ConfigResourceType.GROUP, resourceName: groupId, name, value },
      })),
    )
    .apply(emptyMetadataImage.provenance);
  const { world } = cluster;
  await cluster.createTopic();
  const leader = new SharePartitionManager({
    clock: world.runtimeFor(1).clock,
    image: () => image,
    config: () => readShareGroupConfig(new BrokerSettings({})),
    state: acceptingStore,
    find: (topicId: TopicId, partition) => cluster.node(1).replicas.find(topicId, '', partition),
    onBytesOut: () => undefined,
  });
  /**
   * Starts a share fetch. In the returned object, `offsets` is null while the fetch waits, and then lists the first
   * offset of each acquired range. `errorCodes` lists the error code of each partition in the response.
   */
  const fetch = (memberId: string, connectionId = memberId) => {
    const member = { groupId, memberId, epoch: 0, connectionId };
    leader.openSession({ ...member, added: [requested], forgotten: [], hasAcknowledgements: false });
    const got: { offsets: number[] | null; errorCodes: number[] } = { offsets: null, errorCodes: [] };
    const sizes = { minBytes: 1, maxBytes: 1_000_000, recordsMax: 100, recordsPerRange: 100, isStrict: false };
    void leader.read({ groupId, memberId, partitions: [requested], maxWaitMs: 5000, ...sizes }).then(({ rows }) => {
      got.offsets = rows.flatMap(({ acquired }) => acquired.map((each) => each.firstOffset));
      got.errorCodes = rows.map(({ errorCode }) => errorCode);
    });
    return got;
  };
  return { cluster, world, leader, fetch };
}

it('a disconnected member’s waiting fetch acquires no records', async () => {
  const { cluster, world, leader, fetch } = await start();
  fetch('gone');
  const waiting = fetch('there');
  await world.runFor(100);
  leader.connectionClosed('gone');
  await world.settle(cluster.produce(1, ['a']), 1000);
  await world.runFor(100);
  expect(waiting.offsets).toEqual([0]);
});

it('when a member disconnects during a fetch, its acquired records go to another member', async () => {
  const { cluster, world, leader, fetch } = await start();
  await world.settle(cluster.produce(1, ['a']), 1000);
  const first = fetch('gone');
  await world.runFor(100);
  expect(first.offsets).toEqual([0]);
  fetch('gone');
  const waiting = fetch('there');
  await world.runFor(100);
  leader.connectionClosed('gone');
  await world.runFor(100);
  expect(waiting.offsets).toEqual([0]);
});

it('a member that reconnects gets new records on the new connection, not on the old one', async () => {
  const { cluster, world, leader, fetch } = await start();
  const lost = fetch('a', 'lost');
  await world.runFor(100);
  const waiting = fetch('a', 'new');
  await world.runFor(100);
  await world.settle(cluster.produce(1, ['a']), 1000);
  await world.runFor(100);
  expect([lost.offsets, waiting.offsets]).toEqual([[], [0]]);
  leader.connectionClosed('lost');
  await world.runFor(100);
  expect(leader.sessions.hasMembers(groupId)).toBe(true);
});

it('a large aborted transaction does not delay the records after it', async () => {
  const { cluster, world, fetch } = await start({ 'share.isolation.level': 'read_committed' });
  const partition = cluster.node(1).partition();
  const producer = { producerId: 1, producerEpoch: 0 };
  const record = { key: null, value: Buffer.from('a'), timestamp: 1 };
  const batchSize = 1000;
  for (let baseSequence = 0; baseSequence < 5 * batchSize; baseSequence += batchSize) {
    const records = Array.from({ length: batchSize }, () => record);
    const batch = buildBatch({ ...producer, baseSequence, isTransactional: true }, records);
    partition.appendAsLeader(batch, 1, { origin: 'client', verificationGuard: null, transactionVersion: 0 });
  }
  const headerFields = { baseOffset: 0, partitionLeaderEpoch: -1, timestampMs: 1 };
  const marker = buildEndTransactionMarker({ ...producer, ...headerFields, type: 'ABORT', coordinatorEpoch: 0 });
  partition.appendAsLeader(marker, 1, { origin: 'coordinator', verificationGuard: null, transactionVersion: 0 });
  await world.settle(cluster.produce(1, ['b']), 1000);
  const got = fetch('a');
  await world.runFor(100);
  expect(got.offsets?.at(-1)).toBe(5 * batchSize);
});

it('a fetch that reaches a corrupted batch returns a partition error', async () => {
  const { cluster, world, fetch } = await start();
  vi.spyOn(cluster.node(1).partition().log, 'read').mockImplementation(() => {
    throw new LogError(ErrorCode.CORRUPT_MESSAGE, 'the segment is damaged');
  });
  const got = fetch('a');
  await world.runFor(100);
  expect(got).toEqual({ offsets: [], errorCodes: [ErrorCode.CORRUPT_MESSAGE] });
});

it('a read_committed fetch that reaches a corrupted transaction marker returns a partition error', async () => {
  const { cluster, world, fetch } = await start({ 'share.isolation.level': 'read_committed' });
  const { log } = cluster.node(1).partition();
  const producer = { producerId: 1, producerEpoch: 0 };
  const headerFields = { baseOffset: 0, partitionLeaderEpoch: 0, timestampMs: 1 };
  const marker = buildEndTransactionMarker({ ...producer, ...headerFields, type: 'ABORT', coordinatorEpoch: 0 });
  marker.fill(0x7f, marker.length - 12);
  vi.spyOn(log, 'read').mockReturnValue({
    ...log.read(0, 1000, 'last-stable', true),
    records: [marker],
    sizeBytes: marker.length,
    abortedTransactions: [{ producerId: 1, firstOffset: 0, lastOffset: 0, lastStableOffset: 1 }],
  });
  const got = fetch('a');
  await world.runFor(100);
  expect(got).toEqual({ offsets: [], errorCodes: [ErrorCode.INVALID_RECORD] });
});
