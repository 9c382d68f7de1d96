// Tests the verdict of a run that was starved of CPU. A simulation is never starved, so the test supplies the periods.

import { expect, test, vi } from 'vitest';
import { assertDefined } from '../../../main/core/assert.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { briefVerdictText } from '../../../main/drills/report/verdict-text.ts';
import { StarvationMeter } from '../../../main/drills/running/starvation-meter.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';

const source = `name: starved
title: Starved
topics: { orders: { replicationFactor: 1 } }
producers: { shop: { topic: orders, rate: 20 } }
steps:
  - wait: { acknowledged: { by: shop, more: 5 } }
  - delay: { of: leader of orders-0, from: clients, by: 400ms }
  - wait: 3s`;

async function describeRun(isStarved: boolean): Promise<string> {
  const periods = vi.spyOn(StarvationMeter.prototype, 'periods', 'get');
  try {
    const { verdict } = await simulateDrill({
      plan: planDrill(source, 'starved'),
      seed: 1,
      onStart: (_, cluster) => {
        const fromMs = cluster.createClientRuntime().clock.monotonicMs();
        periods.mockReturnValue(isStarved ? [{ fromMs, toMs: fromMs + 5000 }] : []);
      },
    });
    return briefVerdictText(assertDefined(verdict, 'the verdict'));
  } finally {
    periods.mockRestore();
  }
}

test('a pause in a starved period is not blamed on a fault that was merely active', async () => {
  expect(await describeRun(false)).toContain('Links of broker 1 were slowed down');
  const text = await describeRun(true);
  expect(text).toContain('The run was starved of CPU at the time.');
  expect(text).toContain('This run was starved of CPU for 5.0 s');
  expect(text).not.toMatch(/links of broker 1/i);
});
