import { screen, waitFor } from '@testing-library/svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import { buildTestClusterShape, buildTestTopic } from '../../../main/contract/cluster-shape.test-kit.ts';
import type { FixAction } from '../../../main/contract/findings.ts';
import { renderOnPage } from '../../testing/render-on-page.ts';
import { saveSearch } from './saved-searches.ts';
import type { SearchResult } from './search-result.ts';
import { readDesign } from './topic-design.ts';
import TopicSearch from './TopicSearch.svelte';
import type { ClusterView, ExternalClusterStatus } from '../../../main/contract/views.ts';

const buildShape = (minimum: string) =>
  buildTestClusterShape({
    topics: [
      buildTestTopic('__consumer_offsets', [[1, 2]]),
      buildTestTopic('payments', [[1, 2, 3]], { 'min.insync.replicas': minimum }),
    ],
  });

const unsafeResult: SearchResult = {
  title: 'payments',
  verdict: { state: 'unsafe', sentence: 'Two failures can lose acknowledged records.' },
  warnings: [],
  caveats: [],
  changes: [{ scope: 'topic', topic: 'payments', sentence: 'Set min.insync.replicas=2.' }],
  fixesOffsetsTopic: false,
  comparison: [],
  costs: [],
  expectations: [],
  unavoidable: [],
  table: { columns: [], rows: [] },
  notes: [],
  progress: '',
};

const fixActions: Readonly<Record<string, FixAction>> = {
  payments: { kind: 'set-topic-settings', topic: 'payments', settings: { 'min.insync.replicas': '2' } },
  __consumer_offsets: {
    kind: 'move-replicas',
    moves: [{ topic: '__consumer_offsets', partition: 0, replicas: [1, 2, 3] }],
  },
};

/** A simulator that records its requests and never responds. */
class StalledWorker {
  static readonly requests: unknown[] = [];
  postMessage = (request: unknown): void => void StalledWorker.requests.push(request);
  terminate(): void {}
}

/** Shows the saved result of a topic whose minimum ISR is 1. Assign to `cluster.shape` to change the topic. */
function renderSavedResult(result: SearchResult, view: Partial<ClusterView> = {}) {
  const cluster = { shape: buildShape('1') };
  let readWallMs = 0;
  const target = { topic: 'payments', topicId: crypto.randomUUID() };
  const design = readDesign(cluster.shape, 'payments', null);
  const rendered = renderOnPage(TopicSearch, target, {
    cluster: view,
    prepare: (page) =>
      saveSearch(page.clusterPreferences, { ...target, preset: 'durable', design, endedWallMs: 1, result }),
    handlers: {
      // The tab recognizes a new reading by its time.
      'check.shape': () => ({ ...cluster.shape, readWallMs: ++readWallMs }),
      'producers.presets': () => [],
      'producers.observed': () => [],
      'check.planFix': ({ topics }) => ({
        shape: cluster.shape,
        fix: { text: '', commands: [], actions: topics.toSorted().flatMap((topic) => fixActions[topic] ?? []) },
      }),
    },
  });
  return { ...rendered, cluster };
}

test('the fix includes the offsets topic if that is weak too', async () => {
  const { page, user } = renderSavedResult({ ...unsafeResult, fixesOffsetsTopic: true });
  const apply = await screen.findByRole('button', { name: /^Apply/ });
  expect(apply.textContent.trim()).toBe('Apply to __consumer_offsets and payments…');
  await user.click(apply);
  await waitFor(() => expect(page.screen.moveRequest).not.toBeNull());
  expect(page.screen.moveRequest).toMatchObject({
    plan: {
      moves: [{ topic: '__consumer_offsets', before: [1, 2], replicas: [1, 2, 3] }],
      settings: [{ topic: 'payments', name: 'min.insync.replicas', before: '1', after: '2' }],
    },
  });
});

test('an outdated result offers no fix, and “Run again” searches the topic as it is now', async () => {
  vi.stubGlobal('Worker', StalledWorker);
  onTestFinished(() => void vi.unstubAllGlobals());
  const { cluster, user } = renderSavedResult(unsafeResult);
  await screen.findByRole('button', { name: 'Apply to payments…' });

  cluster.shape = buildShape('3');
  await screen.findByText(/^This result is out of date/);
  expect(screen.queryByRole('button', { name: /^Apply/ })).toBeNull();

  await user.click(screen.getByRole('button', { name: 'Run again' }));
  await waitFor(() => expect(StalledWorker.requests).not.toEqual([]));
  expect(StalledWorker.requests[0]).toMatchObject({ source: expect.stringMatching(/min\.insync\.replicas: "?3/) });
  expect(screen.queryByText(/^This result is out of date/)).toBeNull();
  await user.click(screen.getByRole('button', { name: 'Cancel' }));
});

test('a connected cluster shows when its settings were read', async () => {
  const external = { gaps: [] } as unknown as ExternalClusterStatus;
  renderSavedResult(unsafeResult, { external });
  await screen.findByText(/Settings read at/);
});
