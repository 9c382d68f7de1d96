// Tests the cluster view built from broker reports and process events.

import { beforeEach, expect, test } from 'vitest';
import type { BrokerReport } from '../../broker/contract.ts';
import { ClusterViewBuilder } from './cluster-view.ts';
import { idleDemo } from './idle-demo.ts';

type Telemetry = Extract<BrokerReport, { type: 'telemetry' }>;

const counters = {
  bytesIn: 0,
  bytesOut: 0,
  messagesIn: 0,
  produceRequests: 0,
  fetchRequests: 0,
  failedProduceRequests: 0,
  replicationBytesIn: 0,
  replicationBytesOut: 0,
  connections: 0,
  cpuMs: 0,
  residentBytes: 1000,
  longestTurnMs: 0,
};

function telemetry(change: Partial<Telemetry>): Telemetry {
  return {
    type: 'telemetry',
    monotonicMs: 1000,
    events: [],
    replicas: [],
    removedReplicas: [],
    quorum: null,
    counters,
    groups: [],
    removedGroups: [],
    topics: [],
    removedTopics: [],
    controllerBrokers: null,
    ...change,
  };
}

const topic = {
  topic: 'orders',
  topicId: 'id',
  internal: false,
  partitions: [
    { partition: 0, leader: 1, leaderEpoch: 3, partitionEpoch: 7, replicas: [1, 2], inSyncReplicas: [1, 2] },
  ],
};

function replica(role: 'leader' | 'follower', logEndOffset: number, highWatermark: number) {
  const inSyncReplicas = role === 'leader' ? [1, 2] : null;
  const sizes = { logStartOffset: 0, sizeBytes: 10 };
  return {
    topic: 'orders',
    topicId: 'id',
    partition: 0,
    role,
    leaderEpoch: 3,
    logEndOffset,
    highWatermark,
    inSyncReplicas,
    ...sizes,
  };
}

let state: ClusterViewBuilder;

function setProcess(id: number, process: 'running' | 'killed' | 'paused' | 'stopping' | 'unreachable'): void {
  const facts = {
    id,
    host: '127.0.0.1',
    port: 19091 + id,
    metricsPort: null,
    controllerPort: 19191 + id,
    logDir: `/node-${id}`,
    rack: null,
  };
  state.setProcess(facts, { process, pid: process === 'killed' ? null : 100 + id, startedWallMs: 5, problem: null });
}

beforeEach(() => {
  state = new ClusterViewBuilder({
    clusterId: 'c',
    bootstrap: 'b',
    secured: null,
    dataDir: 'd',
    profile: 'laptop',
    external: null,
    ephemeral: true,
    state: 'ready',
    readyMs: 1,
    problem: null,
    workload: idleDemo,
    faults: [],
  });
  setProcess(1, 'running');
  setProcess(2, 'running');
  state.applyTelemetry(1, telemetry({ topics: [topic], replicas: [replica('leader', 12, 10)] }), 1);
  state.applyTelemetry(2, telemetry({ replicas: [replica('follower', 10, 9)] }), 1);
});

test('a partition shows its leader’s offsets, and each replica shows the offsets that its own broker reported', () => {
  const [partition] = state.view().partitions;
  expect(partition).toMatchObject({
    leader: 1,
    leaderEpoch: 3,
    highWatermark: 10,
    logEndOffset: 12,
    inSyncReplicas: [1, 2],
  });
  expect(partition?.replicas).toEqual([
    { brokerId: 1, state: 'leader', logEndOffset: 12, highWatermark: 10, sizeBytes: 10 },
    { brokerId: 2, state: 'in-sync', logEndOffset: 10, highWatermark: 9, sizeBytes: 10 },
  ]);
});

