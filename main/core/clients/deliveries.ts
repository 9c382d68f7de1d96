// The latest Fetch response with records, for each client id and partition. Stalls of consumers are measured with it.

import { stallMsMin } from './pauses.ts';
import type { ReadSource, ServedRange } from './reads.ts';
import { setBounded } from '../collections/set-bounded.ts';

export type Delivery = {
  readonly clientId: string;
  /** The connection on which the response left. It is set only in a broker's report. */
  readonly socketId?: string | undefined;
  /** The partition's name, such as `orders-0`. */
  readonly partition: string;
  /** The high watermark in the response. */
  readonly highWatermark: number;
  /** The monotonic time of the response. */
  readonly atMs: number;
  /** The time since which responses have followed each other without a stall. Defaults to `atMs`. */
  readonly sinceMs?: number;
  /** The offsets of the responses since the previous report. It is set only in a broker's report. */
  readonly served?: readonly ServedRange[];
};

/** The responses to consumers, with the processes by which they are attributed to groups. */
export type GroupFetchSource = {
  readonly reads: ReadSource;
  /** Whether a member of the group with this client id may have no known process. */
  lacksProcess(groupId: string, clientId: string): boolean;
};

/** Beyond this number, the least recent deliveries are dropped. */
const deliveriesMax = 10_000;

const toKey = (clientId: string, partition: string, socketId = ''): string => `${partition} ${socketId} ${clientId}`;

export class LatestDeliveries {
  readonly #latest = new Map<string, Delivery>();
  readonly #isPerConnection: boolean;

  /** A broker keeps each connection apart, because only the engine knows which of them belong to one process. */
  constructor({ isPerConnection = false } = {}) {
    this.#isPerConnection = isPerConnection;
  }

  add(delivery: Delivery): void {
    const socketId = this.#isPerConnection ? delivery.socketId : undefined;
    const key = toKey(delivery.clientId, delivery.partition, socketId);
    const known = this.#latest.get(key);
    // A former leader can report after its successor.
    if (delivery.atMs < (known?.atMs ?? -Infinity)) return;
    const { clientId, partition, highWatermark, atMs, sinceMs: firstMs = atMs } = delivery;
    const isContinued = known !== undefined && firstMs - known.atMs < stallMsMin;
    const sinceMs = isContinued ? Math.min(firstMs, known.sinceMs ?? known.atMs) : firstMs;
    this.#latest.delete(key);
    setBounded(this.#latest, key, { clientId, socketId, partition, highWatermark, atMs, sinceMs }, deliveriesMax);
  }

  find(clientId: string, partition: string): Delivery | undefined {
    return this.#latest.get(toKey(clientId, partition));
  }

  /** Returns the deliveries, and forgets them. */
  take(): readonly Delivery[] {
    const deliveries = [...this.#latest.values()];
    this.#latest.clear();
    return deliveries;
  }
}
