import { expect, test } from 'vitest';
import { findClientInterruptions, findMainGap, formatInterruptionLabel } from './client-gaps.ts';

test.each([
  [16_000, 'no results 17.0 s'],
  [2000, 'no results 17.0 s on 1 partition'],
])('with a pause of the whole program until %i ms, a longer pause on one partition is labelled "%s"', (toMs, label) => {
  const gaps = [
    { client: 'app', kind: 'results', partition: 'orders-0', fromMs: 1000, toMs: 18_000 },
    { client: 'app', kind: 'results', partition: '', fromMs: 1100, toMs },
  ] as const;
  const interruptions = findClientInterruptions('results', ['app'], { samples: [], gaps });
  expect(interruptions.map((each) => formatInterruptionLabel('results', each))).toEqual([label]);
});

test("a program's label keeps its longest pause when a later pause of one partition lengthens the bar", () => {
  const gaps = [
    { client: 'invoicer', kind: 'results', partition: '', fromMs: 8000, toMs: 23_400 },
    { client: 'invoicer', kind: 'results', partition: 'orders-1', fromMs: 23_300, toMs: 27_000 },
  ] as const;
  const interruptions = findClientInterruptions('results', ['invoicer'], { samples: [], gaps });
  expect(interruptions.map((each) => formatInterruptionLabel('results', each))).toEqual([
    'no results 15.4 s at a stretch',
  ]);
});

test('the main gap is on the partition whose leader a step killed, unless another is clearly longer', () => {
  const gapOn = (partition: string, toMs: number) =>
    ({ client: 'shop', kind: 'writes', partition, fromMs: 0, toMs }) as const;
  const kill = {
    index: 0,
    text: '',
    kind: 'fault',
    startMs: 0,
    endMs: 1,
    outcome: 'done',
    detail: '',
    brokerId: 1,
  } as const;
  const steps = [{ ...kill, leadersOf: ['drill-payments-0'] } as const];
  const named = gapOn('drill-payments-0', 1500);
  expect(findMainGap([gapOn('drill-payments-1', 1550), named], steps)).toBe(named);
  expect(findMainGap([gapOn('drill-payments-1', 3000), named], steps)?.partition).toBe('drill-payments-1');
});
