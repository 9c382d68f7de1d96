import { expect, test, vi } from 'vitest';
import type { FailureResultView } from '../../../../main/contract/episode-views.ts';
import { between, exactly, none, upTo } from '../../../../main/core/interval.ts';
import type { ProducerTotals } from '../../../../main/contract/producer-views.ts';
import type { ServiceView } from '../../../../main/contract/service-views.ts';
import type { ClusterView, GroupView, JournalEvent, ProducerView } from '../../../../main/contract/views.ts';
import { applyDelta, buildClusterModel } from '../../../state/cluster-model.ts';
import { buildTestClusterView, buildTestPartitionView, buildTestTopicView } from '../../../state/fixtures.test-data.ts';
import { listProducerWrites } from '../../topics/active-producers/producer-totals.ts';
import { attributeWrites } from '../../topics/active-producers/writes-by-service.ts';
import { buildTestBrokers } from '../../stage/test-brokers.test-data.ts';
import { ownedByDrill } from '../../../../main/contract/ownership.test-kit.ts';
import { CommitRates } from './commit-rates.ts';
import { type MapFilter, selectShown } from './map-filter.ts';
import { fitMap } from './map-geometry.ts';
import { isAffected, type MapClient, type ServiceGraph } from './map-nodes.ts';
import { describeOrigin } from './service-details.ts';
import { ServiceGraphBuilder } from './service-graph.ts';
import { type MapLayout, layOutMap } from './map-layout.ts';

const nowMs = 100_000;

function wrote(clientId: string, topic: string, changes: Partial<ProducerTotals> = {}): ProducerTotals {
  return {
    clientId,
    topic,
    acks: -1,
    records: 1,
    failedRequests: 0,
    rejectedRecords: 0,
    lastSentMs: 10_000,
    lastError: null,
    ...changes,
  };
}

function group(groupId: string, topics: readonly string[], committedOffset: number | null = 90): GroupView {
  const lag = committedOffset === null ? null : 100 - committedOffset;
  return {
    groupId,
    protocolType: 'consumer',
    state: 'Stable',
    generation: 1,
    coordinator: 1,
    members: [{ memberId: 'm', clientId: groupId, host: '', partitionCount: topics.length }],
    partitions: topics.map((topic) => ({
      topic,
      partition: 0,
      committedOffset,
      logEndOffset: 100,
      lag,
      memberId: 'm',
    })),
    totalLag: lag,
  };
}

function graphOf(
  topics: readonly string[],
  history: readonly ProducerTotals[],
  changes: Partial<ClusterView> = {},
  builder = new ServiceGraphBuilder(),
): ServiceGraph {
  const model = buildClusterModel(
    buildTestClusterView({
      monotonicMs: nowMs,
      brokers: buildTestBrokers(3),
      topics: topics.map((topic) => buildTestTopicView(topic, 1)),
      partitions: topics.map((topic) => buildTestPartitionView(topic, 0, topic === 'offline' ? { leader: -1 } : {})),
      ...changes,
    }),
  );
  return builder.at(model, attributeWrites(listProducerWrites(history, model.facts), model.facts));
}

function writing(clientId: string, topic: string, changes: Partial<ProducerView> = {}): ProducerView {
  return { ...wrote(clientId, topic), recordsPerSecond: 5, lastError: null, blockedMs: 0, partitions: [0], ...changes };
}

function program(name: string, changes: Partial<ServiceView>): ServiceView {
  return {
    name,
    program: `${name}.py`,
    processIds: [7],
    exitedMs: null,
    clients: [{ clientId: 'rdkafka', software: { name: 'confluent-kafka-python', version: '2.16.0' } }],
    groupIds: [],
    writtenTopics: [],
    readTopics: [],
    ...changes,
  };
}

const select = (graph: ServiceGraph, filter: Partial<MapFilter>, preferred: readonly string[] = []) =>
  selectShown(
    graph,
    { text: '', topic: '', isAffectedOnly: false, showsInternal: false, ...filter },
    new Set(preferred),
  );
const namesOf = (nodes: readonly { name: string }[]) => nodes.map(({ name }) => name);
const manyTopics = Array.from({ length: 200 }, (_, index) => `topic-${index}`);

test('an exited producer shows when it last wrote, and unknown figures are not shown as 0', () => {
  const history = [
    wrote('once', 'orders'),
    wrote('unmeasured', 'orders', { lastSentMs: nowMs }),
    wrote('x', 'deleted'),
  ];
  const { clients } = graphOf(['orders'], history, { groups: [group('billing', ['orders'], null)] });
  expect(clients.map(({ name, links }) => [name, links[0]?.figures])).toEqual([
    ['once', 'last wrote 1 m ago'],
    ['unmeasured', 'rate —'],
    ['billing', 'rate — · lag —'],
  ]);
});

