// Formats a broker's journal entry as one line of the trace.

import type { JournalEntry } from '../../main/core/journal.ts';

export function formatJournalEntry(entry: JournalEntry): string {
  const { kind, ...facts } = entry;
  const words = Object.entries(facts).map(
    ([name, value]) => `${name} ${Array.isArray(value) ? `[${value.join(',')}]` : String(value)}`,
  );
  return `${kind}: ${words.join(', ')}`;
}
