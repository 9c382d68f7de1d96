// LogDirectory: identity, locking, clean and unclean shutdowns, deletion and checkpoints.

import { expect, test, vi } from 'vitest';
import { toOffset, toPartitionId, toTopicId } from '../../core/ids.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import {
  append,
  readLogContents,
  createManualClock,
  buildTestRecord,
  testStartTimeMs,
  type ManualClock,
} from './log.test-kit.ts';
import { logConfigFromSettings } from './log-config.ts';
import { formatLogDirectory, LogDirectory, readMetaProperties, type LogDirectoryOptions } from './log-directory.ts';
import { LogDirectoryError } from './log-error.ts';

const topicId = toTopicId('CCCCCCCCCCCCCCCCCCCCCC');
const identity = { clusterId: 'a-cluster-of-tests-xyz', nodeId: 3, directoryId: 'DDDDDDDDDDDDDDDDDDDDDD' };

function newDisk(): Disk {
  return new SimulatedWorld({ seed: 1 }).runtimeFor(3).disk;
}

function format(disk: Disk, clock?: ManualClock): void {
  formatLogDirectory({ disk, path: '/node-3', ...identity, ...(clock === undefined ? {} : { clock }) });
}

function open(disk: Disk, changes: Partial<LogDirectoryOptions> = {}): LogDirectory {
  return LogDirectory.open({
    disk,
    clock: createManualClock(),
    random: seededRandom(1),
    path: '/node-3',
    nodeId: 3,
    clusterId: null,
    configFor: () => logConfigFromSettings({ 'segment.index.bytes': '4096', 'file.delete.delay.ms': '1000' }),
    ...changes,
  });
}

function readText(disk: Disk, name: string): string {
  return Buffer.from(disk.readFile(`/node-3/${name}`)).toString('utf8');
}

test("meta.properties is written and read in Kafka's format", () => {
  const disk = newDisk();
  format(disk, createManualClock(Date.UTC(2026, 10, 22, 14, 52, 44)));
  expect(readText(disk, 'meta.properties')).toBe(
    '#\n#Sun Nov 22 14:52:44 UTC 2026\ncluster.id=a-cluster-of-tests-xyz\ndirectory.id=DDDDDDDDDDDDDDDDDDDDDD\nnode.id=3\nversion=1\n',
  );
  expect(readMetaProperties(disk, '/node-3')).toEqual(identity);
  expect(() => format(disk)).toThrow(/already formatted for node 3 of cluster a-cluster-of-tests-xyz/);
});

test('open rejects a directory that is missing, unformatted, or belongs to another node or cluster', () => {
  const disk = newDisk();
  expect(() => open(disk)).toThrow(/\/node-3 does not exist/);
  disk.makeDirectory('/node-3');
  expect(() => open(disk)).toThrow(/has no meta.properties/);
  format(disk);
  expect(() => open(disk, { nodeId: 4 })).toThrow(/belongs to node 3, not to node 4/);
  expect(() => open(disk, { clusterId: 'another' })).toThrow(
    /belongs to cluster a-cluster-of-tests-xyz, not to another/,
  );
  // The directory opens only if the failed attempts above released the lock.
  open(disk).close(1);
});

test('open rejects a directory while another LogDirectory holds the lock', () => {
  const disk = newDisk();
  format(disk);
  const holder = open(disk);
  expect(() => open(disk)).toThrow(LogDirectoryError);
  holder.close(1);
  open(disk).close(1);
});

test('a clean shutdown stores the broker epoch in .kafka_cleanshutdown, which the next start reads and deletes', () => {
  const disk = newDisk();
  format(disk);
  expect(open(disk)).toMatchObject({ hadCleanShutdown: false, previousBrokerEpoch: null });
  const world = new SimulatedWorld({ seed: 2 });
  const second = world.runtimeFor(3).disk;
  format(second);
  open(second).close(88);
  expect(readText(second, '.kafka_cleanshutdown')).toBe('{"version":0,"brokerEpoch":88}');
  const reopened = open(second);
  expect(reopened).toMatchObject({ hadCleanShutdown: true, previousBrokerEpoch: 88 });
  expect(second.exists('/node-3/.kafka_cleanshutdown')).toBe(false);
});

