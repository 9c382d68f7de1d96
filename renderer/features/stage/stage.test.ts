import { expect, test } from 'vitest';
import type { FailureResultView } from '../../../main/contract/episode-views.ts';
import type { BrokerView, ClusterView, GroupView, ProducerView } from '../../../main/contract/views.ts';
import { buildClusterModel } from '../../state/cluster-model.ts';
import {
  buildTestClusterView,
  buildTestJournalEvent,
  buildTestPartitionView,
  buildTestTopicView,
} from '../../state/fixtures.test-data.ts';
import { createDefaultTopicChooser, LiveStageBuilder } from './model/live-stage.ts';
import { computeStageLayout, type LinkGeometry } from './drawing/stage-layout.ts';
import { ReplayStageBuilder } from './replay/replay-stage.ts';
import type { StageState } from './model/stage-state.ts';
import { describeStageAsText, fitLabels, formatPartitions } from './drawing/stage-text.ts';
import { createStripScale, mapOffsetsToStripCells } from './drawing/strip-cells.ts';
import type { FaultKind, FaultOf } from '../../../main/core/faults/faults.ts';
import { ownedByDemo } from '../../../main/contract/ownership.test-kit.ts';
import { createNodeNamer } from '../../../main/core/nodes.ts';
import { captionFault } from './captions/fault-captions.ts';
import { buildTestBrokers as brokers } from './test-brokers.test-data.ts';

const partitions = (count: number) =>
  Array.from({ length: count }, (_, index) => buildTestPartitionView('orders', index));

function stageOf(
  changes: Partial<ClusterView>,
  live = new LiveStageBuilder(),
  chosenPartition: number | null = null,
): StageState {
  const cluster = buildClusterModel(
    buildTestClusterView({ brokers: brokers(3), partitions: partitions(1), ...changes }),
  );
  return live.at(cluster, { topic: 'orders', chosenPartition, ageMs: 0 });
}

test("a replication link's rate equals the growth rate of the follower's log, and is zero on an idle cluster", () => {
  const live = new LiveStageBuilder();
  expect(stageOf({}, live).links.filter((link) => link.toBroker + link.fromBroker > 0)).toEqual([]);
  const grown = buildTestPartitionView('orders', 0, { messagesInPerSecond: 50 });
  const replicas = grown.replicas.map((each) => ({ ...each, logEndOffset: each.brokerId === 3 ? 100 : 150 }));
  const { links } = stageOf({ monotonicMs: 1000, partitions: [{ ...grown, replicas }] }, live);
  expect(Object.fromEntries(links.map(({ key, toBroker }) => [key, toBroker]))).toEqual({
    'produce Producers 1': 50,
    'replicate 1 2': 50,
    'replicate 1 3': 0,
  });
});

test('an ISR shrink event overrides the ISR in the cluster snapshot only while the event is recent', () => {
  const shrunk = { topic: 'orders', partition: 0, changed: [3], inSyncReplicas: [1, 2], leaderEpoch: 0 };
  const events = [buildTestJournalEvent(1, 1000, { kind: 'partition.isrShrunk', ...shrunk })];
  expect(stageOf({ events, monotonicMs: 1000 }).partitions[0]?.inSyncReplicas).toEqual([1, 2]);
  expect(stageOf({ events, monotonicMs: 9000 }).partitions[0]?.inSyncReplicas).toEqual([1, 2, 3]);
});

/** Builds a partition with the given replicas, of which the first is the leader. */
function partitionOn(partition: number, ids: readonly number[], inSyncReplicas = ids) {
  const base = buildTestPartitionView('orders', partition);
  const replicas = ids.map((brokerId) => ({
    brokerId,
    state: 'in-sync' as const,
    logEndOffset: 100,
    highWatermark: 100,
    sizeBytes: 0,
  }));
  return { ...base, leader: ids[0] ?? -1, replicas, inSyncReplicas };
}
const spread = (count: number, brokerCount: number) =>
  Array.from({ length: count }, (_, index) =>
    partitionOn(
      index,
      [0, 1, 2].map((step) => ((index + step) % brokerCount) + 1),
    ),
  );
