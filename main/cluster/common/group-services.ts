// Gives a group the names and the state of its services, for the screens and the terminal.

import { isGroupInUse } from '../../contract/ranking.ts';
import { listGroupServices, type ServiceView } from '../../contract/service-views.ts';
import type { GroupView } from '../../contract/views.ts';

export const nameGroupServices = (groupId: string, services: readonly ServiceView[] | undefined): string[] =>
  listGroupServices(groupId, services).map(({ name }) => name);

/** Returns when the last process of a group's consumers was found to be gone, or null while one may be running. */
export function findGroupExitMs(group: GroupView, services: readonly ServiceView[] | undefined): number | null {
  const { members, trouble, groupId } = group;
  if (members.length === 0 && trouble?.kind === 'exited') return trouble.sinceMs;
  // A group that is in use without members can have a consumer whose process is unknown.
  const processes = members.length > 0 ? members : isGroupInUse(group) ? [] : listGroupServices(groupId, services);
  const exitMs = Math.max(...processes.map(({ exitedMs }) => exitedMs ?? Infinity));
  return Number.isFinite(exitMs) ? exitMs : null;
}