test("restores records, high watermarks and log start offsets after a restart, using Kafka's checkpoint files", () => {
  const disk = newDisk();
  format(disk);
  const directory = open(disk);
  const log = directory.createLog('orders.eu-west', toPartitionId(12), topicId);
  append(log, ['a', 'b', 'c']);
  append(log, ['d']);
  log.updateHighWatermark(3);
  log.incrementLogStartOffset(2);
  directory.createLog('idle', toPartitionId(0), topicId);
  directory.close(1);
  expect(readText(disk, 'replication-offset-checkpoint')).toBe('0\n2\norders.eu-west 12 3\nidle 0 0\n');
  expect(readText(disk, 'recovery-point-offset-checkpoint')).toBe('0\n2\norders.eu-west 12 4\nidle 0 0\n');
  expect(readText(disk, 'log-start-offset-checkpoint')).toBe('0\n1\norders.eu-west 12 2\n');
  const reopened = open(disk);
  const found = reopened.getLog('orders.eu-west', toPartitionId(12));
  expect(found).toMatchObject({ topicId, logStartOffset: 2, highWatermark: 3, logEndOffset: 4 });
  expect(reopened.checkpointedHighWatermark({ topic: 'orders.eu-west', partition: toPartitionId(12) })).toBe(3);
  expect(found === null ? [] : readLogContents(found)).toEqual(['2:c', '3:d']);
  expect(reopened.logs.size).toBe(2);
});

test('retries removing a deleted log whose files are in use, without failing the log directory', async () => {
  const disk = newDisk();
  format(disk);
  const clock = createManualClock();
  const directory = open(disk, { clock });
  vi.spyOn(disk, 'discard').mockRejectedValueOnce(new DiskError('busy', '/node-3', 'in use'));
  directory.createLog('t', toPartitionId(0), topicId);
  directory.deleteLog('t', toPartitionId(0));
  const left = (): string[] => disk.list('/node-3').filter((name) => name.endsWith('-delete'));
  const maintain = async (laterMs: number): Promise<void> => {
    directory.maintain((clock.nowMs += laterMs));
    await new Promise((resolve) => setImmediate(resolve));
  };
  await maintain(1000);
  expect([left().length, directory.failure]).toEqual([1, null]);
  await maintain(60_000);
  expect([left().length, directory.failure]).toEqual([0, null]);
});

test("a deleted log's directory is renamed at once and removed after file.delete.delay.ms, or by the next start", () => {
  const disk = newDisk();
  format(disk);
  const clock = createManualClock();
  const directory = open(disk, { clock });
  append(directory.createLog('t', toPartitionId(0), topicId), ['a']);
  append(directory.createLog('t', toPartitionId(1), topicId), ['a']);
  directory.deleteLog('t', toPartitionId(0));
  const marked = (): string[] => disk.list('/node-3').filter((name) => /^t-\d\.[0-9a-f]{32}-delete$/.test(name));
  expect(marked().length).toBe(1);
  expect(directory.getLog('t', toPartitionId(0))).toBe(null);
  expect(directory.createLog('t', toPartitionId(0), topicId).logEndOffset).toBe(0);
  directory.maintain(testStartTimeMs + 999);
  expect(marked().length).toBe(1);
  directory.maintain(testStartTimeMs + 1000);
  expect(marked()).toEqual([]);
  directory.deleteLog('t', toPartitionId(1));
  directory.close(1);
  expect(marked().length).toBe(1);
  open(disk, { clock });
  expect(marked()).toEqual([]);
});

test('directories that share a file pool close a file only after it has been idle for a whole interval', () => {
  const disk = newDisk();
  format(disk);
  formatLogDirectory({ disk, path: '/second', ...identity });
  const main = open(disk);
  const second = open(disk, { path: '/second', environment: main.environment });
  append(second.createLog('t', toPartitionId(0), topicId), ['a']);
  const openCountAfter = (elapsedMs: number): number => {
    for (const directory of [main, second]) directory.maintain(testStartTimeMs + elapsedMs);
    return main.environment.pool.openCount;
  };
  expect(openCountAfter(60_000)).toBeGreaterThan(0);
  expect(openCountAfter(120_000)).toBe(0);
});