test('userTopicMetrics() excludes internal topics from the topic count and message rate', () => {
  const offsets = { ...topic, topic: '__consumer_offsets', topicId: 'offsets'.padEnd(22, 'A'), internal: true };
  const at = (logEndOffset: number, monotonicMs: number) => {
    const leaderReplica = replica('leader', logEndOffset, logEndOffset);
    const internal = { ...leaderReplica, topic: offsets.topic, topicId: offsets.topicId };
    state.applyTelemetry(
      1,
      { ...telemetry({ topics: [offsets], replicas: [leaderReplica, internal] }), monotonicMs },
      1,
    );
  };
  at(100, 10_000);
  at(300, 12_000);
  expect(state.userTopicMetrics()).toEqual({ topicCount: 1, messagesInPerSecond: 100 });
  // The message rate of a frozen or dead leader is 0, regardless of its last report.
  for (const process of ['paused', 'killed'] as const) {
    setProcess(1, process);
    expect(state.view().partitions.map((each) => each.messagesInPerSecond)).toEqual([0, 0]);
    expect(state.userTopicMetrics()).toEqual({ topicCount: 1, messagesInPerSecond: 0 });
    expect(state.view().brokers[0]?.messagesInPerSecond).toBe(0);
  }
});

test.for(['killed', 'paused'] as const)('the old rate does not return with a leader that was %s', (process) => {
  const report = (monotonicMs: number, end: number) =>
    state.applyTelemetry(1, telemetry({ monotonicMs, replicas: [replica('leader', end, end)] }), 1);
  report(10_000, 100);
  report(12_000, 300);
  setProcess(1, process);
  setProcess(1, 'running');
  expect(state.view().partitions[0]?.messagesInPerSecond).toBe(0);
  report(20_000, 300);
  report(22_000, 400);
  expect(state.view().partitions[0]?.messagesInPerSecond).toBe(50);
});

test('the rates of an unreachable broker are unknown', () => {
  setProcess(1, 'unreachable');
  const { brokers, partitions } = state.view();
  expect(brokers[0]).toMatchObject({ messagesInPerSecond: null, residentBytes: null });
  expect(partitions[0]?.messagesInPerSecond).toBeNull();
  expect(state.userTopicMetrics()).toEqual({ topicCount: 1, messagesInPerSecond: 0, isRatePartial: true });
  setProcess(1, 'running');
  // Records written while the broker was unreachable do not count towards the rate, because the time span is unknown.
  const at = (monotonicMs: number, logEndOffset: number | null) =>
    state.applyTelemetry(
      1,
      { ...telemetry({ monotonicMs }), replicas: [{ ...replica('leader', 0, 0), logEndOffset }] },
      3,
    );
  at(10_000, null);
  at(12_000, 5000);
  expect(state.view().partitions[0]?.messagesInPerSecond).toBeNull();
  at(14_000, 5200);
  expect(state.view().partitions[0]?.messagesInPerSecond).toBe(100);
});

test('a replica is offline as soon as its broker’s process exits, before the ISR shrinks', () => {
  setProcess(2, 'killed');
  expect(state.view().partitions[0]?.replicas[1]).toMatchObject({ state: 'offline', logEndOffset: 10 });
  expect(state.view().partitions[0]?.inSyncReplicas).toEqual([1, 2]);
});

test('a replica in a failed log directory is offline although its broker is running', () => {
  const partitions = topic.partitions.map((each) => ({ ...each, inSyncReplicas: [1], offlineReplicas: [2] }));
  state.applyTelemetry(1, telemetry({ topics: [{ ...topic, partitions }] }), 2);
  expect(state.view().partitions[0]?.replicas.map((replica) => replica.state)).toEqual(['leader', 'offline']);
});

test('a replica on a frozen broker is offline once the controller has fenced that broker', () => {
  setProcess(2, 'paused');
  expect(state.view().partitions[0]?.replicas[1]?.state).toBe('in-sync');
  const fenced = { brokerId: 2, brokerEpoch: 9, fenced: true, inControlledShutdown: false };
  state.applyTelemetry(1, telemetry({ controllerBrokers: [fenced] }), 2);
  expect(state.view().partitions[0]?.replicas[1]?.state).toBe('offline');
  expect(state.view().brokers[1]).toMatchObject({ registration: 'fenced', process: 'paused' });
});

