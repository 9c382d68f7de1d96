// Runs the drill of a saved freeze, which loses acks=1 records, on real processes.

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { DrillVerdict } from '../../../main/contract/drill-views.ts';
import { runDrillOnFreshCluster } from '../../../main/host/run-drill.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { verdictText } from '../../../main/drills/report/verdict-text.ts';
import { causeLiveFailure } from '../../simulation/drills/what-ifs/live-failures.ts';
import { brokerScript, createTemporaryDirectory } from '../../support/cluster.ts';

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
  expect(source).toMatch(/replicas: \[\[2, 1, 3\]\][^]*freeze: broker 2,[^]*resume: broker 2,/);
  // A stall of the disk can move the leadership away from broker 2 before the freeze, and a frozen follower loses nothing.
  const verdict = await run(
    source
      .replace(/activeController: \d/, 'activeController: 3')
      .replace('freeze: broker 2', 'freeze: leader of orders-0, as: frozen')
      .replace('resume: broker 2', 'resume: frozen'),
  );
  expect(verdict.assumptions?.join(' ')).not.toContain('was not the active controller');
  expect(verdict, verdictText(verdict)).toMatchObject({ passed: false, failure: null });
  expect(verdictText(verdict)).toMatch(/Lost records of clicks: [1-9]\d* originally, [1-9]\d* in this drill/);
});
