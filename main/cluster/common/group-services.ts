// Gives a group the names and the state of its services, for the screens and the terminal.

import { isGroupInUse } from '../../contract/ranking.ts';
import { listGroupServices, type ServiceView, type WriterName } from '../../contract/service-views.ts';
import type { GroupView } from '../../contract/views.ts';

export const nameGroupServices = (groupId: string, services: readonly ServiceView[] | undefined): string[] =>
  listGroupServices(groupId, services).map(({ name }) => name);

/** Names a client in a sentence: by its service if that is known, and otherwise by its id. */
export function describeClient({ clientId, service }: WriterName, noun: 'Client' | 'client' = 'Client'): string {
  if (service !== undefined) return service;
  return clientId === '' ? `${noun === 'Client' ? 'A' : 'a'} client without an id` : `${noun} “${clientId}”`;
}

/** Returns the only one of the services that has a client with this id. A service that is named after the id adds nothing. */
export function findServiceOfClient(clientId: string, services: readonly ServiceView[] = []): string | undefined {
  const [only, other] = services.filter(({ clients }) => clients.some((each) => each.clientId === clientId));
  return other === undefined && only?.name !== clientId ? only?.name : undefined;
}

/** A member that has left is known only by its client id, which names a service if only one used it in the group. */
export function findServiceOfMember(
  { groupId, members }: Pick<GroupView, 'groupId' | 'members'>,
  { memberId, clientId }: Readonly<Record<'memberId' | 'clientId', string>>,
  services: readonly ServiceView[] = [],
): string | undefined {
  const present = members.find((each) => each.memberId === memberId);
  if (present !== undefined) return present.service;
  return findServiceOfClient(
    clientId,
    services.filter(({ groupIds }) => groupIds.includes(groupId)),
  );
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
