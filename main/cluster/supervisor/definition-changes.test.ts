import { expect, test } from 'vitest';
import { listDefinitionChanges } from './definition-changes.ts';
import type { Topology } from './topology.ts';

test('a changed broker setting is reported with its value, unless that may be a secret', () => {
  const before = { brokers: [], configs: {} } as unknown as Topology;
  const configs = { 'min.insync.replicas': '1', 'ssl.key.password': '1234', 'plugin.login': 'hush' };
  expect(listDefinitionChanges(before, { ...before, configs }).map(({ text }) => text)).toEqual([
    'set broker setting min.insync.replicas to 1',
    'set broker setting ssl.key.password',
    'set broker setting plugin.login',
  ]);
});
