// Reads the records of a batch. RecordCursor iterates without per-record allocation, and readBatchRecords yields
// objects.

import { decodeHeaderName } from '../../core/text/header-name.ts';
import { type Timestamp, parseRecordTimestamp } from '../../core/time/timestamp.ts';
import { decompress, type DecompressOptions } from './compression/compression.ts';
import { createCorruptRecordError, createInvalidRecordError, type RecordsError } from './errors.ts';
import { readVarlongAsBigInt } from './varints.ts';
import { readLegacyMessages, type LegacyMessage } from './legacy.ts';
import { incrementSequence, type RecordBatch, recordBatchOverheadBytes } from './record-batch.ts';

/**
 * A record header. Any bytes of `key` that are not valid UTF-8 are escaped as described in main/core/text/header-name.ts.
 */
export type RecordHeader = { readonly key: string; readonly value: Buffer | null };

export type StoredRecord = {
  readonly offset: number;
  /**
   * The record's timestamp, rounded if it is beyond 2^53. Use it for comparisons, and use `exactTimestamp` where every
   * digit matters.
   */
  readonly timestamp: number;
  readonly exactTimestamp: Timestamp;
  /** The record's sequence number, or −1 if its batch has none, for example because the producer is not idempotent. */
  readonly sequence: number;
  /** The key and value are views of the batch, or of its decompressed contents. */
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly RecordHeader[];
  readonly sizeInBytes: number;
};

const noHeaders: readonly RecordHeader[] = [];
/** The number of bytes that a cursor converts to a byte string at once. */
const windowBytes = 16_384;

/**
 * Iterates over the records of a format 2 batch. After `next()` returns true, the fields describe the current record,
 * and `key()`, `value()` and `headers()` extract its contents on demand. `next()` validates each record in full and
 * throws RecordsError at the first malformed one.
 */
export class RecordCursor {
  private bytes: Buffer;
  private startAt = 0;
  private at = 0;
  private end = 0;
  private count = 0;
  private remaining = 0;
  private baseOffset = 0;
  private baseTimestamp = 0;
  /** The base timestamp as a bigint. It is set only if the value is beyond 2^53, where `baseTimestamp` is rounded. */
  private exactBaseTimestamp: bigint | null = null;
  private baseSequence = -1;
  private logAppendTime: number | null = null;
  /** The part of `bytes` from `windowAt` that was last converted to a byte string. */
  private window = '';
  private windowAt = 0;
  private view: DataView | null = null;

  offset = 0;
  offsetDelta = 0;
  timestamp = 0;
  timestampDelta = 0;
  attributes = 0;
  /** The size of the record, including its length prefix. */
  sizeInBytes = 0;
  /** The lengths of the current record's key and value. A negative length means null. */
  keyLength = -1;
  valueLength = -1;
  headerCount = 0;
  /** The positions of the key and value in `recordBytes`. */
  keyAt = 0;
  valueAt = 0;
  private headersAt = 0;
  /** Position of the record's first byte (its length prefix) in `recordBytes`. */
  position = 0;
  /**
   * Start of the key, value and headers in `recordBytes`, including their length prefixes. They end at `endPosition`.
   */
  payloadPosition = 0;

  constructor(batch: RecordBatch, options: DecompressOptions = {}) {
    this.bytes = batch.buffer;
    this.open(batch, options);
  }

  /** Resets the cursor to the start of another batch. */
  open(batch: RecordBatch, options: DecompressOptions = {}): this {
    const size = batch.sizeInBytes;
    if (size < recordBatchOverheadBytes) {
      throw createCorruptRecordError(
        `Record batch is corrupt (the size ${size} is smaller than the minimum allowed overhead ${recordBatchOverheadBytes})`,
      );
    }
    const count = batch.recordCount ?? 0;
    if (count < 0) throw createInvalidRecordError(`Found invalid record count ${count} in magic v${batch.magic} batch`);
    if (batch.isCompressed) {
      const packed = batch.buffer.subarray(batch.recordsPosition, batch.endPosition);
      // Skip decompression if the batch has no records, because the cursor will not read its payload.
      this.bytes = count === 0 ? packed : decompress(batch.compression, packed, options);
      this.startAt = 0;
      this.end = this.bytes.length;
    } else {
      this.bytes = batch.buffer;
      this.startAt = batch.recordsPosition;
      this.end = batch.endPosition;
    }
    this.window = '';
    this.view = null;
    this.count = count;
    this.baseOffset = batch.baseOffset;
    this.baseTimestamp = batch.baseTimestamp;
    this.exactBaseTimestamp = Number.isSafeInteger(this.baseTimestamp) ? null : batch.exactBaseTimestamp;
    this.baseSequence = batch.baseSequence;
    this.logAppendTime = batch.isLogAppendTime ? batch.maxTimestamp : null;
    return this.rewind();
  }

