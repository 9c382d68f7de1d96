import { describe, expect, test } from 'vitest';
import { toBrokerId } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { produceApi, type ProduceRequest, type ProduceResponse } from '../../wire/protocol/messages/produce.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import {
  buildTestBatch,
  ReplicationTestCluster,
  testTopic,
  testTopicId,
} from '../../../tests/support/replication-test-cluster.ts';

type Row = ProduceResponse['responses'][number]['partitionResponses'][number];

function request(records: Buffer | null, overrides: Encodable<ProduceRequest> = {}): Encodable<ProduceRequest> {
  const topicData = [{ topicId: testTopicId, name: testTopic, partitionData: [{ index: 0, records }] }];
  return { acks: 1, timeoutMs: 1000, topicData, ...overrides };
}

async function startSingleNode(
  logConfig: ConstructorParameters<typeof ReplicationTestCluster>[0]['logConfig'] = {},
): Promise<ReplicationTestCluster> {
  const cluster = new ReplicationTestCluster({ seed: 1, nodeCount: 1, logConfig });
  await cluster.createTopic();
  return cluster;
}

async function send(
  cluster: ReplicationTestCluster,
  body: Encodable<ProduceRequest>,
  version?: number,
): Promise<ProduceResponse> {
  return cluster.world.settle(cluster.send(1, produceApi, body, version));
}

async function rowOf(
  cluster: ReplicationTestCluster,
  body: Encodable<ProduceRequest>,
  version?: number,
): Promise<Row | undefined> {
  return (await send(cluster, body, version)).responses[0]?.partitionResponses[0];
}

