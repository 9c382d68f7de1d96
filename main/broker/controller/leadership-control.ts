// Computes the metadata records for the leader elections that are triggered by a change in broker availability, an
// ElectLeaders request or a periodic task. The functions change no state.

import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import type { ElectLeadersRequest, ElectLeadersResponse } from '../../wire/protocol/messages/elect-leaders.ts';
import { hasPreferredLeader, noLeader, type PartitionRegistration, type TopicImage } from '../metadata/topics-image.ts';
import {
  chooseDefaultLogDirectory,
  effectiveMinInSyncReplicas,
  isActiveBroker,
  isElrEnabled,
  isUncleanElectionEnabled,
  createLeaderEligibilityCheck,
} from './metadata-queries.ts';
import {
  ApiError,
  noError,
  recordsPerPeriodicTaskMax,
  type ControllerDecisionContext,
  type ControllerResult,
  type RequestItemError,
} from './decision.ts';
import { buildPartitionChangeRecord, type ElectionStrategy, type PartitionChangeOptions } from './partition-change.ts';

/** A change in broker availability. Each field is a broker id. */
export type BrokerAvailabilityChange = {
  /** A broker whose replicas can no longer lead or stay in sync, for example because it is being fenced. */
  readonly removed?: number;
  /**
   * A broker that is being unfenced. It may be elected leader, although the metadata image still shows it as fenced.
   */
  readonly added?: number;
  /**
   * A broker that may have lost data. It loses its leaderships, and is dropped from the ISRs and from the eligible
   * leader replicas (ELR). If ELR is disabled, it stays in an ISR that has no other member, unless an unclean election
   * replaces it.
   */
  readonly uncleanShutdown?: number;
};

/**
 * The topic configs that affect elections. Config lookups are slow, so read these once per topic when changing many
 * partitions.
 */
export type TopicElectionConfig = { readonly minInSyncReplicas: number; readonly election: ElectionStrategy };

export function readTopicElectionConfig(view: ControllerDecisionContext, topic: TopicImage): TopicElectionConfig {
  return {
    minInSyncReplicas: effectiveMinInSyncReplicas(view, topic),
    election: isUncleanElectionEnabled(view, topic.name) ? 'unclean' : 'online',
  };
}

/**
 * Returns the `PartitionChangeOptions` that are common to every change of a partition. The caller adds the options that
 * describe its particular change.
 */
export function basePartitionChangeOptions(
  view: ControllerDecisionContext,
  topic: TopicImage,
  partitionId: number,
  partition: PartitionRegistration,
  minInSyncReplicas = effectiveMinInSyncReplicas(view, topic),
): PartitionChangeOptions {
  return {
    topicId: topic.id,
    partitionId,
    partition,
    isAcceptableLeader: createLeaderEligibilityCheck(view, partition),
    minInSyncReplicas,
    isElrEnabled: isElrEnabled(view),
    defaultDirectory: (brokerId) => chooseDefaultLogDirectory(view, brokerId),
  };
}

export type TopicPartitionEntry = readonly [TopicImage, number, PartitionRegistration];

export function* allPartitions(view: ControllerDecisionContext): Generator<TopicPartitionEntry> {
  for (const topic of view.image.topics.byId.values()) {
    for (const [index, partition] of topic.partitions) yield [topic, index, partition];
  }
}

function isAffected(partition: PartitionRegistration, event: BrokerAvailabilityChange): boolean {
  const { removed, added, uncleanShutdown } = event;
  if (removed !== undefined && partition.inSyncReplicas.includes(removed)) return true;
  if (added !== undefined && partition.leader === noLeader) return true;
  if (uncleanShutdown === undefined) return false;
  return (
    partition.inSyncReplicas.includes(uncleanShutdown) || partition.eligibleLeaderReplicas.includes(uncleanShutdown)
  );
}

export function* filterPartitions(
  view: ControllerDecisionContext,
  isWanted: (partition: PartitionRegistration) => boolean,
): Generator<TopicPartitionEntry> {
  for (const partitionEntry of allPartitions(view)) if (isWanted(partitionEntry[2])) yield partitionEntry;
}

/**
 * Returns the records that update leaders and ISRs after a change in broker availability. `among` limits the partitions
 * to check. Unaffected partitions get no record.
 */
export function generateLeaderAndIsrUpdates(
  view: ControllerDecisionContext,
  event: BrokerAvailabilityChange,
  among: Iterable<TopicPartitionEntry> = allPartitions(view),
): MetadataRecord[] {
  const { removed, added, uncleanShutdown } = event;
  const isAlive = (brokerId: number): boolean =>
    brokerId !== removed && brokerId !== uncleanShutdown && (brokerId === added || isActiveBroker(view, brokerId));
  const records: MetadataRecord[] = [];
  const known = new Map<TopicImage, TopicElectionConfig>();
  const uncleanShutdownReplicas = uncleanShutdown === undefined ? [] : [uncleanShutdown];
  const hasElr = isElrEnabled(view);
  const directoryFor = (brokerId: number): string => chooseDefaultLogDirectory(view, brokerId);
  for (const [topic, partitionId, partition] of among) {
    if (!isAffected(partition, event)) continue;
    const rules = known.get(topic) ?? readTopicElectionConfig(view, topic);
    known.set(topic, rules);
    // List the options explicitly instead of using an object spread. A spread is slower, and in a large cluster this
    // call runs ten thousand times in a row.
    const record = buildPartitionChangeRecord({
      topicId: topic.id,
      partitionId,
      partition,
      isAcceptableLeader: createLeaderEligibilityCheck(view, partition, isAlive),
      minInSyncReplicas: rules.minInSyncReplicas,
      isElrEnabled: hasElr,
      defaultDirectory: directoryFor,
      election: rules.election,
      inSyncReplicas: partition.inSyncReplicas.filter((id) => id !== removed && id !== uncleanShutdown),
      uncleanShutdownReplicas,
    });
    if (record !== null) records.push(record);
  }
  return records;
}

