// Rules records out of a text search by their bytes, so that only the remaining candidates are decoded. It must never
// rule out a record that the full search would match or report as undecodable. The module does no I/O.
//
// A record is ruled out if its bytes do not contain the text, and its key, value and headers are readable text in which
// no character can hide a match. The characters that could do so are JSON escapes and those outside ASCII, because the
// search resolves and folds them. Such a character is inert if its folded form shares nothing with the wanted text and
// does not combine with the character before it. No match can then include it. A key or value with a registry schema is
// left to schema-screen.ts.

import { findSpecialByte, measureUtf8Sequence } from '../../core/encoding/byte-scan.ts';
import type { RecordCursor } from '../../wire/records/record.ts';
import type { InPlaceDecoder } from './in-place-decoder.ts';
import type { RecordDecoder } from './record-decoder.ts';
import { type InertTextChecks, SchemaScreen } from './schema-screen.ts';
import { foldText, resolveEscapeAtStart } from './text-search.ts';

/** The number of bytes that are searched at once. A string of this size is cheap to collect. */
const windowBytes = 32_768;
const backslash = 0x5c;
const escapeBytesMax = 6;
/**
 * Matches a decomposed character that normalization may join to the previous one: a mark, a Hangul vowel or final
 * consonant, half of a surrogate pair, or a letter of the scripts that Unicode added after its first plane.
 */
const combinesBackwards = /^(?:[\p{M}\u1160-\u11ff\p{Cs}]|(?=\p{L})[\u{10000}-\u{10ffff}])/u;
/**
 * Joined characters are never ASCII, so they cannot add a match of an ASCII text. Only the dot that folding removes from
 * an i can do so, and a surrogate pair whose character folds to ASCII.
 */
const combinesToAscii = /^[\u0307\p{Cs}]/u;

export class TextScreen implements InertTextChecks {
  readonly #decoders: RecordDecoder['inPlace'];
  readonly #schemaScreen: SchemaScreen;
  readonly #wanted: string;
  readonly #combiningPattern: RegExp;
  readonly #inertByCodePoint = new Map<number, boolean>();
  /** The bytes from `#windowAt` on, in lower case. Their high bits are cleared, which can only add candidates. */
  #window = '';
  #windowAt = 0;
  #windowOwner: RecordCursor | null = null;
  /** The position of the first occurrence that was not passed yet, or Infinity if the window has none. */
  #foundAt = -1;

  /** `wanted` must be the result of `foldText`. The keys and values must use the decoder `auto`. */
  constructor(wanted: string, decoder: RecordDecoder) {
    this.#decoders = decoder.inPlace;
    this.#schemaScreen = new SchemaScreen(wanted, this);
    this.#wanted = wanted;
    this.#combiningPattern = /^[\0-\x7f]*$/.test(wanted) ? combinesToAscii : combinesBackwards;
  }

  /** The records of one cursor must be passed in order. */
  rulesOut(cursor: RecordCursor): boolean {
    if (this.#mayOccurIn(cursor)) return false;
    if (cursor.headerCount > 0 && !this.#hasInertHeaders(cursor)) return false;
    const { key, value } = this.#decoders;
    return (
      this.#rulesOutPart(cursor, cursor.keyAt, cursor.keyLength, key) &&
      this.#rulesOutPart(cursor, cursor.valueAt, cursor.valueLength, value)
    );
  }

  #rulesOutPart(cursor: RecordCursor, from: number, length: number, decoder: InPlaceDecoder): boolean {
    const isFramed = length > 0 && cursor.recordBytes[from] === 0;
    return isFramed ? this.#schemaScreen.rulesOut(cursor, decoder) : this.isInertText(cursor, from, length);
  }

  #hasInertHeaders(cursor: RecordCursor): boolean {
    return cursor.everyHeader(
      (nameAt, nameLength, valueAt, valueLength) =>
        this.isInertText(cursor, nameAt, nameLength) && this.isInertText(cursor, valueAt, valueLength),
    );
  }

  #mayOccurIn(cursor: RecordCursor): boolean {
    const { payloadPosition: from, endPosition: to } = cursor;
    if (cursor !== this.#windowOwner || to > this.#windowAt + this.#window.length) {
      const end = Math.max(to, Math.min(cursor.recordsEndPosition, from + windowBytes));
      this.#window = cursor.recordBytes.toString('ascii', from, end).toLowerCase();
      [this.#windowOwner, this.#windowAt, this.#foundAt] = [cursor, from, -1];
    }
    if (this.#foundAt < from) {
      const index = this.#window.indexOf(this.#wanted, from - this.#windowAt);
      this.#foundAt = index < 0 ? Infinity : this.#windowAt + index;
    }
    return this.#foundAt < to;
  }

  /** A negative `length` means null. */
  isInertText(cursor: RecordCursor, from: number, length: number): boolean {
    if (length <= 0) return true;
    const to = from + length;
    const at = findSpecialByte(cursor.recordView, from, to);
    return at === to || this.#hasOnlyInertSpecials(cursor, at, to, true);
  }

  isInertString(cursor: RecordCursor, from: number, length: number): boolean {
    const to = from + length;
    const at = findSpecialByte(cursor.recordView, from, to);
    return at === to || this.#hasOnlyInertSpecials(cursor, at, to, false);
  }

  #hasOnlyInertSpecials(
    { recordBytes: bytes, recordView: view }: RecordCursor,
    from: number,
    to: number,
    isText: boolean,
  ): boolean {
    for (let at = from; at < to; at = findSpecialByte(view, at, to)) {
      const byte = view.getUint8(at);
      if (byte < 0x80) {
        if (!isText) return false;
        const isWhitespace = byte >= 0x09 && byte <= 0x0d;
        if (byte === backslash ? !this.#isInertEscape(bytes, at, to) : !isWhitespace) return false;
        at += 1;
        continue;
      }
      const length = measureUtf8Sequence(view, at, to);
      if (length === 0) return false;
      let codePoint = byte & (0x7f >> length);
      for (let next = 1; next < length; next++) codePoint = (codePoint << 6) | (view.getUint8(at + next) & 0x3f);
      if (!this.#isInert(codePoint)) return false;
      at += length;
    }
    return true;
  }

  /**
   * Every backslash counts as the start of an escape, because it may become one after an outer level of escapes has been
   * resolved. For the same reason, a Unicode escape must not yield a character from which another escape can be built.
   */
  #isInertEscape(bytes: Buffer, at: number, to: number): boolean {
    let text = '';
    const length = bytes[at + 1] === 0x75 ? escapeBytesMax : 2;
    for (let next = at; next < Math.min(to, at + length); next++) text += String.fromCharCode(bytes[next] ?? 0);
    const resolved = resolveEscapeAtStart(text);
    if (resolved === null) return true;
    return this.#isInert(resolved.charCodeAt(0)) && !(length === escapeBytesMax && /[\w\\]/.test(resolved));
  }

  #isInert(codePoint: number): boolean {
    let isInert = this.#inertByCodePoint.get(codePoint);
    if (isInert === undefined) {
      const character = String.fromCodePoint(codePoint);
      const codeUnits = foldText(character).split('');
      isInert =
        !this.#combiningPattern.test(character.normalize('NFKD')) &&
        !codeUnits.some((unit) => this.#wanted.includes(unit));
      this.#inertByCodePoint.set(codePoint, isInert);
    }
    return isInert;
  }
}
