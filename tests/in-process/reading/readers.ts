// A test harness for message searches. It runs a simulated broker with a schema registry, and searches it through three
// clients: the Messages screen, an export and the MCP tool.

/// <reference types="svelte" />

import { vi } from 'vitest';
import { connectInProcess } from '../../../app/cli/in-process.ts';
import { readRecords } from '../../../app/cli/mcp/find-records.ts';
import { SimulatedCluster } from '../../../main/broker/simulated/simulated-cluster.test-kit.ts';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { RecordEndpointHandlers } from '../../../main/records/io/record-handlers.ts';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import type { EndpointHandlers } from '../../../main/contract/host.ts';
import { LogBackedRegistry } from '../../../main/cluster/registry/server/log-backed-registry.ts';
import { createLocalSchemaHandlers } from '../../../main/cluster/registry/server/schema-screens.ts';
import { addConfluentFraming } from '../../../main/serde/schemas/framing.ts';
import { createMessageWriter, encodeJsonText } from '../../../main/serde/schemas/message-writer.ts';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import { RecordFeed } from '../../../renderer/features/records/record-feed.svelte.ts';
import { ResponseCache } from '../../../renderer/state/response-cache.ts';
import type { RecordFeedQuery } from '../../../renderer/features/records/feed-query.ts';
import { createClusterWithJobs } from '../../../renderer/dev/fixture-jobs.ts';
import { openRecordJobs } from '../../support/record-jobs.ts';
import { createTemporaryDirectory } from '../../support/cluster.ts';
import { readFileSync } from 'node:fs';
import { assertDefined } from '../../../main/core/assert.ts';

const identity = <Value>(value: Value): Value => value;

export type RecordToWrite = {
  readonly key?: Uint8Array;
  readonly value: Uint8Array | null;
  readonly partition?: number;
  readonly timestamp?: number;
};
export type MessageSearchHarness = Awaited<ReturnType<typeof startMessageSearchHarness>>;
type ExportedLine = {
  readonly partition: number;
  readonly offset: number;
  readonly value: { decoded?: unknown } | null;
};

const auto = { id: 'auto', schema: null };
const base64 = (bytes?: Uint8Array | null): string | null => (bytes ? Buffer.from(bytes).toString('base64') : null);

export async function startMessageSearchHarness() {
  const cluster = new SimulatedCluster(1, 1, { 'min.insync.replicas': '1', 'default.replication.factor': '1' });
  await cluster.startAll();
  const { world } = cluster;
  const runtime = world.runtimeFor(200);
  const connect = () => new ClusterClient({ runtime, bootstrap: [{ host: 'node-1', port: 19092 }], clientId: 'test' });
  const registry = new LogBackedRegistry(connect(), runtime.clock);
  await world.settle(registry.open(), 30_000);
  const schemas = createLocalSchemaHandlers(registry);
  const handlers = {
    ...schemas,
    ...new RecordEndpointHandlers(connect(), runtime, () => schemas).handlers(),
  } as EndpointHandlers;
  const client = connectInProcess({ handlers, subscribe: () => () => undefined });
  const request: EngineTransport['request'] = (endpoint, input) =>
    world.settle(client.request(endpoint, input), 60_000);
  const bridge: EngineTransport = { request, subscribe: client.subscribe };

  /** Registers a schema, and returns a function that encodes a value with that schema in Confluent's framing. */
  async function register(subject: string, kind: 'AVRO' | 'PROTOBUF', text: string) {
    await request('schemas.setLevel', { subject, level: 'NONE' });
    const { id } = await request('schemas.register', { subject, kind, text, references: [] });
    const writer = createMessageWriter({ kind, text }).writerFor(null);
    return (value: unknown): Uint8Array =>
      addConfluentFraming(id, writer.messageIndexes, encodeJsonText(writer, JSON.stringify(value)));
  }

  async function createTopic(topic: string, written: readonly RecordToWrite[], numPartitions = 1): Promise<void> {
    const topics = [{ name: topic, numPartitions, replicationFactor: 1 }];
    await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
    await cluster.waitForPartitions(1, topic, (all) => all.every(({ leaderId }) => leaderId === 1));
    const records = written.map(({ key, value, partition = 0, timestamp = null }) => {
      return { partition, key: base64(key), value: base64(value), headers: [], timestamp };
    });
    await request('messages.produceMany', { topic, compression: 'none', acks: -1, records });
  }

  /** Runs a search as the Messages screen does, and collects up to 200 of the newest matches. */
  async function page(topic: string, expression: string, overrides: Partial<RecordFeedQuery> = {}) {
    // Replace Svelte's `$state` with the identity function, because these tests run without the Svelte compiler. Do so
    // on every call, because another test file in the same worker may have removed all stubs.
    vi.stubGlobal('$state', Object.assign(identity, { raw: identity }));
    const feed = new RecordFeed(bridge, new ResponseCache(bridge));
    const query: RecordFeedQuery = {
      topic,
      partitions: null,
      from: { kind: 'last', count: 200, back: 100_000 },
      live: false,
      isolation: 'read_uncommitted',
      text: '',
      expression,
      control: false,
      decoders: { key: auto, value: auto },
      ...overrides,
    };
    await feed.runQuery(query);
    if (feed.refusal !== null) throw new Error(feed.refusal.message);
    return { feed, query };
  }

  /** Runs the same search through the Messages screen, an export and the MCP tool. */
  async function search(topic: string, expression: string, timeZone = 'UTC') {
    const { feed, query } = await page(topic, expression, { timeZone });
    const directory = createTemporaryDirectory();
    const jobs = openRecordJobs(createClusterWithJobs(request), { directory: directory.path });
    const file = { format: 'json', hasDecodedColumns: true, savedFiles: 0, selection: null } as const;
    const { id, paths = [] } = await jobs.run({
      plan: { ...file, action: 'export', topic, previewed: {}, query, ranges: [], unanswered: [] },
      total: 0,
      wanted: { partitions: null, from: 0, until: null },
    });
    const exported = assertDefined(jobs.service.detailsOf(id).exported, 'the progress of the export');
    const lines = paths.flatMap((path) => JSON.parse(readFileSync(path, 'utf8')) as readonly ExportedLine[]);
    directory.remove();
    const mcp = await readRecords(request, { topic, count: 100, expression, timeZone });
    return { feed, exported, lines, mcp };
  }

  return { register, createTopic, page, search, request };
}

/** Returns the sorted "partition-offset" names of the records that each client found. */
export function collectFoundOffsetsPerClient({
  feed,
  lines,
  mcp,
}: Awaited<ReturnType<MessageSearchHarness['search']>>) {
  const positionsOf = (records: readonly { readonly partition: number; readonly offset: number }[]) =>
    records.map(({ partition, offset }) => `${partition}-${offset}`).sort();
  return { page: positionsOf(feed.messages), export: positionsOf(lines), mcp: positionsOf(mcp.records) };
}

export function buildExpectedOffsetsPerClient(
  positions: readonly string[],
): ReturnType<typeof collectFoundOffsetsPerClient> {
  return { page: positions.toSorted(), export: positions.toSorted(), mcp: positions.toSorted() };
}

export function buildAvroRecordSchema(name: string, fields: Readonly<Record<string, unknown>>): string {
  const list = Object.entries(fields).map(([field, type]) => ({ name: field, type }));
  return JSON.stringify({ type: 'record', name, fields: list });
}
