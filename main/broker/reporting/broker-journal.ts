// The event journal inside a broker. It numbers events and buffers them until telemetry collects them.

import type { EventId, Journal, JournalEntry, JournalEvent } from '../../core/journal.ts';
import type { Clock } from '../../runtime/runtime.ts';

/**
 * The maximum number of buffered journal events. Beyond it the oldest events are dropped, which the supervisor sees as
 * a gap in their `sequence` numbers.
 */
const pendingEventsMax = 10_000;

export class BrokerJournal implements Journal {
  readonly #source: `broker-${number}`;
  readonly #clock: Clock;
  readonly #onEvent: (entry: JournalEntry) => void;
  #sequence = 0;
  #pending: JournalEvent[] = [];

  /** `onEvent` is called after each event, so that telemetry need not poll. */
  constructor(nodeId: number, clock: Clock, onEvent: (entry: JournalEntry) => void) {
    this.#source = `broker-${nodeId}`;
    this.#clock = clock;
    this.#onEvent = onEvent;
  }

  record(entry: JournalEntry, cause: EventId | string | null = null): EventId {
    const sequence = ++this.#sequence;
    const id = `${this.#source}:${sequence}`;
    this.#pending.push({
      id,
      source: this.#source,
      sequence,
      wallMs: this.#clock.wallMs(),
      monotonicMs: this.#clock.monotonicMs(),
      cause,
      entry,
    });
    if (this.#pending.length > pendingEventsMax) this.#pending.shift();
    this.#onEvent(entry);
    return id;
  }

  /** Removes and returns up to `max` events, oldest first. */
  take(max: number): readonly JournalEvent[] {
    if (this.#pending.length > max) return this.#pending.splice(0, max);
    const taken = this.#pending;
    this.#pending = [];
    return taken;
  }
}
