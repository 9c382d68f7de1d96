// Creates a cluster's initial topics, and waits until they are available. Existing topics are left unchanged.

import type { Clock, Runtime } from '../../runtime/runtime.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import { waitForTopicPropagation } from '../client/topic-propagation.ts';
import { pollUntil } from '../client/poll-until.ts';
import { ClusterError } from '../cluster-error.ts';
import type { FirstTopic } from './first-topic.ts';

export type StartupTopicOptions = {
  readonly topics?: readonly FirstTopic[];
  /** Also creates `__consumer_offsets`, so that the first group consumer does not have to wait for it. */
  readonly offsetsTopic?: boolean;
};

type Bootstrap = readonly { readonly host: string; readonly port: number }[];

const timeoutMs = 30_000;
const brokerDefault = -1;
const anyGroup = 'highwater';

/** Thrown when the controller rejects a topic for any reason other than that it already exists. */
export class TopicCreationError extends ClusterError {
  readonly topic: string;
  /** The other topics of the same request, which now exist. */
  readonly created: readonly string[];
  constructor(topic: string, code: string, reason: string, created: readonly string[]) {
    super(code, `topic ${topic} can't be created: ${reason}`);
    this.topic = topic;
    this.created = created;
  }
}

/**
 * Creates the topics and waits until every partition has a leader, then waits briefly for the reachable brokers to
 * learn of the topics. Returns the names of the newly created topics. Throws ClusterError if a topic can't be created
 * or does not become available in time.
 */
export async function createStartupTopics(
  runtime: Runtime,
  bootstrap: Bootstrap,
  { topics = [], offsetsTopic = false }: StartupTopicOptions,
): Promise<readonly string[]> {
  if (topics.length === 0 && !offsetsTopic) return [];
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater' });
  try {
    const created = topics.length === 0 ? [] : await createTopics(client, topics);
    if (offsetsTopic) await waitUntilAvailable(runtime.clock, () => findCoordinatorProblem(client));
    const names = [...topics.map(({ name }) => name), ...(offsetsTopic ? ['__consumer_offsets'] : [])];
    await waitUntilAvailable(runtime.clock, () => findLeaderProblem(client, names));
    await waitForTopicPropagation(client, runtime.clock, names);
    return created;
  } finally {
    client.close();
  }
}

/** Returns the names of the topics that did not exist yet, without waiting for their leaders. */
export async function createTopics(client: ClusterClient, topics: readonly FirstTopic[]): Promise<readonly string[]> {
  const results = await requestCreation(client, topics, false);
  const created = results.filter(({ errorCode }) => errorCode === ErrorCode.NONE).map(({ name }) => name);
  const failed = results.find(isRefused);
  if (failed === undefined) return created;
  const code = errorName(failed.errorCode);
  throw new TopicCreationError(failed.name, code, failed.errorMessage ?? code, created);
}

/** Creates nothing. Returns the controller's reason for each topic that it would refuse. */
export async function findRefusedTopics(
  client: ClusterClient,
  topics: readonly FirstTopic[],
): Promise<ReadonlyMap<string, string>> {
  const refused = topics.length === 0 ? [] : (await requestCreation(client, topics, true)).filter(isRefused);
  return new Map(refused.map(({ name, errorCode, errorMessage }) => [name, errorMessage ?? errorName(errorCode)]));
}

const isRefused = ({ errorCode }: { readonly errorCode: number }): boolean =>
  errorCode !== ErrorCode.NONE && errorCode !== ErrorCode.TOPIC_ALREADY_EXISTS;

async function requestCreation(client: ClusterClient, topics: readonly FirstTopic[], validateOnly: boolean) {
  const wanted = topics.map(({ name, partitions, replicationFactor, replicaAssignment = [], configs = {} }) => ({
    name,
    // If there is a replica assignment, send −1 for the partition count and the replication factor. Kafka rejects an
    // assignment that comes with either value set.
    numPartitions: replicaAssignment.length > 0 ? brokerDefault : (partitions ?? brokerDefault),
    replicationFactor: replicaAssignment.length > 0 ? brokerDefault : (replicationFactor ?? brokerDefault),
    assignments: replicaAssignment.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds: [...brokerIds] })),
    configs: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
  }));
  return (await client.sendToController(createTopicsApi, { topics: wanted, timeoutMs, validateOnly }, timeoutMs))
    .topics;
}

/** Polls until `findProblem` returns null. On a timeout, throws ClusterError with the last problem that it returned. */
export async function waitUntilAvailable(clock: Clock, findProblem: () => Promise<string | null>): Promise<void> {
  const last: { problem: string | null } = { problem: null };
  await pollUntil(clock, async () => (last.problem = await findProblem()) === null, timeoutMs);
  if (last.problem === null) return;
  const advice = 'see the brokers’ logs in highwater/logs of the data directory';
  throw new ClusterError('LEADER_NOT_AVAILABLE', `${last.problem} after ${timeoutMs / 1000} s`, advice);
}

/**
 * Returns why no group coordinator is available, or null if one is. As a side effect, the FindCoordinator request
 * creates `__consumer_offsets`.
 */
async function findCoordinatorProblem(client: ClusterClient): Promise<string | null> {
  try {
    await client.coordinatorOf(anyGroup);
    return null;
  } catch (error) {
    if (error instanceof ClusterError) return `__consumer_offsets is not available (${error.message})`;
    throw error;
  }
}

async function findLeaderProblem(client: ClusterClient, names: readonly string[]): Promise<string | null> {
  await client.refresh(names);
  for (const name of names) {
    const partitions = client.topic(name)?.partitions ?? [];
    if (partitions.length === 0) return `the brokers do not list topic ${name}`;
    const leaderless = partitions.findIndex(({ leader }) => leader < 0);
    if (leaderless >= 0) return `${name}-${leaderless} has no leader`;
  }
  return null;
}
