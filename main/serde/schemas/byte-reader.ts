// A sequential byte reader for the Avro and Protobuf decoders. Errors include the byte offset and the field path. Pure.

import { readBase128 } from '../../core/base-128.ts';
import { utf8Of } from '../../core/bytes.ts';

/** Thrown when bytes do not match the schema. */
export class SchemaProblem extends Error {
  override readonly name = 'SchemaProblem';
}

export class ByteReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  readonly #end: number;
  /** The path of the field being read. */
  readonly path: string[] = [];
  at: number;

  constructor(bytes: Uint8Array, from = 0, to = bytes.length) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.at = from;
    this.#end = to;
  }

  get left(): number {
    return this.#end - this.at;
  }

  fail(message: string): never {
    const where = this.path.length === 0 ? '' : ` in ${this.path.join('.').replaceAll('.[', '[')}`;
    throw new SchemaProblem(`at byte ${this.at}${where}: ${message}`);
  }

  byte(what: string): number {
    this.#need(1, what);
    return this.#bytes[this.at++] ?? 0;
  }

  take(length: number, what: string): Uint8Array {
    if (length < 0) this.fail(`${what} has a length of ${length}`);
    this.#need(length, what);
    const taken = this.#bytes.subarray(this.at, this.at + length);
    this.at += length;
    return taken;
  }

  float(): number {
    this.#need(4, 'a float');
    this.at += 4;
    return shortestFloat(this.#view.getFloat32(this.at - 4, true));
  }

  double(): number {
    this.#need(8, 'a double');
    this.at += 8;
    return this.#view.getFloat64(this.at - 8, true);
  }

  fixed32(): number {
    this.#need(4, '4 bytes');
    this.at += 4;
    return this.#view.getUint32(this.at - 4, true);
  }

  fixed64(): bigint {
    this.#need(8, '8 bytes');
    this.at += 8;
    return this.#view.getBigUint64(this.at - 8, true);
  }

  /** Reads a 64-bit base-128 varint, least significant group first. */
  varint(what: string): bigint {
    return readBase128(() => this.byte(what)) ?? this.fail(`${what} is longer than 10 bytes`);
  }

  zigzag(what: string): bigint {
    const value = this.varint(what);
    return (value >> 1n) ^ -(value & 1n);
  }

  text(bytes: Uint8Array, what: string): string {
    return utf8Of(bytes) ?? this.fail(`${what} is not UTF-8 text`);
  }

  within<Result>(name: string, read: () => Result): Result {
    this.path.push(name);
    const result = read();
    // Deliberately not in `finally`, so that the path still points at the field that failed.
    this.path.pop();
    return result;
  }

  #need(count: number, what: string): void {
    if (this.left < count) this.fail(`${what} needs ${count} bytes, ${this.left} are left`);
  }
}

/** The float 1.1 widens to 1.10000002384185791015625. Returns the shortest decimal that maps to the same float. */
function shortestFloat(value: number): number {
  for (let digits = 6; digits < 9; digits++) {
    const short = Number(value.toPrecision(digits));
    if (Object.is(Math.fround(short), value)) return short;
  }
  return value;
}

/** Returns a number if the value is a safe integer, and a bigint otherwise. */
export function toNumberIfSafe(value: bigint): number | bigint {
  return value >= BigInt(Number.MIN_SAFE_INTEGER) && value <= BigInt(Number.MAX_SAFE_INTEGER) ? Number(value) : value;
}

export function hexText(bytes: Uint8Array): string {
  return `0x${Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')}`;
}
