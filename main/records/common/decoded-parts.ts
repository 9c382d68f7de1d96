// Extracts a message's raw bytes, and the decoded text that an export writes next to them.

import { decodeBase64 } from '../../core/encoding/bytes.ts';
import { isUncommitted, type RecordWithPosition } from '../../serde/records/record-text.ts';
import type { DecodedKeyOrValue, RecordView } from '../../contract/endpoints/records.ts';

/**
 * Converts a message from the list to a record with raw bytes. The bytes may be truncated unless `message.isWhole` is
 * true.
 */
export function toRawRecord(message: RecordView): RecordWithPosition {
  const bytes = (text: string | null) => (text === null ? null : decodeBase64(text));
  const { partition, offset, timestamp, timestampType } = message;
  return {
    partition,
    offset,
    timestamp,
    timestampType,
    ...(isUncommitted(message) ? { transaction: message.transaction } : {}),
    key: bytes(message.key),
    value: bytes(message.value),
    headers: message.headers.map((header) => ({ key: header.key, value: bytes(header.value) })),
  };
}

/**
 * Returns the decoded key and value as text, to export next to the raw bytes. A key or value is null if it needed no
 * decoding or could not be decoded. It is also null if its format was guessed and the decoded text is not JSON.
 */
export function decodedKeyAndValueText({ decoded }: Pick<RecordView, 'decoded'>): {
  key: string | null;
  value: string | null;
} {
  const textOf = (part: DecodedKeyOrValue | null): string | null => {
    if (part === null || part.isVerbatim || part.problem !== null) return null;
    return part.guess !== null && part.kind !== 'json' ? null : (part.exactText ?? part.text);
  };
  return { key: textOf(decoded.key), value: textOf(decoded.value) };
}

/** Whether the key or value was decoded to JSON from a format that had to be guessed. */
export function hasGuessedDecoding({ decoded: { key, value } }: Pick<RecordView, 'decoded'>): boolean {
  return (key?.kind === 'json' && key.guess !== null) || (value?.kind === 'json' && value.guess !== null);
}
