// Computes the metadata records and responses for CreateTopics, DeleteTopics and CreatePartitions. Error messages match
// Kafka's wherever Kafka has the same error, because users and tools rely on them.

import { unknownTopicError, unknownTopicIdError } from '../metadata/unknown-topic.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  CreatePartitionsRequest,
  CreatePartitionsResponse,
} from '../../wire/protocol/messages/create-partitions.ts';
import type { CreateTopicsRequest, CreateTopicsResponse } from '../../wire/protocol/messages/create-topics.ts';
import type { DeleteTopicsRequest, DeleteTopicsResponse } from '../../wire/protocol/messages/delete-topics.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { randomUuid, zeroUuid } from '../../wire/protocol/uuid.ts';
import { metadataTopicName, toLeaderEpoch, toTopicId } from '../../core/ids.ts';
import { ConfigResourceType } from '../metadata/settings-image.ts';
import { describeTopicConfigs } from '../metadata/configs/described-configs.ts';
import { partitionToRecord, type PartitionRegistration } from '../metadata/topics-image.ts';
import { chooseDefaultLogDirectory, isActiveBroker } from './metadata-queries.ts';
import { configRecordsForNewResource } from './configuration-control.ts';
import {
  ApiError,
  runAndCatchApiError,
  recordsPerRequestMax,
  checkRecordLimit,
  type ControllerDecisionContext,
  type ControllerResult,
} from './decision.ts';
import { checkReplicaMemoryLimit, countNewReplicas } from './replica-limit.ts';
import { placeReplicas, type UsableBroker } from './replica-placement.ts';
import { normalizeForCollisionCheck, hasCollisionChars, findTopicNameError } from './topic-names.ts';

type CreatableTopic = CreateTopicsRequest['topics'][number];
type TopicResult = CreateTopicsResponse['topics'][number];

function duplicates(names: readonly string[]): Set<string> {
  const seen = new Set<string>();
  const duplicateNames = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) duplicateNames.add(name);
    seen.add(name);
  }
  return duplicateNames;
}

export function createTopics(
  view: ControllerDecisionContext,
  request: CreateTopicsRequest,
): ControllerResult<CreateTopicsResponse> {
  const records: MetadataRecord[] = [];
  const repeated = duplicates(request.topics.map((topic) => topic.name));
  rejectTooManyPartitions(countRequestedPartitions(view, request));
  const results: TopicResult[] = [];
  const handledNames = new Set<string>();
  /**
   * The topics that this request has created so far. Later names in the request must not collide with them, as `a.b`
   * does with `a_b`.
   */
  const createdNames: string[] = [];
  let replicas = 0;
  for (const topic of request.topics) {
    if (handledNames.has(topic.name)) continue;
    handledNames.add(topic.name);
    if (repeated.has(topic.name)) {
      results.push(failedTopic(topic.name, ErrorCode.INVALID_REQUEST, 'Duplicate topic name.'));
      continue;
    }
    const error = runAndCatchApiError(() => {
      const created = createTopic(view, topic, createdNames);
      const newReplicaCount = countNewReplicas(created.records);
      checkReplicaMemoryLimit(view, replicas + newReplicaCount);
      replicas += newReplicaCount;
      records.push(...created.records);
      results.push(created.result);
      createdNames.push(topic.name);
    });
    if (error.errorCode !== ErrorCode.NONE) results.push(failedTopic(topic.name, error.errorCode, error.errorMessage));
  }
  checkRecordLimit(records.length);
  return { records: request.validateOnly ? [] : records, response: { throttleTimeMs: 0, topics: results } };
}

/** Returns the total number of partitions that a CreateTopics request specifies. */
function countRequestedPartitions({ settings }: ControllerDecisionContext, { topics }: CreateTopicsRequest): number {
  const counts = topics.map(({ assignments, numPartitions }) => {
    if (assignments.length > 0) return assignments.length;
    return numPartitions === -1 ? settings.number('num.partitions') : Math.max(0, numPartitions);
  });
  return counts.reduce((sum, count) => sum + count, 0);
}

