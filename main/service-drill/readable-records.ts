// Counts the records that wait for a group and that it could read. The lag alone cannot show that, because it includes the
// markers of transactions, aborted records and open transactions.

import type { LogRange } from './inputs/read-logs.ts';

/** A group counts as stalled only if this many records wait for it. */
export const waitingRecordsMin = 3;
const refreshMs = 3000;
/** After this many failed lookups in a row, the drill cannot observe the logs. */
const failedLookupsMax = 5;

export type CountReadable = (range: LogRange, countMax: number) => Promise<number>;
type Lookup = { count: number | null; dueMs: number; failedCount: number };

export class ReadableRecords {
  readonly #countReadable: CountReadable;
  readonly #lookups = new Map<string, Lookup>();

  constructor(countReadable: CountReadable) {
    this.#countReadable = countReadable;
  }

  get areUnreadable(): boolean {
    return this.#lookups.values().some(({ failedCount }) => failedCount >= failedLookupsMax);
  }

  /** Returns the latest count for the range's start, or null until there is one. It starts a lookup if one is due. */
  count(range: LogRange, nowMs: number): number | null {
    const key = JSON.stringify([range.topic, range.partition, range.from]);
    const lookup = this.#lookups.get(key) ?? { count: null, dueMs: nowMs, failedCount: 0 };
    this.#lookups.set(key, lookup);
    if (nowMs >= lookup.dueMs && lookup.count !== waitingRecordsMin) void this.#lookUp(lookup, range, nowMs);
    return lookup.count;
  }

  async #lookUp(lookup: Lookup, range: LogRange, nowMs: number): Promise<void> {
    lookup.dueMs = Infinity;
    try {
      lookup.count = await this.#countReadable(range, waitingRecordsMin);
      lookup.failedCount = 0;
    } catch {
      lookup.failedCount += 1;
    }
    lookup.dueMs = nowMs + refreshMs;
  }
}
