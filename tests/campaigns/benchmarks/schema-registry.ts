// Measures how much startup time and memory `--schema-registry` adds to `highwater up`, alternating between clusters
// with and without it. See tests/campaigns/figures/other-benchmarks.md.

import { TestCluster } from '../../support/cluster.ts';
import { pause } from './clusters/cluster.ts';
import { median } from './parts/figures.ts';
import { readPssBytes } from './processes.ts';

const rounds = 10;
const settleMs = 1000;

type Cost = { readonly ms: number; readonly megabytes: number };

async function measureStart(...options: string[]): Promise<Cost> {
  const startedMs = performance.now();
  const cluster = await TestCluster.up('--ephemeral', ...options);
  const ms = performance.now() - startedMs;
  await pause(settleMs);
  const { supervisorPid, brokers } = cluster.ready;
  const bytes = readPssBytes([supervisorPid, ...brokers.map(({ pid }) => pid)]);
  await cluster.down();
  return { ms, megabytes: bytes / 1e6 };
}

const withoutRegistry: Cost[] = [];
const withRegistry: Cost[] = [];
for (let round = 0; round < rounds; round++) {
  withoutRegistry.push(await measureStart());
  withRegistry.push(await measureStart('--schema-registry'));
}
for (const [name, unit] of [
  ['ms', 'ms until ready'],
  ['megabytes', 'MB of memory (PSS)'],
] as const) {
  const [plain, registryMedian] = [withoutRegistry, withRegistry].map((costs) =>
    median(costs.map((cost) => cost[name])),
  );
  console.log(`${unit}: ${plain?.toFixed(0)} without, ${registryMedian?.toFixed(0)} with a schema registry`);
}
