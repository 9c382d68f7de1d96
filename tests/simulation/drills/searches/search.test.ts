// Runs searches and single schedules on the simulated brokers.

import { expect, test } from 'vitest';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { writeCaseDrill } from '../../../../main/drills/common/explore/case-drill.ts';
import {
  columnOf,
  failureCounts,
  listShorterSchedules,
  type Schedule,
  listSchedules,
} from '../../../../main/drills/common/explore/schedules.ts';
import { runSearch } from '../../../../main/drills/common/explore/search.ts';
import { checkLimits } from '../../../../main/drills/common/explore/limits.ts';
import { simulateRequest } from '../../../../main/host/simulation/simulate-request.ts';
import { ReplayStageBuilder } from '../../../../renderer/features/stage/replay/replay-stage.ts';
import { design, knownCases, withGroup } from './search-cases.ts';
import { prepareSearch, trySchedule } from '../shared-runs.ts';
import { compareSearchWithCheck } from './search-clusters.ts';
import { findLossMs } from '../../../../main/results/timeline/loss-time.ts';

async function listHarms(source: string, schedule: Schedule) {
  const { harms, problem } = await trySchedule(writeCaseDrill(await prepareSearch(source), schedule));
  expect(problem).toBeNull();
  return harms.map(({ name }) => name);
}

test.each(knownCases)(
  'a search finds the case of $name, which needs each of its failures',
  async ({ source, measure, schedule }) => {
    const listed = listSchedules(await prepareSearch(source), failureCounts[columnOf(schedule)]);
    expect(listed).toContainEqual(schedule);
    expect(await listHarms(source, schedule)).toContain(measure);
    for (const shorter of listShorterSchedules(schedule))
      expect(await listHarms(source, shorter)).not.toContain(measure);
  },
  180_000,
);

test.each(knownCases.filter(({ source }) => source !== design({})))(
  'the fix removes the case of $name',
  async ({ source, measure, schedule }) => {
    const { fix } = await prepareSearch(source);
    expect(await listHarms(fix?.source ?? '', schedule)).not.toContain(measure);
  },
);

test.each([1, 2, 3])('the stopped writes of generated cluster %i agree with the check', async (seed) => {
  expect((await compareSearchWithCheck(seed)).differences).toEqual([]);
});

test('a minimum of 1 loses records when the brokers are the voters, and the case replays exactly', async () => {
  const subject = await prepareSearch(design({ cluster: '', minimum: 1 }));
  const source = writeCaseDrill(subject, [
    { kind: 'loseFollowers', target: 1 },
    { kind: 'powerOff', target: 1 },
  ]);
  const { measures } = await trySchedule(source);
  const { run } = await simulateRequest({ source, seed: 1 });
  const { verdict } = run;
  expect(measures['lost']).toBeGreaterThan(0);
  expect(verdict.measures['lost']).toBe(measures['lost']);
  expect(JSON.stringify(verdict.causes)).not.toContain('broker -1');
  expect(verdict.causes?.['lost.app']).toMatch(
    /^The leader acknowledged .* alone \(min.insync.replicas=1\).* lost power .* continued without/,
  );
  const [partition] = new ReplayStageBuilder(run).at(findLossMs(run, 'app'), 'orders').partitions;
  expect(partition?.replicas[0]).toMatchObject({ role: 'leader', logEndOffset: 0 });
});

test.each([1, 2, 3])('a group leaves its isolated coordinator on broker %i without a repair', async (target) => {
  const cluster = `offsetsReplicas: [${[target, ...[1, 2, 3].filter((id) => id !== target)].join()}]`;
  expect(await listHarms(design({ cluster, extra: withGroup }), [{ kind: 'isolate', target }])).toEqual([]);
});

test.each([1, 2, 3])('writes that fail at once on the partitions of broker %i have stopped', async (target) => {
  const source = design({ topic: 'replicas: [[1, 2], [2, 3], [3, 1]]', preset: 'no-retries' });
  expect(await listHarms(source, [{ kind: 'kill', target }])).toEqual(['writesUnavailableMs.app']);
});

