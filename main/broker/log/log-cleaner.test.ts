import { expect, test } from 'vitest';
import { toOffset, toPartitionId, toTopicId } from '../../core/ids.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { cleanerDefaults, type CleanerSettings } from './log-cleaner.ts';
import { logConfigFromSettings } from './log-config.ts';
import { formatLogDirectory, LogDirectory } from './log-directory.ts';
import { append, createManualClock, buildTestRecord, testStartTimeMs } from './log.test-kit.ts';

const topicId = toTopicId('CCCCCCCCCCCCCCCCCCCCCC');

function openWith(settings: () => CleanerSettings, topicConfig: Record<string, string>) {
  const world = new SimulatedWorld({ seed: 1 });
  const { disk } = world.runtimeFor(1);
  const clock = createManualClock();
  const identity = { clusterId: 'a-cluster-of-tests-xyz', directoryId: 'DDDDDDDDDDDDDDDDDDDDDD', nodeId: 3 };
  formatLogDirectory({ disk, path: '/node-3', ...identity });
  const open = () =>
    LogDirectory.open({
      disk,
      clock,
      random: seededRandom(1),
      path: '/node-3',
      nodeId: 3,
      clusterId: null,
      configFor: () => logConfigFromSettings({ 'internal.segment.bytes': '3000', ...topicConfig }),
      cleanerSettings: settings,
      preallocateIndexes: false,
    });
  const directory = open();
  const log = directory.createLog('t', toPartitionId(0), topicId);
  for (let index = 0; index < 400; index++) {
    append(log, [buildTestRecord(`value ${index} ${'x'.repeat(100)}`, testStartTimeMs, `key ${index % 4}`)]);
  }
  log.updateHighWatermark(toOffset(400));
  return { world, disk, open, directory, log, clock };
}

/** Calls `maintain` whenever it is due until the log has shrunk by half. Returns the simulated time taken. */
async function millisecondsToClean({ world, directory, log, clock }: ReturnType<typeof openWith>): Promise<number> {
  const before = log.sizeBytes;
  while (log.sizeBytes > before / 2) {
    const nextMs = directory.maintain(clock.nowMs);
    // Let pending syncs finish before the cleaner polls again.
    await world.runFor(1);
    if (nextMs - testStartTimeMs > 600_000) return Infinity;
    clock.nowMs = Math.max(nextMs, clock.nowMs);
  }
  return clock.nowMs - testStartTimeMs;
}

test("log.cleaner.io.max.bytes.per.second limits the cleaner's reads and writes", async () => {
  const unlimited = openWith(() => cleanerDefaults, { 'cleanup.policy': 'compact' });
  expect(await millisecondsToClean(unlimited)).toBeLessThan(1000);
  let bytesPerSecondMax = 10_000;
  const cleaned = openWith(() => ({ ...cleanerDefaults, bytesPerSecondMax }), { 'cleanup.policy': 'compact' });
  const { sizeBytes } = cleaned.log;
  // The cleaner reads the log twice: to build the offset map, and to rewrite it. So cleaning should take roughly 2 ×
  // sizeBytes / bytesPerSecondMax seconds.
  const tookMs = await millisecondsToClean(cleaned);
  expect(tookMs).toBeGreaterThan(((sizeBytes * 1.4) / bytesPerSecondMax) * 1000);
  expect(tookMs).toBeLessThan(((sizeBytes * 3) / bytesPerSecondMax) * 1000);
  bytesPerSecondMax = 100_000;
  const faster = openWith(() => ({ ...cleanerDefaults, bytesPerSecondMax }), { 'cleanup.policy': 'compact' });
  expect(await millisecondsToClean(faster)).toBeLessThan(tookMs / 5);
});

test('log.cleaner.enable=false disables both compaction and retention for a compacted log', () => {
  const config = { 'cleanup.policy': 'compact,delete', 'retention.ms': '1000' };
  const { directory, log, clock } = openWith(() => ({ ...cleanerDefaults, isEnabled: false }), config);
  const { sizeBytes } = log;
  clock.nowMs = testStartTimeMs + 1_000_000;
  directory.maintain(clock.nowMs);
  expect(log).toMatchObject({ logStartOffset: 0, sizeBytes });
});

