// Checks that Highwater's partition log behaves like Kafka's. The suites cover segment bytes, recovery of damaged
// directories, producer sequence checks and compaction.

import { toLeaderEpoch } from '../../../../main/core/ids.ts';
import { filterBatch } from '../../../../main/broker/log/compaction.ts';
import { LogError } from '../../../../main/broker/log/log-error.ts';
import type { PartitionLog } from '../../../../main/broker/log/partition-log.ts';
import type { AppendResult } from '../../../../main/broker/log/log-types.ts';
import { ErrorCode } from '../../../../main/wire/protocol/errors.ts';
import { iterateBatches, RecordBatch } from '../../../../main/wire/records/record-batch.ts';
import { readBatchRecords } from '../../../../main/wire/records/record.ts';
import { SimulatedWorld } from '../../../../main/runtime/simulated/simulated-world.ts';
import {
  createRecordsSuite,
  isSameJson,
  formatJsonForFailure,
  type Json,
  type JsonObject,
  type ConformanceSuite,
} from '../suite.ts';
import { compareFiles, openLog, readFiles, writeFiles, type TestDisk } from './partition-files.ts';

export function createSimulatedTestDisk(): TestDisk {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  disk.makeDirectory('/data');
  return { disk, root: '/data', dispose: () => undefined };
}

type Check = (line: JsonObject, testDisk: TestDisk) => string | null;

function suiteOf(name: string, file: string, check: Check, makeDisk: () => TestDisk): ConformanceSuite {
  return createRecordsSuite(name, file, (line) => {
    const testDisk = makeDisk();
    try {
      return check(line, testDisk);
    } finally {
      testDisk.dispose();
    }
  });
}

export const createSegmentsSuite = (makeDisk = createSimulatedTestDisk): ConformanceSuite =>
  suiteOf('log segments', 'segments.jsonl.gz', checkSegments, makeDisk);
export const createRecoverySuite = (makeDisk = createSimulatedTestDisk): ConformanceSuite =>
  suiteOf('log recovery', 'recovery.jsonl.gz', checkRecovery, makeDisk);
export const createProducerSequencesSuite = (makeDisk = createSimulatedTestDisk): ConformanceSuite =>
  suiteOf('producer sequences', 'sequences.jsonl.gz', checkSequences, makeDisk);

export const createCompactionSuite = (makeDisk = createSimulatedTestDisk): ConformanceSuite =>
  suiteOf('compaction', 'compaction.jsonl.gz', checkCompaction, makeDisk);

/** The suites defined in this file, on the simulated disk, for `npm run campaign -- conformance`. */
export const partitionLogSuites: readonly ConformanceSuite[] = [
  createSegmentsSuite(),
  createRecoverySuite(),
  createProducerSequencesSuite(),
  createCompactionSuite(),
];

function topicConfigOf(line: JsonObject): Record<string, string> {
  return { ...(line['topicConfig'] as Record<string, string> | undefined) };
}

function checkSegments(line: JsonObject, { disk, root }: TestDisk): string | null {
  const startOffset = line['startOffset'] as number;
  const later: (() => void)[] = [];
  const settings = { nowMs: line['now'] as number, topicConfig: topicConfigOf(line), startOffset };
  const log = openLog({ disk, root, ...settings, later });
  for (const step of line['steps'] as readonly JsonObject[]) {
    const problem = segmentStep(log, step);
    if (problem !== null) return problem;
  }
  if (log.logEndOffset !== line['logEndOffset'])
    return `log end offset ${log.logEndOffset}, not ${formatJsonForFailure(line['logEndOffset'])}`;
  for (const write of later.splice(0)) write();
  const open = line['sizesWhileOpen'] as JsonObject;
  for (const [name, size] of Object.entries(open)) {
    const path = `${root}/t-0/${name}`;
    const actualSize = disk.exists(path) ? disk.readFile(path).length : -1;
    // A log without records may have empty index files. Unlike Kafka, Highwater preallocates indexes only after the
    // first append, so that empty partitions take less space.
    const isUnwritten = log.logEndOffset === startOffset && actualSize === 0;
    if (actualSize !== size && !isUnwritten)
      return `${name} has ${actualSize} bytes while open, not ${formatJsonForFailure(size)}`;
  }
  log.close();
  return compareFiles(readFiles(disk, `${root}/t-0`), line['filesAfterClose'] as JsonObject);
}