const preferredElection = 0;
const uncleanElection = 1;

export function electLeaders(
  view: ControllerDecisionContext,
  request: ElectLeadersRequest,
): ControllerResult<ElectLeadersResponse> {
  const { electionType, topicPartitions } = request;
  // Like Kafka, return at once if the request's topic list is empty, without validating the election type.
  if (topicPartitions?.length === 0) {
    return { records: [], response: { throttleTimeMs: 0, errorCode: ErrorCode.NONE, replicaElectionResults: [] } };
  }
  if (electionType !== preferredElection && electionType !== uncleanElection) {
    throw new ApiError(ErrorCode.INVALID_REQUEST, `Unknown election type ${electionType}`);
  }
  const records: MetadataRecord[] = [];
  const elect = (topic: string, partition: number): RequestItemError => {
    const outcome = electLeader(view, topic, partition, electionType === uncleanElection);
    if (outcome.record !== null) records.push(outcome.record);
    return outcome.error;
  };
  const results: { topic: string; partitionResult: ({ partitionId: number } & RequestItemError)[] }[] = [];
  if (topicPartitions === null) {
    for (const topic of view.image.topics.byName.values()) {
      const partitionResult = [...topic.partitions.keys()]
        .map((partitionId) => ({ partitionId, ...elect(topic.name, partitionId) }))
        // When the request covers all partitions, omit those that need no election.
        .filter((result) => result.errorCode !== ErrorCode.ELECTION_NOT_NEEDED);
      results.push({ topic: topic.name, partitionResult });
    }
  } else {
    for (const { topic, partitions } of topicPartitions) {
      const partitionResult = partitions.map((partitionId) => ({ partitionId, ...elect(topic, partitionId) }));
      results.push({ topic, partitionResult });
    }
  }
  return { records, response: { throttleTimeMs: 0, errorCode: ErrorCode.NONE, replicaElectionResults: results } };
}

type ElectionOutcome = { readonly record: MetadataRecord | null; readonly error: RequestItemError };

function failedElection(errorCode: number, errorMessage: string): ElectionOutcome {
  return { record: null, error: { errorCode, errorMessage } };
}

function electLeader(
  view: ControllerDecisionContext,
  name: string,
  index: number,
  isUnclean: boolean,
): ElectionOutcome {
  const topic = view.image.topics.byName.get(name);
  if (topic === undefined) return failedElection(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, `No such topic as ${name}`);
  const partition = topic.partitions.get(index);
  if (partition === undefined) {
    return failedElection(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, `No such partition as ${name}-${index}`);
  }
  const isNeeded = isUnclean ? partition.leader === noLeader : !hasPreferredLeader(partition);
  if (!isNeeded) {
    return failedElection(ErrorCode.ELECTION_NOT_NEEDED, 'Leader election not needed for topic partition.');
  }
  const election = isUnclean ? 'unclean' : 'preferred';
  const record = buildPartitionChangeRecord({ ...basePartitionChangeOptions(view, topic, index, partition), election });
  if (record !== null) return { record, error: noError };
  return isUnclean
    ? failedElection(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE, 'Eligible topic partition leaders are not available.')
    : failedElection(ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE, 'The preferred leader was not available.');
}

/**
 * Moves leadership back to preferred leaders that are in sync (`auto.leader.rebalance.enable`). Returns at most
 * `recordsPerPeriodicTaskMax` records per call.
 */
export function balanceLeaders(view: ControllerDecisionContext): MetadataRecord[] {
  const records: MetadataRecord[] = [];
  for (const [topic, index, partition] of allPartitions(view)) {
    if (records.length >= recordsPerPeriodicTaskMax) break;
    if (hasPreferredLeader(partition)) continue;
    const record = buildPartitionChangeRecord({
      ...basePartitionChangeOptions(view, topic, index, partition),
      election: 'preferred',
    });
    if (record !== null) records.push(record);
  }
  return records;
}

/**
 * Elects leaders for offline partitions whose topic allows unclean elections. Returns at most
 * `recordsPerPeriodicTaskMax` records per call.
 */
export function electUncleanLeaders(view: ControllerDecisionContext): MetadataRecord[] {
  const records: MetadataRecord[] = [];
  for (const [topic, index, partition] of allPartitions(view)) {
    if (records.length >= recordsPerPeriodicTaskMax) break;
    if (partition.leader !== noLeader || !isUncleanElectionEnabled(view, topic.name)) continue;
    const outcome = electLeader(view, topic.name, index, true);
    if (outcome.record !== null) records.push(outcome.record);
  }
  return records;
}
