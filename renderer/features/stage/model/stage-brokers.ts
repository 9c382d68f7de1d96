// Computes each broker's status for the cluster diagram: its process state, its session with the controller and its
// vote.

import { listClusterNodes } from '../../../state/cluster-model.ts';
import { affectsLink, computeLinkCondition, stopsTraffic } from '../../../../main/core/faults/link-conditions.ts';
import { formatList, plural } from '../../../text/format.ts';
import type { ClusterStateFromEvents } from './state-from-events.ts';
import { faultOn } from './stage-links.ts';
import {
  isDown,
  peerToLinkEnd,
  type StageBrokerState,
  type StageElection,
  type StageInput,
  type StageLink,
  type StagePartition,
  type StageStatusLabel,
} from './stage-state.ts';
import { failureLabels, labelFault } from './stage-faults.ts';
import type { EpisodeFailure } from '../../../../main/contract/episode-views.ts';
import { nodeNamerOf, type NodeNamer, controllerIdsOf, createNodeNamer } from '../../../../main/core/nodes.ts';

/**
 * How long the diagram shows the votes of a controller election. The election itself takes only milliseconds, too short
 * to see.
 */
const votesShownMs = 2500;

/**
 * Returns the id of the active controller, or null if there is none. A controller whose process is down or restarting
 * counts as none, even if the quorum has not noticed yet.
 */
export function activeController({ controllerId, processes }: ClusterStateFromEvents): number | null {
  const process = controllerId === null ? undefined : processes.get(controllerId);
  return process !== undefined && (isDown({ process }) || process === 'starting') ? null : controllerId;
}

export function findRecentElection({ election }: ClusterStateFromEvents, nowMs: number): StageElection | null {
  if (election === null || nowMs - election.atMs >= votesShownMs) return null;
  const { candidate, isWon } = election;
  const voters = [...election.voters].filter((id) => id !== candidate).sort((one, other) => one - other);
  return { candidate, voters, isWon };
}

/** Returns the state of each broker and dedicated controller. */
export function buildStageBrokers(
  input: StageInput,
  facts: ClusterStateFromEvents,
  partitions: readonly StagePartition[],
  links: readonly StageLink[],
  failures: readonly EpisodeFailure[],
): readonly StageBrokerState[] {
  const brokers = listClusterNodes(input.cluster);
  const nameNodes = nodeNamerOf(input.cluster.facts);
  const counts = new Map(brokers.map(({ id }) => [id, { leaders: 0, replicas: 0, outOfSync: 0 }]));
  const staleLeaderIds = new Set<number>();
  for (const { replicas } of partitions) {
    for (const { brokerId, role } of replicas) {
      const count = counts.get(brokerId);
      if (count === undefined) continue;
      count.replicas += 1;
      if (role === 'stale-leader') staleLeaderIds.add(brokerId);
      if (role === 'leader') count.leaders += 1;
      else if (role !== 'in-sync') count.outOfSync += 1;
    }
  }
  const isCut = (from: number, to: number): boolean => computeLinkCondition(facts.faults, from, to).isCut;
  const areCutOff = (ids: readonly number[]): boolean =>
    brokers.length > ids.length &&
    brokers.every((other) => ids.includes(other.id) || ids.every((id) => isCut(id, other.id) && isCut(other.id, id)));
  // Two racks are cut off from each other, but only the target of the faults gets the label.
  const cutRackIds = [...Map.groupBy(brokers, ({ rack }) => rack)].flatMap(([rack, members]) => {
    const ids = members.map(({ id }) => id);
    const isTarget = facts.faults.some(({ fault }) => stopsTraffic(fault) && ids.includes(fault.brokerId));
    return rack !== null && isTarget && areCutOff(ids) ? ids : [];
  });
  const isIsolated = (id: number): boolean => areCutOff([id]) || cutRackIds.includes(id);
  // An isolated broker has its own label, so its cuts are not repeated on the other brokers.
  const connected = brokers.map(({ id }) => id).filter((id) => !isIsolated(id));
  return brokers
    .map(({ id, rack, process, hasLostPower = false, isDedicatedController = false }): StageBrokerState => ({
      id,
      rack,
      process: facts.processes.get(id) ?? process,
      isFenced: facts.fenced.get(id) === true,
      isController: activeController(facts) === id,
      isDedicatedController,
      isIsolated: isIsolated(id),
      session: isDedicatedController ? null : estimateSession(id, input, facts),
      ...describeVote(id, facts, input),
      faultIds: facts.faults.flatMap((each) => (each.fault.brokerId === id ? each.id : [])),
      faults: [
        ...labelProblems(id, failures, facts, hasLostPower && (facts.processes.get(id) ?? process) === 'killed'),
        ...labelUndrawnLinkFaults(id, isIsolated(id) ? [] : connected, links, input, facts, nameNodes),
      ],
      // The rate of a partition does not include what a replaced leader still accepts.
      perSecond: staleLeaderIds.has(id) ? null : sumLeaderRates(id, input),
      bandwidthShare: input.bandwidthShares?.get(id) ?? null,
      leaders: counts.get(id)?.leaders ?? 0,
      replicas: counts.get(id)?.replicas ?? 0,
      outOfSync: counts.get(id)?.outOfSync ?? 0,
    }))
    .sort(
      (one, other) => (one.rack ?? '').localeCompare(other.rack ?? '', 'en', { numeric: true }) || one.id - other.id,
    );
}