test('lag is the leader’s high watermark minus the committed offset', () => {
  const offsets = [{ topic: 'orders', partition: 0, committedOffset: 4, metadata: '' }];
  const members = [{ memberId: 'm', clientId: 'c', host: 'h', partitions: [{ topic: 'orders', partition: 0 }] }];
  const group = { groupId: 'g', protocolType: 'consumer', state: 'Stable', generation: 2, members, offsets };
  state.applyTelemetry(2, telemetry({ groups: [group] }), 2);
  expect(state.view().groups[0]).toMatchObject({
    coordinator: 2,
    totalLag: 6,
    partitions: [{ committedOffset: 4, logEndOffset: 10, lag: 6, memberId: 'm' }],
  });
  // kafkajs commits -1 to mean "start at the end".
  const reset = { ...group, offsets: offsets.map((each) => ({ ...each, committedOffset: -1 })) };
  state.applyTelemetry(2, telemetry({ groups: [reset] }), 3);
  expect(state.view().groups[0]).toMatchObject({ totalLag: null, partitions: [{ committedOffset: null, lag: null }] });
});

test('a committed offset beyond the log end is flagged only after a grace period', () => {
  const offsets = [{ topic: 'orders', partition: 0, committedOffset: 12, metadata: '' }];
  const members = [{ memberId: 'm', clientId: 'c', host: 'h', partitions: [] }];
  const group = { groupId: 'g', protocolType: 'consumer', state: 'Stable', generation: 2, members, offsets };
  const { monotonicMs } = telemetry({});
  state.applyTelemetry(2, telemetry({ groups: [group] }), 2);
  expect(state.takeDelta()?.groups).toMatchObject([{ totalLag: 0, partitions: [{ logEndOffset: 10 }] }]);
  state.applyTelemetry(2, { ...telemetry({}), monotonicMs: monotonicMs + 5000 }, 3);
  expect(state.takeDelta()?.groups).toMatchObject([{ totalLag: null, partitions: [{ isBeyondEnd: true }] }]);
});

test('a group’s lag is unknown when a partition loses its leader, and the last log end is marked as old', () => {
  const offsets = [{ topic: 'orders', partition: 0, committedOffset: 4, metadata: '' }];
  const group = { groupId: 'g', protocolType: 'consumer', state: 'Empty', generation: 2, members: [], offsets };
  state.applyTelemetry(2, telemetry({ groups: [group] }), 2);
  const leaderless = { ...topic, partitions: topic.partitions.map((each) => ({ ...each, leader: -1 })) };
  state.applyTelemetry(2, telemetry({ topics: [leaderless] }), 3);
  expect(state.view().partitions[0]).toMatchObject({ leader: -1, highWatermark: null });
  expect(state.view().groups[0]).toMatchObject({
    totalLag: null,
    partitions: [{ logEndOffset: 10, lag: null, isOld: true }],
  });
});

test('while a partition’s leader is unreachable, the lag and the message rate are unknown', () => {
  const offsets = [{ topic: 'orders', partition: 0, committedOffset: 4, metadata: '' }];
  const group = { groupId: 'g', protocolType: 'consumer', state: 'Empty', generation: 2, members: [], offsets };
  state.applyTelemetry(2, telemetry({ groups: [group] }), 2);
  setProcess(1, 'unreachable');
  const unknownOffsets = { ...replica('leader', 0, 0), logEndOffset: null, highWatermark: null };
  state.applyTelemetry(1, { ...telemetry({}), replicas: [unknownOffsets] }, 3);
  expect(state.view().partitions[0]).toMatchObject({ highWatermark: null, messagesInPerSecond: null });
  expect(state.view().brokers[0]).toMatchObject({ messagesInPerSecond: null, cpuShare: null, residentBytes: null });
  expect(state.view().groups[0]).toMatchObject({ totalLag: null });
});

test('total lag is null if any partition’s lag is unknown', () => {
  const offsets = [0, 1].map((partition) => ({ topic: 'orders', partition, committedOffset: 4, metadata: '' }));
  const group = { groupId: 'g', protocolType: 'consumer', state: 'Empty', generation: 2, members: [], offsets };
  const second = { ...topic, partitions: topic.partitions.flatMap((each) => [each, { ...each, partition: 1 }]) };
  state.applyTelemetry(2, telemetry({ topics: [second], groups: [group] }), 2);
  expect(state.view().groups[0]).toMatchObject({ totalLag: null, partitions: [{ lag: 6 }, { lag: null }] });
});

