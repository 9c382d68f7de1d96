// Checks how the message reader and producer use the network, against a simulated broker. The tests imitate other Kafka
// implementations by intercepting the client's `send`.

import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import type { InputOf } from '../../contract/contract.ts';
import type { RecordEndpointOutputs, RecordView, PartitionOffset } from '../../contract/endpoints/records.ts';
import { encodeBase64 } from '../../core/encoding/bytes.ts';
import { pause } from '../../runtime/pause.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { RecordPacker } from '../../serde/records/packed-records.ts';
import type { RequestBody, SendOptions } from '../../wire/net/rpc-client.ts';
import { LoginError } from '../../wire/net/sasl/sasl-client.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { accumulateTopicReadWarnings, noReadWarnings } from '../common/search/read-obstacles.ts';
import { alterClientQuotasApi } from '../../wire/protocol/messages/alter-client-quotas.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteRecordsApi } from '../../wire/protocol/messages/delete-records.ts';
import { fetchApi, type FetchRequest, type FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import { listOffsetsApi, type ListOffsetsRequest } from '../../wire/protocol/messages/list-offsets.ts';
import { produceApi, type ProduceRequest } from '../../wire/protocol/messages/produce.ts';
import type { Api } from '../../wire/protocol/schema.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { RecordBatch } from '../../wire/records/record-batch.ts';
import { ClusterClient, type TopicMetadata } from '../../cluster/client/cluster-client.ts';
import { RecordEndpointHandlers } from './record-handlers.ts';

const clientNode = 200;
const topic = 'orders';
const megabyte = 1_000_000;

type Interceptor = (api: Api, request: unknown, send: () => Promise<unknown>) => Promise<unknown>;

class InterceptedClient extends ClusterClient {
  intercept: Interceptor = (_api, _request, send) => send();
  hasTopicIds = true;

  override topic(name: string): TopicMetadata | null {
    const known = super.topic(name);
    return known === null || this.hasTopicIds ? known : { ...known, topicId: zeroUuid };
  }

  override send<Q, P>(nodeId: number, api: Api<Q, P>, body: RequestBody<Q>, options?: SendOptions): Promise<P> {
    const request: unknown = typeof body === 'function' ? (body as (version: number) => unknown)(0) : body;
    return this.intercept(api as Api, request, () => super.send(nodeId, api, body, options)) as Promise<P>;
  }
}

/** Starts a broker with a topic of 1 KB records. */
async function setUp({ partitions = 1, batches = 40, batchRecords = 15, isCompressed = false } = {}) {
  const cluster = new SimulatedCluster(1, 1, { 'min.insync.replicas': '1', 'default.replication.factor': '1' });
  await cluster.startAll();
  const { world } = cluster;
  const topics = [{ name: topic, numPartitions: partitions, replicationFactor: 1 }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.waitForPartitions(1, topic, (all) => all.every(({ leaderId }) => leaderId === 1));
  const { topicId } = await cluster.metadata(1, topic);
  const record = { key: null, value: Buffer.alloc(1000, 'x'), headers: [], timestamp: 1 };
  for (let batch = 0; batch < batches; batch++) {
    const partitionData = Array.from({ length: partitions }, (_, index) => ({
      index,
      records: buildBatch(
        { compression: isCompressed ? 'lz4' : 'none' },
        Array<typeof record>(batchRecords).fill(record),
      ),
    }));
    await cluster.sendWithRetry(1, produceApi, { acks: -1, timeoutMs: 5000, topicData: [{ topicId, partitionData }] });
  }
  const runtime = world.runtimeFor(clientNode);
  const client = new InterceptedClient({ runtime, bootstrap: [{ host: 'node-1', port: 19092 }], clientId: 'page' });
  const handlers = new RecordEndpointHandlers(client, runtime).handlers();
  const received = { bytes: 0 };
  world.network.onData = (_from, to, bytes) => void (received.bytes += to === clientNode ? bytes.length : 0);
  const settle = <T>(result: T | Promise<T>): Promise<T> => world.settle(Promise.resolve(result), 60_000);
  const start = Array.from({ length: partitions }, (_, partition) => ({ partition, offset: 0 }));
  const read = (positions: readonly PartitionOffset[] = start, overrides: Partial<InputOf<'messages.read'>> = {}) =>
    settle(handlers['messages.read']({ ...page, positions: [...positions], ...overrides }));
  /** Reads until `count` messages have arrived or the topic ends. Fails the test if a response makes no progress. */
  const readMany = async (count: number, from: readonly PartitionOffset[] = start) => {
    const responses: RecordEndpointOutputs['messages.read'][] = [];
    const messages: RecordView[] = [];
    for (let positions = from; messages.length < count && responses.at(-1)?.atEnd !== true;) {
      const response = await read(positions, { limit: Math.min(page.limit, count - messages.length) });
      expect(response.problems).toEqual([]);
      expect(response.atEnd || response.scanned > 0 || response.gaps.length > 0).toBe(true);
      responses.push(response);
      messages.push(...response.messages);
      ({ positions } = response);
    }
    return { responses, messages };
  };
  const deleteBefore = (offset: number) =>
    cluster.sendWithRetry(1, deleteRecordsApi, {
      topics: [{ name: topic, partitions: [{ partitionIndex: 0, offset }] }],
      timeoutMs: 5000,
    });
  const limitRate = async (value: number): Promise<void> => {
    const entity = [{ entityType: 'client-id', entityName: 'page' }];
    const ops = [{ key: 'consumer_byte_rate', value, remove: false }];
    await cluster.sendWithRetry(1, alterClientQuotasApi, { entries: [{ entity, ops }] });
    await world.runFor(100);
  };
  const produceAt = (index: number, timestamps: readonly number[]) => {
    const records = buildBatch(
      {},
      timestamps.map((timestamp) => ({ ...record, timestamp })),
    );
    const topicData = [{ topicId, partitionData: [{ index, records }] }];
    return cluster.sendWithRetry(1, produceApi, { acks: -1, timeoutMs: 5000, topicData });
  };
  const { clock } = runtime;
  return { clock, client, handlers, received, settle, read, readMany, deleteBefore, limitRate, produceAt };
}

const page: Omit<InputOf<'messages.read'>, 'positions'> = {
  topic,
  until: [],
  isolation: 'read_uncommitted',
  limit: 200,
  scanMax: 20_000,
  waitMs: 0,
  text: '',
  expression: '',
  control: false,
  previewBytes: 16,
};
const copy = { topic, target: topic, samePartition: true, sameTimestamp: true, origin: false };
const offsetsOf = (messages: readonly RecordView[]): number[] => messages.map(({ offset }) => offset);
const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, index) => from + index);

