// Tests that a failure is recorded without an open page, and that the app reads it while its cluster is stopped.

import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';

test('a broker that was killed under "highwater up" can be replayed in the app after the cluster has stopped', async () => {
  const root = createTemporaryDirectory();
  onTestFinished(root.remove);
  const dataDir = join(root.path, 'shop');
  const cluster = await TestCluster.up('--data', dataDir, '--topic', 'orders:3');
  onTestFinished(async () => void (await cluster.down()));
  await cluster.broker('kill', 1);
  await cluster.until(
    'the failure has a result, and the partitions have new leaders',
    ({ partitions, results }) => results.length > 0 && partitions.every(({ leader }) => leader > 1),
  );
  await cluster.down();

  const options = ['--json', '--no-open', '--cluster-port', '0', '--brokers', '1'];
  const app = await TestCluster.startWith({ HIGHWATER_HOME: root.path }, 'app', ...options);
  onTestFinished(async () => void (await app.down()));
  const api = await WebSocketApiClient.connect(app.uiUrl);
  onTestFinished(api.close);
  const { workspaces } = await api.request('workspaces.list', {});
  expect(workspaces.find(({ id }) => id === 'shop')?.state).toBe('stopped');

  const failures = await api.request('failure.list', {}, 'shop');
  expect(failures).toMatchObject([{ title: 'Broker 1 was killed' }]);
  const runId = failures[0]?.runId ?? '';
  const run = await api.request('failure.get', { runId }, 'shop');
  expect(run.result?.caveat).toContain('The cluster was stopped before this result was complete.');
  expect(run.recording?.topics).toEqual(['orders']);
  expect(run.recording?.snapshot.brokers.map(({ process }) => process)).toEqual(['running', 'running', 'running']);
  const brokers = run.recording?.deltas.flatMap(({ delta }) => delta.brokers ?? []) ?? [];
  expect(brokers.findLast(({ id }) => id === 1)?.process).toBe('killed');
  // The shutdown of the other brokers is no part of the failure.
  expect(brokers.filter(({ id, process }) => id !== 1 && process !== 'running')).toEqual([]);
  const report = await api.request('drill.report', { runId, form: 'json' }, 'shop');
  expect(JSON.parse(report.text)).toEqual(run);
  expect(await api.request('drill.runs', {}, 'shop')).toEqual({ current: null, runs: [] });
  expect(await api.request('producers.presets', {}, 'shop')).not.toEqual([]);

  const discardedName = 'id.0.0.1.1.1.7.batches';
  const addDiscarded = () => writeFileSync(join(dataDir, 'highwater/discarded', discardedName), 'records');
  const countDiscarded = () =>
    readdirSync(root.path, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith(discardedName)).length;
  mkdirSync(join(dataDir, 'highwater/discarded'), { recursive: true });
  addDiscarded();
  const lost = await api.request('failure.records', { runId, client: 'till', measure: 'lost' }, 'shop');
  expect(lost).toMatchObject({ records: [], unavailable: 'notKept' });

  const copy = await api.request('workspaces.duplicate', { id: 'shop', name: 'copy', withData: true });
  expect(await api.request('failure.list', {}, copy.id)).toEqual([]);
  expect(countDiscarded()).toBe(1);
  await api.request('workspaces.reset', { id: 'shop' });
  expect(countDiscarded()).toBe(0);
  addDiscarded();
  expect(await api.request('failure.list', {}, 'shop')).toEqual(failures);
  await api.request('failure.delete', { runId }, 'shop');
  expect(await api.request('failure.list', {}, 'shop')).toEqual([]);
  expect(countDiscarded()).toBe(0);
  await api.request('workspaces.delete', { id: 'shop' });
  expect(existsSync(dataDir)).toBe(false);
});
