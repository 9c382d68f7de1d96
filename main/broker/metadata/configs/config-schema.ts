// The setting definitions by resource type, and the rules by which topic and group settings fall back to broker
// settings, including synonyms in other units (log.retention.ms, .minutes, .hours). Callers supply the configured
// values.

import { assertDefined } from '../../../core/assert.ts';
import { ConfigResourceType } from '../settings-image.ts';
import { brokerConfigDefinitions } from './broker-config-definitions.ts';
import { clientMetricsConfigDefinitions } from './client-metrics-config-definitions.ts';
import type { ConfigDefinition } from './config-definition.ts';
import { coordinatorAndSecurityConfigDefinitions } from './coordination-config-definitions.ts';
import { groupConfigDefinitions } from './group-config-definitions.ts';
import { parseListenerSetting } from './listener-settings.ts';
import { topicConfigDefinitions } from './topic-config-definitions.ts';

type Table = ReadonlyMap<string, ConfigDefinition>;

function table(...lists: readonly (readonly ConfigDefinition[])[]): Table {
  const definitions = lists.flat().sort((a, b) => (a.name < b.name ? -1 : 1));
  return new Map(definitions.map((definition) => [definition.name, definition]));
}

export const brokerConfigs: Table = table(brokerConfigDefinitions, coordinatorAndSecurityConfigDefinitions);
export const topicConfigs: Table = table(topicConfigDefinitions);
export const groupConfigs: Table = table(groupConfigDefinitions);
export const clientMetricsConfigs: Table = table(clientMetricsConfigDefinitions);

/**
 * The definition of a broker setting, or undefined if it is unknown. A listener-prefixed name resolves to its base
 * setting.
 */
export function findBrokerConfig(name: string): ConfigDefinition | undefined {
  return brokerConfigs.get(parseListenerSetting(name)?.base ?? name);
}

/** The setting definitions of a resource type, or null if it has none. */
export function configDefinitionsForResource(resourceType: number): Table | null {
  switch (resourceType) {
    case ConfigResourceType.TOPIC:
      return topicConfigs;
    case ConfigResourceType.BROKER:
      return brokerConfigs;
    case ConfigResourceType.GROUP:
      return groupConfigs;
    case ConfigResourceType.CLIENT_METRICS:
      return clientMetricsConfigs;
    default:
      return null;
  }
}

/** The config source codes of a DescribeConfigs response. */
export const ConfigSource = {
  UNKNOWN: 0,
  TOPIC_CONFIG: 1,
  DYNAMIC_BROKER_CONFIG: 2,
  DYNAMIC_DEFAULT_BROKER_CONFIG: 3,
  STATIC_BROKER_CONFIG: 4,
  DEFAULT_CONFIG: 5,
  DYNAMIC_BROKER_LOGGER_CONFIG: 6,
  CLIENT_METRICS_CONFIG: 7,
  GROUP_CONFIG: 8,
} as const;

export type ConfigSynonym = { readonly name: string; readonly value: string; readonly source: number };

/** The configured values of one broker, in order of precedence. */
export type BrokerConfigLayers = {
  /** Dynamic configs of this broker. */
  readonly perBroker: ReadonlyMap<string, string>;
  /** Dynamic defaults for all brokers. */
  readonly clusterWide: ReadonlyMap<string, string>;
  /** The static settings, which Kafka would read from server.properties. */
  readonly fixed: ReadonlyMap<string, string>;
};

const minuteMs = 60_000;
const hourMs = 3_600_000;
/**
 * Groups of broker settings that are synonyms in different units, such as log.retention.ms and log.retention.hours.
 * Within a group, earlier settings take precedence. `factor` converts a setting's value to milliseconds.
 */
const unitSynonyms: readonly (readonly (readonly [name: string, factor: number])[])[] = [
  [
    ['log.retention.ms', 1],
    ['log.retention.minutes', minuteMs],
    ['log.retention.hours', hourMs],
  ],
  [
    ['log.roll.ms', 1],
    ['log.roll.hours', hourMs],
  ],
  [
    ['log.roll.jitter.ms', 1],
    ['log.roll.jitter.hours', hourMs],
  ],
];
const flushSynonyms = [
  ['log.flush.interval.ms', 1],
  ['log.flush.scheduler.interval.ms', 1],
] as const;

const topicSynonyms: Readonly<Record<string, string>> = {
  'retention.ms': 'log.retention.ms',
  'segment.ms': 'log.roll.ms',
  'segment.jitter.ms': 'log.roll.jitter.ms',
  'flush.ms': 'log.flush.interval.ms',
};