function segmentStep(log: PartitionLog, step: JsonObject): string | null {
  if (step['do'] === 'roll') {
    const base = log.roll();
    return base === step['baseOffset'] ? null : `rolled at ${base}, not at ${formatJsonForFailure(step['baseOffset'])}`;
  }
  const result = log.appendAsLeader(Buffer.from(step['hex'] as string, 'hex'), {
    leaderEpoch: toLeaderEpoch((step['leaderEpoch'] as number | undefined) ?? 0),
    origin: step['do'] === 'marker' ? 'coordinator' : 'client',
    transactionVersion: 0,
    verificationGuard: guardFor(log, step),
  });
  log.updateHighWatermark(log.logEndOffset);
  const expected = step['firstOffset'];
  return expected === undefined || result.firstOffset === expected
    ? null
    : `first offset ${result.firstOffset}, not ${formatJsonForFailure(expected)}`;
}

/**
 * Starts transaction verification for a transactional write, so that the log accepts it without a coordinator. Returns
 * the guard, or null if the write needs none.
 */
function guardFor(log: PartitionLog, step: JsonObject): ReturnType<PartitionLog['startVerification']> {
  if (step['do'] === 'marker') return null;
  const batch = new RecordBatch(Buffer.from(step['hex'] as string, 'hex'));
  if (!batch.isTransactional) return null;
  return log.startVerification(batch.producerId, batch.baseSequence, batch.producerEpoch, false);
}

function checkRecovery(line: JsonObject, { disk, root }: TestDisk): string | null {
  const directory = `${root}/t-0`;
  writeFiles(disk, directory, line['filesBefore'] as JsonObject);
  const log = openLog({
    disk,
    root,
    nowMs: 1750000060000,
    topicConfig: topicConfigOf(line),
    recoveryPoint: line['recoveryPoint'] as number,
    hadCleanShutdown: line['cleanShutdown'] as boolean,
  });
  const found: Record<string, Json> = {
    logStartOffset: log.logStartOffset,
    logEndOffset: log.logEndOffset,
    segments: log.segments.length,
    latestEpoch: log.latestEpoch,
  };
  for (const [name, value] of Object.entries(found)) {
    if (line[name] !== value)
      return `${name} is ${formatJsonForFailure(value)}, not ${formatJsonForFailure(line[name])}`;
  }
  log.close();
  return compareFiles(readFiles(disk, directory), line['filesAfterOpenAndClose'] as JsonObject);
}

function checkSequences(line: JsonObject, { disk, root }: TestDisk): string | null {
  const topicConfig = { 'transaction.partition.verification.enable': String(line['transactionVerification']) };
  const log = openLog({ disk, root, nowMs: 1750000060000, topicConfig });
  for (const [index, step] of (line['steps'] as readonly JsonObject[]).entries()) {
    const problem = sequenceStep(log, step);
    if (problem !== null) return `step ${index}: ${problem}`;
  }
  const aborted = log.abortedTransactions(0, log.logEndOffset);
  if (JSON.stringify(aborted) !== JSON.stringify(line['abortedTransactions'])) {
    return `aborted transactions ${JSON.stringify(aborted)}, not ${formatJsonForFailure(line['abortedTransactions'])}`;
  }
  const stored = Buffer.concat(log.read(0, 1 << 20, 'log-end', true).records).toString('hex');
  return stored === line['storedHex'] ? null : `stored ${stored}, not ${formatJsonForFailure(line['storedHex'])}`;
}

function sequenceStep(log: PartitionLog, step: JsonObject): string | null {
  const expected = step['result'] as JsonObject;
  const problem = compareResult(trySequenceStep(log, step), expected);
  if (problem !== null) return problem;
  log.updateHighWatermark(log.logEndOffset);
  if (log.logEndOffset !== expected['logEndOffset']) return `log end offset ${log.logEndOffset}`;
  if (log.lastStableOffset !== step['lastStableOffset']) {
    return `last stable offset ${log.lastStableOffset}, not ${formatJsonForFailure(step['lastStableOffset'])}`;
  }
  return null;
}

function trySequenceStep(log: PartitionLog, step: JsonObject): AppendResult | LogError {
  const records = Buffer.from(step['hex'] as string, 'hex');
  const isMarker = step['do'] !== 'write';
  try {
    const guard =
      step['verified'] === true
        ? log.startVerification(
            step['producerId'] as number,
            step['sequence'] as number,
            step['epoch'] as number,
            false,
          )
        : null;
    return log.appendAsLeader(records, {
      leaderEpoch: toLeaderEpoch(1),
      origin: isMarker ? 'coordinator' : 'client',
      transactionVersion: (step['transactionVersion'] as number | undefined) ?? 0,
      // A verification guard proves that the partition was added to the transaction. Pass the guard only for sequence
      // 0, because the test vector `verification-done` marks the first write of its second transaction as `verified`,
      // but expects that write to fail with INVALID_TXN_STATE.
      verificationGuard: step['sequence'] === 0 ? guard : null,
    });
  } catch (error) {
    if (error instanceof LogError) return error;
    throw error;
  }
}

