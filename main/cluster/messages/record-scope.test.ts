import { expect, test } from 'vitest';
import type { StoredRecord } from '../../wire/records/record.ts';
import { compileFilter } from './filter-expression.ts';
import { createSearchableRecord } from './record-scope.ts';

const record = (value: string) =>
  ({ key: null, value: Buffer.from(value), headers: [], offset: 7, timestamp: 1 }) as unknown as StoredRecord;

test('a record is parsed only once, even if an expression refers to it several times', () => {
  const scope = createSearchableRecord(0, record('{"a":{"b":1}}'));
  expect(scope.value).toEqual({ a: { b: 1 } });
  expect(scope.value).toBe(scope.value);
  expect(compileFilter('value.a.b == 1 and value contains "b" and value == value')(scope)).toBe(true);
});

test('an object value does not equal a string with the same JSON text', () => {
  expect(compileFilter(`value == '{"a":1}'`)(createSearchableRecord(0, record('{"a":1}')))).toBe(false);
});