test.each([
  { policy: 'compact', segmentMs: 5000, activeBaseOffset: 2 },
  { policy: 'compact', segmentMs: 500, activeBaseOffset: 1 },
  { policy: 'delete', segmentMs: 5000, activeBaseOffset: 0 },
])(
  'only a compacted log rolls at the smaller of max.compaction.lag.ms and segment.ms ($policy, $segmentMs ms)',
  ({ policy, segmentMs, activeBaseOffset }) => {
    const disk = newDisk();
    format(disk);
    const config = logConfigFromSettings({
      'cleanup.policy': policy,
      'max.compaction.lag.ms': '1000',
      'segment.ms': String(segmentMs),
      'segment.index.bytes': '4096',
    });
    const log = open(disk).createLog('t', toPartitionId(0), topicId, config);
    for (const elapsedMs of [0, 1000, 1001]) append(log, [buildTestRecord('a', testStartTimeMs + elapsedMs, 'key')]);
    expect(log.activeBaseOffset).toBe(activeBaseOffset);
  },
);

test('a recreated topic inherits no checkpoint entries from the deleted topic of the same name', () => {
  const world = new SimulatedWorld({ seed: 6 });
  let { disk } = world.runtimeFor(3);
  format(disk);
  let directory = open(disk);
  const partition = toPartitionId(0);
  const first = directory.createLog('t', partition, topicId);
  append(first, ['a', 'b', 'c', 'd']);
  first.flush();
  first.updateHighWatermark(toOffset(4));
  directory.checkpointNow();
  world.kill(3);
  disk = world.runtimeFor(3).disk;
  directory = open(disk);
  directory.deleteLog('t', partition);
  const second = directory.createLog('t', partition, toTopicId('EEEEEEEEEEEEEEEEEEEEEE'));
  append(second, ['x', 'y']);
  expect(readText(disk, 'recovery-point-offset-checkpoint')).not.toMatch(/^t 0 4$/m);
  expect(readText(disk, 'replication-offset-checkpoint')).not.toMatch(/^t 0 4$/m);
  expect(directory.checkpointedHighWatermark({ topic: 't', partition })).toBe(0);
  // Simulate a power loss that leaves the unsynced partition.metadata partially written.
  const file = disk.open('/node-3/t-0/partition.metadata', 'write');
  file.truncate(7);
  file.close();
  world.kill(3);
  const found = open(world.runtimeFor(3).disk).getLog('t', partition);
  expect(found === null ? [] : readLogContents(found)).toEqual(['0:x', '1:y']);
});

test("createLog applies the topic's settings to a log that was opened at startup", () => {
  const disk = newDisk();
  format(disk);
  const first = open(disk);
  first.createLog('t', toPartitionId(0), topicId);
  first.close(1);
  const config = logConfigFromSettings({ 'cleanup.policy': 'compact', 'retention.ms': '-1' });
  expect(open(disk).createLog('t', toPartitionId(0), topicId, config).config).toEqual(config);
});

test('recovery keeps all records when the recovery point checkpoint is damaged', () => {
  const world = new SimulatedWorld({ seed: 5 });
  let { disk } = world.runtimeFor(3);
  format(disk);
  const directory = open(disk);
  const log = directory.createLog('t', toPartitionId(0), topicId);
  append(log, ['a']);
  log.flush();
  directory.checkpointNow();
  append(log, ['b']);
  world.kill(3);
  disk = world.runtimeFor(3).disk;
  const file = disk.open('/node-3/recovery-point-offset-checkpoint', 'write');
  file.write(Buffer.from('x'), 0);
  file.close();
  const found = open(disk).getLog('t', toPartitionId(0));
  expect(found === null ? [] : readLogContents(found)).toEqual(['0:a', '1:b']);
});

test('truncating below the recovery point rewrites recovery-point-offset-checkpoint before the next append', () => {
  const disk = newDisk();
  format(disk);
  const directory = open(disk);
  const log = directory.createLog('t', toPartitionId(0), topicId);
  append(log, ['a']);
  append(log, ['b']);
  log.flush();
  directory.checkpointNow();
  log.truncateTo(1);
  append(log, ['c']);
  expect(readText(disk, 'recovery-point-offset-checkpoint')).toBe('0\n1\nt 0 1\n');
});

