// Remembers the settings with which the user's producers write, from the reports of all brokers.

import type { ProducerConnection, ProducerReport } from '../../broker/contract.ts';
import { disconnectedProducerListedMs, toProducerKey, type SeenProducer } from '../../contract/observed-producers.ts';
import { maxRememberedProducers } from '../../contract/producer-views.ts';
import { isDefaultClientId } from '../../core/client-libraries.ts';
import { groupBy } from '../../core/group-by.ts';
import { isInternalTopic } from '../../core/internal-topics.ts';
import { isHighwaterClientId } from '../../core/own-clients.ts';

type Entry = Omit<ProducerConnection, 'id' | 'producerId'> &
  Pick<SeenProducer, 'key' | 'clientId' | 'topic' | 'isIdempotent'>;

export class SeenProducers {
  /** Ordered by the latest report, so that the first entry is the one to drop. */
  readonly #entries = new Map<string, Entry>();
  /** The keys of the producers that are connected to each broker. */
  readonly #connected = new Map<number, Set<string>>();

  add(brokerId: number, { clientId, topic, connections }: ProducerReport): void {
    if (isHighwaterClientId(clientId) || isInternalTopic(topic)) return;
    const connected = this.#connected.get(brokerId) ?? new Set();
    this.#connected.set(brokerId, connected);
    // A producer is connected if any of its connections is open, so the open ones are applied last.
    const closedFirst = connections.toSorted((one, other) => Number(one.isConnected) - Number(other.isConnected));
    for (const { id: _id, producerId, ...connection } of closedFirst) {
      const variant = { ...connection, isIdempotent: producerId !== null };
      const key = toProducerKey({ ...variant, clientId, topic }, variant.software);
      const known = this.#entries.get(key) ?? variant;
      const connectedMs = Math.max(known.connectedMs, variant.connectedMs);
      const lastRequestMs = Math.max(known.lastRequestMs, variant.lastRequestMs);
      this.#entries.delete(key);
      this.#entries.set(key, { ...variant, key, clientId, topic, connectedMs, lastRequestMs });
      if (variant.isConnected) connected.add(key);
      else connected.delete(key);
      const [oldest = key] = this.#entries.keys();
      if (this.#entries.size > maxRememberedProducers) this.#forget(oldest);
    }
  }

  /** A killed broker never reports the end of its connections. */
  keepConnectionsOf(isReachable: (brokerId: number) => boolean): void {
    for (const brokerId of this.#connected.keys()) if (!isReachable(brokerId)) this.#connected.delete(brokerId);
  }

  forgetTopic(topic: string): void {
    for (const entry of this.#entries.values()) if (entry.topic === topic) this.#forget(entry.key);
  }

  /**
   * A producer is taken to have restarted with other settings if a namesake connected after its last request. That does
   * not hold for a library's default client id, which unrelated programs share.
   */
  list(nowMs: number): readonly SeenProducer[] {
    const connected = new Set([...this.#connected.values()].flatMap((keys) => [...keys]));
    const groups = groupBy(
      [...this.#entries.values()],
      ({ topic, clientId, software }) => `${topic} ${software} ${clientId}`,
    );
    return [...groups.values()].flatMap((namesakes) =>
      namesakes.flatMap(({ connectedMs: _, lastRequestMs, software = null, ...entry }) => {
        const isConnected = connected.has(entry.key);
        const isReplaced =
          !isDefaultClientId(entry.clientId) && namesakes.some(({ connectedMs }) => connectedMs > lastRequestMs);
        const isListed = isConnected || (!isReplaced && nowMs - lastRequestMs < disconnectedProducerListedMs);
        return isListed ? { ...entry, software, isConnected } : [];
      }),
    );
  }

  #forget(key: string): void {
    this.#entries.delete(key);
    for (const keys of this.#connected.values()) keys.delete(key);
  }
}
