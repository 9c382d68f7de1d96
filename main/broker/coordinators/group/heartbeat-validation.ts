// Validates ConsumerGroupHeartbeat requests independently of group state, with Kafka's error messages.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponse,
} from '../../../wire/protocol/messages/consumer-group-heartbeat.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import { leaveGroupMemberEpoch, leaveGroupStaticMemberEpoch } from './consumer-group-member.ts';

const space = 0x20;
/** The first ConsumerGroupHeartbeat version in which members generate their own member ids. */
const clientMemberIdVersionMin = 1;

/** Returns an error response, or null if the request is valid. */
export function validateConsumerHeartbeat(
  request: ConsumerGroupHeartbeatRequest,
  apiVersion: number,
  assignors: readonly string[],
): Encodable<ConsumerGroupHeartbeatResponse> | null {
  const { serverAssignor } = request;
  const errorMessage = firstError(request, apiVersion);
  if (errorMessage !== null) return { errorCode: ErrorCode.INVALID_REQUEST, errorMessage };
  if (serverAssignor === null || assignors.includes(serverAssignor)) return null;
  return {
    errorCode: ErrorCode.UNSUPPORTED_ASSIGNOR,
    errorMessage: `ServerAssignor ${serverAssignor} is not supported. Supported assignors: ${assignors.join(', ')}.`,
  };
}

function firstError(request: ConsumerGroupHeartbeatRequest, apiVersion: number): string | null {
  const { groupId, memberId, memberEpoch, instanceId, rackId } = request;
  const needsMemberId =
    apiVersion >= clientMemberIdVersionMin || memberEpoch > 0 || memberEpoch === leaveGroupMemberEpoch;
  if (needsMemberId && isBlank(memberId)) return "MemberId can't be empty.";
  if (isBlank(groupId)) return "GroupId can't be empty.";
  if (instanceId !== null && isBlank(instanceId)) return "InstanceId can't be empty.";
  if (rackId !== null && isBlank(rackId)) return "RackId can't be empty.";
  if (memberEpoch === 0) return joinError(request);
  if (memberEpoch === leaveGroupStaticMemberEpoch) return instanceId === null ? "InstanceId can't be null." : null;
  return memberEpoch < leaveGroupStaticMemberEpoch ? 'MemberEpoch is invalid.' : null;
}

function joinError(request: ConsumerGroupHeartbeatRequest): string | null {
  if (request.rebalanceTimeoutMs === -1) return 'RebalanceTimeoutMs must be provided in first request.';
  if (request.topicPartitions === null || request.topicPartitions.length > 0) {
    return 'TopicPartitions must be empty when (re-)joining.';
  }
  if (request.subscribedTopicNames === null && request.subscribedTopicRegex === null) {
    return 'Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.';
  }
  return null;
}

/**
 * Whether the text is blank as in Java's `trim().isEmpty()`: it has only characters up to U+0020, which includes
 * control characters.
 */
export function isBlank(text: string): boolean {
  for (let index = 0; index < text.length; index++) if (text.charCodeAt(index) > space) return false;
  return true;
}
