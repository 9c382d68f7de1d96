// Finds the addresses at which the containers of a compose file reach its brokers and its schema registry.

import { isIpAddress } from '../../core/text/ip-address.ts';
import {
  addressOf,
  advertisedListenersOf,
  boundListenersOf,
  defaultRegistryPort,
  localHost,
  registryListenersOf,
} from './compose-listeners.ts';
import type { ComposeService } from './compose-services.ts';
import { brokerSettingsOf } from './compose-settings.ts';
import { parseNonNegativeInteger } from './conversion.ts';

export type ComposeAddress = { readonly host: string; readonly port: number };

export type ComposeAddresses = {
  /** The addresses inside the project's network. Each host is a name that only a replaced service has. */
  readonly brokerAddresses: readonly ComposeAddress[];
  readonly registryAddresses: readonly ComposeAddress[];
  /** The addresses that lead through a published port, such as `host.docker.internal:9092`. */
  readonly publishedBrokerAddresses: readonly ComposeAddress[];
  readonly publishedRegistryAddresses: readonly ComposeAddress[];
};

type Endpoints = { readonly inner: readonly ComposeAddress[]; readonly published: readonly ComposeAddress[] };

const defaultBrokerPort = 9092;
const apicurioPort = 8080;
const dockerHostNames = ['host.docker.internal', 'host.containers.internal', '172.17.0.1', 'localhost', '127.0.0.1'];

const combine = (hosts: readonly string[], ports: readonly number[]): ComposeAddress[] =>
  [...new Set(hosts)].flatMap((host) => [...new Set(ports)].map((port) => ({ host, port })));

function listEndpoints(service: ComposeService, ports: readonly number[], advertised: readonly string[]): Endpoints {
  const outerHosts = advertised.filter((host) => host !== '' && !localHost.test(host));
  const published = ports.flatMap((port) => service.ports.get(port) ?? []);
  return {
    inner: combine(service.hostNames, ports),
    published: combine([...dockerHostNames, ...outerHosts], published),
  };
}

function listBrokerEndpoints(service: ComposeService): Endpoints {
  const broker = { service, settings: brokerSettingsOf(service) };
  const valueOf = (name: string): string | undefined => addressOf(broker.settings.get(name));
  const controllerNames = (valueOf('controller.listener.names') ?? 'CONTROLLER').toUpperCase().split(',');
  const advertised = advertisedListenersOf(broker).filter(({ name }) => !controllerNames.includes(name));
  const bound = boundListenersOf(broker).filter(({ name }) => !controllerNames.includes(name));
  const ports = [...advertised, ...bound].map(({ port }) => port);
  if (bound.length === 0 && ports.length === 0)
    ports.push(parseNonNegativeInteger(valueOf('port')) ?? defaultBrokerPort);
  const hosts = [...advertised.map(({ host }) => host), valueOf('advertised.host.name') ?? ''];
  const { inner, published } = listEndpoints(service, ports, hosts);
  // A fixed address in the project's network can be replaced in a setting, but it is no name that could be redirected.
  const fixed = advertised.filter(({ host }) => isIpAddress(host) && !localHost.test(host));
  return { inner, published: [...published, ...fixed.map(({ host, port }) => ({ host, port }))] };
}

function listRegistryEndpoints(service: ComposeService): Endpoints {
  const ports = registryListenersOf(service).map(({ port }) => port);
  if (ports.length === 0) ports.push(service.image.includes('apicurio') ? apicurioPort : defaultRegistryPort);
  return listEndpoints(service, ports, []);
}

export function findComposeAddresses(services: readonly ComposeService[]): ComposeAddresses {
  const brokers = services.filter(({ role }) => role === 'broker').map(listBrokerEndpoints);
  const registries = services
    .filter(({ role, image }) => role === 'registry' || (role === 'broker' && /redpanda|fast-data-dev/.test(image)))
    .map(listRegistryEndpoints);
  return {
    brokerAddresses: brokers.flatMap(({ inner }) => inner),
    registryAddresses: registries.flatMap(({ inner }) => inner),
    publishedBrokerAddresses: brokers.flatMap(({ published }) => published),
    publishedRegistryAddresses: registries.flatMap(({ published }) => published),
  };
}

/** Returns the source of a regular expression that matches one of the addresses, but no part of a longer address. */
export function toAddressPattern(addresses: readonly ComposeAddress[]): string {
  const alternatives = addresses.map(({ host, port }) => RegExp.escape(`${host}:${port}`));
  return `(?<![\\w.-])(?:${alternatives.join('|') || '(?!)'})(?![\\w-]|\\.\\w)`;
}

/** Returns the addresses that are valid inside a service. Its own loopback address counts only on the host's network. */
export function listVisibleAddresses(
  addresses: ComposeAddresses,
  networkMode: unknown,
): Record<'brokers' | 'registry', readonly ComposeAddress[]> {
  const isVisible = ({ host }: ComposeAddress): boolean =>
    networkMode === 'host' || (host !== 'localhost' && host !== '127.0.0.1');
  return {
    brokers: [...addresses.brokerAddresses, ...addresses.publishedBrokerAddresses.filter(isVisible)],
    registry: [...addresses.registryAddresses, ...addresses.publishedRegistryAddresses.filter(isVisible)],
  };
}
