// The topics that hold the state of Kafka or of a schema registry instead of application data.

/** The topic in which a schema registry stores its schemas. */
export const schemasTopic = '_schemas';

const kafkaInternalTopics: ReadonlySet<string> = new Set([
  '__consumer_offsets',
  '__transaction_state',
  '__share_group_state',
]);

/** Kafka's own definition, which the wire protocol reports as `isInternal`. Clients can't write to these topics. */
export function isInternalTopic(topic: string): boolean {
  return kafkaInternalTopics.has(topic);
}

/**
 * Whether Highwater's screens and commands treat the topic as internal. To brokers `_schemas` is an ordinary topic that
 * accepts any record, so only this check keeps stray records out of it.
 */
export function countsAsInternal(topic: string): boolean {
  return isInternalTopic(topic) || topic === schemasTopic;
}

/** The warning that precedes a write to an internal topic. */
export function internalTopicWarning(topic: string): string {
  const owner = topic === schemasTopic ? 'the schema registry' : 'Kafka';
  return `${topic} is an internal topic: ${owner} keeps its state there, and other records can corrupt it.`;
}
