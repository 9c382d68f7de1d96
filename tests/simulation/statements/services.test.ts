// Checks the results of programs without client ids against the simulation's truth.

import { expect, test } from 'vitest';
import { exactly } from '../../../main/core/interval.ts';
import { toPublicResult } from '../../../main/contract/stored-results.ts';
import { runScenario } from './run-scenario.ts';
import type { Scenario, WriterPlan } from './scenario.ts';
import { generateUntidyScenario } from './untidy-scenario.ts';
import { withServices } from './with-services.ts';

// The lookups are prompt in seeds 10 and 45, late in seed 38, and fail in seed 9. A script exits too soon in seed 40.
// In seed 7010, a producer closes a connection that a frozen broker has not reported yet.
// In seed 93023, a slow broker acknowledges earlier requests while it holds a later one.
// In seed 9155, a leader gets its partition back from a successor that was elected while it was down.
test.each([9, 10, 38, 40, 45, 7010, 9155, 93_023])(
  'the results of the services in untidy world %i are true',
  async (seed) => {
    const { problems, results } = await runScenario(seed, withServices(generateUntidyScenario(seed), seed));
    expect(problems, `npm run campaign -- statements --untidy --services --seeds ${seed} --show`).toEqual([]);
    expect(results.at(-1)?.byClientId).toBeDefined();
  },
);

const writer: WriterPlan = {
  clientId: 'rdkafka',
  library: 'librdkafka',
  topic: 'orders',
  partition: 0,
  acks: 1,
  isIdempotent: false,
  intervalMs: 100,
  requestTimeoutMs: 2000,
  deliveryTimeoutMs: 120_000,
  compression: 'none',
  hasEqualRecords: false,
  role: 'writer',
};
const cut = { kind: 'cut', brokerId: 1, peer: 'brokers', direction: 'both' } as const;
const shop: Scenario = {
  brokers: 3,
  topics: [{ name: 'orders', replicaAssignment: [[1, 2, 3]], configs: { 'min.insync.replicas': '2' } }],
  hasRetention: false,
  writers: [
    { ...writer, application: 'checkout', program: 'checkout' },
    { ...writer, application: 'backoffice', program: 'backoffice', acks: -1 },
  ],
  readers: ['billing', 'mailer'].map((name) => ({
    groupId: name,
    program: name,
    clientId: 'rdkafka',
    protocol: 'classic',
  })),
  lookups: 'slow',
  acts: [{ before: 'nothing', failures: [{ kind: 'faults', faults: [cut], afterMs: 0, forMs: 6000 }] }],
};

test('four programs with one client id get their own figures, and JSON keeps the row of that id', async () => {
  const { problems, results, truths } = await runScenario(1, shop);
  expect(problems).toEqual([]);
  const [result] = results;
  const lost = truths[0]?.lost ?? 0;
  expect(lost).toBeGreaterThan(0);
  expect(result?.headline).toContain(`checkout lost ${lost} acknowledged records`);
  const rowOf = (name: string) => result?.clients.find((row) => row.name === name);
  expect(rowOf('backoffice')?.lost).toEqual(exactly(0));
  for (const name of ['backoffice', 'billing', 'mailer']) expect(rowOf(name)?.pauseMs.most, name).toBeGreaterThan(0);
  const json = result && toPublicResult(result);
  expect(json?.clients.filter(({ role }) => role === 'producer')).toMatchObject([{ name: 'rdkafka', lost }]);
  expect(json?.services[0]).toMatchObject({ name: 'checkout', lost });
});

test('a late lookup gives the same result as a prompt one', async () => {
  const summarize = async (lookups: 'prompt' | 'late') => {
    const { problems, results } = await runScenario(1, { ...shop, lookups });
    expect(problems).toEqual([]);
    return results[0]?.clients.map(({ name, lost, pauseMs }) => ({ name, lost, pauseMs }));
  };
  expect(await summarize('late')).toEqual(await summarize('prompt'));
});

test('a service whose new connection cannot be looked up has a pause without an upper bound', async () => {
  const { problems, results } = await runScenario(1, { ...shop, lookups: 'failing' });
  expect(problems).toEqual([]);
  const pause = results[0]?.claims?.find(
    ({ subject, measure }) => 'name' in subject && subject.name === 'backoffice' && measure === 'writesWaitedMs',
  );
  expect(pause).toMatchObject({ coverage: 'unresolvedConnection', bounds: { most: null } });
});