test('a coordinator that has missed the election of another does not overwrite its reports', () => {
  const offsetsTopic = '__consumer_offsets';
  const ledBy = (leader: number, leaderEpoch: number) => [
    { ...topic, topic: offsetsTopic, partitions: topic.partitions.map((each) => ({ ...each, leader, leaderEpoch })) },
  ];
  const report = (brokerId: number, leaderEpoch: number, groupState: string, committedOffset: number) => {
    const offsets = [{ topic: 'orders', partition: 0, committedOffset, metadata: '' }];
    const groups = [{ groupId: 'g', protocolType: 'consumer', state: groupState, generation: 1, members: [], offsets }];
    const replicas = [{ ...replica('leader', 1, 1), topic: offsetsTopic, leaderEpoch }];
    state.applyTelemetry(brokerId, telemetry({ groups, replicas }), 2);
    return state.view().groups[0];
  };
  state.applyTelemetry(2, telemetry({ topics: ledBy(1, 3) }), 2);
  expect(report(1, 3, 'Stable', 4)).toMatchObject({ coordinator: 1 });
  // The new coordinator reports before the controller does.
  expect(report(2, 4, 'Stable', 8)).toMatchObject({ coordinator: 2 });
  state.applyTelemetry(2, telemetry({ topics: ledBy(2, 4) }), 2);
  expect(report(1, 3, 'PreparingRebalance', 4)).toMatchObject({
    coordinator: 2,
    state: 'Stable',
    partitions: [{ committedOffset: 8 }],
  });
  expect(report(1, 5, 'Stable', 9)).toMatchObject({ coordinator: 1 });
});

test('a group that moved to another coordinator is not removed by its former coordinator’s report', () => {
  const group = { groupId: 'g', protocolType: 'consumer', state: 'Empty', generation: 0, members: [], offsets: [] };
  state.applyTelemetry(1, telemetry({ groups: [group] }), 2);
  state.applyTelemetry(2, telemetry({ groups: [group] }), 3);
  state.applyTelemetry(1, telemetry({ removedGroups: ['g'] }), 4);
  expect(state.view().groups).toHaveLength(1);
  state.applyTelemetry(2, telemetry({ removedGroups: ['g'] }), 5);
  expect(state.view().groups).toHaveLength(0);
});

test('a group with members stays in the view when its stopping coordinator unloads it', () => {
  const members = [{ memberId: 'm', clientId: 'billing', host: '', partitions: [] }];
  const group = { protocolType: 'consumer', state: 'Stable', generation: 1, members, offsets: [] };
  const groups = ['kept', 'deleted'].map((groupId) => ({ ...group, groupId }));
  state.applyTelemetry(1, telemetry({ groups }), 2);
  state.applyTelemetry(1, telemetry({ removedGroups: ['deleted'] }), 3);
  setProcess(1, 'stopping');
  state.applyTelemetry(1, telemetry({ removedGroups: ['kept'] }), 4);
  expect(state.view().groups.map(({ groupId }) => groupId)).toEqual(['kept']);
});

test('a group keeps its trouble if its former coordinator unloads it before the new one reports it', () => {
  const offsetsTopic = '__consumer_offsets';
  const members = [{ memberId: 'm', clientId: 'billing', host: '', partitions: [] }];
  const groups = [{ groupId: 'g', protocolType: 'consumer', state: 'Stable', generation: 1, members, offsets: [] }];
  const trouble = { kind: 'exited', sinceMs: 1 } as const;
  state.applyTelemetry(1, telemetry({ topics: [{ ...topic, topic: offsetsTopic }], groups }), 2);
  state.updateGroupAssessment('g', { trouble });
  const replicas = [{ ...replica('follower', 1, 1), topic: offsetsTopic }];
  state.applyTelemetry(1, telemetry({ replicas, removedGroups: ['g'] }), 3);
  expect(state.view().groups).toMatchObject([{ trouble }]);
  state.applyTelemetry(2, telemetry({ groups }), 4);
  expect(state.view().groups).toMatchObject([{ coordinator: 2, trouble }]);
});

