import { expect, test } from 'vitest';
import type { ConfigView } from '../../main/contract/endpoints/topics.ts';
import { findInheritedConfig } from './config-source.ts';

const topicOverride = { name: 'retention.ms', value: '86400000', source: 'topic' } as const;
const config: ConfigView = {
  ...topicOverride,
  kind: 'long',
  readOnly: false,
  sensitive: false,
  documentation: null,
  synonyms: [topicOverride, { name: 'log.retention.hours', value: '168', source: 'default' }],
};

test('converts an inherited broker value to the unit of the topic config', () => {
  expect(findInheritedConfig(config)).toMatchObject({ value: '604800000', source: 'default' });
  const unlimited = { name: 'log.retention.minutes', value: '-1', source: 'static' } as const;
  expect(findInheritedConfig({ ...config, synonyms: [topicOverride, unlimited] })?.value).toBe('-1');
  const inMs = { name: 'log.retention.ms', value: '500000', source: 'cluster' } as const;
  expect(findInheritedConfig({ ...config, synonyms: [topicOverride, inMs] })?.value).toBe('500000');
});

test('returns null if Kafka reports no inherited value', () => {
  expect(findInheritedConfig({ ...config, synonyms: [topicOverride] })).toBeNull();
});