const cut = (brokerId: number, peer: number) => ({
  id: `cut-${brokerId}-${peer}`,
  fault: { kind: 'cut', brokerId, peer, direction: 'both' } as const,
  sinceMonotonicMs: 0,
  sinceWallMs: 0,
});

test('only the links of the chosen partition are drawn, but the broker totals count every partition', () => {
  const stage = stageOf({ brokers: brokers(9), partitions: spread(900, 9) }, new LiveStageBuilder(), 601);
  expect(stage).toMatchObject({ focus: { partition: 601, leader: 8 } });
  expect(stage.links.map(({ key }) => key)).toEqual(['produce Producers 8', 'replicate 8 9', 'replicate 1 8']);
  expect(stage.brokers[0]).toMatchObject({ leaders: 100, replicas: 300 });
});

test('the stage follows a partition from the kill of its leader to the recovery, unless another one is chosen', () => {
  const killed = buildTestJournalEvent(1, 1000, { kind: 'process.killed', brokerId: 3, pid: 1 });
  const change = { topic: 'orders', partition: 2, leader: 1, previousLeader: 3, leaderEpoch: 1, unclean: false };
  const elected = buildTestJournalEvent(2, 1500, {
    kind: 'partition.leaderElected',
    ...change,
    inSyncReplicas: [1, 2],
    reason: '',
  });
  const at = (monotonicMs: number, events: ClusterView['events'], chosen: number | null = null) =>
    stageOf({ partitions: spread(6, 3), monotonicMs, events }, new LiveStageBuilder(), chosen);
  expect(at(500, []).focus?.partition).toBe(0);
  expect(at(1000, [killed]).focus).toMatchObject({ partition: 2, health: 'offline' });
  expect(describeStageAsText(at(1000, [killed])).at(-1)).toBe('Partitions: 2 offline, 4 under-replicated.');
  expect(at(1500, [killed], 1).focus?.partition).toBe(1);
  const others = spread(6, 3).filter(({ partition }) => partition !== 5);
  expect(stageOf({ partitions: others, monotonicMs: 1500, events: [killed, elected] }).focus).toMatchObject({
    partition: 2,
    leader: 1,
  });
  expect(at(60_000, [killed, elected]).focus).toMatchObject({ partition: 2, health: 'in-sync' });
});

test('a cut is shown on a link of the affected partition, or else on the cards of its two brokers', () => {
  const changes = { partitions: spread(3, 3), faults: [cut(2, 3)] };
  const followed = stageOf(changes);
  expect(followed.links.filter(({ state }) => state === 'cut').map(({ key }) => key)).toEqual(['replicate 2 3']);
  expect(followed.brokers.flatMap(({ faults }) => faults)).toEqual([]);
  const labels = stageOf(changes, new LiveStageBuilder(), 0).brokers.map(({ faults }) =>
    faults.map(({ text }) => text),
  );
  expect(labels).toEqual([[], ['cut: broker 3'], ['cut: broker 2']]);
});

const producer = (clientId: string, changes: Partial<ProducerView> = {}): ProducerView => ({
  clientId,
  topic: 'orders',
  acks: -1,
  recordsPerSecond: 10,
  failedRequests: 0,
  lastError: null,
  blockedMs: 0,
  partitions: [0],
  ...changes,
});
const group = (groupId: string, owners: readonly (string | null)[]): GroupView => ({
  groupId,
  protocolType: 'consumer',
  state: 'Stable',
  generation: 1,
  coordinator: 1,
  members: ['a', 'b'].map((id) => ({ memberId: id, clientId: `client-${id}`, host: '', partitionCount: 0 })),
  partitions: owners.map((memberId, partition) => ({
    topic: 'orders',
    partition,
    committedOffset: 0,
    logEndOffset: 0,
    lag: 0,
    memberId,
  })),
  totalLag: 0,
});

