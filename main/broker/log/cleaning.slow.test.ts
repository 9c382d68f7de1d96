// Compaction of a whole log on a simulated disk.

import { describe, expect, test } from 'vitest';
import { toLeaderEpoch } from '../../core/ids.ts';
import { buildEndTransactionMarker } from '../../wire/records/control-records.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { PooledFile } from './file-pool.ts';
import {
  append,
  batchOf,
  createManualClock,
  createTestLogResources,
  openTestLog,
  readLogContents,
  buildTestRecord,
  testStartTimeMs,
  type ManualClock,
} from './log.test-kit.ts';
import { OffsetIndex } from './offset-index.ts';
import type { PartitionLog } from './partition-log.ts';

const settings = {
  'cleanup.policy': 'compact',
  'internal.segment.bytes': '700',
  'index.interval.bytes': '100',
  'delete.retention.ms': '1000',
};

type Value = { readonly offset: number; readonly key: string; readonly value: string | null };

function newDisk(): Disk {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  disk.makeDirectory('/data');
  return disk;
}

function open(disk: Disk, clock: ManualClock = createManualClock(), tailCacheBytesMax = 0): PartitionLog {
  return openTestLog({ disk, clock, settings, tailCacheBytesMax });
}

/** Reads all data records as a read_committed consumer would. */
function values(log: PartitionLog): Value[] {
  const found: Value[] = [];
  for (let offset: number = log.logStartOffset; ;) {
    const { records, abortedTransactions } = log.read(offset, 300, 'last-stable', true);
    if (records.length === 0) return found;
    for (const batch of records.flatMap((chunk) => [...iterateBatches(chunk)])) {
      offset = batch.nextOffset;
      const isAborted = abortedTransactions?.some(
        (aborted) =>
          batch.isTransactional &&
          aborted.producerId === batch.producerId &&
          aborted.firstOffset <= batch.baseOffset &&
          batch.baseOffset <= aborted.lastOffset,
      );
      if (batch.isControl || isAborted === true) continue;
      for (const each of readBatchRecords(batch)) {
        found.push({ offset: each.offset, key: each.key?.toString() ?? '', value: each.value?.toString() ?? null });
      }
    }
  }
}

function latestPerKey(all: readonly Value[]): Value[] {
  const byKey = new Map(all.map((each) => [each.key, each]));
  return [...byKey.values()].sort((a, b) => a.offset - b.offset);
}

function fill(log: PartitionLog, batches: number, seed: number): void {
  const random = seededRandom(seed);
  const open = new Map<number, number>();
  for (let index = 0; index < batches; index++) {
    const producerId = random.below(3);
    const isTransactional = producerId > 0;
    const records = Array.from({ length: 1 + random.below(4) }, (_, position) => {
      const key = `k${random.below(12)}`;
      if (random.below(6) === 0) return { key: Buffer.from(key), value: null, timestamp: testStartTimeMs + index };
      return buildTestRecord(`${index}.${position}`.padEnd(random.below(30), '-'), testStartTimeMs + index, key);
    });
    const sequence = open.get(producerId) ?? 0;
    const compression = random.below(3) === 0 ? 'gzip' : 'none';
    append(log, records, { compression, producerId, producerEpoch: 0, baseSequence: sequence, isTransactional });
    open.set(producerId, sequence + records.length);
    if (isTransactional && random.below(3) === 0)
      endTransaction(log, producerId, random.below(2) === 0 ? 'ABORT' : 'COMMIT');
  }
  endTransaction(log, 1, 'COMMIT');
  endTransaction(log, 2, 'ABORT');
  log.roll();
}

function endTransaction(log: PartitionLog, producerId: number, type: 'ABORT' | 'COMMIT'): void {
  const marker = buildEndTransactionMarker({
    baseOffset: 0,
    partitionLeaderEpoch: 0,
    producerId,
    producerEpoch: 0,
    timestampMs: testStartTimeMs,
    type,
    coordinatorEpoch: 1,
  });
  log.appendAsLeader(Buffer.from(marker), { leaderEpoch: toLeaderEpoch(0), origin: 'coordinator' });
  log.updateHighWatermark(log.logEndOffset);
}

