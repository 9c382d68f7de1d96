// Reads the tokens of UTF-8 JSON from its bytes, for encoders that go through many records. The methods accept only the
// usual spelling of a token, and consume nothing otherwise. `parseValue` reads any value. The module does no I/O.

import { isPlainJsonByte, isPlainJsonWord, measureUtf8Sequence } from '../../core/encoding/byte-scan.ts';
import { decodeUtf8 } from '../../core/encoding/bytes.ts';
import { type Json, parseJson } from './json-tree.ts';

export const jsonBytes = {
  quote: 0x22,
  comma: 0x2c,
  colon: 0x3a,
  openList: 0x5b,
  closeList: 0x5d,
  openObject: 0x7b,
  closeObject: 0x7d,
} as const;
const { quote, comma, openList, closeList, openObject, closeObject } = jsonBytes;
const [minus, point, zero, nine, backslash] = [0x2d, 0x2e, 0x30, 0x39, 0x5c];
/** Any number with this many digits is a safe integer. */
const digitsMax = 15;
const powersOfTen = Array.from({ length: digitsMax + 1 }, (_, exponent) => Number(`1e${exponent}`));
/** The caller may be this deep in the document. Together with `parseValue`, that stays within `parseJson`'s limit. */
export const scannedDepthMax = 100;
const parsedDepthMax = 300;

export class JsonByteScanner {
  /** A view of the whole buffer, to which all positions refer. Consecutive inputs mostly share it. */
  view: DataView = new DataView(new ArrayBuffer(0));
  at = 0;
  /** The end of the contents of the last string. */
  stringEnd = 0;
  #buffer: ArrayBufferLike | null = null;
  #end = 0;

  open({ buffer, byteOffset, length }: Uint8Array): void {
    if (buffer !== this.#buffer) [this.#buffer, this.view] = [buffer, new DataView(buffer)];
    this.at = byteOffset;
    this.#end = byteOffset + length;
  }

  /** Skips whitespace, and returns the next byte or −1 at the end. */
  peek(): number {
    for (; this.at < this.#end; this.at++) {
      const byte = this.view.getUint8(this.at);
      if (byte > 0x20 || (byte !== 0x20 && byte !== 0x09 && byte !== 0x0a && byte !== 0x0d)) return byte;
    }
    return -1;
  }

  skipByte(byte: number): boolean {
    if (this.peek() !== byte) return false;
    this.at += 1;
    return true;
  }

  /** Consumes a token with exactly these bytes, such as `null` or a name in its quotes. */
  skipToken(token: Uint8Array): boolean {
    this.peek();
    const { view, at } = this;
    if (at + token.length > this.#end) return false;
    for (let index = 0; index < token.length; index++) if (view.getUint8(at + index) !== token[index]) return false;
    this.at = at + token.length;
    return true;
  }

  /** Consumes a string without escapes. Returns the start of its contents, which end at `stringEnd`, or else −1. */
  readString(): number {
    if (this.peek() !== quote) return -1;
    const { view } = this;
    const [from, end] = [this.at + 1, this.#end];
    let at = from;
    while (at + 4 <= end && isPlainJsonWord(view.getInt32(at, true))) at += 4;
    while (at < end) {
      const byte = view.getUint8(at);
      if (byte === quote) {
        this.stringEnd = at;
        this.at = at + 1;
        return from;
      }
      const length = isPlainJsonByte(byte) ? 1 : measureUtf8Sequence(view, at, end);
      if (length === 0) break;
      at += length;
    }
    return -1;
  }

  /**
   * Consumes a number of at most 15 digits without an exponent, or returns NaN. Its digits and its power of ten are exact
   * as doubles, so their quotient is the nearest double.
   */
  readNumber(allowsFraction: boolean): number {
    const isNegative = this.peek() === minus;
    const { view } = this;
    const from = isNegative ? this.at + 1 : this.at;
    let [at, digits, pointAt] = [from, 0, -1];
    for (; at < this.#end; at++) {
      const byte = view.getUint8(at);
      if (byte >= zero && byte <= nine) digits = digits * 10 + (byte - zero);
      else if (byte === point && allowsFraction && pointAt < 0) pointAt = at;
      else if (byte > 0x20 && byte !== comma && byte !== closeList && byte !== closeObject) return NaN;
      else break;
    }
    const wholeCount = (pointAt < 0 ? at : pointAt) - from;
    const fractionCount = pointAt < 0 ? 0 : at - pointAt - 1;
    if (wholeCount === 0 || wholeCount + fractionCount > digitsMax || (pointAt >= 0 && fractionCount === 0)) return NaN;
    if (wholeCount > 1 && view.getUint8(from) === zero) return NaN;
    this.at = at;
    const size = digits / (powersOfTen[fractionCount] ?? 1);
    return isNegative ? -size : size;
  }

  /** Consumes the value of a member or an item. Throws JsonParseError if it is not JSON or not UTF-8. */
  parseValue(): Json {
    const { view, at: from } = this;
    for (let depth = 0, isInString = false; this.at < this.#end; this.at++) {
      const byte = view.getUint8(this.at);
      if (byte === quote) isInString = !isInString;
      else if (isInString) this.at += byte === backslash ? 1 : 0;
      else if (byte === openObject || byte === openList) depth++;
      else if (byte === comma ? depth === 0 : (byte === closeObject || byte === closeList) && depth-- === 0) break;
    }
    const bytes = new Uint8Array(view.buffer, from, Math.min(this.at, this.#end) - from);
    return parseJson(decodeUtf8(bytes) ?? '', { depthMax: parsedDepthMax });
  }
}
