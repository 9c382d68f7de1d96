import { expect, test } from 'vitest';
import { countRepeatedResults } from './repeated-results.ts';
import { ResultMatcher } from './result-matcher.ts';

const periods = [
  { failure: 0, fromMs: 20_000, untilMs: 30_000 },
  { failure: 1, fromMs: 40_000, untilMs: 50_000 },
];

/** The service writes one invoice for every second input, and then the `further` results. */
function count(further: [topic: string, key: string, atMs: number][], repeatedInputs: string[] = []) {
  const matcher = new ResultMatcher();
  const keys = Array.from({ length: 60 }, (_, index) => `order-${index}`);
  for (const [offset, key] of [...keys, ...repeatedInputs].entries())
    matcher.addInput({ topic: 'orders', partition: 0, offset, key, writtenMs: offset * 1000, status: 'committed' });
  for (const [index, key] of keys.entries())
    if (index % 2 === 0) matcher.addResult('invoices', [key, `{"order":"${key}"}`], index * 1000);
  for (const [topic, key, atMs] of further) matcher.addResult(topic, [key], atMs);
  return countRepeatedResults(matcher.resultTimes, periods);
}

test('a result that is written again counts in the failure in which that happened', () => {
  expect(count([])).toEqual([0, 0]);
  expect(
    count([
      ['invoices', 'order-18', 25_000],
      ['invoices', 'order-18', 45_000],
      ['invoices', 'order-38', 45_000],
    ]),
  ).toEqual([1, 2]);
});

test('a result in another topic, or for a key that several inputs have, is no duplicate', () => {
  expect(
    count(
      [
        ['audit', 'order-18', 25_000],
        ['invoices', 'order-20', 25_000],
      ],
      ['order-20'],
    ),
  ).toEqual([0, 0]);
});

test('a service that also repeats a result outside the failures gets no count', () => {
  expect(
    count([
      ['invoices', 'order-2', 3000],
      ['invoices', 'order-18', 25_000],
    ]),
  ).toBeNull();
});
