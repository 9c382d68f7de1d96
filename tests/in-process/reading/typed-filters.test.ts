// Tests how message filters and custom table columns handle Avro and Protobuf types such as dates and durations.

import { beforeAll, expect, test } from 'vitest';
import { formatReadWarnings } from '../../../main/records/common/search/read-obstacles.ts';
import { fieldValue } from '../../../renderer/features/records/browsing/field-columns.ts';
import {
  buildAvroRecordSchema,
  collectFoundOffsetsPerClient,
  type MessageSearchHarness,
  buildExpectedOffsetsPerClient,
  startMessageSearchHarness,
} from './readers.ts';

let readers: MessageSearchHarness;

beforeAll(async () => {
  readers = await startMessageSearchHarness();
  const fields = { day: { type: 'int', logicalType: 'date' } };
  const payment = await readers.register('pay-value', 'AVRO', buildAvroRecordSchema('Payment', fields));
  await readers.createTopic(
    'pay',
    ['2024-01-01', '2024-01-10'].map((day) => ({ value: payment({ day }) })),
  );
  const proto = `syntax = "proto3"; import "google/protobuf/duration.proto"; import "google/protobuf/any.proto";
    message Call { google.protobuf.Duration d = 1; bool vip = 2; repeated Leg legs = 3; optional int32 tip = 4;
      google.protobuf.Any more = 5; }
    message Leg { int32 hops = 1; }`;
  const call = await readers.register('calls-value', 'PROTOBUF', proto);
  const calls = [
    { d: '9s', legs: [{}], more: { '@type': 'type.googleapis.com/Leg' } },
    { d: '100s', vip: true, legs: [{ hops: 2 }] },
  ];
  await readers.createTopic(
    'calls',
    calls.map((value) => ({ value: call(value) })),
  );
});

test('the UI, the export and MCP all report why a filter could not be evaluated', async () => {
  const { feed, exported, mcp } = await readers.search('pay', 'value.day > "2024-1-5"');
  const reason = '"2024-1-5" is not a date; write "2026-01-31" or "2026-01-31 18:30"';
  expect([feed.failed, feed.failedReason]).toEqual([2, reason]);
  expect([exported.failed, exported.failedReason]).toEqual([2, reason]);
  expect(mcp).toMatchObject({ matched: 0, failed: { count: 2, reason } });
});

test('a filter compares Protobuf durations numerically, not as text', async () => {
  const found = await readers.search('calls', 'value.d > "10s"');
  expect(collectFoundOffsetsPerClient(found)).toEqual(buildExpectedOffsetsPerClient(['0-1']));
  expect(found.mcp.records[0]?.value).toBe('{"d":"100s","vip":true,"legs":[{"hops":2}]}');
});

test('a field column shows the proto3 default for an omitted field, unless the field is optional', async () => {
  const { feed } = await readers.page('calls', '');
  const column = (...steps: string[]): string[] =>
    feed.messages
      .toSorted((a, b) => a.offset - b.offset)
      .map((message) => fieldValue(message, { part: 'value', steps }))
      .map((cell) => (cell.kind === 'text' ? cell.text : cell.kind));
  expect(column('vip')).toEqual(['false', 'true']);
  expect(column('legs', '0', 'hops')).toEqual(['0', '2']);
  expect(column('more', 'hops')).toEqual(['0', 'absent']);
  expect(column('tip')).toEqual(['absent', 'absent']);
});

test('the UI, the export and MCP all name a path that no record has', async () => {
  const { feed, exported, mcp } = await readers.search('calls', 'value.legs.hops == 2 or value.legz.hops == 2');
  const warning = 'No record read so far has value.legz.hops.';
  expect([formatReadWarnings(feed.warnings), exported.warning]).toEqual([warning, warning]);
  expect(mcp).toMatchObject({ matched: 1, missingPaths: warning });
});
