import { expect, test, vi } from 'vitest';
import { assertDefined } from '../core/assert.ts';
import { loadProject } from './load-project.ts';
import { applyConfigs } from './project-topics.ts';

const list = 'leader.replication.throttled.replicas';

test.each([
  { moving: 'orders', set: { 'retention.ms': '-1' }, warnings: 1 },
  { moving: 'clicks', set: { 'retention.ms': '-1', [list]: '0:1' }, warnings: 0 },
])('during a throttled move of $moving, a project file sets $set on orders', async ({ moving, set, warnings }) => {
  const text = `topics: { orders: { configs: { retention.ms: -1, ${list}: '0:1' } } }`;
  const project = loadProject({ where: 'highwater.yaml', text, read: () => new Uint8Array() });
  const alter = vi.fn(() => null);
  const handlers = {
    'topic.configs': () => ({ configs: [] }),
    'topic.alterConfigs': alter,
    'topic.addPartitions': () => null,
  };
  const directory = { readThrottles: () => ({ topics: { [moving]: [null, null] } }) };
  const report = { changes: [], warnings: [] };
  await applyConfigs({ handlers, directory, project, report }, assertDefined(project.topics[0], 'the topic'));
  expect(alter).toHaveBeenCalledExactlyOnceWith({ topic: 'orders', set, unset: [], validateOnly: false });
  expect(report.warnings).toHaveLength(warnings);
});
