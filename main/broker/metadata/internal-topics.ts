// The topics that the brokers manage themselves. Clients may read them but not produce to them.

const internalTopics: ReadonlySet<string> = new Set([
  '__consumer_offsets',
  '__transaction_state',
  '__share_group_state',
]);

export function isInternalTopic(topic: string): boolean {
  return internalTopics.has(topic);
}
