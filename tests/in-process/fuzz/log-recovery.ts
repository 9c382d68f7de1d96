// Fuzzes log recovery: it corrupts a file in a broker's log directory and reopens the directory. Opening may fail with
// an error that names the path, and a damaged segment may lose batches. A log must never serve a batch that has a valid
// checksum but was never written.

import { toLeaderEpoch, toOffset, toPartitionId, toTopicId } from '../../../main/core/ids.ts';
import { formatLogDirectory, LogDirectory } from '../../../main/broker/log/log-directory.ts';
import { cleanerDefaults } from '../../../main/broker/log/log-cleaner.ts';
import { logConfigFromSettings } from '../../../main/broker/log/log-config.ts';
import { LogDirectoryError, LogError } from '../../../main/broker/log/log-error.ts';
import type { PartitionLog } from '../../../main/broker/log/partition-log.ts';
import { buildBatch, type NewRecord } from '../../../main/wire/records/batch-builder.ts';
import { buildEndTransactionMarker } from '../../../main/wire/records/control-records.ts';
import { RecordsError } from '../../../main/wire/records/errors.ts';
import { iterateBatches } from '../../../main/wire/records/record-batch.ts';
import { DiskError, type Disk, type Random, type Runtime } from '../../../main/runtime/runtime.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';
import { FuzzFinding, isProgrammingError, pickRandom, type FuzzTarget } from './fuzz-target.ts';
import { mutateBytesOnce } from './mutate.ts';

const root = '/data';
const topics = ['plain', 'compacted', 'transactional'] as const;
const topicIds: Readonly<Record<string, string>> = {
  plain: 'GOTMrur6GjUcg58XWgCh-A',
  compacted: 'GOTMrur6GjUcg58XWgCh-B',
  transactional: 'GOTMrur6GjUcg58XWgCh-C',
};
/** A batch's checksum covers everything from this byte position (the attributes field) to the end. */
const checksumStart = 21;

const common = {
  'segment.index.bytes': '4096',
  'index.interval.bytes': '100',
  'transaction.partition.verification.enable': 'false',
  'min.cleanable.dirty.ratio': '0.01',
};

function open(runtime: Runtime, segmentBytes: number): LogDirectory {
  return LogDirectory.open({
    disk: runtime.disk,
    clock: runtime.clock,
    random: runtime.random,
    path: root,
    nodeId: 1,
    clusterId: 'fuzzed-cluster',
    configFor: (topic) =>
      logConfigFromSettings({
        ...common,
        'internal.segment.bytes': String(segmentBytes),
        ...(topic === 'compacted' ? { 'cleanup.policy': 'compact' } : {}),
      }),
    tailCacheBytesMax: 0,
    preallocateIndexes: false,
    cleanerSettings: () => ({ ...cleanerDefaults, backoffMs: 0 }),
  });
}

function row(random: Random, nowMs: number): NewRecord {
  return {
    key: Buffer.from(`k${random.below(6)}`),
    value: random.below(12) === 0 ? null : Buffer.from('v'.repeat(random.below(80)) + random.below(1e9)),
    timestamp: nowMs + random.below(1000),
  };
}

type Producer = { sequence: number; isOpen: boolean };

/**
 * Fills a log with random batches. Depending on the topic, some come from an idempotent or a transactional producer.
 */
