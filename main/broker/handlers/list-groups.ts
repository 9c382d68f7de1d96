// ListGroups, versions 0 to 5. Lists the groups that this broker coordinates, optionally filtered by state (KIP-518)
// and type (KIP-848).

import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import type { ListGroupsRequest, ListGroupsResponse } from '../../wire/protocol/messages/list-groups.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

export function createListGroupsHandler({
  groups,
}: {
  readonly groups: GroupCoordinator;
}): Handler<ListGroupsRequest, Encodable<ListGroupsResponse>> {
  return (_context, request) => groups.listGroups(request);
}
