// Routes for the group APIs: membership, committed offsets and administration.

import type { AccessControl } from '../access/access.ts';
import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import { defineRoute, type Route } from '../../wire/net/route.ts';
import { consumerGroupDescribeApi } from '../../wire/protocol/messages/consumer-group-describe.ts';
import { consumerGroupHeartbeatApi } from '../../wire/protocol/messages/consumer-group-heartbeat.ts';
import { deleteGroupsApi } from '../../wire/protocol/messages/delete-groups.ts';
import { describeGroupsApi } from '../../wire/protocol/messages/describe-groups.ts';
import { findCoordinatorApi } from '../../wire/protocol/messages/find-coordinator.ts';
import { heartbeatApi } from '../../wire/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../wire/protocol/messages/join-group.ts';
import { leaveGroupApi } from '../../wire/protocol/messages/leave-group.ts';
import { listGroupsApi } from '../../wire/protocol/messages/list-groups.ts';
import { offsetCommitApi } from '../../wire/protocol/messages/offset-commit.ts';
import { offsetDeleteApi } from '../../wire/protocol/messages/offset-delete.ts';
import { offsetFetchApi } from '../../wire/protocol/messages/offset-fetch.ts';
import { streamsGroupDescribeApi } from '../../wire/protocol/messages/streams-group-describe.ts';
import { streamsGroupHeartbeatApi } from '../../wire/protocol/messages/streams-group-heartbeat.ts';
import { syncGroupApi } from '../../wire/protocol/messages/sync-group.ts';
import type { StreamsTopicCreator } from '../topic-creation/streams-topic-creator.ts';
import { createConsumerGroupDescribeHandler } from './consumer-group-describe.ts';
import { createConsumerGroupHeartbeatHandler } from './consumer-group-heartbeat.ts';
import { createDeleteGroupsHandler } from './delete-groups.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { createDescribeGroupsHandler } from './describe-groups.ts';
import { createFindCoordinatorHandler } from './find-coordinator.ts';
import type { GroupProtocolSettings } from './group-protocols.ts';
import { createHeartbeatHandler } from './heartbeat.ts';
import { createJoinGroupHandler } from './join-group.ts';
import { createLeaveGroupHandler } from './leave-group.ts';
import { createListGroupsHandler } from './list-groups.ts';
import { createOffsetCommitHandler } from './offset-commit.ts';
import { createOffsetDeleteHandler } from './offset-delete.ts';
import { createOffsetFetchHandler } from './offset-fetch.ts';
import { createStreamsGroupDescribeHandler } from './streams-group-describe.ts';
import { createStreamsGroupHeartbeatHandler } from './streams-group-heartbeat.ts';
import { createSyncGroupHandler } from './sync-group.ts';

export type GroupRoutesDependencies = GroupProtocolSettings & {
  readonly access: AccessControl | null;
  readonly groups: GroupCoordinator;
  readonly clock: Clock;
  readonly streamsTopics: Pick<StreamsTopicCreator, 'request'>;
  readonly transactionPartition: (transactionalId: string) => number;
  readonly sharePartition: (key: string) => number;
  readonly ensureInternalTopic: (name: string) => void;
};

const clientListenerOnly = { listeners: ['client'] } as const;

export function createGroupApiRoutes(dependencies: GroupRoutesDependencies): Route[] {
  const { groups } = dependencies;
  const groupPartition = (groupId: string): number => groups.partitionFor(groupId);
  return [
    defineRoute(
      findCoordinatorApi,
      clientListenerOnly,
      createFindCoordinatorHandler({ ...dependencies, groupPartition }),
    ),
    defineRoute(joinGroupApi, clientListenerOnly, createJoinGroupHandler(dependencies)),
    defineRoute(syncGroupApi, clientListenerOnly, createSyncGroupHandler(dependencies)),
    defineRoute(heartbeatApi, clientListenerOnly, createHeartbeatHandler(dependencies)),
    defineRoute(leaveGroupApi, clientListenerOnly, createLeaveGroupHandler(dependencies)),
    defineRoute(consumerGroupHeartbeatApi, clientListenerOnly, createConsumerGroupHeartbeatHandler(dependencies)),
    defineRoute(consumerGroupDescribeApi, clientListenerOnly, createConsumerGroupDescribeHandler(dependencies)),
    defineRoute(streamsGroupHeartbeatApi, clientListenerOnly, createStreamsGroupHeartbeatHandler(dependencies)),
    defineRoute(streamsGroupDescribeApi, clientListenerOnly, createStreamsGroupDescribeHandler(dependencies)),
    defineRoute(offsetCommitApi, clientListenerOnly, createOffsetCommitHandler(dependencies)),
    defineRoute(offsetFetchApi, clientListenerOnly, createOffsetFetchHandler(dependencies)),
    defineRoute(offsetDeleteApi, clientListenerOnly, createOffsetDeleteHandler(dependencies)),
    defineRoute(listGroupsApi, clientListenerOnly, createListGroupsHandler(dependencies)),
    defineRoute(describeGroupsApi, clientListenerOnly, createDescribeGroupsHandler(dependencies)),
    defineRoute(deleteGroupsApi, clientListenerOnly, createDeleteGroupsHandler(dependencies)),
  ];
}