test('only paused producers, rejected writes and the groups of unavailable partitions count as affected', () => {
  const producers = [
    writing('blocked', 'offline', { recordsPerSecond: 0, blockedMs: 3000 }),
    writing('failing', 'orders', { failedRequests: 1, rejectedRecords: 2 }),
    writing('recovered', 'orders', { failedRequests: 1 }),
  ];
  const history = [wrote('exited', 'offline'), ...producers.map(({ clientId, topic }) => wrote(clientId, topic))];
  const memberless = { ...group('waiting', ['offline']), state: 'Empty', members: [] };
  const groups = [group('healthy', ['orders']), group('starved', ['offline']), memberless];
  const graph = graphOf(['orders', 'offline', 'other'], history, { producers, groups });
  const { clients, topics } = select(graph, { isAffectedOnly: true });
  expect(clients.map(({ name, state, problem }) => [name, state.text, problem?.text])).toEqual([
    ['blocked', 'Paused for 3.0 s · no leader', 'Cannot write to 1 partition'],
    ['failing', '2 rejected', undefined],
    ['starved', 'No leader', 'Cannot read 1 partition'],
    ['waiting', 'Lag 10', 'Cannot read 1 partition'],
  ]);
  expect(namesOf(topics)).toEqual(['offline', 'orders']);
});

const shop = {
  serviceWrites: [
    writing('rdkafka', 'orders', { service: 'checkout', recordsPerSecond: 20 }),
    writing('rdkafka', 'orders', { service: 'backoffice' }),
    writing('rdkafka', 'stock', { service: 'inventory' }),
  ],
  groups: [group('g1', ['orders'])],
};
const sources = ['checkout', 'backoffice'].map((name) => program(name, { writtenTopics: ['orders'] }));
const inventory = program('inventory', { groupIds: ['g1'], readTopics: ['orders'], writtenTopics: ['stock'] });
const shopOf = (changes: Partial<ClusterView>) =>
  graphOf(['orders', 'stock'], [wrote('rdkafka', 'orders'), wrote('rdkafka', 'stock')], { ...shop, ...changes });
const summarize = ({ name, state, detail, links }: MapClient) => [
  name,
  state.text,
  detail,
  links.map(({ topic }) => topic).join(),
];

test('programs with the same default client id each get one card, with their own groups and rates', () => {
  const viewer = program('viewer', { readTopics: ['stock'], processIds: [8, 9] });
  const { clients } = shopOf({ services: [...sources, inventory, viewer, program('admin', {})] });
  expect(clients.map(summarize)).toEqual([
    ['checkout', '20 records/s', 'checkout.py', 'orders'],
    ['backoffice', '5.0 records/s', 'backoffice.py', 'orders'],
    ['inventory', 'Lag 10', 'inventory.py', 'orders,stock'],
    ['viewer', 'Reading', '2 instances · viewer.py', 'stock'],
  ]);
  expect(clients.map(describeOrigin)[0]).toBe('Process 7 · confluent-kafka-python 2.16.0 · client id rdkafka');
});

test('a service that has exited stays whole, and is affected unless another service reads for its group', () => {
  const exited = { ...inventory, processIds: [], exitedMs: nowMs - 31_000 };
  const groups = [{ ...group('g1', ['orders']), trouble: { kind: 'exited', sinceMs: exited.exitedMs } } as const];
  const { affected } = select(shopOf({ services: [...sources, exited], groups }), {});
  expect(affected.map(summarize)).toEqual([['inventory', 'Exited 31 s ago · lag 10', 'inventory.py', 'orders,stock']]);
  const successor = program('inventory-v2', { groupIds: ['g1'], readTopics: ['orders'] });
  expect(select(shopOf({ services: [...sources, exited, successor] }), {}).affected).toEqual([]);
});

test('a group without a known process is affected while the headline names it', () => {
  const trouble = { kind: 'left', sinceMs: nowMs } as const;
  const [live, old] = [group('billing', ['orders']), { ...group('old', ['orders']), state: 'Empty', members: [] }];
  const graph = graphOf(['orders'], [], { groups: [{ ...live, state: 'Empty', members: [], trouble }, old] });
  expect(namesOf(select(graph, {}).affected)).toEqual(['billing']);
});

