import { expect, test } from 'vitest';
import type { RecordView } from '../../../main/contract/endpoints/records.ts';
import {
  keepNewest,
  listLeftOutPartitions,
  orderByWrite,
  readNewestRecords,
  type NewestRecordsQuery,
  type NewestRecordsState,
} from './newest-records.ts';

/**
 * Runs `readNewestRecords` on a fake partition that ends at offset `end` and has records only at the offsets in
 * `left`.
 */
async function readNewest(
  end: number,
  left: readonly number[],
  { count = 3, backMax = Infinity, offsetsPerRead = Infinity } = {},
  known: NewestRecordsState | null = null,
) {
  const requestedDepths: number[] = [];
  const states: NewestRecordsState[] = [];
  const positionsAt = (offset: number) => [{ partition: 0, offset }];
  const query = {
    count,
    backMax,
    positions: (depth: number) => {
      requestedDepths.push(depth);
      const bounds = [{ partition: 0, logStartOffset: 0, endOffset: end }];
      return Promise.resolve({ positions: positionsAt(Math.max(0, end - depth)), bounds, unanswered: [] });
    },
    read: (positions: readonly { offset: number }[], until: readonly { offset: number }[]) => {
      const [from = 0, limit = 0] = [positions[0]?.offset, until[0]?.offset];
      const to = Math.min(limit, from + offsetsPerRead);
      const messages = left
        .filter((offset) => offset >= from && offset < to)
        .map((offset) => ({ partition: 0, offset, timestamp: offset }) as RecordView);
      const figures = { bounds: [], scanned: messages.length, scannedBytes: 0, failed: 0, undecoded: [], problems: [] };
      return Promise.resolve({
        ...figures,
        messages,
        positions: positionsAt(to),
        atEnd: to === limit,
        gaps: [],
        throttledMs: 0,
      });
    },
  };
  for await (const state of readNewestRecords(query, known)) states.push(state);
  const last = states.at(-1);
  return {
    last,
    states,
    asked: requestedDepths,
    shown: last?.messages.map(({ offset }) => offset),
    older: last?.older,
    from: last?.started[0]?.offset,
  };
}

test('reads a compacted topic backwards until it has enough messages, without rereading offsets', async () => {
  expect(await readNewest(1000, [10, 20, 30, 999])).toMatchObject({
    asked: [3, 24, 192, 1536],
    shown: [20, 30, 999],
    older: 1,
    from: 0,
  });
  expect(await readNewest(1000, [10])).toMatchObject({ shown: [10], older: 0, from: 0 });
});

test('stops at the search limit and reports the first offset it read', async () => {
  expect(await readNewest(1000, [10], { backMax: 100 })).toMatchObject({ asked: [3, 24, 100], shown: [], from: 900 });
  expect(await readNewest(1000, [990, 995, 996, 997, 998, 999])).toMatchObject({ shown: [997, 998, 999], from: 997 });
});

test('extending a search adds to the earlier results without rereading offsets', async () => {
  const left = [10, 300, 950, 960];
  const first = await readNewest(1000, left, { count: 10, backMax: 100 });
  expect(first).toMatchObject({ shown: [950, 960], from: 900 });
  const further = await readNewest(1000, left, { count: 10, backMax: 1000 }, first.last);
  expect(further).toMatchObject({ asked: [800, 1000], shown: [10, 300, 950, 960], from: 0 });
  expect(further.last?.scanned).toBe(4);
});

test('a continued search reports isDone only after reading its whole range', async () => {
  const first = await readNewest(1000, [300], { backMax: 100 });
  const { states } = await readNewest(1000, [300], { backMax: 800, offsetsPerRead: 400 }, first.last);
  expect(states.map(({ isDone }) => isDone)).toEqual([false, true]);
});

test('a search whose read makes no progress ends as stuck', async () => {
  const { last } = await readNewest(1000, [999], { offsetsPerRead: 0 });
  expect(last).toMatchObject({ isDone: true, isStuck: true });
});

test('a partition that cannot be read does not end the search of the other partitions', async () => {
  const problem = { partition: 1, message: 'a batch is corrupt' };
  const match = { partition: 0, offset: 10, timestamp: 10 } as RecordView;
  const bounds = [0, 1].map((partition) => ({ partition, logStartOffset: 0, endOffset: 1000 }));
  const query: NewestRecordsQuery = {
    count: 3,
    backMax: Infinity,
    positions: (depth) => {
      const positions = bounds.map(({ partition }) => ({ partition, offset: Math.max(0, 1000 - depth) }));
      return Promise.resolve({ positions, bounds, unanswered: [] });
    },
    read: (positions, until) => {
      const [from = 0, to = 0] = [positions[0]?.offset, until[0]?.offset];
      const hasFailed = positions.some(({ partition }) => partition === problem.partition);
      const figures = { bounds: [], scanned: 0, scannedBytes: 0, failed: 0, undecoded: [], gaps: [], throttledMs: 0 };
      return Promise.resolve({
        ...figures,
        messages: from <= match.offset && match.offset < to ? [match] : [],
        positions: positions.map((one) => (one.partition === 0 ? { partition: 0, offset: to } : one)),
        problems: hasFailed ? [problem] : [],
        atEnd: !hasFailed,
      });
    },
  };
  const states: NewestRecordsState[] = [];
  for await (const state of readNewestRecords(query)) states.push(state);
  expect(states.at(-1)).toMatchObject({
    messages: [match],
    started: [
      { partition: 0, offset: 0 },
      { partition: 1, offset: 1000 },
    ],
    problems: [problem],
    isDone: true,
    isStuck: true,
  });
});

test('a record with an old or a future timestamp keeps its place in its partition', () => {
  const nowMs = 10_000_000;
  const timestamps = [
    [100, 300, 5, 6],
    [90, 99 * nowMs, 200, 400],
  ];
  const records = timestamps.flatMap((own, partition) =>
    own.map((timestamp, offset) => ({ partition, offset, timestamp }) as RecordView),
  );
  const ordered = orderByWrite(records.toReversed(), nowMs).map(({ partition, offset }) => `${partition}-${offset}`);
  expect(ordered).toEqual(['1-0', '1-1', '0-0', '1-2', '0-1', '0-2', '0-3', '1-3']);
});

test('the last records of every partition are kept, although they have older timestamps than all others', () => {
  const listOf = (partition: number, length: number, timestamp: number) =>
    Array.from({ length }, (_, offset) => ({ partition, offset, timestamp }) as RecordView);
  const ordered = orderByWrite([...listOf(0, 250, 9000), ...listOf(1, 3, 1000), ...listOf(2, 30, 1000)]);
  const counts = Map.groupBy(keepNewest(ordered, 200), ({ partition }) => partition);
  expect([0, 1, 2].map((partition) => counts.get(partition)?.length)).toEqual([187, 3, 10]);
  const bounds = [250, 3, 30, 0].map((endOffset, partition) => ({ partition, logStartOffset: 0, endOffset }));
  expect(listLeftOutPartitions(bounds, keepNewest(ordered, 1))).toEqual([1, 2]);
});
