import { describe, expect, test } from 'vitest';
import { toBrokerId, toTopicId } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { fetchApi, type FetchRequest, type FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import {
  buildTestBatch,
  ReplicationTestCluster,
  testTopic,
  testTopicId,
} from '../../../tests/support/replication-test-cluster.ts';

type Position = Encodable<FetchRequest['topics'][number]['partitions'][number]>;
type Row = FetchResponse['responses'][number]['partitions'][number];

function fetchPosition(partition: number, fetchOffset: number, overrides: Position = {}): Position {
  return { partition, fetchOffset, partitionMaxBytes: 1024 * 1024, ...overrides };
}

function request(positions: Position[], overrides: Encodable<FetchRequest> = {}): Encodable<FetchRequest> {
  const topics = positions.length === 0 ? [] : [{ topicId: testTopicId, partitions: positions }];
  return { maxWaitMs: 0, minBytes: 1, maxBytes: 50 * 1024 * 1024, topics, ...overrides };
}

function rows(response: FetchResponse): Row[] {
  return response.responses.flatMap((topic) => topic.partitions);
}

function valuesOf(row: Row | undefined): string[] {
  const values: string[] = [];
  for (const batch of iterateBatches(row?.records ?? Buffer.alloc(0))) {
    for (const record of readBatchRecords(batch)) values.push(record.value?.toString() ?? '');
  }
  return values;
}

async function startSingleNode(partitionCount = 1): Promise<ReplicationTestCluster> {
  const cluster = new ReplicationTestCluster({ seed: 1, nodeCount: 1 });
  await cluster.createTopic(partitionCount);
  return cluster;
}

function fetch(
  cluster: ReplicationTestCluster,
  body: Encodable<FetchRequest>,
  version?: number,
  nodeId = 1,
): Promise<FetchResponse> {
  return cluster.world.settle(cluster.send(nodeId, fetchApi, body, version));
}

describe('a consumer fetch', () => {
  test('returns the committed records and the watermarks', async () => {
    const cluster = await startSingleNode();
    await cluster.world.settle(cluster.produce(1, ['a', 'b']));
    const [row] = rows(await fetch(cluster, request([fetchPosition(0, 1)])));
    expect(row).toMatchObject({
      errorCode: 0,
      highWatermark: 2,
      lastStableOffset: 2,
      logStartOffset: 0,
      abortedTransactions: null,
    });
    // Whole batches are returned, and the batch that contains offset 1 starts at offset 0.
    expect(valuesOf(row)).toEqual(['a', 'b']);
  });

  test('returns an empty list of aborted transactions, not null, with read_committed', async () => {
    const cluster = await startSingleNode();
    await cluster.world.settle(cluster.produce(1, ['a']));
    const [row] = rows(await fetch(cluster, request([fetchPosition(0, 0)], { isolationLevel: 1 })));
    expect(row?.abortedTransactions).toEqual([]);
  });

  test('can identify topics by name in versions 4 to 12', async () => {
    const cluster = await startSingleNode();
    await cluster.world.settle(cluster.produce(1, ['a']));
    const body = { maxWaitMs: 0, minBytes: 1, topics: [{ topic: testTopic, partitions: [fetchPosition(0, 0)] }] };
    for (const version of [4, 11, 12]) {
      const response = await fetch(cluster, body, version);
      expect(response.responses[0]?.topic).toBe(testTopic);
      expect(valuesOf(rows(response)[0])).toEqual(['a']);
    }
  });

  test('keeps waiting when its consumer closes the session, as in Kafka', async () => {
    const cluster = await startSingleNode();
    const { sessionId } = await fetch(cluster, request([fetchPosition(0, 0)], { sessionEpoch: 0 }));
    const startMs = cluster.world.nowMs;
    const waiting = cluster.send(1, fetchApi, request([], { sessionId, sessionEpoch: 1, maxWaitMs: 500 }));
    await cluster.world.runFor(100);
    const closing = cluster.send(1, fetchApi, request([], { sessionId, sessionEpoch: -1 }));
    await cluster.world.settle(waiting);
    expect(cluster.world.nowMs - startMs).toBeGreaterThanOrEqual(500);
    expect(await cluster.world.settle(closing)).toMatchObject({ errorCode: ErrorCode.NONE, sessionId: 0 });
    const afterwards = await fetch(cluster, request([], { sessionId, sessionEpoch: 2 }));
    expect(afterwards.errorCode).toBe(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
  });

  test('waits at the log end until the next append', async () => {
    const cluster = await startSingleNode();
    await cluster.world.runFor(100);
    const waiting = cluster.send(1, fetchApi, request([fetchPosition(0, 0)], { maxWaitMs: 5000 }));
    await cluster.world.runFor(300);
    const appendMs = cluster.world.nowMs;
    const produced = cluster.produce(1, ['a']);
    const response = await cluster.world.settle(waiting);
    expect(cluster.world.nowMs - appendMs).toBeLessThan(5);
    expect(valuesOf(rows(response)[0])).toEqual(['a']);
    await cluster.world.settle(produced);
  });

  test('returns no records once maxWaitMs has passed', async () => {
    const cluster = await startSingleNode();
    const startMs = cluster.world.nowMs;
    const response = await fetch(cluster, request([fetchPosition(0, 0)], { maxWaitMs: 700 }));
    expect(cluster.world.nowMs - startMs).toBeGreaterThanOrEqual(700);
    expect(rows(response)).toMatchObject([{ errorCode: 0, highWatermark: 0 }]);
  });

  test('waits until minBytes have accumulated across partitions', async () => {
    const cluster = await startSingleNode(2);
    const waiting = cluster.send(
      1,
      fetchApi,
      request([fetchPosition(0, 0), fetchPosition(1, 0)], { maxWaitMs: 5000, minBytes: 150 }),
    );
    let hasResponse = false;
    void waiting.then(() => (hasResponse = true));
    await cluster.world.settle(cluster.produce(1, ['a'], { index: 0 }));
    await cluster.world.runFor(20);
    expect(hasResponse).toBe(false);
    await cluster.world.settle(cluster.produce(1, ['b'], { index: 1 }));
    await cluster.world.settle(cluster.produce(1, ['c'], { index: 0 }));
    const response = await cluster.world.settle(waiting, 1000);
    expect(rows(response).map(valuesOf)).toEqual([['a', 'c'], ['b']]);
  });

  test('counts minBytes from zero for each parked fetch of a session', async () => {
    const cluster = await startSingleNode();
    const { sessionId } = await fetch(cluster, request([fetchPosition(0, 0)], { sessionEpoch: 0 }));
    const value = 'x'.repeat(200);
    for (const offset of [0, 1]) {
      const overrides = { sessionId, sessionEpoch: offset + 1, maxWaitMs: 5000, minBytes: 150 };
      const waiting = cluster.send(1, fetchApi, request([fetchPosition(0, offset)], overrides));
      await cluster.world.runFor(20);
      const appendMs = cluster.world.nowMs;
      await cluster.world.settle(cluster.produce(1, [value]));
      expect(rows(await cluster.world.settle(waiting)).map(valuesOf)).toEqual([[value]]);
      expect(cluster.world.nowMs - appendMs).toBeLessThan(100);
    }
  });

  test('exceeds the size limits only for the first batch', async () => {
    const cluster = await startSingleNode(2);
    await cluster.world.settle(cluster.produce(1, ['x'.repeat(2000)], { index: 0 }));
    await cluster.world.settle(cluster.produce(1, ['y'.repeat(2000)], { index: 1 }));
    const response = await fetch(cluster, request([fetchPosition(0, 0), fetchPosition(1, 0)], { maxBytes: 100 }));
    expect(rows(response).map((row) => valuesOf(row).length)).toEqual([1, 0]);
    const limited = await fetch(
      cluster,
      request([fetchPosition(0, 0, { partitionMaxBytes: 10 }), fetchPosition(1, 0, { partitionMaxBytes: 10 })]),
    );
    expect(rows(limited).map((row) => valuesOf(row).length)).toEqual([1, 0]);
  });

  test('returns partitions in request order, even if a topic is repeated', async () => {
    const cluster = await startSingleNode(2);
    const other = testTopicId.replace(/^./, 'z');
    const topics = [
      { topicId: testTopicId, partitions: [fetchPosition(1, 0)] },
      { topicId: other, partitions: [fetchPosition(0, 0)] },
      { topicId: testTopicId, partitions: [fetchPosition(0, 0)] },
    ];
    const { responses } = await fetch(cluster, request([], { topics }));
    expect(responses.map(({ topicId, partitions }) => [topicId, partitions[0]?.partitionIndex])).toEqual([
      [testTopicId, 1],
      [other, 0],
      [testTopicId, 0],
    ]);
  });

  test('fails for an offset out of range, an unknown leader epoch or an unknown partition', async () => {
    const cluster = await startSingleNode();
    await cluster.world.settle(cluster.produce(1, ['a']));
    const code = async (position: Position): Promise<number | undefined> =>
      rows(await fetch(cluster, request([position], { maxWaitMs: 500 })))[0]?.errorCode;
    expect(await code(fetchPosition(0, 2))).toBe(ErrorCode.OFFSET_OUT_OF_RANGE);
    expect(await code(fetchPosition(0, Number.MAX_SAFE_INTEGER))).toBe(ErrorCode.OFFSET_OUT_OF_RANGE);
    expect(await code(fetchPosition(0, 0, { currentLeaderEpoch: 5 }))).toBe(ErrorCode.UNKNOWN_LEADER_EPOCH);
    expect(await code(fetchPosition(9, 0))).toBe(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
  });

  test('fails with UNKNOWN_TOPIC_ID for an unknown topic id', async () => {
    const cluster = await startSingleNode();
    const topics = [{ topicId: 'AAAAAAAAAAAAAAAAAAAAzz'.slice(0, 21) + 'Q', partitions: [fetchPosition(0, 0)] }];
    const [row] = rows(await fetch(cluster, request([], { topics })));
    expect(row?.errorCode).toBe(ErrorCode.UNKNOWN_TOPIC_ID);
  });

  test('returns the diverging epoch if the last fetched epoch ends before the fetch offset', async () => {
    const cluster = new ReplicationTestCluster({ seed: 3 });
    await cluster.createTopic();
    await cluster.world.settle(cluster.produce(1, ['a', 'b']));
    cluster.controller.elect(cluster.key, toBrokerId(2));
    await cluster.world.runUntil(() => cluster.node(2).partition().isLeader, 1000);
    const [row] = rows(await fetch(cluster, request([fetchPosition(0, 5, { lastFetchedEpoch: 0 })]), undefined, 2));
    expect(row).toMatchObject({ errorCode: 0, divergingEpoch: { epoch: 0, endOffset: 2 } });
  });

  test('returns the new leader and its endpoint when sent to a former leader', async () => {
    const cluster = new ReplicationTestCluster({ seed: 4 });
    await cluster.createTopic();
    cluster.controller.elect(cluster.key, toBrokerId(2));
    await cluster.world.runFor(100);
    const old = await fetch(cluster, request([fetchPosition(0, 0, { currentLeaderEpoch: 0 })]), undefined, 1);
    expect(rows(old)[0]).toMatchObject({
      errorCode: ErrorCode.FENCED_LEADER_EPOCH,
      currentLeader: { leaderId: 2, leaderEpoch: 1 },
    });
    expect(old.nodeEndpoints).toMatchObject([{ nodeId: 2, host: '127.0.0.1', port: 9002, rack: 'rack-2' }]);
  });

  test('may read committed data from a follower with Fetch version 11 or later', async () => {
    const cluster = new ReplicationTestCluster({ seed: 5 });
    await cluster.createTopic();
    await cluster.world.settle(cluster.produce(1, ['a']));
    await cluster.world.runFor(50);
    expect(valuesOf(rows(await fetch(cluster, request([fetchPosition(0, 0)]), undefined, 3))[0])).toEqual(['a']);
    const byName = { maxWaitMs: 0, minBytes: 1, topics: [{ topic: testTopic, partitions: [fetchPosition(0, 0)] }] };
    expect(rows(await fetch(cluster, byName, 10, 3))[0]?.errorCode).toBe(ErrorCode.NOT_LEADER_OR_FOLLOWER);
  });

  test("is redirected to the in-sync replica in the consumer's rack", async () => {
    const cluster = new ReplicationTestCluster({ seed: 6, config: { isRackAwareReads: true } });
    await cluster.createTopic();
    await cluster.world.settle(cluster.produce(1, ['a']));
    await cluster.world.runFor(50);
    const [row] = rows(await fetch(cluster, request([fetchPosition(0, 0)], { rackId: 'rack-3', maxWaitMs: 5000 })));
    expect(row).toMatchObject({ errorCode: 0, preferredReadReplica: 3 });
    expect(row?.records?.length).toBe(0);
    const [sameRackRow] = rows(await fetch(cluster, request([fetchPosition(0, 0)], { rackId: 'rack-1' })));
    expect(sameRackRow).toMatchObject({ preferredReadReplica: -1 });
  });
});

describe('idle follower fetches', () => {
  test('the long polls of two idle followers complete together even if they started at different times', async () => {
    const cluster = new ReplicationTestCluster({ seed: 12 });
    await cluster.createTopic();
    const respondedMs: number[] = [];
    const waitedMs: number[] = [];
    for (const replicaId of [2, 3]) {
      const requestedMs = cluster.world.nowMs;
      const poll = request([fetchPosition(0, 0)], { maxWaitMs: 500, replicaState: { replicaId, replicaEpoch: -1 } });
      void cluster.send(1, fetchApi, poll).then(() => {
        respondedMs.push(cluster.world.nowMs);
        waitedMs.push(cluster.world.nowMs - requestedMs);
      });
      await cluster.world.runFor(130);
    }
    await cluster.world.runUntil(() => respondedMs.length === 2, 1000);
    // Allow the two response times to differ by the network latency.
    expect(Math.abs((respondedMs[1] ?? 0) - (respondedMs[0] ?? 0))).toBeLessThan(5);
    expect(Math.max(...waitedMs)).toBeLessThan(505);
    expect(Math.min(...waitedMs)).toBeGreaterThan(10);
  });
});

describe('a fetch session', () => {
  test('returns all partitions at first, and then only those that changed', async () => {
    const cluster = await startSingleNode(3);
    const opened = await fetch(
      cluster,
      request([fetchPosition(0, 0), fetchPosition(1, 0), fetchPosition(2, 0)], { sessionEpoch: 0 }),
    );
    expect(opened.sessionId).not.toBe(0);
    expect(rows(opened).map((row) => row.partitionIndex)).toEqual([0, 1, 2]);
    const { sessionId } = opened;
    const idle = await fetch(cluster, request([], { sessionId, sessionEpoch: 1 }));
    expect(idle).toMatchObject({ errorCode: 0, sessionId, responses: [] });
    await cluster.world.settle(cluster.produce(1, ['a'], { index: 1 }));
    const news = await fetch(cluster, request([], { sessionId, sessionEpoch: 2 }));
    expect(rows(news).map((row) => [row.partitionIndex, valuesOf(row)])).toEqual([[1, ['a']]]);
    // The fetch offset has not advanced, so the same records are returned again.
    const repeatedResponse = await fetch(cluster, request([], { sessionId, sessionEpoch: 3 }));
    expect(rows(repeatedResponse).map(valuesOf)).toEqual([['a']]);
    const past = await fetch(cluster, request([fetchPosition(1, 1)], { sessionId, sessionEpoch: 4 }));
    expect(past.responses).toEqual([]);
  });

  test('completes a waiting fetch when one of its partitions gets records', async () => {
    const cluster = await startSingleNode(3);
    const { sessionId } = await fetch(
      cluster,
      request([fetchPosition(0, 0), fetchPosition(1, 0), fetchPosition(2, 0)], { sessionEpoch: 0 }),
    );
    const waiting = cluster.send(1, fetchApi, request([], { sessionId, sessionEpoch: 1, maxWaitMs: 10_000 }));
    await cluster.world.runFor(1000);
    await cluster.world.settle(cluster.produce(1, ['a'], { index: 2 }));
    const response = await cluster.world.settle(waiting, 10);
    expect(rows(response).map((row) => [row.partitionIndex, valuesOf(row)])).toEqual([[2, ['a']]]);
  });

  test('resends the watermarks after a response with a diverging epoch', async () => {
    const cluster = new ReplicationTestCluster({ seed: 3 });
    await cluster.createTopic();
    await cluster.world.settle(cluster.produce(1, ['a', 'b']));
    cluster.controller.elect(cluster.key, toBrokerId(2));
    await cluster.world.runUntil(() => cluster.node(2).partition().isLeader, 1000);
    const position = (fetchOffset: number) => fetchPosition(0, fetchOffset, { lastFetchedEpoch: 0 });
    const { sessionId, ...opened } = await fetch(cluster, request([position(5)], { sessionEpoch: 0 }), undefined, 2);
    expect(rows({ sessionId, ...opened })[0]?.divergingEpoch).toMatchObject({ epoch: 0, endOffset: 2 });
    // A follower ignores the watermarks in a response with a diverging epoch, so the next response must include them
    // again.
    const next = await fetch(cluster, request([position(2)], { sessionId, sessionEpoch: 1 }), undefined, 2);
    expect(rows(next)).toMatchObject([{ partitionIndex: 0, logStartOffset: 0 }]);
  });

  test('rotates through the partitions when a response cannot fit them all within maxBytes', async () => {
    const cluster = await startSingleNode(2);
    for (const index of [0, 1])
      await cluster.world.settle(cluster.produce(1, [`p${index}`.padEnd(500, 'x')], { index }));
    const { sessionId } = await fetch(
      cluster,
      request([fetchPosition(0, 0), fetchPosition(1, 0)], { sessionEpoch: 0, maxBytes: 1 }),
    );
    const seen: (number | undefined)[] = [];
    for (let epoch = 1; epoch <= 4; epoch++) {
      const response = await fetch(cluster, request([], { sessionId, sessionEpoch: epoch, maxBytes: 1 }));
      seen.push(rows(response).find((row) => row.records !== null && row.records.length > 0)?.partitionIndex);
    }
    expect(new Set(seen)).toEqual(new Set([0, 1]));
  });

  test('drops forgotten partitions and closes when none remain', async () => {
    const cluster = await startSingleNode(2);
    const { sessionId } = await fetch(
      cluster,
      request([fetchPosition(0, 0), fetchPosition(1, 0)], { sessionEpoch: 0 }),
    );
    const forget = (partitions: number[]): Encodable<FetchRequest> => ({
      forgottenTopicsData: [{ topicId: testTopicId, partitions }],
    });
    await fetch(cluster, request([], { sessionId, sessionEpoch: 1, ...forget([0]) }));
    await cluster.world.settle(cluster.produce(1, ['a'], { index: 0 }));
    expect((await fetch(cluster, request([], { sessionId, sessionEpoch: 2 }))).responses).toEqual([]);
    expect((await fetch(cluster, request([], { sessionId, sessionEpoch: 3, ...forget([1]) }))).sessionId).toBe(0);
    const closedSessionResponse = await fetch(cluster, request([], { sessionId, sessionEpoch: 4 }));
    expect(closedSessionResponse.errorCode).toBe(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
  });

  test('rejects a wrong epoch, an unknown id and a switch from topic ids to names', async () => {
    const cluster = await startSingleNode();
    const { sessionId } = await fetch(cluster, request([fetchPosition(0, 0)], { sessionEpoch: 0 }));
    const code = async (overrides: Encodable<FetchRequest>, version?: number): Promise<number> =>
      (await fetch(cluster, request([], overrides), version)).errorCode;
    expect(await code({ sessionId, sessionEpoch: 7 })).toBe(ErrorCode.INVALID_FETCH_SESSION_EPOCH);
    expect(await code({ sessionId: sessionId + 1, sessionEpoch: 1 })).toBe(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
    expect(await code({ sessionId, sessionEpoch: 1 }, 12)).toBe(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);
  });

  test('no session is created when the cache is full, but the fetch is still served', async () => {
    const cluster = new ReplicationTestCluster({ seed: 9, nodeCount: 1, config: { fetchSessionSlotsMax: 1 } });
    await cluster.createTopic(1);
    expect((await fetch(cluster, request([fetchPosition(0, 0)], { sessionEpoch: 0 }))).sessionId).not.toBe(0);
    const second = await fetch(cluster, request([fetchPosition(0, 0)], { sessionEpoch: 0 }));
    expect(second.sessionId).toBe(0);
    expect(rows(second)).toMatchObject([{ errorCode: 0 }]);
  });

  test('a session that has been idle for two minutes is evicted to make room for a new one', async () => {
    const cluster = new ReplicationTestCluster({ seed: 10, nodeCount: 1, config: { fetchSessionSlotsMax: 1 } });
    await cluster.createTopic(1);
    await fetch(cluster, request([fetchPosition(0, 0)], { sessionEpoch: 0 }));
    await cluster.world.runFor(121_000);
    expect((await fetch(cluster, request([fetchPosition(0, 0)], { sessionEpoch: 0 }))).sessionId).not.toBe(0);
  });
});

describe('a fetch with an unauthorized topic', () => {
  const secret = 'secret';
  const secretId = toTopicId('c2VjcmV0LXNlY3JldC1zZQ');
  const denySecret = (topicId: string): number =>
    topicId === secretId ? ErrorCode.TOPIC_AUTHORIZATION_FAILED : ErrorCode.NONE;
  const both = [testTopicId, secretId].map((topicId) => ({ topicId, partitions: [fetchPosition(0, 0)] }));

  async function startWithTwoTopics(): Promise<ReplicationTestCluster> {
    const cluster = await startSingleNode();
    cluster.controller.createTopic(secret, secretId, 1, [1]);
    await cluster.world.runFor(100);
    const hidden = buildTestBatch(['hidden']);
    const topicData = [{ topicId: secretId, partitionData: [{ index: 0, records: hidden }] }];
    await cluster.world.settle(cluster.send(1, produceApi, { acks: 1, timeoutMs: 1000, topicData }));
    return cluster;
  }

  /** Fetches with an authorization filter, as the handler does, and round-trips both messages through the codec. */
  async function guardedFetch(
    cluster: ReplicationTestCluster,
    body: Encodable<FetchRequest>,
    checkAccess = denySecret,
  ): Promise<FetchResponse> {
    const version = fetchApi.versions.max;
    const decoded = fetchApi.request.decodeFrom(fetchApi.request.encodeToBuffer(version, body), version);
    const reply = await cluster.node(1).replicas.fetch(decoded, version, checkAccess);
    return fetchApi.response.decodeFrom(fetchApi.response.encodeToBuffer(version, reply), version);
  }

  const codesOf = ({ responses }: FetchResponse) =>
    responses.map(({ topicId, partitions }) => [topicId, partitions[0]?.errorCode, valuesOf(partitions[0])]);
  const refusal = [secretId, ErrorCode.TOPIC_AUTHORIZATION_FAILED, []];

  test("fails only the unauthorized topic and still returns the other topic's records", async () => {
    const cluster = await startWithTwoTopics();
    await cluster.world.settle(cluster.produce(1, ['a']));
    const reply = await cluster.world.settle(guardedFetch(cluster, { ...request([]), topics: both }));
    expect(codesOf(reply)).toEqual([[testTopicId, 0, ['a']], refusal]);
  });

  test('an incremental fetch rechecks access to the topics in its session and returns the error', async () => {
    const cluster = await startWithTwoTopics();
    const opening = { ...request([], { sessionEpoch: 0 }), topics: both.slice(1) };
    const { sessionId } = await cluster.world.settle(guardedFetch(cluster, opening, () => ErrorCode.NONE));
    const next = guardedFetch(cluster, request([], { sessionId, sessionEpoch: 1 }), () => ErrorCode.UNKNOWN_TOPIC_ID);
    expect(codesOf(await cluster.world.settle(next))).toEqual([[secretId, ErrorCode.UNKNOWN_TOPIC_ID, []]]);
  });

  test('fails immediately if the unauthorized topic is the only one requested', async () => {
    const cluster = await startWithTwoTopics();
    const startMs = cluster.world.nowMs;
    const topics = both.slice(1);
    const body = { ...request([], { maxWaitMs: 5000 }), topics };
    expect(codesOf(await cluster.world.settle(guardedFetch(cluster, body)))).toEqual([refusal]);
    expect(cluster.world.nowMs - startMs).toBeLessThan(100);
  });

  test('keeps waiting when records are appended only to the unauthorized topic', async () => {
    const cluster = await startWithTwoTopics();
    const waiting = guardedFetch(cluster, { ...request([], { maxWaitMs: 5000 }), topics: both });
    let hasResponse = false;
    void waiting.then(() => (hasResponse = true));
    const topicData = [{ topicId: secretId, partitionData: [{ index: 0, records: buildTestBatch(['more']) }] }];
    await cluster.world.settle(cluster.send(1, produceApi, { acks: 1, timeoutMs: 1000, topicData }));
    await cluster.world.runFor(500);
    expect(hasResponse).toBe(false);
    await cluster.world.settle(cluster.produce(1, ['a']));
    expect(codesOf(await cluster.world.settle(waiting, 10))).toEqual([[testTopicId, 0, ['a']], refusal]);
  });

  test('repeats the authorization error in every response of a fetch session', async () => {
    const cluster = await startWithTwoTopics();
    const opened = await cluster.world.settle(
      guardedFetch(cluster, { ...request([], { sessionEpoch: 0 }), topics: both }),
    );
    const { sessionId } = opened;
    for (const sessionEpoch of [1, 2]) {
      const next = await cluster.world.settle(guardedFetch(cluster, request([], { sessionId, sessionEpoch })));
      expect(codesOf(next)).toEqual([refusal]);
    }
  });
});
