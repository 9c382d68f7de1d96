// A growable byte buffer for the Avro and Protobuf writers, and the counterpart of byte-reader.ts. The module does no
// I/O.

import { encodeVarint } from '../../core/base-128.ts';

const initialCapacityBytes = 256;

export class ByteWriter {
  #bytes = new Uint8Array(initialCapacityBytes);
  #view = new DataView(this.#bytes.buffer);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** Returns a copy of the bytes written so far. */
  toBytes(): Uint8Array<ArrayBuffer> {
    return this.#bytes.slice(0, this.#length);
  }

  /** Returns a copy of the bytes from position `start` to the end. */
  sliceFrom(start: number): Uint8Array<ArrayBuffer> {
    return this.#bytes.slice(start, this.#length);
  }

  /** Discards everything after `length`. */
  truncate(length: number): void {
    this.#length = length;
  }

  byte(value: number): void {
    const at = this.#reserve(1);
    this.#bytes[at] = value;
  }

  bytes(value: Uint8Array): void {
    const at = this.#reserve(value.length);
    this.#bytes.set(value, at);
  }

  float(value: number): void {
    const at = this.#reserve(4);
    this.#view.setFloat32(at, value, true);
  }

  double(value: number): void {
    const at = this.#reserve(8);
    this.#view.setFloat64(at, value, true);
  }

  fixed32(value: bigint): void {
    const at = this.#reserve(4);
    this.#view.setUint32(at, Number(BigInt.asUintN(32, value)), true);
  }

  fixed64(value: bigint): void {
    const at = this.#reserve(8);
    this.#view.setBigUint64(at, BigInt.asUintN(64, value), true);
  }

  /** Writes a base-128 varint, least significant group first. Negative values use 64-bit two's complement. */
  varint(value: bigint | number): void {
    if (typeof value === 'number' && value >= 0 && value < 0x80) return this.byte(value);
    for (const byte of encodeVarint(BigInt(value))) this.byte(byte);
  }

  zigzag(value: bigint | number): void {
    const integer = BigInt(value);
    this.varint((integer << 1n) ^ (integer >> 63n));
  }

  #reserve(count: number): number {
    const at = this.#length;
    this.#length += count;
    if (this.#length > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(this.#length, this.#bytes.length * 2));
      larger.set(this.#bytes.subarray(0, at));
      this.#bytes = larger;
      this.#view = new DataView(larger.buffer);
    }
    return at;
  }
}