test.each([
  { lacksSparseFiles: false, bytes: 4096 },
  { lacksSparseFiles: true, bytes: 0 },
])('an active index has $bytes bytes if lacksSparseFiles is $lacksSparseFiles', async ({ lacksSparseFiles, bytes }) => {
  const world = new SimulatedWorld({ seed: 1 });
  const { disk, clock } = world.runtimeFor(3);
  format(disk);
  const log = open(Object.assign(disk, { lacksSparseFiles }), { clock }).createLog('t', toPartitionId(0), topicId);
  append(log, ['a']);
  await world.runFor(5000);
  expect(disk.readFile('/node-3/t-0/00000000000000000000.index')).toHaveLength(bytes);
});

test('maintain deletes expired segments and returns the time of its next run', () => {
  const disk = newDisk();
  format(disk);
  const clock = createManualClock();
  const directory = open(disk, {
    clock,
    configFor: () => logConfigFromSettings({ 'retention.ms': '5000', 'file.delete.delay.ms': '100' }),
    retentionCheckIntervalMs: 1000,
    preallocateIndexes: false,
  });
  const log = directory.createLog('t', toPartitionId(0), topicId);
  append(log, ['a']);
  log.updateHighWatermark(toOffset(1));
  expect(directory.maintain(testStartTimeMs)).toBe(testStartTimeMs + 1000);
  clock.nowMs = testStartTimeMs + 6000;
  expect(directory.maintain(clock.nowMs)).toBe(clock.nowMs + 100);
  expect(log).toMatchObject({ logStartOffset: 1, sizeBytes: 0 });
});

test('periodic maintenance compacts logs and records the progress in cleaner-offset-checkpoint', async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { disk } = world.runtimeFor(3);
  format(disk);
  const clock = createManualClock();
  const directory = open(disk, {
    clock,
    configFor: () => logConfigFromSettings({ 'cleanup.policy': 'compact', 'internal.segment.bytes': '300' }),
    preallocateIndexes: false,
  });
  const log = directory.createLog('t', toPartitionId(0), topicId);
  for (let index = 0; index < 40; index++)
    append(log, [buildTestRecord(`value ${index}`, testStartTimeMs, `key ${index % 4}`)]);
  const before = log.sizeBytes;
  // Call `maintain` until compaction is done. Its return value is the time of the next call. Once the cleaner is idle,
  // that time is at least a second away.
  for (let nextMs = testStartTimeMs; nextMs < testStartTimeMs + 1000; await world.runFor(10))
    nextMs = directory.maintain(testStartTimeMs);
  expect(log.sizeBytes).toBeLessThan(before / 2);
  expect(readLogContents(log).slice(-4)).toEqual(['36:value 36', '37:value 37', '38:value 38', '39:value 39']);
  const cleanedTo = log.segments.at(-1)?.baseOffset;
  expect(readText(disk, 'cleaner-offset-checkpoint')).toBe(`0\n1\nt 0 ${cleanedTo}\n`);
});

test('createLog repairs a partially written partition.metadata with the given topic id', () => {
  const world = new SimulatedWorld({ seed: 10 });
  format(world.runtimeFor(3).disk);
  append(open(world.runtimeFor(3).disk).createLog('t', toPartitionId(0), topicId), ['a']);
  const path = '/node-3/t-0/partition.metadata';
  const file = world.runtimeFor(3).disk.open(path, 'write');
  file.truncate(20);
  file.close();
  // Remove .highwater-topic-ids too, so that the topic id cannot be restored from that file at startup.
  world.runtimeFor(3).disk.remove('/node-3/.highwater-topic-ids');
  world.kill(3);
  const directory = open(world.runtimeFor(3).disk);
  expect(directory.getLog('t', toPartitionId(0))?.topicId).toBeNull();
  expect(directory.createLog('t', toPartitionId(0), topicId).topicId).toBe(topicId);
  expect(Buffer.from(world.runtimeFor(3).disk.readFile(path)).toString()).toContain(topicId);
});

