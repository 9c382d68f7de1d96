// Rules a key or value with a registry schema out of a text search. Like text-screen.ts, it must never rule out one that
// the full search would match or report as undecodable, so it reads every field. The module does no I/O.
//
// Avro and Protobuf store strings as UTF-8. If the wanted text can occur only inside a string, and the batch's bytes do
// not contain it, it is enough to check that each string is inert. Any other text is searched in the value's JSON.

import { isPlainJsonText } from '../../core/encoding/byte-scan.ts';
import { confluentFramingBytes } from '../../serde/decoders/decoders.ts';
import type { PayloadReader, TextForm } from '../../serde/decoders/payload-reader.ts';
import { isCompactJsonContainer } from '../../serde/json/byte-patterns.ts';
import type { ByteReader } from '../../serde/schemas/byte-reader.ts';
import { bytesLabel, type ValueSink } from '../../serde/schemas/value-sink.ts';
import type { RecordCursor } from '../../wire/records/record.ts';
import type { InPlaceDecoder } from './in-place-decoder.ts';
import { LineBuffer } from './line-buffer.ts';
import { containsText, containsTextInBytes } from './text-search.ts';

/** The checks of the text screen, for ranges of a cursor's bytes. */
export type InertTextChecks = {
  /** Whether the range is readable text in which no character can hide a match. */
  isInertText(cursor: RecordCursor, from: number, length: number): boolean;
  /** Like `isInertText`, but also false for a backslash or whitespace that JSON would escape. */
  isInertString(cursor: RecordCursor, from: number, length: number): boolean;
};

/** The characters of numbers, times, durations, UUIDs and hex, in lower case. */
const scalarCharacters = /^[\da-fxtzs+.-]*$/;
const scalarWords = ['true', 'false', 'null', 'nan', '-infinity'];
const [zero, nine, letterA, letterF, letterX] = [0x30, 0x39, 0x61, 0x66, 0x78];
const hexPrefix = (zero << 8) | letterX;

/**
 * Whether a match in a value's JSON must lie inside a string of the record. A text without a quote cannot leave the token
 * in which it starts, except among the punctuation and the scalars between two quotes. `wanted` must be folded.
 */
export function canOccurOnlyInStrings(wanted: string, names: readonly string[]): boolean {
  if (/["\\]/.test(wanted)) return false;
  const fitsScalar = (piece: string): boolean =>
    scalarCharacters.test(piece) || scalarWords.some((word) => word.includes(piece));
  if (wanted.split(/[[\]{},:]/).every(fitsScalar)) return false;
  // A lenient schema can have any name, including one that needs escapes or that looks like hex.
  return names.every((name) => /^[a-z_][\w.-]*$/i.test(name) && !name.toLowerCase().includes(wanted));
}

export class SchemaScreen {
  readonly #wanted: string;
  readonly #checks: InertTextChecks;
  readonly #strings: StringCheck;
  readonly #json = new LineBuffer();
  readonly #isOnlyInStrings = new Map<PayloadReader, boolean>();

  constructor(wanted: string, checks: InertTextChecks) {
    this.#wanted = wanted;
    this.#checks = checks;
    this.#strings = new StringCheck(checks);
  }

  /** The caller must have checked that the record's bytes do not contain the wanted text. */
  rulesOut(cursor: RecordCursor, decoder: InPlaceDecoder): boolean {
    const schema = decoder.findSchema(cursor);
    if (schema === null) return false;
    if (schema === 'json') {
      const payload = decoder.payloadOf(cursor);
      const from = decoder.startOf(cursor) + confluentFramingBytes;
      return this.#checks.isInertText(cursor, from, payload.length) && isCompactJsonContainer(payload);
    }
    this.#strings.cursor = cursor;
    if (this.#occursOnlyInStrings(schema) && decoder.read(schema, cursor, this.#strings, 'plain')) return true;
    if (!this.#isAbsentFromJson(cursor, decoder, schema, 'plain')) return false;
    return !schema.hasTypedForm || this.#isAbsentFromJson(cursor, decoder, schema, 'typed');
  }

  #occursOnlyInStrings(schema: PayloadReader): boolean {
    const known = this.#isOnlyInStrings.get(schema);
    if (known !== undefined) return known;
    const isOnlyInStrings = canOccurOnlyInStrings(this.#wanted, schema.listNames());
    this.#isOnlyInStrings.set(schema, isOnlyInStrings);
    return isOnlyInStrings;
  }

  #isAbsentFromJson(cursor: RecordCursor, decoder: InPlaceDecoder, schema: PayloadReader, form: TextForm): boolean {
    this.#json.length = 0;
    if (!decoder.writeJson(schema, cursor, this.#json, form)) return false;
    const text = this.#json.toString('utf8');
    return !containsText(text, this.#wanted) && !containsTextInBytes(text, this.#wanted);
  }
}

/** Declines a value unless all of its strings and bytes are inert. */
class StringCheck implements ValueSink {
  readonly buildsTree = false;
  readonly ignoresScalars = true;
  isDeclined = false;
  /** The cursor whose bytes are being read. */
  cursor: RecordCursor | null = null;
  readonly #checks: InertTextChecks;

  constructor(checks: InertTextChecks) {
    this.#checks = checks;
  }

  syntax(): void {}

  scalar(): void {}

  tree(): void {
    this.isDeclined = true;
  }

  string(reader: ByteReader, length: number): null {
    return this.hex(reader, length, bytesLabel);
  }

  /** A search also reads bytes as UTF-8, so they are checked like a string. */
  hex(reader: ByteReader, length: number, label: string): null {
    const from = reader.skip(length, label);
    const { view } = reader;
    if (isPlainJsonText(view, from, from + length) && (length < 2 || view.getUint16(from) !== hexPrefix)) return null;
    const { cursor } = this;
    if (cursor === null || !this.#checks.isInertString(cursor, from, length) || endsInHex(cursor, from, length))
      this.isDeclined = true;
    return null;
  }
}

/** A search takes a string such as "0x6869" for a bytes field, and also searches the text that it spells. */
function endsInHex({ recordBytes: bytes }: RecordCursor, from: number, length: number): boolean {
  for (let at = from + length - 1; at > from; at--) {
    const byte = bytes[at] ?? 0;
    const isDigit = (byte >= zero && byte <= nine) || (byte >= letterA && byte <= letterF);
    if (!isDigit) return byte === letterX && bytes[at - 1] === zero;
  }
  return false;
}
