// Reads the listeners of the brokers and registries in a compose file.

import type { ComposeService, ComposeVariable } from './compose-services.ts';
import type { ComposeBroker } from './compose-settings.ts';
import { findOptionValues } from './compose-topics.ts';

export type Listener = { readonly name: string; readonly host: string; readonly port: number };

export const defaultRegistryPort = 8081;
/** The host names that lead to the machine on which Docker runs, or to the container itself. */
export const localHost = /^(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\]|host\.docker\.internal)$/;

const wordsOf = (script: string): string[] => script.replaceAll(/["']/g, '').split(/\s+/);

/** Returns the text of an address, whose host may be a variable. */
export const addressOf = (variable: ComposeVariable | undefined): string | undefined =>
  variable?.value ?? (variable?.unresolved || undefined);

export function parseListeners(text: string): Listener[] {
  return text.split(',').flatMap((entry) => {
    const [, name = 'PLAINTEXT', host = '', port] = /^(?:([\w-]+):\/\/)?(.*):(\d+)$/.exec(entry.trim()) ?? [];
    return port === undefined ? [] : [{ name: name.toUpperCase(), host, port: Number(port) }];
  });
}

export function boundListenersOf({ service, settings }: ComposeBroker): Listener[] {
  const redpanda = findOptionValues(wordsOf(service.script), '--kafka-addr').join();
  return parseListeners(addressOf(settings.get('listeners')) ?? redpanda);
}

export function advertisedListenersOf(broker: ComposeBroker): Listener[] {
  const { service, settings } = broker;
  const ofVariable = addressOf(service.environment.get('REDPANDA_ADVERTISE_KAFKA_ADDRESS'));
  const redpandaAddress = findOptionValues(wordsOf(service.script), '--advertise-kafka-addr').join() || ofVariable;
  const listeners = parseListeners(addressOf(settings.get('advertised.listeners')) ?? redpandaAddress ?? '');
  return listeners.length > 0 ? listeners : parseListeners(addressOf(settings.get('listeners')) ?? '');
}

/** Returns a registry's listeners. Redpanda's listener for clients outside Docker is usually its last, and comes first. */
export function registryListenersOf({ environment, script }: ComposeService): Listener[] {
  const valueOf = (name: string) => addressOf(environment.get(name)) ?? '';
  const redpanda = findOptionValues(wordsOf(script), '--schema-registry-addr');
  return [
    ...parseListeners(valueOf('SCHEMA_REGISTRY_LISTENERS')),
    ...parseListeners(`:${valueOf('KARAPACE_PORT')}`),
    ...parseListeners(redpanda.join() || valueOf('REDPANDA_SCHEMA_REGISTRY_ADDRESS')).toReversed(),
  ];
}
