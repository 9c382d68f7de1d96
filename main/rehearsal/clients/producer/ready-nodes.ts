// Decides which nodes can be sent to, like NetworkClient.ready in Kafka's clients: a batch is drained only for a node
// with an open connection. An unreachable node therefore does not use up a batch's attempts. The connection is retried
// after reconnect.backoff.ms, and waiting batches go to another leader as soon as metadata names one.

import type { ClusterClient } from '../../../cluster/client/cluster-client.ts';
import type { Clock } from '../../../runtime/runtime.ts';

export type NodeReadinessOptions = {
  readonly clock: Clock;
  readonly client: ClusterClient;
  readonly onReady: () => void;
  readonly onUnreachable: (node: number) => void;
};

/** `reconnect.backoff.ms`. */
const backoffMs = 50;

export class NodeReadinessTracker {
  readonly #options: NodeReadinessOptions;
  readonly #connecting = new Set<number>();
  /**
   * The end of each node's reconnect backoff. This also covers a leader that is missing from the broker list, for which
   * no connection is attempted.
   */
  readonly #notBeforeMs = new Map<number, number>();

  constructor(options: NodeReadinessOptions) {
    this.#options = options;
  }

  /** Returns whether the node is connected. If not, starts connecting once its backoff has passed. */
  isReady(node: number): boolean {
    const { client, clock } = this.#options;
    if (client.isConnected(node)) return true;
    if (clock.monotonicMs() >= this.retryAtMs(node)) void this.#connect(node);
    return false;
  }

  /**
   * Returns when to call `isReady` again, or Infinity while a connection attempt is in progress, because its completion
   * triggers a callback.
   */
  retryAtMs(node: number): number {
    if (this.#connecting.has(node)) return Infinity;
    return Math.max(this.#options.client.connectableAtMs(node), this.#notBeforeMs.get(node) ?? 0);
  }

  async #connect(node: number): Promise<void> {
    const { client, clock, onReady, onUnreachable } = this.#options;
    this.#connecting.add(node);
    const isOpen = await client.connect(node).then(
      () => true,
      () => false,
    );
    this.#connecting.delete(node);
    if (isOpen) this.#notBeforeMs.delete(node);
    else this.#notBeforeMs.set(node, clock.monotonicMs() + backoffMs);
    if (isOpen) onReady();
    else onUnreachable(node);
  }
}
