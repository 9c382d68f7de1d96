import { expect, test } from 'vitest';
import type { PartitionView } from '../../contract/views.ts';
import type { EpisodeEvidence, ReaderEvidence } from './episode-evidence.ts';
import { PartitionReads } from './partition-reads.ts';
import { claimReads } from './read-claims.ts';

/** The group has received the first 100 offsets. From 1 s on, one record becomes readable every 100 ms until `untilMs`. */
function waitUntil(untilMs: number): PartitionReads {
  const reads = new PartitionReads('orders-0', { toOffset: 100, lastMs: 0 }, 0);
  for (let nowMs = 0; nowMs <= untilMs; nowMs += 100) {
    const highWatermark = 100 + Math.max(0, (nowMs - 900) / 100);
    reads.observe({ highWatermark, leaderEpoch: 0 } as PartitionView, 100, false, nowMs);
  }
  return reads;
}

const range = (fromOffset: number, toOffset: number, atMs: number) => ({
  fromOffset,
  toOffset,
  firstMs: atMs,
  lastMs: atMs,
});

function claimWait({ waits, repeats }: PartitionReads) {
  const reader = {
    reads: { waits, repeats, received: [], isIncomplete: false },
    isBlocked: false,
    mayMissResponses: false,
  } as unknown as ReaderEvidence;
  const episode = { endMs: 10_000, outages: [], elections: [], failures: [], uncleanElections: 0 };
  return claimReads(reader, { episode, unmeasured: [] } as unknown as EpisodeEvidence)[0];
}

test('a wait begins when a record is readable, and not with the last response', () => {
  const reads = waitUntil(4000);
  reads.add(range(100, 131, 4000), 0, false);
  expect(reads.waits).toMatchObject([{ fromMs: 1000, toMs: 4000, proven: { fromMs: 1000, toMs: 4000 } }]);
  expect(reads.repeats).toEqual([]);
});

test('the response of a broker that was frozen ends a wait if the group continues after it', () => {
  const reads = waitUntil(12_000);
  reads.add(range(100, 211, 12_000), 0, true);
  reads.add(range(211, 212, 12_400), 0, false);
  expect(reads.waits).toMatchObject([{ fromMs: 1000, toMs: 12_000, proven: { fromMs: 1000, toMs: 12_000 } }]);
  expect(reads.received.at(-1)).toMatchObject({ least: 212, most: 212 });
});

test('a response that the group may have missed is neither a certain read nor a certain repeat', () => {
  const reads = waitUntil(4000);
  reads.add(range(100, 111, 2000), 0, true);
  reads.add(range(100, 131, 4000), 0, false);
  expect(reads.waits).toMatchObject([{ fromMs: 1000, toMs: 4000, proven: { fromMs: 1000, toMs: 2000 } }]);
  expect(reads.repeats).toMatchObject([{ least: 0, most: 11 }]);
});

test('counts the offsets that were received before', () => {
  const reads = waitUntil(0);
  reads.add(range(83, 105, 500), 0, false);
  expect(reads.repeats).toMatchObject([{ least: 17, most: 17 }]);
});

test('a wait may continue while the group takes one record from each response and fetches the rest again', () => {
  const reads = waitUntil(4000);
  for (const index of [0, 1, 2]) reads.add(range(100 + index, 131, 4000 + 3000 * index), 0, false);
  expect(reads.waits.at(0)).toMatchObject({ proven: { fromMs: 1000, toMs: 4000 } });
  expect(reads.waits.at(-1)).toMatchObject({ fromMs: 1000, toMs: 10_000, proven: null, isRepeated: true });
  expect(claimWait(reads)).toMatchObject({ bounds: { least: 3000, most: null }, coverage: 'sentAgain' });
});

