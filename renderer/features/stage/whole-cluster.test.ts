import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { FailureResultView } from '../../../main/contract/episode-views.ts';
import type { ClusterView, GroupView, ProducerView } from '../../../main/contract/views.ts';
import { buildClusterModel } from '../../state/cluster-model.ts';
import {
  buildTestClusterView,
  buildTestJournalEvent,
  buildTestPartitionView,
  buildTestTopicView,
} from '../../state/fixtures.test-data.ts';
import { brokerStatus } from '../../state/replica-rows.ts';
import { brokerStatusStyles } from '../../state/status-styles.ts';
import { chooseBrokerButton } from './drawing/broker-button.ts';
import { findColumnCenter, layOutColumns } from './drawing/column-layout.ts';
import { LiveStageBuilder } from './model/live-stage.ts';
import { describeFoldedCards } from './clients/stage-cards.ts';
import { commitRate } from './clients/stage-clients.ts';
import { computeStageLayout } from './drawing/stage-layout.ts';
import { brokerLabels, describeStageAsText } from './drawing/stage-text.ts';
import { ReplayStageBuilder } from './replay/replay-stage.ts';
import { buildTestBrokers } from './test-brokers.test-data.ts';

function stageOf(sizes: Record<string, number>, changes: Partial<ClusterView> = {}, chosenPartition = 0) {
  const topics = Object.keys(sizes);
  const view = buildTestClusterView({
    brokers: buildTestBrokers(3),
    topics: topics.map((topic) => buildTestTopicView(topic, sizes[topic] ?? 0)),
    partitions: topics.flatMap((topic) =>
      Array.from({ length: sizes[topic] ?? 0 }, (_, index) => buildTestPartitionView(topic, index)),
    ),
    producers: [],
    ...changes,
  });
  const options = { topic: topics[0] ?? '', topics, chosenPartition, ageMs: 0 };
  return new LiveStageBuilder().at(buildClusterModel(view), options);
}

const producer = (clientId: string, topic: string, changes: Partial<ProducerView> = {}): ProducerView => ({
  clientId,
  topic,
  acks: -1,
  recordsPerSecond: 10,
  failedRequests: 0,
  lastError: null,
  blockedMs: 0,
  partitions: [0],
  ...changes,
});

const group = (groupId: string, topic: string, lag: number | null, changes: Partial<GroupView> = {}): GroupView => ({
  groupId,
  protocolType: 'consumer',
  state: 'Stable',
  generation: 1,
  coordinator: 2,
  members: [{ memberId: 'a', clientId: 'a', host: '', partitionCount: 1 }],
  partitions: [{ topic, partition: 0, committedOffset: 0, logEndOffset: lag, lag, memberId: 'a' }],
  totalLag: lag,
  ...changes,
});

const listCards = (stage: ReturnType<typeof stageOf>) =>
  stage.cards.map(({ name, detail, state }) => `${name} | ${detail} | ${state.text}`);

test('a broker that lost power is not shown as killed, even without the event of the power loss', () => {
  const brokers = buildTestBrokers(3).map((broker) =>
    broker.id === 1
      ? broker
      : ({ ...broker, process: 'killed', ...(broker.id === 2 && { hasLostPower: true }) } as const),
  );
  const labels = stageOf({ orders: 1 }, { brokers }).brokers.map((broker) => brokerLabels(broker)[0]?.text);
  expect(labels).toEqual([undefined, 'No power', 'Killed']);
  expect(brokers.map((broker) => brokerStatusStyles[brokerStatus(broker)].word)).toEqual([
    'Active',
    'No power',
    'Killed',
  ]);
});

test('a client has one card over all of its topics, and an idle group has one only while it has lag', () => {
  const idle = { state: 'Empty', members: [] };
  const stage = stageOf(
    { orders: 2, audit: 1 },
    {
      producers: [producer('shop', 'orders'), producer('shop', 'audit'), producer('web', 'audit', { acks: 1 })],
      groups: [
        group('billing', 'audit', 3, { status: 'caught-up' }),
        group('done', 'orders', 0, idle),
        group('forgotten', 'audit', 70, { ...idle, status: 'stopped' }),
        group('new', 'orders', null),
      ],
    },
  );
  expect(listCards(stage)).toEqual([
    'shop | to 2 topics · acks=all | 20 records/s',
    'web | to audit · acks=1 | 10 records/s',
    'billing | reads audit · 1 member | Caught up · lag 3',
    'forgotten | reads audit · 0 members | Stopped · lag 70',
    'new | reads orders · 1 member | Lag unknown',
  ]);
});

test('the clients of a dead leader show that instead of their last rate or status', () => {
  const stage = stageOf(
    { orders: 1, audit: 1 },
    {
      events: [buildTestJournalEvent(1, 1000, { kind: 'process.killed', brokerId: 1, pid: 1 })],
      monotonicMs: 1000,
      producers: [producer('web', 'audit')],
      groups: [group('billing', 'audit', 0, { status: 'caught-up' })],
    },
  );
  expect(stage.cards.map(({ state }) => state.text)).toEqual(['No leader', 'No leader']);
  expect(stage.brokers.map(chooseBrokerButton)).toEqual(['start', 'kill', 'kill']);
});

