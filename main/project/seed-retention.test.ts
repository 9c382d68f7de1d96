import { expect, test, vi } from 'vitest';
import type { EndpointHandlers } from '../contract/host.ts';
import type { MutableProjectReport } from './project.ts';
import { protectOldSeed } from './seed-retention.ts';

async function protect(source: string, timestamps: readonly (number | null)[], brokerConfigs = {}) {
  const configs = [
    { name: 'cleanup.policy', value: 'delete' },
    { name: 'retention.ms', value: '1000', source },
  ];
  const alter = vi.fn();
  const handlers = { 'topic.configs': () => ({ configs }), 'topic.alterConfigs': alter } as unknown as EndpointHandlers;
  const record = { key: null, value: null, partition: null, headers: [], origin: '' };
  const records = timestamps.map((timestamp) => ({ ...record, timestamp }));
  const report: MutableProjectReport = { changes: [], warnings: [] };
  const project = { cluster: { configs: brokerConfigs }, locate: (_: unknown, message: string) => message };
  await protectOldSeed({ handlers, project, report }, 'orders', () => records, 9000);
  return { ...report, set: alter.mock.calls.map(([{ set }]) => set) };
}

test('a topic with the default retention keeps an old seed, and reports that', async () => {
  expect(await protect('default', [8500, null, 2000])).toEqual({
    set: [{ 'retention.ms': '-1' }],
    changes: [expect.stringContaining('set retention.ms=-1 on orders, because its seed')],
    warnings: [],
  });
  for (const timestamps of [[8500, null, -1], [null]])
    expect(await protect('default', timestamps)).toEqual({ set: [], changes: [], warnings: [] });
});

test('a retention that the file sets for the topic or the brokers is respected, with a warning', async () => {
  const respected = { set: [], changes: [], warnings: [expect.stringContaining('has timestamps older than')] };
  expect(await protect('topic', [2000])).toEqual(respected);
  expect(await protect('static', [2000], { 'log.retention.ms': '1000' })).toEqual(respected);
});