function cleanAll(log: PartitionLog, nowMs: number, cleanedTo: number | null = null): number | null {
  const range = log.cleaningRange(cleanedTo, nowMs);
  if (range === null) return cleanedTo;
  const steps = log.clean(range, nowMs);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

describe.each(Array.from({ length: 12 }, (_, seed) => seed))('compaction with seed %i', (seed) => {
  test('keeps the latest value of each key at its offset and removes aborted and superseded records', () => {
    const disk = newDisk();
    const log = open(disk);
    fill(log, 80, seed);
    const before = values(log);
    const { logEndOffset, sizeBytes } = log;
    expect(cleanAll(log, testStartTimeMs)).toBe(logEndOffset);
    const after = values(log);
    expect(after).toEqual(latestPerKey(before));
    expect(log.sizeBytes).toBeLessThan(sizeBytes / 2);
    log.close();
    const reopened = open(disk);
    reopened.updateHighWatermark(reopened.logEndOffset);
    expect(reopened.logEndOffset).toBe(logEndOffset);
    expect(values(reopened)).toEqual(after);
  });

  test('does not serve superseded or aborted records from the tail cache after compaction', () => {
    const log = open(newDisk(), createManualClock(), 1_000_000);
    fill(log, 80, seed);
    const before = values(log);
    cleanAll(log, testStartTimeMs);
    append(log, [buildTestRecord('after', testStartTimeMs, 'new')]);
    log.updateHighWatermark(log.logEndOffset);
    const [last, ...others] = values(log).reverse();
    expect(last?.value).toBe('after');
    expect(others.reverse()).toEqual(latestPerKey(before));
  });

  test('loses no records when the power fails at any step of a compaction', async () => {
    for (let stopAfter = 0; ; stopAfter++) {
      const world = new SimulatedWorld({ seed });
      let { disk } = world.runtimeFor(1);
      disk.makeDirectory('/data');
      disk.syncDirectory('/');
      const log = open(disk);
      fill(log, 40, seed);
      log.flush();
      const before = values(log);
      const range = log.cleaningRange(null, testStartTimeMs);
      if (range === null) throw new Error('there is nothing to clean');
      const steps = log.clean(range, testStartTimeMs);
      let isDone = false;
      for (let count = 0; count < stopAfter && !isDone; count++) {
        const step = steps.next();
        isDone = step.done === true;
        // A compaction step may start a disk sync. Wait for the sync unless this is the last step before the crash, so
        // that the crash interrupts that step's sync.
        if (step.value instanceof Promise && count + 1 < stopAfter) await world.settle(step.value);
      }
      log.abandon();
      world.crash(1);
      disk = world.runtimeFor(1).disk;
      const reopened = openTestLog({ disk, settings, hadCleanShutdown: false, recoveryPoint: 0 });
      reopened.updateHighWatermark(reopened.logEndOffset);
      expect(reopened.logEndOffset).toBe(log.logEndOffset);
      expect(latestPerKey(values(reopened))).toEqual(latestPerKey(before));
      if (isDone) break;
    }
  });
});

test('a tombstone is kept for delete.retention.ms after it is first compacted, and then removed', () => {
  const clock = createManualClock();
  const log = open(newDisk(), clock);
  append(log, [buildTestRecord('old', testStartTimeMs, 'a')]);
  append(log, [
    { key: Buffer.from('a'), value: null, timestamp: testStartTimeMs },
    buildTestRecord('b', testStartTimeMs, 'b'),
  ]);
  log.roll();
  const cleanedTo = cleanAll(log, testStartTimeMs);
  expect(values(log)).toEqual([
    { offset: 1, key: 'a', value: null },
    { offset: 2, key: 'b', value: 'b' },
  ]);
  append(log, [buildTestRecord('more', testStartTimeMs, 'c')]);
  log.roll();
  const secondCleanedTo = cleanAll(log, testStartTimeMs + 999, cleanedTo);
  expect(values(log).map((each) => each.key)).toEqual(['a', 'b', 'c']);
  append(log, [buildTestRecord('even more', testStartTimeMs, 'd')]);
  log.roll();
  cleanAll(log, testStartTimeMs + 1000, secondCleanedTo);
  expect(values(log).map((each) => each.key)).toEqual(['b', 'c', 'd']);
});

test("a producer's last batch is kept as an empty batch, which preserves its sequence number", () => {
  const disk = newDisk();
  const log = open(disk);
  append(log, [buildTestRecord('1', testStartTimeMs, 'a')], { producerId: 7, producerEpoch: 0, baseSequence: 0 });
  append(log, [buildTestRecord('2', testStartTimeMs, 'a')]);
  log.roll();
  cleanAll(log, testStartTimeMs);
  expect(values(log)).toEqual([{ offset: 1, key: 'a', value: '2' }]);
  const batches = log.read(0, 1000, 'log-end', true).records.flatMap((chunk) => [...iterateBatches(chunk)]);
  expect(batches.map((batch) => [batch.producerId, batch.recordCount])).toEqual([
    [7, 0],
    [-1, 1],
  ]);
});

test('does not compact the active segment or records above the last stable offset', () => {
  const log = open(newDisk());
  append(log, [buildTestRecord('1', testStartTimeMs, 'a')]);
  append(log, [buildTestRecord('2', testStartTimeMs, 'a')]);
  expect(log.cleaningRange(null, testStartTimeMs)).toBe(null);
  log.roll();
  append(log, [buildTestRecord('3', testStartTimeMs, 'a')], {
    producerId: 1,
    producerEpoch: 0,
    baseSequence: 0,
    isTransactional: true,
  });
  log.roll();
  expect(log.cleaningRange(null, testStartTimeMs)).toMatchObject({ firstUncleanableOffset: 2, dirtyRatio: 1 });
  expect(cleanAll(log, testStartTimeMs)).toBe(2);
});

test('truncating the log abandons a compaction in progress', () => {
  const log = open(newDisk());
  fill(log, 40, 3);
  const range = log.cleaningRange(null, testStartTimeMs);
  if (range === null) throw new Error('there is nothing to clean');
  const steps = log.clean(range, testStartTimeMs);
  steps.next();
  log.truncateTo(5);
  const rest = values(log);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  expect(step.value).toBe(null);
  expect(values(log)).toEqual(rest);
});

test('a compacted log rejects a record without a key', () => {
  const log = open(newDisk());
  expect(() => log.appendAsLeader(batchOf(['no key']), { leaderEpoch: toLeaderEpoch(0), origin: 'client' })).toThrow(
    /key/,
  );
});

describe('a segment that needs more index entries than segment.index.bytes allows', () => {
  const everyBatchIndexed = { 'cleanup.policy': 'compact', 'index.interval.bytes': '0' };
  const smallIndex = { ...everyBatchIndexed, 'segment.index.bytes': '48' };
  const batchCount = 40;

  function writeWithLargeIndex(disk: Disk): PartitionLog {
    const log = openTestLog({ disk, settings: everyBatchIndexed });
    for (let index = 0; index < batchCount; index++)
      append(log, [buildTestRecord('value', testStartTimeMs + index, `k${index}`)]);
    return log;
  }

  test('is compacted', () => {
    const disk = newDisk();
    const written = writeWithLargeIndex(disk);
    written.roll();
    const before = values(written);
    written.close();
    const log = openTestLog({ disk, settings: smallIndex, recoveryPoint: batchCount });
    log.updateHighWatermark(log.logEndOffset);
    expect(cleanAll(log, testStartTimeMs + batchCount)).toBe(batchCount);
    expect(values(log)).toEqual(before);
  });

  test('is recovered', () => {
    const disk = newDisk();
    writeWithLargeIndex(disk).close();
    const log = openTestLog({ disk, settings: smallIndex, hadCleanShutdown: false });
    expect(readLogContents(log)).toHaveLength(batchCount);
  });

  test('is replicated in one append, and rolls at the next append', () => {
    const leader = writeWithLargeIndex(newDisk());
    const follower = openTestLog({ disk: newDisk(), settings: smallIndex });
    const replicate = () =>
      follower.appendAsFollower(Buffer.concat(leader.read(follower.logEndOffset, 1 << 20, 'log-end', true).records));
    replicate();
    append(leader, [buildTestRecord('value', testStartTimeMs, 'last')]);
    replicate();
    expect(follower.segments.map(({ baseOffset }) => baseOffset)).toEqual([0, batchCount]);
    expect(readLogContents(follower)).toEqual(readLogContents(leader));
  });

  test('keeps index entries beyond the maximum index size after a truncation', () => {
    const { pool } = createTestLogResources({ disk: newDisk() });
    const index = new OffsetIndex(new PooledFile(pool, '/data', '0.index'), 0, 48);
    index.entries.preallocate();
    for (let offset = 1; offset <= batchCount; offset++) index.append(offset, offset * 100);
    index.entries.writePending();
    index.truncateTo(30);
    expect(index.positionBefore(35)).toBe(2900);
  });
});
