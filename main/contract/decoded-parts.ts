// Selects the decoded text that an export writes next to a record's bytes.

import type { DecodedKeyOrValue, MessageView } from './endpoints/messages.ts';

/**
 * Returns the decoded key and value to export next to the raw bytes. Each is null if it needs no decoding or could not
 * be decoded reliably. A guessed format, such as eight bytes read as a number, counts as reliable only if it is JSON.
 */
export function decodedKeyAndValueText({ decoded }: Pick<MessageView, 'decoded'>): {
  key: string | null;
  value: string | null;
} {
  const textOf = (part: DecodedKeyOrValue | null): string | null => {
    if (part === null || part.isVerbatim || part.problem !== null) return null;
    return part.guess !== null && part.kind !== 'json' ? null : part.text;
  };
  return { key: textOf(decoded.key), value: textOf(decoded.value) };
}
