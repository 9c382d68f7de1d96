// Checks that the step names of Highwater 0.1 remain valid.
import { expect, test } from 'vitest';
import type { DrillAction } from '../planning/drill-plan.ts';
import { planDrill } from '../planning/plan-drill.ts';

const actionOf = (step: string): DrillAction | undefined =>
  planDrill(
    `name: mine
title: Mine
teaches: Something.
story: Something happens.
topics: { payments: {} }
producers: { checkout: { topic: payments } }
steps: [{ ${step} }]
`,
    'mine.yaml',
  ).steps[0]?.action;

test.each(['pause', 'powerLoss', 'cut', 'error', 'fullDisk', 'skewClock', 'holdMessage'])('%s is no step', (name) => {
  expect(() => actionOf(`${name}: broker 1`)).toThrow(name);
});

test('hold takes no time', () => {
  expect(() => actionOf('hold: 2s')).toThrow('hold');
});

const links = { of: { kind: 'id', id: 1 }, from: [], direction: 'both' };

test.each([
  ['cutOff: { of: broker 1 }', 'cut', {}],
  ['delay: { of: broker 1, by: 150ms, jitter: 20 }', 'delay', { delayMs: 150, jitterMs: 20 }],
  ['loss: { of: broker 1, percent: 5 }', 'loss', { share: 0.05 }],
  ['bandwidth: { of: broker 1, bytesPerSecond: 9000 }', 'bandwidth', { bytesPerSecond: 9000 }],
  ['slowDisk: { of: broker 1, by: 300ms }', 'slow-disk', { syncMs: 300, writeMs: 0 }],
  ['diskFull: broker 1', 'disk-full', { freeBytes: 0 }],
  ['clockSkew: { of: broker 1, by: 60m }', 'clock-skew', { offsetMs: 3_600_000, rate: 1 }],
  [
    'hold: { api: Produce, from: clients, to: broker 1 }',
    'hold',
    { api: 'Produce', clientId: null, message: 'request', forMs: 30_000 },
  ],
])('%s produces a %s fault', (step, fault, amounts) => {
  const from = fault === 'hold' ? ['clients'] : [];
  expect(actionOf(step)).toEqual({ kind: 'fault', fault, ...links, from, amounts });
});
