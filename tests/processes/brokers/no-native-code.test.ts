// Runs a cluster in which no native library loads. Every compression codec must still work, and the broker must log one
// warning for each missing library.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import { fetchApi } from '../../../main/wire/protocol/messages/fetch.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { buildBatch } from '../../../main/wire/records/batch-builder.ts';
import type { CompressionType } from '../../../main/wire/records/compression-type.ts';
import { RecordBatch } from '../../../main/wire/records/record-batch.ts';
import { readBatchRecords } from '../../../main/wire/records/record.ts';
import { longTimeouts, TestCluster } from '../../support/cluster.ts';
import { RawClient } from '../../support/raw-client.ts';

const codecs: readonly CompressionType[] = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
const recordCount = 40;
/**
 * The number of batches per topic. A broker loads the native checksum library only after 512 KB of data, so the test
 * must write more than that in total.
 */
const batchCount = 8;

let cluster: TestCluster;
let client: RawClient;

beforeAll(async () => {
  const before = process.env['NODE_OPTIONS'];
  process.env['NODE_OPTIONS'] = `--require ${fileURLToPath(new URL('no-native-code.cjs', import.meta.url))}`;
  cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--brokers', '1');
  if (before === undefined) delete process.env['NODE_OPTIONS'];
  else process.env['NODE_OPTIONS'] = before;
  client = await RawClient.connect(cluster.ready.bootstrap);
});

afterAll(async () => {
  client.close();
  await cluster.down();
});

const valueOf = (batch: number, index: number): string => `${batch}.${index} `.repeat(700);

test.each(codecs)('a topic with compression %s stores batches produced with every codec', async (codec) => {
  const topic = `kept-as-${codec}`;
  const configs = [{ name: 'compression.type', value: codec === 'none' ? 'uncompressed' : codec }];
  const topics = [{ name: topic, numPartitions: 1, replicationFactor: 1, configs }];
  const created = await client.request(createTopicsApi, 5, { topics, timeoutMs: 10_000 });
  expect(created.topics[0]?.errorCode).toBe(0);
  for (let batch = 0; batch < batchCount; batch++) {
    const rows = Array.from({ length: recordCount }, (_, index) => ({
      key: null,
      timestamp: 1_767_225_600_000,
      value: Buffer.from(valueOf(batch, index)),
    }));
    const records = buildBatch({ compression: codecs[batch % codecs.length] ?? 'none' }, rows);
    const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
    const response = await client.request(produceApi, 9, { acks: -1, timeoutMs: 10_000, topicData });
    expect(response.responses[0]?.partitionResponses[0]).toMatchObject({
      errorCode: 0,
      baseOffset: batch * recordCount,
    });
  }
  for (let batch = 0; batch < batchCount; batch++) {
    const partitions = [{ partition: 0, fetchOffset: batch * recordCount, partitionMaxBytes: 1 }];
    const response = await client.request(fetchApi, 12, {
      maxWaitMs: 100,
      minBytes: 1,
      topics: [{ topic, partitions }],
    });
    const stored = new RecordBatch(response.responses[0]?.partitions[0]?.records ?? Buffer.alloc(0));
    expect(stored.compression).toBe(codec);
    const values = [...readBatchRecords(stored)].map(({ value }) => value?.toString());
    expect(values).toEqual(Array.from({ length: recordCount }, (_, index) => valueOf(batch, index)));
  }
});

test('the broker logs one performance warning for each missing native library', () => {
  const log = readFileSync(`${cluster.ready.dataDir}/highwater/logs/broker-1.log`, 'utf8');
  const warnings = [...log.matchAll(/^\S+ (\S+) has no native code that loads here, so this broker is slower: .+$/gm)];
  expect(warnings.map(([, library]) => library).sort()).toEqual(['@node-rs/crc32', 'lz4-napi']);
  expect(log).not.toContain('handler-failed');
});
