type TopicIdentity = { readonly name: string; readonly topicId: string };

/**
 * Finds a topic's entry in a response. It matches by name if the response has names, and otherwise by topic id. Names
 * take precedence because clusters without topic ids give every topic the zero id.
 */
export function findTopicInResponse<Topic extends TopicIdentity>(
  topics: readonly Topic[],
  wanted: { readonly name: string; readonly topicId: string | undefined },
): Topic | undefined {
  return topics.find(({ name, topicId }) => (name === '' ? topicId === wanted.topicId : name === wanted.name));
}