test('a producer that still writes to the replaced leader is linked to that broker', () => {
  const elected = { leader: 2, leaderEpoch: 1, inSyncReplicas: [2, 3] };
  const election = { topic: 'orders', partition: 0, previousLeader: 1, unclean: false, ...elected };
  const { links } = stageOf({
    monotonicMs: 5000,
    events: [buildTestJournalEvent(1, 1000, { kind: 'partition.leaderElected', ...election })],
    partitions: [buildTestPartitionView('orders', 0, elected)],
    producers: [producer('shop', { acks: 1, staleLeaders: [{ partition: 0, brokerId: 1 }] }), producer('checkout')],
  });
  expect(links.filter(({ kind }) => kind === 'produce')).toMatchObject([
    { peer: 'shop', brokerId: 1, state: 'misdirected', toBroker: 10 },
    { peer: 'checkout', brokerId: 2, state: 'open' },
  ]);
});

test.each([
  ['orders', 201, ', 201 acknowledged records lost in the last failure.'],
  ['orders', 0, ', up to 201 acknowledged records lost in the last failure.'],
  ['orders-eu', 201, '.'],
])('after two losses on %s of at least %i records, the producer’s description ends in "%s"', (topic, least, ending) => {
  const lost = { least, most: 201 };
  const figures = { pauseMs: { least: 0, most: 0 }, rejected: null, lost, lostByTopic: [{ topic, lost }] };
  const result = { clients: [{ name: 'shop', role: 'producer', ...figures }], episode: { startMs: 0 } };
  const results = [result, result] as unknown as FailureResultView[];
  const text = describeStageAsText(stageOf({ results, producers: [producer('shop'), producer('checkout')] }));
  expect(text.filter((line) => line.startsWith('Producer')).map((line) => line.split('0 errors')[1])).toEqual([
    ending,
    '.',
  ]);
});

test('the user’s producers appear by name, and groups list their members with their partitions', () => {
  const blocked = {
    acks: 1,
    recordsPerSecond: 0,
    failedRequests: 2,
    lastError: 'NOT_ENOUGH_REPLICAS',
    blockedMs: 1500,
  };
  const text = describeStageAsText(
    stageOf({
      partitions: partitions(5),
      producers: [producer('checkout', blocked), producer('other', { topic: 'audit' })],
      groups: [group('billing', ['a', 'a', 'a', null, 'a'])],
    }),
  );
  expect(text.filter((line) => line.startsWith('Producer'))).toEqual([
    'Producer checkout: acks=1, 0 records per second, sends to broker 1, 2 errors, NOT_ENOUGH_REPLICAS, paused for 1.5 s.',
  ]);
  expect(text.at(-2)).toContain('unassigned (P3), client-a (P0–2, 4), client-b (idle).');
  expect(formatPartitions([0, 1, 3, 4, 5, 6, 9])).toBe('P0, 1, 3–6, 9');
});

test('the text names no target broker for a producer that no longer writes, such as an exited script', () => {
  const describe = (recordsPerSecond: number) =>
    describeStageAsText(stageOf({ producers: [producer('script', { recordsPerSecond })] })).find((line) =>
      line.startsWith('Producer'),
    );
  expect(describe(10)).toContain('sends to broker 1');
  expect(describe(0)).toBe('Producer script: acks=all, 0 records per second, 0 errors.');
});

test('strips are to scale, and still show a single uncommitted record next to a million committed ones', () => {
  const lengths = (highWatermark: number, ends: readonly number[]) => {
    const base = buildTestPartitionView('orders', 0, { highWatermark, inSyncReplicas: [1] });
    const replicas = base.replicas.map((each, index) => ({
      ...each,
      highWatermark: null,
      logEndOffset: ends[index] ?? 0,
    }));
    const { focus } = stageOf({ partitions: [{ ...base, replicas }] });
    return focus?.replicas.map((each) => mapOffsetsToStripCells(focus, each, createStripScale(focus, 50)).diverged.to);
  };
  expect(lengths(2000, [2000, 1000, 500])).toEqual([40, 20, 10]);
  expect(lengths(1_000_000, [1_000_001, 1_000_000, 999_900])).toEqual([41, 40, 30]);
});