test.each([
  { partitions: 50, batches: 8, batchRecords: 15, contributing: 50 },
  { partitions: 12, batches: 1, batchRecords: 500, contributing: 2 },
])(
  'reading one page of messages fetches less than 2 MB from $partitions partitions with batches of $batchRecords KB',
  async (layout) => {
    const { readMany, received } = await setUp(layout);
    const { messages } = await readMany(200);
    expect(messages.length).toBeGreaterThanOrEqual(200);
    expect(received.bytes).toBeLessThan(2 * megabyte);
    expect(new Set(messages.map(({ partition }) => partition)).size).toBeGreaterThanOrEqual(layout.contributing);
  },
);

test("paging through a topic fetches less than 1.5 times the topic's size", async () => {
  const { readMany, received } = await setUp({ partitions: 6, batches: 5, batchRecords: 100 });
  const { messages } = await readMany(Infinity);
  for (const partition of range(0, 6)) {
    expect(offsetsOf(messages.filter((message) => message.partition === partition))).toEqual(range(0, 500));
  }
  expect(received.bytes).toBeLessThan(1.5 * 3 * megabyte);
});

test.each([
  ['ascending', range(0, 200)],
  ['descending', range(0, 200).reverse()],
])('copying 200 records in %s order fetches less than 1 MB', async (_order, offsets) => {
  const { handlers, settle, received } = await setUp();
  const selectedPositions = offsets.map((offset) => ({ partition: 0, offset }));
  const { results } = await settle(handlers['messages.copy']({ ...copy, places: selectedPositions }));
  expect(results).toEqual(range(600, 800).map((offset) => ({ partition: 0, offset })));
  expect(received.bytes).toBeLessThan(megabyte);
});

