// Tests recovery after a process kill without a power loss. Recovery then skips most checksums, and must still reach
// the same state as a full recovery.

import { expect, test } from 'vitest';
import { toLeaderEpoch, toPartitionId, toTopicId } from '../../core/ids.ts';
import { buildEndTransactionMarker } from '../../wire/records/control-records.ts';
import type { Disk, File } from '../../runtime/runtime.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import {
  append,
  buildTestRecord,
  readLogContents,
  createManualClock,
  openTestLog,
  testStartTimeMs,
} from './log.test-kit.ts';
import { logConfigFromSettings } from './log-config.ts';
import { formatLogDirectory, LogDirectory } from './log-directory.ts';
import type { PartitionLog } from './partition-log.ts';

class Killed extends Error {}

/**
 * Wraps a disk so that it throws Killed after `changesMax` modifications. If the failing modification is a write, half
 * of its bytes are written.
 */
function crashingDisk(disk: Disk, changesMax: number): Disk {
  let changes = 0;
  const change = (partly?: () => void): void => {
    if (changes++ < changesMax) return;
    if (changes === changesMax + 1) partly?.();
    throw new Killed();
  };
  const dying = (file: File): File => ({
    ...file,
    write: (source, position) => {
      change(() => file.write(source.subarray(0, source.length >> 1), position));
      file.write(source, position);
    },
    truncate: (length) => {
      change();
      file.truncate(length);
    },
  });
  return new Proxy(disk, {
    get: (target, name: keyof Disk) => {
      if (name === 'open') return (...args: Parameters<Disk['open']>) => dying(target.open(...args));
      if (
        name === 'lacksSparseFiles' ||
        name === 'hasInexactFreeSpace' ||
        name === 'link' ||
        name === 'allocatedBytes' ||
        name === 'isSameDirectory'
      )
        return Reflect.get(target, name) as unknown;
      const method = target[name].bind(target) as (...args: unknown[]) => unknown;
      return (...args: unknown[]) => {
        if (name === 'remove' || name === 'rename') change();
        return method(...args);
      };
    },
  });
}

/**
 * Seeds below 60 use large segments, to test that recovery verifies checksums only at the end of a large segment. The
 * other seeds use small segments, to test that recovery skips rolled segments.
 */
const settingsOf = (seed: number) => ({
  'internal.segment.bytes': seed < 60 ? '150000' : '30000',
  'index.interval.bytes': '2000',
});

/**
 * Runs a seeded workload until the simulated process kill. Returns the records that were acknowledged and not truncated
 * later.
 */
function runWorkload(disk: Disk, seed: number): string[] {
  const random = seededRandom(seed, 'work');
  const acknowledged: string[] = [];
  const log = openTestLog({ disk, settings: settingsOf(seed) });
  const sequences = new Map<number, number>();
  let epoch = 0;
  let firstProducerId = 0;
  try {
    for (let step = 0; step < 60; step++) {
      const roll = random.below(14);
      // Flush occasionally, so that leader-epoch-checkpoint is written. In a real broker, a timer triggers that write.
      if (step % 7 === seed % 7) log.flush();
      if (roll === 0) log.assignEpoch(toLeaderEpoch(++epoch), log.logEndOffset);
      else if (roll === 1 && log.logEndOffset > 0) {
        // Each batch holds one record, so every offset is a batch boundary.
        const cut = Math.max(0, log.logEndOffset - random.below(6));
        acknowledged.length = Math.min(acknowledged.length, cut);
        log.truncateTo(cut);
        sequences.clear();
        firstProducerId += 3;
        epoch++;
      } else if (roll < 5) {
        const producerId = firstProducerId + 1 + random.below(2);
        const marker = buildEndTransactionMarker({
          baseOffset: 0,
          partitionLeaderEpoch: epoch,
          producerId,
          producerEpoch: 0,
          timestampMs: testStartTimeMs,
          type: random.below(2) === 0 ? 'ABORT' : 'COMMIT',
          coordinatorEpoch: 1,
        });
        log.appendAsLeader(Buffer.from(marker), { leaderEpoch: toLeaderEpoch(epoch), origin: 'coordinator' });
        acknowledged.push('marker');
      } else {
        const producerId = firstProducerId + random.below(3);
        const baseSequence = sequences.get(producerId) ?? 0;
        const isTransactional = producerId > firstProducerId;
        const options = { producerId, producerEpoch: 0, baseSequence, isTransactional };
        const value = `${step}`.padEnd(10 + random.below(12_000), '.');
        const { firstOffset } = append(log, [value], options, epoch);
        sequences.set(producerId, baseSequence + 1);
        acknowledged.push(`${firstOffset}:${value}`);
      }
    }
  } catch (error) {
    if (!(error instanceof Killed)) throw error;
  }
  return acknowledged;
}