test('with 3 to 12 brokers and any leader, cards do not overlap, and a replication link crosses no other link', () => {
  const segments = ({ points }: LinkGeometry) =>
    points.slice(1).map((to, index) => {
      const from = points[index] ?? to;
      return {
        left: Math.min(from.x, to.x),
        right: Math.max(from.x, to.x),
        top: Math.min(from.y, to.y),
        bottom: Math.max(from.y, to.y),
      };
    });
  const crosses = (one: LinkGeometry, other: LinkGeometry) =>
    segments(one).some((a) =>
      segments(other).some((b) => a.left <= b.right && b.left <= a.right && a.top <= b.bottom && b.top <= a.bottom),
    );
  for (let count = 3; count <= 12; count++) {
    for (let chosen = 0; chosen < count; chosen++) {
      const ids = [...new Set([0, 1, 2, 4, 7].map((step) => ((chosen + step) % count) + 1))];
      const stage = stageOf({
        brokers: brokers(count, chosen % 4),
        partitions: [partitionOn(0, ids)],
        producers: [producer('one'), producer('two')],
        groups: [group('billing', ['a']), group('audit', ['b'])],
      });
      const layout = computeStageLayout(stage, chosen % 2 === 0 ? 660 : 1400, 490);
      const cards = [...layout.brokers.values()];
      expect(cards.filter(({ y, height }, index) => y + height > (cards[index + 1]?.y ?? layout.height))).toEqual([]);
      const links = [...layout.links];
      expect(links).toHaveLength(ids.length + 3);
      for (const [key, one] of links.filter(([name]) => name.startsWith('replicate')))
        expect(
          links.filter(([, other]) => other !== one && crosses(one, other)),
          key,
        ).toEqual([]);
    }
  }
});

test('nine brokers fit into a window of 1100 × 800 px', () => {
  expect(computeStageLayout(stageOf({ brokers: brokers(9) }), 730, 420).height).toBe(420);
});

test('a stable group’s card shows that it is stalled', () => {
  const { groups } = stageOf({ groups: [{ ...group('billing', ['a']), status: 'stalled' }] });
  expect(groups).toMatchObject([{ detail: 'stalled' }]);
});

test('a killed broker is not labeled as the leader, and the members of its groups are unknown', () => {
  const killed = brokers(3).map((each) => (each.id === 1 ? { ...each, process: 'killed' as const } : each));
  const text = describeStageAsText(
    stageOf({ brokers: killed, groups: [{ ...group('billing', ['a']), coordinator: 1 }] }),
  ).join(' ');
  expect(text).toContain('orders-0: Offline, last leader');
  expect(text).toContain('Group billing: coordinator offline');
});

test('a replay hides a topic left over from an earlier run until the topic is recreated', () => {
  const left = { ...buildTestTopicView('orders', 1), topicId: 'of the run before' };
  const replay = new ReplayStageBuilder({
    topics: ['orders'],
    originMs: 0,
    elapsedMs: 1000,
    samples: [],
    marks: [],
    verdict: null,
    events: [],
    snapshot: buildTestClusterView({ brokers: brokers(3), topics: [left], partitions: partitions(1) }),
    deltas: [
      { atMs: 100, delta: { number: 1, removedTopics: ['orders'] } },
      { atMs: 200, delta: { number: 2, topics: [buildTestTopicView('orders', 1)], partitions: partitions(1) } },
    ],
  });
  expect(replay.at(0, 'orders').partitions).toEqual([]);
  expect(replay.at(300, 'orders').partitions).toHaveLength(1);
});

test('an outdated report from the leader does not lower the high watermark reported by the followers', () => {
  const base = buildTestPartitionView('orders', 0, { highWatermark: 0 });
  const replicas = base.replicas.map((each) =>
    each.brokerId === 1 ? { ...each, logEndOffset: 9, highWatermark: 0 } : each,
  );
  expect(stageOf({ partitions: [{ ...base, replicas }] }).partitions[0]).toMatchObject({
    highWatermark: 100,
    replicas: [{ logEndOffset: 100 }, {}, {}],
  });
});

