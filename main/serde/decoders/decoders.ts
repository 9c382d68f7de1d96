// Built-in decoders that turn bytes into readable text, and encoders for the opposite direction. A decoder that fails
// reports the reason. The module does no I/O.

import {
  encodeBase64,
  decodeBase64,
  encodeHex,
  decodeIfReadableText,
  decodeUtf8,
  formatUuid,
} from '../../core/encoding/bytes.ts';
import { indentJson, isJson, unescapeUnicode } from '../json/exact-json.ts';

/** Length of Confluent's framing: a zero byte and the 4-byte schema id. */
export const confluentFramingBytes = 5;

export const decoderNames = [
  'auto',
  'text',
  'windows-1252',
  'utf-16le',
  'json',
  'int32',
  'int64',
  'double',
  'uuid',
  'hex',
  'base64',
] as const;
export type DecoderName = (typeof decoderNames)[number];

export const decoderLabels: Readonly<Record<DecoderName, string>> = {
  auto: 'Auto',
  text: 'Text (UTF-8)',
  'windows-1252': 'Text (Windows-1252)',
  'utf-16le': 'Text (UTF-16)',
  json: 'JSON',
  int32: 'Integer, 4 bytes',
  int64: 'Long, 8 bytes',
  double: 'Double, 8 bytes',
  uuid: 'UUID, 16 bytes',
  hex: 'Hex',
  base64: 'Base64',
};

export type DecodeResult = {
  readonly text: string;
  readonly kind: DecoderName;
  /** The original format, such as Avro, if `text` is JSON that was converted from that format. */
  readonly format?: string;
  /** Why the chosen decoder failed. `text` then holds the raw content, usually as hex. */
  readonly problem: string | null;
  /** Describes the assumption made, if the format was inferred from weak evidence such as the length. */
  readonly guess?: string;
  /**
   * The decoded value for filter expressions. It consists of Maps, arrays, scalars, bigints and the classes of
   * `schemas/typed-values.ts`. If it is absent, filters parse `text`.
   */
  readonly value?: unknown;
  /** A sentence about a defect that did not prevent decoding, but that other readers do not tolerate. */
  readonly flaw?: string | undefined;
  /** Extra information found in the bytes, such as the schema id. */
  readonly note?: string | null;
  /** The subject of the registry's schema with which the bytes were decoded. */
  readonly subject?: string;
  /**
   * Returns a variant of `text` in which the values of ambiguous unions are labeled with their type. It is used for
   * display and text search. Absent if the schema has no ambiguous union.
   */
  readonly typed?: (() => string) | undefined;
  /** Returns `text` with only the names of Avro union branches that are needed to encode the same bytes again. */
  readonly exactText?: (() => string) | undefined;
};

/** Decodes bytes with the named built-in decoder. `isCut` means that the bytes are a truncated prefix of the value. */
export function decodeAs(bytes: Uint8Array, decoder: DecoderName, isCut = false): DecodeResult {
  switch (decoder) {
    case 'auto':
      return decodeAuto(bytes, isCut);
    case 'text': {
      const text = decodeUtf8(bytes, isCut);
      return text === null ? hexFallback(bytes, 'not UTF-8 text') : { text, kind: 'text', problem: null };
    }
    case 'windows-1252':
    case 'utf-16le':
      return { text: new TextDecoder(decoder).decode(bytes), kind: decoder, problem: null };
    case 'json':
      return decodeAsJson(bytes, isCut);
    case 'int32':
      return decodeFixedWidth(bytes, 4, 'int32', (view) => String(view.getInt32(0)));
    case 'int64':
      return decodeFixedWidth(bytes, 8, 'int64', (view) => String(view.getBigInt64(0)));
    case 'double':
      return decodeFixedWidth(bytes, 8, 'double', (view) => String(view.getFloat64(0)));
    case 'uuid':
      return decodeFixedWidth(bytes, 16, 'uuid', () => formatUuid(bytes));
    case 'hex':
      return { text: encodeHex(bytes), kind: 'hex', problem: null };
    case 'base64':
      return { text: encodeBase64(bytes), kind: 'base64', problem: null };
  }
}

