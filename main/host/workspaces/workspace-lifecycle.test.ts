import { expect, test } from 'vitest';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { JobRunner } from '../../cluster/operations/job-runner.ts';
import type { LocalOrExternalCluster } from './hosted-cluster.ts';
import { WorkspaceLifecycle } from './workspace-lifecycle.ts';

function createLifecycle() {
  const log: string[] = [];
  const workspace = new WorkspaceLifecycle({
    uiUrl: () => null,
    onChange: () => undefined,
  });
  const cluster = (name: string, start = () => Promise.resolve({ readyMs: 1 })): LocalOrExternalCluster => ({
    jobs: new JobRunner(),
    start,
    stop: () => {
      log.push(`${name} stops`);
      return Promise.resolve();
    },
    api: () => ({
      handlers: {} as ReturnType<LocalOrExternalCluster['api']>['handlers'],
      subscribe: (channel) => {
        if (channel !== 'drill.progress') log.push(`${name} is followed`);
        return () => log.push(`${name} is left`);
      },
    }),
    figures: () => ({}) as ReturnType<LocalOrExternalCluster['figures']>,
    setUiUrl: () => undefined,
  });
  return { workspace, cluster, log };
}

test('a subscription is reconnected when the workspace’s cluster restarts', async () => {
  const { workspace, cluster, log } = createLifecycle();
  const end = workspace.subscribe((api) => api.subscribe('cluster.delta', () => undefined));
  await workspace.start(() => Promise.resolve(cluster('the first')));
  await workspace.stop();
  await workspace.start(() => Promise.resolve(cluster('the second')));
  end();
  await workspace.stop();
  expect(log).toEqual([
    'the first is followed',
    'the first stops',
    'the first is left',
    'the second is followed',
    'the second is left',
    'the second stops',
  ]);
});

test('the error for a port in use advises changing the workspace’s port and does not mention --port', async () => {
  const { workspace } = createLifecycle();
  const portTakenError = new ClusterError('PORT_TAKEN', 'port 9092 is taken', 'give another one with --port');
  await expect(workspace.start(() => Promise.reject(portTakenError))).rejects.toMatchObject({ code: 'PORT_TAKEN' });
  expect(workspace.view).toMatchObject({
    state: 'failed',
    problem: 'port 9092 is taken. Stop the program that uses this port, or change the cluster’s first port.',
  });
  await workspace.stop();
  expect(workspace.view).toMatchObject({ state: 'stopped', problem: null });
});

test('a cluster stopped while starting is not marked as failed', async () => {
  const { workspace, cluster } = createLifecycle();
  let fail = (_: Error): void => undefined;
  const starting = new Promise<{ readyMs: number }>((_, reject) => (fail = reject));
  await workspace.start(() => Promise.resolve(cluster('it', () => starting)));
  expect(workspace.state).toBe('starting');
  await workspace.stop();
  fail(new Error('broker 1 ended'));
  await starting.catch(() => undefined);
  expect(workspace.view).toMatchObject({ state: 'stopped', problem: null });
});

test('if close() is called while the cluster is being created, the cluster is never started', async () => {
  const { workspace, cluster, log } = createLifecycle();
  let open = (_: LocalOrExternalCluster): void => undefined;
  const started = workspace.start(() => new Promise((resolve) => (open = resolve)));
  await workspace.close();
  open(cluster('it'));
  await started;
  expect(log).toEqual(['it stops']);
});

test('stop() cancels a start that is still creating the cluster, and a later start succeeds', async () => {
  const { workspace, cluster, log } = createLifecycle();
  const opened: ((cluster: LocalOrExternalCluster) => void)[] = [];
  const open = () => new Promise<LocalOrExternalCluster>((resolve) => opened.push(resolve));
  const first = workspace.start(open);
  await workspace.stop();
  expect(workspace.state).toBe('stopped');
  const second = workspace.start(open);
  opened[0]?.(cluster('the first'));
  await first;
  expect(log).toEqual(['the first stops']);
  opened[1]?.(cluster('the second'));
  await second;
  await Promise.resolve();
  expect(workspace.state).toBe('running');
});

test('close waits for a stop that is already in progress', async () => {
  const { workspace, cluster } = createLifecycle();
  let finishStop = (): void => undefined;
  const stop = () => new Promise<void>((resolve) => (finishStop = resolve));
  await workspace.start(() => Promise.resolve({ ...cluster('it'), stop }));
  const stopping = workspace.stop();
  const stateAfterClose = workspace.close().then(() => workspace.state);
  setImmediate(finishStop);
  await stopping;
  expect(await stateAfterClose).toBe('stopped');
});

test('a start that reports progress returns early, and shows the progress and a later failure in the view', async () => {
  const { workspace } = createLifecycle();
  let fail: (error: Error) => void = () => undefined;
  await workspace.start((onProgress) => {
    for (const line of ['Downloading…', '  10% of 50 MB', '  20% of 50 MB']) onProgress(line);
    return new Promise((_, reject) => (fail = reject));
  });
  expect(workspace.view).toMatchObject({ state: 'starting', progress: 'Downloading… 20% of 50 MB' });
  fail(new Error('the checksum differs'));
  await expect.poll(() => workspace.state).toBe('failed');
  expect(workspace.view.problem).toBe('the checksum differs');
  expect(workspace.view.progress).toBeUndefined();
});