test('describeStageAsText lists log end offsets but no follower epochs for an external cluster', () => {
  const text = describeStageAsText({ ...stageOf({}), isExternal: true }).join(' ');
  expect(text).toContain('orders-0: Leader, epoch 0, log end 100, high watermark 100.');
  expect(text).toContain('orders-0: Follower, log end 100.');
});

test('describeStageAsText labels unidentified producers as "Producers"', () => {
  expect(describeStageAsText(stageOf({}))[0]).toMatch(/^Producers: /);
});

test('the default topic stays the same while its writes stop, and changes when it is deleted', () => {
  const clusterWith = (rates: Readonly<Record<string, number | null>>) =>
    buildClusterModel(
      buildTestClusterView({
        topics: Object.keys(rates).map((topic) => buildTestTopicView(topic, 1, topic.startsWith('__'))),
        partitions: Object.entries(rates).map(([topic, messagesInPerSecond]) => ({
          ...buildTestPartitionView(topic, 0),
          messagesInPerSecond,
        })),
      }),
    );
  const choose = createDefaultTopicChooser();
  expect(choose(clusterWith({ audit: 5, orders: 100 }))).toBe('orders');
  expect(choose(clusterWith({ audit: 5, orders: null }))).toBe('orders');
  expect(choose(clusterWith({ audit: 5, orders: 0, __consumer_offsets: 9 }))).toBe('orders');
  expect(choose(clusterWith({ audit: 5 }))).toBe('audit');
  // A drill of the user's services offers only their topics, although the demo is running.
  const all = clusterWith({ orders: 5, demo: 100 });
  const facts = { ...all.facts, workload: { ...all.facts.workload, running: true, topic: 'demo' } };
  expect(choose({ ...all, facts })).toBe('demo');
  expect(choose({ ...all, facts, topics: all.topics.filter(({ topic }) => topic !== 'demo') })).toBe('orders');
});

test('after a fully isolated broker is reconnected, the caption mentions both the other brokers and the clients', () => {
  const fault = { kind: 'cut', brokerId: 1, peer: 'everyone', direction: 'both' } as const;
  const events = [buildTestJournalEvent(1, 1000, { kind: 'fault.cleared', faultId: 'cut-1', fault })];
  expect(stageOf({ events, monotonicMs: 1000 }).caption.text).toBe(
    'The cut between broker 1 and all other brokers and clients is healed.',
  );
});

test('the caption says that the quorum is lost while two of three voters are frozen', () => {
  const events = [1, 2].map((id) => buildTestJournalEvent(id, 1000, { kind: 'process.paused', brokerId: id, pid: 1 }));
  const quorum = { leaderId: 3, epoch: 1, highWatermark: 1, voterIds: [1, 2, 3], nodes: [] };
  expect(stageOf({ events, quorum, monotonicMs: 1500 }).caption.text).toBe(
    'Brokers 1 and 2 are frozen. Writes to orders-0 are waiting. The quorum is lost: too few voters remain to elect a controller, so no leader can be replaced.',
  );
});

test('the caption also counts the partitions that wait for a frozen follower', () => {
  const events = [buildTestJournalEvent(1, 1000, { kind: 'process.paused', brokerId: 1, pid: 1 })];
  const nodes = brokers(3).map((each): BrokerView => (each.id === 1 ? { ...each, process: 'paused' } : each));
  const led = [1, 2, 3].map((leader, index) => buildTestPartitionView('orders', index, { leader }));
  expect(stageOf({ events, brokers: nodes, partitions: led, monotonicMs: 1500 }).caption.text).toMatch(
    /Writes to orders-0 are waiting.* On 2 more partitions, any acks=all write must wait for a follower\.$/,
  );
});