/** Tries text and JSON first, then an integer if there are 4 or 8 bytes, and falls back to hex. */
function decodeAuto(bytes: Uint8Array, isCut: boolean): DecodeResult {
  const text = decodeIfReadableText(bytes, isCut);
  if (text !== null) return { text, kind: /^\s*[[{]/.test(text) && isJson(text) ? 'json' : 'text', problem: null };
  const framed = decodeFramedJson(bytes, isCut);
  if (framed !== null) return framed;
  if (bytes.length === 4) return { ...decodeAs(bytes, 'int32'), guess: 'read as an integer because it has 4 bytes' };
  if (bytes.length === 8) return { ...decodeAs(bytes, 'int64'), guess: 'read as a long because it has 8 bytes' };
  return decodeAs(bytes, 'hex');
}

function decodeAsJson(bytes: Uint8Array, isCut: boolean): DecodeResult {
  const framed = decodeFramedJson(bytes, isCut);
  if (framed !== null) return framed;
  const text = decodeUtf8(bytes, isCut);
  if (text === null) return hexFallback(bytes, 'not UTF-8 text');
  try {
    JSON.parse(text);
    return { text, kind: 'json', problem: null };
  } catch (error) {
    const problem = error instanceof Error ? error.message : 'not JSON';
    return { text, kind: 'text', problem: isCut ? null : problem };
  }
}

/** Returns the schema id in Confluent's framing, or null if the bytes do not start with that framing. */
export function schemaIdOf(bytes: Uint8Array): number | null {
  if (bytes[0] !== 0 || bytes.length < confluentFramingBytes) return null;
  let id = 0;
  for (let at = 1; at < confluentFramingBytes; at++) id = id * 256 + (bytes[at] ?? 0);
  return id;
}

/** Decodes JSON that follows a zero byte and a schema id, as Confluent's JSON Schema serializers write it. */
function decodeFramedJson(bytes: Uint8Array, isCut: boolean): DecodeResult | null {
  if (bytes[0] !== 0 || bytes.length <= confluentFramingBytes) return null;
  const text = decodeIfReadableText(bytes.subarray(confluentFramingBytes), isCut);
  if (text === null || !/^\s*[[{"]/.test(text)) return null;
  const isWholeJson = isJson(text);
  if (!isWholeJson && !isCut) return null;
  return { text, kind: isWholeJson ? 'json' : 'text', problem: null, note: `schema id ${schemaIdOf(bytes)}` };
}

/**
 * Indents JSON without changing numbers or key order, and replaces `\uXXXX` escapes of readable characters by those
 * characters. Other text is returned unchanged.
 */
export function prettyPrintIfJson(text: string): string {
  return isJson(text) ? unescapeUnicode(indentJson(text)) : text;
}

function decodeFixedWidth(
  bytes: Uint8Array,
  length: number,
  kind: DecoderName,
  read: (view: DataView) => string,
): DecodeResult {
  if (bytes.length !== length) return hexFallback(bytes, `needs ${length} bytes, has ${bytes.length}`);
  return { text: read(new DataView(bytes.buffer, bytes.byteOffset, bytes.length)), kind, problem: null };
}

function hexFallback(bytes: Uint8Array, problem: string): DecodeResult {
  return { text: encodeHex(bytes), kind: 'hex', problem };
}

export type EncoderName = 'text' | 'hex' | 'base64' | 'int32' | 'int64';

/**
 * Encodes text as bytes with the named encoder. Throws an error with the reason if the text is not valid for that
 * encoder.
 */
export function encodeAs(text: string, encoder: EncoderName): Uint8Array {
  switch (encoder) {
    case 'text':
      return new TextEncoder().encode(text);
    case 'hex': {
      const digits = text.replace(/\s|^0x/g, '');
      if (!/^([0-9a-f]{2})*$/i.test(digits)) throw new Error('Hex must be pairs of 0–9 and a–f.');
      return Uint8Array.from(digits.match(/../g) ?? [], (pair) => parseInt(pair, 16));
    }
    case 'base64':
      try {
        return decodeBase64(text.trim());
      } catch {
        throw new Error('This is not Base64.');
      }
    case 'int32':
    case 'int64': {
      if (!/^-?\d+$/.test(text.trim())) throw new Error('Enter an integer.');
      const bits = encoder === 'int32' ? 32 : 64;
      const value = BigInt(text.trim());
      if (BigInt.asIntN(bits, value) !== value) throw new Error(`It does not fit into ${bits / 8} bytes.`);
      const view = new DataView(new ArrayBuffer(bits / 8));
      if (encoder === 'int32') view.setInt32(0, Number(value));
      else view.setBigInt64(0, value);
      return new Uint8Array(view.buffer);
    }
  }
}
