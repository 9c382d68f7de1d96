// Tests the effects of steps, and that the verdict reports a step without one.

import { expect, test } from 'vitest';
import { assertDefined } from '../../../main/core/assert.ts';
import { withOptionalFaults } from '../../../main/drills/common/what-if/optional-faults.ts';
import { renderCardHtml } from '../../../main/drills/report/card-html.ts';
import { renderJunitReport } from '../../../main/drills/report/junit-report.ts';
import { verdictText } from '../../../main/drills/report/verdict-text.ts';
import { simulateRequest } from '../../../main/host/simulation/simulate-request.ts';
import { buildDrillTimeline } from '../../../main/results/runs/run-timeline.ts';
import { buildDrillCard } from '../../../main/results/words/drill-card.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';

function simulate(steps: readonly string[], rest = '', seed = 1) {
  const source = `name: effects
title: Effects
topics: { orders: { replicas: [[1, 2, 3]] } }
producers: { shop: { topic: orders, rate: 20 } }
${rest}
steps:
  - wait: { acknowledged: { by: shop, more: 5 } }
${steps.map((step) => `  - ${step}`).join('\n')}`;
  return simulateDrill({ plan: planDrill(source, 'effects'), seed });
}

const billing = 'groups: { billing: { topic: orders, members: 2 } }';
const stable = 'wait: { groupStable: { of: billing, members: 2 } }';

test.each([
  [['cutOff: { of: leader of orders-0, from: [follower of orders-0, other follower of orders-0] }']],
  [['slowDisk: { of: follower of orders-0, by: 5ms }', 'slowDisk: { of: other follower of orders-0, by: 5ms }']],
  [['slowDisk: { of: other follower of orders-0, by: 5ms }', 'slowDisk: { of: follower of orders-0, by: 5ms }']],
])('`follower` and `other follower` are different brokers in %j', async (steps) => {
  for (const seed of [1, 2, 3]) {
    const run = await simulate(steps, '', seed);
    const followers = run.steps.flatMap(({ roles = [] }) => roles).filter(([role]) => role.includes('follower'));
    expect(followers.map(([, node]) => node).toSorted()).toEqual(['broker 2', 'broker 3']);
  }
});

test.each([[['restartClient: billing']], [['crashMember: billing', 'addMember: billing']]])(
  '`groupStable` waits for the new members after %j',
  async (steps) => {
    const run = await simulate([stable, ...steps, stable], billing);
    const wait = run.steps[steps.length + 2];
    expect(wait).toMatchObject({ outcome: 'done', effect: { kind: 'waited' } });
    expect(wait?.endMs).toBeGreaterThan((wait?.startMs ?? 0) + 20);
  },
);

test('the text of a rolling restart names the dedicated controllers', () => {
  const source = '{ name: a, title: A, cluster: { controllers: 1 }, topics: {}, steps: [{ rollingRestart: {} }] }';
  expect(planDrill(source, 'a').steps[0]?.text).toBe('Restart the controllers and then the brokers one at a time');
});

const judge = async (steps: readonly string[], rest = '') =>
  assertDefined((await simulate(steps, rest)).verdict, 'the verdict');
const failProduce = (filter: string) => `failRequests: { api: Produce, code: NOT_ENOUGH_REPLICAS, ${filter} }`;

test.each([
  [failProduce('of: broker 1, topic: order'), 'broker 1 received no Produce request for topic “order”'],
  [failProduce('of: broker 1, client: shopp'), 'broker 1 received no Produce request from client “shopp”'],
  [failProduce('of: broker 2'), 'broker 2 received no Produce request from a client'],
  ['hold: { api: Produce, from: shop, to: broker 2 }', 'broker 2 received no Produce request from client “shop”'],
  ['diskError: { of: broker 1, on: [write], path: nothing }', 'did not write a file whose path contains “nothing”'],
])('the unmatched fault `%s` fails the drill, and is not narrated', async (step, reason) => {
  const run = await simulate([step, 'wait: 500ms']);
  const verdict = assertDefined(run.verdict, 'the verdict');
  expect(verdict).toMatchObject({ passed: false, failure: null, unmatchedFaults: [expect.stringContaining(reason)] });
  expect(verdict.episodes?.flatMap(({ failures }) => failures)).toEqual([]);
  expect(verdictText(verdict)).not.toContain('During the run');
  expect(buildDrillTimeline(run).clusterLanes).toEqual([]);
  for (const text of [
    verdict.summary,
    verdictText(verdict),
    renderCardHtml(buildDrillCard(verdict)),
    renderJunitReport([run]),
  ])
    expect(text).toContain(reason);
});

test.each([
  failProduce('of: broker 1, topic: orders'),
  failProduce('of: broker 1, count: 1'),
  'hold: { api: Produce, from: shop, to: broker 1, for: 200ms }',
  'diskError: { of: broker 2, on: [write], path: orders }',
  'diskFull: broker 2',
])('the fault `%s` matches, and gets no remark', async (step) => {
  const verdict = await judge([step, 'wait: 500ms']);
  expect([verdict.passed, verdict.unmatchedFaults, verdict.stepNotes]).toEqual([true, undefined, undefined]);
});

test('an unmatched fault in an optional step is only stated', async () => {
  const verdict = await judge([`{ ${failProduce('of: broker 2')}, optional: true }`, 'wait: 500ms']);
  expect(verdict).toMatchObject({ passed: true, stepNotes: [expect.stringMatching(/^Step 2 .* matched nothing/)] });
  expect(verdictText(verdict)).not.toContain('During the run');
});