function failedTopic(name: string, errorCode: number, errorMessage: string | null): TopicResult {
  return {
    name,
    topicId: zeroUuid,
    errorCode,
    errorMessage,
    topicConfigErrorCode: 0,
    numPartitions: -1,
    replicationFactor: -1,
    configs: [],
  };
}

function checkNewName(view: ControllerDecisionContext, name: string, createdNames: readonly string[]): void {
  if (name === metadataTopicName) {
    throw new ApiError(ErrorCode.INVALID_REQUEST, `Creation of internal topic ${metadataTopicName} is prohibited.`);
  }
  const error = findTopicNameError(name);
  if (error !== null) throw new ApiError(ErrorCode.INVALID_TOPIC_EXCEPTION, error);
  if (view.image.topics.byName.has(name)) {
    throw new ApiError(ErrorCode.TOPIC_ALREADY_EXISTS, `Topic '${name}' already exists.`);
  }
  if (!hasCollisionChars(name)) return;
  const wanted = normalizeForCollisionCheck(name);
  for (const other of [...view.image.topics.byName.keys(), ...createdNames]) {
    if (hasCollisionChars(other) && normalizeForCollisionCheck(other) === wanted) {
      throw new ApiError(ErrorCode.INVALID_TOPIC_EXCEPTION, `Topic '${name}' collides with existing topic: ${other}`);
    }
  }
}

function createTopic(
  view: ControllerDecisionContext,
  topic: CreatableTopic,
  createdNames: readonly string[],
): { readonly records: MetadataRecord[]; readonly result: TopicResult } {
  checkNewName(view, topic.name, createdNames);
  const configs = new Map<string, string>();
  const withoutValue: string[] = [];
  for (const { name, value } of topic.configs) {
    if (value === null) withoutValue.push(name);
    else configs.set(name, value);
  }
  if (withoutValue.length > 0) {
    const names = withoutValue.join(',');
    throw new ApiError(ErrorCode.INVALID_CONFIG, `Null value not supported for topic configs: ${names}`);
  }
  const configRecords = configRecordsForNewResource(
    view,
    { type: ConfigResourceType.TOPIC, name: topic.name },
    configs,
  );
  const partitions = topic.assignments.length > 0 ? assignedPartitions(view, topic) : placedPartitions(view, topic);
  view.useMutations?.(partitions.length);
  const topicId = toTopicId(randomUuid(view.random));
  const leaderEpoch = toLeaderEpoch(view.firstLeaderEpochOf?.(topic.name) ?? 0);
  const records: MetadataRecord[] = [
    { name: 'TopicRecord', version: 0, value: { name: topic.name, topicId } },
    ...configRecords,
    ...partitions.map((partition, index) => partitionToRecord(topicId, index, { ...partition, leaderEpoch })),
  ];
  const result: TopicResult = {
    name: topic.name,
    topicId,
    errorCode: ErrorCode.NONE,
    errorMessage: null,
    topicConfigErrorCode: ErrorCode.NONE,
    numPartitions: partitions.length,
    replicationFactor: partitions[0]?.replicas.length ?? 0,
    configs: describeTopicConfigs(configs, view.settings.layers(view.image)).map((config) => ({
      name: config.name,
      value: config.value,
      readOnly: false,
      configSource: config.source,
      isSensitive: false,
    })),
  };
  return { records, result };
}

function newPartition(
  view: ControllerDecisionContext,
  replicas: readonly number[],
  isr: readonly number[],
): PartitionRegistration {
  const [leader] = isr;
  if (leader === undefined) throw new ApiError(ErrorCode.UNKNOWN_SERVER_ERROR, 'A new partition needs a leader.');
  return {
    replicas,
    directories: replicas.map((brokerId) => chooseDefaultLogDirectory(view, brokerId)),
    inSyncReplicas: isr,
    eligibleLeaderReplicas: [],
    lastKnownEligibleLeaders: [],
    removingReplicas: [],
    addingReplicas: [],
    leader,
    leaderRecoveryState: 0,
    leaderEpoch: toLeaderEpoch(0),
    partitionEpoch: 0,
  };
}

