// ACL checks for FindCoordinator and for the membership and administration APIs of classic and consumer groups.

import {
  consumerGroupDescribeApi,
  type ConsumerGroupDescribeResponse,
} from '../../../wire/protocol/messages/consumer-group-describe.ts';
import { consumerGroupHeartbeatApi } from '../../../wire/protocol/messages/consumer-group-heartbeat.ts';
import { deleteGroupsApi } from '../../../wire/protocol/messages/delete-groups.ts';
import { describeGroupsApi } from '../../../wire/protocol/messages/describe-groups.ts';
import { findCoordinatorApi } from '../../../wire/protocol/messages/find-coordinator.ts';
import { heartbeatApi } from '../../../wire/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../wire/protocol/messages/join-group.ts';
import { leaveGroupApi } from '../../../wire/protocol/messages/leave-group.ts';
import { listGroupsApi } from '../../../wire/protocol/messages/list-groups.ts';
import { syncGroupApi } from '../../../wire/protocol/messages/sync-group.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import type { AccessControl } from '../access.ts';
import { AclOperation, ResourceType } from '../acl.ts';
import {
  appendToResponse,
  mapResponse,
  defineGuard,
  authorizationErrors,
  splitByAuthorization,
  type AuthorizationContext,
  type ApiWithAuthorizationGuard,
  type AuthorizationError,
} from './guard.ts';

const { errorCode } = authorizationErrors.group;
const CoordinatorType = { GROUP: 0, TRANSACTION: 1, SHARE: 2 } as const;
const keyTypeVersionMin = 1;
const batchedKeysVersionMin = 4;
const shareKeyVersionMin = 6;
const noCoordinator = { nodeId: -1, host: '', port: -1 } as const;

export function mayReadGroup(access: AccessControl, context: AuthorizationContext, groupId: string): boolean {
  return access.group(context, AclOperation.READ, groupId);
}

export function mayDescribeTopics(
  access: AccessControl,
  context: AuthorizationContext,
  topics: Iterable<string>,
): boolean {
  for (const topic of topics) if (!access.topic(context, AclOperation.DESCRIBE, topic)) return false;
  return true;
}

function coordinatorAuthorizationError(
  access: AccessControl,
  context: AuthorizationContext,
  keyType: number,
  key: string,
): AuthorizationError | null {
  switch (keyType) {
    case CoordinatorType.GROUP:
      return access.group(context, AclOperation.DESCRIBE, key) ? null : authorizationErrors.group;
    case CoordinatorType.TRANSACTION:
      return access.transactionalId(context, AclOperation.DESCRIBE, key) ? null : authorizationErrors.transactionalId;
    case CoordinatorType.SHARE:
      if (context.apiVersion < shareKeyVersionMin) return null;
      return access.cluster(context, AclOperation.CLUSTER_ACTION) ? null : authorizationErrors.cluster;
    default:
      return null;
  }
}

const findCoordinatorGuard = defineGuard(findCoordinatorApi, (access, context, request, serve) => {
  const keyType = context.apiVersion < keyTypeVersionMin ? CoordinatorType.GROUP : request.keyType;
  if (context.apiVersion < batchedKeysVersionMin) {
    const refusal = coordinatorAuthorizationError(access, context, keyType, request.key);
    return refusal === null ? serve(request) : { ...refusal, ...noCoordinator };
  }
  const refusalOf = (key: string): AuthorizationError | null =>
    coordinatorAuthorizationError(access, context, keyType, key);
  const { allowed, refused } = splitByAuthorization(request.coordinatorKeys, (key) => refusalOf(key) === null);
  if (refused.length === 0) return serve(request);
  const failed = refused.map((key) => ({
    key,
    ...noCoordinator,
    errorCode: refusalOf(key)?.errorCode ?? errorCode,
    // The error message is set for share coordinator keys and left empty for group and transaction keys.
    errorMessage: keyType === CoordinatorType.SHARE ? authorizationErrors.cluster.errorMessage : '',
  }));
  return appendToResponse(serve({ ...request, coordinatorKeys: allowed }), 'coordinators', failed);
});

