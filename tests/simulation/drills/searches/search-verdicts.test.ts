// Holds the verdicts and the fixes of _Find what breaks it_ to designs whose weaknesses are known.

import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import {
  buildTestBroker,
  buildTestClusterShape,
  buildTestTopic,
} from '../../../../main/contract/cluster-shape.test-kit.ts';
import { toDesignKey } from '../../../../main/drills/common/explore/design-key.ts';
import { addSteadyCounts } from '../../../../main/drills/common/explore/steady-counts.ts';
import { describeAsObserved, writeTopicDrill } from '../../../../main/drills/common/explore/topic-drill.ts';
import { writeCaseDrill, writeBreachDrill } from '../../../../main/drills/common/explore/case-drill.ts';
import { buildSearchReport } from '../../../../main/drills/common/explore/report.ts';
import { listSchedules, type Schedule } from '../../../../main/drills/common/explore/schedules.ts';
import { writeSearchDrill } from '../../../../main/producers/trials/proof-drill.ts';
import { requireRunnable } from '../../../../main/producers/preset-catalog.ts';
import { design, withGroup } from './search-cases.ts';
import { prepareSearch, trySchedule } from '../shared-runs.ts';
import { simulateRequest } from '../../../../main/host/simulation/simulate-request.ts';

vi.setConfig({ testTimeout: 900_000 });

const read = (name: string) => readFileSync(new URL(`designs/${name}.yaml`, import.meta.url), 'utf8');
const nameKinds = (schedule: Schedule) =>
  schedule.map(({ kind, returnsFirst }) => (returnsFirst ? 'stale' : kind)).join(' ');

/** Runs only those of the listed sequences that have the given kinds of failure. */
async function searchOnly(source: string, kinds: string) {
  const subject = await prepareSearch(source);
  const trials = [];
  for (const schedule of listSchedules(subject, 3).filter((each) => nameKinds(each) === kinds))
    trials.push({ schedule, outcome: await trySchedule(writeCaseDrill(subject, schedule)) });
  expect(trials).not.toEqual([]);
  return buildSearchReport({ subject, trials, failuresMax: 3, listedCount: trials.length, omitted: [] });
}

test.each([
  ['kafka39', 'loseFollowers powerOff', 'Two failures can lose', 'broken', 'Turn on eligible leader replicas'],
  ['budget', 'isolate', 'One failure can lose', 'undecided', 'Set acks=all and enable.idempotence=true'],
  ['restart', 'restart', 'A planned restart can duplicate', 'broken', 'Set enable.idempotence=true'],
  ['rack', 'kill powerOff', 'Two failures can lose', 'broken', 'Add a broker in a third rack'],
  ['flush', 'kill wipe', 'Two failures can lose', 'broken', 'Give the topic orders 3 replicas'],
  ['unclean', 'stale kill kill', 'Three failures can lose', 'broken', 'unclean.leader.election.enable=false'],
  ['retries', 'kill', 'One failure can make sends fail', 'broken', 'retries=2147483647'],
  ['skip', 'wipe', 'One failure can make a group skip', 'broken', 'Give the topic __consumer_offsets 3 replicas'],
  [
    'txlog-rf1',
    'restart',
    'A planned restart can pause a copier',
    'kept',
    'Give the topic __transaction_state 3 replicas',
  ],
])('the design %s is unsafe with “%s”, and its fix is not', async (name, kinds, verdict, state, change) => {
  const report = await searchOnly(read(name), kinds);
  const { fix } = report.subject;
  expect(report.verdict.sentence).toContain(verdict);
  expect(report.limits[0]?.state).toBe(state);
  expect(fix?.changes[0]?.sentence).toContain(change);
  expect(await searchOnly(fix?.source ?? '', kinds)).toMatchObject({
    warnings: [],
    subject: { fix: null },
    isComplete: true,
  });
});

test('stalled replication also pauses the reference design’s group if it hits the coordinator', async () => {
  const source = design({ cluster: 'racks: [a, b, c], offsetsReplicas: [2, 3, 1]', extra: withGroup });
  expect((await searchOnly(source, 'loseFollowers')).unavoidable.map(({ harm }) => harm)).toEqual(['writes', 'reads']);
});

test.each(['isolate', 'loseFollowers powerOff'])('a sound exactly-once pipeline passes “%s”', async (kinds) => {
  const { verdict, limits } = await searchOnly(read('exactly-once'), kinds);
  expect([verdict, ...limits].map(({ state }) => state)).toEqual(['sound', 'kept', 'kept']);
});

test.each([
  ['“billing” is slower than its producers', read('retention')],
  ['gives up on a record after 5 s', design({ preset: 'durable, settings: { delivery.timeout.ms: 5000 }' })],
])('the caveat “%s” stands beside the verdict', async (caveat, source) => {
  expect((await prepareSearch(source)).caveats).toEqual([expect.stringContaining(caveat)]);
});

test.each([
  ['failed', 0],
  ['writesUnavailableMs', 20_000],
])('the drill for a broken expectation on %s breaks it too', async (measure, atMost) => {
  const subject = await prepareSearch(design({ minimum: 3, extra: `expect: { ${measure}: { atMost: ${atMost} } }` }));
  const source = writeBreachDrill(subject, [{ kind: 'restart', target: 2 }], measure);
  const { run } = await simulateRequest({ source, seed: 1 });
  expect(run.verdict.measures[measure]).toBeGreaterThan(atMost);
});

test('a drill whose expectations are all exact counts is not checked', async () => {
  const report = await searchOnly(design({ cluster: '', extra: 'expect: { lost: 5 }' }), 'restart');
  expect(report).toMatchObject({ checksNothing: true, verdict: { state: 'undecided' } });
});