  /** Moves back to before the first record, without decompressing again. */
  rewind(): this {
    this.at = this.startAt;
    this.remaining = this.count;
    return this;
  }

  /** The buffer that holds the records: the batch's own buffer, or its decompressed contents. */
  get recordBytes(): Buffer {
    return this.bytes;
  }

  /** The same bytes as `recordBytes`, for reading several at once. */
  get recordView(): DataView {
    return (this.view ??= new DataView(this.bytes.buffer, this.bytes.byteOffset, this.bytes.length));
  }

  /** The end of the batch's last record in `recordBytes`. */
  get recordsEndPosition(): number {
    return this.end;
  }

  /** The size of all records of the batch, after decompression. */
  get recordsSizeInBytes(): number {
    return this.end - this.startAt;
  }

  get endPosition(): number {
    return this.at;
  }

  /**
   * The record's timestamp with every digit. The `timestamp` field is a JavaScript number, which rounds values beyond
   * 2^53.
   */
  get exactTimestamp(): Timestamp {
    // The base timestamp and the delta are read as numbers, so either one is rounded if it is beyond 2^53. If that
    // happened, `timestamp` may be wrong even though it is below 2^53.
    const isRounded = this.exactBaseTimestamp !== null || !Number.isSafeInteger(this.timestampDelta);
    if (this.logAppendTime !== null || (!isRounded && Number.isSafeInteger(this.timestamp))) return this.timestamp;
    let at = this.position;
    while ((this.bytes[at] ?? 0) >= 0x80) at++;
    // The timestamp delta follows the length varint and the attributes byte.
    const delta = readVarlongAsBigInt(this.bytes, at + 2);
    const sum = BigInt.asIntN(64, (this.exactBaseTimestamp ?? BigInt(this.baseTimestamp)) + delta);
    return parseRecordTimestamp(String(sum)) ?? this.timestamp;
  }

  get sequence(): number {
    return this.baseSequence < 0 ? -1 : incrementSequence(this.baseSequence, this.offsetDelta);
  }

  next(): boolean {
    if (this.remaining === 0) return false;
    if (this.at >= this.end) throw createInvalidRecordError('Incorrect declared batch size, premature EOF reached');
    this.position = this.at;
    const size = this.readSize();
    const bodyAt = this.at;
    if (this.end - bodyAt < size) {
      throw createInvalidRecordError(
        `Invalid record size: expected ${size} bytes in record payload, but instead the buffer has only ` +
          `${this.end - bodyAt} remaining bytes.`,
      );
    }
    this.readBody();
    if (this.at - bodyAt !== size) {
      throw createInvalidRecordError(
        `Invalid record size: expected to read ${size} bytes in record payload, but instead read ${this.at - bodyAt}`,
      );
    }
    this.sizeInBytes = this.at - this.position;
    if (--this.remaining === 0 && this.at !== this.end) {
      throw createInvalidRecordError('Incorrect declared batch size, records still remaining in file');
    }
    return true;
  }

  key(): Buffer | null {
    return this.keyLength < 0 ? null : this.bytes.subarray(this.keyAt, this.keyAt + this.keyLength);
  }

  value(): Buffer | null {
    return this.valueLength < 0 ? null : this.bytes.subarray(this.valueAt, this.valueAt + this.valueLength);
  }

  /** Returns the key as a byte string, which has one character per byte. */
  keyByteString(): string | null {
    return this.keyLength < 0 ? null : this.sliceByteString(this.keyAt, this.keyAt + this.keyLength);
  }

  valueByteString(): string | null {
    return this.valueLength < 0 ? null : this.sliceByteString(this.valueAt, this.valueAt + this.valueLength);
  }

