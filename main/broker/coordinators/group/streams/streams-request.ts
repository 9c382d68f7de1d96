// Validates StreamsGroupHeartbeat requests independently of group state, with Kafka's error messages.

import { ErrorCode } from '../../../../wire/protocol/errors.ts';
import type { StreamsGroupHeartbeatRequest } from '../../../../wire/protocol/messages/streams-group-heartbeat.ts';
import { isBlank } from '../heartbeat-validation.ts';

export type StreamsRequestError = { readonly errorCode: number; readonly errorMessage: string };

const leaveStaticEpoch = -2;

export function validateStreamsHeartbeat(request: StreamsGroupHeartbeatRequest): StreamsRequestError | null {
  const error = unsupportedFeatureError(request) ?? identityError(request) ?? epochError(request) ?? taskError(request);
  if (error !== null) return { errorCode: ErrorCode.INVALID_REQUEST, errorMessage: error };
  if (request.memberEpoch !== 0 || request.topology === null) return null;
  for (const { stateChangelogTopics } of request.topology.subtopologies) {
    for (const { name, partitions } of stateChangelogTopics) {
      if (partitions === 0) continue;
      return {
        errorCode: ErrorCode.STREAMS_INVALID_TOPOLOGY,
        errorMessage: `Changelog topic ${name} must have an undefined partition count, but it is set to ${partitions}.`,
      };
    }
  }
  return null;
}

function unsupportedFeatureError(request: StreamsGroupHeartbeatRequest): string | null {
  if (request.instanceId !== null) return 'Static membership is not yet supported.';
  if (request.taskOffsets !== null) return 'TaskOffsets are not supported yet.';
  if (request.taskEndOffsets !== null) return 'TaskEndOffsets are not supported yet.';
  if (request.warmupTasks !== null && request.warmupTasks.length > 0) return 'WarmupTasks are not supported yet.';
  const hasRegex = request.topology?.subtopologies.some(({ sourceTopicRegex }) => sourceTopicRegex.length > 0);
  return hasRegex === true ? 'Regular expressions for source topics are not supported yet.' : null;
}

function identityError({ memberId, groupId, rackId }: StreamsGroupHeartbeatRequest): string | null {
  if (isBlank(memberId)) return "MemberId can't be empty.";
  if (isBlank(groupId)) return "GroupId can't be empty.";
  return rackId !== null && isBlank(rackId) ? "RackId can't be empty." : null;
}

function epochError(request: StreamsGroupHeartbeatRequest): string | null {
  const { memberEpoch, topology, activeTasks, standbyTasks, warmupTasks } = request;
  const isEmpty = (tasks: readonly unknown[] | null): boolean => tasks?.length === 0;
  if (memberEpoch < leaveStaticEpoch) return `MemberEpoch is ${memberEpoch}, but must be greater than or equal to -2.`;
  if (memberEpoch === leaveStaticEpoch) return "InstanceId can't be null.";
  if (memberEpoch !== 0) return null;
  if (request.rebalanceTimeoutMs === -1) return 'RebalanceTimeoutMs must be provided in first request.';
  if (!isEmpty(activeTasks)) return 'ActiveTasks must be empty when (re-)joining.';
  if (!isEmpty(standbyTasks)) return 'StandbyTasks must be empty when (re-)joining.';
  if (!isEmpty(warmupTasks)) return 'WarmupTasks must be empty when (re-)joining.';
  return topology === null ? 'Topology must be non-null when (re-)joining.' : null;
}

function taskError(request: StreamsGroupHeartbeatRequest): string | null {
  const { activeTasks, standbyTasks, warmupTasks } = request;
  const isGiven = [activeTasks, standbyTasks, warmupTasks].filter((tasks) => tasks !== null).length;
  if (isGiven === 1 || isGiven === 2) return 'If one task-type is non-null, all must be non-null.';
  return request.memberEpoch !== 0 && request.topology !== null
    ? 'Topology can only be provided when (re-)joining.'
    : null;
}
