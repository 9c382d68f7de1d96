// Tests the message endpoints on real brokers. Small and large records must stay byte-for-byte identical when they are
// written, read, exported and copied.

import { createHash } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { InputOf } from '../../../main/contract/contract.ts';
import { encodeBase64, encodeHex } from '../../../main/core/encoding/bytes.ts';
import { RecordPacker } from '../../../main/serde/records/packed-records.ts';
import {
  parseJsonRecord,
  formatRecordAsJson,
  type RecordFromFile,
  type RecordWithoutPosition,
} from '../../../main/serde/records/record-text.ts';
import { randomRecord } from '../../../main/serde/records/records.test-data.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { encodeKeyOrValueBytes, draftFromRecord } from '../../../renderer/features/records/record-draft.ts';
import { runHighwaterCli, longTimeouts, TestCluster } from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';
import { type MessageHandlers, createTestMessageHandlers, readPartition } from '../../support/messages.ts';

let cluster: TestCluster;
let messages: MessageHandlers;
let close: () => void;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--brokers', '1');
  ({ messages, close } = createTestMessageHandlers(cluster));
});

afterAll(async () => {
  close();
  await cluster.down();
});

async function topicOf(topic: string, numPartitions: number, configs: Record<string, string> = {}): Promise<string> {
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
  const configEntries = Object.entries(configs).map(([name, value]) => ({ name, value }));
  await admin.createTopics({ waitForLeaders: true, topics: [{ topic, numPartitions, configEntries }] });
  await admin.disconnect();
  return topic;
}

const read = (topic: string): Promise<readonly RecordWithoutPosition[]> => readPartition(messages, topic);

const hashOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');
const serialize = ({ key, value, headers, timestamp }: RecordWithoutPosition | RecordFromFile): string =>
  JSON.stringify([key, value, headers, timestamp], (_, part: unknown) =>
    part instanceof Uint8Array ? encodeHex(part) : part,
  );

type Incoming = InputOf<'messages.produceMany'>['records'][number];
const encoded = (bytes: Uint8Array | null): string | null => (bytes === null ? null : encodeBase64(bytes));
const incoming = ({ key, value, headers, timestamp }: RecordWithoutPosition | RecordFromFile): Incoming => ({
  partition: 0,
  key: encoded(key),
  value: encoded(value),
  headers: headers.map((header) => ({ key: header.key, value: encoded(header.value) })),
  timestamp,
});

const emptyRecord = { key: null, value: null, headers: [], timestampType: 'CreateTime' } as const;

test('random records are unchanged after an export and import, and after the actions “Produce again” and “Send to”', async () => {
  const random = seededRandom(16, 'round trips');
  const records = Array.from({ length: 300 }, () => randomRecord(random));
  // By default, brokers reject timestamps more than an hour in the future.
  const anyTime = { 'message.timestamp.after.max.ms': '9223372036854775807' };
  const same = records.map(serialize);
  const produceOptions = { compression: 'none', acks: -1 } as const;

  const imported = await topicOf('imported', 1, anyTime);
  const packer = new RecordPacker();
  for (const record of records) packer.add({ ...parseJsonRecord(formatRecordAsJson(record)), partition: 0 });
  const response = await messages['messages.import']({
    topic: imported,
    records: encodeBase64(packer.take()),
    firstTold: 1,
  });
  expect(response).toEqual({
    written: records.length,
    refused: 0,
    left: [],
    unknown: [],
    unconfirmed: 0,
    refusal: null,
    told: [{ index: 0, result: { partition: 0, offset: 0 } }],
  });
  expect((await read(imported)).map(serialize)).toEqual(same);

  const secondTopic = await topicOf('again', 1);
  for (const record of (await read(imported)).slice(0, 60)) {
    const { key, value, headers } = draftFromRecord(record);
    await messages['messages.produce']({
      ...produceOptions,
      topic: secondTopic,
      partition: 0,
      key: encoded(encodeKeyOrValueBytes(key)),
      value: encoded(encodeKeyOrValueBytes(value)),
      headers: headers.map((header) => ({ key: header.key, value: encoded(encodeKeyOrValueBytes(header.value)) })),
      count: 1,
    });
  }
  const untimed = (record: RecordWithoutPosition): string => serialize({ ...record, timestamp: 0 });
  expect((await read(secondTopic)).map(untimed)).toEqual(records.slice(0, 60).map(untimed));

  const target = await topicOf('sent-on', 1, anyTime);
  const positions = records.map((_, offset) => ({ partition: 0, offset }));
  const copy = { topic: imported, places: positions, target, samePartition: true, sameTimestamp: true, origin: false };
  expect((await messages['messages.copy'](copy)).results).toEqual(positions);
  expect((await read(target)).map(serialize)).toEqual(same);
});

