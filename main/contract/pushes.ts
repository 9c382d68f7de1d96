// Tracks the subscribers of each push channel and delivers pushes to them.

import type { PushChannel, PushChannelPayloads } from './contract.ts';

export class PushDispatcher {
  readonly #receivers = new Map<PushChannel, Set<(payload: never) => void>>();

  /** Returns a function that unsubscribes. */
  subscribe<Name extends PushChannel>(
    channel: Name,
    receive: (payload: PushChannelPayloads[Name]) => void,
  ): () => void {
    const receivers = this.#receivers.get(channel) ?? new Set();
    this.#receivers.set(channel, receivers);
    receivers.add(receive);
    return () => receivers.delete(receive);
  }

  hasReceivers(channel: PushChannel): boolean {
    return (this.#receivers.get(channel)?.size ?? 0) > 0;
  }

  push<Name extends PushChannel>(channel: Name, payload: PushChannelPayloads[Name]): void {
    for (const receive of this.#receivers.get(channel) ?? []) receive(payload as never);
  }
}
