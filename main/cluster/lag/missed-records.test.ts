import { expect, test } from 'vitest';
import type { GroupView } from '../../contract/views.ts';
import type { GroupActivity } from './consumer-evidence.ts';
import { judgeOvertaken, MissedRecordCounter, summarizeMissedRanges, type MissedRange } from './missed-records.ts';

/** `run` is the range that the consumer has fetched without a jump. */
type Reading = {
  readonly committed: number;
  readonly start: number;
  readonly run?: readonly [number, number];
  readonly isStopped?: true;
  readonly isCleaning?: true;
};

function count(readings: readonly Reading[], known: readonly MissedRange[] = []) {
  const counter = new MissedRecordCounter();
  return readings.reduce((ranges, { committed, start, run, isStopped, isCleaning = false }) => {
    const offsets = { committedOffset: committed, logStartOffset: start, logEndOffset: 1000, lag: 1000 - committed };
    const partitions = [{ topic: 'images', partition: 0, memberId: isStopped ? null : 'a', ...offsets }];
    const fetches = run && { run: { startOffset: run[0], offset: run[1], end: null } };
    const activity = fetches && (new Map([['images-0', fetches]]) as unknown as GroupActivity);
    const evidence = { wallMs: 0, activity, lookUp: () => null, isRead: false, isCleaning };
    return counter.observe({ partitions } as unknown as GroupView, ranges, evidence);
  }, known);
}

test.each<[string, number | undefined, readonly Reading[]]>([
  [
    'is overtaken twice, once between two observations',
    90 + 85,
    [
      { committed: 10, start: 0, run: [0, 12] },
      { committed: 10, start: 100, run: [0, 12] },
      { committed: 115, start: 100, run: [100, 117] },
      { committed: 201, start: 200, run: [200, 203] },
    ],
  ],
  [
    'had fetched everything that was deleted',
    undefined,
    [
      { committed: 10, start: 0, run: [0, 50] },
      { committed: 10, start: 100, run: [0, 120] },
      { committed: 130, start: 100, run: [0, 140] },
    ],
  ],
  [
    'commits its way through the deleted records, on brokers that report no fetches',
    undefined,
    [10, 40, 70, 105].map((committed) => ({ committed, start: 100 })),
  ],
  [
    'commits some of the deleted records, and then jumps',
    80,
    [10, 15, 20, 101].map((committed) => ({ committed, start: 100 })),
  ],
  [
    'is moved behind the start again by a late commit after Start clean',
    undefined,
    [
      { committed: 10, start: 100, isCleaning: true },
      { committed: 100, start: 100, isCleaning: true },
      { committed: 12, start: 100 },
      { committed: 101, start: 100 },
    ],
  ],
  ['stays stopped', undefined, [0, 100].map((start) => ({ committed: 10, start, isStopped: true }))],
  [
    'returns after its records have expired',
    90,
    [
      { committed: 10, start: 100, isStopped: true },
      { committed: 150, start: 100, run: [100, 200] },
    ],
  ],
  ['never commits past a final marker', undefined, [0, 1000].map((start) => ({ committed: 999, start }))],
])('counts the missed records of a consumer that %s', (_title, expected, readings) => {
  expect(summarizeMissedRanges(count(readings))?.count).toBe(expected);
});

test('stored ranges are not counted again, and a dismissed count starts from zero', () => {
  const stored = count([{ committed: 10, start: 100 }]);
  expect(count([{ committed: 10, start: 100 }], stored)).toBe(stored);
  const dismissed = stored.map((each) => ({ ...each, from: each.until, count: 0 }));
  expect(summarizeMissedRanges(count([{ committed: 10, start: 130 }], dismissed))?.count).toBe(30);
});

test('a group that was just overtaken is not caught up, unless no record waits', () => {
  const missed = { count: 5, partitions: ['images-0'], isObserved: true, lastWallMs: 0 };
  const judge = (cause: 'keeping-up' | 'all-read', wallMs: number) =>
    judgeOvertaken({ status: 'caught-up', judgment: { coverage: 'complete', cause } }, missed, wallMs).status;
  expect([judge('keeping-up', 1000), judge('all-read', 1000), judge('keeping-up', 600_000)]).toEqual([
    'falling-behind',
    'caught-up',
    'caught-up',
  ]);
});
