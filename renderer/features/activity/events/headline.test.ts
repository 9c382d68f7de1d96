import { expect, test } from 'vitest';
import type { BrokerView, ClusterView } from '../../../../main/contract/views.ts';
import { buildClusterModel } from '../../../state/cluster-model.ts';
import { clusterStatus } from '../../../state/cluster-status.ts';
import { buildTestPartitionView, buildTestClusterView } from '../../../state/fixtures.test-data.ts';
import { hasTroubleAfter } from '../../../../main/results/history/service-trouble.ts';
import { buildClusterStatusSummary } from './headline.ts';

const broker = (id: number, changes: Partial<BrokerView> = {}): BrokerView => ({
  id,
  pid: id,
  host: 'h',
  port: 1,
  controllerPort: null,
  metricsPort: null,
  logDir: '/tmp',
  rack: null,
  process: 'running',
  registration: 'active',
  isController: id === 1,
  brokerEpoch: 1,
  residentBytes: 1,
  cpuShare: 0,
  bytesInPerSecond: 0,
  bytesOutPerSecond: 0,
  messagesInPerSecond: 0,
  leaderCount: 0,
  replicaCount: 0,
  startedWallMs: 0,
  problem: null,
  ...changes,
});
const brokers = [broker(1), broker(2), broker(3)];
const headlineOf = (changes: Partial<ClusterView> = {}, extrapolatedMs = 0) =>
  buildClusterStatusSummary(buildClusterModel(buildTestClusterView({ brokers, ...changes })), extrapolatedMs);

test('the cluster headline reports a healthy cluster, a killed broker and a leaderless partition', () => {
  expect(headlineOf()).toEqual({ sentence: 'All 3 brokers are up, and every replica is in sync.', tone: 'good' });
  const killed = [broker(1, { process: 'killed' }), broker(2), broker(3)];
  const short = [buildTestPartitionView('orders', 0, { inSyncReplicas: [2, 3], leader: 2 })];
  expect(headlineOf({ brokers: killed, partitions: short })).toEqual({
    sentence: 'Broker 1 is down. 1 partition of orders has fewer in-sync replicas than configured.',
    tone: 'warn',
  });
  expect(headlineOf({ partitions: [buildTestPartitionView('orders', 0, { leader: -1 })] })).toMatchObject({
    sentence: '1 partition of orders has no leader: no reads, no writes.',
    tone: 'bad',
  });
});

test('reports a problem while writes are rejected or the workload is blocked', () => {
  const refusing = [buildTestPartitionView('orders', 0, { inSyncReplicas: [1], inSyncMin: 2 })];
  expect(headlineOf({ partitions: refusing })).toEqual({
    sentence:
      '1 partition of orders refuses writes with acks=all: fewer replicas are in sync than min.insync.replicas.',
    tone: 'bad',
    unfelt: '1 partition of orders refuses writes with acks=all.',
  });
  expect(clusterStatus(buildClusterModel(buildTestClusterView({ brokers, partitions: refusing })))).toBe('unavailable');
  const workload = { ...buildTestClusterView().workload, running: true, unavailableForMs: 900 };
  expect(headlineOf({ workload })).toMatchObject({ tone: 'good' });
  expect(headlineOf({ workload }, 11_100)).toEqual({
    sentence: expect.stringMatching(/^The demo has written nothing for 12(\.0)? s\.$/),
    tone: 'bad',
    // The screen reader text omits the duration, which changes ten times per second.
    screenReaderText: 'The demo can’t write.',
  });
});

test('a short pause of the demo is a problem only during a failure', () => {
  const workload = { ...buildTestClusterView().workload, running: true, unavailableForMs: 1200 };
  expect(headlineOf({ workload })).toMatchObject({ tone: 'good' });
  const partitions = [buildTestPartitionView('orders', 0, { inSyncReplicas: [1, 2] })];
  expect(headlineOf({ workload, partitions })).toMatchObject({
    sentence: 'The demo has written nothing for 1.2 s.',
    tone: 'bad',
  });
});

test('reports an external cluster as unreachable when no broker responds', () => {
  const external = { environment: 'test', isReadOnly: false, everyMs: 2000, lookedWallMs: 0, gaps: [] } as const;
  const unreachableBrokers = brokers.map((each) => ({ ...each, process: 'unreachable' as const }));
  expect(clusterStatus(buildClusterModel(buildTestClusterView({ brokers: unreachableBrokers, external })))).toBe(
    'unreachable',
  );
  expect(headlineOf({ brokers: unreachableBrokers, external })).toMatchObject({ tone: 'bad' });
  expect(
    clusterStatus(
      buildClusterModel(buildTestClusterView({ brokers: [...unreachableBrokers.slice(1), broker(1)], external })),
    ),
  ).toBe('degraded');
});

