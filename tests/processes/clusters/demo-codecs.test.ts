// Users write to the demo's topic with their own clients, so the demo's consumer must read any record in any codec. The
// Node consumer snippet uses kafkajs too, and must read the codecs of all producer snippets.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { presets } from '../../../main/drills/clients/producer-presets.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { buildBatch, type NewRecord } from '../../../main/wire/records/batch-builder.ts';
import type { CompressionType } from '../../../main/wire/records/compression-type.ts';
import { generateConsumerSnippet } from '../../../renderer/features/cluster/connect-client/consumer-snippets.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';
import { RawClient } from '../../support/raw-client.ts';

const directory = createTemporaryDirectory();
let engine: Engine;
let client: RawClient;

beforeAll(async () => {
  const dataDir = join(directory.path, 'data');
  const firstTopics = { topics: [{ name: 'greetings' }] };
  engine = await Engine.prepare({ dataDir, ephemeral: true, port: 0, brokers: 1, brokerScript, firstTopics });
  await engine.start();
  client = await RawClient.connect(engine.view().bootstrap);
});

afterAll(async () => {
  client.close();
  await engine.stop();
  directory.remove();
});

/** Writes one batch to partition 0, and returns the offset after it. */
async function write(topic: string, compression: CompressionType, rows: Omit<NewRecord, 'timestamp'>[]) {
  const records = buildBatch(
    { compression },
    rows.map((row) => ({ ...row, timestamp: Date.now() })),
  );
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  const response = await client.request(produceApi, 9, { acks: -1, timeoutMs: 10_000, topicData });
  const result = response.responses[0]?.partitionResponses[0];
  expect(result?.errorCode).toBe(0);
  return Number(result?.baseOffset) + rows.length;
}

test('the demo’s consumer reads null keys, tombstones and binary values in every codec without rejoining', async () => {
  const group = () => engine.view().groups.find(({ groupId }) => groupId === 'billing');
  const committedOffset = () => group()?.partitions.find(({ partition }) => partition === 0)?.committedOffset ?? 0;
  await engine.startDemo(100);
  await eventually('orders are committed', () => committedOffset() > 0);
  const generation = group()?.generation;
  const binary = Buffer.from(Array.from({ length: 200_000 }, (_, index) => (index * 37) % 256));
  let endOffset = 0;
  for (const compression of ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const) {
    endOffset = await write('orders', compression, [
      { key: null, value: Buffer.from('no key') },
      { key: Buffer.from('tombstone'), value: null },
      { key: null, value: null, headers: [{ key: 'empty', value: null }] },
      { key: binary.subarray(0, 64), value: binary },
    ]);
  }
  await eventually('the records are committed', () => committedOffset() >= endOffset);
  expect(group()?.generation).toBe(generation);
});

test('the Node consumer snippet reads the codec of every producer preset', async () => {
  // The Node producer snippet writes gzip instead of a codec that kafkajs lacks.
  const codecs = new Set<CompressionType>(['gzip', ...presets.map(({ settings }) => settings.compressionType)]);
  for (const codec of codecs) await write('greetings', codec, [{ key: null, value: Buffer.from(`in ${codec}`) }]);
  const { bootstrap } = engine.view();
  const code = generateConsumerSnippet('node', { bootstrap, topic: 'greetings', security: null, registry: null });
  const consumer = spawn(process.execPath, ['--input-type=module', '--eval', code], { cwd: import.meta.dirname });
  const closed = once(consumer, 'close');
  onTestFinished(async () => {
    consumer.kill();
    await closed;
  });
  let output = '';
  for (const stream of [consumer.stdout, consumer.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
  const listUnread = () => [...codecs].filter((codec) => !output.includes(`null in ${codec}`));
  await eventually('the consumer has finished', () => listUnread().length === 0 || consumer.exitCode !== null);
  expect(listUnread(), output).toEqual([]);
});

test('a restarted demo avoids a topic that the user has created under its former name', async () => {
  const { handlers } = engine.api();
  const findOrders = () => engine.view().topics.find(({ topic }) => topic === 'orders');
  await engine.startDemo(100);
  await eventually('the demo has its topic', () => findOrders() !== undefined);
  await handlers['workload.stop']({});
  await handlers['topics.delete']({ topics: ['orders'] });
  await eventually('the topic is gone', () => findOrders() === undefined);
  await handlers['topic.create']({ topic: 'orders', partitions: 1, replicationFactor: 1, configs: {} });
  await engine.startDemo(100);
  expect(engine.view().workload.topic).toBe('demo-orders');
});