test('deltas are numbered and contain only what changed', () => {
  const first = state.takeDelta();
  expect(first?.number).toBe(1);
  expect(state.takeDelta()).toBeNull();
  state.applyTelemetry(1, telemetry({ monotonicMs: 1100, replicas: [replica('leader', 14, 12)] }), 3);
  const second = state.takeDelta();
  expect(second?.number).toBe(2);
  expect(second?.partitions).toEqual([]);
  expect(second?.figures?.flatMap((each) => each.partitions.map(([, figures]) => figures[2]))).toEqual([14]);
  expect(second?.topics).toEqual([]);
});

test('metric updates for many partitions are rate-limited and sent together', () => {
  const count = 2_000;
  const partitions = Array.from({ length: count }, (_, partition) => ({
    leader: 1,
    leaderEpoch: 3,
    partitionEpoch: 7,
    replicas: [1, 2],
    inSyncReplicas: [1, 2],
    partition,
  }));
  const replicas = (logEndOffset: number) =>
    partitions.map(({ partition }) => ({ ...replica('leader', logEndOffset, 10), partition }));
  const takeMetricUpdateCount = (): number =>
    state.takeDelta()?.figures?.reduce((sum, each) => sum + each.partitions.length, 0) ?? Number.NaN;
  state.applyTelemetry(1, telemetry({ topics: [{ ...topic, partitions }], replicas: replicas(1) }), 3);
  state.takeDelta();
  state.applyTelemetry(1, telemetry({ monotonicMs: 1_100, replicas: replicas(2) }), 3);
  expect(takeMetricUpdateCount()).toBe(0);
  state.applyTelemetry(1, telemetry({ monotonicMs: 1_600, replicas: replicas(3) }), 3);
  expect(takeMetricUpdateCount()).toBe(count);
});

test('a partition’s message rate falls to zero when the leader’s telemetry has no more updates for it', () => {
  const at = (monotonicMs: number, logEndOffset: number | null) =>
    state.applyTelemetry(
      1,
      telemetry({ monotonicMs, replicas: logEndOffset === null ? [] : [replica('leader', logEndOffset, 10)] }),
      3,
    );
  at(2000, 112);
  expect(state.view().partitions[0]?.messagesInPerSecond).toBeCloseTo(100);
  for (const monotonicMs of [3000, 4000, 5000, 6000]) at(monotonicMs, null);
  expect(state.view().partitions[0]?.messagesInPerSecond).toBe(0);
});

test('a recreated topic does not show the offsets of its predecessor', () => {
  state.applyTelemetry(1, telemetry({ topics: [{ ...topic, topicId: 'anew' }] }), 3);
  expect(state.view().partitions[0]).toMatchObject({ leader: 1, logEndOffset: null, highWatermark: null });
});

test('a recreated topic does not inherit the message rate of its predecessor', () => {
  state.applyTelemetry(1, telemetry({ monotonicMs: 2000, replicas: [replica('leader', 112, 110)] }), 2);
  expect(state.view().partitions[0]?.messagesInPerSecond).toBe(100);
  state.applyTelemetry(2, telemetry({ topics: [{ ...topic, topicId: 'recreated' }] }), 3);
  expect(state.view().partitions[0]?.messagesInPerSecond ?? 0).toBe(0);
});

test('a topic recreated with fewer partitions drops the extra ones', () => {
  const [first] = topic.partitions;
  const second = first === undefined ? [] : [{ ...first, partition: 1 }];
  state.applyTelemetry(1, telemetry({ topics: [{ ...topic, partitions: [...topic.partitions, ...second] }] }), 3);
  state.takeDelta();
  state.applyTelemetry(1, telemetry({ topics: [{ ...topic, topicId: 'anew' }] }), 4);
  expect(state.view().partitions.map(({ partition }) => partition)).toEqual([0]);
  expect(state.takeDelta()?.removedPartitions).toEqual(['orders-1']);
});

