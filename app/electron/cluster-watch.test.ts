import { expect, test } from 'vitest';
import type { DrillProgress } from '../../main/contract/drill-views.ts';
import type { BrokerView, ClusterView, JournalEntry, JournalEvent } from '../../main/contract/views.ts';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import {
  alertsForEvent,
  countRunningBrokers,
  ClusterStatusTracker,
  alertForFinishedDrill,
  formatClusterStatus,
} from './cluster-watch.ts';

const broker = (id: number, process: BrokerView['process']) => ({ id, process }) as BrokerView;
const event = (entry: JournalEntry) => ({ entry }) as JournalEvent;
const exitEvent = (wanted: boolean) =>
  event({ kind: 'process.exited', brokerId: 2, pid: 7, signal: 'SIGSEGV', code: null, wanted });

function createTracker(): ClusterStatusTracker {
  const view = { state: 'ready', bootstrap: 'a:1', brokers: [broker(1, 'running'), broker(2, 'running')] };
  return new ClusterStatusTracker(view as unknown as ClusterView);
}

test('updates the status from cluster deltas', () => {
  const cluster = createTracker();
  expect(formatClusterStatus(cluster.status())).toBe('ready, 2 of 2 brokers up');
  cluster.apply({ number: 1, cluster: { state: 'degraded' }, brokers: [broker(2, 'killed')] });
  expect(cluster.status()).toEqual({ state: 'degraded', brokersUp: 1, brokerCount: 2, bootstrap: 'a:1' });
});

test('excludes a removed broker from the broker counts in the cluster status', () => {
  const cluster = createTracker();
  cluster.apply({ number: 1, brokers: [broker(3, 'running')] });
  cluster.apply({ number: 2, removedBrokers: [3] });
  expect(formatClusterStatus(cluster.status())).toBe('ready, 2 of 2 brokers up');
});

test('raises an alert for a broker that exits unexpectedly, but not for one that the user killed', () => {
  expect(alertsForEvent(exitEvent(false))).toEqual([
    { title: 'Broker 2 died', body: 'Its process was terminated by SIGSEGV.', hash: '#/events' },
  ]);
  expect(alertsForEvent(exitEvent(true))).toEqual([]);
});

test('raises an alert with the result of a failure drill only after the drill has ended', () => {
  const progress = { runId: 'r-1', title: 'A leader crashes', state: 'running', isOver: false } as DrillProgress;
  expect(alertForFinishedDrill(progress)).toBeNull();
  expect(alertForFinishedDrill({ ...progress, state: 'failed', isOver: true })).toEqual({
    title: 'Drill finished: A leader crashes',
    body: 'An expectation was not met.',
    hash: '#/drills/runs/r-1',
  });
});

test('counts the running brokers of all local clusters and ignores external ones', () => {
  const workspace = (kind: string, brokersUp: number | null) =>
    ({ settings: { kind }, figures: brokersUp === null ? null : { brokersUp } }) as unknown as WorkspaceView;
  const workspaces = [workspace('local', null), workspace('local', 3), workspace('local', 2), workspace('external', 9)];
  expect(countRunningBrokers({ workspaces })).toBe(5);
});