test('writes records up to the topic’s size limit, and rejects a larger record without failing the others', async () => {
  const large = await topicOf('large', 1, { 'max.message.bytes': '16000000' });
  const random = seededRandom(16, 'sizes');
  const record: Omit<InputOf<'messages.produce'>, 'value'> = {
    topic: large,
    partition: 0,
    key: null,
    headers: [],
    compression: 'none',
    acks: -1,
    count: 1,
  };
  const values = [10, 1_000_000, 15_000_000].map((size) => random.bytes(size));
  for (const value of values) await messages['messages.produce']({ ...record, value: encodeBase64(value) });
  const found = await read(large);
  expect(found.map(({ value }) => value && hashOf(value))).toEqual(values.map(hashOf));
  const positions = [0, 1, 2].map((offset) => ({ partition: 0, offset }));
  const copy = { topic: large, places: positions, samePartition: true, sameTimestamp: true, origin: true };
  const sentOn = await topicOf('sent-on-large', 1, { 'max.message.bytes': '16000000' });
  expect((await messages['messages.copy']({ ...copy, target: sentOn })).results).toEqual(positions);

  const small = await topicOf('small', 1);
  await expect(
    messages['messages.produce']({ ...record, topic: small, value: encodeBase64(random.bytes(2_000_000)) }),
  ).rejects.toMatchObject({
    code: 'MESSAGE_TOO_LARGE',
    advice: expect.stringContaining('max.message.bytes') as string,
  });
  // A record that is rejected for its timestamp or size does not block the others.
  const future = Date.now() + 86_400_000;
  const timed = [1, future, 2].map((timestamp) => incoming({ ...emptyRecord, timestamp }));
  const response = await messages['messages.produceMany']({
    topic: small,
    compression: 'none',
    acks: -1,
    records: timed,
  });
  expect(response.results).toMatchObject([{ offset: 0 }, { code: 'INVALID_TIMESTAMP' }, { offset: 1 }]);
  // A bulk import must also write the valid records of a batch in which others are rejected.
  const packer = new RecordPacker();
  const sizes = Array.from({ length: 3000 }, (_, index) => (index === 1701 ? 1_500_000 : 10));
  for (const [index, size] of sizes.entries()) {
    const timestamp = index % 2 === 0 ? future : 1;
    packer.add({ ...emptyRecord, partition: 0, timestamp, value: random.bytes(size) });
  }
  const many = { topic: await topicOf('small-many', 1), records: encodeBase64(packer.take()), firstTold: 0 };
  const outcome = await messages['messages.import'](many);
  expect(outcome).toMatchObject({ written: 1499, refused: 1501, refusal: null });
  expect(outcome.told.slice(0, 2)).toMatchObject([
    { index: 0, result: { code: 'INVALID_TIMESTAMP', message: expect.stringContaining('Timestamp') as string } },
    { index: 2, result: { code: 'INVALID_TIMESTAMP' } },
  ]);
  const { results } = await messages['messages.copy']({ ...copy, target: small });
  expect(results).toMatchObject([{ offset: 2 }, { offset: 3 }, { code: 'MESSAGE_TOO_LARGE' }]);
});

test('imported records are written exactly once when the Produce response is lost', async () => {
  const topic = await topicOf('written-once', 1);
  const fault = (...args: string[]) => runHighwaterCli('fault', ...args, '--data', cluster.ready.dataDir);
  await fault('add', 'hold', '--broker', '1', '--client', 'messages-test', '--api', 'Produce', '--message', 'answer');
  const packer = new RecordPacker();
  for (const value of ['a', 'b', 'c']) {
    packer.add({ ...emptyRecord, partition: 0, timestamp: 1, value: Buffer.from(value) });
  }
  const outcome = messages['messages.import']({ topic, records: encodeBase64(packer.take()), firstTold: 1 });
  await cluster.until('the answer is held', ({ faults }) => faults.some((each) => 'held' in each));
  await fault('drop', 'fault-1');
  expect(await outcome).toMatchObject({ written: 3, refused: 0, told: [{ index: 0, result: { offset: 0 } }] });
  const values = (await read(topic)).map(({ value }) => value && Buffer.from(value).toString());
  expect(values).toEqual(['a', 'b', 'c']);
});
