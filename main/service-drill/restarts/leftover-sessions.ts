// Ends the sessions that a dead instance has left in its groups, so that a drill need not sit out their timeouts.

import { GroupCoordinatorClient } from '../../cluster/groups/group-coordinator.ts';
import { describeGroup } from '../../cluster/groups/group-description.ts';
import type { LeftoverSession } from '../../contract/service-drill.ts';
import { removeMembers } from '../../drills/program-under-test/group-members.ts';
import type { ServiceDrillEnvironment } from '../service-drill-environment.ts';
import type { WatchedService } from '../watched-service.ts';

/** Kafka's default for a classic consumer, and for the brokers' timeouts of all newer kinds of group. */
const defaultSessionTimeoutMs = 45_000;

export const isStreamsMember = ({ clientId }: { readonly clientId: string }): boolean =>
  /-StreamThread-\d+-consumer$/.test(clientId);

/** Call this after the instance has exited, and before it starts again. Returns the sessions that were ended. */
export async function endLeftoverSessions(
  { client, clock, services }: ServiceDrillEnvironment,
  { name, groups }: WatchedService,
  instance: number,
): Promise<LeftoverSession[]> {
  const coordinators = new GroupCoordinatorClient(client, clock);
  const sessions: LeftoverSession[] = [];
  for (const groupId of groups.keys()) {
    const group = await describeGroup(client, coordinators, groupId);
    const isClassic = group.type === 'classic';
    const members = group.members.filter(({ memberId, instanceId, isAway }) => {
      // The successor of such a static member takes its place without a wait.
      const isReplaceable = instanceId !== null && (isClassic || isAway === true);
      return !isReplaceable && services.instances.findMember(name, instance, memberId) !== null;
    });
    for (const member of members) {
      const ownMs = isClassic
        ? services.instances.findMember(name, instance, member.memberId)?.sessionTimeoutMs
        : undefined;
      sessions.push({
        timeoutMs: ownMs ?? defaultSessionTimeoutMs,
        isOwnTimeout: ownMs !== undefined,
        ...(isStreamsMember(member) && { isByDesign: true }),
      });
    }
    await removeMembers(client, { ...group, members });
  }
  return sessions;
}