function fill(log: PartitionLog, random: Random, nowMs: number, batches: number): void {
  let epoch = 0;
  const producer: Producer = { sequence: 0, isOpen: false };
  for (let index = 0; index < batches; index++) {
    if (random.below(12) === 0) {
      epoch += 1 + random.below(2);
      log.assignEpoch(toLeaderEpoch(epoch), log.logEndOffset);
    }
    const rows = Array.from({ length: 1 + random.below(4) }, () => row(random, nowMs));
    const isProducer = log.topic !== 'compacted' && random.below(2) === 0;
    const isTransactional = log.topic === 'transactional' && isProducer;
    const compression = random.below(4) === 0 ? pickRandom(random, ['gzip', 'snappy', 'lz4', 'zstd'] as const) : 'none';
    const owner = isProducer
      ? { producerId: isTransactional ? 8 : 7, producerEpoch: 0, baseSequence: producer.sequence, isTransactional }
      : {};
    const leader = { leaderEpoch: toLeaderEpoch(epoch), origin: 'client' as const };
    log.appendAsLeader(Buffer.from(buildBatch({ compression, ...owner }, rows)), leader);
    if (isProducer) producer.sequence += rows.length;
    producer.isOpen ||= isTransactional;
    if (producer.isOpen && random.below(3) === 0) {
      const marker = buildEndTransactionMarker({
        baseOffset: 0,
        partitionLeaderEpoch: 0,
        producerId: 8,
        producerEpoch: 0,
        // Vary the timestamp, so that no two markers have identical bytes.
        timestampMs: nowMs + index,
        type: random.below(2) === 0 ? 'ABORT' : 'COMMIT',
        coordinatorEpoch: 1,
      });
      log.appendAsLeader(Buffer.from(marker), { ...leader, origin: 'coordinator' });
      producer.isOpen = false;
    }
    log.updateHighWatermark(log.logEndOffset);
    if (random.below(30) === 0) log.flush();
  }
}

type Written = {
  /** For each topic, maps the checksummed bytes of each batch to its base offset. */
  readonly bodies: ReadonlyMap<string, ReadonlyMap<string, number>>;
  readonly order: ReadonlyMap<string, readonly string[]>;
};

function bodyOf(bytes: Buffer): string {
  return bytes.subarray(checksumStart).toString('latin1');
}

/** Visits every batch from the log start offset in order, using reads of `maxBytes`. */
function readAll(log: PartitionLog, maxBytes: number, visit: (bytes: Buffer, baseOffset: number) => void): void {
  let offset: number = log.logStartOffset;
  for (;;) {
    const { records } = log.read(offset, maxBytes, 'log-end', true);
    if (records.length === 0) return;
    const before = offset;
    for (const batch of records.flatMap((chunk) => [...iterateBatches(chunk)])) {
      if (batch.lastOffset < offset) throw new FuzzFinding(`${log.name}: asked for ${offset}, got ${batch.lastOffset}`);
      offset = batch.nextOffset;
      visit(Buffer.from(batch.bytes), batch.baseOffset);
    }
    if (offset === before) throw new FuzzFinding(`${log.name}: a read at ${offset} made no progress`);
  }
}

function captureContents(directory: LogDirectory): Written {
  const bodies = new Map<string, ReadonlyMap<string, number>>();
  const order = new Map<string, readonly string[]>();
  for (const log of directory.logs.values()) {
    const found = new Map<string, number>();
    readAll(log, 1000, (bytes, baseOffset) => found.set(bodyOf(bytes), baseOffset));
    bodies.set(log.topic, found);
    order.set(log.topic, [...found.keys()]);
  }
  return { bodies, order };
}

export function listFilesRecursively(disk: Disk, path: string): string[] {
  return disk.list(path).flatMap((name) => {
    const full = `${path}/${name}`;
    return disk.isDirectory(full) ? listFilesRecursively(disk, full) : [full];
  });
}

export function overwriteFile(disk: Disk, path: string, bytes: Uint8Array): void {
  const file = disk.open(path, 'create');
  file.truncate(0);
  if (bytes.length > 0) file.write(bytes, 0);
  file.close();
}

export type FileCorruption = { readonly path: string; readonly mutation: string };

/** Corrupts or removes one file, or swaps it with another. */
export function corruptFile(disk: Disk, path: string, random: Random): FileCorruption {
  const files = listFilesRecursively(disk, path);
  const target = pickRandom(random, files);
  switch (random.below(12)) {
    case 0:
      disk.remove(target);
      return { path: target, mutation: 'removed' };
    case 1: {
      const other = pickRandom(random, files);
      const [a, b] = [disk.readFile(target), disk.readFile(other)];
      overwriteFile(disk, target, b);
      overwriteFile(disk, other, a);
      return { path: target, mutation: `swapped with ${other}` };
    }
    default: {
      const { mutation, bytes } = mutateBytesOnce(Buffer.from(disk.readFile(target)), random);
      overwriteFile(disk, target, bytes);
      return { path: target, mutation };
    }
  }
}