test('the caption describes the loss of a standby controller, and then of the quorum', () => {
  const voterIds = [101, 102, 103];
  const captionAfterKilling = (...ids: number[]): string => {
    const controllers = brokers(3).map((node, index): BrokerView => {
      const id = 101 + index;
      return {
        ...node,
        id,
        process: ids.includes(id) ? 'killed' : 'running',
        registration: null,
        isDedicatedController: true,
      };
    });
    const events = ids.map((brokerId) =>
      buildTestJournalEvent(brokerId, 1000, { kind: 'process.killed', brokerId, pid: 1 }),
    );
    const quorum = { leaderId: 101, epoch: 1, highWatermark: 1, nodes: [], voterIds };
    return stageOf({ controllers, events, quorum, monotonicMs: 1100 }).caption.text;
  };
  expect(captionAfterKilling(102)).toBe('Controller 102 was killed.');
  expect(captionAfterKilling(102, 103)).toMatch(/^Controllers 102 and 103 were killed. The quorum is lost/);
});

test.each([
  [[1], 'fenced broker 1: its session ended.'],
  [[1, 2], 'fenced brokers 1 and 2: their sessions ended.'],
])('the caption gives the reason why the brokers %j were fenced', (ids, text) => {
  const fenced = { kind: 'broker.fenced', reason: '', trigger: 'sessionTimeout' } as const;
  const events = ids.map((brokerId) => buildTestJournalEvent(brokerId, 1000, { ...fenced, brokerId }));
  expect(stageOf({ events, monotonicMs: 1100 }).caption.text).toContain(text);
});

test('the caption gives each fenced broker its own reason', () => {
  const events = (['sessionTimeout', 'controlledShutdown'] as const).map((trigger, index) =>
    buildTestJournalEvent(index + 1, 1000, { kind: 'broker.fenced', reason: '', trigger, brokerId: index + 1 }),
  );
  expect(stageOf({ events, monotonicMs: 1100 }).caption.text).toBe(
    'The controller fenced broker 1: its session ended. The controller fenced broker 2: it is shutting down.',
  );
});

test('labels that do not fit on a broker’s card are counted instead of being shortened', () => {
  const labels = ['Cut off', 'Fenced', 'Pre-vote'].map((text) => ({ text, tone: 'lost' }) as const);
  const countShown = (width: number): number => fitLabels(labels, width).shown.length;
  expect([400, 157, 100, 0].map(countShown)).toEqual([3, 2, 1, 1]);
  expect(fitLabels(labels, 157).hidden).toEqual(labels.slice(2));
});

const toFollower = { brokerId: 1, peer: 2, direction: 'both' } as const;
const faultExamples: { readonly [Kind in FaultKind]: readonly [FaultOf<Kind>, RegExp] } = {
  cut: [{ kind: 'cut', ...toFollower }, /brokers 1 and 2: cut/],
  refuse: [{ kind: 'refuse', ...toFollower }, /brokers 1 and 2: refused/],
  flap: [{ kind: 'flap', everyMs: 500, ...toFollower }, /brokers 1 and 2: flap/],
  delay: [{ kind: 'delay', delayMs: 200, jitterMs: 0, ...toFollower }, /brokers 1 and 2: \+200/],
  loss: [{ kind: 'loss', share: 0.1, ...toFollower }, /brokers 1 and 2: .*10/],
  bandwidth: [{ kind: 'bandwidth', bytesPerSecond: 5000, ...toFollower }, /brokers 1 and 2: 5/],
  hold: [
    { kind: 'hold', brokerId: 1, peer: 2, clientId: 'broker-2-fetcher', api: 'Fetch', message: 'request', forMs: 1000 },
    /brokers 1 and 2: stalled/,
  ],
  error: [{ kind: 'error', brokerId: 1, api: 'Produce', code: 'NOT_ENOUGH_REPLICAS' }, /Broker 1: fails Produce/],
  'disk-full': [{ kind: 'disk-full', brokerId: 1, freeBytes: 0 }, /Broker 1: disk full/],
  'slow-disk': [{ kind: 'slow-disk', brokerId: 1, syncMs: 50, writeMs: 0 }, /Broker 1: slow disk/],
  'disk-error': [{ kind: 'disk-error', brokerId: 1, operations: ['write'], path: null }, /Broker 1: I\/O errors/],
  'clock-skew': [{ kind: 'clock-skew', brokerId: 1, offsetMs: 5000, rate: 1 }, /Broker 1: clock/],
};

