import { expect, test } from 'vitest';
import { DrillRun } from '../../../main/drills/running/drill-run.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { createDrillEnvironment } from '../../../main/host/simulation/simulate-drill.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';

test('on the user’s cluster, a fault for one of the drill’s topics strikes that topic under its prefixed name', async () => {
  const source = `
name: case
title: Case
cluster: { brokers: 1 }
topics: { pay: {} }
producers: { shop: { topic: pay, rate: 20 } }
steps:
  - wait: 1s
  - failRequests: { of: leader of pay-0, api: Produce, code: NOT_ENOUGH_REPLICAS, topic: pay }
  - wait: 2s
  - heal: all`;
  const cluster = new SimulatedCluster({ seed: 1, brokers: 1 });
  await cluster.settle(cluster.start());
  const world = createDrillEnvironment(cluster, 'drill-');
  const run = new DrillRun({ plan: planDrill(source, 'case.yaml'), world, runId: 'case', seed: 1 });
  const { verdict } = await cluster.settle(run.run(), Infinity);
  expect(verdict?.passed, verdict?.summary).toBe(true);
  expect(verdict?.measures['writesUnavailableMs']).toBeGreaterThan(1500);
});
