import { expect, test } from 'vitest';
import type { ConfigSource } from '../../../main/contract/endpoints/topics.ts';
import {
  describeOtherDefaults,
  readableConfigValue,
  sortCommonConfigsFirst,
  toRawConfigValue,
} from './topic-configs.ts';

test('formats durations, sizes and special values, and returns null for plain numbers', () => {
  expect(readableConfigValue('retention.ms', '604800000')).toBe('7 d');
  expect(readableConfigValue('segment.ms', '90000')).toBe('1 m 30 s');
  expect(readableConfigValue('segment.bytes', '1073741824')).toBe('1.1 GB');
  expect(readableConfigValue('retention.bytes', '-1')).toBe('unlimited');
  expect(readableConfigValue('local.retention.ms', '-2')).toBe('as retention.ms');
  expect(readableConfigValue('local.retention.ms', '-1')).toBe('unlimited');
  expect(readableConfigValue('flush.messages', '9223372036854775807')).toBe('unlimited');
  expect(readableConfigValue('min.insync.replicas', '2')).toBeNull();
});

test('describeOtherDefaults mentions Kafka’s defaults only if every config uses them, and counts the broker overrides', () => {
  const describe = (...sources: ConfigSource[]) => describeOtherDefaults(sources.map((source) => ({ source })));
  expect(describe('default', 'default')).toBe('2 more have Kafka’s defaults');
  expect(describe('default', 'static', 'cluster')).toBe('3 more, 2 of them set in the broker config');
  expect(describe('default', 'unknown')).toBe('2 more');
});

test.each([
  ['retention.ms', '3d', '259200000'],
  ['retention.ms', ' 7 d ', '604800000'],
  ['retention.ms', '1 h 30 min', '5400000'],
  ['retention.ms', '1,000 d', '86400000000'],
  ['segment.ms', '1.1s', '1100'],
  ['segment.bytes', '1.5 GB', '1500000000'],
  ['segment.bytes', '1MiB', '1048576'],
])('converts the value of %s from "%s" to %s', (name, text, raw) => {
  expect(toRawConfigValue(name, text)).toBe(raw);
});

test.each(['', '-1', '-3d', '3M', '3 GB', '1,5d', '0.5ms', '1h30', '9223372036854775807'])(
  'leaves the duration "%s" for the broker to validate',
  (text) => {
    expect(toRawConfigValue('retention.ms', text)).toBe(text);
  },
);

test('lists the common configs before the others', () => {
  const configs = ['preallocate', 'cleanup.policy', 'flush.ms', 'retention.ms'].map((name) => ({ name }));
  expect(sortCommonConfigsFirst(configs).map(({ name }) => name)).toEqual([
    'retention.ms',
    'cleanup.policy',
    'flush.ms',
    'preallocate',
  ]);
});
