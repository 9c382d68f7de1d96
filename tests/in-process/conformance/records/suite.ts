// Conformance suites for record batches. They cover reading every batch format, building batches, the bytes that a
// leader stores, and the error for each invalid batch. Kafka's own classes generated the expected results.

import { ErrorCode, type ErrorName } from '../../../../main/wire/protocol/errors.ts';
import { BatchBuilder, buildEmptyBatch, type BatchOptions } from '../../../../main/wire/records/batch-builder.ts';
import type { CompressionType } from '../../../../main/wire/records/compression-type.ts';
import {
  buildControlBatch,
  buildEndTransactionMarker,
  type ControlRecord,
  readControlRecord,
  readEndTransactionMarker,
} from '../../../../main/wire/records/control-records.ts';
import { RecordsError } from '../../../../main/wire/records/errors.ts';
import { iterateBatches, forEachBatch, RecordBatch } from '../../../../main/wire/records/record-batch.ts';
import { RecordCursor, readBatchRecords } from '../../../../main/wire/records/record.ts';
import {
  type AppendFailure,
  type AppendValidationResult,
  checkProduceRecords,
  type LeaderAppendSettings,
  validateForFollower,
  validateForLeader,
} from '../../../../main/wire/records/validation.ts';
import {
  createRecordsSuite,
  type JsonObject,
  isSameJson,
  formatJsonForFailure,
  type ConformanceSuite,
} from '../suite.ts';
import { describeBatch } from './describe-batch.ts';

function bytesOf(line: JsonObject, name: string): Buffer {
  return Buffer.from(line[name] as string, 'hex');
}

export const recordBatchFormatSuite = createRecordsSuite('record batches', 'batches.jsonl.gz', checkBatches);
export const legacyFormatsSuite = createRecordsSuite('old message formats', 'legacy.jsonl.gz', checkBatches);
export const kraftControlSuite = createRecordsSuite('kraft control records', 'kraft-control.jsonl.gz', (line) => {
  return checkBatches(line) ?? checkControlRewrite(line);
});
export const leaderAppendSuite = createRecordsSuite('append as leader', 'append.jsonl.gz', checkAppend);
export const invalidBatchesSuite = createRecordsSuite('refused records', 'invalid.jsonl.gz', checkInvalid);

export const recordBatchSuites: readonly ConformanceSuite[] = [
  recordBatchFormatSuite,
  legacyFormatsSuite,
  kraftControlSuite,
  leaderAppendSuite,
  invalidBatchesSuite,
];

function checkBatches(line: JsonObject): string | null {
  const buffer = bytesOf(line, 'hex');
  const found: JsonObject[] = [];
  const end = forEachBatch(buffer, (batch) => {
    batch.ensureValid();
    found.push(describeBatch(batch));
  });
  if (!isSameJson(found, line['batches']))
    return `read as ${formatJsonForFailure(found, 2000)} instead of ${formatJsonForFailure(line['batches'], 2000)}`;
  const validBytes = (line['validBytes'] ?? buffer.length) as number;
  if (end !== validBytes) return `whole batches end at ${end}, not ${validBytes}`;
  for (const batch of iterateBatches(buffer)) {
    // Do not try to rebuild legacy batches or batches with integers beyond 2^53. Highwater can read those, but cannot
    // build them.
    const problem = batch.isLegacy || line['big'] === true ? null : checkRewrite(batch);
    if (problem !== null) return problem;
  }
  return null;
}

/** Rebuilds the batch. It must have the same bytes if uncompressed, and the same contents if compressed. */
function checkRewrite(batch: RecordBatch): string | null {
  const options: BatchOptions = {
    baseOffset: batch.baseOffset,
    partitionLeaderEpoch: batch.partitionLeaderEpoch,
    compression: batch.compression,
    producerId: batch.producerId,
    producerEpoch: batch.producerEpoch,
    baseSequence: batch.baseSequence,
    isTransactional: batch.isTransactional,
    isControl: batch.isControl,
    ...(batch.deleteHorizonMs === null ? {} : { deleteHorizonMs: batch.deleteHorizonMs }),
  };
  const cursor = new RecordCursor(batch);
  const builder = new BatchBuilder(options);
  const copier = new BatchBuilder(options);
  while (cursor.next()) {
    const timestamp = batch.baseTimestamp + cursor.timestampDelta;
    builder.append({ ...cursor.toRecord(), timestamp });
    copier.appendFrom(cursor, cursor.offset, timestamp);
  }
  for (const built of [builder.build(batch.lastOffset), copier.build(batch.lastOffset)]) {
    const rebuilt = new RecordBatch(batch.recordCount === 0 ? buildEmptyBatch(options, batch.lastOffset) : built);
    if (batch.isLogAppendTime) rebuilt.setMaxTimestamp('LogAppendTime', batch.maxTimestamp);
    if (!batch.isCompressed) {
      if (!rebuilt.bytes.equals(batch.bytes)) return `built as ${rebuilt.bytes.toString('hex')}`;
      continue;
    }
    rebuilt.ensureValid();
    const contents = comparable(rebuilt);
    if (!isSameJson(contents, comparable(batch)))
      return `built with ${batch.compression} it reads ${formatJsonForFailure(contents, 2000)}`;
  }
  return null;
}

