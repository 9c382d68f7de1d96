// Collects the lines of one `messages.lines` response. Plain text and values with a schema are written straight from
// their batch, because an object for each record would cost several times as much as fetching it. The module does no I/O.

import type { RecordEndpointOutputs, PartitionOffset } from '../../contract/endpoints/records.ts';
import { mergeDecodeFailureCounts, type DecodeFailureCount, type LineCounts } from '../../contract/undecoded.ts';
import { mergeRecordsByTimestamp } from '../../core/collections/merge-by-time.ts';
import { findSpecialByte } from '../../core/encoding/byte-scan.ts';
import {
  formatTextRecordAsJson,
  isUncommitted,
  type TextHeader,
  type TextPart,
} from '../../serde/records/record-text.ts';
import type { RecordBatch } from '../../wire/records/record-batch.ts';
import { type BatchCursor, RecordCursor, type StoredRecord } from '../../wire/records/record.ts';
import {
  formatDecodedLine,
  hasDecodedText,
  isPrintedAsIs,
  type DecodedLine,
  type LineOptions,
  type RecordForLine,
} from './decoded-lines.ts';
import type { InPlaceDecoder } from './in-place-decoder.ts';
import { LineBuffer } from './line-buffer.ts';
import { mayUseSchema, type RecordDecoder } from './record-decoder.ts';
import type { RecordViewContext } from './record-view.ts';

/** Consecutive lines of one partition that stay together when the partitions are interleaved. */
type LineRun = PartitionOffset & {
  readonly timestamp: number;
  readonly isUncommitted: boolean;
  /** The range of the lines in the buffer. */
  from: number;
  to: number;
  count: number;
  tombstones: number;
  /** Set if the run is a single record that can be formatted only after its schemas have been looked up. */
  waiting: RecordForLine | null;
  /** Set if the run is a single record whose decoding must be reported. */
  report: DecodedLine | null;
};

type FinishedLines = Pick<RecordEndpointOutputs['messages.lines'], 'lines' | 'undecoded'> &
  LineCounts & {
    /** The first record of each run that exceeded `countMax`, in offset order within each partition. */
    readonly excess: readonly PartitionOffset[];
  };

const lineFeed = 0x0a;
const noHeaders: readonly TextHeader[] = [];

export class RecordLines {
  readonly #options: LineOptions;
  readonly #countMax: number | null;
  readonly #decoder: RecordDecoder;
  readonly #buffer: LineBuffer;
  /** Holds the JSON of one key or value, while its line is put together. */
  readonly #partBuffer = new LineBuffer();
  readonly #runs: LineRun[] = [];
  /** The run that the next line may join. */
  #openRun: LineRun | null = null;

  /** `buffer` is overwritten, and may be reused after `finish`. */
  constructor(options: LineOptions & { readonly countMax: number | null }, decoder: RecordDecoder, buffer: LineBuffer) {
    this.#options = options;
    this.#countMax = options.countMax;
    this.#decoder = decoder;
    this.#buffer = buffer;
    buffer.length = 0;
  }

