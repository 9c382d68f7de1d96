// Tests ListOffsets, OffsetForLeaderEpoch, DeleteRecords, DescribeLogDirs and DescribeProducers against real logs, over
// the wire protocol.

import { describe, expect, test } from 'vitest';
import { toBrokerId } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { deleteRecordsApi } from '../../wire/protocol/messages/delete-records.ts';
import { describeLogDirsApi } from '../../wire/protocol/messages/describe-log-dirs.ts';
import { describeProducersApi } from '../../wire/protocol/messages/describe-producers.ts';
import {
  listOffsetsApi,
  type ListOffsetsRequest,
  type ListOffsetsResponse,
} from '../../wire/protocol/messages/list-offsets.ts';
import { offsetForLeaderEpochApi } from '../../wire/protocol/messages/offset-for-leader-epoch.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import {
  buildTestBatch,
  ReplicationTestCluster,
  testTopic,
  testTopicId,
} from '../../../tests/support/replication-test-cluster.ts';

type RequestedPartition = Encodable<ListOffsetsRequest['topics'][number]['partitions'][number]>;
type Row = ListOffsetsResponse['topics'][number]['partitions'][number];

async function startCluster(nodeCount: number, seed = 1): Promise<ReplicationTestCluster> {
  const created = new ReplicationTestCluster({ seed, nodeCount });
  await created.createTopic();
  return created;
}

async function listOffsets(
  testCluster: ReplicationTestCluster,
  requested: RequestedPartition,
  overrides: Encodable<ListOffsetsRequest> & { readonly version?: number; readonly nodeId?: number } = {},
): Promise<Row | undefined> {
  const { version = 11, nodeId = 1, ...rest } = overrides;
  const topics = [{ name: testTopic, partitions: [{ partitionIndex: 0, ...requested }] }];
  const response = await testCluster.world.settle(
    testCluster.send(nodeId, listOffsetsApi, { replicaId: -1, topics, ...rest }, version),
  );
  return response.topics[0]?.partitions[0];
}

async function produceAt(testCluster: ReplicationTestCluster, timestamp: number): Promise<void> {
  const records = buildBatch({}, [{ key: null, value: Buffer.from('x'), timestamp }]);
  const topicData = [{ topicId: testTopicId, partitionData: [{ index: 0, records }] }];
  await testCluster.world.settle(testCluster.send(1, produceApi, { acks: -1, timeoutMs: 1000, topicData }));
}

/** A zstd batch from Kafka's producer. Its three records have the timestamps 1750000002774, …2832 and …1684. */
const kafkaZstdBatch = [
  '00000000000000000000008d00000000027dce1359000400000002000001977420e6d6000001977420e710ffffffffff',
  'ffffffffffffffffff0000000328b52ffd0058800200320000000c64646e7a73791a786d65646e7479756c7566646100',
  '4000740208666f67792c6b79787764707a707862616c62676c79797561726d71002800831104027218727062686c746b',
  '627667777000010000',
].join('');

const earliest = -2;
const latest = -1;

