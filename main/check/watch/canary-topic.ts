// Plans, creates and deletes the canary's topic. Every watch has a topic of its own, so that two watches of one cluster
// do not disturb each other.

import type { ClusterShape, ClusterShapeTopic } from '../../contract/cluster-shape.ts';
import type { CanaryPlan, WatchPlan } from '../../contract/watch-views.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError, clusterErrorFromCode, requireOk } from '../../cluster/cluster-error.ts';
import { isInternalOrSchemasTopic } from '../../core/partitions/internal-topics.ts';
import { listOffsetForTimestamp, readTopic, recordIdBytesMax } from '../../drills/clients/read-topic.ts';
import { parseRecordIdPrefix } from '../../drills/guarantees/history.ts';
import { rotateReplicas } from '../../drills/running/drill-admin.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteTopicsApi } from '../../wire/protocol/messages/delete-topics.ts';
import { listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';

/** A topic that a watch has created. The id is all zeros before Kafka 2.8. */
export type OwnTopic = { readonly name: string; readonly topicId: string };

/** The name of a watch's topic, which is also the producer's name in its records. */
export const canaryNameOf = (watchId: string): string => `highwater-watch-${watchId}`;
const canaryNamePattern = /^highwater-watch-[0-9a-f]{8}$/;
/** Two days, which is longer than any watch. The unusual value also marks an empty topic as a canary's. */
const retentionMs = '172800049';
const timeoutMs = 15_000;
const intervalMsMin = 200;
/** On a cluster with many brokers, the interval grows so that the canary stays within this rate. */
const recordsPerSecondMax = 50;
/** A running watch writes to every partition within this time. */
const idleMs = 2500;
const leftoversMax = 20;
/** A creation policy sees no replication factor in a manual assignment, and some services allow no assignments. */
const assignmentRefusals: ReadonlySet<number> = new Set([
  ErrorCode.POLICY_VIOLATION,
  ErrorCode.INVALID_REQUEST,
  ErrorCode.INVALID_REPLICA_ASSIGNMENT,
  ErrorCode.INVALID_REPLICATION_FACTOR,
  ErrorCode.INVALID_PARTITIONS,
  // Kafka returns this code if a policy throws because the replication factor is null.
  ErrorCode.UNKNOWN_SERVER_ERROR,
]);

const intervalMsFor = (partitionCount: number): number =>
  Math.max(intervalMsMin, (partitionCount * 1000) / recordsPerSecondMax);

/** Gives each live broker one partition to lead. Neighboring replicas are in different racks where possible. */
export function placeCanaryReplicas({ brokers }: Pick<ClusterShape, 'brokers'>): number[][] {
  const live = brokers.filter(({ isFenced, isUnreachable }) => !isFenced && isUnreachable !== true);
  const ids = [...Map.groupBy(live, ({ rack }) => rack ?? '').values()]
    .flatMap((inRack) => inRack.map(({ id }, position) => ({ id, position })))
    .sort((one, other) => one.position - other.position)
    .map(({ id }) => id);
  // The topic inherits `min.insync.replicas`, and needs a replica more than that to survive a restart.
  const minimum = Math.max(...live.map(({ settings }) => Number(settings?.['min.insync.replicas']) || 1));
  return ids.map((_, partition) => rotateReplicas(ids, partition).slice(0, Math.max(3, minimum + 1)));
}

/** Chooses one partition per leader of an existing topic. Throws ClusterError if the canary cannot use the topic. */
export function planExistingTopic(shape: Pick<ClusterShape, 'topics'>, name: string): CanaryPlan {
  if (isInternalOrSchemasTopic(name))
    throw new ClusterError('INTERNAL_TOPIC', `${name} is an internal topic, which the canary must not write to`);
  const topic = shape.topics.find((each) => each.name === name);
  if (topic === undefined)
    throw new ClusterError('UNKNOWN_TOPIC', `there is no topic ${name}, or this user may not describe it`);
  const led = topic.partitions.filter(({ leader }) => leader >= 0);
  const partitions = [...Map.groupBy(led, ({ leader }) => leader).values()].flatMap(
    ([first]) => first?.partition ?? [],
  );
  if (partitions.length === 0) throw new ClusterError('LEADER_NOT_AVAILABLE', `no partition of ${name} has a leader`);
  return { topic: name, replicas: null, partitions, intervalMs: intervalMsFor(partitions.length), leftovers: [] };
}

/** Plans a new topic, and has the controller validate it. Throws ClusterError if the cluster would refuse it. */
export async function planNewTopic(
  client: ClusterClient,
  clock: Clock,
  shape: ClusterShape,
  watchId: string,
): Promise<WatchPlan> {
  const replicas = placeCanaryReplicas(shape);
  const partitions = [...replicas.keys()];
  const assigned = { topic: canaryNameOf(watchId), replicas, partitions, intervalMs: intervalMsFor(partitions.length) };
  const validated = await requestCreation(client, assigned, true);
  const plan = assignmentRefusals.has(validated.errorCode)
    ? { ...assigned, isPlacedByCluster: true as const }
    : assigned;
  const { errorCode, errorMessage } = plan === assigned ? validated : await requestCreation(client, plan, true);
  if (errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED || errorCode === ErrorCode.CLUSTER_AUTHORIZATION_FAILED)
    return { canary: null, noCanaryReason: 'denied' };
  if (errorCode !== ErrorCode.NONE) throw clusterErrorFromCode(errorCode, errorMessage, creationAdvice);
  const leftovers = await findLeftoverTopics(client, clock, shape.topics);
  return { canary: { ...plan, leftovers: leftovers.map(({ name }) => name) }, noCanaryReason: null };
}

const creationAdvice = 'give the canary an existing topic, or watch without a canary';

/** Throws ClusterError if the topic cannot be created, including when it exists. */
export async function createCanaryTopic(client: ClusterClient, plan: CanaryPlan): Promise<OwnTopic> {
  const { errorCode, errorMessage, topicId } = await requestCreation(client, plan, false);
  if (errorCode !== ErrorCode.NONE) throw clusterErrorFromCode(errorCode, errorMessage, creationAdvice);
  return { name: plan.topic, topicId };
}

async function requestCreation(client: ClusterClient, plan: Omit<CanaryPlan, 'leftovers'>, validateOnly: boolean) {
  const replicas = plan.replicas ?? [];
  const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const topic = {
    name: plan.topic,
    ...(plan.isPlacedByCluster
      ? { numPartitions: replicas.length, replicationFactor: replicas[0]?.length ?? -1 }
      : { numPartitions: -1, replicationFactor: -1, assignments }),
    configs: [
      { name: 'cleanup.policy', value: 'delete' },
      { name: 'retention.ms', value: retentionMs },
    ],
  };
  const request = { topics: [topic], timeoutMs, validateOnly };
  const [result] = (await client.sendToController(createTopicsApi, request, timeoutMs)).topics;
  return result ?? { errorCode: ErrorCode.UNKNOWN_SERVER_ERROR, errorMessage: null, topicId: zeroUuid };
}

/** Deletes by id where the cluster has ids, so that another topic with the same name is never affected. */
export async function deleteOwnTopic(client: ClusterClient, { name, topicId }: OwnTopic): Promise<void> {
  const request = { topics: [topicId === zeroUuid ? { name } : { topicId }], topicNames: [name], timeoutMs };
  const [result] = (await client.sendToController(deleteTopicsApi, request, timeoutMs)).responses;
  const goneCodes: readonly unknown[] = [ErrorCode.UNKNOWN_TOPIC_ID, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION];
  if (!goneCodes.includes(result?.errorCode)) requireOk(result?.errorCode, result?.errorMessage ?? null);
}

/**
 * Returns the topics that earlier watches left behind. A name alone proves nothing, so a topic counts only if it is
 * idle, holds nothing but its own canary's records, and has either such records or the canary's retention.
 */
export async function findLeftoverTopics(
  client: ClusterClient,
  clock: Clock,
  topics: readonly ClusterShapeTopic[],
): Promise<readonly OwnTopic[]> {
  const isLeftover = async ({ name, partitions, explicitSettings }: ClusterShapeTopic): Promise<boolean> => {
    await client.refresh([name]);
    const endsBefore = await Promise.all(
      partitions.map(({ partition }) => {
        const leader = client.leaderOf(name, partition);
        return listOffsetForTimestamp({ client, topic: name, partition }, leader, listOffsetsSpecialTimestamps.latest);
      }),
    );
    await pause(clock, Math.max(idleMs, 2 * intervalMsFor(partitions.length)));
    const counts = { own: 0, foreign: 0 };
    const ends = await readTopic(client, clock, name, (_, record) => {
      const id = parseRecordIdPrefix(record.value()?.toString('latin1', 0, recordIdBytesMax) ?? '');
      counts[id?.producer === name ? 'own' : 'foreign'] += 1;
    });
    const isMarked = counts.own > 0 || explicitSettings?.['retention.ms'] === retentionMs;
    return isMarked && counts.foreign === 0 && ends.join() === endsBefore.join();
  };
  const candidates = topics.filter(({ name }) => canaryNamePattern.test(name)).slice(0, leftoversMax);
  // A topic that cannot be read may belong to the user, so it is left alone.
  const proven = await Promise.all(candidates.map((topic) => isLeftover(topic).catch(() => false)));
  return candidates.filter((_, index) => proven[index]).map(({ name, topicId = zeroUuid }) => ({ name, topicId }));
}
