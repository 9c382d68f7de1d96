// Opens a drill run that Highwater 0.12.0 saved with `drill run --engine simulation --seed 1 --journal`. Its drill uses
// every former name of a step.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { formatDrillRunLog } from '../../../../main/drills/report/verdict-text.ts';
import { parseSavedRun } from '../../../../main/drills/saved-runs/run-file.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import { ReplayStageBuilder } from '../../../../renderer/features/stage/replay/replay-stage.ts';

const text = gunzipSync(readFileSync(new URL('drill-0.12.0.jsonl.gz', import.meta.url))).toString();
const run = parseSavedRun(text, 'run');

test('a drill run of 0.12.0 opens with its verdict, and replays', () => {
  expect(formatDrillRunLog(run)).toContain('Producer “checkout” (acks=1) lost 11 acknowledged records.');
  const builder = new ReplayStageBuilder(run);
  // Broker 3 has no power from 2,050 to 2,090 ms.
  const stages = [0, 2080, run.elapsedMs].map((atMs) => builder.at(atMs, 'orders'));
  const processes = stages.map(({ brokers }) => brokers.find(({ id }) => id === 3)?.process);
  expect(processes).toEqual(['running', 'killed', 'running']);
});

test('its drill keeps its comments, and runs again with the same steps', async () => {
  expect(run.source).toContain('  - wait: 300ms # Let the producer start.\n  - cutOff: leader of orders-0\n');
  const again = await simulateDrill({ plan: planDrill(run.source, 'former'), seed: run.seed });
  const [before, now] = [run, again].map(({ steps }) => steps.map((step) => `${step.outcome}: ${step.text}`));
  expect(now).toEqual(before);
});

test('the facts that older runs have only in another form are added when they are read', () => {
  const pause = { client: 'billing', kind: 'reads', partition: 'orders-0', fromMs: 0, toMs: 900 };
  const verdict = {
    ...run.verdict,
    failure: 'the run was stopped',
    assumptions: ['One.'],
    keyAssumptions: undefined,
    pausesAfterStartUp: [pause],
    causes: { 'shorterWritePause.billing': 'Two.', 'shorterWritePause.checkout': 'Three.' },
    producers: [{ ...run.verdict?.producers[0], isSlow: undefined, unavailableMs: 3000, latencyMaxMs: 400 }],
  };
  const older = text.replace('"kind":"wait"', '"kind":"hold"') + JSON.stringify({ type: 'verdict', verdict });
  const upgraded = parseSavedRun(older, 'run');
  expect(upgraded.steps).toEqual(run.steps);
  expect(upgraded.verdict).toMatchObject({
    isStopped: true,
    keyAssumptions: ['One.'],
    causes: { 'pauseAfterStartUp.billing': 'Two.', 'shorterWritePause.checkout': 'Three.' },
    producers: [{ isSlow: true }],
  });
});
