// Example searches that must return the same correct result in the UI, in an export and over MCP.

import { beforeAll, expect, test } from 'vitest';
import {
  buildAvroRecordSchema,
  buildExpectedOffsetsPerClient,
  collectFoundOffsetsPerClient,
  type MessageSearchHarness,
  startMessageSearchHarness,
} from './readers.ts';

let readers: MessageSearchHarness;
const hex = (digits: string): Uint8Array => Buffer.from(digits, 'hex');
const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, index) => from + index);

async function expectOffsets(topic: string, expression: string, offsets: readonly number[], timeZone?: string) {
  const found = await readers.search(topic, expression, timeZone);
  expect(collectFoundOffsetsPerClient(found), expression).toEqual(
    buildExpectedOffsetsPerClient(offsets.map((offset) => `0-${offset}`)),
  );
  return found;
}

beforeAll(async () => {
  readers = await startMessageSearchHarness();
  // Register an unrelated schema with id 1. Some tests check that their records are not decoded with it by mistake.
  await readers.register(
    'refunds-value',
    'AVRO',
    buildAvroRecordSchema('Refund', { refundId: 'long', reason: 'string' }),
  );
});

test('a search finds records of every schema version', async () => {
  const fields = { id: 'long', country: 'string' };
  const first = await readers.register('evolve-value', 'AVRO', buildAvroRecordSchema('Customer', fields));
  const second = await readers.register(
    'evolve-value',
    'AVRO',
    buildAvroRecordSchema('Customer', { ...fields, vip: 'boolean' }),
  );
  const records = range(0, 800).map((id) => {
    const customer = { id, country: id % 100 === 7 ? 'NO' : 'DE' };
    return { value: id < 500 ? first(customer) : second({ ...customer, vip: false }) };
  });
  await readers.createTopic('evolve', records);
  const { feed, exported, mcp } = await expectOffsets(
    'evolve',
    'value.country == "NO"',
    range(0, 8).map((n) => n * 100 + 7),
  );
  expect([feed.scanned, exported.scanned, mcp.scanned]).toEqual([800, 800, 800]);
  expect(mcp).toMatchObject({ matched: 8, undecoded: { count: 0 }, atEnd: true });
  expect(mcp.records[0]?.value).toBe('{"id":7,"country":"NO"}');
});

test('an export decodes records of every schema version', async () => {
  const fields = { id: 'long', city: 'string' };
  const first = await readers.register('evolved-value', 'AVRO', buildAvroRecordSchema('Order', fields));
  const second = await readers.register(
    'evolved-value',
    'AVRO',
    buildAvroRecordSchema('Order', { ...fields, note: 'string' }),
  );
  const orders = range(0, 600).map((id) => ({
    id,
    city: id % 100 === 7 ? 'Oslo' : 'Rome',
    ...(id < 300 ? {} : { note: '' }),
  }));
  await readers.createTopic(
    'evolved',
    orders.map((order) => ({ value: (order.id < 300 ? first : second)(order) })),
  );
  const { lines } = await readers.search('evolved', '');
  expect(lines.map(({ value }) => value?.decoded)).toEqual(orders);
  await expectOffsets('evolved', 'value.city == "Oslo"', [7, 107, 207, 307, 407, 507]);
});

test('a filter matches proto3 fields that have their default value', async () => {
  const proto = `syntax = "proto3"; package shop;
    message Seat { enum State { FREE = 0; BOOKED = 1; } string id = 1; bool occupied = 2; int32 stock = 3; State state = 4; }`;
  const write = await readers.register('seats-value', 'PROTOBUF', proto);
  const seats = [{ id: 'a1', occupied: true, stock: 9, state: 'BOOKED' }, { id: 'a2' }, { id: 'a3', stock: 2 }];
  await readers.createTopic(
    'seats',
    seats.map((seat) => ({ value: write(seat) })),
  );
  for (const filter of ['value.occupied == false', 'value.stock < 5', 'value.state == "FREE"']) {
    await expectOffsets('seats', filter, [1, 2]);
  }
});

test('a filter compares decimals as numbers and timestamps as instants', async () => {
  const decimal = { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 2 };
  const fields = { at: { type: 'long', logicalType: 'timestamp-millis' }, amount: decimal, limit: decimal };
  const write = await readers.register('logical-value', 'AVRO', buildAvroRecordSchema('L', fields));
  const values = [
    { at: '2024-08-13T09:00:00Z', amount: '9.00', limit: '100.00' },
    { at: '2024-08-13T10:00:00Z', amount: '250.00', limit: '100.00' },
    { at: '2024-08-13T11:00:00Z', amount: '1000.00', limit: '500.00' },
  ];
  await readers.createTopic(
    'logical',
    values.map((value) => ({ value: write(value) })),
  );
  await expectOffsets('logical', 'value.amount > value.limit', [1, 2]);
  await expectOffsets('logical', 'value.at >= "2024-08-13T10:00:00Z"', [1, 2]);
});