test('retention of a compact,delete log runs every log.cleaner.backoff.ms', () => {
  const config = { 'cleanup.policy': 'compact,delete', 'retention.ms': '2000', 'min.cleanable.dirty.ratio': '1' };
  const { directory, log, clock } = openWith(() => ({ ...cleanerDefaults, backoffMs: 5000 }), config);
  expect(directory.maintain(testStartTimeMs)).toBeLessThanOrEqual(testStartTimeMs + 5000);
  clock.nowMs = testStartTimeMs + 4000;
  directory.maintain(clock.nowMs);
  expect(log.logStartOffset).toBe(0);
  clock.nowMs = testStartTimeMs + 5000;
  directory.maintain(clock.nowMs);
  expect(log.logStartOffset).toBe(400);
});

test('the cleaner skips a corrupted log without throwing', () => {
  let isEnabled = false;
  const config = { 'cleanup.policy': 'compact' };
  const { disk, open, directory, clock } = openWith(() => ({ ...cleanerDefaults, isEnabled }), config);
  directory.close(1);
  const file = disk.open('/node-3/t-0/00000000000000000000.log', 'write');
  // Corrupt the first batch's length so that it exceeds the file.
  file.write(Buffer.from([0, 1, 0, 0]), 8);
  file.close();
  isEnabled = true;
  const damaged = open();
  const log = damaged.getLog('t', toPartitionId(0));
  log?.updateHighWatermark(toOffset(400));
  const before = log?.sizeBytes;
  for (let step = 0; step < 20; step++) damaged.maintain((clock.nowMs += 20_000));
  expect(log?.sizeBytes).toBe(before);
});

const checkpointPath = '/node-3/cleaner-offset-checkpoint';

function checkpointedOffset(disk: Disk): number {
  return Number(/^t 0 (\d+)$/m.exec(Buffer.from(disk.readFile(checkpointPath)).toString())?.[1]);
}

test.each(['truncateTo', 'truncateFullyAndStartAt'] as const)(
  '%s lowers the cleaner checkpoint to the base offset of the active segment',
  async (truncate) => {
    const opened = openWith(() => cleanerDefaults, { 'cleanup.policy': 'compact' });
    const { world, disk, directory, log, clock } = opened;
    for (let step = 0; step < 100; step++) {
      directory.maintain((clock.nowMs += 100));
      await world.runFor(1);
    }
    expect(checkpointedOffset(disk)).toBeGreaterThan(300);
    log[truncate](200);
    await world.settle(log.sync());
    expect(checkpointedOffset(disk)).toBe(log.segments.at(-1)?.baseOffset);
  },
);

test('a cleaner checkpoint beyond the end of a recovered log is lowered at startup', () => {
  const { disk, open, directory, log } = openWith(() => cleanerDefaults, { 'cleanup.policy': 'compact' });
  const activeBaseOffset = log.segments.at(-1)?.baseOffset;
  directory.abandon();
  disk.writeFileAtomic(checkpointPath, Buffer.from('0\n1\nt 0 500\n'));
  open();
  expect(checkpointedOffset(disk)).toBe(activeBaseOffset);
});

test('a log created after a restart does not inherit the cleaner checkpoint of a deleted log with its name', () => {
  const { disk, open, directory } = openWith(() => cleanerDefaults, { 'cleanup.policy': 'compact' });
  directory.deleteLog('t', toPartitionId(0));
  directory.abandon();
  disk.writeFileAtomic(checkpointPath, Buffer.from('0\n1\nt 0 300\n'));
  const restarted = open();
  restarted.createLog('t', toPartitionId(0), toTopicId('EEEEEEEEEEEEEEEEEEEEEE'));
  restarted.checkpointNow();
  expect(Buffer.from(disk.readFile(checkpointPath)).toString()).toBe('0\n0\n');
});
