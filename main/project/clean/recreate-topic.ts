// Replaces a topic whose shape cannot be changed in place.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { pollUntil } from '../../cluster/client/poll-until.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { FirstTopic } from '../../cluster/topics/first-topic.ts';
import { createTopics } from '../../cluster/topics/first-topics.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { Clock } from '../../runtime/runtime.ts';

const attemptsMax = 10;
/** The hold ends by itself after this time, in case it is never released. */
const holdMs = 60_000;

export type RecreationContext = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly handlers: Pick<EndpointHandlers, 'topics.delete'>;
  readonly topicIdOf: (topic: string) => string | null;
  readonly holdCreation: (topic: string, forMs: number, leaderEpoch?: number) => void;
};

/**
 * Suspends the topic's automatic creation meanwhile. Otherwise a running client would create it with the brokers'
 * defaults, and keep that partition count. The new topic continues the leader epochs, so that clients accept its leaders.
 * Throws ClusterError.
 */
export async function recreateTopic(context: RecreationContext, topic: FirstTopic): Promise<void> {
  await context.client.refresh([topic.name]);
  const epochs = context.client.topic(topic.name)?.partitions.map(({ leaderEpoch }) => leaderEpoch) ?? [];
  context.holdCreation(topic.name, holdMs, epochs.reduce((most, each) => Math.max(most, each), 0) + 1);
  await deleteAndCreate(context, topic).finally(() => context.holdCreation(topic.name, 0));
}

/** An admin client, or any client of Apache Kafka, can still create the topic first. It is then deleted once more. */
async function deleteAndCreate(context: RecreationContext, topic: FirstTopic): Promise<void> {
  const { client, clock, handlers, topicIdOf } = context;
  const { name } = topic;
  const earlierId = topicIdOf(name);
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const [refusal] = (await handlers['topics.delete']({ topics: [name] })).refused;
    if (refusal !== undefined && refusal.code !== 'UNKNOWN_TOPIC_OR_PARTITION')
      throw new ClusterError(refusal.code, `${name} was not deleted: ${refusal.message ?? refusal.code}`);
    if ((await createTopics(client, [topic])).length === 0) continue;
    // The later steps must not find the earlier topic in a broker's metadata.
    return pollUntil(clock, async () => {
      await client.refresh([name]);
      const topicId = client.topic(name)?.topicId;
      return topicId !== undefined && topicId !== earlierId && topicId === topicIdOf(name);
    });
  }
  const message = `${name} does not have the shape in the file, because a running client keeps creating it first`;
  throw new ClusterError('TOPIC_ALREADY_EXISTS', message, 'stop the clients of that topic');
}