/**
 * Starts a full recovery, which rebuilds every index. Kills it after a random number of disk modifications, unless it
 * finishes first.
 */
function killInRecovery(disk: Disk, seed: number): void {
  const dying = crashingDisk(disk, seededRandom(seed, 'second kill').below(30));
  try {
    openTestLog({ disk: dying, settings: settingsOf(seed), hadCleanShutdown: false }).abandon();
  } catch (error) {
    if (!(error instanceof Killed)) throw error;
  }
}

function stateOf(log: PartitionLog): unknown {
  return {
    end: log.logEndOffset,
    records: readLogContents(log),
    epochs: log.epochEntries,
    aborted: log.abortedTransactions(0, log.logEndOffset),
    producers: log.activeProducers().sort((a, b) => a.producerId - b.producerId),
    times: log.segments.map(({ baseOffset, largestTimestamp }) => [baseOffset, largestTimestamp]),
    byTime: log.offsetForTimestamp(testStartTimeMs),
  };
}

test.each(Array.from({ length: 150 }, (_, seed) => seed))(
  'seed %i: fast recovery after a kill keeps every acknowledged record and matches full recovery',
  (seed) => {
    const settings = settingsOf(seed);
    const changesMax = 10 + seededRandom(seed, 'kill').below(190);
    const [opened, checked] = [true, false].map((hasKeptPower) => {
      const { disk } = new SimulatedWorld({ seed }).runtimeFor(1);
      disk.makeDirectory('/data');
      const acknowledged = runWorkload(crashingDisk(disk, changesMax), seed);
      if (seed % 3 === 0) killInRecovery(disk, seed);
      const log = openTestLog({ disk, settings, hadCleanShutdown: false, hasKeptPower });
      const found = readLogContents(log);
      for (const line of acknowledged) if (line !== 'marker') expect(found).toContain(line);
      const states = [stateOf(log)];
      append(log, ['on']);
      states.push(stateOf(log));
      log.close();
      states.push(stateOf(openTestLog({ disk, settings, tailCacheBytesMax: 0 })));
      return states;
    });
    expect(opened).toEqual(checked);
  },
);

const rebuildSettings = { 'internal.segment.bytes': '2000', 'index.interval.bytes': '100' };
const firstOffsetIndex = '/data/t-0/00000000000000000000.index';

/** Writes several segments of aborted transactions with increasing timestamps, and closes the log. */
function writeAbortedTransactions(disk: Disk): number {
  const log = openTestLog({ disk, settings: rebuildSettings });
  for (let producerId = 0; producerId < 30; producerId++) {
    const producer = { producerId, producerEpoch: 0 };
    const timestampMs = testStartTimeMs + producerId;
    append(log, [buildTestRecord('v', timestampMs)], { ...producer, baseSequence: 0, isTransactional: true });
    const marker = buildEndTransactionMarker({
      ...producer,
      baseOffset: 0,
      partitionLeaderEpoch: 0,
      timestampMs,
      type: 'ABORT',
      coordinatorEpoch: 1,
    });
    log.appendAsLeader(Buffer.from(marker), { leaderEpoch: toLeaderEpoch(0), origin: 'coordinator' });
  }
  log.close();
  return log.logEndOffset;
}

function corruptOffsetIndex(disk: Disk): void {
  const bytes = Buffer.from(disk.readFile(firstOffsetIndex));
  for (let at = 4; at < bytes.length; at += 8) bytes.writeInt32BE(1, at);
  disk.writeFileAtomic(firstOffsetIndex, bytes);
}

test.each([
  ['missing', (disk: Disk) => disk.remove(firstOffsetIndex)],
  ['corrupted', corruptOffsetIndex],
])('a kill while a %s index of a synced segment is rebuilt leaves no partial indexes in use', (_, damage) => {
  for (let changesMax = 0, wasKilled = true; wasKilled; changesMax++) {
    const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
    disk.makeDirectory('/data');
    const options = { disk, settings: rebuildSettings, recoveryPoint: writeAbortedTransactions(disk) };
    const intact = openTestLog(options);
    const expected = stateOf(intact);
    intact.close();
    damage(disk);
    try {
      readLogContents(openTestLog({ ...options, disk: crashingDisk(disk, changesMax) }), 10);
      wasKilled = false;
      expect(changesMax).toBeGreaterThan(3);
    } catch (error) {
      if (!(error instanceof Killed)) throw error;
    }
    const log = openTestLog({ ...options, hadCleanShutdown: false, hasKeptPower: true });
    expect(stateOf(log), `killed after ${changesMax} changes`).toEqual(expected);
    expect(disk.list('/data/t-0').filter((name) => name.endsWith('.deleted'))).toEqual([]);
  }
});

