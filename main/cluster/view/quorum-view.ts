// Builds the state that the screens show for the metadata quorum, from the reports of its nodes.

import type { QuorumReport } from '../../broker/contract.ts';
import type { QuorumView } from '../../contract/views.ts';
import type { KnownBroker } from './known-broker.ts';

type Brokers = ReadonlyMap<number, Pick<KnownBroker, 'quorum' | 'isAlive' | 'isWorking'>>;

/**
 * Returns the active controller: the quorum leader with the highest epoch that any node reports. Returns null if no
 * node reports a leader, or if that leader's process has exited.
 */
export function activeControllerOf(brokers: Brokers): number | null {
  let best: QuorumReport | null = null;
  for (const { quorum } of brokers.values()) {
    if (quorum !== null && quorum.leaderId !== null && (best === null || quorum.epoch > best.epoch)) best = quorum;
  }
  const leaderId = best?.leaderId ?? null;
  return leaderId !== null && brokers.get(leaderId)?.isAlive === true ? leaderId : null;
}

export function buildQuorumView(brokers: Brokers, monotonicMs: number): QuorumView {
  let epoch = 0;
  let highWatermark: number | null = null;
  const nodes = [];
  for (const [id, { quorum, isWorking }] of brokers) {
    if (quorum === null) continue;
    epoch = Math.max(epoch, quorum.epoch);
    if (quorum.highWatermark !== null) highWatermark = Math.max(highWatermark ?? 0, quorum.highWatermark);
    nodes.push({
      id,
      // Show a frozen node as unreachable. It cannot send reports, so its last reported role may be out of date.
      role: isWorking ? quorum.role : 'unreachable',
      epoch: quorum.epoch,
      votedFor: quorum.votedFor,
      logEndOffset: quorum.logEndOffset,
      deadlineInMs: quorum.deadlineMs === null || !isWorking ? null : Math.max(0, quorum.deadlineMs - monotonicMs),
    });
  }
  return { leaderId: activeControllerOf(brokers), epoch, highWatermark, nodes };
}
