// ACL checks for Produce, Fetch, ListOffsets, OffsetForLeaderEpoch, DeleteRecords, DescribeProducers and the log
// directory APIs. The checks follow Kafka's KafkaApis.

import { CloseConnectionSignal } from '../../../wire/net/router.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { alterReplicaLogDirsApi } from '../../../wire/protocol/messages/alter-replica-log-dirs.ts';
import { deleteRecordsApi } from '../../../wire/protocol/messages/delete-records.ts';
import { describeLogDirsApi } from '../../../wire/protocol/messages/describe-log-dirs.ts';
import { describeProducersApi } from '../../../wire/protocol/messages/describe-producers.ts';
import type { FetchRequest } from '../../../wire/protocol/messages/fetch.ts';
import { listOffsetsApi } from '../../../wire/protocol/messages/list-offsets.ts';
import { offsetForLeaderEpochApi } from '../../../wire/protocol/messages/offset-for-leader-epoch.ts';
import { produceApi, type ProduceRequest, type ProduceResponse } from '../../../wire/protocol/messages/produce.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import { zeroUuid } from '../../../wire/protocol/uuid.ts';
import { RecordBatch, recordBatchOverheadBytes } from '../../../wire/records/record-batch.ts';
import type { AccessControl } from '../access.ts';
import { AclOperation } from '../acl.ts';
import {
  appendToResponse,
  createClusterPermissionGuard,
  defineGuard,
  authorizationErrors,
  splitByAuthorization,
  type AuthorizationContext,
  type ApiWithAuthorizationGuard,
} from './guard.ts';

const topicIdVersionMin = 13;
const transactionMagic = 2;
const { errorCode } = authorizationErrors.topic;

export const partitionDataGuards: readonly ApiWithAuthorizationGuard[] = [
  defineGuard(produceApi, (access, context, request, serve) => {
    const { transactionalId, topicData } = request;
    const mayBeTransactional =
      transactionalId === null ||
      access.transactionalId(context, AclOperation.WRITE, transactionalId) ||
      !hasTransactionalBatches(request);
    if (!mayBeTransactional) {
      return respondOrClose(request, failedTopics(topicData, authorizationErrors.transactionalId.errorCode));
    }
    const nameOf = ({ name, topicId }: ProducedTopic): string | null =>
      context.apiVersion >= topicIdVersionMin ? access.topicName(topicId) : name;
    const { allowed, refused } = splitByAuthorization(topicData, (topic) => {
      // Reject an unknown topic id here, because its ACLs cannot be checked. The handler might still accept the write,
      // for example to a deleted topic whose replicas have not been removed yet.
      const name = nameOf(topic);
      return name !== null && access.topic(context, AclOperation.WRITE, name);
    });
    if (refused.length === 0) return serve(request);
    const failed = refused.flatMap((topic) =>
      failedTopics([topic], nameOf(topic) === null ? ErrorCode.UNKNOWN_TOPIC_ID : errorCode),
    );
    if (allowed.length === 0) return respondOrClose(request, failed);
    const result = serve({ ...request, topicData: allowed });
    if (request.acks === 0) {
      // With acks=0, a denied topic is reported by closing the connection. Wait for the append to the authorized topics
      // first, because it may be asynchronous and may fail.
      return result instanceof Promise
        ? result.then(() => respondOrClose(request, failed))
        : respondOrClose(request, failed);
    }
    return appendToResponse(result, 'responses', failed);
  }),
  defineGuard(listOffsetsApi, (access, context, request, serve) => {
    const { allowed, refused } = splitByAuthorization(request.topics, ({ name }) =>
      access.topic(context, AclOperation.DESCRIBE, name),
    );
    if (refused.length === 0) return serve(request);
    const failed = refused.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode, timestamp: -1, offset: -1 })),
    }));
    return appendToResponse(serve({ ...request, topics: allowed }), 'topics', failed);
  }),
  defineGuard(offsetForLeaderEpochApi, (access, context, request, serve) => {
    // CLUSTER_ACTION, which followers have, authorizes all topics. Other clients need DESCRIBE on each topic (KIP-320).
    if (access.cluster(context, AclOperation.CLUSTER_ACTION)) return serve(request);
    const { allowed, refused } = splitByAuthorization(request.topics, ({ topic }) =>
      access.topic(context, AclOperation.DESCRIBE, topic),
    );
    if (refused.length === 0) return serve(request);
    const failed = refused.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition }) => ({ partition, errorCode })),
    }));
    return appendToResponse(serve({ ...request, topics: allowed }), 'topics', failed);
  }),
  defineGuard(deleteRecordsApi, (access, context, request, serve) => {
    const { allowed, refused } = splitByAuthorization(request.topics, ({ name }) =>
      access.topic(context, AclOperation.DELETE, name),
    );
    if (refused.length === 0) return serve(request);
    const failed = refused.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode, lowWatermark: -1 })),
    }));
    return appendToResponse(serve({ ...request, topics: allowed }), 'topics', failed);
  }),
  defineGuard(describeProducersApi, (access, context, request, serve) => {
    const { allowed, refused } = splitByAuthorization(request.topics, ({ name }) =>
      access.topic(context, AclOperation.READ, name),
    );
    if (refused.length === 0) return serve(request);
    const failed = refused.map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, ...authorizationErrors.topic })),
    }));
    return appendToResponse(serve({ ...request, topics: allowed }), 'topics', failed);
  }),
  // DescribeLogDirs has no top-level error code before version 3, so a denied older client sees only an empty result
  // list, as it does with Kafka.
  createClusterPermissionGuard(describeLogDirsApi, AclOperation.DESCRIBE, (_request, refusal) => ({
    errorCode: refusal.errorCode,
    results: [],
  })),
  createClusterPermissionGuard(alterReplicaLogDirsApi, AclOperation.ALTER, (request, refusal) => ({
    results: request.dirs
      .flatMap(({ topics }) => topics)
      .map(({ name, partitions }) => ({
        topicName: name,
        partitions: partitions.map((partitionIndex) => ({ partitionIndex, errorCode: refusal.errorCode })),
      })),
  })),
];

