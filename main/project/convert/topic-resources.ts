// Reads `KafkaTopic` resources. Strimzi, Jikkou and other operators use that kind, with different names for its fields.

import type { YamlDocument } from '../../serde/yaml/yaml-documents.ts';
import { asList, asMapping, scalarToText, type RawTopicDefinition, type SkippedItemReporter } from './conversion.ts';

const fieldNames = {
  name: ['topicName', 'name'],
  partitions: ['partitions', 'partitionCount'],
  replicationFactor: ['replicas', 'replicationFactor', 'replication_factor', 'replication'],
  configs: ['config', 'configs'],
} as const;

/** Reads a single resource, or a list of them as written by `kubectl get -o yaml` and by Jikkou. */
export function findResourceTopics(
  document: YamlDocument,
  skipAtLine: (line: number) => SkippedItemReporter,
): RawTopicDefinition[] {
  const root = asMapping(document.value);
  const skipAt = (...path: (string | number)[]) => skipAtLine(document.lineOf(path));
  const isTopicList = root['kind'] === 'KafkaTopicList';
  if ('items' in root) {
    const inherited = isTopicList ? { kind: 'KafkaTopic' } : {};
    return asList(root['items']).flatMap((item, index) =>
      readResource({ ...inherited, ...asMapping(item) }, skipAt('items', index)),
    );
  }
  // Early versions of Jikkou list the topics under `spec.topics`.
  const specs = isTopicList ? asList(asMapping(root['spec'])['topics']) : [];
  if (specs.length === 0) return readResource(root, skipAt());
  return specs.flatMap((spec, index) => readResource({ kind: 'KafkaTopic', spec }, skipAt('spec', 'topics', index)));
}

function readResource(resource: unknown, skip: SkippedItemReporter): RawTopicDefinition[] {
  const { kind, metadata, spec } = asMapping(resource);
  const resourceName = scalarToText(asMapping(metadata)['name']) ?? '';
  if (kind !== 'KafkaTopic') {
    const reason =
      kind === 'Kafka' ? 'its brokers’ settings are not read; copy them to cluster.configs' : 'it is not a KafkaTopic';
    skip(`${`${scalarToText(kind) ?? 'this document'} ${resourceName}`.trim()}: ${reason}`);
    return [];
  }
  const unread = new Map(Object.entries(asMapping(spec)).filter(([, value]) => value !== null));
  const take = <Value>(names: readonly string[], read: (value: unknown) => Value | undefined): Value | undefined => {
    const field = names.find((each) => read(unread.get(each)) !== undefined) ?? '';
    const value = read(unread.get(field));
    unread.delete(field);
    return value;
  };
  const name = take(fieldNames.name, scalarToText) ?? resourceName;
  const partitions = take(fieldNames.partitions, scalarToText);
  const replicationFactor = take(fieldNames.replicationFactor, scalarToText);
  const settings = take(fieldNames.configs, (value) => (asMapping(value) === value ? asMapping(value) : undefined));
  for (const field of unread.keys()) skip(`${field} of topic ${name}: this field is not read`);
  const configs = Object.entries(settings ?? {}).map(
    ([setting, value]) => [setting, scalarToText(value) ?? asList(value).join()] as const,
  );
  return [{ name, partitions, replicationFactor, configs: Object.fromEntries(configs), skip }];
}
