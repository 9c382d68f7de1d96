// Keeps the evidence about a connection until the lookup of its process has ended, however long that takes. The resolver
// gives every lookup a deadline. The entries with one key keep their order.

import type { Sender } from './senders.ts';

type Held = { readonly senders: readonly Sender[]; readonly atMs: number; readonly apply: () => void };

const isPending = ({ origin }: Sender): boolean => origin === 'pending';

export class HeldReports {
  readonly #queues = new Map<string, Held[]>();

  /** The time of the oldest entry, or Infinity if there is none. */
  get oldestMs(): number {
    return Math.min(...[...this.#queues.values()].map(([first]) => first?.atMs ?? Infinity));
  }

  /** While a key has entries, its client only seems to be silent. */
  get keys(): readonly string[] {
    return [...this.#queues.keys()];
  }

  mustHold(key: string, senders: readonly Sender[] = []): boolean {
    return this.#queues.has(key) || senders.some(isPending);
  }

  hold(key: string, entry: Held): void {
    const queue = this.#queues.get(key);
    if (queue === undefined) this.#queues.set(key, [entry]);
    else queue.push(entry);
  }

  discard(key: string): void {
    this.#queues.delete(key);
  }

  /** Applies the entries whose lookups have ended. */
  release(): void {
    for (const [key, queue] of this.#queues) {
      const pendingIndex = queue.findIndex(({ senders }) => senders.some(isPending));
      if (pendingIndex < 0) this.#queues.delete(key);
      for (const { apply } of queue.splice(0, pendingIndex < 0 ? queue.length : pendingIndex)) apply();
    }
  }
}
