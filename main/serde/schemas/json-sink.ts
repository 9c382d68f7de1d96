// Writes the values of a reader as UTF-8 JSON into a growing buffer. The bytes equal the text that `printDecodedValue`
// gives for the value's tree. The module does no I/O.

import { isPlainJsonByte, isPlainJsonWord, measureUtf8Sequence } from '../../core/encoding/byte-scan.ts';
import type { ByteReader } from './byte-reader.ts';
import { TypedText } from './typed-values.ts';
import { printDecodedValue } from './value-json.ts';
import { bytesLabel, type JsonFragment, type ValueSink } from './value-sink.ts';

const initialBytes = 4096;
const [quote, backslash, minus, zero] = [0x22, 0x5c, 0x2d, 0x30];
const hexDigits = '0123456789abcdef';
const int32DigitsMax = 10;
/** UTF-8 needs at most this many bytes for one UTF-16 code unit. */
export const bytesPerCodeUnitMax = 3;
/** The escape of each byte up to the backslash that needs one. */
const escapes = Array.from({ length: backslash + 1 }, (_, code) =>
  JSON.stringify(String.fromCharCode(code)).slice(1, -1),
);
const encoder = new TextEncoder();

export class JsonSink implements ValueSink {
  readonly buildsTree = false;
  readonly ignoresScalars = false;
  isDeclined = false;
  /** The number of bytes written so far. Lower it to discard the rest. */
  length = 0;
  protected bytes: Uint8Array = new Uint8Array(initialBytes);
  #view: DataView = new DataView(this.bytes.buffer);

  /** The bytes written so far. They are valid until the next write. */
  get written(): Uint8Array {
    return this.bytes.subarray(0, this.length);
  }

  writeByte(byte: number): void {
    this.reserve(1);
    this.bytes[this.length++] = byte;
  }

  syntax({ length, words }: JsonFragment): void {
    this.reserve(length + 3);
    const view = this.#view;
    const start = this.length;
    for (let index = 0; index < words.length; index++) view.setInt32(start + 4 * index, words[index] ?? 0, true);
    this.length = start + length;
  }

  string(reader: ByteReader, length: number): null {
    let at = reader.skip(length, bytesLabel);
    const end = at + length;
    this.reserve(length + 2);
    const source = reader.view;
    const view = this.#view;
    let to = this.length;
    view.setUint8(to++, quote);
    for (; at + 4 <= end; at += 4, to += 4) {
      const word = source.getInt32(at, true);
      if (!isPlainJsonWord(word)) break;
      view.setInt32(to, word, true);
    }
    for (; at < end; at++) {
      const byte = source.getUint8(at);
      if (!isPlainJsonByte(byte)) break;
      view.setUint8(to++, byte);
    }
    this.length = to;
    if (at < end) this.#writeSpecialText(source, at, end);
    this.writeByte(quote);
    return null;
  }

  hex(reader: ByteReader, length: number, label: string): null {
    const from = reader.skip(length, label);
    this.#writeAscii('"0x');
    this.reserve(2 * length);
    for (let at = from; at < from + length; at++) {
      const byte = reader.view.getUint8(at);
      this.bytes[this.length++] = hexDigits.charCodeAt(byte >> 4);
      this.bytes[this.length++] = hexDigits.charCodeAt(byte & 15);
    }
    this.writeByte(quote);
    return null;
  }

  scalar(value: unknown): void {
    if (typeof value === 'number' && value === (value | 0) && value !== 0) return this.#writeInt32(value);
    if (value === null) return this.#writeAscii('null');
    if (!(value instanceof TypedText)) return this.#writeAscii(printDecodedValue(value));
    this.writeByte(quote);
    this.#writeAscii(value.text);
    this.writeByte(quote);
  }

  tree(value: unknown): void {
    const text = printDecodedValue(value);
    this.reserve(text.length * bytesPerCodeUnitMax);
    this.length += encoder.encodeInto(text, this.bytes.subarray(this.length)).written;
  }

  protected reserve(count: number): void {
    if (this.length + count > this.bytes.length) this.#grow(count);
  }

  #grow(count: number): void {
    const grown = new Uint8Array(Math.max(2 * this.bytes.length, this.length + count));
    grown.set(this.written);
    this.bytes = grown;
    this.#view = new DataView(grown.buffer);
  }

  #writeSpecialText(source: DataView, from: number, end: number): void {
    for (let at = from; at < end;) {
      const byte = source.getUint8(at);
      if (byte < 0x20 || byte === quote || byte === backslash) {
        this.#writeAscii(escapes[byte] ?? '');
        at += 1;
        continue;
      }
      const length = byte < 0x80 ? 1 : measureUtf8Sequence(source, at, end);
      if (length === 0) return void (this.isDeclined = true);
      this.reserve(length);
      for (const stop = at + length; at < stop; at++) this.bytes[this.length++] = source.getUint8(at);
    }
  }

  #writeAscii(text: string): void {
    this.reserve(text.length);
    const { bytes, length: start } = this;
    for (let index = 0; index < text.length; index++) bytes[start + index] = text.charCodeAt(index);
    this.length = start + text.length;
  }

  #writeInt32(value: number): void {
    this.reserve(1 + int32DigitsMax);
    const { bytes } = this;
    if (value < 0) bytes[this.length++] = minus;
    const size = Math.abs(value) >>> 0;
    let end = this.length;
    for (let rest = size; rest > 0; rest = (rest / 10) >>> 0) end++;
    this.length = end;
    for (let rest = size; rest > 0; rest = (rest / 10) >>> 0) bytes[--end] = zero + (rest % 10);
  }
}