const classicGuards: readonly ApiWithAuthorizationGuard[] = [
  defineGuard(joinGroupApi, (access, context, request, serve) => {
    if (mayReadGroup(access, context, request.groupId)) return serve(request);
    // In a JoinGroup error response, the protocol name is null from version 7 on, and empty in earlier versions.
    return { errorCode, protocolName: context.apiVersion >= 7 ? null : '' };
  }),
  defineGuard(syncGroupApi, (access, context, request, serve) =>
    mayReadGroup(access, context, request.groupId) ? serve(request) : { errorCode },
  ),
  defineGuard(heartbeatApi, (access, context, request, serve) =>
    mayReadGroup(access, context, request.groupId) ? serve(request) : { errorCode },
  ),
  defineGuard(leaveGroupApi, (access, context, request, serve) =>
    mayReadGroup(access, context, request.groupId) ? serve(request) : { errorCode },
  ),
  defineGuard(listGroupsApi, (access, context, request, serve) => {
    if (access.cluster(context, AclOperation.DESCRIBE)) return serve(request);
    return mapResponse(serve(request), (response) => ({
      ...response,
      groups: (response.groups ?? []).filter(({ groupId }) =>
        access.group(context, AclOperation.DESCRIBE, groupId ?? ''),
      ),
    }));
  }),
  defineGuard(describeGroupsApi, (access, context, request, serve) => {
    const { allowed, refused } = splitByAuthorization(request.groups, (groupId) =>
      access.group(context, AclOperation.DESCRIBE, groupId),
    );
    return mapResponse(serve({ ...request, groups: allowed }), (response) => ({
      ...response,
      groups: [
        ...refused.map((groupId) => ({ groupId, errorCode })),
        ...(response.groups ?? []).map((group) =>
          withOperations(access, context, request.includeAuthorizedOperations, group),
        ),
      ],
    }));
  }),
  defineGuard(deleteGroupsApi, (access, context, request, serve) => {
    const { allowed, refused } = splitByAuthorization(request.groupsNames, (groupId) =>
      access.group(context, AclOperation.DELETE, groupId),
    );
    if (refused.length === 0) return serve(request);
    const failed = refused.map((groupId) => ({ groupId, errorCode }));
    return appendToResponse(serve({ ...request, groupsNames: allowed }), 'results', failed);
  }),
];

type DescribedConsumerGroup = NonNullable<Encodable<ConsumerGroupDescribeResponse>['groups']>[number];

function consumerTopics({ members }: DescribedConsumerGroup): string[] {
  return (members ?? []).flatMap(({ assignment, targetAssignment }) =>
    [assignment, targetAssignment].flatMap((each) =>
      (each?.topicPartitions ?? []).map(({ topicName }) => topicName ?? ''),
    ),
  );
}

export const groupHasUnauthorizedTopicsMessage =
  'The group has described topic(s) that the client is not authorized to describe.';

const consumerGuards: readonly ApiWithAuthorizationGuard[] = [
  defineGuard(consumerGroupHeartbeatApi, (access, context, request, serve) => {
    if (!mayReadGroup(access, context, request.groupId)) return { errorCode };
    const isAuthorized = mayDescribeTopics(access, context, request.subscribedTopicNames ?? []);
    return isAuthorized ? serve(request) : { errorCode: authorizationErrors.topic.errorCode };
  }),
  defineGuard(consumerGroupDescribeApi, (access, context, request, serve) => {
    const groups = authorizeGroupDescribe(access, context, request, consumerTopics, groupHasUnauthorizedTopicsMessage);
    return mapResponse(serve({ ...request, groupIds: groups.allowed }), (response) => ({
      ...response,
      groups: groups.merge(response.groups ?? []),
    }));
  }),
];

export const groupGuards: readonly ApiWithAuthorizationGuard[] = [
  findCoordinatorGuard,
  ...classicGuards,
  ...consumerGuards,
];

type DescribedGroup = {
  readonly groupId?: string | undefined;
  readonly errorCode?: number | undefined;
  readonly errorMessage?: string | null | undefined;
};

type DeniedGroup = { readonly groupId: string; readonly errorCode: number; readonly errorMessage?: string };

/**
 * Authorizes a describe request for consumer, share or streams groups. Returns the group ids to pass to the handler,
 * and a `merge` function that adds errors for the denied groups to the handler's results. If a group uses a topic that
 * the client may not describe, `merge` replaces that group's result with TOPIC_AUTHORIZATION_FAILED.
 */
export function authorizeGroupDescribe<Group extends DescribedGroup>(
  access: AccessControl,
  context: AuthorizationContext,
  request: { readonly groupIds: readonly string[]; readonly includeAuthorizedOperations: boolean },
  topicsOf: (group: Group) => readonly string[],
  hiddenMessage: string,
): {
  readonly allowed: readonly string[];
  readonly merge: (described: readonly Group[]) => (Group | DeniedGroup)[];
} {
  const { allowed, refused } = splitByAuthorization(request.groupIds, (groupId) =>
    access.group(context, AclOperation.DESCRIBE, groupId),
  );
  const shown = (group: Group): Group | DeniedGroup =>
    mayDescribeTopics(access, context, topicsOf(group))
      ? withOperations(access, context, request.includeAuthorizedOperations, group)
      : { groupId: group.groupId ?? '', errorCode: authorizationErrors.topic.errorCode, errorMessage: hiddenMessage };
  return {
    allowed,
    merge: (described) => [...refused.map((groupId) => ({ groupId, errorCode })), ...described.map(shown)],
  };
}

function withOperations<Group extends DescribedGroup>(
  access: AccessControl,
  context: AuthorizationContext,
  isRequested: boolean,
  group: Group,
): Group {
  if (!isRequested || (group.errorCode ?? 0) !== 0) return group;
  return { ...group, authorizedOperations: access.operations(context, ResourceType.GROUP, group.groupId ?? '') };
}