  /** Adds the record at the cursor. The records of a partition must be added in offset order. */
  add(context: RecordViewContext, batch: RecordBatch, cursor: BatchCursor): void {
    const from = this.#buffer.length;
    if (cursor instanceof RecordCursor && this.#writePlainLine(context, batch, cursor)) {
      this.#buffer.writeByte(lineFeed);
      this.#addToRun(context, cursor, cursor.valueLength < 0, from);
      return;
    }
    const { partition, transaction } = context;
    const record = cursor.toRecord();
    const source = { partition, transaction, record, timestampType: batch.timestampType, isControl: batch.isControl };
    const isReady = source.isControl || !hasDecodedText(this.#options) || this.#decoder.isReady(record);
    const report = isReady ? this.#writeDecodedLine(source) : null;
    if (isReady && report === null) return void this.#addToRun(context, record, record.value === null, from);
    this.#openRun = null;
    const run = this.#addToRun(context, record, record.value === null, from);
    [run.report, run.waiting, this.#openRun] = [report, isReady ? null : source, null];
  }

  /** The records whose schemas the decoder must have before `finish` is called. */
  get waitingRecords(): readonly StoredRecord[] {
    return this.#runs.flatMap(({ waiting }) => waiting?.record ?? []);
  }

  /** Interleaves the partitions by timestamp, and returns up to `countMax` lines. */
  finish(): FinishedLines {
    // The merge is stable, so sorting first makes the partition number break ties between equal timestamps.
    const merged = mergeRecordsByTimestamp(this.#runs.sort((a, b) => a.partition - b.partition));
    const runs = merged.slice(0, this.#countMax ?? Infinity);
    const counts = { count: 0, tombstones: 0, uncommitted: 0, guessed: 0, failedLookups: 0 };
    let undecoded: readonly DecodeFailureCount[] = [];
    let flawed: readonly DecodeFailureCount[] = [];
    for (const run of runs) {
      if (run.waiting !== null) {
        run.from = this.#buffer.length;
        run.report = this.#writeDecodedLine(run.waiting);
        run.to = this.#buffer.length;
      }
      counts.count += run.count;
      counts.tombstones += run.tombstones;
      if (run.isUncommitted) counts.uncommitted += run.count;
      if (run.report === null) continue;
      const { failure, flaw, hasFailedLookup, isGuessed } = run.report;
      if (failure !== null) undecoded = mergeDecodeFailureCounts(undecoded, [{ reason: failure, count: 1 }]);
      if (flaw !== undefined) flawed = mergeDecodeFailureCounts(flawed, [{ reason: flaw, count: 1 }]);
      if (hasFailedLookup) counts.failedLookups += 1;
      if (isGuessed) counts.guessed += 1;
    }
    return { ...counts, undecoded, flawed, lines: this.#buffer.gather(runs), excess: merged.slice(runs.length) };
  }

  /** Accounts for the line that was just written from position `from`. */
  #addToRun(
    context: RecordViewContext,
    { offset, timestamp }: Pick<StoredRecord, 'offset' | 'timestamp'>,
    isTombstone: boolean,
    from: number,
  ): LineRun {
    const { partition } = context;
    let run = this.#openRun;
    if (run?.partition !== partition || timestamp > run.timestamp || run.isUncommitted !== isUncommitted(context)) {
      run = {
        partition,
        offset,
        timestamp,
        isUncommitted: isUncommitted(context),
        from,
        to: from,
        count: 0,
        tombstones: 0,
        waiting: null,
        report: null,
      };
      this.#runs.push(run);
      // A response with a limit can end after any record, so each of its records needs a run of its own.
      this.#openRun = this.#countMax === null ? run : null;
    }
    run.to = this.#buffer.length;
    run.count += 1;
    if (isTombstone) run.tombstones += 1;
    return run;
  }

  /** Writes a line without its line feed. Returns false, and writes nothing, if the record needs `RecordDecoder`. */
  #writePlainLine({ partition, transaction }: RecordViewContext, batch: RecordBatch, cursor: RecordCursor): boolean {
    const { format } = this.#options;
    if (format === 'json') {
      if (!this.#decoder.keepsText) return false;
      const { offset, exactTimestamp: timestamp } = cursor;
      const position = { partition, offset, timestamp, timestampType: batch.timestampType, transaction };
      const line = formatTextRecordAsJson(
        position,
        this.#decodePart(cursor, this.#decoder.inPlace.key) ?? cursor.keyByteString(),
        this.#decodePart(cursor, this.#decoder.inPlace.value) ?? cursor.valueByteString(),
        headersOf(cursor),
      );
      if (line !== null) this.#buffer.writeByteString(line);
      return line !== null;
    }
    const decoder = this.#decoder.inPlace.value;
    const schema = format === 'values' ? decoder.findSchema(cursor) : null;
    if (schema !== null) return decoder.writeJson(schema, cursor, this.#buffer, 'exact');
    const isPlain = format === 'raw' || (format === 'values' && !mayUseSchema(cursor) && hasTextValue(cursor));
    if (isPlain) this.#buffer.writeValue(cursor);
    return isPlain;
  }

  /** Returns a key or value together with its JSON, or null if it has no schema with which it can be decoded in place. */
  #decodePart(cursor: RecordCursor, decoder: InPlaceDecoder): TextPart {
    const schema = decoder.findSchema(cursor);
    this.#partBuffer.length = 0;
    if (schema === null || !decoder.writeJson(schema, cursor, this.#partBuffer, 'exact')) return null;
    const from = decoder.startOf(cursor);
    const base64 = cursor.recordBytes.toString('base64', from, from + decoder.lengthOf(cursor));
    return { base64, decoded: this.#partBuffer.toString('latin1') };
  }

  /** Returns the result of decoding if the response must report it, and null otherwise. */
  #writeDecodedLine(source: RecordForLine): DecodedLine | null {
    const decoded = formatDecodedLine(source, this.#options, this.#decoder);
    const { line, failure, flaw, isGuessed } = decoded;
    if (typeof line === 'string') this.#buffer.writeText(line);
    else this.#buffer.writeBytes(line);
    this.#buffer.writeByte(lineFeed);
    return failure !== null || flaw !== undefined || isGuessed ? { ...decoded, line: '' } : null;
  }
}

function headersOf(cursor: RecordCursor): readonly TextHeader[] {
  if (cursor.headerCount === 0) return noHeaders;
  const headers: TextHeader[] = [];
  cursor.everyHeader((nameAt, nameLength, valueAt, valueLength) => {
    const key = cursor.sliceByteString(nameAt, nameAt + nameLength);
    headers.push({ key, value: valueLength < 0 ? null : cursor.sliceByteString(valueAt, valueAt + valueLength) });
    return true;
  });
  return headers;
}

function hasTextValue({ recordBytes, recordView, valueAt, valueLength }: RecordCursor): boolean {
  const end = valueAt + Math.max(0, valueLength);
  const specialAt = findSpecialByte(recordView, valueAt, end);
  return specialAt === end || isPrintedAsIs(recordBytes.subarray(specialAt, end));
}