/**
 * Throws INVALID_REPLICA_ASSIGNMENT unless `replicas` is a non-empty list of distinct, registered brokers. If
 * `replicationFactor` is not null, the list must have that length.
 */
export function validateManualReplicaAssignment(
  view: ControllerDecisionContext,
  replicas: readonly number[],
  replicationFactor: number | null,
): void {
  const refuse = (message: string): never => {
    throw new ApiError(ErrorCode.INVALID_REPLICA_ASSIGNMENT, message);
  };
  if (replicas.length === 0) refuse('The manual partition assignment includes an empty replica list.');
  let previous: number | null = null;
  for (const id of [...replicas].sort((a, b) => a - b)) {
    if (!view.image.cluster.brokers.has(id)) {
      refuse(`The manual partition assignment includes broker ${id}, but no such broker is registered.`);
    }
    if (id === previous) refuse(`The manual partition assignment includes the broker ${id} more than once.`);
    previous = id;
  }
  if (replicationFactor !== null && replicas.length !== replicationFactor) {
    refuse(
      `The manual partition assignment includes a partition with ${replicas.length} replica(s), but this is not ` +
        `consistent with previous partitions, which have ${replicationFactor} replica(s).`,
    );
  }
}

function manuallyAssignedPartition(
  view: ControllerDecisionContext,
  replicas: readonly number[],
  replicationFactor: number | null,
  index: number,
): PartitionRegistration {
  validateManualReplicaAssignment(view, replicas, replicationFactor);
  const isr = replicas.filter((id) => isActiveBroker(view, id));
  if (isr.length === 0) {
    throw new ApiError(
      ErrorCode.INVALID_REPLICA_ASSIGNMENT,
      `All brokers specified in the manual partition assignment for partition ${index} are fenced or in controlled shutdown.`,
    );
  }
  return newPartition(view, replicas, isr);
}

function assignedPartitions(view: ControllerDecisionContext, topic: CreatableTopic): PartitionRegistration[] {
  const refuse = (code: number, message: string): never => {
    throw new ApiError(code, message);
  };
  if (topic.replicationFactor !== -1) {
    refuse(
      ErrorCode.INVALID_REQUEST,
      'A manual partition assignment was specified, but replication factor was not set to -1.',
    );
  }
  if (topic.numPartitions !== -1) {
    refuse(
      ErrorCode.INVALID_REQUEST,
      'A manual partition assignment was specified, but numPartitions was not set to -1.',
    );
  }
  const partitions = new Map<number, PartitionRegistration>();
  let replicationFactor: number | null = null;
  for (const { partitionIndex, brokerIds } of topic.assignments) {
    if (partitions.has(partitionIndex)) {
      refuse(
        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
        `Found multiple manual partition assignments for partition ${partitionIndex}`,
      );
    }
    partitions.set(partitionIndex, manuallyAssignedPartition(view, brokerIds, replicationFactor, partitionIndex));
    replicationFactor = brokerIds.length;
  }
  return Array.from({ length: partitions.size }, (_, index) => {
    const partition = partitions.get(index);
    return (
      partition ??
      refuse(ErrorCode.INVALID_REPLICA_ASSIGNMENT, 'partitions should be a consecutive 0-based integer sequence')
    );
  });
}

function usableBrokers(view: ControllerDecisionContext): UsableBroker[] {
  const brokers: UsableBroker[] = [];
  for (const broker of view.image.cluster.brokers.values()) {
    const cordoned = broker.cordonedDirectories ?? [];
    const isCordoned = broker.directories.length > 0 && broker.directories.every((each) => cordoned.includes(each));
    // Treat a broker in controlled shutdown as fenced, so that it does not become the preferred leader of a new
    // partition.
    const isFenced = broker.isFenced || broker.inControlledShutdown;
    if (!isCordoned) brokers.push({ id: broker.id, rack: broker.rack, isFenced });
  }
  return brokers;
}

