// The topics that hold the state of Kafka or of a schema registry instead of application data.

/** The topic in which a schema registry stores its schemas. */
export const schemasTopic = '_schemas';

export const offsetsTopic = '__consumer_offsets';
export const transactionsTopic = '__transaction_state';

export const kafkaInternalTopics: ReadonlySet<string> = new Set([
  offsetsTopic,
  transactionsTopic,
  '__share_group_state',
]);

/**
 * Whether Kafka itself regards the topic as internal, as the wire protocol reports in `isInternal`. Only a client with
 * the id `__admin_client` can produce to these topics.
 */
export function isInternalTopic(topic: string): boolean {
  return kafkaInternalTopics.has(topic);
}

/**
 * Whether the topic is one of Kafka's internal topics or `_schemas`. Kafka treats `_schemas` as an ordinary topic, but
 * Highwater treats it as internal because a stray write can corrupt the schema registry.
 */
export function isInternalOrSchemasTopic(topic: string): boolean {
  return isInternalTopic(topic) || topic === schemasTopic;
}

/** Returns the warning that is shown before the user writes to an internal topic. */
export function internalTopicWarning(topic: string): string {
  const owner = topic === schemasTopic ? 'the schema registry' : 'Kafka';
  return `${topic} is an internal topic: ${owner} keeps its state there, and other records can corrupt it.`;
}

/** Returns the warning that is shown before partitions are added to a topic, or null if the topic is not internal. */
export function warnAboutInternalPartitions(topic: string): string | null {
  if (topic === schemasTopic)
    return `${topic} must have exactly one partition. With more, the schema registry can refuse to start.`;
  if (!isInternalTopic(topic)) return null;
  const effect =
    topic === offsetsTopic ? 'most groups lose their committed offsets' : 'they no longer find most of that state';
  return `Kafka locates its state in ${topic} by the number of partitions. When the brokers next restart, ${effect}.`;
}

/** Whether Kafka Streams keeps the topic for its own state or for its repartitioning. */
export const isStreamsTopic = (topic: string): boolean => /-(changelog|repartition)$/.test(topic);
