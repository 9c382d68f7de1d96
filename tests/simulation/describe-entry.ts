// Formats an event reported by a broker, such as a leader election, as one line of the simulation's log.

import type { JournalEntry } from '../../main/core/journal.ts';

export function formatJournalEntry(entry: JournalEntry): string {
  const { kind, ...facts } = entry;
  const words = Object.entries(facts).map(
    ([name, value]) => `${name} ${Array.isArray(value) ? `[${value.join(',')}]` : String(value)}`,
  );
  return `${kind}: ${words.join(', ')}`;
}