test.each([890, 1230, 1700])('a pipeline of seven columns fills a width of %i without overlaps', (width) => {
  const writes = [wrote('a', 't1'), wrote('b', 't2'), wrote('c', 't3')];
  const groups = [group('b', ['t1']), group('c', ['t2']), group('d', ['t3'])];
  const { leftOf, widthOf, ...size } = fitMap(layOutMap(graphOf(['t1', 't2', 't3'], writes, { groups }), null), {
    width,
    height: 500,
  });
  expect([size.width, size.height, leftOf(0), leftOf(6) + widthOf(6)]).toEqual([width, 500, 0, width]);
  for (let column = 0; column < 6; column++)
    expect(leftOf(column + 1) - leftOf(column) - widthOf(column)).toBeGreaterThanOrEqual(20);
});

test('a large cluster is cut to the limit, and the filter finds a client with its topics and their readers', () => {
  const history = manyTopics.map((topic, index) => wrote(index === 150 ? 'checkout' : 'importer', topic));
  const graph = graphOf(manyTopics, history, { groups: [group('audit', manyTopics)] });
  const all = select(graph, {}, ['topic-199']);
  expect([all.topics.length, all.topics[0]?.name, all.matching]).toEqual([
    40,
    'topic-199',
    { topics: 200, clients: 3 },
  ]);
  const found = select(graph, { text: 'checkout' });
  expect(namesOf([...found.topics, ...found.clients])).toEqual(['topic-150', 'checkout', 'audit']);
  expect(namesOf(select(graph, { topic: 'topic-1' }).topics)).toEqual(['topic-1']);
});

test('a group’s rate is unknown until a commit interval has been observed, and after a rewind', () => {
  const rates = new CommitRates();
  const rateAt = (atMs: number, offset: number) => {
    const billing = group('billing', ['orders'], offset);
    rates.add(atMs, [billing]);
    return rates.perSecond(billing, billing.partitions);
  };
  expect([rateAt(0, 10), rateAt(2000, 10), rateAt(5000, 60), rateAt(6000, 0)]).toEqual([null, null, 10, null]);
});

test('a group’s rate is 0 once its last consumer has exited or left', () => {
  const rates = new CommitRates();
  const billing = group('billing', ['orders'], 60);
  rates.add(0, [group('billing', ['orders'], 10)]);
  rates.add(5000, [billing]);
  const dead = billing.members.map((member) => ({ ...member, disconnectedMs: 4000 }));
  const trouble = { kind: 'exited', sinceMs: 4000 } as const;
  const cases = [{ members: dead, trouble }, { members: [] }, { members: [...dead, ...billing.members], trouble }];
  expect(cases.map((changes) => rates.perSecond({ ...billing, ...changes }, billing.partitions))).toEqual([0, 0, 10]);
});

test('the layout is kept when figures change or a link disappears', () => {
  const topics = ['orders', 'payments'];
  const first = layOutMap(graphOf(topics, [wrote('shop', 'orders')], { groups: [group('billing', topics)] }), null);
  const later = graphOf(topics, [wrote('shop', 'orders', { failedRequests: 9 })], { groups: [group('billing', [])] });
  expect(layOutMap(later, first)).toBe(first);
});

test('as clients are added, cards never overlap and keep their order', { timeout: 60_000 }, () => {
  const topics = manyTopics.slice(0, 12);
  const columnOf = ({ places }: MapLayout, column: number) =>
    [...places].filter(([, place]) => place.column === column).sort(([, one], [, other]) => one.top - other.top);
  const history: ProducerTotals[] = [];
  const groups = [group('unassigned', [])];
  let previous: MapLayout | null = null;
  for (let step = 0; step < 20; step++) {
    if (step % 3 === 0) groups.push(group(`group-${step}`, [`topic-${step % 11}`, `topic-${(step * 5 + 1) % 12}`]));
    else history.push(wrote(`client-${step % 7}`, `topic-${(step * 7) % 12}`));
    const layout = layOutMap(graphOf(topics, history, { groups }), previous);
    for (const column of [0, 1, 2]) {
      const cards = columnOf(layout, column);
      const overlapping = cards.filter(
        ([, { top, height }], index) => top + height > (cards[index + 1]?.[1].top ?? Infinity),
      );
      expect(overlapping).toEqual([]);
      const before = previous === null ? [] : columnOf(previous, column).map(([id]) => id);
      expect(cards.map(([id]) => id).filter((id) => before.includes(id))).toEqual(before);
    }
    previous = layout;
  }
});

const columnsOf = (graph: ServiceGraph) => {
  const { places } = layOutMap(graph, null);
  return Object.fromEntries([...graph.clients, ...graph.topics].map(({ id, name }) => [name, places.get(id)?.column]));
};