test('a search on a slow link reduces its fetch size until responses arrive quickly', async () => {
  const { client, clock, read } = await setUp({ batches: 100 });
  const bytesPerMs = 50;
  const tookMs: number[] = [];
  client.intercept = async (api, request, send) => {
    if (api === fetchApi) tookMs.push(Math.min((request as FetchRequest).maxBytes, 1.5 * megabyte) / bytesPerMs);
    await pause(clock, tookMs.at(-1) ?? 0);
    return send();
  };
  let positions: readonly PartitionOffset[] = [{ partition: 0, offset: 0 }];
  for (let atEnd = false; !atEnd;) ({ positions, atEnd } = await read(positions, { text: 'absent' }));
  expect(tookMs.at(-1)).toBeLessThan(2500);
});

test('a throttled read waits until the throttle ends, and reports the throttle time', async () => {
  const { readMany, limitRate } = await setUp();
  await limitRate(20_000);
  const { messages, responses } = await readMany(Infinity);
  expect(offsetsOf(messages)).toEqual(range(0, 600));
  expect(Math.max(...responses.map(({ throttledMs }) => throttledMs))).toBeGreaterThan(0);
});

test('a quota too low for one batch is reported as throttling, and offset lookups still succeed', async () => {
  const { read, handlers, settle, limitRate } = await setUp({ batches: 1, batchRecords: 23 });
  await limitRate(1000);
  const throttleMessage = expect.stringContaining('throttling this client') as string;
  expect(await read()).toMatchObject({ atEnd: false, problems: [{ partition: 0, message: throttleMessage }] });
  const from = { kind: 'oldest' } as const;
  const positions = handlers['messages.positions']({ topic, partitions: null, isolation: page.isolation, from });
  expect(await settle(positions)).toMatchObject({ unanswered: [] });
  const one = handlers['messages.one']({ topic, partition: 0, offset: 0 });
  await expect(settle(one)).rejects.toMatchObject({ message: throttleMessage });
});

/** Kafka returns −1 for all offsets of a partition that has an error. */
const withoutBoundsOnError: Interceptor = async (api, _request, send) => {
  const response = await send();
  if (api !== fetchApi) return response;
  for (const partition of (response as FetchResponse).responses[0]?.partitions ?? []) {
    if (partition.errorCode !== ErrorCode.NONE) Object.assign(partition, { highWatermark: -1, logStartOffset: -1 });
  }
  return response;
};

test('a read whose position is deleted by retention continues at the log start and reports the gap', async () => {
  const { client, read, readMany, deleteBefore } = await setUp();
  client.intercept = withoutBoundsOnError;
  await deleteBefore(450);
  const position = [{ partition: 0, offset: 100 }];
  const { messages, responses } = await readMany(Infinity, position);
  expect(offsetsOf(messages)).toEqual(range(450, 600));
  const gap = { partition: 0, fromOffset: 100, toOffset: 450, cause: 'deleted' };
  expect(responses.flatMap(({ gaps }) => gaps)).toEqual([gap]);
  const bounded = await read(position, { until: [{ partition: 0, offset: 300 }] });
  expect(bounded).toMatchObject({ atEnd: true, messages: [], gaps: [{ ...gap, toOffset: 300 }] });
});

test('a position beyond the log end moves back and is reported as a truncation', async () => {
  const { client, read } = await setUp({ batches: 1 });
  client.intercept = withoutBoundsOnError;
  expect(await read([{ partition: 0, offset: 20 }])).toMatchObject({
    positions: [{ offset: 15 }],
    gaps: [{ fromOffset: 15, toOffset: 20, cause: 'truncated' }],
    problems: [],
  });
});