/** Describes a batch without the fields that depend on the compressor. */
function comparable(batch: RecordBatch): JsonObject {
  return { ...describeBatch(batch), position: 0, sizeInBytes: 0, crc: 0 };
}

function checkControlRewrite(line: JsonObject): string | null {
  const parts: Buffer[] = [];
  for (const batch of iterateBatches(bytesOf(line, 'hex'))) {
    const options = {
      baseOffset: batch.baseOffset,
      partitionLeaderEpoch: batch.partitionLeaderEpoch,
      timestampMs: batch.maxTimestamp,
    };
    const records = [...readBatchRecords(batch)].map((record) => readControlRecord(record));
    const known = records.filter((record): record is Exclude<ControlRecord, { type: 'UNKNOWN' }> => {
      return record.type !== 'UNKNOWN';
    });
    const marker = readEndTransactionMarker(batch);
    const { producerId, producerEpoch } = batch;
    parts.push(
      marker === null
        ? buildControlBatch(options, known)
        : buildEndTransactionMarker({ ...options, ...marker, producerId, producerEpoch }),
    );
  }
  const built = Buffer.concat(parts).toString('hex');
  return built === line['hex'] ? null : `built as ${built}`;
}

const defaults: LeaderAppendSettings = {
  topicPartition: 't-0',
  origin: 'client',
  leaderEpoch: 5,
  nextOffset: 0,
  nowMs: 1750000060000,
  compressionType: 'producer',
  timestampType: 'CreateTime',
  timestampBeforeMaxMs: 2 ** 63,
  timestampAfterMaxMs: 3600000,
  messageBytesMax: 1048588,
  segmentBytesMax: 1073741824,
  isCompacted: false,
};

function settingsOf(line: JsonObject): LeaderAppendSettings {
  const config = (line['topicConfig'] ?? {}) as Readonly<Record<string, string>>;
  const compression = config['compression.type'] ?? 'producer';
  return {
    ...defaults,
    leaderEpoch: (line['leaderEpoch'] ?? defaults.leaderEpoch) as number,
    nowMs: (line['now'] ?? defaults.nowMs) as number,
    nextOffset: Math.max(0, (line['firstOffset'] ?? 0) as number),
    compressionType: compression === 'uncompressed' ? 'none' : (compression as CompressionType | 'producer'),
    timestampType: (config['message.timestamp.type'] ?? 'CreateTime') as 'CreateTime' | 'LogAppendTime',
    timestampBeforeMaxMs: Number(config['message.timestamp.before.max.ms'] ?? defaults.timestampBeforeMaxMs),
    messageBytesMax: Number(config['max.message.bytes'] ?? defaults.messageBytesMax),
    segmentBytesMax: Number(config['internal.segment.bytes'] ?? defaults.segmentBytesMax),
    isCompacted: config['cleanup.policy'] === 'compact',
  };
}

function checkAppend(line: JsonObject): string | null {
  const settings = settingsOf(line);
  const result = validateForLeader(bytesOf(line, 'inputHex'), settings);
  if (!result.ok) return `refused: ${result.message}`;
  for (const name of ['firstOffset', 'lastOffset', 'maxTimestamp'] as const) {
    if (result[name] !== line[name]) return `${name} is ${result[name]}, not ${formatJsonForFailure(line[name])}`;
  }
  if (result.logAppendTimeMs !== line['logAppendTime']) return `logAppendTime is ${result.logAppendTimeMs}`;
  const stored = new RecordBatch(result.records);
  stored.ensureValid();
  const expected = new RecordBatch(bytesOf(line, 'hex'));
  if (settings.compressionType === 'gzip') {
    if (!isSameJson(comparable(stored), comparable(expected)))
      return `stored ${formatJsonForFailure(describeBatch(stored), 2000)}`;
  } else if (result.records.toString('hex') !== line['hex']) {
    return `stored ${result.records.toString('hex')}`;
  }
  return null;
}