test('the headline names a dedicated controller that is down', () => {
  const controller = { registration: null, isDedicatedController: true } as const;
  const controllers = [broker(101, controller), broker(102, { ...controller, process: 'killed' })];
  expect(headlineOf({ controllers })).toEqual({ sentence: 'Controller 102 is down.', tone: 'warn' });
});

test('the headline names the busiest of the offline topics', () => {
  const partitions = ['archive', 'campaigns', 'telemetry'].map((topic) =>
    buildTestPartitionView(topic, 0, { leader: -1 }),
  );
  const model = buildClusterModel(buildTestClusterView({ partitions, busyTopics: ['orders', 'telemetry'] }));
  expect(buildClusterStatusSummary(model, 0).sentence).toContain('3 partitions of telemetry and 2 other topics');
});

test('the headline of a healthy cluster leads with a stalled group', () => {
  const common = { protocolType: 'consumer', state: 'Stable', generation: 1, coordinator: 1, totalLag: 5 };
  const groups = [
    { ...common, groupId: 'audit', members: [], partitions: [], status: 'falling-behind' },
    { ...common, groupId: 'died', members: [], partitions: [], status: 'stopped', unattendedLag: 'recent' },
    { ...common, groupId: 'old', members: [], partitions: [], status: 'stopped', unattendedLag: 'over-a-day' },
    { ...common, groupId: 'billing', members: [], partitions: [], status: 'stalled' },
  ] as const;
  const model = buildClusterModel(buildTestClusterView({ brokers: [broker(1), broker(2), broker(3)], groups }));
  const summarize = (...dismissed: string[]) => buildClusterStatusSummary(model, 0, undefined, dismissed);
  const healthy = 'All 3 brokers are up, and every replica is in sync.';
  expect(summarize()).toMatchObject({
    sentence: 'billing is stalled. 5 records wait for it.',
    note: `audit has a problem too. ${healthy}`,
    tone: 'warn',
  });
  const keys = summarize().troubles?.map(({ key }) => key) ?? [];
  expect(summarize(...keys.slice(0, 2))).toMatchObject({
    sentence: 'died has lag and no members.',
    tone: 'good',
  });
  expect(summarize(...keys)).toEqual({ sentence: healthy, tone: 'good' });
});

test('the headline does not claim that the lag of a group that has left is still growing', () => {
  const common = { protocolType: 'consumer', state: 'Empty', generation: 1, coordinator: 1, totalLag: 40 } as const;
  const trouble = { kind: 'left', sinceMs: 0 } as const;
  const groups = [{ ...common, groupId: 'billing', members: [], partitions: [], status: 'stopped', trouble }] as const;
  const model = buildClusterModel(buildTestClusterView({ monotonicMs: 420_000, groups }));
  expect(buildClusterStatusSummary(model, 0).sentence).toBe('billing left its group 7 m ago, and still has lag.');
});

test('only a trouble that was seen to begin after a failure is newer than its result', () => {
  const common = { protocolType: 'consumer', state: 'Stable', generation: 1, coordinator: 1, totalLag: 5 } as const;
  const isNewer = (trouble?: { kind: 'exited' | 'slow'; sinceMs: number }) => {
    const group = { ...common, groupId: 'billing', members: [], partitions: [], status: 'stalled' } as const;
    const view = buildTestClusterView({ monotonicMs: 60_000, groups: [trouble ? { ...group, trouble } : group] });
    return hasTroubleAfter(buildClusterStatusSummary(buildClusterModel(view), 0).troubles ?? [], 20_000);
  };
  expect(isNewer({ kind: 'exited', sinceMs: 30_000 })).toBe(true);
  expect(isNewer({ kind: 'exited', sinceMs: 10_000 })).toBe(false);
  expect(isNewer({ kind: 'slow', sinceMs: 30_000 })).toBe(false);
  expect(isNewer()).toBe(false);
});

test('a group whose members have all exited is not blamed for its missing commits', () => {
  const member = { memberId: 'm', clientId: 'rdkafka', host: '127.0.0.1', partitionCount: 1, exitedMs: 0 };
  const common = { protocolType: 'consumer', state: 'Stable', generation: 1, coordinator: 1, totalLag: 5 };
  const trouble = { kind: 'noCommit', sinceMs: 0 } as const;
  const groups = [{ ...common, groupId: 'fraud', members: [member], partitions: [], trouble }];
  const model = buildClusterModel(buildTestClusterView({ brokers: [broker(1), broker(2), broker(3)], groups }));
  expect(buildClusterStatusSummary(model, 0).sentence).toMatch(/^fraud exited /);
});