test('a date in a filter is interpreted in the time zone given with the search', async () => {
  const timestamps = ['2024-08-13T23:00Z', '2024-08-14T01:00Z'].map(Date.parse);
  await readers.createTopic(
    'times',
    timestamps.map((timestamp) => ({ value: hex('61'), timestamp })),
  );
  await expectOffsets('times', 'timestamp == "2024-08-13"', [0], 'UTC');
  await expectOffsets('times', 'timestamp == "2024-08-13"', [], 'Asia/Tokyo');
  await expectOffsets('times', 'timestamp == "2024-08-13"', [0, 1], 'America/New_York');
  await expect(readers.search('times', 'timestamp > 1', 'Mars')).rejects.toThrow('timeZone');
});

test('a schema id is looked up in the registry context that holds the topic’s subject', async () => {
  const schema = buildAvroRecordSchema('Payment', { amountCents: 'long', currency: 'string' });
  const value = (await readers.register(':.staging:ctx-payments-value', 'AVRO', schema))({
    amountCents: 1999,
    currency: 'EUR',
  });
  expect([...value.subarray(0, 5)]).toEqual([0, 0, 0, 0, 1]);
  await readers.createTopic('ctx-payments', [{ value }]);
  const { feed } = await expectOffsets('ctx-payments', 'value.currency == "EUR"', [0]);
  expect(feed.messages[0]?.decoded.value?.text).toBe('{"amountCents":1999,"currency":"EUR"}');
});

test('a value with an unknown schema is shown as hex with a reason, and counted as undecoded', async () => {
  await readers.createTopic('unknown', [{ value: hex('0000000019046162') }, { value: Buffer.from('{"id":1}') }]);
  const problem = 'schema 25 is not in the registry';
  const reasons = [{ reason: `Value: ${problem}`, count: 1 }];
  const all = await expectOffsets('unknown', '', [0, 1]);
  expect(all.feed.messages[0]?.decoded.value).toMatchObject({ text: '0000000019046162', kind: 'hex', problem });
  expect(all.mcp.records[0]).toMatchObject({ value: '0000000019046162', valueProblem: problem });
  const noMatches = await expectOffsets('unknown', 'value == 419717474', []);
  for (const { feed, exported, mcp } of [all, noMatches]) {
    expect([feed.undecoded, exported.undecoded, mcp.undecoded.reasons]).toEqual([reasons, reasons, reasons]);
  }
});

test('an 8-byte integer key that starts like a schema id header is still read as an integer', async () => {
  await readers.createTopic('counts', [{ key: hex('0000000001020261'), value: null }]);
  const { mcp } = await expectOffsets('counts', 'key == 16908897', [0]);
  expect(mcp.records[0]).toMatchObject({ key: '16908897', keyGuess: expect.stringContaining('read as a long') });
});

test('a search reports binary values that cannot be decoded', async () => {
  await readers.createTopic('bare', [{ value: hex('0206416e6e00') }]);
  const { mcp } = await expectOffsets('bare', 'value.name == "Ann"', []);
  expect(mcp.undecoded).toEqual({
    count: 1,
    reasons: [{ reason: 'Value: binary data in an unknown format', count: 1 }],
  });
});

test('a search completes even if each of 900 records has a different unknown schema id', async () => {
  const records = range(1000, 1900).map((id) => ({ value: hex(`00${id.toString(16).padStart(8, '0')}ff`) }));
  await readers.createTopic('noise', records);
  const { mcp } = await expectOffsets('noise', 'value.id == 1', []);
  expect(mcp).toMatchObject({ scanned: 900, undecoded: { count: 900 }, atEnd: true });
  expect(mcp.undecoded.reasons).toHaveLength(6);
});

test('a request that includes the obsolete `registered` decoder field is still accepted', async () => {
  const write = await readers.register('old-value', 'AVRO', buildAvroRecordSchema('Old', { id: 'int' }));
  await readers.createTopic('old', [{ value: write({ id: 1 }) }]);
  const auto = { id: 'auto', schema: null };
  const decoders = { key: auto, value: auto, registered: [] };
  const { feed } = await readers.page('old', 'value.id == 1', { decoders });
  expect(feed.messages).toHaveLength(1);
});
