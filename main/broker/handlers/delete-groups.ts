// DeleteGroups, versions 0 to 2 (KIP-229).

import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import type { DeleteGroupsRequest, DeleteGroupsResponse } from '../../wire/protocol/messages/delete-groups.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

export function createDeleteGroupsHandler({
  groups,
}: {
  readonly groups: GroupCoordinator;
}): Handler<DeleteGroupsRequest, Encodable<DeleteGroupsResponse>> {
  return (_context, request) => groups.deleteGroups(request.groupsNames);
}
