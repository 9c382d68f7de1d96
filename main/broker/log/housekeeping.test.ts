// Counts the syncs and the work of retention, truncation, compaction and stops on many logs.

import { expect, test } from 'vitest';
import { assertDefined } from '../../core/assert.ts';
import { toLeaderEpoch, toPartitionId, toTopicId } from '../../core/ids.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { cleanerDefaults } from './log-cleaner.ts';
import { logConfigFromSettings } from './log-config.ts';
import { formatLogDirectory, LogDirectory, type LogDirectoryOptions } from './log-directory.ts';
import { append, buildTestRecord, readLogContents, testStartTimeMs } from './log.test-kit.ts';

const topicId = toTopicId('CCCCCCCCCCCCCCCCCCCCCC');
const path = '/node-1';
const recoveryPoints = `${path}/recovery-point-offset-checkpoint`;
const weekLaterMs = testStartTimeMs + 8 * 86_400_000;
const producer = { producerId: 7, producerEpoch: 0, baseSequence: 0 };

class Node {
  readonly world: SimulatedWorld;
  /** The paths that were synced since the last `resetCounts`. */
  blocking: string[] = [];
  background: string[] = [];
  directory: LogDirectory;
  readonly #options: Partial<LogDirectoryOptions> & Pick<LogDirectoryOptions, 'configFor'>;

  constructor(logCount: number, { seed = 1, settings = {}, cleaner = cleanerDefaults } = {}) {
    this.world = new SimulatedWorld({ seed, wallStartMs: testStartTimeMs });
    const config = logConfigFromSettings(settings);
    this.#options = { configFor: () => config, cleanerSettings: () => cleaner, preallocateIndexes: false };
    formatLogDirectory({ disk: this.disk, path, clusterId: 'a-cluster-of-tests-xyz', nodeId: 1, directoryId: topicId });
    this.directory = this.start();
    for (let index = 0; index < logCount; index++) {
      append(this.createLog(index), ['a'], producer);
      append(this.createLog(index), ['b']);
    }
    this.resetCounts();
  }

  get disk(): Disk {
    return this.world.runtimeFor(1).disk;
  }

  get logs() {
    return [...this.directory.logs.values()];
  }

  createLog(index: number) {
    return this.directory.createLog('t', toPartitionId(index), topicId);
  }

  resetCounts(): void {
    this.blocking = [];
    this.background = [];
  }

  start(): LogDirectory {
    const { disk, clock, random } = this.world.runtimeFor(1);
    const counted =
      <Rest extends unknown[], Result>(
        list: 'blocking' | 'background',
        action: (at: string, ...rest: Rest) => Result,
      ) =>
      (at: string, ...rest: Rest): Result => {
        this[list].push(at);
        return action.call(disk, at, ...rest);
      };
    const counting: Partial<Disk> = {
      open: (at, mode) => {
        const file = disk.open(at, mode);
        return {
          ...file,
          syncNow: () => counted('blocking', file.syncNow)(at),
          sync: () => counted('background', file.sync)(at),
        };
      },
      syncDirectory: counted('blocking', disk.syncDirectory),
      writeFileAtomic: counted('blocking', disk.writeFileAtomic),
      syncDirectoryAsync: counted('background', disk.syncDirectoryAsync),
    };
    const get = (_: Disk, name: keyof Disk): unknown => {
      const member = counting[name] ?? disk[name];
      return typeof member === 'function' ? member.bind(disk) : member;
    };
    this.directory = LogDirectory.open({
      ...this.#options,
      disk: new Proxy(disk, { get }),
      clock,
      random,
      path,
      nodeId: 1,
      clusterId: null,
    });
    return this.directory;
  }

  async stop(): Promise<void> {
    await this.world.settle(this.directory.syncForShutdown());
    this.directory.close(1);
  }

  async restart(): Promise<void> {
    await this.stop();
    this.resetCounts();
    this.start();
  }

  /** Starts a new leader epoch in every log, and lets the deferred writes run. */
  async lead(epoch: number): Promise<void> {
    for (const log of this.logs) log.assignEpoch(toLeaderEpoch(epoch), log.logEndOffset);
    await this.world.runFor(2000);
  }
}

const ofPartitions = (paths: readonly string[]): string[] => paths.filter((each) => each.includes('/t-'));

