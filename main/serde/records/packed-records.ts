// Packs thousands of records into one buffer. Sending them to another process as one object per record would freeze the
// UI. The module does no I/O.
//
// A packed record consists of its partition, a flag for whether it has a timestamp, the timestamp, the key, the value,
// the header count and the headers. Numbers are big-endian. A partition or length of −1 means null.

import { assertDefined } from '../../core/assert.ts';
import { encodeUtf8Pooled } from '../../core/encoding/bytes.ts';
import { encodeHeaderName, decodeHeaderName } from '../../core/text/header-name.ts';
import type { RecordHeader } from './record-text.ts';
import type { Timestamp } from '../../core/time/timestamp.ts';

export type RecordToProduce = {
  /** The partition to write to, or null to let the producer choose one. */
  readonly partition: number | null;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
  /** The record's timestamp, or null to use the current time. */
  readonly timestamp: Timestamp | null;
};

const initialCapacityBytes = 64 * 1024;
const partitionAndTimestampBytes = 4 + 1 + 8;
const [beforeValue, afterValue] = ['\0'.repeat(partitionAndTimestampBytes + 4 + 4), '\0'.repeat(4)];
const encoder = new TextEncoder();

export class RecordPacker {
  #bytes = new Uint8Array(initialCapacityBytes);
  #view = new DataView(this.#bytes.buffer);
  #end = 0;
  #count = 0;

  get sizeInBytes(): number {
    return this.#end;
  }

  get count(): number {
    return this.#count;
  }

  add({ partition, timestamp, key, value, headers }: RecordToProduce): void {
    this.#reserve(partitionAndTimestampBytes);
    this.#int(partition ?? -1);
    this.#view.setUint8(this.#end, timestamp === null ? 0 : 1);
    if (timestamp === null) this.#view.setFloat64(this.#end + 1, 0);
    else this.#view.setBigInt64(this.#end + 1, BigInt(timestamp));
    this.#end += 9;
    this.#writeBytes(key);
    this.#writeBytes(value);
    this.#reserve(4);
    this.#int(headers.length);
    for (const header of headers) {
      this.#writeBytes(encodeHeaderName(header.key));
      this.#writeBytes(header.value);
    }
    this.#count += 1;
  }

  /** Adds a record for each text, whose UTF-8 is the value. The records have no other part. */
  addTextValues(texts: readonly string[]): void {
    if (texts.length === 0) return;
    // One call of the encoder for all texts saves a view and a copy for each. The padding becomes their other fields.
    const joined = `${beforeValue}${texts.join(afterValue + beforeValue)}${afterValue}`;
    this.#reserve(joined.length);
    const { read } = encoder.encodeInto(joined, this.#bytes.subarray(this.#end, this.#end + joined.length));
    if (read < joined.length) {
      // A character outside ASCII takes several bytes, so the lengths of the values are unknown.
      for (const text of texts)
        this.add({ partition: null, timestamp: null, key: null, value: encodeUtf8Pooled(text), headers: noHeaders });
      return;
    }
    const view = this.#view;
    let at = this.#end;
    for (const { length } of texts) {
      view.setInt32(at, -1);
      view.setInt32(at + partitionAndTimestampBytes, -1);
      view.setInt32(at + partitionAndTimestampBytes + 4, length);
      at += beforeValue.length + length + afterValue.length;
    }
    this.#end = at;
    this.#count += texts.length;
  }

  /** Returns the packed records and resets the packer. The bytes are valid only until the next `add`. */
  take(): Uint8Array {
    const packed = this.#bytes.subarray(0, this.#end);
    [this.#end, this.#count] = [0, 0];
    return packed;
  }

  #writeBytes(bytes: Uint8Array | null): void {
    this.#reserve(4 + (bytes?.length ?? 0));
    this.#int(bytes?.length ?? -1);
    if (bytes === null) return;
    this.#bytes.set(bytes, this.#end);
    this.#end += bytes.length;
  }

  #int(value: number): void {
    this.#view.setInt32(this.#end, value);
    this.#end += 4;
  }

  #reserve(bytes: number): void {
    if (this.#bytes.length - this.#end >= bytes) return;
    const grown = new Uint8Array(Math.max(this.#bytes.length * 2, this.#end + bytes));
    grown.set(this.#bytes.subarray(0, this.#end));
    this.#bytes = grown;
    this.#view = new DataView(grown.buffer);
  }
}

const noHeaders: readonly RecordHeader[] = [];

/**
 * Reads the output of a RecordPacker by index. Records are created on demand, because keeping thousands of them alive
 * during a request makes garbage collection slow. Keys and values are views into `bytes`, not copies.
 */
export class PackedRecords {
  readonly #buffer: ArrayBufferLike;
  readonly #byteOffset: number;
  readonly #byteLength: number;
  readonly #view: DataView;
  readonly #starts: number[] = [];
  #position = 0;

  /** Throws a RangeError if the bytes are malformed. */
  constructor({ buffer, byteOffset, byteLength }: Uint8Array) {
    [this.#buffer, this.#byteOffset, this.#byteLength] = [buffer, byteOffset, byteLength];
    this.#view = new DataView(buffer, byteOffset, byteLength);
    while (this.#position < byteLength) {
      this.#starts.push(this.#position);
      this.#position += partitionAndTimestampBytes;
      this.#skipBytes();
      this.#skipBytes();
      this.#readHeaders();
    }
  }

  get length(): number {
    return this.#starts.length;
  }

  at(index: number): RecordToProduce {
    this.#position = assertDefined(this.#starts[index], 'a packed record');
    const partition = this.#readInt();
    return {
      partition: partition < 0 ? null : partition,
      timestamp: this.#readTimestamp(),
      key: this.#readBytes(),
      value: this.#readBytes(),
      headers: this.#readHeaders(),
    };
  }

  #readInt(): number {
    this.#position += 4;
    return this.#view.getInt32(this.#position - 4);
  }

  /** Skips a key or value, and returns its length, or −1 for null. */
  #skipBytes(): number {
    const length = this.#readInt();
    if (length < -1 || length > this.#byteLength - this.#position)
      throw new RangeError(`a part of ${length} bytes does not fit`);
    if (length > 0) this.#position += length;
    return length;
  }

  #readBytes(): Uint8Array | null {
    const length = this.#skipBytes();
    return length < 0 ? null : new Uint8Array(this.#buffer, this.#byteOffset + this.#position - length, length);
  }

  #readTimestamp(): Timestamp | null {
    this.#position += 9;
    if (this.#view.getUint8(this.#position - 9) === 0) return null;
    const exact = this.#view.getBigInt64(this.#position - 8);
    const number = Number(exact);
    return Number.isSafeInteger(number) ? number : String(exact);
  }

  #readHeaders(): readonly RecordHeader[] {
    const count = this.#readInt();
    if (count <= 0) return noHeaders;
    const headers: RecordHeader[] = [];
    while (headers.length < count) {
      const name = this.#readBytes();
      if (name === null) throw new RangeError('a header has no name');
      headers.push({ key: decodeHeaderName(name), value: this.#readBytes() });
    }
    return headers;
  }
}

/** Unpacks all records at once. Throws a RangeError if the bytes are malformed. */
export function unpackRecords(bytes: Uint8Array): readonly RecordToProduce[] {
  const records = new PackedRecords(bytes);
  return Array.from({ length: records.length }, (_, index) => records.at(index));
}
