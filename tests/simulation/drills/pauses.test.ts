// Checks that a drill reports the pauses that its clients had, and no others.

import { expect, test } from 'vitest';
import { assertDefined } from '../../../main/core/assert.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { verdictText } from '../../../main/drills/report/verdict-text.ts';
import { parseSavedRun, serializeRun } from '../../../main/drills/saved-runs/run-file.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';

async function simulate(sections: string) {
  const source = `name: pauses
title: Pauses
topics: { orders: {}, invoices: {} }
producers: { shop: { topic: orders, rate: 10 } }
${sections}`;
  const run = await simulateDrill({ plan: planDrill(source, 'pauses.yaml'), seed: 1 });
  const verdict = assertDefined(run.verdict, 'the verdict');
  expect(verdict.failure).toBeNull();
  return { run, measures: verdict.measures, text: verdictText(verdict) };
}

const group = 'groups: { billing: { topic: orders, members: 2 } }';
const copier = 'copiers: { job: { from: orders, to: invoices, mode: exactly-once } }';
const awaitCopies = 'wait: { copied: { by: job, more: 10 } }';

test.each(['1.5s', '15s'])(
  'a group that keeps reading is not paused by a controller that is isolated for %s',
  async (duration) => {
    const { run, measures } = await simulate(`cluster: { controllers: 1 }
${group}
steps: [wait: 1s, cutOff: controller 101, wait: ${duration}]`);
    expect(measures['readsUnavailableMs']).toBeLessThan(1000);
    const offline = run.verdict?.episodes?.flatMap(({ outages }) => outages.map(({ partition }) => partition));
    expect(offline).not.toContain('orders-0');
    expect(measures['consumed']).toBe(measures['acknowledged']);
  },
);

test.each(['kill', 'freeze'])(
  'a group measures the %s of its only broker, although no backlog builds up',
  async (step) => {
    const { measures, text } = await simulate(`cluster: { brokers: 1 }
${group}
steps: [wait: 1s, ${step}: broker 1, wait: 8s]`);
    expect(measures['readsUnavailableMs']).toBeGreaterThan(7700);
    expect(text).toContain('orders-0 has only one replica');
  },
);

test('a copier without its transaction coordinator has a pause and a cause', async () => {
  const { measures, text } =
    await simulate(`cluster: { brokers: 2, controllers: 1, configs: { min.insync.replicas: 1 } }
${copier}
steps: [${awaitCopies}, stop: transaction coordinator of job, wait: 10s, start: stopped broker, ${awaitCopies}]`);
  expect(measures['copiesUnavailableMs.job']).toBeGreaterThan(10_000);
  expect(measures['copiesUnavailableMs.job']).toBeLessThan(13_000);
  expect(text).toMatch(
    /“job” was paused for 1\d\.\d s after broker \d was shut down\.\nIts partition of __transaction_state had fewer in-sync replicas/,
  );
});

test('an undisturbed copier has no pause', async () => {
  const { measures } = await simulate(`${copier}\nsteps: [${awaitCopies}, wait: 3s]`);
  expect(measures['copiesUnavailableMs']).toBe(0);
});

test('an outage at the end does not hide a longer one before it', async () => {
  const { text } = await simulate(`cluster: { brokers: 1 }
steps: [wait: 1s, freeze: broker 1, wait: 9s, resume: broker 1, wait: 6s, kill: broker 1, wait: 2s]`);
  expect(text).toMatch(/“shop” was paused for [12]\.\d s, until the clean-up\./);
  expect(text).toMatch(/“shop” had earlier been paused on orders-0 for (8|9|10)\.\d s/);
});

test('a run saved by version 0.7.0 gets the typed facts that its sentences hold', async () => {
  const { run } = await simulate(`cluster: { brokers: 2, controllers: 1, configs: { min.insync.replicas: 2 } }
steps:
  - wait: 1s
  - { start: stopped broker, optional: true }
  - stop: broker 1
  - wait: { acknowledged: { by: shop, more: 50 }, orAfter: 2s }
expect: { lost: { atMost: 3 } }`);
  const saved = serializeRun(run);
  const old = saved.replaceAll(/,"(miss":\{[^}]*\}|isUpperBound":true|error":"\w+"(?=,"text))/g, '');
  for (const fact of ['failedAction', 'unmetWait', 'isUpperBound', '"error":"NOT_ENOUGH_REPLICAS","text']) {
    expect(saved).toContain(fact);
    expect(old).not.toContain(fact);
  }
  expect(parseSavedRun(old, 'old')).toEqual(parseSavedRun(saved, 'new'));
});
