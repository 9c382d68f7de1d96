// Gives a group the names and the state of its services, for the screens and the terminal.

import { isGroupInUse } from '../../contract/ranking.ts';
import { listGroupServices, type ServiceView } from '../../contract/service-views.ts';
import type { GroupView } from '../../contract/views.ts';

export const nameGroupServices = (groupId: string, services: readonly ServiceView[] | undefined): string[] =>
  listGroupServices(groupId, services).map(({ name }) => name);

/** A member that has left is known only by its client id, which names a service if only one used it in the group. */
export function findServiceOfMember(
  { groupId, members }: Pick<GroupView, 'groupId' | 'members'>,
  { memberId, clientId }: Readonly<Record<'memberId' | 'clientId', string>>,
  services: readonly ServiceView[] = [],
): string | undefined {
  const present = members.find((each) => each.memberId === memberId);
  if (present !== undefined) return present.service;
  const [only, other] = services.filter(
    ({ groupIds, clients }) => groupIds.includes(groupId) && clients.some((each) => each.clientId === clientId),
  );
  return other === undefined ? only?.name : undefined;
}

/** Returns when the last process of a group's consumers was found to be gone, or null while one may be running. */
export function findGroupExitMs(group: GroupView, services: readonly ServiceView[] | undefined): number | null {
  const { members, trouble, groupId } = group;
  if (members.length === 0 && trouble?.kind === 'exited') return trouble.sinceMs;
  // A group that is in use without members can have a consumer whose process is unknown.
  const processes = members.length > 0 ? members : isGroupInUse(group) ? [] : listGroupServices(groupId, services);
  const exitMs = Math.max(...processes.map(({ exitedMs }) => exitedMs ?? Infinity));
  return Number.isFinite(exitMs) ? exitMs : null;
}
