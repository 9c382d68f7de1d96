// SyncGroup, versions 0 to 5. Supports static membership (KIP-345) and validates the protocol type and name (KIP-559).

import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { SyncGroupRequest, SyncGroupResponse } from '../../wire/protocol/messages/sync-group.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

const protocolFieldsVersionMin = 5;

export function createSyncGroupHandler({
  groups,
}: {
  readonly groups: GroupCoordinator;
}): Handler<SyncGroupRequest, Encodable<SyncGroupResponse>> {
  return (context, request) => {
    const lacksProtocol = request.protocolType === null || request.protocolName === null;
    if (context.apiVersion >= protocolFieldsVersionMin && lacksProtocol) {
      return { errorCode: ErrorCode.INCONSISTENT_GROUP_PROTOCOL };
    }
    return groups.syncGroup(request);
  };
}
