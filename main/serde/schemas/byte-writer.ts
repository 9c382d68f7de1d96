// A growable byte buffer for the Avro and Protobuf writers, and the counterpart of byte-reader.ts. The module does no
// I/O.

import { encodeVarint } from '../../core/encoding/base-128.ts';
import { allocatePooled, encodeUtf8Pooled } from '../../core/encoding/bytes.ts';

const initialCapacityBytes = 256;
/** The zigzag encoding of an integer below this magnitude can be computed with 32-bit operations. */
const smallIntegerLimit = 2 ** 30;
const safeIntegerLimit = 2n ** 53n;
/** Up to this length, copying ASCII in a loop is faster than calling the encoder. */
const loopedLengthMax = 63;

export class ByteWriter {
  #buffer = new ArrayBuffer(initialCapacityBytes);
  #bytes = new Uint8Array(this.#buffer);
  #view = new DataView(this.#buffer);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** Returns a copy of the bytes written so far. */
  toBytes(): Uint8Array<ArrayBuffer> {
    return this.#bytes.slice(0, this.#length);
  }

  /**
   * Like `toBytes`, but faster, and with `suffix` appended. Use it for bytes that are soon copied elsewhere, because
   * results share buffers.
   */
  toPooledBytes(suffix?: Uint8Array): Uint8Array<ArrayBuffer> {
    const bytes = allocatePooled(this.#length + (suffix?.length ?? 0));
    bytes.set(new Uint8Array(this.#buffer, 0, this.#length));
    if (suffix !== undefined) bytes.set(suffix, this.#length);
    return bytes;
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

  /** Copies the bytes in `[from, to)`. For a short range, a loop is faster than creating a view of it. */
  range(source: DataView, from: number, to: number): void {
    let target = this.#reserve(to - from);
    const view = this.#view;
    let at = from;
    for (; at + 4 <= to; at += 4, target += 4) view.setInt32(target, source.getInt32(at, true), true);
    for (; at < to; at++) view.setUint8(target++, source.getUint8(at));
  }

  /** Replaces the one byte at `at` with a varint, and moves the later bytes if that is longer. */
  replaceWithVarint(at: number, value: number): void {
    if (value < 0x80) return void (this.#bytes[at] = value);
    const end = this.#length;
    const addedBytes = Math.floor((31 - Math.clz32(value)) / 7);
    this.#reserve(addedBytes);
    this.#bytes.copyWithin(at + 1 + addedBytes, at + 1, end);
    this.#length = at;
    this.varint(value);
    this.#length = end + addedBytes;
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
    if (typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER) {
      let rest = value;
      for (; rest >= 2 ** 31; rest = Math.floor(rest / 0x80)) this.byte((rest % 0x80) | 0x80);
      for (; rest >= 0x80; rest >>>= 7) this.byte((rest & 0x7f) | 0x80);
      return this.byte(rest);
    }
    if (typeof value === 'bigint' && value >= 0n && value < safeIntegerLimit) return this.varint(Number(value));
    for (const byte of encodeVarint(BigInt(value))) this.byte(byte);
  }

  zigzag(value: bigint | number): void {
    const number = Number(value);
    if (Math.abs(number) < smallIntegerLimit) return this.varint((number << 1) ^ (number >> 31));
    if (Math.abs(number) < 2 ** 52) return this.varint(number < 0 ? -2 * number - 1 : 2 * number);
    const integer = BigInt(value);
    this.varint((integer << 1n) ^ (integer >> 63n));
  }

  /** Writes text as Avro does: its length in bytes as a zigzag varint, and then its UTF-8. */
  avroString(text: string): void {
    const start = this.#length;
    if (text.length <= loopedLengthMax) {
      this.zigzag(text.length);
      if (this.#tryAscii(text)) return;
      this.truncate(start);
    }
    const bytes = encodeUtf8Pooled(text);
    this.zigzag(bytes.length);
    this.bytes(bytes);
  }

  /** Writes text as Protobuf does: its length in bytes as a plain varint, and then its UTF-8. */
  protoString(text: string): void {
    const lengthAt = this.#reserve(1);
    if (text.length > loopedLengthMax || !this.#tryAscii(text)) {
      this.truncate(lengthAt + 1);
      this.bytes(encodeUtf8Pooled(text));
    }
    this.replaceWithVarint(lengthAt, this.#length - lengthAt - 1);
  }

  /** Writes one byte per character, and returns whether that was the text's UTF-8. */
  #tryAscii(text: string): boolean {
    const at = this.#reserve(text.length);
    const bytes = this.#bytes;
    let allBits = 0;
    for (let index = 0; index < text.length; index++) {
      const code = text.charCodeAt(index);
      bytes[at + index] = code;
      allBits |= code;
    }
    return allBits < 0x80;
  }

  #reserve(count: number): number {
    const at = this.#length;
    this.#length += count;
    if (this.#length > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(this.#length, this.#bytes.length * 2));
      larger.set(this.#bytes.subarray(0, at));
      this.#buffer = larger.buffer;
      this.#bytes = larger;
      this.#view = new DataView(larger.buffer);
    }
    return at;
  }
}
