// The texts of the network fault editor: endpoint names, link conditions and predicted effects.

import { formatNetworkFaultLabel } from '../../../main/core/fault-text.ts';
import { linkConditionToFaults, type LinkCondition } from '../../../main/core/link-conditions.ts';
import type { PredictedNetworkFaultEffects } from './network-prediction.ts';
import type { NetworkLink } from './network-plan.ts';
import { formatDuration, formatList, plural } from '../../text/format.ts';

export function linkEndpointName(end: NetworkLink['from'], controllerIds: readonly number[] = []): string {
  return end === 'clients' ? 'clients' : `${controllerIds.includes(end) ? 'controller' : 'broker'} ${end}`;
}

/** Returns the text of a link's grid cell, or an empty string if the link has no faults. */
export function linkConditionText(link: LinkCondition): string {
  const faults = link.isCut ? [{ kind: link.isRefused ? 'refuse' : 'cut' } as const] : linkConditionToFaults(link);
  return faults.map(formatNetworkFaultLabel).join(' ');
}

export function describePredictedNetworkFaultEffects(
  prediction: PredictedNetworkFaultEffects,
  controllerIds: readonly number[] = [],
): readonly string[] {
  const { controllers, keepsController, fenced, moved, leaderless, belowMinInSync, stuck, unreachable, addedMs } =
    prediction;
  const lines = [
    controllers.length === 0
      ? `No ${controllerIds.length === 0 ? 'broker' : 'voter'} reaches a majority of the voters: no controller, no elections, no new topics.`
      : !keepsController &&
        `The controller loses its majority: ${formatList(controllers.map((id) => linkEndpointName(id, controllerIds)))} can be elected.`,
    leaderless > 0 &&
      `${plural(leaderless, 'partition')} without a reachable in-sync replica: offline unless another can be elected.`,
    stuck > 0 &&
      `${plural(stuck, 'partition')} with replicas that can’t be removed from the ISR: acks=all waits and times out.`,
    belowMinInSync > 0 &&
      `${plural(belowMinInSync, 'partition')} below min.insync.replicas: acks=all writes are rejected.`,
    fenced.length > 0 &&
      `The controller gets no heartbeats from ${formatList(fenced.map((id) => `broker ${id}`))}: fenced when the session ends.`,
    moved > 0 && `${plural(moved, 'partition gets', 'partitions get')} a new leader.`,
    unreachable > 0 &&
      `${plural(unreachable, 'partition')} with a leader that clients can’t reach: no election follows, and writes fail.`,
    addedMs > 0 && `acks=all takes up to ${formatDuration(addedMs)} longer.`,
  ];
  return lines.filter((line) => line !== false);
}