test('a response with only earlier records does not end the wait of the later ones', () => {
  const reads = waitUntil(4000);
  reads.add(range(80, 90, 4000), 0, false);
  reads.add(range(90, 131, 6000), 0, false);
  expect(reads.waits).toContainEqual(expect.objectContaining({ fromMs: 1000, toMs: 6000 }));
});

test('a record that is sent again may have waited since its first response, which the client may have discarded', () => {
  const reads = new PartitionReads('orders-0', { toOffset: 100, lastMs: 0 }, 0);
  reads.add(range(100, 101, 700), 0, false);
  reads.add(range(100, 101, 2700), 0, false);
  expect(reads.waits).toMatchObject([{ fromMs: 700, toMs: 2700, proven: null }]);
});

test('only the longest unbroken part is certain if a group receives records, stalls and fetches them again', () => {
  const reads = waitUntil(6000);
  reads.add(range(100, 151, 6000), 0, false);
  reads.observe({ highWatermark: 152, leaderEpoch: 0 } as PartitionView, 100, false, 6200);
  reads.add(range(100, 280, 19_200), 0, false);
  expect(claimWait(reads)).toMatchObject({ bounds: { least: 13_000, most: 18_200 }, coverage: 'complete' });
});

test('a second return to the same commit is no sign that the group discarded records', () => {
  const reads = waitUntil(6000);
  for (const [index, atMs] of [6000, 12_000, 20_000].entries()) {
    reads.add(range(100, 151 + index, atMs), 0, false);
    reads.observe({ highWatermark: 152 + index, leaderEpoch: 0 } as PartitionView, 100, false, atMs + 200);
  }
  expect(claimWait(reads)?.bounds).toEqual({ least: 7800, most: 19_000 });
});

test('a wait is certain until the last response if the group was seen to discard the earlier ones', () => {
  const reads = new PartitionReads('payments-2', { toOffset: 35, lastMs: 0 }, 0);
  // KafkaJS handles one record of each response while its coordinator is down, and later rejoins at its commit.
  const responses = [
    [1440, 35, 40],
    [1800, 36, 42],
    [3400, 37, 46],
    [9000, 40, 65],
    [31_500, 35, 140],
  ] as const;
  for (const [atMs, fromOffset, toOffset] of responses) {
    reads.observe({ highWatermark: toOffset, leaderEpoch: 0 } as PartitionView, 35, false, atMs - 300);
    reads.add({ fromOffset, toOffset, firstMs: atMs, lastMs: atMs }, 0, false);
  }
  expect(reads.waits.filter(({ isRepeated }) => isRepeated)).toEqual([]);
  // The records up to offset 40 may have been handled, and the next one was readable at 1,500 ms.
  expect(claimWait(reads)?.bounds).toEqual({ least: 30_000, most: 30_360 });
});

test('a group that fetches waiting records again has not recovered until it reads on', () => {
  const reads = waitUntil(4000);
  reads.add(range(100, 131, 4000), 0, false);
  expect(reads.isRelapsing(2000, 4100)).toBe(false);
  reads.add(range(101, 131, 7000), 0, false);
  reads.observe({ highWatermark: 140, leaderEpoch: 0 } as PartitionView, 100, false, 7100);
  expect(reads.isRelapsing(2000, 20_000)).toBe(true);
  reads.add(range(100, 140, 31_000), 0, false);
  reads.add(range(140, 141, 33_000), 0, false);
  expect(reads.isRelapsing(2000, 33_000)).toBe(false);
});

test('a response that may have gone to another reader leaves a later wait proven', () => {
  const reads = waitUntil(4000);
  reads.addPossible(2000);
  reads.add(range(100, 131, 4000), 0, false);
  reads.observe({ highWatermark: 140, leaderEpoch: 0 } as PartitionView, 100, false, 5000);
  reads.add(range(131, 140, 68_000), 0, false);
  expect(reads.waits.map(({ proven }) => proven)).toEqual([
    { fromMs: 1000, toMs: 2000 },
    { fromMs: 5000, toMs: 68_000 },
  ]);
});