describe('Produce', () => {
  test('identifies topics by name up to version 12, and by id from version 13', async () => {
    const cluster = await startSingleNode();
    for (const [at, version] of [3, 7, 9, 12, 13].entries()) {
      expect(await rowOf(cluster, request(buildTestBatch(['a'])), version)).toMatchObject({
        errorCode: 0,
        baseOffset: at,
        logAppendTimeMs: -1,
      });
    }
  });

  test('rejects unknown topic ids and partitions individually', async () => {
    const cluster = await startSingleNode();
    const partitionData = [{ index: 0, records: buildTestBatch(['a']) }];
    const unknownId = await send(
      cluster,
      request(null, { topicData: [{ topicId: testTopicId.replace(/^./, 'z'), partitionData }] }),
    );
    expect(unknownId.responses[0]?.partitionResponses).toMatchObject([
      { errorCode: ErrorCode.UNKNOWN_TOPIC_ID, baseOffset: -1 },
    ]);
    const mixed = await send(
      cluster,
      request(null, {
        topicData: [
          { topicId: testTopicId, partitionData: [{ index: 5, records: buildTestBatch(['a']) }, ...partitionData] },
        ],
      }),
    );
    expect(mixed.responses[0]?.partitionResponses.map((row) => row.errorCode)).toEqual([
      ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
      0,
    ]);
  });

  test('writes nothing if acks is invalid', async () => {
    const cluster = await startSingleNode();
    expect(await rowOf(cluster, request(buildTestBatch(['a']), { acks: 2 }))).toMatchObject({
      errorCode: ErrorCode.INVALID_REQUIRED_ACKS,
    });
    expect(cluster.node(1).partition().log.logEndOffset).toBe(0);
  });

  test("finishes appending a request with hundreds of partitions before starting the connection's next request", async () => {
    const cluster = new ReplicationTestCluster({ seed: 3 });
    await cluster.createTopic(900);
    // Node 1 leads every third partition.
    const indexes = Array.from({ length: 300 }, (_, at) => at * 3);
    const partitionData = indexes.map((index) => ({ index, records: buildTestBatch([`first of ${index}`]) }));
    const large = cluster.send(1, produceApi, {
      acks: -1,
      timeoutMs: 1000,
      topicData: [{ topicId: testTopicId, partitionData }],
    });
    const next = cluster.produce(1, ['second'], { index: 897 });
    const { responses } = await cluster.world.settle(large);
    expect(
      responses[0]?.partitionResponses.map(({ index, errorCode, baseOffset }) => [index, errorCode, baseOffset]),
    ).toEqual(indexes.map((index) => [index, 0, 0]));
    expect(await cluster.world.settle(next)).toMatchObject({ errorCode: 0, baseOffset: 1 });
    await cluster.world.runFor(100);
    expect(cluster.values(2, 897)).toEqual(['first of 897', 'second']);
    expect(cluster.values(3, 0)).toEqual(['first of 0']);
  });

  test('with acks=0, sends no response, and closes the connection only if the append fails', async () => {
    const cluster = await startSingleNode();
    const good = cluster.send(1, produceApi, request(buildTestBatch(['a']), { acks: 0 }));
    let isRejected = false;
    good.catch(() => (isRejected = true));
    await cluster.world.runFor(100);
    expect(isRejected).toBe(false);
    expect(cluster.values(1)).toEqual(['a']);
    const bad = cluster.send(1, produceApi, request(Buffer.from('no batch'), { acks: 0 }));
    bad.catch(() => {});
    await cluster.world.runFor(100);
    expect(isRejected).toBe(true);
  });

  test("rejects corrupt or invalid records with Kafka's error codes", async () => {
    const cluster = await startSingleNode();
    const batch = buildTestBatch(['a']);
    batch[batch.length - 1] = (batch[batch.length - 1] ?? 0) ^ 1;
    expect(await rowOf(cluster, request(batch))).toMatchObject({
      errorCode: ErrorCode.CORRUPT_MESSAGE,
      baseOffset: -1,
      logStartOffset: -1,
    });
    expect(await rowOf(cluster, request(null))).toMatchObject({ errorCode: ErrorCode.INVALID_RECORD });
    expect(await rowOf(cluster, request(Buffer.concat([buildTestBatch(['a']), buildTestBatch(['b'])])))).toMatchObject({
      errorCode: ErrorCode.INVALID_RECORD,
    });
  });

  test('identifies the invalid records in recordErrors', async () => {
    const cluster = await startSingleNode({ isCompacted: true, hasDeletePolicy: false });
    const row = await rowOf(cluster, request(buildTestBatch(['without a key'])));
    expect(row).toMatchObject({ errorCode: ErrorCode.INVALID_RECORD, baseOffset: -1, logStartOffset: 0 });
    expect(row?.recordErrors.map((each) => each.batchIndex)).toEqual([0]);
    expect(row?.errorMessage).not.toBeNull();
  });

  test('returns the append time for a LogAppendTime topic', async () => {
    const cluster = await startSingleNode({ messageTimestampType: 'LogAppendTime' });
    const row = await rowOf(cluster, request(buildTestBatch(['a'])));
    expect(row?.logAppendTimeMs).toBeGreaterThan(Date.UTC(2025, 11, 1));
  });

  test('deduplicates a repeated sequence number and returns the original offset', async () => {
    const cluster = await startSingleNode();
    const batch = (baseSequence: number): Buffer =>
      buildTestBatch(['a'], { producerId: 4, producerEpoch: 0, baseSequence });
    expect(await rowOf(cluster, request(batch(0)))).toMatchObject({ errorCode: 0, baseOffset: 0 });
    expect(await rowOf(cluster, request(batch(1)))).toMatchObject({ errorCode: 0, baseOffset: 1 });
    expect(await rowOf(cluster, request(batch(0), { acks: -1 }))).toMatchObject({ errorCode: 0, baseOffset: 0 });
    expect(await rowOf(cluster, request(batch(9)))).toMatchObject({
      errorCode: ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
    });
    expect(cluster.node(1).partition().log.logEndOffset).toBe(2);
  });

  test('rejects a transactional batch without a transactional id or without coordinator verification', async () => {
    const cluster = await startSingleNode();
    const records = (): Buffer =>
      buildBatch({ producerId: 4, producerEpoch: 0, baseSequence: 0, isTransactional: true }, [
        { key: null, value: Buffer.from('a'), timestamp: 1 },
      ]);
    expect(await rowOf(cluster, request(records()))).toMatchObject({
      errorCode: ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
    });
    expect(await rowOf(cluster, request(records(), { transactionalId: 't' }))).toMatchObject({
      errorCode: ErrorCode.NOT_ENOUGH_REPLICAS,
      errorMessage:
        'Unable to verify the partition has been added to the transaction. Underlying error: COORDINATOR_NOT_AVAILABLE',
    });
    expect(cluster.node(1).partition().log.logEndOffset).toBe(0);
  });

  test('on a former leader, returns the current leader and its endpoint', async () => {
    const cluster = new ReplicationTestCluster({ seed: 2 });
    await cluster.createTopic();
    cluster.controller.elect(cluster.key, toBrokerId(2));
    await cluster.world.runFor(100);
    const response = await send(cluster, request(buildTestBatch(['a'])));
    expect(response.responses[0]?.partitionResponses).toMatchObject([
      { errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER, currentLeader: { leaderId: 2, leaderEpoch: 1 } },
    ]);
    expect(response.nodeEndpoints).toMatchObject([{ nodeId: 2, port: 9002 }]);
    // Produce versions before 10 have no fields for the current leader. Such a client must still get
    // NOT_LEADER_OR_FOLLOWER, not a closed connection.
    for (const version of [3, 9]) {
      const old = await rowOf(cluster, request(buildTestBatch(['a'])), version);
      expect(old).toMatchObject({ errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER });
    }
  });
});