function autoPlacePartitions(
  view: ControllerDecisionContext,
  partitionCount: number,
  replicationFactor: number,
): PartitionRegistration[] {
  const placements = placeReplicas(usableBrokers(view), partitionCount, replicationFactor, view.random);
  return placements.map((replicas) => {
    const isr = replicas.filter((id) => isActiveBroker(view, id));
    if (isr.length === 0) {
      throw new ApiError(
        ErrorCode.INVALID_REPLICATION_FACTOR,
        'All brokers are currently fenced or in controlled shutdown.',
      );
    }
    return newPartition(view, replicas, isr);
  });
}

function rejectTooManyPartitions(count: number): void {
  if (count > recordsPerRequestMax) {
    throw new ApiError(ErrorCode.POLICY_VIOLATION, 'Excessively large number of partitions per request.');
  }
}

function placedPartitions(view: ControllerDecisionContext, topic: CreatableTopic): PartitionRegistration[] {
  if (topic.replicationFactor < -1 || topic.replicationFactor === 0) {
    throw new ApiError(
      ErrorCode.INVALID_REPLICATION_FACTOR,
      'Replication factor must be larger than 0, or -1 to use the default value.',
    );
  }
  if (topic.numPartitions < -1 || topic.numPartitions === 0) {
    throw new ApiError(ErrorCode.INVALID_PARTITIONS, 'Number of partitions was set to an invalid non-positive value.');
  }
  const count = topic.numPartitions === -1 ? view.settings.number('num.partitions') : topic.numPartitions;
  const factor =
    topic.replicationFactor === -1 ? view.settings.number('default.replication.factor') : topic.replicationFactor;
  try {
    return autoPlacePartitions(view, count, factor);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    throw new ApiError(error.code, `Unable to replicate the partition ${factor} time(s): ${error.message}`);
  }
}

type DeletionResult = DeleteTopicsResponse['responses'][number];

/**
 * Returns the metadata records and the response for a DeleteTopics request. Each entry must give either a topic name or
 * a topic id. As in Kafka, an entry that gives both is rejected, and the other entries are still processed.
 */
export function deleteTopics(
  view: ControllerDecisionContext,
  request: DeleteTopicsRequest,
  apiVersion: number,
): ControllerResult<DeleteTopicsResponse> {
  if (!view.settings.boolean('delete.topic.enable')) {
    throw new ApiError(apiVersion < 3 ? ErrorCode.INVALID_REQUEST : ErrorCode.TOPIC_DELETION_DISABLED, null);
  }
  const wanted = apiVersion >= 6 ? request.topics : request.topicNames.map((name) => ({ name, topicId: zeroUuid }));
  const responses: DeletionResult[] = [];
  const refuse = (name: string | null, topicId: string, errorMessage: string): void => {
    responses.push({ name, topicId, errorCode: ErrorCode.INVALID_REQUEST, errorMessage });
  };
  const names: string[] = [];
  const ids: string[] = [];
  for (const { name, topicId } of wanted) {
    if (name === null && topicId === zeroUuid) refuse(null, zeroUuid, 'Neither topic name nor id were specified.');
    else if (name === null) ids.push(topicId);
    else if (topicId === zeroUuid) names.push(name);
    else refuse(name, topicId, 'You may not specify both topic name and topic id.');
  }
  const repeatedNames = duplicates(names);
  const repeatedIds = duplicates(ids);
  for (const name of repeatedNames) refuse(name, zeroUuid, 'Duplicate topic name.');
  for (const topicId of repeatedIds) refuse(null, topicId, 'Duplicate topic id.');
  const found = new Map<string, string>();
  for (const topicId of ids.filter((each) => !repeatedIds.has(each))) {
    const topic = view.image.topics.byId.get(topicId);
    if (topic !== undefined) found.set(topicId, topic.name);
    else responses.push({ name: null, topicId, ...unknownTopicIdError });
  }
  for (const name of names.filter((each) => !repeatedNames.has(each))) {
    const topicId = view.image.topics.byName.get(name)?.id;
    if (topicId === undefined) responses.push({ name, topicId: zeroUuid, ...unknownTopicError });
    else if (!ids.includes(topicId)) found.set(topicId, name);
    else {
      found.delete(topicId);
      refuse(name, topicId, 'The provided topic name maps to an ID that was already supplied.');
    }
  }
  const records: MetadataRecord[] = [];
  for (const [topicId, name] of found) {
    const error = runAndCatchApiError(() => {
      view.useMutations?.(view.image.topics.byId.get(topicId)?.partitions.size ?? 0);
      records.push({ name: 'RemoveTopicRecord', version: 0, value: { topicId: toTopicId(topicId) } });
    });
    responses.push({ name, topicId, ...error });
  }
  checkRecordLimit(records.length);
  return { records, response: { throttleTimeMs: 0, responses } };
}