describe('ListOffsets', () => {
  test('finds the earliest and latest offsets, a given timestamp, and the maximum timestamp', async () => {
    const one = await startCluster(1);
    for (const timestamp of [1000, 3000, 2000]) await produceAt(one, timestamp);
    expect(await listOffsets(one, { timestamp: earliest })).toMatchObject({
      errorCode: 0,
      timestamp: -1,
      offset: 0,
      leaderEpoch: 0,
    });
    expect(await listOffsets(one, { timestamp: latest })).toMatchObject({
      errorCode: 0,
      timestamp: -1,
      offset: 3,
      leaderEpoch: 0,
    });
    expect(await listOffsets(one, { timestamp: 1500 })).toMatchObject({ timestamp: 3000, offset: 1, leaderEpoch: 0 });
    expect(await listOffsets(one, { timestamp: -3 })).toMatchObject({ timestamp: 3000, offset: 1 });
    expect(await listOffsets(one, { timestamp: -4 })).toMatchObject({ offset: 0 });
    expect(await listOffsets(one, { timestamp: 9000 })).toMatchObject({
      errorCode: 0,
      timestamp: -1,
      offset: -1,
      leaderEpoch: -1,
    });
  });

  test('finds a timestamp inside a zstd batch that Kafka’s producer wrote', async () => {
    const one = await startCluster(1);
    const partitionData = [{ index: 0, records: Buffer.from(kafkaZstdBatch, 'hex') }];
    const topicData = [{ topicId: testTopicId, partitionData }];
    await one.world.settle(one.send(1, produceApi, { acks: -1, timeoutMs: 1000, topicData }));
    expect(await listOffsets(one, { timestamp: 1_750_000_002_800 })).toMatchObject({
      errorCode: ErrorCode.NONE,
      timestamp: 1_750_000_002_832,
      offset: 1,
    });
  });

  test('returns offset -1 for tiered storage queries, and rejects special timestamps that the request version does not support', async () => {
    const one = await startCluster(1);
    for (const timestamp of [-5, -6])
      expect(await listOffsets(one, { timestamp })).toMatchObject({ errorCode: 0, offset: -1 });
    for (const [timestamp, version] of [
      [-3, 6],
      [-4, 7],
      [-5, 8],
      [-6, 10],
    ] as const) {
      expect(await listOffsets(one, { timestamp }, { version })).toMatchObject({
        errorCode: ErrorCode.UNSUPPORTED_VERSION,
      });
    }
  });

  test('returns the high watermark to a consumer and the log end offset to a replica', async () => {
    const three = await startCluster(3);
    three.world.cutBoth(1, 3);
    await three.world.settle(three.produce(1, ['a'], { acks: 1 }));
    expect(await listOffsets(three, { timestamp: latest })).toMatchObject({ offset: 0 });
    expect(await listOffsets(three, { timestamp: latest }, { replicaId: 2 })).toMatchObject({ offset: 1 });
  });

  test('returns OFFSET_NOT_AVAILABLE on a new leader until the high watermark reaches the start of its epoch', async () => {
    const three = await startCluster(3);
    three.world.cutBoth(1, 3);
    three.world.cutBoth(2, 3);
    await three.world.settle(three.produce(1, ['a'], { acks: 1 }));
    await three.world.runFor(20);
    three.controller.elect(three.key, toBrokerId(2));
    await three.world.runUntil(() => three.node(2).partition().isLeader, 100);
    expect(await listOffsets(three, { timestamp: latest }, { nodeId: 2 })).toMatchObject({
      errorCode: ErrorCode.OFFSET_NOT_AVAILABLE,
    });
    expect(await listOffsets(three, { timestamp: latest }, { nodeId: 2, version: 4 })).toMatchObject({
      errorCode: ErrorCode.LEADER_NOT_AVAILABLE,
    });
    expect(await listOffsets(three, { timestamp: earliest }, { nodeId: 2 })).toMatchObject({ errorCode: 0, offset: 0 });
  });

  test('rejects unknown epochs, non-leaders, unknown partitions and duplicate partitions', async () => {
    const three = await startCluster(3);
    const code = async (requested: RequestedPartition, nodeId = 1): Promise<number | undefined> =>
      (await listOffsets(three, { timestamp: latest, ...requested }, { nodeId }))?.errorCode;
    expect(await code({ currentLeaderEpoch: 3 })).toBe(ErrorCode.UNKNOWN_LEADER_EPOCH);
    expect(await code({}, 2)).toBe(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    expect(await code({ partitionIndex: 4 })).toBe(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    const partitions = [
      { partitionIndex: 0, timestamp: latest },
      { partitionIndex: 0, timestamp: earliest },
    ];
    const duplicateResponse = await three.world.settle(
      three.send(1, listOffsetsApi, { replicaId: -1, topics: [{ name: testTopic, partitions }] }),
    );
    expect(duplicateResponse.topics[0]?.partitions.map((row) => row.errorCode)).toEqual([ErrorCode.INVALID_REQUEST]);
  });
});

describe('OffsetForLeaderEpoch', () => {
  test('returns the end offset of each epoch', async () => {
    const three = await startCluster(3);
    await three.world.settle(three.produce(1, ['a', 'b']));
    three.controller.elect(three.key, toBrokerId(2));
    await three.world.runFor(100);
    await three.world.settle(three.produce(2, ['c']));
    const send = async (leaderEpoch: number, currentLeaderEpoch = 1): Promise<unknown> => {
      const topics = [{ topic: testTopic, partitions: [{ partition: 0, currentLeaderEpoch, leaderEpoch }] }];
      return (await three.world.settle(three.send(2, offsetForLeaderEpochApi, { replicaId: -1, topics }))).topics[0]
        ?.partitions[0];
    };
    expect(await send(0)).toMatchObject({ errorCode: 0, leaderEpoch: 0, endOffset: 2 });
    expect(await send(1)).toMatchObject({ errorCode: 0, leaderEpoch: 1, endOffset: 3 });
    expect(await send(9)).toMatchObject({ errorCode: 0, leaderEpoch: -1, endOffset: -1 });
    expect(await send(0, 0)).toMatchObject({ errorCode: ErrorCode.FENCED_LEADER_EPOCH });
  });
});

describe('DeleteRecords', () => {
  async function deleteRecords(
    testCluster: ReplicationTestCluster,
    offset: number,
    timeoutMs = 5000,
  ): Promise<unknown> {
    const topics = [{ name: testTopic, partitions: [{ partitionIndex: 0, offset }] }];
    return (await testCluster.world.settle(testCluster.send(1, deleteRecordsApi, { topics, timeoutMs }))).topics[0]
      ?.partitions[0];
  }

  test('waits until every live replica has the new log start offset, without a polling delay', async () => {
    const three = await startCluster(3);
    await three.world.settle(three.produce(1, ['a', 'b', 'c']));
    await three.world.runFor(2000);
    const startMs = three.world.nowMs;
    expect(await deleteRecords(three, 2)).toMatchObject({ errorCode: 0, lowWatermark: 2 });
    expect(three.world.nowMs - startMs).toBeLessThan(60);
    for (const id of [1, 2, 3]) expect(three.node(id).partition().log.logStartOffset).toBe(2);
  });

  test('deletes up to the high watermark for offset -1, and rejects offsets out of range', async () => {
    const one = await startCluster(1);
    await one.world.settle(one.produce(1, ['a', 'b']));
    expect(await deleteRecords(one, 7)).toMatchObject({ errorCode: ErrorCode.OFFSET_OUT_OF_RANGE, lowWatermark: -1 });
    expect(await deleteRecords(one, -9)).toMatchObject({ errorCode: ErrorCode.OFFSET_OUT_OF_RANGE });
    expect(await deleteRecords(one, -1)).toMatchObject({ errorCode: 0, lowWatermark: 2 });
  });

  test('returns REQUEST_TIMED_OUT if a live replica does not catch up', async () => {
    const three = await startCluster(3);
    await three.world.settle(three.produce(1, ['a', 'b']));
    three.world.cutBoth(1, 3);
    expect(await deleteRecords(three, 1, 300)).toMatchObject({ errorCode: ErrorCode.REQUEST_TIMED_OUT });
    expect(three.node(1).partition().log.logStartOffset).toBe(1);
  });

  test('returns POLICY_VIOLATION for a compacted topic', async () => {
    const one = new ReplicationTestCluster({
      seed: 1,
      nodeCount: 1,
      logConfig: { hasDeletePolicy: false, isCompacted: true },
    });
    await one.createTopic();
    expect(await deleteRecords(one, 0)).toMatchObject({ errorCode: ErrorCode.POLICY_VIOLATION });
  });

  test('deletes the records of a topic whose cleanup.policy is empty', async () => {
    const one = new ReplicationTestCluster({
      seed: 1,
      nodeCount: 1,
      logConfig: { hasDeletePolicy: false, isCompacted: false },
    });
    await one.createTopic();
    await one.world.settle(one.produce(1, ['a', 'b']));
    expect(await deleteRecords(one, 1)).toMatchObject({ errorCode: ErrorCode.NONE, lowWatermark: 1 });
  });
});

describe('DescribeLogDirs and DescribeProducers', () => {
  test('DescribeLogDirs lists every replica with its size', async () => {
    const one = await startCluster(1);
    await one.world.settle(one.produce(1, ['a']));
    const response = await one.world.settle(one.send(1, describeLogDirsApi, { topics: null }));
    expect(response.results).toMatchObject([
      {
        errorCode: 0,
        logDir: '/data',
        topics: [
          {
            name: testTopic,
            partitions: [
              { partitionIndex: 0, partitionSize: buildTestBatch(['a']).length, offsetLag: 0, isFutureKey: false },
            ],
          },
        ],
      },
    ]);
    const emptyResponse = await one.world.settle(
      one.send(1, describeLogDirsApi, { topics: [{ topic: testTopic, partitions: [8] }] }),
    );
    expect(emptyResponse.results[0]?.topics).toEqual([]);
  });

  test('DescribeLogDirs combines several entries for one topic', async () => {
    const one = await startCluster(1);
    const topics = [0, 8].map((partition) => ({ topic: testTopic, partitions: [partition] }));
    const response = await one.world.settle(one.send(1, describeLogDirsApi, { topics }));
    expect(response.results[0]?.topics).toMatchObject([{ name: testTopic, partitions: [{ partitionIndex: 0 }] }]);
  });

  test('DescribeProducers lists idempotent producers with their last sequence', async () => {
    const one = await startCluster(1);
    const records = buildTestBatch(['a'], { producerId: 4, producerEpoch: 1, baseSequence: 0 });
    const topicData = [{ topicId: testTopicId, partitionData: [{ index: 0, records }] }];
    await one.world.settle(one.send(1, produceApi, { acks: 1, timeoutMs: 1000, topicData }));
    const topics = [{ name: testTopic, partitionIndexes: [0, 3] }];
    const response = await one.world.settle(one.send(1, describeProducersApi, { topics }));
    expect(response.topics[0]?.partitions).toMatchObject([
      {
        partitionIndex: 0,
        errorCode: 0,
        activeProducers: [{ producerId: 4, producerEpoch: 1, lastSequence: 0, currentTxnStartOffset: -1 }],
      },
      { partitionIndex: 3, errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION },
    ]);
  });

  test('DescribeProducers is also served by followers', async () => {
    const three = await startCluster(3);
    const records = buildTestBatch(['a'], { producerId: 4, producerEpoch: 1, baseSequence: 0 });
    const topicData = [{ topicId: testTopicId, partitionData: [{ index: 0, records }] }];
    await three.world.settle(three.send(1, produceApi, { acks: -1, timeoutMs: 1000, topicData }));
    const topics = [{ name: testTopic, partitionIndexes: [0] }];
    const response = await three.world.settle(three.send(2, describeProducersApi, { topics }));
    expect(response.topics[0]?.partitions).toMatchObject([
      { partitionIndex: 0, errorCode: 0, activeProducers: [{ producerId: 4, producerEpoch: 1, lastSequence: 0 }] },
    ]);
  });
});
