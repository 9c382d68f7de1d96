import { expect, test } from 'vitest';
import type { JournalEntry } from '../../main/contract/views.ts';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import { WorkspaceAlerts, type WorkspaceAlert } from './workspace-alerts.ts';
import { FakeApp } from './workspaces.test-kit.ts';

test('a consumer group alert from an external cluster links to that group', () => {
  const app = new FakeApp();
  app.workspaces = [{ id: 'work', settings: { kind: 'external' }, state: 'running' } as unknown as WorkspaceView];
  const alerts: WorkspaceAlert[] = [];
  new WorkspaceAlerts(app as never, (alert) => alerts.push(alert));
  app.push('groups.alert', 'work', { groupId: 'a/b', status: 'stalled', title: 'Group a/b has stalled', body: '' });
  expect(alerts).toEqual([{ workspaceId: 'work', title: 'Group a/b has stalled', body: '', hash: '#/groups/a%2Fb' }]);
});

const exitEntry: JournalEntry = {
  kind: 'process.exited',
  brokerId: 2,
  pid: 7,
  signal: 'SIGSEGV',
  code: null,
  wanted: false,
};

function watchWorkspaces(...workspaces: [string, WorkspaceView['state']][]): { app: FakeApp; told: WorkspaceAlert[] } {
  const app = new FakeApp();
  app.become(...workspaces);
  const alerts: WorkspaceAlert[] = [];
  new WorkspaceAlerts(app as never, (alert) => alerts.push(alert));
  return { app, told: alerts };
}

test('raises an alert with the cluster name and a link when a broker dies or a drill ends', () => {
  const { app, told: alerts } = watchWorkspaces(['home', 'running'], ['dev', 'running']);
  app.push('cluster.delta', 'dev', { number: 1, events: [{ entry: exitEntry }] });
  app.push('drill.progress', 'dev', { isOver: true, state: 'passed', title: 'A leader dies', runId: 'r' });
  expect(alerts).toEqual([
    {
      title: 'DEV: Broker 2 died',
      body: 'Its process was terminated by SIGSEGV.',
      hash: '#/events',
      workspaceId: 'dev',
    },
    {
      title: 'DEV: Drill finished: A leader dies',
      body: 'All expectations were met.',
      hash: '#/drills/runs/r',
      workspaceId: 'dev',
    },
  ]);
});

test('omits the cluster name when there is only one cluster', () => {
  const { app, told: alerts } = watchWorkspaces(['home', 'running']);
  app.push('cluster.delta', 'home', { number: 1, events: [{ entry: exitEntry }] });
  expect(alerts.map(({ title }) => title)).toEqual(['Broker 2 died']);
});

test('subscribes once to a new cluster and unsubscribes from a deleted one', () => {
  const { app, told: alerts } = watchWorkspaces(['home', 'running']);
  app.become(['home', 'running'], ['dev', 'stopped']);
  app.become(['home', 'running'], ['dev', 'running']);
  app.push('cluster.delta', 'dev', { number: 1, events: [{ entry: exitEntry }] });
  expect(alerts.map(({ workspaceId }) => workspaceId)).toEqual(['dev']);
  app.become(['home', 'running']);
  app.push('cluster.delta', 'dev', { number: 2, events: [{ entry: exitEntry }] });
  expect(alerts).toHaveLength(1);
});

test('raises one alert when a cluster fails, and no alert for a cluster that had already failed', () => {
  const { app, told: alerts } = watchWorkspaces(['home', 'starting'], ['old', 'failed']);
  app.become(['home', 'failed', 'port 19093 is taken'], ['old', 'failed']);
  app.become(['home', 'failed', 'port 19093 is taken'], ['old', 'failed']);
  expect(alerts).toEqual([
    { title: 'HOME: The cluster failed', body: 'port 19093 is taken', hash: '#/cluster', workspaceId: 'home' },
  ]);
});

test('the alert about a broker’s death names the topic that has lost its leader', () => {
  const { app, told: alerts } = watchWorkspaces(['home', 'running']);
  const reasons = [{ kind: 'offline', scope: 'shown', partitionCount: 5, topicCount: 3, topics: ['orders', 'pay'] }];
  app.workspaces = app.workspaces.map((each) => ({ ...each, figures: { reasons } }) as unknown as WorkspaceView);
  app.push('cluster.delta', 'home', { number: 1, events: [{ entry: exitEntry }] });
  expect(alerts[0]?.body).toContain('5 partitions of orders and 2 other topics have no leader.');
});
