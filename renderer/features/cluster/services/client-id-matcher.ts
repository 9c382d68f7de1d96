// Joins the producers and the groups of a service whose process is unknown, such as one in a container. The only evidence
// is the client id.

import { mergeParts } from './join-services.ts';
import type { MapClient } from './map-nodes.ts';

/** Unrelated programs share the ids that libraries and tools use by default. */
const defaultClientId =
  /^(|rdkafka|kafkajs|sarama|kgo|kcat|kafkacat|karafka|waterdrop|ruby-kafka|kafka-go|kafka-node-client|benthos|producer-\d+|consumer-.*|(aiokafka|faststream|kafka-python)-.*|(console|nestjs|highwater|kafka)(-.*)?)$/;
/** Kafka Streams and Spring derive the ids of their clients from the application's by adding these endings. */
const roleSuffix = /(-StreamThread-\d+.*|-(consumer|producer)(-\d+)?)$/;

/** Returns the part of a client id that names its application, or null if the id is a default one. */
function applicationOf(clientId: string): string | null {
  return defaultClientId.test(clientId) ? null : clientId.replace(roleSuffix, '');
}

export class ClientIdMatcher {
  /** The applications that each group's consumers have belonged to. A group loses its members while it rebalances. */
  readonly #applications = new Map<string, ReadonlySet<string>>();

  join(clients: readonly MapClient[]): readonly MapClient[] {
    const namesOf = ({ clientIds }: MapClient): string[] => clientIds.flatMap((id) => applicationOf(id) ?? []);
    const producers = clients.filter(({ kind }) => kind === 'producer');
    const written = new Set(producers.flatMap(namesOf));
    const serviceOf = new Map<MapClient, string>();
    const aliases = new Map<string, string>();
    for (const group of clients.filter(({ kind }) => kind === 'group')) {
      if (group.clientIds.length > 0) this.#applications.set(group.id, new Set(namesOf(group)));
      if (!this.#applications.has(group.id)) continue;
      const shared = [...(this.#applications.get(group.id) ?? [])].filter((name) => written.has(name)).sort();
      const service = shared.map((name) => aliases.get(name)).find((id) => id !== undefined) ?? group.id;
      for (const name of shared) aliases.set(name, aliases.get(name) ?? service);
      if (shared.length > 0) serviceOf.set(group, service);
    }
    if (serviceOf.size === 0) return clients;
    const keyOf = (client: MapClient): string =>
      (client.kind === 'producer' ? aliases.get(namesOf(client)[0] ?? '') : serviceOf.get(client)) ?? client.id;
    return [...Map.groupBy(clients, keyOf).values()].flatMap((parts) => (parts.length === 1 ? parts : merge(parts)));
  }
}

function merge(parts: readonly MapClient[]): MapClient | [] {
  const groups = parts.filter(({ kind }) => kind === 'group');
  const [first] = groups;
  if (first === undefined) return [];
  const merged = mergeParts([...groups, ...parts.filter(({ kind }) => kind === 'producer')]);
  return { ...first, ...merged, name: groups.map(({ name }) => name).join(', ') };
}