/** Returns the write rate of the topic's partitions that a broker leads, or null if one of them is unknown. */
function sumLeaderRates(brokerId: number, { cluster, topic }: StageInput): number | null {
  const led = (cluster.partitions.get(topic) ?? []).filter(({ leader }) => leader === brokerId);
  const rates = led.flatMap(({ messagesInPerSecond }) => messagesInPerSecond ?? []);
  if (rates.length < led.length) return null;
  const total = rates.reduce((sum, rate) => sum + rate, 0);
  // Just after an election, a partition's rate still includes the records that its former leader received.
  const received = cluster.brokers.find(({ id }) => id === brokerId)?.messagesInPerSecond;
  return Math.min(total, received ?? total);
}

/** Returns labels, such as "cut: broker 3", for the network faults on those links of a broker that are not drawn. */
function labelUndrawnLinkFaults(
  id: number,
  peers: readonly number[],
  links: readonly StageLink[],
  { bandwidthShares }: StageInput,
  facts: ClusterStateFromEvents,
  nameNodes: NodeNamer,
): StageStatusLabel[] {
  const drawn = links.flatMap((link) =>
    link.brokerId === id ? [peerToLinkEnd(link)] : link.peer === id ? [link.brokerId] : [],
  );
  const faults = [...peers, 'clients' as const].flatMap((peer) => {
    const fault = peer === id || drawn.includes(peer) ? null : faultOn(facts, peer, id);
    const isShownAsLoad = peer === 'clients' && fault?.state === 'slow' && bandwidthShares?.has(id) === true;
    return fault === null || isShownAsLoad ? [] : [{ ...fault, peer }];
  });
  return [...Map.groupBy(faults, ({ label }) => label)].map(([label, same]) => ({
    text: `${label}: ${formatList(same.map(({ peer }) => (peer === 'clients' ? peer : nameNodes(peer))))}`,
    tone: same[0]?.state === 'cut' ? 'lost' : 'degraded',
  }));
}

/**
 * Estimates the time until the controller fences a broker that has stopped sending heartbeats. Heartbeats are not
 * recorded as events, so the timeout is counted from the fault that stopped them, or from the current controller's
 * election if that came later.
 */
function estimateSession(
  id: number,
  { cluster, nowMs }: StageInput,
  facts: ClusterStateFromEvents,
): StageBrokerState['session'] {
  const timeoutMs = cluster.facts.timeoutsMs?.['broker.session.timeout.ms'];
  if (timeoutMs === undefined) return null;
  const controllerId = activeController(facts);
  if (controllerId === null || controllerId === id || facts.fenced.get(id) === true) return null;
  // A frozen controller cannot expire a session.
  if (facts.processes.get(controllerId) === 'paused') return null;
  const cuts = facts.faults.filter(({ fault }) => stopsTraffic(fault) && affectsLink(fault, id, controllerId));
  const silentMs = Math.min(facts.silentSinceMs.get(id) ?? Infinity, ...cuts.map((cut) => cut.sinceMonotonicMs));
  if (silentMs === Infinity) return null;
  return { leftMs: Math.max(0, Math.max(silentMs, facts.controllerSinceMs) + timeoutMs - nowMs), timeoutMs };
}

function describeVote(
  id: number,
  facts: ClusterStateFromEvents,
  { nowMs, cluster }: StageInput,
): Pick<StageBrokerState, 'vote' | 'wideVote'> {
  if (facts.processes.get(id) !== 'running') return { vote: null };
  if (nowMs - (facts.preVotesMs.get(id) ?? -Infinity) < votesShownMs)
    return { vote: 'Pre-vote', wideVote: 'Pre-vote for controller' };
  const election = findRecentElection(facts, nowMs);
  if (election === null || (election.candidate !== id && !election.voters.includes(id))) return { vote: null };
  const controllerIds = controllerIdsOf(cluster.facts);
  if (election.candidate !== id) {
    const vote = `Voted for ${createNodeNamer(controllerIds)(election.candidate)}`;
    // A vote for a broker could be mistaken for a vote for the partition's leader.
    return controllerIds.includes(election.candidate) ? { vote } : { vote, wideVote: `${vote} as controller` };
  }
  // A candidate votes for itself.
  const voteCount = election.voters.length + 1;
  const voterCount = cluster.facts.quorum.voterIds?.length;
  const votes = voterCount === undefined ? plural(voteCount, 'vote') : `${voteCount} of ${voterCount} votes`;
  if (!election.isWon) return { vote: `Candidate · ${votes}`, wideVote: `Candidate for controller · ${votes}` };
  // A poll of a connected cluster shows the winner, but no votes.
  const isCounted = voterCount === undefined ? voteCount > 1 : 2 * voteCount > voterCount;
  return isCounted ? { vote: `Elected · ${votes}`, wideVote: `Elected by a majority · ${votes}` } : { vote: 'Elected' };
}

/** Returns the labels of a broker's failures and faults, other than its process state and its network faults. */
function labelProblems(
  id: number,
  failures: readonly EpisodeFailure[],
  { faults }: ClusterStateFromEvents,
  hasLostPower: boolean,
): StageStatusLabel[] {
  const lasting = failures.filter(({ brokerId, repairedAtMs }) => brokerId === id && repairedAtMs === null);
  // The journal records a power loss only once the process has exited, and can drop that event later.
  const kinds = [...(hasLostPower ? (['powerLost'] as const) : []), ...lasting.map(({ kind }) => kind)];
  const texts = [
    ...kinds.flatMap((kind) => failureLabels[kind] ?? []),
    ...faults.flatMap(({ fault }) => (fault.brokerId === id ? (labelFault(fault) ?? []) : [])),
  ];
  return [...new Set(texts)].map((text) => ({ text, tone: 'degraded' }));
}