test('an index rebuild truncates a synced segment at a corrupted batch and reports the offset', () => {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  disk.makeDirectory('/data');
  const recoveryPoint = writeAbortedTransactions(disk);
  const firstSegment = firstOffsetIndex.replace('.index', '.log');
  const bytes = Buffer.from(disk.readFile(firstSegment));
  bytes.fill(0xff, 500, 600);
  disk.writeFileAtomic(firstSegment, bytes);
  disk.remove(firstOffsetIndex);
  const reported: unknown[] = [];
  const journal = { record: (entry: unknown) => `broker-1:${reported.push(entry)}` as const };
  const log = openTestLog({ disk, settings: rebuildSettings, recoveryPoint, journal });
  expect(log.logEndOffset).toBe(recoveryPoint);
  expect(reported).toMatchObject([{ detail: expect.stringMatching(/was damaged: truncated .* at offset 6$/) }]);
});

const topicId = toTopicId('CCCCCCCCCCCCCCCCCCCCCC');

/**
 * Formats a log directory. Returns a function that opens it, and one that reports the bytes read since the last open.
 */
function countedDirectory(settings: Record<string, string> = {}) {
  const world = new SimulatedWorld({ seed: 1 });
  const identity = { clusterId: 'a-cluster-of-tests-xyz', nodeId: 3, directoryId: 'DDDDDDDDDDDDDDDDDDDDDD' };
  formatLogDirectory({ disk: world.runtimeFor(3).disk, path: '/n', ...identity });
  let readBytes = 0;
  const open = (): LogDirectory => {
    readBytes = 0;
    const { disk } = world.runtimeFor(3);
    const openFile = disk.open.bind(disk);
    disk.open = (path, mode) => {
      const file = openFile(path, mode);
      const read = (...args: Parameters<File['read']>): number => {
        const count = file.read(...args);
        readBytes += count;
        return count;
      };
      return { ...file, read };
    };
    const configFor = () => logConfigFromSettings({ 'segment.index.bytes': '4096', ...settings });
    const clock = createManualClock();
    return LogDirectory.open({
      disk,
      clock,
      random: seededRandom(1),
      path: '/n',
      nodeId: 3,
      clusterId: null,
      configFor,
    });
  };
  return { world, open, readBytes: () => readBytes };
}

test('recovery reads only a fraction of the log after a kill, but the whole log after a power loss', () => {
  const { world, open, readBytes } = countedDirectory();
  const value = 'v'.repeat(100_000);
  const first = open().createLog('t', toPartitionId(0), topicId);
  for (let count = 0; count < 30; count++) append(first, [value]);

  world.kill(3);
  const second = open().getLog('t', toPartitionId(0));
  expect(second?.logEndOffset).toBe(30);
  expect(readBytes()).toBeLessThan(300_000);
  second?.flush();

  world.crash(3);
  expect(open().getLog('t', toPartitionId(0))?.logEndOffset).toBe(30);
  expect(readBytes()).toBeGreaterThan(3_000_000);
});

test('after a kill, the next flush also syncs the rolled segments that recovery did not read', () => {
  const { world, open, readBytes } = countedDirectory({ 'internal.segment.bytes': '1000000' });
  const first = open().createLog('t', toPartitionId(0), topicId);
  append(first, ['first']);
  first.flush();
  // Delay the sync after each roll, so that it is unfinished at the kill.
  world.disk(3).syncDelayMs = 1000;
  // Use small batches, so that even a scan of the batch headers would read the whole file. A low byte count then proves
  // that recovery skipped the rolled segments.
  for (let count = 0; count < 1000; count++) append(first, ['v'.repeat(3000)]);
  expect(first.segments).toHaveLength(4);

  world.kill(3);
  const second = open().getLog('t', toPartitionId(0));
  expect(readBytes()).toBeLessThan(300_000);
  expect(second?.epochEntries).toEqual([{ epoch: 0, startOffset: 0 }]);
  second?.flush();

  world.crash(3);
  const third = open().getLog('t', toPartitionId(0));
  expect(third && readLogContents(third, 0, 100_000).length).toBe(1001);
});