function isLogDamage({ path, mutation }: FileCorruption): boolean {
  return path.endsWith('.log') || /swapped with .*\.log$/.test(mutation);
}

function isExpected(error: unknown): boolean {
  return error instanceof LogError || error instanceof RecordsError || error instanceof DiskError;
}

/** Checks what a log serves after its directory was opened with corrupted files. */
function examine(log: PartitionLog, written: Written, corruption: FileCorruption, random: Random): void {
  if (log.logStartOffset > log.logEndOffset || log.highWatermark > log.logEndOffset) {
    throw new FuzzFinding(
      `${log.name}: ${log.logStartOffset} ≤ ${log.highWatermark} ≤ ${log.logEndOffset} does not hold`,
    );
  }
  const known = written.bodies.get(log.topic);
  const served = new Set<string>();
  let position = -1;
  try {
    readAll(log, pickRandom(random, [0, 100, 400, 3000]), (bytes, baseOffset) => {
      const [batch] = [...iterateBatches(bytes)];
      if (batch === undefined || !batch.isValid) return;
      const body = bodyOf(bytes);
      const at = known?.get(body);
      // If the corruption swapped two files, this log may hold valid batches of another log. That is not a failure.
      if (at === undefined && corruption.mutation.startsWith('swapped')) return;
      if (at === undefined)
        throw new FuzzFinding(`${log.name}: serves a batch at ${baseOffset} that was never written`);
      if (at !== baseOffset && !isLogDamage(corruption)) {
        throw new FuzzFinding(`${log.name}: serves the batch of ${at} at ${baseOffset}`);
      }
      if (baseOffset <= position) throw new FuzzFinding(`${log.name}: ${baseOffset} follows ${position}`);
      position = baseOffset;
      served.add(body);
    });
  } catch (error) {
    if (!isExpected(error)) throw error;
    if (!isLogDamage(corruption)) throw error;
  }
  const isWhole = !isLogDamage(corruption) && !/checkpoint/.test(`${corruption.path}${corruption.mutation}`);
  const lost = (written.order.get(log.topic) ?? []).filter(
    (body) => !served.has(body) && (known?.get(body) ?? 0) >= log.logStartOffset,
  );
  if (isWhole && lost.length > 0) throw new FuzzFinding(`${log.name}: ${lost.length} batches are not served any more`);
}

/** Uses the recovered log as a broker would: it runs lookups, sometimes truncates, and appends a batch. */
function exerciseLog(log: PartitionLog, random: Random, nowMs: number): void {
  const guarded = (action: () => unknown): void => {
    try {
      action();
    } catch (error) {
      if (!isExpected(error)) throw error;
    }
  };
  for (const query of ['earliest', 'latest', 'max-timestamp', nowMs + random.below(1000), 0] as const) {
    guarded(() => log.offsetForTimestamp(query));
  }
  guarded(() => log.abortedTransactions(log.logStartOffset, log.logEndOffset));
  guarded(() => log.endOffsetForEpoch(random.below(5)));
  guarded(() => log.activeProducers());
  if (random.below(2) === 0) {
    const span = log.logEndOffset - log.logStartOffset + 1;
    guarded(() => log.truncateTo(log.logStartOffset + random.below(span)));
  }
  const end = log.logEndOffset;
  guarded(() => {
    const epoch = Math.max(9, log.latestEpoch ?? 0);
    const { firstOffset } = log.appendAsLeader(Buffer.from(buildBatch({}, [row(random, nowMs)])), {
      leaderEpoch: toLeaderEpoch(epoch),
      origin: 'client',
    });
    if (firstOffset !== end)
      throw new FuzzFinding(`${log.name}: the end was ${end}, the append landed at ${firstOffset}`);
    log.updateHighWatermark(log.logEndOffset);
    const { records } = log.read(firstOffset, 1000, 'log-end', true);
    const [batch] = records.flatMap((chunk) => [...iterateBatches(chunk)]);
    if (batch?.baseOffset !== firstOffset) {
      throw new FuzzFinding(
        `${log.name}: what was appended at ${firstOffset} reads as ${batch?.baseOffset ?? 'nothing'}`,
      );
    }
  });
}