export function createPartitions(
  view: ControllerDecisionContext,
  request: CreatePartitionsRequest,
): ControllerResult<CreatePartitionsResponse> {
  const records: MetadataRecord[] = [];
  const repeated = duplicates(request.topics.map((topic) => topic.name));
  const names = new Set<string>();
  const results: { name: string; errorCode: number; errorMessage: string | null }[] = [];
  let replicas = 0;
  for (const topic of request.topics) {
    if (names.has(topic.name)) continue;
    names.add(topic.name);
    const error = runAndCatchApiError(() => {
      if (repeated.has(topic.name)) throw new ApiError(ErrorCode.INVALID_REQUEST, 'Duplicate topic name.');
      const added = addedPartitions(view, topic, replicas);
      replicas += countNewReplicas(added);
      records.push(...added);
    });
    results.push({ name: topic.name, ...error });
  }
  checkRecordLimit(records.length);
  return { records: request.validateOnly ? [] : records, response: { throttleTimeMs: 0, results } };
}

/**
 * Returns the records for one topic's new partitions. `earlierReplicas` is the number of replicas that the same request
 * has already added to other topics.
 */
function addedPartitions(
  view: ControllerDecisionContext,
  request: CreatePartitionsRequest['topics'][number],
  earlierReplicas: number,
): MetadataRecord[] {
  const topic = view.image.topics.byName.get(request.name);
  if (topic === undefined) throw new ApiError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null);
  const present = topic.partitions.size;
  if (request.count === present) {
    throw new ApiError(ErrorCode.INVALID_PARTITIONS, `Topic already has ${present} partition(s).`);
  }
  if (request.count < present) {
    throw new ApiError(
      ErrorCode.INVALID_PARTITIONS,
      `The topic ${request.name} currently has ${present} partition(s); ${request.count} would not be an increase.`,
    );
  }
  const additional = request.count - present;
  const { assignments } = request;
  if (assignments !== null && assignments.length !== additional) {
    throw new ApiError(
      ErrorCode.INVALID_REPLICA_ASSIGNMENT,
      `Attempted to add ${additional} additional partition(s), but only ${assignments.length} assignment(s) were specified.`,
    );
  }
  rejectTooManyPartitions(additional);
  view.useMutations?.(additional);
  const factor = topic.partitions.get(0)?.replicas.length ?? 1;
  checkReplicaMemoryLimit(view, earlierReplicas + additional * factor);
  const partitions =
    assignments === null
      ? autoPlacePartitions(view, additional, factor)
      : assignments.map(({ brokerIds }, index) => manuallyAssignedPartition(view, brokerIds, factor, present + index));
  return partitions.map((partition, index) => partitionToRecord(topic.id, present + index, partition));
}
