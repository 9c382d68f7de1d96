// Keeps the most recent events of the cluster's event log for the screens. Quorum and group events, such as elections
// and rebalances, are also stored separately so that they can be kept longer.

import { maxRetainedJournalEvents, type JournalEvent } from '../../contract/views.ts';

/** Quorum and group events have their own limits, so that a burst of replica events does not evict them. */
const rareEventsMax = { quorum: 1000, group: 4000 } as const;
export type EventHistoryCategory = keyof typeof rareEventsMax;
/** The maximum number of events in one update to subscribers. If there are more, the oldest are dropped. */
const pendingEventsMax = 500;

export class EventBuffer {
  readonly #newest: JournalEvent[] = [];
  readonly #rare: Record<EventHistoryCategory, JournalEvent[]> = { quorum: [], group: [] };
  #pending: JournalEvent[] = [];

  /** The most recent events, oldest first. */
  get newest(): readonly JournalEvent[] {
    return this.#newest;
  }

  rare(category: EventHistoryCategory): readonly JournalEvent[] {
    return this.#rare[category];
  }

  add(events: readonly JournalEvent[]): void {
    for (const event of events) {
      this.#newest.push(event);
      this.#pending.push(event);
      if (event.entry.kind.startsWith('quorum.')) this.#rare.quorum.push(event);
      else if (event.entry.kind.startsWith('group.')) this.#rare.group.push(event);
    }
    keepLast(this.#newest, maxRetainedJournalEvents);
    keepLast(this.#pending, pendingEventsMax);
    keepLast(this.#rare.quorum, rareEventsMax.quorum);
    keepLast(this.#rare.group, rareEventsMax.group);
  }

  /**
   * Returns the events added since the last call. If there are more than `pendingEventsMax`, the oldest are dropped.
   */
  takePending(): readonly JournalEvent[] {
    const pending = this.#pending;
    this.#pending = [];
    return pending;
  }
}

function keepLast(events: JournalEvent[], max: number): void {
  if (events.length > max) events.splice(0, events.length - max);
}
