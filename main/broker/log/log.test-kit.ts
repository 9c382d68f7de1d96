// Test helpers: open a partition log on a simulated disk, append batches and list its contents.

import { toLeaderEpoch, toOffset, toPartitionId, zeroTopicId } from '../../core/ids.ts';
import type { Journal } from '../../core/journal.ts';
import { buildBatch, type BatchOptions, type NewRecord } from '../../wire/records/batch-builder.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import type { Clock, Disk } from '../../runtime/runtime.ts';
import { FilePool } from './file-pool.ts';
import { DeferredWriteQueue } from './deferred-writes.ts';
import { logConfigFromSettings } from './log-config.ts';
import type { AppendResult, ReadUpperBound } from './log-types.ts';
import type { SharedLogResources } from './log-environment.ts';
import { PartitionLog } from './partition-log.ts';
import { TailCache } from './tail-cache.ts';

export const testStartTimeMs = 1_750_000_000_000;

export type ManualClock = Clock & { nowMs: number };

export function createManualClock(nowMs: number = testStartTimeMs): ManualClock {
  const never = { cancel: (): undefined => undefined };
  return {
    nowMs,
    wallMs() {
      return this.nowMs;
    },
    monotonicMs() {
      return this.nowMs;
    },
    at: () => never,
    soon: () => never,
  };
}

export type TestLogOptions = {
  readonly disk: Disk;
  readonly clock?: Clock;
  readonly settings?: Readonly<Record<string, string>>;
  readonly tailCacheBytesMax?: number;
  readonly openFilesMax?: number;
  readonly recoveryPoint?: number;
  readonly logStartOffset?: number;
  readonly hadCleanShutdown?: boolean;
  readonly hasKeptPower?: boolean;
  readonly journal?: Journal;
};

export function createTestLogResources(options: TestLogOptions): SharedLogResources {
  return {
    pool: new FilePool(options.disk, options.openFilesMax ?? 16),
    clock: options.clock ?? createManualClock(),
    jitter: () => 0,
    preallocateIndexes: false,
    tailCache: new TailCache(options.tailCacheBytesMax),
    deferredWrites: new DeferredWriteQueue(options.clock ?? createManualClock()),
    ...(options.journal && { journal: options.journal }),
  };
}

/** Opens or creates the log in `/data/t-0`. */
export function openTestLog(options: TestLogOptions): PartitionLog {
  const settings = { 'segment.index.bytes': '4096', 'transaction.partition.verification.enable': 'false' };
  return PartitionLog.open({
    environment: createTestLogResources(options),
    directory: '/data/t-0',
    topic: 't',
    partition: toPartitionId(0),
    topicId: zeroTopicId,
    config: logConfigFromSettings({ ...settings, ...options.settings }),
    recoveryPoint: toOffset(options.recoveryPoint ?? 0),
    logStartOffset: toOffset(options.logStartOffset ?? 0),
    hadCleanShutdown: options.hadCleanShutdown ?? true,
    hasKeptPower: options.hasKeptPower ?? false,
  });
}

export function buildTestRecord(
  value: string,
  timestamp: number = testStartTimeMs,
  key: string | null = null,
): NewRecord {
  return { key: key === null ? null : Buffer.from(key), value: Buffer.from(value), timestamp };
}

export function batchOf(values: readonly (string | NewRecord)[], options: BatchOptions = {}): Buffer {
  const records = values.map((value) => (typeof value === 'string' ? buildTestRecord(value) : value));
  // Copy the batch, because the builder returns a slice of a larger buffer.
  return Buffer.from(buildBatch(options, records));
}

export function append(
  log: PartitionLog,
  values: readonly (string | NewRecord)[],
  options: BatchOptions = {},
  leaderEpoch = 0,
): AppendResult {
  const result = log.appendAsLeader(batchOf(values, options), {
    leaderEpoch: toLeaderEpoch(leaderEpoch),
    origin: 'client',
  });
  log.updateHighWatermark(log.logEndOffset);
  return result;
}

/** Reads the log from `from` on, `maxBytes` at a time, and returns each record as `offset:value`. */
export function readLogContents(
  log: PartitionLog,
  from: number = log.logStartOffset,
  maxBytes = 1000,
  limit: ReadUpperBound = 'log-end',
): string[] {
  const found: string[] = [];
  let offset = from;
  for (;;) {
    const { records } = log.read(offset, maxBytes, limit, true);
    if (records.length === 0) return found;
    for (const batch of records.flatMap((chunk) => [...iterateBatches(chunk)])) {
      for (const stored of readBatchRecords(batch)) {
        if (stored.offset >= from) found.push(`${stored.offset}:${stored.value?.toString() ?? 'null'}`);
      }
      offset = batch.nextOffset;
    }
  }
}