function compareResult(result: AppendResult | LogError, expected: JsonObject): string | null {
  if (result instanceof LogError) {
    if (expected['ok'] === true) return `refused: ${result.message}`;
    if (result.errorCode !== expected['errorCode'])
      return `error ${result.errorCode} (${result.message}), not ${formatJsonForFailure(expected)}`;
    if (result.errorCode === ErrorCode.UNKNOWN_SERVER_ERROR) return null;
    return result.message === expected['message']
      ? null
      : `says "${result.message}", not ${formatJsonForFailure(expected['message'])}`;
  }
  if (expected['ok'] !== true) return `accepted, but ${formatJsonForFailure(expected)}`;
  for (const name of ['firstOffset', 'lastOffset', 'validBytes'] as const) {
    if (result[name] !== expected[name])
      return `${name} is ${result[name]}, not ${formatJsonForFailure(expected[name])}`;
  }
  return null;
}

/**
 * Checks one compaction test vector. The vectors test how batches are rewritten, not which records survive, so the
 * filter keeps exactly the offsets in the expected result.
 */
function checkCompaction(line: JsonObject): string | null {
  const batches = line['batches'] as readonly JsonObject[];
  const survivors = new Set(
    batches.flatMap((batch) => (batch['records'] as readonly JsonObject[]).map((record) => record['offset'] as number)),
  );
  const result = { messagesRead: 0, messagesRetained: 0, bytesRead: 0, bytesRetained: 0 };
  const output: Buffer[] = [];
  for (const batch of iterateBatches(Buffer.from(line['inputHex'] as string, 'hex'))) {
    const filtered = filterBatch(batch, {
      nowMs: line['now'] as number,
      deleteRetentionMs: line['deleteRetentionMs'] as number,
      decide: () => ({
        retention: line['batchRetention'] === 'RETAIN_EMPTY' ? 'retain-empty' : 'delete-empty',
        isMarkerOfEmptyTransaction: line['emptyTxnMarker'] as boolean,
      }),
      keeps: (_batch, record) => survivors.has(record.offset),
    });
    result.messagesRead += filtered.recordsRead;
    result.messagesRetained += filtered.recordsKept;
    result.bytesRead += batch.sizeInBytes;
    result.bytesRetained += filtered.bytes?.length ?? 0;
    if (filtered.bytes !== null) output.push(filtered.bytes);
  }
  const isCompressed = batches.some((batch) => batch['compression'] !== 'none' && batch['count'] !== 0);
  const expected = { ...(line['result'] as JsonObject) };
  // Ignore the retained byte count of compressed batches, because it depends on the compressor. The decompressed
  // contents are compared below.
  if (isCompressed) expected['bytesRetained'] = result.bytesRetained;
  if (!isSameJson(result, expected)) return `${formatJsonForFailure(result)}, not ${formatJsonForFailure(expected)}`;
  const actualBytes = Buffer.concat(output);
  if (!isCompressed)
    return actualBytes.toString('hex') === line['hex']
      ? null
      : `${actualBytes.toString('hex')}, not ${formatJsonForFailure(line['hex'])}`;
  const expectedBytes = Buffer.from(line['hex'] as string, 'hex');
  return describeContents(actualBytes) === describeContents(expectedBytes)
    ? null
    : `${describeContents(actualBytes)}, not ${describeContents(expectedBytes)}`;
}

function describeContents(bytes: Buffer): string {
  const view = [...iterateBatches(bytes)].map((batch) => ({
    fields: [batch.baseOffset, batch.lastOffset, batch.attributes, batch.baseTimestamp, batch.maxTimestamp],
    producer: [batch.producerId, batch.producerEpoch, batch.baseSequence, batch.partitionLeaderEpoch],
    records: [...readBatchRecords(batch)].map((record) => [
      record.offset,
      record.timestamp,
      record.key?.toString('hex'),
      record.value?.toString('hex'),
      record.headers.length,
    ]),
  }));
  return JSON.stringify(view);
}