/**
 * Returns NONE if the Fetch request may read the topic, and otherwise the error code for the topic's partitions.
 * `topicId` is the zero UUID when the topic is requested by name.
 */
export type FetchAccessCheck = (topicId: string, topic: string) => number;

/**
 * Builds the authorization check for a Fetch, or returns null if everything is allowed. Followers need CLUSTER_ACTION,
 * and consumers need READ on each topic. The handler applies the check to each partition that it reads, because a fetch
 * session includes partitions that the request does not list.
 */
export function createFetchAccessCheck(
  access: AccessControl,
  context: AuthorizationContext,
  request: FetchRequest,
): FetchAccessCheck | null {
  if (access.isSuperUser(context)) return null;
  if (request.replicaId >= 0 || request.replicaState.replicaId >= 0) {
    return access.cluster(context, AclOperation.CLUSTER_ACTION) ? null : () => errorCode;
  }
  return (topicId, topic) => {
    const name = topicId === zeroUuid ? topic : access.topicName(topicId);
    // The replicas of a deleted topic stay readable until they are removed, so an unknown id must be rejected here.
    if (name === null) return ErrorCode.UNKNOWN_TOPIC_ID;
    return access.topic(context, AclOperation.READ, name) ? ErrorCode.NONE : errorCode;
  };
}

type ProducedTopic = ProduceRequest['topicData'][number];
type FailedTopics = NonNullable<Encodable<ProduceResponse>['responses']>;

function failedTopics(topics: readonly ProducedTopic[], code: number): FailedTopics {
  return topics.map(({ name, topicId, partitionData }) => ({
    name,
    topicId,
    partitionResponses: partitionData.map(({ index }) => ({ index, errorCode: code, baseOffset: -1 })),
  }));
}

/**
 * Returns the Produce response for the denied topics. With acks=0 there is no response, so the connection is closed
 * instead, which is the only way to signal an error.
 */
function respondOrClose({ acks }: ProduceRequest, responses: FailedTopics): Encodable<ProduceResponse> {
  if (acks === 0)
    throw new CloseConnectionSignal('a produce request with acks=0 was not allowed; the connection is closed');
  return { responses };
}

function hasTransactionalBatches({ topicData }: ProduceRequest): boolean {
  return topicData.some(({ partitionData }) =>
    partitionData.some(({ records }) => {
      if (records === null || records.length < recordBatchOverheadBytes) return false;
      const batch = new RecordBatch(records);
      return batch.magic >= transactionMagic && batch.isTransactional;
    }),
  );
}
