import { expect, test } from 'vitest';
import { readableConfigValue } from './topic-configs.ts';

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
