// Finds a topic's entry in a response, by name or, in newer API versions, by topic id. Pure.

type Named = { readonly name: string; readonly topicId: string };

/**
 * Finds a topic in a response. The name is preferred over the topic id, because clusters without topic ids give every
 * topic the same zero id.
 */
export function findTopicInResponse<Topic extends Named>(
  topics: readonly Topic[],
  wanted: { readonly name: string; readonly topicId: string | undefined },
): Topic | undefined {
  return topics.find(({ name, topicId }) => (name === '' ? topicId === wanted.topicId : name === wanted.name));
}