test('a producer gets the fix of Prove it, in the syntax of its library', async () => {
  const text = "from confluent_kafka import Producer\np = Producer({'acks': 1, 'retries': 3})";
  const { given, recommended, fix } = requireRunnable({ text });
  const lines = fix?.lines ?? [];
  const source = writeSearchDrill(
    given,
    { replicas: 3, minInSyncReplicas: 2 },
    { lines, settings: recommended ?? given },
  );
  const subject = await prepareSearch(source);
  expect(lines).toHaveLength(2);
  expect(subject.fix?.changes).toMatchObject([{ snippet: lines.join('\n') }]);
  expect((await prepareSearch(subject.fix?.source ?? '')).fix).toBeNull();
});

/** Copies a topic of a cluster whose brokers 1 and 4 share the rack a. */
function copyTopic(placements: number[][], { minimum = '2', acks = 'all', rate = 40, isIdempotent = true } = {}) {
  const shape = buildTestClusterShape({
    brokers: ['a', 'b', 'c', 'a'].map((rack, index) => buildTestBroker(index + 1, rack)),
    quorum: { leaderId: 1, voters: [1, 2, 3].map((id) => ({ id, isCaughtUp: true })) },
    topics: [
      buildTestTopic('orders', placements, { 'min.insync.replicas': minimum }),
      buildTestTopic('__consumer_offsets', [[1, 2, 3]]),
    ],
  });
  const definition = { acks, 'enable.idempotence': acks === 'all' };
  return writeTopicDrill(
    shape,
    'orders',
    { name: 'observed', definition },
    { clientId: 'Shop_API', rate, fix: acks === 'all' ? null : { isIdempotent } },
  );
}

test('a topic with uneven replicas is simulated with all of them, and so survives the loss of a rack', async () => {
  const placements = [
    [1, 2, 3],
    [1, 4, 2, 3],
  ];
  const subject = await prepareSearch(copyTopic(placements).source);
  expect(subject).toMatchObject({ file: { topics: { orders: { replicas: placements } } }, fix: null });
  expect(await trySchedule(writeCaseDrill(subject, [{ kind: 'kill', target: 'a' }]))).toMatchObject({
    harms: [],
    problem: null,
  });
});

test('a group that stays with the stale metadata of an isolated rack does not make the reference design unsafe', async () => {
  const subject = await prepareSearch(copyTopic([[1, 2, 3]]).source);
  const schedule: Schedule = [{ kind: 'isolate', target: 'a' }];
  const trials = [{ schedule, outcome: await trySchedule(writeCaseDrill(subject, schedule)) }];
  expect(buildSearchReport({ subject, trials, failuresMax: 1, listedCount: 1, omitted: [] })).toMatchObject({
    verdict: { state: 'sound' },
    remaining: { cases: [{ harm: 'reads' }] },
  });
});

test('a topic has the design of its fix only with every part of it, and on the same brokers', async () => {
  const copy = copyTopic([[1, 2, 3]], { minimum: '1', acks: '1' });
  const fixedKey = toDesignKey(copy, (await prepareSearch(copy.source)).fix?.source);
  expect(toDesignKey(copyTopic([[2, 1, 3]]))).toBe(fixedKey);
  for (const other of [
    copyTopic([[1, 2, 3]], { minimum: '1' }),
    copyTopic([[1, 2, 3]], { acks: '1' }),
    copyTopic([[4, 2, 3]]),
  ])
    expect(toDesignKey(other)).not.toBe(fixedKey);
});

test('every card counts at the observed rate, and a loss that needs a burst has no count', async () => {
  const subject = await prepareSearch(copyTopic([[1, 2, 3]], { acks: '1' }).source);
  const schedules: Schedule[] = [[{ kind: 'slowRestart', target: 1 }], [{ kind: 'isolate', target: 1 }]];
  const trials = await Promise.all(
    schedules.map(async (schedule) => ({ schedule, outcome: await trySchedule(writeCaseDrill(subject, schedule)) })),
  );
  const countAt = async (rate: number) => {
    const copy = copyTopic([[1, 2, 3]], { acks: '1', rate });
    const search = { subject: describeAsObserved(subject, copy), trials, failuresMax: 1, listedCount: 2, omitted: [] };
    const report = buildSearchReport(
      await addSteadyCounts(search, { simulators: [{ prepareSearch, trySchedule }] }),
      null,
      copy,
    );
    return {
      ...report,
      counts: report.comparison.map(({ now }) => Number.parseInt(now.figure?.replace(',', '') ?? '', 10)),
    };
  };
  const [slow, usual, fast] = [await countAt(1), await countAt(40), await countAt(160)];
  expect(slow.comparison[0]?.now).toMatchObject({
    figure: 'Can lose',
    example: {
      sentence: expect.stringMatching(
        /links are slow and its replication is stalled, “Shop_API” can lose acknowledged records in a burst/,
      ),
    },
  });
  expect(usual.verdict.sentence).toMatch(/^One failure can lose acknowledged records of “Shop_API”/);
  expect(usual.load).toContain('at 40 records per second, which is the observed rate');
  expect(usual.counts[0]).toBeLessThan(10);
  expect(Number(fast.counts[1]) / Number(usual.counts[1])).toBeCloseTo(4, 0);
});

test('the fix of a library without safe idempotence never turns it on', async () => {
  const { fix } = await prepareSearch(copyTopic([[1, 2, 3]], { acks: '1', isIdempotent: false }).source);
  expect(fix?.source).not.toContain('enable.idempotence: true');
  expect((await prepareSearch(fix?.source ?? '')).fix).toBeNull();
});
