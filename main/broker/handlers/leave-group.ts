// LeaveGroup, versions 0 to 5. Supports batches of members, group instance ids (KIP-345) and leave reasons (KIP-800).

import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { LeaveGroupRequest, LeaveGroupResponse } from '../../wire/protocol/messages/leave-group.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

const batchedMembersVersionMin = 3;

export function createLeaveGroupHandler({
  groups,
}: {
  readonly groups: GroupCoordinator;
}): Handler<LeaveGroupRequest, Encodable<LeaveGroupResponse>> {
  return (context, request) => {
    const { groupId, memberId, members } = request;
    if (context.apiVersion >= batchedMembersVersionMin) return groups.leaveGroup(groupId, members);
    const result = groups.leaveGroup(groupId, [{ memberId, groupInstanceId: null, reason: null }]);
    return result instanceof Promise ? result.then(toSingleMemberResponse) : toSingleMemberResponse(result);
  };
}

/**
 * Converts a LeaveGroup response to the single-member format of versions 0 to 2, which reports the member's error as
 * the top-level error.
 */
function toSingleMemberResponse({ errorCode, members }: Encodable<LeaveGroupResponse>): Encodable<LeaveGroupResponse> {
  const isSuccess = errorCode === undefined || errorCode === ErrorCode.NONE;
  return { errorCode: isSuccess ? (members?.[0]?.errorCode ?? ErrorCode.NONE) : errorCode };
}