/**
 * Returns a broker setting and its synonyms in order of precedence, each with the factor that converts its unit, such
 * as 60,000 for log.retention.minutes.
 */
function withFactors(name: string): readonly (readonly [name: string, factor: number])[] {
  if (name === flushSynonyms[0][0]) return flushSynonyms;
  const family = unitSynonyms.find((members) => members.some(([member]) => member === name));
  return family ?? [[name, 1]];
}

/** Lists a broker setting and its synonyms in other units, in order of precedence. */
export const listSynonymNames = (name: string): string[] => withFactors(name).map(([member]) => member);

/** The broker setting that a topic or group setting falls back to, or null. */
export function findInheritedBrokerConfigName(definition: ConfigDefinition): string | null {
  return (
    definition.brokerDefaultFrom ??
    topicSynonyms[definition.name] ??
    (brokerConfigs.has(definition.name) ? definition.name : null)
  );
}

/**
 * The configured and default values of a broker setting and its synonyms, in order of precedence, as DescribeConfigs
 * lists them.
 */
export function brokerConfigSynonyms(name: string, layers: BrokerConfigLayers): ConfigSynonym[] {
  const ofListener = parseListenerSetting(name);
  const names = ofListener === null ? withFactors(name).map(([member]) => member) : [name, ofListener.base];
  const found: ConfigSynonym[] = [];
  const add = (values: ReadonlyMap<string, string>, source: number): void => {
    for (const member of names) {
      const value = values.get(member);
      if (value !== undefined) found.push({ name: member, value, source });
    }
  };
  add(layers.perBroker, ConfigSource.DYNAMIC_BROKER_CONFIG);
  add(layers.clusterWide, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
  add(layers.fixed, ConfigSource.STATIC_BROKER_CONFIG);
  for (const member of names) {
    const value = brokerConfigs.get(member)?.default;
    if (value !== undefined && value !== null) found.push({ name: member, value, source: ConfigSource.DEFAULT_CONFIG });
  }
  return found;
}

/** The value of a broker setting under exactly this name, ignoring synonyms. Null if it has none. */
export function brokerConfigValue(name: string, layers: BrokerConfigLayers): string | null {
  const set = layers.perBroker.get(name) ?? layers.clusterWide.get(name) ?? layers.fixed.get(name);
  return set ?? brokerConfigs.get(name)?.default ?? null;
}

/**
 * The effective value of a broker setting, taking its synonyms into account. For example, log.retention.hours=1 gives
 * 3600000 for log.retention.ms.
 */
export function effectiveBrokerConfigValue(name: string, layers: BrokerConfigLayers): string | null {
  const members = withFactors(name);
  for (const values of [layers.perBroker, layers.clusterWide, layers.fixed]) {
    for (const [member, factor] of members) {
      const value = values.get(member);
      if (value !== undefined) return scaled(value, factor);
    }
  }
  for (const [member, factor] of members) {
    const value = brokerConfigs.get(member)?.default;
    if (value !== undefined && value !== null) return scaled(value, factor);
  }
  return null;
}

/** Converts a duration in minutes or hours to milliseconds. A negative duration means "unlimited" and becomes -1. */
function scaled(value: string, factor: number): string {
  if (factor === 1) return value;
  const number = Number(value);
  return number < 0 ? '-1' : String(number * factor);
}

/** The value that a topic or group inherits if it does not override the setting. */
export function resolveInheritedConfigValue(definition: ConfigDefinition, layers: BrokerConfigLayers): string | null {
  const synonym = findInheritedBrokerConfigName(definition);
  const inherited = synonym === null ? null : effectiveBrokerConfigValue(synonym, layers);
  return inherited ?? definition.default ?? null;
}

/** The effective settings of a topic, by name. Settings without a value are omitted. */
export function effectiveTopicConfig(
  set: ReadonlyMap<string, string>,
  layers: BrokerConfigLayers,
): Map<string, string> {
  const values = new Map<string, string>();
  for (const definition of topicConfigs.values()) {
    const value = set.get(definition.name) ?? resolveInheritedConfigValue(definition, layers);
    if (value !== null) values.set(definition.name, value);
  }
  return values;
}

export function requireConfigDefinition(definitions: Table, name: string): ConfigDefinition {
  return assertDefined(definitions.get(name), `definition of ${name}`);
}