test('a topic without an id is read and written by name', async () => {
  const { client, handlers, settle, readMany } = await setUp({ batches: 1 });
  client.hasTopicIds = false;
  expect(offsetsOf((await readMany(Infinity)).messages)).toEqual(range(0, 15));
  const copied = await settle(handlers['messages.copy']({ ...copy, places: [{ partition: 0, offset: 3 }] }));
  expect(copied.results).toEqual([{ partition: 0, offset: 15 }]);
});

/**
 * Imitates remote storage in Kafka 3.7. If `readMs` exceeds the request's `maxWaitMs`, the Fetch response has no
 * records and no error.
 */
function remoteStorage(clock: Parameters<typeof pause>[0], readMs: number): Interceptor {
  return async (api, request, send) => {
    const response = await send();
    if (api !== fetchApi) return response;
    const { maxWaitMs } = request as FetchRequest;
    await pause(clock, Math.min(maxWaitMs, readMs));
    const served = maxWaitMs < readMs ? 0 : 1;
    for (const partition of (response as FetchResponse).responses[0]?.partitions.slice(served) ?? []) {
      Object.assign(partition, { records: null });
    }
    return response;
  };
}

test('records are read successfully from remote storage that takes three seconds per fetch', async () => {
  const { client, clock, handlers, settle, readMany } = await setUp({ partitions: 3, batches: 1 });
  client.intercept = remoteStorage(clock, 3000);
  expect(await settle(handlers['messages.one']({ topic, partition: 1, offset: 7 }))).toMatchObject({ offset: 7 });
  expect((await readMany(Infinity)).messages).toHaveLength(45);
});

test('a record that remote storage never returns is reported as timed out, not as deleted', async () => {
  const { client, clock, handlers, settle, read } = await setUp({ batches: 1 });
  client.intercept = remoteStorage(clock, Infinity);
  const message = expect.stringContaining('remote storage') as string;
  const one = handlers['messages.one']({ topic, partition: 0, offset: 7 });
  await expect(settle(one)).rejects.toMatchObject({ code: 'READ_TIMED_OUT', message });
  expect(await read()).toMatchObject({ atEnd: false, problems: [{ message }] });
});

test('imports and copies are uncompressed, and a large record falls back to that if the cluster rejects every codec', async () => {
  const { client, handlers, settle } = await setUp({ batches: 1 });
  const codecs: string[] = [];
  client.intercept = (api, request, send) => {
    if (api !== produceApi) return send();
    const batch = new RecordBatch((request as ProduceRequest).topicData[0]?.partitionData[0]?.records as Buffer, 0);
    codecs.push(batch.compression);
    const partitionResponses = [{ errorCode: ErrorCode.UNSUPPORTED_FOR_MESSAGE_FORMAT, recordErrors: [] }];
    return batch.isCompressed ? Promise.resolve({ responses: [{ partitionResponses }] }) : send();
  };
  const packer = new RecordPacker();
  packer.add({ key: null, value: Buffer.from('a'), headers: [], timestamp: null, partition: 0 });
  const imported = handlers['messages.import']({ topic, records: encodeBase64(packer.take()), firstTold: 0 });
  expect(await settle(imported)).toMatchObject({ written: 1, refused: 0 });
  const copied = await settle(handlers['messages.copy']({ ...copy, places: [{ partition: 0, offset: 0 }] }));
  expect(copied.results).toEqual([{ partition: 0, offset: 16 }]);
  expect(codecs.splice(0)).toEqual(['none', 'none']);
  packer.add({ key: null, value: Buffer.alloc(950_000), headers: [], timestamp: null, partition: 0 });
  const large = handlers['messages.import']({ topic, records: encodeBase64(packer.take()), firstTold: 0 });
  expect(await settle(large)).toMatchObject({ written: 1, refused: 0 });
  expect(codecs).toEqual(['gzip', 'lz4', 'none']);
});

