// A sequential byte reader for the Avro and Protobuf decoders. Errors include the byte offset and the field path. The
// module does no I/O.

import { readVarint64 } from '../../core/encoding/base-128.ts';
import { decodeUtf8, encodeHex } from '../../core/encoding/bytes.ts';

/** Thrown when bytes do not match the schema. */
export class SchemaDecodeError extends Error {
  override readonly name = 'SchemaDecodeError';
}

const shortTextBytes = 48;
/**
 * A buffer for decoding fixed-size numbers. All ByteReaders share it, because creating a DataView costs more than
 * decoding a small record.
 */
const scratch = new DataView(new ArrayBuffer(8));

export class ByteReader {
  #bytes: Uint8Array;
  #view: DataView | null = null;
  #end: number;
  /** The path of the field being read. A number is the index of a list's item. */
  readonly path: (string | number)[] = [];
  at: number;

  constructor(bytes: Uint8Array, from = 0, to = bytes.length) {
    this.#bytes = bytes;
    this.at = from;
    this.#end = to;
  }

  /** Starts over with another range, which saves creating a reader and a view for each record of a batch. */
  reopen(bytes: Uint8Array, from: number, to: number): this {
    if (bytes !== this.#bytes) [this.#bytes, this.#view] = [bytes, null];
    this.at = from;
    this.#end = to;
    if (this.path.length > 0) this.path.length = 0;
    return this;
  }

  /** The bytes that `at` refers to, for reading several at once. */
  get view(): DataView {
    return (this.#view ??= new DataView(this.#bytes.buffer, this.#bytes.byteOffset, this.#bytes.length));
  }

  get remaining(): number {
    return this.#end - this.at;
  }

  fail(message: string): never {
    const names = this.path.map((each) => (typeof each === 'number' ? `[${each}]` : each));
    const pathSuffix = names.length === 0 ? '' : ` in ${names.join('.').replaceAll('.[', '[')}`;
    throw new SchemaDecodeError(`at byte ${this.at}${pathSuffix}: ${message}`);
  }

  byte(label: string): number {
    this.#requireBytes(1, label);
    return this.#bytes[this.at++] ?? 0;
  }

  take(length: number, label: string): Uint8Array {
    return this.#bytes.subarray(this.skip(length, label), this.at);
  }

  /** Consumes `length` bytes, and returns the position of the first one. */
  skip(length: number, label: string): number {
    const { at } = this;
    if (length < 0 || length > this.#end - at) this.#failForLength(length, label);
    this.at = at + length;
    return at;
  }

  /**
   * Consumes `length` bytes and returns a reader that is limited to them. Its errors keep this reader's field path and
   * byte offsets.
   */
  nested(length: number, label: string): ByteReader {
    const from = this.at;
    this.take(length, label);
    const reader = new ByteReader(this.#bytes, from, this.at);
    reader.path.push(...this.path);
    return reader;
  }

  float(): number {
    return shortestFloat(this.#fixed(4, 'a float').getFloat32(0, true));
  }

  double(): number {
    return this.#fixed(8, 'a double').getFloat64(0, true);
  }

  fixed32(): number {
    return this.#fixed(4, '4 bytes').getUint32(0, true);
  }

  fixed64(): bigint {
    return this.#fixed(8, '8 bytes').getBigUint64(0, true);
  }

  /** Reads a 64-bit base-128 varint, least significant group first. */
  varint(label: string): bigint {
    return readVarint64(() => this.byte(label)) ?? this.fail(`${label} is longer than 10 bytes`);
  }

  zigzag(label: string): bigint {
    const value = this.varint(label);
    return (value >> 1n) ^ -(value & 1n);
  }

  /**
   * Reads a zigzag varint, and returns a bigint only if the value is not a safe integer. This is faster than `zigzag`,
   * because varints of up to seven bytes are decoded without bigint arithmetic.
   */
  long(label: string): number | bigint {
    const first = this.#bytes[this.at] ?? 0;
    if (first >= 0x80 || this.at >= this.#end) return this.#longOfSeveralBytes(label);
    this.at += 1;
    return (first >> 1) ^ -(first & 1);
  }

  /** Reads a zigzag varint that is a length, a count or an index. A value beyond 2^53 is rounded. */
  count(label: string): number {
    const value = this.long(label);
    return typeof value === 'number' ? value : Number(value);
  }

  /** Like `Number(varint(label))`, but without a bigint for up to four bytes. */
  unsigned(label: string): number {
    const value = this.shortVarint();
    return value >= 0 ? value : Number(this.varint(label));
  }

  /** Reads a varint of up to four bytes. Returns −1, and consumes nothing, if it is longer or incomplete. */
  shortVarint(): number {
    for (let at = this.at, value = 0, shift = 0; shift < 28 && at < this.#end; shift += 7) {
      const byte = this.#bytes[at++] ?? 0;
      value |= (byte & 0x7f) << shift;
      if (byte >= 0x80) continue;
      this.at = at;
      return value;
    }
    return -1;
  }

  #longOfSeveralBytes(label: string): number | bigint {
    const short = this.shortVarint();
    if (short >= 0) return (short >> 1) ^ -(short & 1);
    const end = Math.min(this.#end, this.at + 7);
    for (let at = this.at, value = 0, scale = 1; at < end; scale *= 128) {
      const byte = this.#bytes[at++] ?? 0;
      value += (byte & 0x7f) * scale;
      if (byte >= 0x80) continue;
      const isNegative = ((this.#bytes[this.at] ?? 0) & 1) === 1;
      this.at = at;
      return isNegative ? -(value + 1) / 2 : value / 2;
    }
    return toNumberIfSafe(this.zigzag(label));
  }

  /**
   * Reads a UTF-8 string of `length` bytes. Short ASCII strings are decoded directly, which is faster than calling
   * TextDecoder.
   */
  string(length: number, label: string, lengthLabel = 'a string or bytes'): string {
    if (length >= 0 && length <= shortTextBytes && length <= this.remaining) {
      const codes = new Array<number>(length);
      let bits = 0;
      for (let index = 0; index < length; index++) bits |= codes[index] = this.#bytes[this.at + index] ?? 0;
      if (bits < 0x80) {
        this.at += length;
        return String.fromCharCode(...codes);
      }
    }
    return this.text(this.take(length, lengthLabel), label);
  }

  text(bytes: Uint8Array, label: string): string {
    return decodeUtf8(bytes) ?? this.fail(`${label} is not UTF-8 text`);
  }

  within<Result>(name: string, read: () => Result): Result {
    this.path.push(name);
    const result = read();
    this.path.pop();
    return result;
  }

  #fixed(count: number, label: string): DataView {
    this.#requireBytes(count, label);
    for (let index = 0; index < count; index++) scratch.setUint8(index, this.#bytes[this.at++] ?? 0);
    return scratch;
  }

  #requireBytes(count: number, label: string): void {
    if (this.remaining < count) this.#failForLength(count, label);
  }

  #failForLength(length: number, label: string): never {
    if (length < 0) this.fail(`${label} has a length of ${length}`);
    this.fail(
      `${label} needs ${length} ${length === 1 ? 'byte' : 'bytes'}, ${this.remaining} ${this.remaining === 1 ? 'is' : 'are'} left`,
    );
  }
}

/**
 * Removes the extra digits that a float gains as a double. For example, 1.100000023841858 becomes 1.1, which is the
 * same float.
 */
function shortestFloat(value: number): number {
  for (let digits = 6; digits <= 9; digits++) {
    const short = Number(value.toPrecision(digits));
    if (Object.is(Math.fround(short), value)) return short;
  }
  return value;
}

export function toNumberIfSafe(value: bigint): number | bigint {
  return value >= BigInt(Number.MIN_SAFE_INTEGER) && value <= BigInt(Number.MAX_SAFE_INTEGER) ? Number(value) : value;
}

export function formatPrefixedHex(bytes: Uint8Array): string {
  return `0x${encodeHex(bytes)}`;
}
