import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { buildTestClusterShape } from '../../../main/contract/cluster-shape.test-kit.ts';
import type { ExternalClusterStatus } from '../../../main/contract/views.ts';
import { buildTestClusterView } from '../../state/fixtures.test-data.ts';
import { renderOnPage } from '../../testing/render-on-page.ts';
import GroupProblems from './GroupProblems.svelte';

test.each([1, 3])(
  'a connected cluster whose %i brokers are too few for the offsets topic shows that',
  async (count) => {
    const settings = { 'offsets.topic.replication.factor': '4' };
    const base = buildTestClusterShape();
    const shape = {
      ...base,
      brokers: base.brokers.slice(0, count).map((each) => ({ ...each, settings })),
      topics: [],
      quorum: null,
    };
    const external = { gaps: [] } as unknown as ExternalClusterStatus;
    const brokers = buildTestClusterView({}).brokers.slice(0, count);
    const cluster = { external, brokers, groups: [], topics: [], partitions: [] };
    renderOnPage(GroupProblems, { filter: '' }, { cluster, handlers: { 'check.shape': () => shape } });
    const list = await screen.findByRole('list', { name: 'Consumers that get nothing' });
    expect(list.textContent).toContain('offsets.topic.replication.factor is 4');
  },
);
