// Metadata, versions 0 to 13. Implements offline replicas (KIP-112), leader epochs (KIP-320) and topic ids (KIP-516).
// The handler never returns REBOOTSTRAP_REQUIRED (KIP-1102).
//
// The controller id in the response names the active controller if it is a live broker, and otherwise another live
// broker. Any broker will do, because every broker forwards administrative requests to the active controller.

import type { RequestContext } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { MetadataRequest, MetadataResponse } from '../../wire/protocol/messages/metadata.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { TopicImage } from '../metadata/topics-image.ts';
import { findTopicNameError } from '../controller/topic-names.ts';
import type { AutoTopicCreation } from '../topic-creation/auto-topic-creation.ts';
import {
  allClusterOperationBits,
  authorizedOperationsOmitted,
  allTopicOperationBits,
} from './authorized-operations.ts';
import { isInternalTopic } from '../../core/partitions/internal-topics.ts';
import {
  listUnfencedBrokers,
  buildPartitionMetadata,
  type BrokerMetadataEntry,
  type PartitionMetadataOptions,
} from './partition-views.ts';

export type MetadataHandlerOptions = {
  readonly image: () => MetadataImage;
  readonly settings: BrokerSettings;
  readonly clusterId: string;
  readonly nodeId: number;
  readonly activeController: () => number | null;
  readonly autoTopicCreation: AutoTopicCreation;
};

type Topic = Encodable<MetadataResponse['topics'][number]>;

export function createMetadataHandler(options: MetadataHandlerOptions) {
  return (context: RequestContext, request: MetadataRequest): Encodable<MetadataResponse> => {
    const image = options.image();
    const { apiVersion, listenerName } = context;
    // The request has a topic id field from version 10 on, but Kafka allows lookups by id only from version 12.
    if (apiVersion < 12 && request.topics?.some(isById) === true)
      return errorResponse(request, ErrorCode.INVALID_REQUEST);
    const brokers = listBrokers(image, listenerName, options.nodeId);
    const view = {
      listenerName,
      hidesUnavailable: apiVersion === 0,
      knowsListenerError: apiVersion >= 6,
    };
    const includesOperations = apiVersion >= 8 && request.includeTopicAuthorizedOperations;
    const describe = (topic: TopicImage): Topic => describeTopic(image, topic, view, includesOperations);
    return {
      brokers,
      clusterId: options.clusterId,
      controllerId: controllerFor(options, brokers),
      topics: requestedTopics(options, image, request, apiVersion, describe),
      // Set `clusterAuthorizedOperations` only in Metadata versions 8 to 10, which have this field.
      ...(apiVersion >= 8 && apiVersion <= 10 && request.includeClusterAuthorizedOperations
        ? { clusterAuthorizedOperations: allClusterOperationBits }
        : {}),
    };
  };
}

/**
 * Returns the unfenced brokers, or this broker if all are fenced, as they are at the end of a cluster's shutdown. Kafka
 * returns an empty list then, on which librdkafka 2.16 forgets every broker and does not reconnect.
 */
function listBrokers(image: MetadataImage, listenerName: string, nodeId: number): BrokerMetadataEntry[] {
  const unfenced = listUnfencedBrokers(image, listenerName);
  const own = image.cluster.brokers.get(nodeId);
  const endpoint = own?.endpoints.find(({ name }) => name === listenerName);
  if (unfenced.length > 0 || own === undefined || endpoint === undefined) return unfenced;
  return [{ nodeId, host: endpoint.host, port: endpoint.port, rack: own.rack }];
}

function controllerFor(options: MetadataHandlerOptions, brokers: readonly BrokerMetadataEntry[]): number {
  const active = options.activeController();
  if (brokers.some((broker) => broker.nodeId === active)) return active ?? -1;
  return brokers.some((broker) => broker.nodeId === options.nodeId) ? options.nodeId : (brokers[0]?.nodeId ?? -1);
}

function requestedTopics(
  options: MetadataHandlerOptions,
  image: MetadataImage,
  request: MetadataRequest,
  apiVersion: number,
  describe: (topic: TopicImage) => Topic,
): Topic[] {
  const { topics } = request;
  // A null topic list means all topics. In version 0, an empty list does.
  if (topics === null || (apiVersion === 0 && topics.length === 0))
    return [...image.topics.byName.values()].map(describe);
  // If any topic is requested by id, all names are ignored.
  const ids = new Set(topics.filter(isById).map(({ topicId }) => topicId));
  // An entry with neither a name nor an id adds the all-zero id to `ids`. Ignore that id if the request also contains
  // real topic ids.
  if (ids.size > 1) ids.delete(zeroUuid);
  if (ids.size > 0) return [...ids].map((topicId) => topicById(image, topicId, describe));
  const described: Topic[] = [];
  const missing: string[] = [];
  for (const name of new Set(topics.map((topic) => topic.name ?? ''))) {
    const topic = image.topics.byName.get(name);
    if (topic === undefined) missing.push(name);
    else described.push(describe(topic));
  }
  return [...described, ...missingTopics(options, request, missing)];
}

function isById({ name, topicId }: NonNullable<MetadataRequest['topics']>[number]): boolean {
  return name === null || topicId !== zeroUuid;
}

/** Fails the whole request, without returning any cluster information. */
function errorResponse({ topics }: MetadataRequest, errorCode: number): Encodable<MetadataResponse> {
  const rows = (topics ?? []).map(({ name, topicId }) => ({ errorCode, name: name ?? '', topicId }));
  return { brokers: [], clusterId: null, controllerId: -1, topics: rows };
}

function topicById(image: MetadataImage, topicId: string, describe: (topic: TopicImage) => Topic): Topic {
  const topic = image.topics.byId.get(topicId);
  return topic === undefined ? { errorCode: ErrorCode.UNKNOWN_TOPIC_ID, name: null, topicId } : describe(topic);
}

function missingTopics(options: MetadataHandlerOptions, request: MetadataRequest, names: readonly string[]): Topic[] {
  if (names.length === 0) return [];
  const creates = request.allowAutoTopicCreation && options.settings.boolean('auto.create.topics.enable');
  const errors = creates ? options.autoTopicCreation.request(names) : null;
  const topicAuthorizedOperations = request.includeTopicAuthorizedOperations
    ? allTopicOperationBits
    : authorizedOperationsOmitted;
  return names.map((name) => {
    const isValid = findTopicNameError(name) === null;
    const refusal = isValid ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.INVALID_TOPIC_EXCEPTION;
    // Start clean is replacing a held topic. librdkafka would fail the next send to an unknown one, but waits for a leader.
    const isHeld = options.autoTopicCreation.isHeld(name);
    const errorCode = isHeld ? ErrorCode.LEADER_NOT_AVAILABLE : (errors?.get(name) ?? refusal);
    return { errorCode, name, isInternal: isInternalTopic(name), topicAuthorizedOperations };
  });
}

function describeTopic(
  image: MetadataImage,
  topic: TopicImage,
  view: PartitionMetadataOptions,
  includesOperations: boolean,
): Topic {
  const partitions = [...topic.partitions].map(([index, partition]) =>
    buildPartitionMetadata(image, index, partition, view),
  );
  return {
    errorCode: ErrorCode.NONE,
    name: topic.name,
    topicId: topic.id,
    isInternal: isInternalTopic(topic.name),
    partitions,
    topicAuthorizedOperations: includesOperations ? allTopicOperationBits : authorizedOperationsOmitted,
  };
}
