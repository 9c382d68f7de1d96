// Creates topics at startup, before the cluster is reported as ready. Existing topics are left unchanged.

import type { Runtime } from '../../runtime/runtime.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import { waitForTopicPropagation } from '../client/topic-propagation.ts';
import { pollUntil } from '../client/poll-until.ts';
import { ClusterError } from '../cluster-error.ts';
import type { FirstTopic } from './first-topic.ts';

export type StartupTopics = {
  readonly topics?: readonly FirstTopic[];
  /** Also creates `__consumer_offsets`, so that the first group consumer does not have to wait for it. */
  readonly offsetsTopic?: boolean;
};

type Bootstrap = readonly { readonly host: string; readonly port: number }[];

const timeoutMs = 30_000;
const byBrokers = -1;
const anyGroup = 'highwater';

/**
 * Resolves when every partition has a leader and every broker knows the topics. Throws ClusterError with Kafka's reason
 * when a topic can't be created.
 */
export async function createStartupTopics(
  runtime: Runtime,
  bootstrap: Bootstrap,
  { topics = [], offsetsTopic = false }: StartupTopics,
): Promise<void> {
  if (topics.length === 0 && !offsetsTopic) return;
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater' });
  try {
    if (topics.length > 0) await create(client, topics);
    if (offsetsTopic) await pollUntil(runtime.clock, () => hasCoordinator(client), timeoutMs);
    const names = [...topics.map(({ name }) => name), ...(offsetsTopic ? ['__consumer_offsets'] : [])];
    await pollUntil(runtime.clock, () => haveLeaders(client, names), timeoutMs);
    await waitForTopicPropagation(client, runtime.clock, names);
  } finally {
    client.close();
  }
}

async function create(client: ClusterClient, topics: readonly FirstTopic[]): Promise<void> {
  const wanted = topics.map(({ name, partitions, replicationFactor, configs = {} }) => ({
    name,
    numPartitions: partitions ?? byBrokers,
    replicationFactor: replicationFactor ?? byBrokers,
    configs: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
  }));
  const answer = await client.sendToController(createTopicsApi, { topics: wanted, timeoutMs }, timeoutMs);
  const allowed: readonly number[] = [ErrorCode.NONE, ErrorCode.TOPIC_ALREADY_EXISTS];
  const failed = answer.topics.find(({ errorCode }) => !allowed.includes(errorCode));
  if (failed === undefined) return;
  const reason = errorName(failed.errorCode);
  throw new ClusterError(reason, `topic ${failed.name} can't be created: ${failed.errorMessage ?? reason}`);
}

/** A FindCoordinator request triggers the creation of `__consumer_offsets`. */
async function hasCoordinator(client: ClusterClient): Promise<boolean> {
  try {
    await client.coordinatorOf(anyGroup);
    return true;
  } catch (error) {
    if (error instanceof ClusterError) return false;
    throw error;
  }
}

async function haveLeaders(client: ClusterClient, names: readonly string[]): Promise<boolean> {
  await client.refresh(names);
  return names.every((name) => {
    const partitions = client.topic(name)?.partitions ?? [];
    return partitions.length > 0 && partitions.every(({ leader }) => leader >= 0);
  });
}