test('a new log that has been appended to keeps its topic id after a power loss', () => {
  const world = new SimulatedWorld({ seed: 15 });
  format(world.runtimeFor(3).disk);
  append(open(world.runtimeFor(3).disk).createLog('t', toPartitionId(0), topicId), ['a']);
  // A file system may persist a new directory before the files in it. Simulate that by syncing only the partition
  // directory's entry.
  world.runtimeFor(3).disk.syncDirectory('/node-3');
  world.crash(3);
  expect(open(world.runtimeFor(3).disk).getLog('t', toPartitionId(0))?.topicId).toBe(topicId);
});

test('two new logs with unflushed records both keep their topic ids after a power loss', () => {
  const world = new SimulatedWorld({ seed: 16 });
  format(world.runtimeFor(3).disk);
  const directory = open(world.runtimeFor(3).disk);
  const [first, second] = [0, 1].map((index) => directory.createLog('t', toPartitionId(index), topicId));
  if (first === undefined || second === undefined) throw new Error('no logs');
  append(first, ['a']);
  append(second, ['b']);
  world.runtimeFor(3).disk.syncDirectory('/node-3');
  world.crash(3);
  const after = open(world.runtimeFor(3).disk);
  expect([0, 1].map((index) => after.getLog('t', toPartitionId(index))?.topicId)).toEqual([topicId, topicId]);
});

test('a power loss does not restore the .kafka_cleanshutdown file of an earlier run', () => {
  const world = new SimulatedWorld({ seed: 12 });
  format(world.runtimeFor(3).disk);
  const first = open(world.runtimeFor(3).disk);
  append(first.createLog('t', toPartitionId(0), topicId), ['a']);
  first.close(7);
  append(open(world.runtimeFor(3).disk).createLog('t', toPartitionId(0), topicId), ['b']);
  world.crash(3);
  expect(open(world.runtimeFor(3).disk)).toMatchObject({ hadCleanShutdown: false, previousBrokerEpoch: null });
});

test('a log that was empty at a clean shutdown keeps its topic id through an append, a flush and a power loss', () => {
  const world = new SimulatedWorld({ seed: 14 });
  format(world.runtimeFor(3).disk);
  const first = open(world.runtimeFor(3).disk);
  first.createLog('t', toPartitionId(0), topicId);
  first.close(7);
  const second = open(world.runtimeFor(3).disk);
  const log = second.createLog('t', toPartitionId(0), topicId);
  append(log, ['a']);
  log.flush();
  second.checkpointNow();
  world.crash(3);
  expect(open(world.runtimeFor(3).disk).getLog('t', toPartitionId(0))?.topicId).toBe(topicId);
});

test('a new log with a nonzero log start offset keeps its topic id after a power loss', () => {
  const world = new SimulatedWorld({ seed: 13 });
  format(world.runtimeFor(3).disk);
  const first = open(world.runtimeFor(3).disk);
  first.createLog('t', toPartitionId(0), topicId).truncateFullyAndStartAt(50);
  const deleted = first.createLog('t', toPartitionId(1), topicId);
  append(deleted, ['a', 'b']);
  deleted.incrementLogStartOffset(1);
  first.checkpointNow();
  world.crash(3);
  const directory = open(world.runtimeFor(3).disk);
  expect([0, 1].map((index) => directory.getLog('t', toPartitionId(index))?.topicId)).toEqual([topicId, topicId]);
});

test('an empty log with a partially written partition.metadata still opens after a clean shutdown', () => {
  const world = new SimulatedWorld({ seed: 11 });
  format(world.runtimeFor(3).disk);
  const first = open(world.runtimeFor(3).disk);
  append(first.createLog('t', toPartitionId(1), topicId), ['a']);
  first.createLog('t', toPartitionId(0), topicId);
  first.close(7);
  // A clean shutdown does not sync an empty log's partition.metadata, so a later power loss can truncate the file.
  // Simulate that.
  const file = world.runtimeFor(3).disk.open('/node-3/t-0/partition.metadata', 'write');
  file.truncate(20);
  file.close();
  world.kill(3);
  const directory = open(world.runtimeFor(3).disk);
  expect(directory.hadCleanShutdown).toBe(true);
  expect(directory.getLog('t', toPartitionId(0))?.topicId).toBeNull();
  expect(directory.getLog('t', toPartitionId(1))?.topicId).toBe(topicId);
  expect(directory.createLog('t', toPartitionId(0), topicId).topicId).toBe(topicId);
});