test('a mass expiry runs in slices, never blocks for a sync, and syncs one log at a time', async () => {
  const node = new Node(530);
  const countExpired = (): number => node.logs.filter((log) => log.logStartOffset === 2).length;
  node.world.disk(1).syncDelayMs = 20;
  node.directory.maintain(weekLaterMs);
  expect(countExpired()).toBe(512);
  node.directory.deleteLog('t', toPartitionId(520));
  await node.world.runFor(10);
  expect([countExpired(), node.blocking, node.directory.failure]).toEqual([529, [], null]);
  expect(node.background).toEqual([`${path}/t-0/partition.metadata`, `${path}/t-0/leader-epoch-checkpoint`]);
  await node.world.runUntil(() => node.createLog(529).recoveryPoint === 2, 60_000);
  expect(node.background.filter((each) => each.endsWith('.log'))).toEqual([]);
});

test('expired logs keep their end offsets through a stop and a power loss, and then need no syncs', async () => {
  const node = new Node(5);
  node.directory.maintain(weekLaterMs);
  await node.stop();
  expect(ofPartitions(node.blocking)).toEqual([]);
  node.world.crash(1, { torn: false });
  node.resetCounts();
  node.start();
  expect(node.logs.map((log) => [log.logStartOffset, log.logEndOffset])).toEqual(Array(5).fill([2, 2]));
  await node.stop();
  expect(ofPartitions([...node.blocking, ...node.background])).toEqual([]);
});

test('a start, an election and a stop sync only the log that was written', async () => {
  const node = new Node(10);
  await node.lead(1);
  await node.restart();
  await node.lead(2);
  append(node.createLog(3), ['c'], {}, 2);
  await node.stop();
  expect(ofPartitions([...node.blocking, ...node.background]).filter((each) => !each.includes('/t-3'))).toEqual([]);
  node.world.crash(1, { torn: true });
  node.start();
  expect(node.createLog(3).epochEntries).toEqual([
    { epoch: 0, startOffset: 0 },
    { epoch: 2, startOffset: 2 },
  ]);
});

test('after a stop on a slow disk, the syncs of the next stop do not grow with the untouched logs', async () => {
  const countSyncs = async (logCount: number): Promise<number> => {
    const node = new Node(logCount);
    node.world.disk(1).syncDelayMs = 1100;
    await node.restart();
    await node.stop();
    return node.blocking.length + node.background.length;
  };
  expect(await countSyncs(40)).toBe(await countSyncs(10));
});

test.each([1, 1100])(
  'records survive a kill, a restart, a stop and a power loss with syncs of %d ms',
  async (syncMs) => {
    for (let seed = 1; seed <= 6; seed++) {
      const node = new Node(4, { seed });
      await node.restart();
      node.world.disk(1).syncDelayMs = syncMs;
      for (const log of node.logs) append(log, ['c'], {}, 3);
      node.createLog(1).roll();
      node.world.kill(1);
      node.start();
      if (seed > 3) await node.restart();
      await node.stop();
      node.world.crash(1, { torn: seed % 2 === 0 });
      node.start();
      const found = node.logs.map((log) => [
        ...readLogContents(log),
        log.latestEpoch,
        append(log, ['a'], producer, 3).lastOffset,
      ]);
      expect(found).toEqual(Array(4).fill(['0:a', '1:b', '2:c', 3, 0]));
    }
  },
);

test('many truncations share one background write of the recovery points', async () => {
  const node = new Node(30);
  await node.restart();
  node.resetCounts();
  const syncs = node.logs.map((log) => {
    log.truncateTo(1);
    return log.sync();
  });
  await node.world.settle(Promise.all(syncs));
  for (const log of node.logs) append(log, ['c']);
  expect(node.blocking).toEqual([]);
  expect(node.background.filter((each) => each.startsWith(recoveryPoints))).toHaveLength(1);
  expect(Buffer.from(node.disk.readFile(recoveryPoints)).toString().match(/ 1$/gm)).toHaveLength(30);
});

test.each(['a kill', 'an older write'])(
  '%s does not leave the recovery point of a truncated log too high',
  async (event) => {
    const node = new Node(1);
    await node.restart();
    node.world.disk(1).syncDelayMs = 20;
    const log = node.createLog(0);
    if (event === 'a kill') {
      log.truncateTo(1);
      node.world.kill(1);
      node.start();
    } else {
      const older = node.directory.checkpointRecoveryPoints();
      log.truncateTo(1);
      await node.world.settle(Promise.all([older, log.sync()]));
    }
    node.world.crash(1, { torn: false });
    expect(Buffer.from(node.disk.readFile(recoveryPoints)).toString()).toBe('0\n1\nt 0 1\n');
  },
);

test("new replicas start at their leaders' log start offsets with one sync of their topic ids", () => {
  const node = new Node(0);
  for (const log of Array.from({ length: 50 }, (_, index) => node.createLog(index))) log.truncateFullyAndStartAt(10);
  expect([node.blocking, node.background]).toEqual([[`${path}/.highwater-topic-ids`, path], []]);
});

