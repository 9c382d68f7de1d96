// ACL checks for the committed offset APIs: OffsetCommit, OffsetFetch, OffsetDelete and TxnOffsetCommit.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { offsetCommitApi } from '../../../wire/protocol/messages/offset-commit.ts';
import { offsetDeleteApi } from '../../../wire/protocol/messages/offset-delete.ts';
import {
  offsetFetchApi,
  type OffsetFetchRequest,
  type OffsetFetchResponse,
} from '../../../wire/protocol/messages/offset-fetch.ts';
import { txnOffsetCommitApi } from '../../../wire/protocol/messages/txn-offset-commit.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import type { AccessControl } from '../access.ts';
import { AclOperation } from '../acl.ts';
import { mayReadGroup } from './groups.ts';
import {
  mapResponse,
  defineGuard,
  authorizationErrors,
  splitByAuthorization,
  type AuthorizationContext,
  type ApiWithAuthorizationGuard,
} from './guard.ts';

const topicIdVersionMin = 10;
const batchedGroupsVersionMin = 8;
const groupErrorVersionMin = 2;
const { errorCode } = authorizationErrors.topic;

type FailedPartition = { readonly partitionIndex: number; readonly errorCode: number };

function failedPartitions(partitions: readonly { readonly partitionIndex: number }[], code: number): FailedPartition[] {
  return partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode: code }));
}

/**
 * Whether the client may perform the operation on a topic. Returns true for an unknown topic id, so that the handler
 * can report that error itself.
 */
function mayUse(
  access: AccessControl,
  context: AuthorizationContext,
  operation: AclOperation,
  { name, topicId }: { readonly name: string; readonly topicId: string },
): boolean {
  const topic = context.apiVersion >= topicIdVersionMin ? access.topicName(topicId) : name;
  return topic === null || access.topic(context, operation, topic);
}

export const offsetGuards: readonly ApiWithAuthorizationGuard[] = [
  defineGuard(offsetCommitApi, (access, context, request, serve) => {
    if (!mayReadGroup(access, context, request.groupId)) {
      const code = authorizationErrors.group.errorCode;
      return {
        topics: request.topics.map((topic) => ({
          ...topicReference(topic),
          partitions: failedPartitions(topic.partitions, code),
        })),
      };
    }
    const { allowed, refused } = splitByAuthorization(request.topics, (topic) =>
      mayUse(access, context, AclOperation.READ, topic),
    );
    if (refused.length === 0) return serve(request);
    const topics = refused.map((topic) => ({
      ...topicReference(topic),
      partitions: failedPartitions(topic.partitions, errorCode),
    }));
    if (allowed.length === 0) return { topics };
    return mapResponse(serve({ ...request, topics: allowed }), (response) => ({
      ...response,
      topics: [...topics, ...(response.topics ?? [])],
    }));
  }),
  defineGuard(offsetFetchApi, (access, context, request, serve) => {
    const requested: readonly RequestedGroup[] =
      context.apiVersion < batchedGroupsVersionMin ? [singleGroup(request)] : request.groups;
    const filters = requested.map((group) => filterOf(access, context, group));
    const served = filters.flatMap(({ allowed }) => (allowed === null ? [] : [allowed]));
    if (context.apiVersion < batchedGroupsVersionMin) {
      const [filter] = filters;
      const [group] = served;
      if (filter === undefined || group === undefined) return groupDeniedResponse(context, request);
      return mapResponse(serve({ ...request, topics: group.topics }), (response) => ({
        ...response,
        topics: filter.merge({ ...response, groupId: request.groupId }).topics ?? [],
      }));
    }
    return mapResponse(serve({ ...request, groups: served }), (response) => {
      const left = [...(response.groups ?? [])];
      const groups = filters.map(({ groupId, allowed, merge }) => {
        const groupResponse = allowed === null ? undefined : left.shift();
        return groupResponse === undefined
          ? { groupId, errorCode: authorizationErrors.group.errorCode }
          : merge(groupResponse);
      });
      return { ...response, groups };
    });
  }),
  defineGuard(offsetDeleteApi, (access, context, request, serve) => {
    if (!access.group(context, AclOperation.DELETE, request.groupId))
      return { errorCode: authorizationErrors.group.errorCode };
    const { allowed, refused } = splitByAuthorization(request.topics, ({ name }) =>
      access.topic(context, AclOperation.READ, name),
    );
    if (refused.length === 0) return serve(request);
    const topics = refused.map(({ name, partitions }) => ({
      name,
      partitions: failedPartitions(partitions, errorCode),
    }));
    return mapResponse(serve({ ...request, topics: allowed }), (response) =>
      (response.errorCode ?? ErrorCode.NONE) === ErrorCode.NONE
        ? { ...response, topics: [...topics, ...(response.topics ?? [])] }
        : response,
    );
  }),
  defineGuard(txnOffsetCommitApi, (access, context, request, serve) => {
    const refusal = !access.transactionalId(context, AclOperation.WRITE, request.transactionalId)
      ? authorizationErrors.transactionalId
      : !mayReadGroup(access, context, request.groupId)
        ? authorizationErrors.group
        : null;
    const { allowed, refused } = splitByAuthorization(
      request.topics,
      ({ name }) => refusal === null && access.topic(context, AclOperation.READ, name),
    );
    if (refused.length === 0 && refusal === null) return serve(request);
    const code = refusal?.errorCode ?? errorCode;
    const topics = refused.map(({ name, partitions }) => ({ name, partitions: failedPartitions(partitions, code) }));
    if (allowed.length === 0) return { topics };
    return mapResponse(serve({ ...request, topics: allowed }), (response) => ({
      ...response,
      topics: [...topics, ...(response.topics ?? [])],
    }));
  }),
];