  /** Whether the key or the value starts with a zero byte. */
  get hasLeadingZero(): boolean {
    return (
      (this.keyLength > 0 && this.bytes[this.keyAt] === 0) || (this.valueLength > 0 && this.bytes[this.valueAt] === 0)
    );
  }

  headers(): readonly RecordHeader[] {
    if (this.headerCount === 0) return noHeaders;
    const headers: RecordHeader[] = [];
    this.everyHeader((nameAt, nameLength, valueAt, valueLength) => {
      const text = this.bytes.toString('utf8', nameAt, nameAt + nameLength);
      // If the text contains the Unicode replacement character, the header key may not be valid UTF-8, so decode it
      // again without losing bytes.
      const key = text.includes('\ufffd') ? decodeHeaderName(this.bytes.subarray(nameAt, nameAt + nameLength)) : text;
      headers.push({ key, value: valueLength < 0 ? null : this.bytes.subarray(valueAt, valueAt + valueLength) });
      return true;
    });
    return headers;
  }

  /** Whether `accepts` returns true for the positions of each header in `recordBytes`. A negative length means null. */
  everyHeader(accepts: (nameAt: number, nameLength: number, valueAt: number, valueLength: number) => boolean): boolean {
    const resumeAt = this.at;
    this.at = this.headersAt;
    let isAccepted = true;
    for (let index = 0; isAccepted && index < this.headerCount; index++) {
      const nameLength = this.readVarint();
      const nameAt = this.at;
      this.at += nameLength;
      const valueLength = this.readVarint();
      isAccepted = accepts(nameAt, nameLength, this.at, valueLength);
      this.at += Math.max(0, valueLength);
    }
    this.at = resumeAt;
    return isAccepted;
  }

  /** Returns the current record as an object that stays valid after the cursor moves. */
  toRecord(): StoredRecord {
    return {
      offset: this.offset,
      timestamp: this.timestamp,
      exactTimestamp: this.exactTimestamp,
      sequence: this.sequence,
      key: this.key(),
      value: this.value(),
      headers: this.headers(),
      sizeInBytes: this.sizeInBytes,
    };
  }

  /** Converts many records at once, because slicing a string costs a fraction of creating a Buffer or decoding one. */
  sliceByteString(from: number, to: number): string {
    if (from < this.windowAt || to > this.windowAt + this.window.length) {
      this.window = this.bytes.toString('latin1', from, Math.max(to, Math.min(this.end, from + windowBytes)));
      this.windowAt = from;
    }
    return this.window.slice(from - this.windowAt, to - this.windowAt);
  }

  private readBody(): void {
    if (this.at >= this.end) throw invalidStructureError();
    this.attributes = this.bytes[this.at++] ?? 0;
    this.timestampDelta = this.readVarlong();
    this.timestamp = this.logAppendTime ?? this.baseTimestamp + this.timestampDelta;
    this.offsetDelta = this.readVarint();
    this.offset = this.baseOffset + this.offsetDelta;
    this.payloadPosition = this.at;
    this.keyLength = this.readLength();
    this.keyAt = this.at;
    this.at += Math.max(0, this.keyLength);
    this.valueLength = this.readLength();
    this.valueAt = this.at;
    this.at += Math.max(0, this.valueLength);
    const headerCount = this.readVarint();
    this.headerCount = headerCount;
    this.headersAt = this.at;
    if (headerCount !== 0) this.skipHeaders(headerCount);
  }

  private skipHeaders(headerCount: number): void {
    if (headerCount < 0) throw createInvalidRecordError(`Found invalid number of record headers ${headerCount}`);
    if (headerCount > this.end - this.at) {
      throw createInvalidRecordError(
        `Found invalid number of record headers. ${headerCount} is larger than the remaining size of the buffer`,
      );
    }
    for (let index = 0; index < headerCount; index++) {
      const keyLength = this.readVarint();
      if (keyLength < 0) throw createInvalidRecordError(`Invalid negative header key size ${keyLength}`);
      if (keyLength > this.end - this.at) throw invalidStructureError();
      this.at += keyLength;
      const valueLength = this.readLength();
      if (valueLength > 0) this.at += valueLength;
    }
  }

  /**
   * Reads a length prefix, and throws if fewer than that many bytes remain. Any negative length means null, as in
   * Kafka.
   */
  private readLength(): number {
    const length = this.readVarint();
    if (length > this.end - this.at) throw invalidStructureError();
    return length;
  }

