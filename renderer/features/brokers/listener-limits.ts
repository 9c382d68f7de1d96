// Kafka's config names for per-listener connection limits.

import type { ConfigView } from '../../../main/contract/endpoints/topics.ts';

export const listenerLimits = {
  connections: { config: 'max.connections', label: 'Connections' },
  newPerSecond: { config: 'max.connection.creation.rate', label: 'New connections per second' },
} as const;
export type ListenerLimit = keyof typeof listenerLimits;

/** Returns the config name of a listener's limit. Kafka expects the listener name in lower case. */
export function listenerLimitConfigName(listener: string, limit: ListenerLimit): string {
  return `listener.name.${listener.trim().toLowerCase()}.${listenerLimits[limit].config}`;
}

/** Returns the names of a broker's listeners from its configs, excluding the controller listeners. */
export function nonControllerListenerNames(configs: readonly ConfigView[]): readonly string[] {
  const valueOf = (wanted: string): string => configs.find(({ name }) => name === wanted)?.value ?? '';
  const controllers = valueOf('controller.listener.names')
    .split(',')
    .map((each) => each.trim());
  return valueOf('listeners')
    .split(',')
    .map((each) => each.trim().split('://')[0] ?? '')
    .filter((name) => name !== '' && !controllers.includes(name));
}
