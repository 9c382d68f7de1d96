// Runs the test vectors for the wire protocol and for partitioning as unit tests. The record and log vectors have tests
// in their own folders.

import { expect, test } from 'vitest';
import { partitioningSuite } from './partitioning/suite.ts';
import { runSuite, parseJson } from './suite.ts';
import { wireSuite } from './wire/suite.ts';

test('every message body, stored record and frame written by Kafka round-trips to the same bytes', () => {
  const { passed, failures } = runSuite(wireSuite);
  expect(failures).toEqual([]);
  expect(passed).toBe(7230);
});

test('hashes, checksums, varints, uuids and primitive types match Kafka’s', () => {
  const { passed, failures } = runSuite(partitioningSuite);
  expect(failures).toEqual([]);
  expect(passed).toBeGreaterThan(600);
});

test('parseJson reads large integers as bigint and leaves digits in strings unchanged', () => {
  const json = parseJson('{"a":9223372036854775807,"b":"9223372036854775807","c":[-1.5e3,9007199254740991]}');
  expect(json).toEqual({ a: 9223372036854775807n, b: '9223372036854775807', c: [-1500, 9007199254740991] });
});
