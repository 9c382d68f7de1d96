// JoinGroup, versions 0 to 9. Implements the rebalance timeout (KIP-62), the initial rebalance delay (KIP-134), static
// membership (KIP-345), required member ids (KIP-394), the protocol type in responses (KIP-559), join reasons (KIP-800)
// and skipping assignment for static leaders (KIP-814).

import type { AccessControl } from '../access/access.ts';
import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import type { JoinGroupRequest, JoinGroupResponse } from '../../wire/protocol/messages/join-group.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { getClientIdentity } from './client-identity.ts';

const nullableProtocolNameVersionMin = 7;

export function createJoinGroupHandler({
  groups,
  access,
}: {
  readonly groups: GroupCoordinator;
  readonly access: AccessControl | null;
}): Handler<JoinGroupRequest, Encodable<JoinGroupResponse>> {
  return (context, request) => {
    // Version 0 uses the session timeout as the rebalance timeout.
    const rebalanceTimeoutMs = context.apiVersion === 0 ? request.sessionTimeoutMs : request.rebalanceTimeoutMs;
    const result = groups.joinGroup(getClientIdentity(context, access), { ...request, rebalanceTimeoutMs });
    return result instanceof Promise
      ? result.then((response) => withProtocolName(response, context.apiVersion))
      : withProtocolName(result, context.apiVersion);
  };
}

function withProtocolName(response: Encodable<JoinGroupResponse>, apiVersion: number): Encodable<JoinGroupResponse> {
  // An error response has no protocol name. Send null, or an empty string in the versions where the field is not
  // nullable.
  const { protocolName = null } = response;
  return {
    ...response,
    protocolName: apiVersion < nullableProtocolNameVersionMin ? (protocolName ?? '') : protocolName,
  };
}
