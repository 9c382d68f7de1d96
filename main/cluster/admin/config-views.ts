// Builds config requests, and converts DescribeConfigs responses to ConfigView.

import type { ConfigKind, ConfigSource, ConfigView } from '../../contract/endpoints/topics.ts';
import type { DescribeConfigsRequest, DescribeConfigsResponse } from '../../wire/protocol/messages/describe-configs.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

/** Kafka's config resource type codes. */
export const configResourceType = { topic: 2, broker: 4, brokerLogger: 8 } as const;
const configOperation = { set: 0, delete: 1 } as const;

const sources: readonly ConfigSource[] = ['unknown', 'topic', 'broker', 'cluster', 'static', 'default'];
const kinds: readonly ConfigKind[] = [
  'unknown',
  'boolean',
  'string',
  'int',
  'short',
  'long',
  'double',
  'list',
  'class',
  'password',
];

/** First DescribeConfigs version that can include documentation (Kafka 2.6). */
const firstVersionWithDocumentation = 3;

/** Builds one entry of an IncrementalAlterConfigs request. A null value removes the override. */
export function buildConfigChange(name: string, value: string | null) {
  return { name, value, configOperation: value === null ? configOperation.delete : configOperation.set };
}

/** Builds a DescribeConfigs request for all configs of one resource, such as a topic or a broker. */
export function buildDescribeAllConfigsRequest(
  type: number,
  name: string,
): (version: number) => Encodable<DescribeConfigsRequest> {
  const resources = [{ resourceType: type, resourceName: name, configurationKeys: null }];
  return (version) => ({
    resources,
    includeSynonyms: true,
    ...(version < firstVersionWithDocumentation ? {} : { includeDocumentation: true }),
  });
}

type DescribedConfig = DescribeConfigsResponse['results'][number]['configs'][number];

/**
 * Returns the config values by name. Null values are omitted, which includes sensitive configs, because brokers hide
 * their values.
 */
export function toConfigValuesByName(configs: readonly DescribedConfig[]): Record<string, string> {
  return Object.fromEntries(configs.flatMap(({ name, value }) => (value === null ? [] : [[name, value]])));
}

export function toConfigView(config: DescribedConfig): ConfigView {
  const { name, value, readOnly, isSensitive, documentation } = config;
  return {
    name,
    value,
    source: sources[config.configSource] ?? 'unknown',
    kind: kinds[config.configType] ?? 'unknown',
    readOnly,
    sensitive: isSensitive,
    documentation,
    synonyms: config.synonyms.map((each) => ({
      name: each.name,
      value: each.value,
      source: sources[each.source] ?? 'unknown',
    })),
  };
}

/**
 * A new minimum ISR makes Kafka forget which offline replicas may lead. The broker that lost the request may have held
 * the only such replica, so the user must decide again whether to send it.
 */
export const isUnsafeToResend = (name: string): boolean => name === 'min.insync.replicas';
