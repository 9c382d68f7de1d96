// Guards for streams groups (KIP-1071). A member needs READ on the group and DESCRIBE on the topics that its topology
// names. Permission to create internal topics is checked later, when they are created.

import {
  streamsGroupDescribeApi,
  type StreamsGroupDescribeResponse,
} from '../../../wire/protocol/messages/streams-group-describe.ts';
import {
  streamsGroupHeartbeatApi,
  type StreamsGroupHeartbeatRequest,
} from '../../../wire/protocol/messages/streams-group-heartbeat.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import { authorizeGroupDescribe, mayDescribeTopics, mayReadGroup } from './groups.ts';
import { mapResponse, defineGuard, authorizationErrors, type ApiWithAuthorizationGuard } from './guard.ts';

type Topology = NonNullable<StreamsGroupHeartbeatRequest['topology']>;
type DescribedStreamsGroup = NonNullable<Encodable<StreamsGroupDescribeResponse>['groups']>[number];

const topicsDeniedMessage = 'The described group uses topics that the client is not authorized to describe.';

export const streamsGuards: readonly ApiWithAuthorizationGuard[] = [
  defineGuard(streamsGroupHeartbeatApi, (access, context, request, serve) => {
    if (!mayReadGroup(access, context, request.groupId)) return { errorCode: authorizationErrors.group.errorCode };
    const topics = request.topology === null ? [] : requestedTopics(request.topology);
    return mayDescribeTopics(access, context, topics)
      ? serve(request)
      : { errorCode: authorizationErrors.topic.errorCode };
  }),
  defineGuard(streamsGroupDescribeApi, (access, context, request, serve) => {
    const groups = authorizeGroupDescribe(access, context, request, describedTopics, topicsDeniedMessage);
    return mapResponse(serve({ ...request, groupIds: groups.allowed }), (response) => ({
      ...response,
      groups: groups.merge(response.groups ?? []),
    }));
  }),
];

function requestedTopics({ subtopologies }: Topology): string[] {
  return subtopologies.flatMap(
    ({ sourceTopics, repartitionSinkTopics, repartitionSourceTopics, stateChangelogTopics }) => [
      ...sourceTopics,
      ...repartitionSinkTopics,
      ...repartitionSourceTopics.map(({ name }) => name),
      ...stateChangelogTopics.map(({ name }) => name),
    ],
  );
}

function describedTopics({ topology }: DescribedStreamsGroup): string[] {
  return (topology?.subtopologies ?? []).flatMap((each) => [
    ...(each.sourceTopics ?? []),
    ...(each.repartitionSinkTopics ?? []),
    ...(each.repartitionSourceTopics ?? []).map(({ name }) => name ?? ''),
    ...(each.stateChangelogTopics ?? []).map(({ name }) => name ?? ''),
  ]);
}
