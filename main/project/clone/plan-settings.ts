// Chooses the broker and topic configs for a local clone of a cluster, and records the configs that cannot be copied
// from the original. The module does no I/O.

import { findConfigValueError } from '../../broker/metadata/configs/config-definition.ts';
import {
  brokerConfigs,
  findInheritedBrokerConfigName,
  topicConfigs,
} from '../../broker/metadata/configs/config-schema.ts';
import type { ClusterShape, ConfigValues, ClusterShapeTopic } from '../../contract/cluster-shape.ts';
import { checkBrokerConfigs } from '../../cluster/supervisor/check-broker-configs.ts';
import type { CloneDifferenceCollector } from './clone-difference-collector.ts';

/**
 * Matches the replication configs, whose defaults in Highwater can differ from Kafka's. A clone must set them
 * explicitly, even if the source uses Kafka's default.
 */
const overriddenDefaultsPattern = /replication\.factor$|min\.isr$|^min\.insync\.replicas$/;

/**
 * Valid topic configs that are not copied because they would harm a clone, each with the reason that is shown to the
 * user.
 */
const harmfulSettings: readonly (readonly [names: RegExp, reason: string])[] = [
  [/\.replication\.throttled\.replicas$/, 'it belongs to a replica move in the source'],
  [/^(remote\.|local\.retention\.)/, 'a local cluster has no tiered storage'],
  [/^preallocate$/, 'it would fill the disk with empty segments'],
];

/** The topic configs that Apache Kafka 4.4 added, with their defaults. A clone's brokers behave like those defaults. */
const laterTopicDefaults: ReadonlyMap<string, string> = new Map([
  ['errors.deadletterqueue.group.enable', 'false'],
  ['max.decompressed.message.bytes', '2147483639'],
  ['remote.copy.lag.bytes', '-1'],
  ['remote.copy.lag.ms', '0'],
]);

/** Returns the reason why a topic setting cannot be cloned, or null if it can. */
function exclusionReason(name: string, value: string): string | null {
  const definition = topicConfigs.get(name);
  if (laterTopicDefaults.has(name)) return 'it needs Apache Kafka 4.4, and the clone behaves like 4.3';
  if (definition === undefined) return 'Apache Kafka 4.3 has no such setting';
  if (findConfigValueError(definition, value) !== null) return `Apache Kafka 4.3 rejects the value "${value}"`;
  if (value === definition.default) return null;
  return harmfulSettings.find(([names]) => names.test(name))?.[1] ?? null;
}

function mostCommon(values: readonly string[]): string | undefined {
  return [...Map.groupBy(values, (value) => value)].toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0];
}

function inheritedSettings({ explicitSettings, effectiveSettings }: ClusterShapeTopic): [string, string][] {
  return Object.entries(effectiveSettings ?? {}).filter(([name]) => !Object.hasOwn(explicitSettings ?? {}, name));
}

export type DefaultConfigsForClone = {
  readonly brokerSettings: ConfigValues;
  /** The default values that the clone's topics inherit from its brokers, keyed by topic config name. */
  readonly topicDefaults: ReadonlyMap<string, string>;
};

/**
 * Chooses the clone's broker configs, starting from those of the source's brokers. Topic defaults are inferred from the
 * configs that the source's topics inherit, because users are often not authorized to describe brokers.
 */
export function chooseDefaultConfigsForClone(
  shape: ClusterShape,
  brokerCount: number,
  notes: CloneDifferenceCollector,
): DefaultConfigsForClone {
  const brokerSettings = commonBrokerSettings(shape, brokerCount, notes);
  const topicDefaults = new Map<string, string>();
  for (const [name, entries] of Map.groupBy(shape.topics.flatMap(inheritedSettings), ([setting]) => setting)) {
    const definition = topicConfigs.get(name);
    const value = mostCommon(entries.map(([, each]) => each)) ?? '';
    const fallback = definition === undefined ? null : findInheritedBrokerConfigName(definition);
    if (fallback === null || exclusionReason(name, value) !== null) continue;
    if (checkBrokerConfigs({ [fallback]: value }).length > 0) continue;
    topicDefaults.set(name, value);
    const isNeeded =
      value !== definition?.default || overriddenDefaultsPattern.test(name) || fallback in brokerSettings;
    if (isNeeded) brokerSettings[fallback] = value;
  }
  return { brokerSettings, topicDefaults };
}

function commonBrokerSettings({ brokers }: ClusterShape, brokerCount: number, notes: CloneDifferenceCollector) {
  const settings: Record<string, string> = {};
  const all = brokers.flatMap((broker) => Object.entries(broker.settings ?? {}));
  for (const [name, entries] of Map.groupBy(all, ([setting]) => setting)) {
    // The matching minimum of in-sync replicas is not read, so the clone keeps its own pair of settings.
    if (name === 'share.coordinator.state.topic.replication.factor') continue;
    const values = entries.map(([, value]) => value);
    const value = mostCommon(values) ?? '';
    if (checkBrokerConfigs({ [name]: value }).length > 0) {
      notes.add('left-out', `Broker setting ${name}: Apache Kafka 4.3 rejects the value "${value}"`);
      continue;
    }
    if (new Set(values).size > 1)
      notes.add('changed', `The source's brokers have different values for ${name}; the clone uses ${value}`);
    if (value === brokerConfigs.get(name)?.default && !overriddenDefaultsPattern.test(name)) continue;
    const isTooHigh = name.endsWith('replication.factor') && Number(value) > brokerCount;
    if (isTooHigh) notes.add('changed', `Broker setting ${name} is ${brokerCount}, the broker count, not ${value}`);
    settings[name] = isTooHigh ? String(brokerCount) : value;
  }
  return settings;
}

/**
 * Returns the configs with which to create a topic: those set explicitly in the source, plus inherited values that
 * differ from the clone's broker defaults. Configs that cannot be cloned are added to `notes` instead.
 */
export function chooseTopicConfigsForClone(
  topic: ClusterShapeTopic,
  { topicDefaults }: DefaultConfigsForClone,
  notes: CloneDifferenceCollector,
): ConfigValues {
  const configs: Record<string, string> = {};
  const inherited = inheritedSettings(topic).filter(([name, value]) => {
    const definition = topicConfigs.get(name);
    if (definition === undefined) return value !== (laterTopicDefaults.get(name) ?? value);
    return value !== (topicDefaults.get(name) ?? definition.default);
  });
  for (const [name, value] of [...inherited, ...Object.entries(topic.explicitSettings ?? {})]) {
    const reason = exclusionReason(name, value);
    if (reason === null) configs[name] = value;
    else notes.add('left-out', `Topic setting ${name} (${reason})`, [topic.name]);
  }
  return configs;
}
