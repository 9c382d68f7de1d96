import { expect, test } from 'vitest';
import type { DrillProgress } from '../../main/contract/drill-views.ts';
import type { JournalEntry, JournalEvent } from '../../main/contract/views.ts';
import type { WorkspaceMetrics, WorkspaceView } from '../../main/contract/workspace-views.ts';
import {
  alertsForEvent,
  countRunningBrokers,
  clusterStatusOf,
  alertForFinishedDrill,
  formatClusterStatus,
} from './cluster-watch.ts';

const event = (entry: JournalEntry) => ({ entry }) as JournalEvent;
const exitEvent = (wanted: boolean) =>
  event({ kind: 'process.exited', brokerId: 2, pid: 7, signal: 'SIGSEGV', code: null, wanted });

const metrics = (state: WorkspaceMetrics['state'], brokersUp: number) =>
  ({ state, brokersUp, brokerCount: 3 }) as WorkspaceMetrics;

test.each([
  ['degraded, 2 of 3 brokers up', 'running', metrics('degraded', 2)],
  ['unavailable, 1 of 3 brokers up', 'running', { ...metrics('degraded', 1), status: 'unavailable' }],
  ['ready, 3 of 3 brokers up', 'running', metrics('ready', 3)],
  ['starting, 0 of 3 brokers up', 'starting', metrics('starting', 0)],
  ['stopped', 'stopped', null],
  ['stopped', 'stopped', metrics('starting', 0)],
  ['failed', 'failed', null],
] as const)('shows the status "%s" for a workspace in the %s state', (text, state, figures) => {
  expect(formatClusterStatus(clusterStatusOf({ state, figures }))).toBe(text);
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
