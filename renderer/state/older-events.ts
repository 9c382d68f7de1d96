// Restores election and rebalance events that the page has dropped from its bounded event list. The backend keeps these
// events longer.

import type { JournalEvent } from '../../main/contract/views.ts';
import { eventTimeMs } from './bursts.ts';

/**
 * Merges older events fetched from the backend with the events that the page already has, in time order and without
 * duplicates.
 */
export function mergeOlderEvents(
  older: readonly JournalEvent[] | null,
  known: readonly JournalEvent[],
): readonly JournalEvent[] {
  if (older === null || older.length === 0) return known;
  const ids = new Set(known.map((event) => event.id));
  const missing = older.filter((event) => !ids.has(event.id));
  return missing.length === 0 ? known : [...missing, ...known].sort((a, b) => eventTimeMs(a) - eventTimeMs(b));
}