test('deleting a topic removes its partitions', () => {
  state.takeDelta();
  state.applyTelemetry(1, telemetry({ removedTopics: ['orders'] }), 3);
  expect(state.takeDelta()).toMatchObject({ removedTopics: ['orders'], removedPartitions: ['orders-0'] });
  expect(state.view().partitions).toEqual([]);
});

test("the partition's next delta includes the min.insync.replicas that its leader reports", () => {
  expect(state.view().partitions[0]?.inSyncMin).toBeUndefined();
  state.takeDelta();
  state.applyTelemetry(1, telemetry({ replicas: [{ ...replica('leader', 12, 10), inSyncMin: 2 }] }), 2);
  expect(state.takeDelta()?.partitions).toMatchObject([{ topic: 'orders', partition: 0, inSyncMin: 2 }]);
});

const logEnds = () => state.view().partitions[0]?.replicas.map(({ logEndOffset }) => logEndOffset);

test('an in-sync follower’s log end offset is capped at the leader’s, even if the follower’s report is newer', () => {
  state.applyTelemetry(2, telemetry({ replicas: [replica('follower', 40, 38)] }), 1);
  expect(state.view().partitions[0]?.replicas[1]).toMatchObject({ logEndOffset: 12, highWatermark: 10 });
  state.applyTelemetry(1, telemetry({ replicas: [replica('leader', 41, 40)] }), 1);
  expect(logEnds()).toEqual([41, 40]);
});

test('the view never shows an in-sync follower’s log end offset below the leader’s high watermark', () => {
  state.applyTelemetry(1, telemetry({ replicas: [replica('leader', 41, 40)] }), 1);
  expect(logEnds()).toEqual([41, 40]);
  state.applyTelemetry(1, telemetry({ replicas: [{ ...replica('leader', 50, 50), inSyncReplicas: [1] }] }), 1);
  expect(logEnds()).toEqual([50, 10]);
});

test.each(['before', 'after'])(
  "a killed leader's offsets are updated from an in-sync follower's report that arrives %s the kill",
  (timing) => {
    if (timing === 'after') setProcess(1, 'killed');
    state.applyTelemetry(2, telemetry({ replicas: [replica('follower', 40, 38)] }), 1);
    if (timing === 'before') setProcess(1, 'killed');
    expect(state.view().partitions[0]).toMatchObject({ logEndOffset: 40, highWatermark: 38 });
    const partitions = topic.partitions.map((each) => ({ ...each, leader: 2, leaderEpoch: 4, inSyncReplicas: [2] }));
    state.applyTelemetry(2, telemetry({ topics: [{ ...topic, partitions }] }), 1);
    expect(logEnds()).toEqual([40, 40]);
  },
);

test('a replica outside the ISR shows its own log end offset, even if it exceeds the leader’s', () => {
  const partitions = topic.partitions.map((each) => ({ ...each, inSyncReplicas: [1] }));
  state.applyTelemetry(2, telemetry({ topics: [{ ...topic, partitions }], replicas: [replica('follower', 70, 9)] }), 1);
  expect(logEnds()).toEqual([12, 70]);
});

test('a frozen quorum node is shown as unreachable instead of with its last reported role', () => {
  const position = { epoch: 4, votedFor: null, logEndOffset: 5, highWatermark: 5, deadlineMs: 1200 };
  state.applyTelemetry(2, telemetry({ quorum: { role: 'follower', leaderId: 1, voterIds: [1, 2], ...position } }), 1);
  setProcess(2, 'paused');
  expect(state.view().quorum.nodes).toMatchObject([{ id: 2, role: 'unreachable', deadlineInMs: null }]);
  setProcess(2, 'running');
  expect(state.view().quorum.nodes).toMatchObject([{ id: 2, role: 'follower' }]);
});

test('the rate of a rarely written partition adds up to its records', () => {
  let records = 0;
  for (let monotonicMs = 2000; monotonicMs < 60_000; monotonicMs += 100) {
    const replicas = monotonicMs === 50_000 ? [replica('leader', 13, 13)] : [];
    state.applyTelemetry(1, telemetry({ monotonicMs, replicas }), 1);
    records += state.userTopicMetrics().messagesInPerSecond / 10;
  }
  expect(records).toBeCloseTo(1);
});