test('services read from left to right, also with a retry topic and a link that skips a stage', () => {
  const writes = [wrote('checkout', 'orders'), wrote('payments', 'paid'), wrote('payments-producer-1', 'retry')];
  const groups = [group('payments', ['orders', 'retry']), group('shipping', ['orders', 'paid'])];
  const graph = graphOf(['orders', 'paid', 'retry'], writes, { groups });
  expect(columnsOf(graph)).toEqual({ checkout: 0, orders: 1, payments: 2, paid: 3, retry: 3, shipping: 4 });
  const routes = layOutMap(graph, null).places.get('group shipping')?.routes ?? [];
  expect(Object.fromEntries(routes.map(({ topic, via }) => [topic, via.length]))).toEqual({ orders: 2, paid: 0 });
});

test('a cycle without a source is laid out', () => {
  const graph = graphOf(['a', 'b'], [wrote('ping', 'a'), wrote('pong', 'b')], {
    groups: [group('ping', ['b']), group('pong', ['a'])],
  });
  expect(columnsOf(graph)).toEqual({ ping: 0, a: 1, pong: 2, b: 3 });
});

test.each(['rdkafka', 'kafkajs', 'sarama', 'highwater-demo'])('the default client id %s joins nothing', (id) => {
  const { clients } = graphOf(['in', 'out'], [wrote(id, 'out')], { groups: [group(id, ['in'])] });
  expect(clients.map(({ kind }) => kind)).toEqual(['producer', 'group']);
});

test('a service stays one card while its group has no members', () => {
  const builder = new ServiceGraphBuilder();
  const kindsWith = (each: GroupView) =>
    graphOf(['in', 'out'], [wrote('app', 'out')], { groups: [each] }, builder).clients.map(({ kind }) => kind);
  expect(kindsWith(group('app', ['in']))).toEqual(['service']);
  expect(kindsWith({ ...group('app', ['in']), members: [] })).toEqual(['service']);
});

test('the topics and clients of a finished drill are hidden', () => {
  const writes = [wrote('checkout', 'orders'), wrote('checkout', 'drill-orders')];
  const owned = [ownedByDrill('topic', 'orders'), ownedByDrill('group', 'billing')];
  const groups = [{ ...group('drill-billing', ['drill-orders']), members: [] }];
  const { topics, clients } = select(graphOf(['orders', 'drill-orders'], writes, { groups, owned }), {});
  expect(namesOf([...topics, ...clients])).toEqual(['orders', 'checkout']);
});

test('a consumer of a missing topic is shown with that topic', () => {
  const absentGroups = [{ groupId: 'audit', topics: ['ordrs'], diagnosis: { cause: 'topic', sentence: '' } as const }];
  const { topics, clients } = select(graphOf([], [], { absentGroups }), {});
  expect([
    ...topics.map(({ name, problem }) => [name, problem?.text]),
    ...clients.map(({ name, state }) => [name, state.text]),
  ]).toEqual([
    ['ordrs', 'does not exist'],
    ['audit', 'Wrong topic?'],
  ]);
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])('cards never overlap in the random graph of seed %i', (seed) => {
  let state = seed;
  const below = (limit: number) => (state = (state * 48_271) % 2_147_483_647) % limit;
  const topics = manyTopics.slice(0, 8);
  const pick = () => [...new Set([0, 1].map(() => `topic-${below(topics.length)}`))];
  const names = ['a', 'b', 'c', 'd', 'e', 'f'];
  const writes = names.slice(0, 4).flatMap((name) => pick().map((topic) => wrote(name, topic)));
  const graph = graphOf(topics, writes, { groups: names.slice(2).map((name) => group(name, pick())) });
  const places = [...layOutMap(graph, null).places.values()];
  const overlapping = places.filter((one) =>
    places.some(
      (other) =>
        other !== one && other.column === one.column && other.top >= one.top && other.top < one.top + one.height,
    ),
  );
  expect(overlapping).toEqual([]);
});

test('leftover topics, groups and producers do not displace those that were used last', () => {
  const abandoned = manyTopics.map((topic) => ({ ...group(`a-${topic}`, [topic, 'z']), state: 'Empty', members: [] }));
  const history = [
    ...manyTopics.map((topic) => wrote(`a-${topic}`, topic)),
    wrote('checkout', 'z', { lastSentMs: nowMs - 60_000 }),
  ];
  const { topics, clients } = select(
    graphOf([...manyTopics, 'z'], history, { groups: [...abandoned, group('billing', ['z'])] }),
    {},
  );
  expect(namesOf([...topics, ...clients])).toEqual(expect.arrayContaining(['z', 'checkout', 'billing']));
});

