// Runs a few random drills beside an independent witness, and the drills whose verdicts once passed falsely.
// `npm run campaign -- random-drills` runs many more seeds.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runDrillOnFreshCluster } from '../../main/host/run-drill.ts';
import { planDrill } from '../../main/drills/planning/plan-drill.ts';
import { renderHtmlReport } from '../../main/drills/report/html-report.ts';
import { buildDrillResultHeadline } from '../../main/results/words/verdict-headline.ts';
import { checkHeadlines } from '../campaigns/random-drills/check-headlines.ts';
import { compareWithWitness } from '../campaigns/random-drills/compare.ts';
import { generateRandomDrill, serviceCommand } from '../campaigns/random-drills/generate-drill.ts';
import { runWitnessedDrill } from '../campaigns/random-drills/witnessed-run.ts';
import { brokerScript, createTemporaryDirectory } from '../support/cluster.ts';

test.concurrent.each([4, 10])('the verdict of the short random drill %i agrees with the witness', async (seed) => {
  const witnessed = await runWitnessedDrill(generateRandomDrill(seed, { isShort: true }));
  expect(compareWithWitness(witnessed).disagreements).toEqual([]);
  expect(checkHeadlines(witnessed.run).problems).toEqual([]);
  // The comparison must notice a verdict that omits the outage.
  const { run } = witnessed;
  const episodes = (run.verdict?.episodes ?? []).map((episode) => ({ ...episode, outages: [] }));
  const falsified = { ...witnessed, run: { ...run, verdict: run.verdict && { ...run.verdict, episodes } } };
  expect(compareWithWitness(falsified).disagreements.join('\n')).toMatch(/unreported(Outage|Failover)/);
});

test.each([1, 8])('the verdict of random drill %i agrees with the witness', { timeout: 240_000 }, async (seed) => {
  const witnessed = await runWitnessedDrill(generateRandomDrill(seed, { service: serviceCommand }));
  expect(compareWithWitness(witnessed).disagreements).toEqual([]);
});

test(
  'a freeze of two brokers for 15 s fails limits of 8 s, and the headline has the program’s pause',
  { timeout: 240_000 },
  async () => {
    const source = `name: two-brokers-down
title: Two brokers are down for 15 seconds
topics:
  payments: { partitions: 3, replicationFactor: 3, configs: { min.insync.replicas: 2 } }
  orders: { partitions: 3, replicationFactor: 3 }
  invoices: { partitions: 3, replicationFactor: 3 }
producers:
  checkout: { topic: payments, preset: durable, rate: 50 }
programs:
  invoicer: { command: ${JSON.stringify(serviceCommand)}, from: orders, to: invoices }
steps:
  - wait: 3s
  - freeze: broker 1
  - freeze: broker 2
  - wait: 15s
  - resume: broker 1
  - resume: broker 2
  - programWorks: invoicer
expect:
  recordsLost: 0
  electionMs: { atMost: 8000 }
  offlineMs: { atMost: 8000 }
`;
    const plan = planDrill(source, 'two-brokers-down.yaml');
    const directory = createTemporaryDirectory();
    const dataDir = join(directory.path, 'data');
    const run = await runDrillOnFreshCluster({ plan, seed: 1, dataDir, brokerScript }).finally(directory.remove);
    const verdict = run.verdict ?? expect.fail('the run has no verdict');
    expect(verdict.failure).toBeNull();
    expect(verdict.expectations.filter(({ passed }) => !passed).map(({ measure }) => measure)).toEqual([
      'electionMs',
      'offlineMs',
    ]);
    for (const measure of ['offlineMs', 'repairWaitMs', 'resultsUnavailableMs'])
      expect(verdict.measures[measure], measure).toBeGreaterThan(14_500);
    const headline = buildDrillResultHeadline(verdict);
    const sentences = [headline, ...headline.others].map(({ sentence }) => sentence);
    expect(sentences.join(' ')).toMatch(/“invoicer” was paused for \d+\.\d s/);
    expect(renderHtmlReport(run)).toMatch(/no results \d+\.\d s/);
  },
);
