// Tests the verdicts of drills with an isolated rack, or a lost majority of brokers.

import { expect, test } from 'vitest';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { verdictText } from '../../../main/drills/report/verdict-text.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';

async function simulate(source: string) {
  const { verdict } = await simulateDrill({ plan: planDrill(source, 'mine.yaml'), seed: 1 });
  return verdict ?? expect.fail('the run has no verdict');
}

test('a rack that is cut off loses acks=1 records, but no acks=all records', async () => {
  const verdict = await simulate(`
name: zone
title: A zone is cut off
cluster: { brokers: 4, controllers: 1, racks: [a, b, c] }
topics:
  t: { leadBy: rack a }
producers:
  quick: { topic: t, preset: leader-only }
  safe: { topic: t }
steps:
  - wait: { acknowledged: { by: safe, more: 20 } }
  - cutOff: rack a
  - wait: { fenced: rack a }
  - wait: { newLeader: t-0 }
  - heal: rack a
expect: { lost.quick: { atLeast: 1 }, lost.safe: 0 }
`);
  expect(verdict).toMatchObject({ passed: true, failure: null });
  expect(verdictText(verdict)).toContain('Brokers 1 and 4 were cut off from brokers 2 and 3 and controller 101.');
});

// tests/timing/random-drills.test.ts freezes two real brokers, and also measures the pause of a program.
test.each([
  ['kill', 'start'],
  ['freeze', 'resume'],
])('%s of two brokers for 15 s fails limits of 8 s', async (fail, repair) => {
  const verdict = await simulate(`
name: two-brokers-down
title: Two brokers are down for 15 seconds
topics: { payments: { partitions: 3, replicationFactor: 3, configs: { min.insync.replicas: 2 } } }
producers: { checkout: { topic: payments, preset: durable, rate: 10 } }
steps:
  - wait: 3s
  - ${fail}: broker 1
  - ${fail}: broker 2
  - wait: 15s
  - ${repair}: broker 1
  - ${repair}: broker 2
  - wait: { writesResume: checkout }
expect:
  lost: 0
  electionMs: { atMost: 8000 }
  offlineMs: { atMost: 8000 }
`);
  expect(verdict.failure).toBeNull();
  const failed = verdict.expectations.filter(({ passed }) => !passed);
  expect(failed.map(({ measure }) => measure)).toEqual(['electionMs', 'offlineMs']);
  for (const measure of ['offlineMs', 'repairWaitMs'])
    expect(verdict.measures[measure], measure).toBeGreaterThan(14_500);
});
