// Makes a broker write the index entries that it has buffered, so that a reader of its files sees all of them.

import type { BrokerCommand } from '../../broker/contract.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';

const confirmationMsMax = 2000;

export class IndexWrites {
  readonly #pending = new Map<number, () => void>();
  #count = 0;

  /** Returns whether the broker confirmed the write. A broker that is down or hung does not. */
  async request(
    clock: Clock,
    broker: { send(command: BrokerCommand): boolean },
    { topic, partition }: { readonly topic: string; readonly partition: number },
  ): Promise<boolean> {
    const number = ++this.#count;
    const confirmed = new Promise<void>((resolve) => this.#pending.set(number, resolve));
    if (broker.send({ type: 'write-indexes', number, topic, partition }))
      await waitAtMost(clock, confirmationMsMax, confirmed);
    const isUnconfirmed = this.#pending.delete(number);
    return !isUnconfirmed;
  }

  onConfirmed(number: number): void {
    this.#pending.get(number)?.();
    this.#pending.delete(number);
  }
}