  private readVarint(): number {
    if (this.at >= this.end) throw invalidStructureError();
    const first = this.bytes[this.at] ?? 0;
    if (first < 0x80) {
      this.at++;
      return (first >>> 1) ^ -(first & 1);
    }
    return this.readLongVarint();
  }

  private readLongVarint(): number {
    let raw = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      if (this.at >= this.end) throw invalidStructureError();
      const byte = this.bytes[this.at++] ?? 0;
      raw |= (byte & 0x7f) << shift;
      if (byte < 0x80) return (raw >>> 1) ^ -(raw & 1);
    }
    throw invalidStructureError();
  }

  /** Reads the record's length. Running out of bytes here means that the batch declares more records than it holds. */
  private readSize(): number {
    let raw = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      if (this.at >= this.end) throw createInvalidRecordError('Incorrect declared batch size, premature EOF reached');
      const byte = this.bytes[this.at++] ?? 0;
      raw |= (byte & 0x7f) << shift;
      if (byte < 0x80) return (raw >>> 1) ^ -(raw & 1);
    }
    throw createInvalidRecordError('Varint is too long, the most significant bit in the 5th byte is set');
  }

  private readVarlong(): number {
    if (this.at >= this.end) throw invalidStructureError();
    let low = 0;
    for (let shift = 0; shift < 28; shift += 7) {
      if (this.at >= this.end) throw invalidStructureError();
      const byte = this.bytes[this.at++] ?? 0;
      low |= (byte & 0x7f) << shift;
      if (byte < 0x80) return (low >>> 1) ^ -(low & 1);
    }
    // `low` now holds the first 28 bits of the varlong. Collect the remaining bits in `high` by multiplication, because
    // JavaScript's bit operators handle only 32 bits.
    let high = 0;
    let scale = 1;
    for (let index = 4; index < 10; index++) {
      if (this.at >= this.end) throw invalidStructureError();
      const byte = this.bytes[this.at++] ?? 0;
      high += (byte & 0x7f) * scale;
      scale *= 128;
      if (byte < 0x80) {
        const half = (high % 0x10_0000_0000) * 0x800_0000 + (low >>> 1);
        return (low & 1) === 0 ? half : -half - 1;
      }
    }
    throw invalidStructureError();
  }
}

function invalidStructureError(): RecordsError {
  return createInvalidRecordError('Found invalid record structure');
}

/** A cursor over the records of a batch of any format. */
export type BatchCursor = Pick<RecordCursor, 'next' | 'offset' | 'sizeInBytes' | 'toRecord'>;

/**
 * Opens a batch of any format, decompressing if necessary. This function and the cursor throw RecordsError if the batch
 * is malformed or too large.
 */
export function openBatchCursor(batch: RecordBatch, options: DecompressOptions = {}): BatchCursor {
  if (!batch.isLegacy) return new RecordCursor(batch, options);
  const messages = readLegacyMessages(batch.buffer, batch.position)[Symbol.iterator]();
  let message: LegacyMessage;
  return {
    offset: 0,
    sizeInBytes: 0,
    next() {
      const result = messages.next();
      if (result.done === true) return false;
      message = result.value;
      this.offset = message.offset;
      this.sizeInBytes = message.sizeInBytes;
      return true;
    },
    toRecord: () => legacyRecord(message),
  };
}

/** Yields the records of a batch as objects, starting at `fromOffset`. Throws like `openBatchCursor`. */
export function* readBatchRecords(
  batch: RecordBatch,
  options: DecompressOptions & { readonly fromOffset?: number } = {},
): Generator<StoredRecord, void, undefined> {
  const { fromOffset = 0 } = options;
  const cursor = openBatchCursor(batch, options);
  while (cursor.next()) if (cursor.offset >= fromOffset) yield cursor.toRecord();
}

/**
 * Wraps a legacy message as a record. The key and value are read lazily, so that a malformed one throws only when it is
 * accessed.
 */
function legacyRecord(message: LegacyMessage): StoredRecord {
  return {
    offset: message.offset,
    timestamp: message.timestamp,
    exactTimestamp: message.exactTimestamp,
    sequence: -1,
    get key() {
      return message.key;
    },
    get value() {
      return message.value;
    },
    headers: noHeaders,
    sizeInBytes: message.sizeInBytes,
  };
}