function topicReference({ name, topicId }: { readonly name: string; readonly topicId: string }): {
  name: string;
  topicId: string;
} {
  return { name, topicId };
}

// ── OffsetFetch helpers ──

type RequestedGroup = OffsetFetchRequest['groups'][number];
type RequestedTopic = NonNullable<RequestedGroup['topics']>[number];
type GroupResponse = NonNullable<Encodable<OffsetFetchResponse>['groups']>[number];
type TopicResponse = NonNullable<GroupResponse['topics']>[number];

/**
 * The result of authorizing one group in an OffsetFetch request. `allowed` is the part to pass to the handler, or null
 * if the group is denied. `merge` adjusts the handler's response: it adds an error for each denied topic that the
 * client named, and omits denied topics from a request for all topics.
 */
type GroupFilter = {
  readonly groupId: string;
  readonly allowed: RequestedGroup | null;
  readonly merge: (groupResponse: GroupResponse) => GroupResponse;
};

function filterOf(access: AccessControl, context: AuthorizationContext, group: RequestedGroup): GroupFilter {
  const { groupId, topics } = group;
  const same = (groupResponse: GroupResponse): GroupResponse => groupResponse;
  if (!access.group(context, AclOperation.DESCRIBE, groupId)) return { groupId, allowed: null, merge: same };
  if (topics === null) {
    // The client requested the offsets of all topics, so filter the response to the topics that it may describe. The
    // handler sets `name` even in versions that identify topics by id.
    const isShown = ({ name }: TopicResponse): boolean => access.topic(context, AclOperation.DESCRIBE, name ?? '');
    const merge = (groupResponse: GroupResponse): GroupResponse => ({
      ...groupResponse,
      topics: (groupResponse.topics ?? []).filter(isShown),
    });
    return { groupId, allowed: group, merge };
  }
  const { allowed, refused } = splitByAuthorization(topics, (topic) =>
    mayUse(access, context, AclOperation.DESCRIBE, topic),
  );
  if (refused.length === 0) return { groupId, allowed: group, merge: same };
  const merge = (groupResponse: GroupResponse): GroupResponse => {
    if ((groupResponse.errorCode ?? ErrorCode.NONE) !== ErrorCode.NONE) return groupResponse;
    return {
      ...groupResponse,
      topics: [...(groupResponse.topics ?? []), ...refused.map((topic) => failedTopic(topic, errorCode))],
    };
  };
  return { groupId, allowed: { ...group, topics: allowed }, merge };
}

/**
 * Converts an OffsetFetch request older than version 8, which names one group in its top-level fields, to an entry of
 * the newer `groups` list.
 */
function singleGroup({ groupId, topics }: OffsetFetchRequest): RequestedGroup {
  const requestedTopics = topics?.map((topic) => ({ ...topic, topicId: '' })) ?? null;
  return { groupId, memberId: null, memberEpoch: -1, topics: requestedTopics };
}

function groupDeniedResponse(
  context: AuthorizationContext,
  { topics }: OffsetFetchRequest,
): Encodable<OffsetFetchResponse> {
  const code = authorizationErrors.group.errorCode;
  if (context.apiVersion >= groupErrorVersionMin) return { errorCode: code, topics: [] };
  return { topics: (topics ?? []).map((topic) => failedTopic({ ...topic, topicId: '' }, code)) };
}

function failedTopic({ name, topicId, partitionIndexes }: RequestedTopic, code: number): TopicResponse {
  const partitions = partitionIndexes.map((partitionIndex) => ({
    partitionIndex,
    committedOffset: -1,
    committedLeaderEpoch: -1,
    metadata: '',
    errorCode: code,
  }));
  return { name, topicId, partitions };
}