test('a limit on a pause keeps the timeouts, and a limit on a count also keeps the load', async () => {
  const planWith = async (limits: string) => {
    const subject = await prepareSearch(design({ cluster: 'profile: kafka', extra: `expect: { ${limits} }` }));
    const { profile, producers } = planDrill(writeCaseDrill(subject, []), 'the case');
    return [profile, producers[0]?.settings.requestTimeoutMs, producers[0]?.rate];
  };
  expect(await planWith('lost: 0, elections: 1')).toEqual(['laptop', 1500, 10]);
  expect(await planWith('writesUnavailableMs: { atMost: 5s }')).toEqual(['kafka', 30_000, 10]);
  expect(await planWith('lost: { atMost: 50 }')).toEqual(['kafka', 30_000, 200]);
});

test('a long failover with Kafka’s timeouts is no stop', async () => {
  const source = design({ cluster: 'profile: kafka', extra: 'expect: { writesUnavailableMs: { atMost: 5s } }' });
  const outcome = await trySchedule(writeCaseDrill(await prepareSearch(source), [{ kind: 'powerOff', target: 1 }]));
  expect(outcome).toMatchObject({ harms: [], problem: null });
  expect(outcome.measures['writesUnavailableMs']).toBeGreaterThan(25_000);
});

async function restartBroker(source: string, target: number) {
  return trySchedule(writeCaseDrill(await prepareSearch(source), [{ kind: 'restart', target }]));
}

test.each([1, 2])('a producer without keys does not hide the offline partition on broker %i', async (target) => {
  const source = design({ topic: 'replicas: [[1], [2]]', preset: 'durable, keys: none', extra: withGroup });
  expect((await restartBroker(source, target)).measures).toMatchObject({
    readsUnavailableMs: Infinity,
    offlineMs: Infinity,
    failed: Infinity,
  });
});

test('an idle topic can be offline without a harm, but a copier that writes to it stops', async () => {
  const source = design({}).replace('topics: {', 'topics: { copies: { replicas: [[3]] },');
  expect(await restartBroker(source, 3)).toMatchObject({ harms: [], problem: null, measures: { offlineMs: Infinity } });
  const { problem, harms } = await restartBroker(
    `${source}copiers: { c: { from: orders, to: copies, mode: at-least-once } }`,
    3,
  );
  expect(problem).toBeNull();
  expect(harms).toMatchObject([{ client: 'c', measure: 'copiesUnavailableMs' }]);
});

test('lost responses pause a producer only for as long as they last', async () => {
  const source = design({
    preset: 'durable, timeouts: preset',
    extra: 'expect: { writesUnavailableMs: { atMost: 5s } }',
  });
  const { measures } = await trySchedule(
    writeCaseDrill(await prepareSearch(source), [{ kind: 'loseResponses', target: 1 }]),
  );
  expect(measures['writesUnavailableMs']).toBeLessThan(3000);
});

test.each([
  ['rate: 200', 'skipped: 0, maxLag: { atMost: 10000 }', ['undecided', 'undecided']],
  ['rate: 1', 'lost: 0, unsent: 0', ['undecided', 'kept']],
  ['rate: 200', 'lost: 0, latencyP99Ms: { atMost: 1s }', ['kept', 'undecided']],
])('with a slow group and %s, the limits %s are %j', async (rate, limits, states) => {
  const extra = `groups: { billing: { topic: orders, workPerRecord: 10ms } }\nexpect: { ${limits} }`;
  const search = await runSearch(design({ preset: `durable, ${rate}`, extra }), {
    simulators: [{ prepareSearch, trySchedule }],
    failuresMax: 0,
  });
  expect(checkLimits(search).map(({ state }) => state)).toEqual(states);
});

test('a group whose producer stays with an isolated leader has nothing to read, and has not stopped', async () => {
  const source = design({ cluster: 'controllers: 3', topic: 'partitions: 1', preset: 'leader-only', extra: withGroup });
  for (const kind of ['isolate', 'cutOut'] as const)
    expect(await listHarms(source, [{ kind, target: 1 }])).toEqual(['lost.app']);
});

test('a sound design gets no fix', async () => {
  expect((await prepareSearch(design({ cluster: 'racks: [a, b, c]', extra: withGroup }))).fix).toBeNull();
});

test.each([
  ['it has no producer', design({}).replace(/^producers.*$/m, '')],
  ['even without a failure', design({}).replace('min.insync.replicas: 2', 'max.message.bytes: 10')],
  ['must list different brokers from 1 to 3', design({ cluster: 'offsetsReplicas: [1, 4]' })],
])('a search is refused with “%s”', async (reason, source) => {
  await expect(prepareSearch(source)).rejects.toThrow(reason);
});
