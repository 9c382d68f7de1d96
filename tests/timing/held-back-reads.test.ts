// Runs drills in which a partition has a working leader, but holds acknowledged records back from its consumers.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runDrillOnFreshCluster } from '../../main/host/run-drill.ts';
import { planDrill } from '../../main/drills/planning/plan-drill.ts';
import { buildDrillResultHeadline } from '../../main/results/words/verdict-headline.ts';
import { brokerScript, createTemporaryDirectory } from '../support/cluster.ts';

const ofAcksOne = (minInSync: number, fail: string, repair: string): string => `
topics:
  t: { partitions: 1, leadBy: broker 1, configs: { min.insync.replicas: ${minInSync} } }
producers:
  fast: { topic: t, preset: leader-only, rate: 20 }
groups:
  g: { topic: t }
steps:
  - wait: { consumed: { by: g, more: 10 } }
  - wait: { inSync: { of: t, size: 3 } }
  - ${fail}: broker 3
  - wait: 3s
  - ${repair}: broker 3
  - wait: { consumed: { by: g, more: 10 } }
`;

const ofOpenTransaction = `
topics:
  input: { partitions: 1 }
  t: { partitions: 1 }
producers:
  source: { topic: input, preset: durable, rate: 50 }
  direct: { topic: t, preset: durable, rate: 20 }
copiers:
  exact: { from: input, to: t, mode: exactly-once }
groups:
  g: { topic: t, isolation: read_committed }
steps:
  - wait: { consumed: { by: g, more: 20 } }
  - freezeCopier: exact
  - wait: 3s
  - thawCopier: exact
  - wait: { consumed: { by: g, more: 20 } }
`;

test.each([
  ['the ISR is below its minimum', ofAcksOne(3, 'stop', 'start'), 2500],
  // The high watermark advances again when the follower is removed from the ISR.
  ['a follower is frozen', ofAcksOne(2, 'freeze', 'resume'), 500],
  ['a transaction is open', ofOpenTransaction, 2500],
])('a group is stalled while %s', { timeout: 120_000 }, async (_, body, stallMs) => {
  const plan = planDrill(
    `name: held-back\ntitle: Held back${body}expect: { readsUnavailableMs: 0 }\n`,
    'held-back.yaml',
  );
  const directory = createTemporaryDirectory();
  const dataDir = join(directory.path, 'data');
  const run = await runDrillOnFreshCluster({ plan, seed: 1, dataDir, brokerScript }).finally(directory.remove);
  const verdict = run.verdict ?? expect.fail('the run has no verdict');
  expect(verdict.failure).toBeNull();
  expect(verdict.measures['readsUnavailableMs']).toBeGreaterThanOrEqual(stallMs);
  const { sentence, unmet } = buildDrillResultHeadline(verdict);
  expect(sentence).toMatch(/group “g” was paused/i);
  expect(unmet).toEqual([expect.stringMatching(/reads paused: .*expected 0/)]);
});