test('a what-if in which an earlier fault matches nothing still passes', async () => {
  const { source, steps } = await simulate([failProduce('of: broker 2'), 'wait: 500ms', 'heal: all', 'wait: 200ms']);
  const { run } = await simulateRequest({ source, seed: 1, whatIf: { steps, change: { kind: 'skip', index: 3 } } });
  expect(run.verdict).toMatchObject({ passed: true, stepNotes: [expect.stringContaining('matched nothing')] });
});

test('a changed drill marks only the faults that can match nothing as optional', () => {
  const others = [{ wait: '1s' }, { kill: 'broker 1' }, { hold: { api: 'Fetch' }, ends: true }];
  expect(withOptionalFaults({ steps: [{ hold: { api: 'Fetch' } }, ...others] }).steps).toEqual([
    { hold: { api: 'Fetch' }, optional: true },
    ...others,
  ]);
});

test.each([
  [['heal: broker 2'], 'had no effect: broker 2 had no fault'],
  [['diskFull: { of: broker 2, freeBytes: 10000000 }', 'wait: 500ms'], 'no log of broker 2 ran out of space'],
  [['dropMessages: true'], 'had no effect: no message was being held'],
  [['wait: { writesResume: shop }'], 'its condition already held'],
  [['wait: { reassigned: orders }'], 'its condition already held'],
  [['freeze: broker 2', 'wait: { inSync: { of: orders-0, size: 3 } }', 'resume: broker 2'], 'already held'],
  [['stopProducer: shop', 'stopProducer: shop'], 'shop was not sending'],
  [['stopProducer: shop', 'rate: { of: shop, perSecond: 5 }'], 'shop sent no further record'],
  [[stable, 'stopProducer: shop', 'wait: 1s', 'poison: billing', 'wait: 500ms'], 'billing received no further record'],
  [[stable, 'stopMember: billing', 'stopMember: billing', 'restartClient: billing'], 'group billing had no members'],
  [['cutClientsOff: broker 1'], 'was followed by the clean-up after 0 ms'],
  [['{ kill: broker 2, after: 500ms }', 'wait: 100ms'], 'was followed by the clean-up after 0 ms'],
])('the steps %j pass with one remark', async (steps, remark) => {
  const verdict = await judge(steps, steps.includes(stable) ? billing : '');
  expect(verdict).toMatchObject({ passed: true, stepNotes: [expect.stringContaining(remark)] });
  expect(verdictText(verdict)).toContain(remark);
  expect(renderCardHtml(buildDrillCard(verdict))).toContain(remark);
});

test.each([
  [['wait: { inSync: { of: orders-0, size: 3 } }']],
  [['stop: broker 2', 'slowDisk: { of: broker 3, by: 1ms }', 'wait: { ended: broker 2 }', 'start: broker 2']],
  [['stopProducer: shop', 'rate: { of: shop, perSecond: 50 }', 'startProducer: shop', 'wait: 200ms']],
])('the steps %j get no remark', async (steps) => {
  expect((await judge(steps)).stepNotes).toBeUndefined();
});

test('a group that a wait saw without lag is not reported as behind', async () => {
  const steps = [stable, 'slowDisk: { of: broker 3, by: 1ms }', 'crashMember: billing'];
  const waits = ['wait: { lag: { of: billing, atLeast: 60 } }', 'wait: { lag: { of: billing, atMost: 0 } }'];
  const verdict = await judge([...steps, ...waits], billing);
  expect(verdict.failure).toBeNull();
  expect(Object.keys(verdict.unresolvedMs ?? {})).not.toContain('drainMs.billing');
});

test.each([
  ['', [expect.stringContaining('min.insync.replicas=2. That is Highwater’s default')]],
  [', configs: { min.insync.replicas: 2 }', []],
])('a verdict gives the origin of the minimum ISR unless the file sets it (%j)', async (configs, expected) => {
  const source = `{ name: a, title: A, cluster: { brokers: 2, controllers: 1${configs} }, topics: { orders: {} },
    producers: { shop: { topic: orders, rate: 10 } }, steps: [{ stop: follower of orders-0 }, { wait: 1s }] }`;
  const { verdict } = await simulateDrill({ plan: planDrill(source, 'a'), seed: 1 });
  expect(verdict?.keyAssumptions).toEqual(expected);
  expect(verdict?.assumptions).toContainEqual(expect.stringContaining('By Highwater’s default, orders has 2 replicas'));
});

test('a verdict gives the origin of auto.offset.reset if a group followed it', async () => {
  const outOfRange = 'failRequests: { of: broker 1, api: Fetch, code: OFFSET_OUT_OF_RANGE, count: 1 }';
  const { assumptions } = await judge([stable, outOfRange, 'wait: 1s'], billing);
  expect(assumptions).toContainEqual(expect.stringContaining('earliest, which is the default of a drill'));
});

test.each([
  ['broker 2', [expect.stringContaining('probably had no effect: broker 2 led no partition')]],
  ['broker 1', []],
])('a verdict warns of a network fault without any effect (%s)', async (broker, expected) => {
  expect((await judge([`cutClientsOff: ${broker}`, 'wait: 1s'])).stepNotes ?? []).toEqual(expected);
});
