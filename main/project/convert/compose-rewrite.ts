// Replaces the addresses of the original brokers and schema registry in the settings of a Compose service.

import {
  listVisibleAddresses,
  toAddressPattern,
  type ComposeAddress,
  type ComposeAddresses,
} from './compose-addresses.ts';
import { asMapping, scalarToText } from './conversion.ts';

export type NewAddresses = {
  /** The addresses of all brokers, separated by commas. It replaces a list. */
  readonly bootstrap: string;
  /**
   * One address that leads to any running broker. It replaces a lone address, because many programs pass such a setting
   * to their client without splitting it. The default is the first address of `bootstrap`.
   */
  readonly single?: string | undefined;
  /** The URL of the schema registry, or null if there is none. */
  readonly registry: string | null;
};

/** Holds only the settings that change. */
export type RewrittenService = {
  readonly environment?: Readonly<Record<string, string>>;
  readonly command?: readonly string[];
  readonly entrypoint?: readonly string[];
  readonly hasBrokerAddress: boolean;
};

const singleAddressOf = ({ single, bootstrap }: NewAddresses): string => single ?? bootstrap.replace(/,.*/, '');

function replaceBrokers(text: string, old: readonly ComposeAddress[], addresses: NewAddresses): string {
  const one = toAddressPattern(old);
  const list = new RegExp(`(?<![\\w-])([\\w-]+://)?${one}((?:,\\s*(?:[\\w-]+://)?${one})*)`, 'g');
  return text.replace(list, (_, prefix: string | undefined, rest: string) => {
    const replacements = rest === '' ? [singleAddressOf(addresses)] : addresses.bootstrap.split(',');
    return replacements.map((address) => `${prefix ?? ''}${address}`).join(',');
  });
}

function replaceRegistry(text: string, old: readonly ComposeAddress[], { registry }: NewAddresses): string {
  if (registry === null) return text;
  // Apicurio serves Confluent's API under a path, and Highwater at the root.
  const pattern = new RegExp(`(https?://)?${toAddressPattern(old)}(?:/apis/ccompat/v\\d+)?`, 'g');
  return text.replace(pattern, (_, scheme: string | undefined) => (scheme ? registry : new URL(registry).host));
}

/** Returns new values for the pairs of variables that hold one address, such as KAFKA_HOST and KAFKA_PORT. */
function replacePairs(variables: ReadonlyMap<string, string>, old: readonly ComposeAddress[], address: string) {
  const [, newHost = '', newPort = ''] = /^(.*):(\d+)$/.exec(address) ?? [];
  return [...variables].flatMap(([name, value]): (readonly [string, string])[] => {
    const stem = name.replace(/(?:HOST(?:_?NAME)?|SERVER|ADDR(?:ESS)?)$/i, '');
    const isPort = (other: string): boolean => [`${stem}PORT`, `${name}_PORT`].some((each) => isSameName(each, other));
    const portName = variables.keys().find(isPort);
    if (portName === undefined) return [];
    if (!old.some(({ host, port }) => host === value && String(port) === variables.get(portName))) return [];
    return [
      [name, newHost],
      [portName, newPort],
    ];
  });
}

const isSameName = (first: string, second: string): boolean => first.toUpperCase() === second.toUpperCase();

/** `service` is one service from the output of `docker compose config --format json`, whose commands are lists of words. */
export function rewriteService(service: unknown, old: ComposeAddresses, addresses: NewAddresses): RewrittenService {
  const fields = asMapping(service);
  const { brokers, registry } = listVisibleAddresses(old, fields['network_mode']);
  const variables = new Map(
    Object.entries(asMapping(fields['environment'])).map(([name, value]) => [name, scalarToText(value) ?? '']),
  );
  const brokerPairs = replacePairs(variables, brokers, singleAddressOf(addresses));
  const registryPairs =
    addresses.registry === null ? [] : replacePairs(variables, registry, new URL(addresses.registry).host);
  let hasBrokerAddress = brokerPairs.length > 0;
  const rewrite = (text: string): string => {
    const withBrokers = replaceBrokers(text, brokers, addresses);
    hasBrokerAddress ||= withBrokers !== text;
    return replaceRegistry(withBrokers, registry, addresses);
  };
  const rewriteWords = (words: unknown): string[] | null => {
    if (!Array.isArray(words)) return null;
    const rewritten = words.map((word) => rewrite(String(word)));
    return rewritten.some((word, index) => word !== String(words[index])) ? rewritten : null;
  };
  const changed = [...variables]
    .map(([name, value]) => [name, rewrite(value)] as const)
    .filter(([name, value]) => value !== variables.get(name));
  const environment = [...changed, ...brokerPairs, ...registryPairs];
  const [command, entrypoint] = [rewriteWords(fields['command']), rewriteWords(fields['entrypoint'])];
  return {
    ...(environment.length > 0 && { environment: Object.fromEntries(environment) }),
    ...(command && { command }),
    ...(entrypoint && { entrypoint }),
    hasBrokerAddress,
  };
}