test.each(Object.entries(faultExamples))('the stage shows a fault of the kind %s', (id, [fault, label]) => {
  const stage = stageOf({ faults: [{ id, fault, sinceMonotonicMs: 0, sinceWallMs: 0 }] });
  expect(describeStageAsText(stage).join('\n')).toMatch(label);
});

test.each(Object.entries(faultExamples))('a fault of the kind %s is captioned in words', (_, [fault]) => {
  const { active, ended } = captionFault(fault, createNodeNamer());
  expect(ended).toMatch(/no longer|again|healed/);
  for (const text of [active, ended]) expect(text).toMatch(/^[A-Z][^:→←↔]+\.$/);
});

test('the label of a producer’s link stays clear of the cards and the arrowhead', () => {
  const fault = { kind: 'cut', brokerId: 1, peer: 'clients', direction: 'out' } as const;
  const stage = stageOf({ faults: [{ id: 'cut', fault, sinceMonotonicMs: 0, sinceWallMs: 0 }] });
  const link = computeStageLayout(stage, 776, 300).links.get('produce Producers 1');
  if (link === undefined) throw new Error('The producer has no link.');
  const { label, points } = link;
  expect(label.x - label.widthMax / 2).toBeGreaterThan(points[0].x);
  expect(label.x + label.widthMax / 2).toBeLessThan(points[3].x);
  expect(Math.abs(label.y - points[3].y)).toBeGreaterThan(18);
});

test('the demo’s consumer is named Demo', () => {
  const members = [{ memberId: 'a', clientId: 'highwater-demo', host: '', partitionCount: 1 }];
  const stage = stageOf({ groups: [{ ...group('billing', ['a']), members }], owned: ownedByDemo() });
  expect(describeStageAsText(stage).join()).toContain(', Demo (');
});

test('a replica that a move is adding does not make its partition under-replicated', () => {
  const moving = buildTestPartitionView('orders', 0, {
    leader: 1,
    inSyncReplicas: [1, 2],
    move: { adding: [3], removing: [] },
  });
  expect(stageOf({ partitions: [moving] }).partitions[0]?.health).toBe('in-sync');
});

test('a producer that returns with acks=all does not inherit the unreplicated loss of its client id', () => {
  const lost = { least: 6, most: 6 };
  const figures = { pauseMs: { least: 0, most: 0 }, rejected: null, lost, lostByTopic: [{ topic: 'orders', lost }] };
  const clients = [{ name: 'shop', role: 'producer', ...figures }];
  const claims = [{ subject: { kind: 'producer', name: 'shop' }, cause: { kind: 'unreplicated' } }];
  const results = [{ clients, claims, episode: { startMs: 0 } }] as unknown as FailureResultView[];
  const describeWith = (acks: number) =>
    describeStageAsText(stageOf({ results, producers: [{ ...producer('shop'), acks }] })).join(' ');
  expect(describeWith(1)).toContain('6 acknowledged records lost');
  expect(describeWith(-1)).not.toContain('records lost');
});

test('wiped brokers do not show the offsets of their old disks just after they return', () => {
  const events = [
    ...[1, 2, 3].map((brokerId) =>
      buildTestJournalEvent(brokerId, 100, { kind: 'process.wiped', brokerId, wasRunning: true, keptMetadata: false }),
    ),
    ...[1, 2, 3].map((brokerId) => buildTestJournalEvent(3 + brokerId, 930, { kind: 'broker.unfenced', brokerId })),
    buildTestJournalEvent(7, 930, {
      kind: 'replica.leading',
      topic: 'orders',
      partition: 0,
      leaderEpoch: 0,
      logEndOffset: 0,
    }),
  ];
  const text = describeStageAsText(stageOf({ monotonicMs: 955, events })).join(' ');
  expect(text.match(/log end \d+/g)).toEqual(['log end 0', 'log end 0', 'log end 0']);
});
