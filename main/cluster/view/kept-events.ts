// The cluster's journal as far as it is kept for the screens: the newest events, and of rare kinds also old ones.

import { eventsMax, type JournalEvent } from '../../contract/views.ts';

/** Elections and rebalances are few and worth keeping when a thousand replicas change sides; each by its own bound. */
const rareEventsMax = { quorum: 1000, group: 4000 } as const;
export type RareEventCategory = keyof typeof rareEventsMax;
/** Of more in one go the screens get the newest. */
const pendingEventsMax = 500;

export class EventBuffer {
  readonly #newest: JournalEvent[] = [];
  readonly #rare: Record<RareEventCategory, JournalEvent[]> = { quorum: [], group: [] };
  #pending: JournalEvent[] = [];

  /** Oldest first, as all lists here. */
  get newest(): readonly JournalEvent[] {
    return this.#newest;
  }

  rare(family: RareEventCategory): readonly JournalEvent[] {
    return this.#rare[family];
  }

  add(events: readonly JournalEvent[]): void {
    for (const event of events) {
      this.#newest.push(event);
      this.#pending.push(event);
      if (event.entry.kind.startsWith('quorum.')) this.#rare.quorum.push(event);
      else if (event.entry.kind.startsWith('group.')) this.#rare.group.push(event);
    }
    keepLast(this.#newest, eventsMax);
    keepLast(this.#pending, pendingEventsMax);
    keepLast(this.#rare.quorum, rareEventsMax.quorum);
    keepLast(this.#rare.group, rareEventsMax.group);
  }

  /** Those that came since the last call. */
  takePending(): readonly JournalEvent[] {
    const untold = this.#pending;
    this.#pending = [];
    return untold;
  }
}

function keepLast(events: JournalEvent[], max: number): void {
  if (events.length > max) events.splice(0, events.length - max);
}
