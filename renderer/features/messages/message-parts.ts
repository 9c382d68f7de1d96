// Formats a message's key, value and headers for display. Anything that writes, exports or copies bytes must start from
// `recordOf` instead. Pure.

import type { MessageView } from '../../../main/contract/endpoints/messages.ts';
import { bytesOfBase64 } from '../../../main/core/bytes.ts';
import { type Decoded, decode } from '../../../main/serde/decoders/decoders.ts';
import { findSchemaHeader } from '../../../main/serde/decoders/registry-decoder.ts';
import type { Decoder } from '../../../main/serde/decoders/schema-decoders.ts';
import { unescapeUnicode } from '../../../main/serde/json/exact-json.ts';
import { isoTime } from '../../../main/core/iso-time.ts';
import type { DecodedParts, PlacedRecord } from '../../../main/serde/records/record-text.ts';
import type { Timestamp } from '../../../main/core/timestamp.ts';
import { formatDateTime } from '../../text/date-time.ts';

export type Part = 'key' | 'value';
export type Decoders = Readonly<Record<Part, Decoder>>;

/** Converts a message view to a record. The record is complete only if `message.isWhole`. */
export function recordOf(message: MessageView): PlacedRecord {
  const bytes = (text: string | null) => (text === null ? null : bytesOfBase64(text));
  const { partition, offset, timestamp, timestampType } = message;
  return {
    partition,
    offset,
    timestamp,
    timestampType,
    key: bytes(message.key),
    value: bytes(message.value),
    headers: message.headers.map((header) => ({ key: header.key, value: bytes(header.value) })),
  };
}

/** Decodes the key or value. Returns null if it is null. */
export function readPart(message: MessageView, part: Part, decoder: Decoder): Decoded | null {
  const internal = message.internal?.[part] ?? null;
  if (internal !== null) return { text: internal, kind: 'json', problem: null, note: 'by Kafka’s schema' };
  const encoded = message[part];
  if (encoded === null) return null;
  const bytes = bytesOfBase64(encoded);
  const header = findSchemaHeader(part, message.headers);
  const named = header && decoder.withHeader ? decoder.withHeader(bytes, bytesOfBase64(header)) : bytes;
  return decoder.decode(named, bytes.length < message[`${part}Bytes`]);
}

/** Returns the display text, with ambiguous union branches labeled. */
export function shownText(read: Decoded): string {
  return read.typed?.() ?? read.text;
}

/** `isHex` means that the bytes are binary and `text` is their hex form. */
export type CellPreview = { readonly text: string; readonly isHex: boolean };

/** Decodes the key or value, truncated for a list row. Returns null if it is null. */
export function cellPreview(message: MessageView, part: Part, decoder: Decoder): CellPreview | null {
  const encoded = message[part];
  // Text can be truncated before decoding. Base64 encodes three bytes in four characters.
  const signs = lineLengthMax * 4;
  const isLong = encoded !== null && encoded.length > signs && isPlainDecoder(decoder);
  const read = readPart(isLong ? { ...message, [part]: encoded.slice(0, signs) } : message, part, decoder);
  if (read === null) return null;
  const text = shownText(read).slice(0, lineLengthMax);
  const isHex = read.kind === 'hex' && decoder.id !== 'hex';
  return { text: /^\s*[[{"]/.test(text) ? unescapeUnicode(text) : text, isHex };
}

const lineLengthMax = 400;

/**
 * Whether the decoder shows the bytes essentially as they are. Other decoders need the whole value, and exports include
 * their output next to the bytes.
 */
export function isPlainDecoder(decoder: Decoder): boolean {
  return ['auto', 'text', 'json', 'hex', 'base64'].includes(decoder.id);
}

export function readHeader(encoded: string | null): string | null {
  return encoded === null ? null : decode(bytesOfBase64(encoded), 'auto').text;
}

/** Falls back to the raw number, since producers can set any timestamp. */
export function timestampText(timestamp: Timestamp): string {
  return utcText(timestamp) === null ? String(timestamp) : formatDateTime(Number(timestamp));
}

/** Returns null if the timestamp is negative or outside the range of dates. */
export function utcText(timestamp: Timestamp): string | null {
  return typeof timestamp === 'string' || timestamp < 0 ? null : isoTime(timestamp);
}

/**
 * Returns the decoded key and value to export next to the bytes. A part is null if it needs no decoding or decoding
 * fails.
 */
export function decodedParts(message: MessageView, decoders: Decoders): DecodedParts {
  const decoded = (part: Part): string | null => {
    if (message.internal === null && isPlainDecoder(decoders[part])) return null;
    const read = readPart(message, part, decoders[part]);
    return read === null || read.problem !== null ? null : read.text;
  };
  return { key: decoded('key'), value: decoded('value') };
}