test('a producer that lost records keeps its card after it has vanished', () => {
  const lost = { least: 7, most: 7 };
  const client = {
    name: 'web',
    role: 'producer',
    pauseMs: { least: 0, most: 0 },
    lost,
    lostByTopic: [{ topic: 'audit', lost }],
  };
  const results = [{ clients: [client], episode: { startMs: 0 } }] as unknown as FailureResultView[];
  const stage = stageOf({ orders: 1, audit: 1 }, { results });
  expect(listCards(stage)).toEqual(['web | to audit | 7 lost']);
  expect(stage.cards[0]?.target?.topic).toBe('audit');
});

test('a card does not call a writing producer paused, or one that has not returned healthy', () => {
  const client = {
    name: 'job',
    role: 'producer',
    pauseMs: { least: 0, most: null },
    lost: null,
    rejected: null,
    periods: [{ kind: 'notBack', fromMs: 0, toMs: null }],
  };
  const results = [{ clients: [client], episode: { startMs: 0 } }] as unknown as FailureResultView[];
  const producers = [producer('job', 'audit'), producer('web', 'audit', { blockedMs: 3000, isBlockAssumed: true })];
  const { cards } = stageOf({ audit: 3 }, { producers, results });
  expect(cards.map(({ state }) => state.text)).toEqual(['Not at the new leader yet', 'Lost its leader']);
});

test('a producer is not partly paused while none of its partitions has a leader, despite its last rate', () => {
  const partitions = [buildTestPartitionView('audit', 0, { leader: -1, inSyncReplicas: [] })];
  const { cards } = stageOf({ audit: 1 }, { partitions, producers: [producer('web', 'audit', { blockedMs: 3000 })] });
  expect(cards.map(({ state }) => state.text)).toEqual(['Paused for 3.0 s · no leader']);
});

test('the rate of a group is unknown if it had no commit at the earlier sample', () => {
  const sampleAt = (monotonicMs: number, committedOffset: number | null) => {
    const partitions = [{ topic: 'orders', partition: 0, committedOffset }];
    const group = { groupId: 'ledger', members: [{}], partitions } as unknown as GroupView;
    return { group, groups: [group], facts: buildTestClusterView({ monotonicMs }) };
  };
  const now = sampleAt(10_000, 800);
  expect([null, 300].map((offset) => commitRate(now.group, now, sampleAt(0, offset), 'orders'))).toEqual([null, 50]);
});

test('cards with a problem are folded last, and a fold shows its worst member', () => {
  const producers = Array.from({ length: 30 }, (_, index) =>
    producer(`service-${index}`, 'audit', index < 20 ? {} : { blockedMs: 3000, recordsPerSecond: 0 }),
  );
  const { cards, fold } = computeStageLayout(stageOf({ orders: 1, audit: 1 }, { producers }), 1000, 300).producers;
  expect(new Set(cards.map(({ card }) => card.state.word))).toEqual(new Set(['paused']));
  expect(cards.length + (fold?.cards.length ?? 0)).toBe(30);
  expect(describeFoldedCards(fold?.cards ?? []).text).toBe('Worst: Paused for 3.0 s');
});

test('the columns fit, show the framed partition, and account for every partition once', async () => {
  const topics = fc.array(fc.tuple(fc.integer({ min: 1, max: 30 }), fc.constantFrom(1, 3, 6, 12, 48, 300)), {
    minLength: 1,
    maxLength: 12,
  });
  const cases = fc.tuple(topics, fc.nat(), fc.integer({ min: 220, max: 620 }));
  for (const [plans, choice, widthMax] of await fc.sample(cases, { seed: 127, numRuns: 60 })) {
    const sizes = plans.map(([, size]) => size);
    const named = Object.fromEntries(plans.map(([length, size], index) => [`${'t'.repeat(length)}${index}`, size]));
    const framed = choice % (sizes[0] ?? 1);
    const stage = stageOf(named, {}, framed);
    const layout = layOutColumns(stage, widthMax);
    const drawn = layout.sections.flatMap(({ columns, folded }) => [...columns, ...folded]);
    expect(layout.width).toBeLessThanOrEqual(widthMax);
    expect(findColumnCenter(layout, stage.topic, framed)).not.toBeNull();
    expect([drawn.length, new Set(drawn).size]).toEqual(Array(2).fill(sizes.reduce((sum, size) => sum + size)));
  }
});

test('five topics with long names and twenty partitions are not folded in a window of 1,440 pixels', () => {
  const sizes = [6, 3, 6, 4, 1];
  const stage = stageOf(Object.fromEntries(sizes.map((size, index) => [`acme.commerce.checkout.v${index}`, size])));
  const { sections } = computeStageLayout(stage, 1262, 400).interior.marks;
  expect(sections.map(({ columns }) => columns.length)).toEqual(sizes);
});

const abandoned = { state: 'Empty', members: [], status: 'stopped' } as const;