type Expected = {
  readonly ok: boolean;
  readonly error?: ErrorName;
  readonly errorCode?: number;
  readonly message?: string | null;
  readonly inner?: string;
  readonly innerMessage?: string;
  readonly recordErrors?: JsonObject[];
  readonly firstOffset?: number;
  readonly lastOffset?: number;
  readonly validBytes?: number;
};

/**
 * The test vector whose batch length overflows Kafka's 32-bit size calculation. Kafka fails with an internal error,
 * whereas Highwater treats the batch as truncated.
 */
const overflowCase = 'batch-length-2147483647';

function checkInvalid(line: JsonObject): string | null {
  const buffer = bytesOf(line, 'hex');
  const settings = settingsOf(line);
  const steps: readonly (readonly [string, () => AppendFailure | AppendValidationResult | null])[] = [
    ['iterate', () => iterate(buffer, true)],
    ['iterateWithoutCheck', () => iterate(buffer, false)],
    ['produceRequest', () => checkProduceRecords(buffer, 13)],
    ['appendAsLeader', () => validateForLeader(Buffer.from(buffer), settings)],
    ['appendAsFollower', () => appendAsFollower(buffer, settings)],
  ];
  if (line['case'] === overflowCase) return iterate(buffer, true) === null ? null : 'a cut tail is no error';
  const problems = steps.map(([name, run]) => {
    const problem = compare(line[name] as unknown as Expected, run());
    return problem === null ? null : `${name}: ${problem}`;
  });
  problems.push(checkProduceError(line, buffer, settings));
  const found = problems.filter((problem) => problem !== null);
  return found.length === 0 ? null : found.join('; ');
}

function iterate(buffer: Buffer, checks: boolean): AppendFailure | null {
  try {
    forEachBatch(buffer, (batch) => {
      if (checks) batch.ensureValid();
      for (const record of readBatchRecords(batch)) void record;
    });
    return null;
  } catch (error) {
    if (!(error instanceof RecordsError)) throw error;
    return { ok: false, errorCode: error.errorCode, message: error.message, recordErrors: error.recordErrors };
  }
}

/** Simulates a follower's append: validates the batches, and then decodes any transaction markers in them. */
function appendAsFollower(buffer: Buffer, settings: LeaderAppendSettings): AppendValidationResult {
  const stamped = Buffer.from(buffer);
  const result = validateForFollower(stamped, settings);
  if (!result.ok) return result;
  try {
    for (const batch of iterateBatches(result.records)) if (batch.hasProducerId) readEndTransactionMarker(batch);
    return result;
  } catch (error) {
    if (!(error instanceof RecordsError)) throw error;
    return { ok: false, errorCode: error.errorCode, message: error.message, recordErrors: error.recordErrors };
  }
}

function compare(expected: Expected, result: AppendFailure | AppendValidationResult | null): string | null {
  if (expected.ok) {
    if (result === null) return null;
    if (!result.ok) return `refused: ${result.message}`;
    for (const name of ['firstOffset', 'lastOffset'] as const) {
      if (expected[name] !== undefined && expected[name] !== result[name]) return `${name} is ${result[name]}`;
    }
    return null;
  }
  if (result === null || result.ok) return `accepted, Kafka says ${expected.message ?? expected.error ?? ''}`;
  // Where Kafka fails with an internal error, any rejection is acceptable.
  if (expected.error === 'UNKNOWN_SERVER_ERROR') return null;
  if (result.errorCode !== expected.errorCode) return `error ${result.errorCode} (${result.message})`;
  const message = expected.innerMessage ?? expected.message;
  if (result.message !== message) return `says "${result.message}" instead of "${message ?? ''}"`;
  const recordErrors = expected.recordErrors ?? [];
  if (!isSameJson(result.recordErrors, recordErrors))
    return `record errors ${formatJsonForFailure(result.recordErrors)}`;
  return null;
}

function checkProduceError(line: JsonObject, buffer: Buffer, settings: LeaderAppendSettings): string | null {
  const expected = line['produceError'] as ErrorName;
  // Kafka rejects a transactional batch that comes without a transactional id. In Highwater the Produce handler does
  // that, so here only check that the transactional bit is detected.
  if (expected === 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED') {
    return new RecordBatch(buffer).isTransactional ? null : 'produceError: the transactional bit is not seen';
  }
  const first = checkProduceRecords(buffer, 13) ?? validateForLeader(Buffer.from(buffer), settings);
  const code = first.ok ? ErrorCode.NONE : first.errorCode;
  if (expected === 'UNKNOWN_SERVER_ERROR') return first.ok ? 'produceError: accepted' : null;
  return code === ErrorCode[expected] ? null : `produceError: ${code} instead of ${expected}`;
}
