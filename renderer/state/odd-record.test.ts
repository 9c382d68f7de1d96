import { expect, test } from 'vitest';
import type { DecodedKeyOrValue } from '../../main/contract/endpoints/records.ts';
import { decodeAs } from '../../main/serde/decoders/decoders.ts';
import { describeOddRecord, findOddRecord, type PartitionSample, type SampledRecord } from './odd-record.ts';

function recordOf(value: string | null, offset: number): SampledRecord {
  const result = value === null ? null : decodeAs(new TextEncoder().encode(value), 'auto');
  const content = result && ({ ...result, format: result.kind } as unknown as DecodedKeyOrValue);
  const decoded = { key: null, value: content, failure: null, hasFailedLookup: value === 'unknown schema' };
  return { offset, timestamp: offset, isWhole: value?.endsWith('…') !== true, decoded };
}

const sampleOf = (values: readonly (string | null)[], position = 0, partition = 0): PartitionSample => ({
  topic: 'orders',
  partition,
  position,
  records: values.map(recordOf),
});
const json = '{"id":1}';

test.each<[string, (string | null)[], string | undefined]>([
  ['broken JSON', [json, json, '{"id":', json], 'is not JSON'],
  ['binary data among text', ['one', 'two', '\u0000\u0001\u0002', 'three'], 'is not text'],
  ['the only tombstone', [json, json, null, json], 'has no value'],
  ['one of several tombstones', [json, null, json, null], undefined],
  ['JSON among text', ['one', 'two', json, 'three'], undefined],
  ['a bare JSON number', [json, json, '12', json], undefined],
  ['a truncated preview', [json, json, '{"id":"long…', json], undefined],
  ['a failed schema lookup', [json, json, 'unknown schema', json], undefined],
  ['a topic without a common format', [json, 'one', json, 'two', json, 'three'], undefined],
  ['a single neighbor', [json, '{"id":'], undefined],
])('judges %s', (_, values, predicate) => {
  expect(findOddRecord([sampleOf(values)])?.predicate).toBe(predicate);
});

test('ignores a record that the group has committed', () => {
  expect(findOddRecord([sampleOf([json, json, 'broken', json], 3)])).toBeNull();
});

test('finds the only record of one partition behind the healthy backlog of another', () => {
  const odd = findOddRecord([sampleOf([json, json, json]), sampleOf(['broken'], 0, 1)]);
  expect(odd && describeOddRecord(odd, 'The service')).toBe(
    'orders-1 at offset 0 is not JSON, unlike the records around it. The service has not committed it.',
  );
});