test('syncForShutdown() syncs every log and advances its recovery point to the log end offset', async () => {
  const world = new SimulatedWorld({ seed: 9 });
  const { disk } = world.runtimeFor(3);
  format(disk);
  const directory = open(disk);
  const logs = [0, 1, 2].map((index) => directory.createLog('t', toPartitionId(index), topicId));
  for (const log of logs) append(log, ['a', 'b']);
  let isSettled = false;
  const settled = directory.syncForShutdown().then(() => {
    isSettled = true;
  });
  await world.runUntil(() => isSettled);
  await settled;
  expect(logs.map((log) => log.recoveryPoint)).toEqual([2, 2, 2]);
});

test('topics that differ only in case get separate directories on a case-insensitive disk', () => {
  const world = new SimulatedWorld({ seed: 21 });
  const inOtherLetters = toTopicId('EEEEEEEEEEEEEEEEEEEEEE');
  const partition = toPartitionId(0);
  world.disk(3).ignoresCase = true;
  format(world.runtimeFor(3).disk);
  const first = open(world.runtimeFor(3).disk);
  append(first.createLog('Orders', partition, topicId), ['a']);
  append(first.createLog('orders', partition, inOtherLetters), ['b', 'c']);
  append(first.createLog('ORDERS', partition, toTopicId('FFFFFFFFFFFFFFFFFFFFFF')), ['d']);
  const partitions = (): string[] => world.runtimeFor(3).disk.list('/node-3');
  // The directory names differ in their zero padding, and Kafka parses all three as partition 0.
  expect(partitions().filter((name) => /^orders/i.test(name))).toEqual(['ORDERS-000', 'Orders-0', 'orders-00']);
  world.kill(3);
  const second = open(world.runtimeFor(3).disk);
  const contentsOf = (topic: string): string[] => {
    const log = second.getLog(topic, partition);
    return log === null ? [] : readLogContents(log);
  };
  expect([contentsOf('Orders'), contentsOf('orders'), contentsOf('ORDERS')]).toEqual([
    ['0:a'],
    ['0:b', '1:c'],
    ['0:d'],
  ]);
  second.deleteLog('Orders', partition);
  expect(contentsOf('orders')).toEqual(['0:b', '1:c']);
  // `Orders-0` has been deleted, so `oRDERS-0` no longer collides with it on this case-insensitive file system.
  second.createLog('oRDERS', partition, toTopicId('GGGGGGGGGGGGGGGGGGGGGG'));
  expect(partitions()).toContain('oRDERS-0');
  second.close(1);
  expect(open(world.runtimeFor(3).disk).logs.size).toBe(3);
});

test('promoting a future log picks another directory name if its own collides on a case-insensitive file system', () => {
  const world = new SimulatedWorld({ seed: 22 });
  const partition = toPartitionId(0);
  world.disk(3).ignoresCase = true;
  format(world.runtimeFor(3).disk);
  const directory = open(world.runtimeFor(3).disk);
  append(directory.createLog('Orders', partition, topicId), ['a']);
  const copy = directory.createFuture(
    'orders',
    partition,
    toTopicId('EEEEEEEEEEEEEEEEEEEEEE'),
    logConfigFromSettings({}),
  );
  if (copy === null) throw new Error('no copy');
  append(copy, ['b']);
  expect(readLogContents(directory.promoteFuture('orders', partition))).toEqual(['0:b']);
  expect(world.runtimeFor(3).disk.isDirectory('/node-3/orders-00')).toBe(true);
});

test('a directory whose partition number exceeds the int32 maximum is not opened as a log', () => {
  const disk = newDisk();
  format(disk);
  disk.makeDirectory('/node-3/t-2147483647');
  disk.makeDirectory('/node-3/t-2147483648');
  expect([...open(disk).logs.keys()]).toEqual(['t-2147483647']);
});
