// Polls an external cluster as an ordinary client. Each poll starts with a Metadata request, which must succeed. If any
// other request fails, the poll still returns the rest of its data.

import { readLoginScope } from '../client/login-scope.ts';
import { splitIntoChunks } from '../../core/collections/chunks.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { LoginScope, QuorumView } from '../../contract/views.ts';
import type { TopicReport } from '../../broker/contract.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { groupPartitionsByTopic } from '../client/partition-leaders.ts';
import { ClusterError } from '../cluster-error.ts';
import { describeQuorum, listVoters } from '../quorum/quorum-admin.ts';
import { partitionName } from '../../core/ids.ts';
import { isInternalOrSchemasTopic } from '../../core/partitions/internal-topics.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { describeClusterApi } from '../../wire/protocol/messages/describe-cluster.ts';
import { describeQuorumApi } from '../../wire/protocol/messages/describe-quorum.ts';
import { listOffsetsApi, listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';
import { listPartitionReassignmentsApi } from '../../wire/protocol/messages/list-partition-reassignments.ts';
import type { MetadataResponse } from '../../wire/protocol/messages/metadata.ts';
import type { Api } from '../../wire/protocol/schema.ts';
import { MissingDataReasons } from './missing-data-reasons.ts';
import { UnauthorizedTopicDetector } from './hidden-topics.ts';
import { fetchMinInSyncReplicas } from './min-in-sync-replicas.ts';
import { GroupObserver } from './observed-groups.ts';
import { ReassignmentObserver } from './observed-moves.ts';
import type { ClusterObservation, PartitionOffsetRange, ObservedBroker } from './observation.ts';
import { deriveQuorumRole } from './quorum-role.ts';
import {
  describeLogDirsIfOffered,
  notOfferedReason,
  omitsStoppedGroups,
  replicasOf,
} from '../client/service-differences.ts';
import { fetchReplicaLogEnds } from './replica-log-ends.ts';

const sizesOnDisk = 'sizes on disk';
/** Maximum number of partitions per ListOffsets request. */
const partitionsMax = 5000;
/**
 * Log start offsets and log sizes change slowly, so most polls skip them. A full poll, which refreshes them, runs at
 * least once in this many polls.
 */
const pollsPerFullPoll = 10;
const firstVersionWithFencedBrokers = 2;
/** One denied topic proves that the login is narrow, and brokers log every denial, so only a few are requested. */
const unlistedTopicsMax = 10;
const timeoutMs = 30_000;
/** Kafka does not report the partition epoch to clients. */
const unknownEpoch = -1;

export class ExternalClusterPoller {
  readonly #client: ClusterClient;
  readonly #controllerClient: ClusterClient;
  readonly #groups = new GroupObserver();
  readonly #unauthorizedTopics: UnauthorizedTopicDetector;
  readonly #reassignments: ReassignmentObserver;
  #pollCount = 0;
  #topics: ClusterObservation['topics'] = new Map();
  #sizes: ClusterObservation['sizes'] = new Map();
  #missingSizesReason: string | null = null;
  #areSizesDenied = false;
  #loginScope: LoginScope | undefined;
  /** The topics in the log directories that Metadata omits. DescribeLogDirs also names those that ACLs hide. */
  readonly #unlistedTopics = new Set<string>();
  /**
   * True if a DescribeLogDirs request threw, for example on a timeout, although the broker passes its health checks.
   * The next poll then requests the sizes again.
   */
  #areSizesMissing = false;
  readonly #logStartOffsets = new Map<string, number>();
  /** Last observed high watermarks, keyed by {@link endKey}. They are kept while a partition has no leader. */
  #lastHighWatermarks = new Map<string, number>();

  constructor(client: ClusterClient, controllerClient: ClusterClient) {
    this.#client = client;
    this.#controllerClient = controllerClient;
    this.#unauthorizedTopics = new UnauthorizedTopicDetector(client);
    this.#reassignments = new ReassignmentObserver(controllerClient);
  }

  /** Makes the next poll read a group that the service does not list. */
  includeGroup(groupId: string, coordinator: number): void {
    this.#groups.include(groupId, coordinator);
  }

  /** Makes the next poll also fetch log start offsets and log sizes, which most polls skip. */
  scheduleFullPoll(): void {
    this.#pollCount = 0;
  }

  /**
   * Polls the cluster once. Throws ClusterError if the Metadata request fails, for example because no broker responds
   * or the login is rejected.
   */
  async poll(): Promise<ClusterObservation> {
    const metadata = await this.#client.metadata(timeoutMs);
    const gaps = new MissingDataReasons();
    const topics = new Map(metadata.topics.flatMap((topic) => topicReport(topic, this.#topics)));
    const hasNewLogs = [...topics].some(([name, { topicId, partitions }]) => {
      const known = this.#topics.get(name);
      return known === undefined || known.topicId !== topicId || known.partitions.length < partitions.length;
    });
    this.#topics = topics;
    const isFullPoll = this.#pollCount++ % pollsPerFullPoll === 0 || hasNewLogs;
    const quorum = this.#describeQuorum(metadata, gaps);
    const listsReassignments = this.#client.supportsApi(listPartitionReassignmentsApi as Api);
    const omitsStopped = omitsStoppedGroups(metadata.topics);
    const polledGroups = this.#groups.poll(this.#client, gaps, omitsStopped);
    const [brokers, ends, minima, groups, { isControllerSilent, voters, ...view }, moves, hiddenTopics] =
      await Promise.all([
        this.#fetchBrokers(metadata),
        // Fetch the end offsets after the committed offsets. Otherwise a consumer that keeps up could appear to have
        // committed beyond the end of the log.
        polledGroups.then(() => this.#fetchOffsetRanges(topics, isFullPoll, gaps)),
        fetchMinInSyncReplicas(this.#client, topics, gaps),
        polledGroups,
        quorum,
        // Skip listing the reassignments if the quorum request timed out, because both requests need the controller.
        quorum.then((observed) =>
          observed.isControllerSilent || !listsReassignments ? null : this.#reassignments.poll(gaps),
        ),
        this.#unauthorizedTopics.poll(new Set(topics.keys())),
        // During a reassignment, fetch log sizes on every poll, because they show the reassignment's progress.
        isFullPoll || this.#reassignments.hasActiveReassignments || this.#areSizesMissing
          ? this.#fetchSizes(gaps)
          : null,
      ]);
    // Fetch the log ends after the high watermarks, so that no in-sync replica appears to lack committed records.
    const logEnds = await fetchReplicaLogEnds(this.#client, topics, gaps);
    for (const name of hiddenTopics)
      gaps.add(`topic ${name}`, 'this user is no longer authorized to describe it', true);
    if (isFullPoll || (hiddenTopics.size > 0 && this.#loginScope?.topics === 'complete')) {
      // The assignments of a classic group also name topics that the login may not describe.
      const assigned = [...groups.values()]
        .flatMap(({ report }) => report.members)
        .flatMap(({ partitions }) => partitions.map(({ topic }) => topic))
        .filter((topic) => this.#client.topic(topic) === null);
      const unlisted = [...new Set([...hiddenTopics, ...assigned, ...this.#unlistedTopics])].slice(
        0,
        unlistedTopicsMax,
      );
      this.#loginScope = await readLoginScope(this.#client, unlisted, this.#loginScope);
    }
    this.#cacheHighWatermarks(topics, ends);
    if (this.#missingSizesReason !== null) gaps.add(sizesOnDisk, this.#missingSizesReason, this.#areSizesDenied);
    return {
      clusterId: this.#client.clusterId ?? '',
      brokers,
      topics: this.#reassignments.mergeIntoTopics(topics, moves),
      hiddenTopics,
      loginScope: this.#loginScope,
      omitsStoppedGroups: omitsStopped,
      ends,
      logEnds,
      inSyncMinima: minima,
      sizes: this.#sizes,
      groups,
      quorum: view,
      voters,
      isControllerSilent,
      gaps,
    };
  }

  /**
   * Returns the partition's last observed high watermark, even if it has no leader now, or null if none was observed.
   */
  lastHighWatermark(topic: string, topicId: string, partition: number): number | null {
    return this.#lastHighWatermarks.get(endKey(topic, topicId, partition)) ?? null;
  }

  #cacheHighWatermarks(topics: ClusterObservation['topics'], ends: ClusterObservation['ends']): void {
    const remembered = new Map<string, number>();
    for (const { topic, topicId, partitions } of topics.values()) {
      for (const { partition } of partitions) {
        const end = ends.get(partitionName(topic, partition))?.end ?? this.lastHighWatermark(topic, topicId, partition);
        if (end !== null) remembered.set(endKey(topic, topicId, partition), end);
      }
    }
    this.#lastHighWatermarks = remembered;
  }

  /** Metadata lists only live brokers. DescribeCluster adds the fenced ones, if the cluster supports that. */
  async #fetchBrokers(metadata: MetadataResponse): Promise<ReadonlyMap<number, ObservedBroker>> {
    const alive = metadata.brokers.map(({ nodeId, host, port, rack }) => ({
      id: nodeId,
      host,
      port,
      rack,
      fenced: false,
    }));
    const brokersById = new Map<number, ObservedBroker>(alive.map((broker) => [broker.id, broker]));
    if (!this.#client.supportsApi(describeClusterApi as Api)) return brokersById;
    const response = await this.#client
      .sendToAny(describeClusterApi, (version) =>
        version < firstVersionWithFencedBrokers ? {} : { includeFencedBrokers: true },
      )
      .catch(() => null);
    for (const { brokerId: id, host, port, rack, isFenced } of response?.brokers ?? []) {
      if (isFenced) brokersById.set(id, { id, host, port, rack, fenced: true });
    }
    return brokersById;
  }

  async #fetchOffsetRanges(
    topics: ClusterObservation['topics'],
    isFullPoll: boolean,
    gaps: MissingDataReasons,
  ): Promise<ClusterObservation['ends']> {
    const all = [...topics.values()].flatMap(({ topic, partitions }) =>
      partitions.filter(({ leader }) => leader >= 0).map(({ partition, leader }) => ({ topic, partition, leader })),
    );
    const ends = await this.#listOffsets(all, listOffsetsSpecialTimestamps.latest, gaps);
    const unknown = isFullPoll
      ? all
      : all.filter((each) => !this.#logStartOffsets.has(partitionName(each.topic, each.partition)));
    const starts = await this.#listOffsets(unknown, listOffsetsSpecialTimestamps.earliest, gaps);
    if (isFullPoll) this.#logStartOffsets.clear();
    for (const [name, { offset }] of starts) this.#logStartOffsets.set(name, offset);
    const ranges = new Map<string, PartitionOffsetRange>();
    for (const [name, { offset: end, leaderEpoch: endEpoch }] of ends) {
      const start = this.#logStartOffsets.get(name) ?? null;
      ranges.set(name, endEpoch < 0 ? { start, end } : { start, end, endEpoch });
    }
    return ranges;
  }

  /**
   * Sends ListOffsets to all leaders in parallel, one request at a time per leader. Returns the offsets by
   * `topic-partition`.
   */
  async #listOffsets(
    partitions: readonly { readonly topic: string; readonly partition: number; readonly leader: number }[],
    timestamp: number,
    gaps: MissingDataReasons,
  ): Promise<ReadonlyMap<string, ListedOffset>> {
    const offsets = new Map<string, ListedOffset>();
    const byLeader = Map.groupBy(partitions, ({ leader }) => leader);
    await Promise.all(
      [...byLeader]
        .map(async ([leader, leaderPartitions]) => {
          for (const chunk of splitIntoChunks(leaderPartitions, partitionsMax)) {
            const request = groupPartitionsByTopic(chunk).map(({ name, partitions: indexes }) => ({
              name,
              partitions: indexes.map((partitionIndex) => ({ partitionIndex, timestamp })),
            }));
            const response = await this.#client.send(leader, listOffsetsApi, { replicaId: -1, topics: request });
            for (const topic of response.topics) {
              for (const listed of topic.partitions) {
                const { partitionIndex, errorCode } = listed;
                if (errorCode === ErrorCode.NONE) offsets.set(partitionName(topic.name, partitionIndex), listed);
                else if (!transientErrors.has(errorCode))
                  gaps.refuse(gaps.nameOffsets(topic.name), errorName(errorCode));
              }
            }
          }
        })
        .map((pending) => pending.catch((error: unknown) => gaps.fail(gaps.nameOffsets(), error))),
    );
    return offsets;
  }

  async #fetchSizes(gaps: MissingDataReasons): Promise<void> {
    this.#missingSizesReason = null;
    this.#areSizesDenied = false;
    this.#areSizesMissing = false;
    this.#unlistedTopics.clear();
    const sizes = await Promise.all(
      this.#client.nodeIds.map(async (id) => {
        const brokerSizes = new Map<string, number>();
        try {
          const response = await describeLogDirsIfOffered(this.#client, id);
          if (response === null) {
            this.#missingSizesReason = notOfferedReason;
            return [id, brokerSizes] as const;
          }
          const failedLogDir = response.results.find(({ errorCode }) => errorCode !== ErrorCode.NONE);
          if (failedLogDir !== undefined)
            this.#missingSizesReason = `${errorName(failedLogDir.errorCode)} of ${failedLogDir.logDir} on broker ${id}`;
          if (response.errorCode !== ErrorCode.NONE) this.#missingSizesReason = errorName(response.errorCode);
          this.#areSizesDenied ||= response.errorCode === ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
          for (const { name, partitions } of response.results.flatMap(({ topics }) => topics)) {
            if (!this.#topics.has(name)) this.#unlistedTopics.add(name);
            for (const { partitionIndex, partitionSize, isFutureKey } of partitions) {
              if (!isFutureKey) brokerSizes.set(partitionName(name, partitionIndex), partitionSize);
            }
          }
        } catch (error) {
          gaps.fail(sizesOnDisk, error);
          this.#areSizesMissing ||= !this.#client.isUnresponsive(id);
          this.#missingSizesReason = errorMessage(error);
        }
        return [id, brokerSizes] as const;
      }),
    );
    this.#sizes = new Map(sizes);
  }

  async #describeQuorum(metadata: MetadataResponse, gaps: MissingDataReasons): Promise<ObservedQuorum> {
    const emptyQuorum = { epoch: 0, highWatermark: null, nodes: [], isControllerSilent: false };
    // If the cluster does not support DescribeQuorum, as with ZooKeeper, take the controller id from the Metadata
    // response.
    if (!this.#client.supportsApi(describeQuorumApi as Api))
      return { ...emptyQuorum, leaderId: nodeIdOrNull(metadata.controllerId) };
    try {
      const description = await describeQuorum(this.#controllerClient);
      const { leaderId, epoch, highWatermark, replicas } = description;
      const nodes = replicas.map((replica) => ({
        id: replica.id,
        role: deriveQuorumRole(replica, leaderId, replicas),
        epoch,
        votedFor: null,
        logEndOffset: replica.logEndOffset,
        deadlineInMs: null,
      }));
      const voterIds = replicas.filter(({ isVoter }) => isVoter).map(({ id }) => id);
      const view = { leaderId: nodeIdOrNull(leaderId), epoch, highWatermark, voterIds, nodes };
      return { ...view, voters: listVoters(description), isControllerSilent: false };
    } catch (error) {
      gaps.fail(gaps.nameQuorum(), error);
      const isControllerSilent = error instanceof ClusterError && error.code === 'CONTROLLER_UNREACHABLE';
      return { ...emptyQuorum, leaderId: null, isControllerSilent };
    }
  }
}

/** Converts Kafka's −1 ("no node") to null. */
const nodeIdOrNull = (nodeId: number): number | null => (nodeId < 0 ? null : nodeId);

type ListedOffset = { readonly offset: number; readonly leaderEpoch: number };
type ObservedQuorum = QuorumView & Pick<ClusterObservation, 'isControllerSilent' | 'voters'>;

/**
 * Builds a partition's key in `#lastHighWatermarks`. The topic id distinguishes a recreated topic. The name is needed
 * too, because before Kafka 2.8 every topic id is zero.
 */
const endKey = (topic: string, topicId: string, partition: number): string => `${topic} ${topicId} ${partition}`;

/** Errors that occur briefly during a leader change or topic deletion, and are therefore not shown to the user. */
const transientErrors: ReadonlySet<number> = new Set([
  ErrorCode.NOT_LEADER_OR_FOLLOWER,
  ErrorCode.LEADER_NOT_AVAILABLE,
  ErrorCode.OFFSET_NOT_AVAILABLE,
  ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
]);

/** Returns the earlier report of an unchanged topic, so that polls share its memory and can compare it by identity. */
function topicReport(
  topic: MetadataResponse['topics'][number],
  earlierTopics: ClusterObservation['topics'],
): readonly (readonly [string, TopicReport])[] {
  const { name, topicId, isInternal, errorCode } = topic;
  if (name === null || errorCode !== ErrorCode.NONE) return [];
  const partitions = topic.partitions
    .map(({ partitionIndex, leaderId, leaderEpoch, replicaNodes, isrNodes, offlineReplicas }) => ({
      partition: partitionIndex,
      leader: leaderId,
      leaderEpoch,
      partitionEpoch: unknownEpoch,
      ...replicasOf({ leaderId, replicaNodes, isrNodes }),
      ...(offlineReplicas.length === 0 ? {} : { offlineReplicas }),
    }))
    .sort((a, b) => a.partition - b.partition);
  const report = { topic: name, topicId, internal: isInternal || isInternalOrSchemasTopic(name), partitions };
  const earlier = earlierTopics.get(name);
  const isSame = earlier?.topicId === topicId && areListsEqual(earlier.partitions, partitions, isSamePartition);
  return [[name, isSame ? earlier : report]];
}

function isSamePartition(one: TopicReport['partitions'][number], other: TopicReport['partitions'][number]): boolean {
  return (
    one.partition === other.partition &&
    one.leader === other.leader &&
    one.leaderEpoch === other.leaderEpoch &&
    areListsEqual(one.replicas, other.replicas) &&
    areListsEqual(one.inSyncReplicas, other.inSyncReplicas) &&
    areListsEqual(one.offlineReplicas ?? [], other.offlineReplicas ?? [])
  );
}

function areListsEqual<Item>(
  one: readonly Item[],
  other: readonly Item[],
  isSame: (one: Item, other: Item) => boolean = Object.is,
): boolean {
  return one.length === other.length && one.every((item, index) => isSame(item, other[index] ?? item));
}