test('a long truncation is prepared in steps that leave the log unchanged', () => {
  const log = new Node(0).createLog(0);
  const send = (baseSequence: number) => append(log, ['x'.repeat(600_000)], { ...producer, baseSequence }).lastOffset;
  for (let sequence = 0; sequence < 8; sequence++) send(sequence);
  const steps = log.prepareTruncation(6);
  const lastSequences: unknown[] = [];
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) lastSequences.push(log.activeProducers()[0]?.lastSequence);
  expect(lastSequences).toEqual([7, 7, 7]);
  log.truncateTo(6, assertDefined(step.value, 'the prepared truncation'));
  expect([send(3), log.logEndOffset, send(6), log.logEndOffset]).toEqual([3, 6, 6, 7]);
});

test('flush.ms syncs in the background', async () => {
  const node = new Node(3, { settings: { 'flush.ms': '100' } });
  node.directory.maintain(testStartTimeMs + 100);
  await node.world.runUntil(() => node.logs.every((log) => log.recoveryPoint === 2), 1000);
  expect(node.blocking).toEqual([]);
});

test.each([
  { bytesMax: 24_000, passCount: 1 },
  { bytesMax: 1200, passCount: 5 },
])('compaction with a buffer of $bytesMax bytes takes $passCount passes', async ({ bytesMax, passCount }) => {
  const settings = { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0' };
  const node = new Node(0, { settings, cleaner: { ...cleanerDefaults, mapLimits: { bytesMax, loadFactor: 0.9 } } });
  const log = node.createLog(0);
  const keys = Array.from({ length: 100 }, (_, index) => index);
  for (const value of ['old', 'new'])
    append(
      log,
      keys.map((key) => buildTestRecord(value, testStartTimeMs, `${key}`)),
    );
  log.roll();
  while (node.directory.maintain(testStartTimeMs) < testStartTimeMs + 1000) await node.world.runFor(10);
  expect(readLogContents(log)).toEqual(keys.map((key) => `${100 + key}:new`));
  expect(node.background.filter((each) => each.endsWith('.log.cleaned'))).toHaveLength(passCount);
});

test.each([
  { delayMs: 60_000, left: 0 },
  { delayMs: 3_600_000, left: 1 },
])('a stop leaves $left deleted logs if file.delete.delay.ms is $delayMs', async ({ delayMs, left }) => {
  const node = new Node(2, { settings: { 'file.delete.delay.ms': `${delayMs}` } });
  node.directory.deleteLog('t', toPartitionId(0));
  await node.stop();
  expect(node.disk.list(path).filter((name) => name.endsWith('-delete'))).toHaveLength(left);
});

test('a stop and a power loss preserve the records and epochs after any sequence of housekeeping and kills', async () => {
  // Seed 2477 rolls a segment whose truncation is not yet synced.
  for (const seed of [2477, ...Array(40).keys()]) {
    const node = new Node(3, { seed });
    const { world } = node;
    let epoch = 0;
    let hours = 0;
    const anyLog = () => node.createLog(world.random.below(3));
    const write = () => append(anyLog(), [`in ${epoch}`], {}, epoch);
    const actions: readonly (() => unknown)[] = [
      write,
      write,
      () => node.lead(++epoch),
      () => anyLog().roll(),
      () => node.directory.maintain(weekLaterMs + ++hours * 3_600_000),
      (log = anyLog()) => log.truncateTo(Math.max(log.logStartOffset, log.logEndOffset - 2)),
      (log = anyLog()) => log.truncateFullyAndStartAt(log.logEndOffset + 5),
      () => node.restart(),
      () => [world.kill(1), node.start()],
    ];
    for (let step = 0; step < 12; step++) {
      world.disk(1).syncDelayMs = world.random.below(2) * 1100;
      await actions[world.random.below(actions.length)]?.();
    }
    // A stop on a slow disk does not sync directories, so expired segments may return until the next retention check.
    const starts = node.logs.map((log) => log.logStartOffset);
    const describe = () =>
      node.logs.map((log, index) => ({
        records: readLogContents(log, starts[index]),
        logEndOffset: log.logEndOffset,
        epochs: log.epochEntries.filter(
          ({ startOffset }) => startOffset > (starts[index] ?? 0) && startOffset < log.logEndOffset,
        ),
      }));
    const before = describe();
    await node.stop();
    world.crash(1, { torn: false });
    node.start();
    expect(describe(), `seed ${seed}`).toEqual(before);
  }
});
