import { describe, expect, test } from 'vitest';
import { assertDefined } from '../../../main/core/assert.ts';
import { toStatedDuration } from '../../../main/results/claims/claim-words.ts';
import { buildFailureTables } from '../../../main/results/words/failure-card.ts';
import { listLongWaits } from './witnesses/check-pauses.ts';
import { runScenario, type ScenarioOutcome } from './run-scenario.ts';
import type { Failure, Scenario, WriterPlan } from './scenario.ts';
import { pay } from './true-acts.ts';

const irregular = { ...pay, rhythm: 'random', intervalMs: 600 } as const;
const name = (clientId: string, plan: Partial<WriterPlan>): WriterPlan => ({
  ...irregular,
  clientId,
  program: clientId,
  ...plan,
});

/** The only replica of `orders` is on broker 4, and that of `input` on broker 5. */
const plan = (writers: readonly WriterPlan[], failures: readonly Failure[], readers: Scenario['readers'] = []) =>
  runScenario(1, {
    brokers: 5,
    topics: [
      { name: 'orders', replicaAssignment: [[4]] },
      { name: 'input', replicaAssignment: [[5]] },
    ],
    hasRetention: false,
    lookups: 'prompt',
    writers,
    readers,
    acts: [{ before: 'nothing', failures }],
  });
const kill = (brokerId: number, forMs: number): Failure => ({ kind: 'kill', brokerIds: [brokerId], afterMs: 0, forMs });

function inspect({ results, truths }: ScenarioOutcome, client: string) {
  const result = assertDefined(results[0], 'a result');
  const row = assertDefined(
    result.clients.find((each) => each.name === client),
    client,
  );
  const truth = assertDefined(
    truths.find((each) => each.plan.clientId === client),
    client,
  );
  return {
    waited: row.pauseMs,
    basis: row.waitBasis,
    trueMs: listLongWaits({ plan: truth.plan, truths: [truth], rows: [] })[0]?.stuckMs ?? 0,
    drawnMs: (row.periods ?? []).reduce((sum, { fromMs, toMs }) => sum + (toMs ?? NaN) - fromMs, 0),
    hasGivenUp: truth.writes.some(({ outcome }) => outcome === 'abandoned'),
    isWarned: result.claims?.some(
      ({ subject, coverage }) => coverage === 'noResponse' && 'name' in subject && subject.name === client,
    ),
  };
}

describe('while a partition is offline for seven seconds', () => {
  let simulated: Promise<ScenarioOutcome> | undefined;
  const simulate = (): Promise<ScenarioOutcome> => {
    const writers = [
      name('java', {}),
      name('bursts', { rhythm: 'bursts', intervalMs: 150 }),
      name('librdkafka', { library: 'librdkafka', rhythm: 'steady', intervalMs: 200 }),
      name('blocking', { isBlocking: true }),
      name('events', { eventAgeMs: 20_000 }),
      name('behind', { clockLagMs: () => 3000 }),
      name('ahead', { clockLagMs: () => -3000 }),
      name('jumping', { clockLagMs: (elapsedMs) => (elapsedMs > 4400 ? -2000 : 0) }),
      name('restamping', { library: 'kafkajs' }),
      name('impatient', { library: 'librdkafka', rhythm: 'steady', intervalMs: 100, deliveryTimeoutMs: 3000 }),
    ];
    return (simulated ??= plan(writers, [kill(4, 7000)]));
  };

  test('the result makes no false statement', async () => {
    expect((await simulate()).problems).toEqual([]);
  });

  test.each(['java', 'bursts', 'librdkafka', 'blocking'])('the timestamps give the wait of %s', async (client) => {
    const { waited, trueMs, drawnMs, isWarned } = inspect(await simulate(), client);
    const { sign, valueMs } = toStatedDuration(waited);
    expect(trueMs).toBeGreaterThan(4000);
    expect(sign).toBeUndefined();
    expect(Math.abs(valueMs - trueMs)).toBeLessThan(250);
    expect(Math.abs(drawnMs - valueMs)).toBeLessThan(250);
    expect(isWarned).toBe(false);
  });

  test.each(['events', 'behind', 'ahead', 'jumping', 'restamping'])(
    'the timestamps of %s prove no wait, and its idle time raises no warning',
    async (client) => {
      const { waited, basis, trueMs, isWarned } = inspect(await simulate(), client);
      expect(basis).not.toBe('timestamps');
      expect(waited.most).toBeGreaterThanOrEqual(trueMs);
      expect(isWarned).toBe(false);
    },
  );

  test('a hole in the timestamps warns of failed sends, and the expired ones prove no wait', async () => {
    const { waited, trueMs, hasGivenUp, isWarned } = inspect(await simulate(), 'impatient');
    expect({ hasGivenUp, isWarned }).toEqual({ hasGivenUp: true, isWarned: true });
    expect(waited.least).toBeLessThanOrEqual(2000);
    expect(waited.most).toBeGreaterThanOrEqual(trueMs);
  });

  test('failed sends are 0 only for a producer whose sends cannot have expired', async () => {
    const { clients, claims } = assertDefined((await simulate()).results[0], 'a result');
    const [table] = buildFailureTables(clients, claims);
    const read = (name: string) => table?.rows.find(({ client }) => client === name)?.figures[2]?.text;
    expect(table?.columns[2]?.label).toBe('Failed sends');
    expect(['java', 'librdkafka', 'impatient'].map(read)).toEqual(['0', 'unknown', 'unknown']);
  });
});

test('failed sends are shown as unknown, without a warning, if only a short delivery timeout can have expired one', async () => {
  const writer = name('sensors', { library: 'librdkafka', rhythm: 'steady', intervalMs: 100 });
  const { results } = await plan([writer], [kill(4, 3000)]);
  const { clients, claims, cause } = assertDefined(results[0], 'a result');
  const [table] = buildFailureTables(clients, claims);
  expect([table?.columns[2]?.label, table?.rows[0]?.figures[2]?.text]).toEqual(['Failed sends', 'unknown']);
  expect(cause).not.toContain('given up');
});

test('a short restart does not warn of failed sends', async () => {
  const writers = [name('java', { intervalMs: 100 }), name('kafkajs', { library: 'kafkajs', intervalMs: 100 })];
  const outcome = await plan(writers, [{ kind: 'stop', brokerIds: [4], afterMs: 0, forMs: 300 }]);
  expect(outcome.problems).toEqual([]);
  expect(outcome.results[0]?.claims?.filter(({ measure }) => measure === 'failed')).toEqual([]);
});

test('neither the timestamps nor the rhythm of a relay count its time without input as a wait', async () => {
  const writers = [
    name('source', { topic: 'input', isIdempotent: true, rhythm: 'steady', intervalMs: 100 }),
    name('relay', { relaysGroupId: 'relay' }),
  ];
  const readers = [{ groupId: 'relay', protocol: 'consumer', topic: 'input' }] as const;
  const outcome = await plan(writers, [kill(5, 4000), kill(4, 8000)], readers);
  const { waited, trueMs } = inspect(outcome, 'relay');
  expect(trueMs).toBeGreaterThan(1000);
  expect(trueMs).toBeLessThan(6000);
  expect(waited.estimate ?? waited.least).toBeLessThanOrEqual(trueMs);
  expect(waited.most).toBeGreaterThanOrEqual(trueMs);
});
