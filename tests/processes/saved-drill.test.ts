// Runs the drills of two failures that lose acks=1 records: a saved freeze, and the cut of a rack.

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { DrillVerdict } from '../../main/contract/drill-views.ts';
import { runDrillOnFreshCluster } from '../../main/host/run-drill.ts';
import { planDrill } from '../../main/drills/plan-drill.ts';
import { verdictText } from '../../main/drills/report/verdict-text.ts';
import { causeLiveFailure } from '../simulated-drills/live-failures.ts';
import { brokerScript, createTemporaryDirectory } from '../support/cluster.ts';

async function run(source: string): Promise<DrillVerdict> {
  const directory = createTemporaryDirectory();
  onTestFinished(directory.remove);
  const plan = planDrill(source, 'mine.yaml');
  const { verdict } = await runDrillOnFreshCluster({
    plan,
    seed: 1,
    dataDir: join(directory.path, 'data'),
    brokerScript,
  });
  return verdict ?? expect.fail('the run has no verdict');
}

test('a saved freeze loses records as the original did, because its producer has the observed timeout', async () => {
  // The freeze outlasts the 1.5 s after which a drill's own producers give up on a request, and so lose nothing.
  const placement = { brokers: 3, orders: [[2, 1, 3]], archive: [[1]], inSyncMin: 2 };
  const { source } = await causeLiveFailure(1, { ...placement, kind: 'freeze', victims: [2], forMs: 6000 });
  const verdict = await run(source.replace(/activeController: \d/, 'activeController: 3'));
  expect(verdict.assumptions?.join(' ')).not.toContain('was not the active controller');
  expect(verdict).toMatchObject({ passed: false, failure: null });
  expect(verdictText(verdict)).toMatch(/Lost records of clicks: [1-9]\d* originally, [1-9]\d* in this drill/);
});

test('a rack that is cut off loses acks=1 records, but no acks=all records', async () => {
  const verdict = await run(`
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