test('a commit rebuilds only the card of its own group', () => {
  const groups = manyTopics.map((name) => ({ ...group(name, ['orders']), state: 'Empty', members: [] }));
  const model = buildClusterModel(buildTestClusterView({ groups }));
  const rates = new CommitRates();
  const builder = new ServiceGraphBuilder(rates);
  rates.add(model.facts.monotonicMs - 6000, groups);
  builder.at(model, []);
  const perSecond = vi.spyOn(rates, 'perSecond');
  const next = applyDelta(model, { number: 1, groups: [group('topic-0', ['orders'], 96)] });
  expect(builder.at(next, []).clients[0]?.links[0]?.perSecond).toBe(1);
  expect(perSecond).toHaveBeenCalledOnce();
});

test('a producer shows its figure in the latest result, and an error that was retried does not mark it', () => {
  const retried = { failedRequests: 22, lastError: { name: 'NOT_LEADER_OR_FOLLOWER', atMs: nowMs - 10_000 } };
  const row = { role: 'producer', pauseMs: between(29_000, 31_000), lost: none, rejected: upTo(128) };
  const clients = [
    { ...row, name: 'paused' },
    { ...row, name: 'loser', lost: exactly(832), lostByTopic: [{ topic: 'orders', lost: exactly(832) }] },
  ];
  const results = [{ clients, episode: { startMs: nowMs - 40_000 } }] as unknown as FailureResultView[];
  const history = [
    wrote('healthy', 'orders', retried),
    wrote('loser', 'orders'),
    wrote('paused', 'orders', { rejectedRecords: 128 }),
  ];
  const producers = history.map(({ clientId, rejectedRecords }) => writing(clientId, 'orders', { rejectedRecords }));
  const graph = graphOf(['orders'], history, { results, producers });
  expect(graph.clients.map((client) => [client.state.text, isAffected(client)])).toEqual([
    ['5.0 records/s', false],
    ['832 lost', true],
    ['5.0 records/s', true],
  ]);
});

test('a script that exited before its process was found stays listed while the latest result states its loss', () => {
  const row = { role: 'producer', name: 'rdkafka', lostByTopic: [{ topic: 'orders', lost: upTo(7) }] };
  const services = [program('checkout', { writtenTopics: ['orders'] })];
  const { facts } = buildClusterModel(buildTestClusterView({ monotonicMs: nowMs, producers: [], services }));
  const history = listProducerWrites([wrote('rdkafka', 'orders')], facts);
  const results = [{ clients: [row] } as unknown as FailureResultView];
  expect(namesOf(attributeWrites(history, facts))).toEqual(['checkout']);
  expect(namesOf(attributeWrites(history, { ...facts, results }))).toEqual(['checkout', 'rdkafka']);
});

test('a finished command appears only if it is searched for, and an exited service follows the running ones', () => {
  const exited = { processIds: [], exitedMs: 1000, writtenTopics: ['orders'] };
  const services = [program('checkout', exited), program('backoffice', { ...exited, isFinishedCommand: true })];
  const graph = shopOf({ services: [...services, program('inventory', { writtenTopics: ['stock'] })], groups: [] });
  expect(namesOf(select(graph, {}).clients)).toEqual(['inventory', 'checkout']);
  expect(namesOf(select(graph, { text: 'backoffice' }).clients)).toContain('backoffice');
});

test('a declared service is no longer affected once it has replaced its expired member', () => {
  const entry = {
    kind: 'group.memberRemoved',
    groupId: 'billing',
    memberId: 'old',
    reason: '',
    expiredSessionMs: 9000,
  };
  const join = {
    ...entry,
    kind: 'group.memberJoined',
    memberId: 'm',
    clientId: 'billing',
    protocol: 'classic',
    replaces: null,
  };
  const events = [join, entry].map((each, sequence) => ({
    sequence,
    source: 'broker-1',
    monotonicMs: nowMs - 5000,
    wallMs: 1,
    entry: each,
  }));
  const view = { groups: [group('billing', ['orders'], 100)], events: events as JournalEvent[] };
  const work = { groupIds: ['billing'], writtenTopics: [], readTopics: ['orders'] };
  const declaredServices = [{ name: 'payments', processIds: [7], bootstrap: '', hasConnected: true, ...work }];
  expect(graphOf(['orders'], [], view).clients.some(isAffected)).toBe(true);
  expect(graphOf(['orders'], [], { ...view, declaredServices }).clients.some(isAffected)).toBe(false);
});