test('idle groups are folded and counted, but a group whose service may have just died keeps its card', () => {
  const leftovers = Array.from({ length: 20 }, (_, index) => group(`a-${index}`, 'orders', index % 2, abandoned));
  const groups = [
    ...leftovers,
    group('nightly', 'orders', 900, { ...abandoned, unattendedLag: 'over-a-day' }),
    group('shipping', 'orders', 40, { ...abandoned, unattendedLag: 'recent' }),
    group('web', 'orders', 0, { status: 'caught-up' }),
  ];
  const { cards, fold } = computeStageLayout(stageOf({ orders: 1 }, { groups }), 1200, 400).groups;
  expect(cards.map(({ card }) => card.name)).toEqual(['shipping', 'web']);
  expect(describeFoldedCards(fold?.cards ?? []).text).toBe('21 idle');
});

test('an outage shows the busy offline topic before the under-replicated ones', () => {
  const names = Array.from({ length: 60 }, (_, index) => `prod.company.topic-${String(index).padStart(2, '0')}.v1`);
  const partitions = names.map((topic, index) =>
    buildTestPartitionView(topic, 0, index >= 50 ? { leader: -1 } : { inSyncReplicas: [1] }),
  );
  const sizes = Object.fromEntries(names.map((name) => [name, 1]));
  const stage = stageOf(sizes, { partitions, busyTopics: [names[3] ?? '', names[57] ?? ''] });
  const shown = layOutColumns(stage, 360).sections.flatMap(({ topics }) => (topics.length === 1 ? topics : []));
  expect(shown).toEqual([names[0], names[50], names[57]]);
});

test('the largest losses keep their cards, and the folded cards state the largest of the rest', () => {
  const stage = stageOf({ orders: 1 }, { producers: [producer('shop', 'orders')] });
  const cards = [5, 40, 12, 90, 7, 60, 33, 21].flatMap((lostCount, index) =>
    stage.cards.map((card) => ({
      ...card,
      name: `service-${index}`,
      concern: 'failing' as const,
      state: { tone: 'lost' as const, word: 'lost records', text: `${lostCount} lost`, lostCount },
    })),
  );
  const { cards: shown, fold } = computeStageLayout({ ...stage, cards }, 1200, 290).producers;
  expect(shown.map(({ card }) => card.state.text)).toEqual(['40 lost', '90 lost', '60 lost']);
  expect(describeFoldedCards((fold?.cards ?? []).toReversed()).text).toBe('Worst: 33 lost');
});

test('the text of the stage names the topic of partial figures, and adds the client’s totals', () => {
  const producers = [producer('shop', 'orders'), producer('shop', 'audit'), producer('web', 'orders')];
  const lines = describeStageAsText(stageOf({ orders: 1, audit: 1 }, { producers }));
  expect(lines.filter((line) => line.startsWith('Producer')).map((line) => line.split(',')[0])).toEqual([
    'Producer shop: counting only orders',
    'Producer web: acks=all',
    'Producer shop: to 2 topics · acks=all',
  ]);
});

test('a replay states the time since an exit on its own clock', () => {
  const service = { name: 'backfill', program: null, processIds: [], clients: [], groupIds: [], readTopics: [] };
  const snapshot = buildTestClusterView({ services: [{ ...service, writtenTopics: [], exitedMs: 503_000 }] });
  const run = { topics: [], samples: [], marks: [], events: [], deltas: [], verdict: null, elapsedMs: 20_000 };
  const { facts } = new ReplayStageBuilder({ ...run, snapshot, originMs: 500_000 }).clusterAt(13_000);
  expect(facts.services?.[0]?.exitedMs).toBe(3000);
});

test('the replay of a failure has one count of the lost records, which is on the card', () => {
  const truncated = { topic: 'orders', partition: 0, from: 126, to: 100, leaderEpoch: 1 };
  const event = buildTestJournalEvent(1, 1000, { kind: 'replica.truncated', ...truncated });
  const describeReplay = (topicOfLoss: string): string => {
    const run = {
      topics: ['orders', 'audit'],
      samples: [],
      marks: [],
      events: [{ ...event, source: 'broker-3' as const, atMs: 1000 }],
      deltas: [],
      verdict: null,
      elapsedMs: 9000,
      originMs: 0,
      snapshot: buildTestClusterView({
        brokers: buildTestBrokers(3),
        topics: [buildTestTopicView('orders', 1), buildTestTopicView('audit', 1)],
        partitions: [buildTestPartitionView('orders', 0), buildTestPartitionView('audit', 0)],
        producers: [producer('till', topicOfLoss, { acks: 1 })],
      }),
    };
    const loss = { state: 'lost', lostCount: 27, fromMs: 500, toMs: null, words: { text: '27 lost' } } as const;
    const replay = new ReplayStageBuilder(run, null, [{ role: 'producer', name: 'till', periods: [loss] }]);
    const stage = replay.at(1100, 'orders');
    return [stage.caption.text, ...describeStageAsText(stage), ...listCards(stage)].join('\n');
  };
  expect(describeReplay('orders')).toContain('27 lost');
  expect(describeReplay('orders')).not.toContain('26');
  expect(describeReplay('audit')).toContain('26 truncated');
});
