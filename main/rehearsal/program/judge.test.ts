import { expect, test } from 'vitest';
import { countOutcomes, meetsGuarantee } from './judge.ts';
import type { InputRecord } from './record-feed.ts';
import type { ProgramResult } from './results.ts';

const fed = (number: number, offset: number | null = number): InputRecord => ({
  id: `r${number}`,
  number,
  topic: 'orders',
  partition: 0,
  sentMs: 1000,
  offset,
});
const copies = (of: Readonly<Record<string, readonly number[]>>): Map<string, readonly ProgramResult[]> =>
  new Map(
    Object.entries(of).map(([id, offsets]) => [
      id,
      offsets.map((offset) => ({
        topic: 'invoices',
        partition: 0,
        offset,
        atMs: 1000 + offset,
        seenMs: 1000 + offset,
        producerId: 1,
      })),
    ]),
  );

test('counts a record without a result as lost, unless it was never acknowledged', () => {
  const counts = countOutcomes([fed(1), fed(2), fed(3, null)], copies({ r1: [10] }), new Map());
  expect(counts).toMatchObject({ records: 3, lost: [{ id: 'r2', copies: 0 }], twice: [], slowestMs: 10 });
  expect(meetsGuarantee('at-least-once', counts)).toBe(false);
  expect(meetsGuarantee('at-most-once', counts)).toBe(true);
});

test('counts a record sent before the trial only if the program processed it again during the trial', () => {
  const before = new Map([
    ['r1', 2],
    ['r2', 1],
    ['r3', 0],
  ]);
  const found = copies({ r1: [1, 2], r2: [3, 9], r4: [5] });
  const counts = countOutcomes([fed(1), fed(2), fed(3), fed(4)], found, before);
  expect(counts).toMatchObject({ records: 1, lost: [], twice: [{ id: 'r2', copies: 2 }] });
  expect(meetsGuarantee('exactly-once', counts)).toBe(false);
  expect(meetsGuarantee('at-least-once', counts)).toBe(true);
});

test('counts results that are out of order within a partition', () => {
  const counts = countOutcomes([fed(1), fed(2), fed(3)], copies({ r1: [7], r2: [5], r3: [6] }), new Map());
  expect(counts.outOfOrder).toBe(2);
});
