// Key, value and headers of a message as people read them. These texts are only shown: whatever is written, exported or
// copied as bytes starts from the record (recordOf). Pure.

import type { MessageView } from '../../../main/contract/endpoints/messages.ts';
import { bytesOfBase64 } from '../../../main/core/bytes.ts';
import { type Decoded, decode } from '../../../main/serde/decoders/decoders.ts';
import { headerNaming } from '../../../main/serde/decoders/registry-decoder.ts';
import type { Decoder } from '../../../main/serde/decoders/schema-decoders.ts';
import { plainCharacters } from '../../../main/serde/json/exact-json.ts';
import { isoTime } from '../../../main/core/iso-time.ts';
import type { DecodedParts, PlacedRecord } from '../../../main/serde/records/record-text.ts';
import type { Timestamp } from '../../../main/core/timestamp.ts';
import { formatDateTime } from '../../text/date-time.ts';

export type Part = 'key' | 'value';
export type Decoders = Readonly<Record<Part, Decoder>>;

/** What the view holds of the record: all of it when `isWhole`. */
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

/** null: the part is null. */
export function readPart(message: MessageView, part: Part, decoder: Decoder): Decoded | null {
  const internal = message.internal?.[part] ?? null;
  if (internal !== null) return { text: internal, kind: 'json', problem: null, note: 'by Kafka’s schema' };
  const encoded = message[part];
  if (encoded === null) return null;
  const bytes = bytesOfBase64(encoded);
  const header = headerNaming(part, message.headers);
  const named = header && decoder.withHeader ? decoder.withHeader(bytes, bytesOfBase64(header)) : bytes;
  return decoder.decode(named, bytes.length < message[`${part}Bytes`]);
}

/** As people read it, with the types that only their names tell apart. */
export function shownText(read: Decoded): string {
  return read.typed?.() ?? read.text;
}

/** `isHex`: the bytes are no text, and the digits stand for them. */
export type LinePart = { readonly text: string; readonly isHex: boolean };

/** Short enough for a line of the list; null: the part is null. */
export function linePart(message: MessageView, part: Part, decoder: Decoder): LinePart | null {
  const encoded = message[part];
  // Text may be cut before it is read. Three bytes are four signs.
  const signs = lineLengthMax * 4;
  const isLong = encoded !== null && encoded.length > signs && readsText(decoder);
  const read = readPart(isLong ? { ...message, [part]: encoded.slice(0, signs) } : message, part, decoder);
  if (read === null) return null;
  const text = shownText(read).slice(0, lineLengthMax);
  const isHex = read.kind === 'hex' && decoder.id !== 'hex';
  return { text: /^\s*[[{"]/.test(text) ? plainCharacters(text) : text, isHex };
}

const lineLengthMax = 400;

/** As it is written anyway. Others need all the bytes, and what they read is written beside those. */
export function readsText(decoder: Decoder): boolean {
  return ['auto', 'text', 'json', 'hex', 'base64'].includes(decoder.id);
}

export function readHeader(encoded: string | null): string | null {
  return encoded === null ? null : decode(bytesOfBase64(encoded), 'auto').text;
}

/** The number itself where it is not a date: producers write what they like. */
export function timestampText(timestamp: Timestamp): string {
  return utcText(timestamp) === null ? String(timestamp) : formatDateTime(Number(timestamp));
}

/** null: not a date, or from before 1970, which is a number that means something else. */
export function utcText(timestamp: Timestamp): string | null {
  return typeof timestamp === 'string' || timestamp < 0 ? null : isoTime(timestamp);
}

/** What stands beside the bytes in a file: where a decoder was chosen that reads more than text, and could. */
export function decodedParts(message: MessageView, decoders: Decoders): DecodedParts {
  const decoded = (part: Part): string | null => {
    if (message.internal === null && readsText(decoders[part])) return null;
    const read = readPart(message, part, decoders[part]);
    return read === null || read.problem !== null ? null : read.text;
  };
  return { key: decoded('key'), value: decoded('value') };
}