test('a scan for the latest value of each key reports throttling and deleted offset ranges', async () => {
  const { handlers, settle, deleteBefore, limitRate } = await setUp();
  await deleteBefore(100);
  await limitRate(20_000);
  const input = { ...page, heldKeyIds: [], keysMax: 1000 };
  let warnings = noReadWarnings;
  for (let offset = 0; offset < 600;) {
    const step = await settle(handlers['messages.latest']({ ...input, positions: [{ partition: 0, offset }] }));
    warnings = accumulateTopicReadWarnings(warnings, step);
    offset = step.positions[0]?.offset ?? Infinity;
  }
  expect(warnings.gaps).toEqual([{ partition: 0, fromOffset: 0, toOffset: 100, cause: 'deleted' }]);
  expect(warnings.throttledMs).toBeGreaterThan(0);
});

test('a seek by timestamp reports a partition as unanswered if its ListOffsets request fails', async () => {
  const { client, handlers, settle } = await setUp({ batches: 1 });
  const input = { topic, partitions: null, from: { kind: 'time', wallMs: 1 }, isolation: 'read_uncommitted' } as const;
  const locate = () => settle(handlers['messages.positions'](input));
  expect(await locate()).toMatchObject({ positions: [{ partition: 0, offset: 0 }], unanswered: [] });
  // Fail only the ListOffsets request that searches by timestamp. Requests for the log start and end offsets still
  // succeed.
  client.intercept = (api, request, send) =>
    api === listOffsetsApi && (request as ListOffsetsRequest).topics[0]?.partitions[0]?.timestamp === 1
      ? Promise.reject(new Error('the connection was closed'))
      : send();
  expect(await locate()).toEqual({ positions: [], bounds: [], unanswered: [0] });
});

test('a login failure during a retry leaves the batch unconfirmed, and the next batch is still stored', async () => {
  const { client, handlers, settle, read } = await setUp({ batches: 0 });
  const importValue = (value: string) => {
    const packer = new RecordPacker();
    packer.add({ key: null, value: Buffer.from(value), headers: [], timestamp: 1, partition: 0 });
    return settle(handlers['messages.import']({ topic, records: encodeBase64(packer.take()), firstTold: 1 }));
  };
  let attempts = 0;
  client.intercept = async (api, _request, send) => {
    if (api !== produceApi || ++attempts > 2) return send();
    if (attempts === 2) throw new LoginError('transient', 'the token endpoint is down');
    await send();
    throw new NetworkError('closed', 'the response was lost');
  };
  const first = await importValue('a');
  expect(await importValue('b')).toMatchObject({ written: 1 });
  expect((await read()).messages).toHaveLength(2);
  expect(first).toMatchObject({ written: 0, refused: 0, unconfirmed: 1 });
});

test('a read interleaves partitions by timestamp, and keeps offset order when timestamps decrease', async () => {
  const { read, produceAt } = await setUp({ partitions: 2, batches: 0 });
  await produceAt(0, [30, 10, 50]);
  await produceAt(1, [20, 40, 50]);
  const { messages } = await read();
  const order = messages.map(({ partition, offset }) => `${partition}-${offset}`);
  expect(order).toEqual(['1-0', '0-0', '0-1', '1-1', '0-2', '1-2']);
});

test('reads that stop inside compressed batches return every record once, also when a read is repeated', async () => {
  const { read, readMany } = await setUp({ partitions: 2, batches: 3, batchRecords: 170, isCompressed: true });
  const offsetsOf = (messages: readonly RecordView[], partition: number) =>
    messages.filter((each) => each.partition === partition).map(({ offset }) => offset);
  const first = await read(undefined, { limit: 14 });
  const [second, repeated] = [await read(first.positions), await read(first.positions)];
  expect(repeated.messages).toEqual(second.messages);
  const filtered = await read(second.positions, { limit: 6, expression: 'offset % 50 == 0' });
  expect(offsetsOf(filtered.messages, 0)).toEqual([150, 200, 250]);
  const rest = await readMany(Infinity, second.positions);
  for (const partition of [0, 1]) {
    const all = offsetsOf([...first.messages, ...second.messages, ...rest.messages], partition);
    expect(all).toEqual(Array.from({ length: 510 }, (_, offset) => offset));
  }
});