function rethrowUnlessNamesPath(error: unknown): void {
  if (error instanceof LogDirectoryError && !isProgrammingError(error.cause) && error.message.includes(root)) return;
  if (error instanceof LogDirectoryError && error.cause === undefined && error.message.includes(root)) return;
  throw error;
}

/**
 * Fills a log directory, corrupts one of its files and reopens the directory. Checks that the logs recover, or that
 * opening fails with an error that names the path.
 */
function runOnce(random: Random): number {
  const world = new SimulatedWorld({ seed: random.below(1e9) });
  const runtime = world.runtimeFor(1);
  const nowMs = runtime.clock.wallMs();
  const segmentBytes = pickRandom(random, [600, 1500, 6000]);
  formatLogDirectory({
    disk: runtime.disk,
    path: root,
    clusterId: 'fuzzed-cluster',
    nodeId: 1,
    directoryId: 'GOTMrur6GjUcg58XWgCh-D',
  });
  const first = open(runtime, segmentBytes);
  for (const topic of topics) {
    fill(
      first.createLog(topic, toPartitionId(0), toTopicId(topicIds[topic] ?? '')),
      random,
      nowMs,
      10 + random.below(40),
    );
  }
  for (let step = 0; step < 20; step++) first.maintain(nowMs + 60_000 * step);
  const written = captureContents(first);
  if (random.below(3) === 0) first.getLog('plain', toPartitionId(0))?.incrementLogStartOffset(toOffset(2));
  first.checkpointNow();
  if (random.below(2) === 0) first.close(5);
  else first.abandon();
  const corruption = corruptFile(runtime.disk, root, random);
  try {
    openAndExamine(runtime, segmentBytes, written, corruption, random);
  } catch (error) {
    if (error instanceof Error) error.message += ` [${corruption.path} ${corruption.mutation}]`;
    throw error;
  }
  return 1;
}

function openAndExamine(
  runtime: Runtime,
  segmentBytes: number,
  written: Written,
  corruption: FileCorruption,
  random: Random,
): void {
  let directory: LogDirectory;
  try {
    directory = open(runtime, segmentBytes);
  } catch (error) {
    return rethrowUnlessNamesPath(error);
  }
  const nowMs = runtime.clock.wallMs();
  // A broker calls `createLog` for each of its partitions, with the topic id from the cluster metadata. Do the same
  // here, which rewrites a missing or malformed partition.metadata file.
  for (const topic of topics) directory.createLog(topic, toPartitionId(0), toTopicId(topicIds[topic] ?? ''));
  for (const log of directory.logs.values()) {
    if (log.topic in topicIds) examine(log, written, corruption, random);
  }
  for (const log of directory.logs.values()) exerciseLog(log, random, nowMs);
  const ends = new Map([...directory.logs.values()].map((log) => [log.name, log.logEndOffset]));
  directory.close(6);
  const reopened = open(runtime, segmentBytes);
  for (const log of reopened.logs.values()) {
    const end = ends.get(log.name);
    // The log end offset must survive a second restart, unless a segment file was corrupted. Recovery can miss damage
    // in the middle of a segment if the index has an entry after the damaged bytes.
    if (end !== log.logEndOffset && !isLogDamage(corruption))
      throw new FuzzFinding(`${log.name}: closed at ${end}, opened at ${log.logEndOffset}`);
  }
  reopened.abandon();
}

export const logRecoveryFuzzTarget: FuzzTarget = {
  name: 'recovery:log-directory',
  run: async (random) => {
    return runOnce(random);
  },
};
