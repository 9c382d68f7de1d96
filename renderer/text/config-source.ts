// Describes the source of a config value, and finds the value that would apply without the topic's override.

import type { ConfigSource, ConfigView } from '../../main/contract/endpoints/topics.ts';

type SourceDescription = { readonly word: string; readonly meaning: string; readonly order: number };

export const configSourceLabels: Readonly<Record<ConfigSource, SourceDescription>> = {
  topic: { word: 'this topic', meaning: 'Overridden for this topic (DYNAMIC_TOPIC_CONFIG)', order: 0 },
  broker: { word: 'one broker', meaning: 'Set at run time for one broker (DYNAMIC_BROKER_CONFIG)', order: 1 },
  cluster: {
    word: 'all brokers',
    meaning: 'Set at run time for all brokers (DYNAMIC_DEFAULT_BROKER_CONFIG)',
    order: 2,
  },
  static: { word: 'server file', meaning: 'From the broker’s own properties (STATIC_BROKER_CONFIG)', order: 3 },
  default: { word: 'default', meaning: 'Apache Kafka’s default (DEFAULT_CONFIG)', order: 4 },
  unknown: { word: 'unknown', meaning: 'Not reported by the broker', order: 5 },
};

type InheritedConfig = { readonly name: string; readonly value: string | null; readonly source: ConfigSource };

/**
 * Factors that convert broker configs in hours or minutes to milliseconds, the unit of the corresponding topic configs.
 */
const unitMs: Readonly<Record<string, number>> = {
  'log.retention.hours': 3_600_000,
  'log.retention.minutes': 60_000,
  'log.roll.hours': 3_600_000,
  'log.roll.jitter.hours': 3_600_000,
};

/** Returns the value that applies without a topic override, in the topic config's unit, or null if it is unknown. */
export function findInheritedConfig(config: ConfigView): InheritedConfig | null {
  const below = config.synonyms.find((synonym) => synonym.source !== 'topic');
  if (below) {
    const unit = unitMs[below.name];
    if (unit === undefined || below.value === null) return below;
    const amount = Number(below.value);
    return { ...below, value: String(amount < 0 ? -1 : amount * unit) };
  }
  return config.source === 'topic' ? null : { name: config.name, value: config.value, source: config.source };
}
