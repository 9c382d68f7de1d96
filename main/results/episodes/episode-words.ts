// Describes episodes in sentences. The terminal, the reports and the page all use these, so that they agree.

import { createNodeNamer, type NodeNamer } from '../../core/nodes.ts';
import type {
  ClientActivity,
  ClientCost,
  ElectionRecord,
  Episode,
  EpisodeFailure,
  Period,
  RecordList,
  RepairWait,
} from '../../contract/episode-views.ts';
import { faultKindDefinition } from '../../core/faults/fault-kinds.ts';
import { describeFault } from '../../core/faults/fault-text.ts';
import type { Fault } from '../../core/faults/faults.ts';
import { capitalize, formatCount, formatDuration, formatList, plural } from '../../core/text/format.ts';
import { aftermathMs, pauseMsMin } from '../../core/clients/pauses.ts';
import { durationOf, largestOf } from './periods.ts';

export type EpisodeDescription = {
  readonly startMs: number;
  /** The period of the episode, such as `3.2 s to 21.0 s`. */
  readonly period: string;
  /** The failures, then who took over or why no replica could. */
  readonly cluster: readonly string[];
  /** One sentence for each client that was affected. */
  readonly clients: readonly { readonly text: string; readonly tone: 'degraded' | 'lost' }[];
};

/** The maximum number of record ids in a sentence. */
const idsShownMax = 10;

export const failureVerbs = {
  killed: ['was killed', 'were killed'],
  crashed: ['crashed', 'crashed'],
  powerLost: ['lost power', 'lost power'],
  wiped: ['lost its disk', 'lost their disks'],
  stopped: ['was shut down', 'were shut down'],
  frozen: ['was frozen', 'were frozen'],
  logDirectoryFailed: ['lost a log directory', 'each lost a log directory'],
  unresponsive: ['stopped responding', 'stopped responding'],
} as const;

export const isStarved = (failure: EpisodeFailure): boolean =>
  failure.kind === 'unresponsive' && failure.starvation !== undefined;

/** Returns the predicate of a sentence about `count` brokers that failed in the same way. */
export function describeBrokerFailure(
  failure: EpisodeFailure & { kind: keyof typeof failureVerbs },
  count: number,
): string {
  const verb = failureVerbs[failure.kind][count === 1 ? 0 : 1];
  return isStarved(failure) ? `${verb} while this computer was overloaded` : verb;
}

/** Completes the clause "because …". */
export const repairWaitReasons: Readonly<Record<RepairWait['reason'], string>> = {
  noQuorum: 'the quorum had no majority',
  noInSyncReplica: 'no in-sync replica was available',
  leaderUnreachable: 'only the clients were cut off from the leader',
};

export const quorumLostText =
  'The quorum is lost: too few voters remain to elect a controller, so no leader can be replaced.';

const pauseTexts: Readonly<Record<ClientActivity, string>> = {
  writes: 'had writes paused or slow',
  reads: 'had reads paused',
  results: 'produced no results',
};

/**
 * A pause that ends this long after its episode is described with its end. Clients normally need a moment to notice a
 * recovery.
 */
const lateRecoveryMs = 1000;

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
const repeatVerbs: Readonly<Record<ClientActivity, string>> = { writes: 'wrote', reads: 'read', results: 'handled' };

/** Names nodes that cannot be dedicated controllers, such as the leaders of partitions. */
export const formatBrokers = createNodeNamer();

type DrillEnd = { readonly repairs?: readonly string[] | undefined; readonly stepsEndMs?: number | undefined };

/** A pause that lasts until `atMs` has no duration of its own, so `text` takes the place of one. */
type PauseCutoff = { readonly atMs: number; readonly text: string };

/** Describes the episodes that had a failure, an outage or an effect on a client. Times count from the origin. */
export function describeEpisodes(
  episodes: readonly Episode[] = [],
  { repairs, stepsEndMs = Infinity }: DrillEnd = {},
): readonly EpisodeDescription[] {
  const cleanUpAtMs = repairs === undefined ? Infinity : stepsEndMs;
  // Without a clean-up, a client that recovers a moment after the last step has done so by itself.
  const end =
    repairs === undefined
      ? { atMs: stepsEndMs + aftermathMs, text: 'until the drill ended' }
      : { atMs: stepsEndMs, text: 'until the clean-up' };
  return episodes.flatMap((episode) => {
    const { startMs, endMs, failures, outages } = episode;
    const clients = episode.clients.flatMap((cost) => describeCost(cost, endMs, end) ?? []);
    if (failures.length + outages.length + clients.length === 0) return [];
    const period = `${seconds(startMs)} to ${endMs === null ? 'the end of the run' : seconds(endMs)}`;
    const sentences = [
      ...describeFailures(failures, createNodeNamer(episode.controllerIds)),
      ...describeRecovery(episode, cleanUpAtMs),
    ];
    return [{ startMs, period, cluster: sentences, clients }];
  });
}

/**
 * Leaves out the failures that are consequences of another one, so that one action is one failure. A fencing is a
 * consequence unless no other failure is known. A disk fault makes a log directory fail, which can end the broker.
 */
export function findCauses(failures: readonly EpisodeFailure[]): readonly EpisodeFailure[] {
  const isConsequence = ({ kind, brokerId, atMs }: EpisodeFailure): boolean =>
    (kind === 'logDirectoryFailed' || kind === 'crashed') &&
    failures.some((cause) => {
      if (cause.brokerId !== brokerId || atMs > (cause.repairedAtMs ?? Infinity) + aftermathMs) return false;
      if (cause.kind === 'powerLost')
        return kind === 'logDirectoryFailed' && Math.abs(cause.atMs - atMs) <= aftermathMs;
      const isOfDisk =
        cause.kind === 'fault'
          ? faultKindDefinition(cause.fault.kind).on === 'disk'
          : cause.kind === 'logDirectoryFailed' && kind === 'crashed';
      return isOfDisk && cause.atMs <= atMs;
    });
  const causes = failures.filter((each) => each.kind !== 'unresponsive' && !isConsequence(each));
  return causes.length > 0 ? causes : failures;
}

export function describeFailures(failures: readonly EpisodeFailure[], nameNodes: NodeNamer): readonly string[] {
  if (failures.length === 0) return ['No broker or link was seen to fail.'];
  const split = describeSplit(
    failures.flatMap((failure) => (failure.kind === 'fault' ? failure.fault : [])),
    nameNodes,
    1,
  );
  const sentences = failures.map((failure) => {
    if (split !== null && failure.kind === 'fault' && isLinkCut(failure.fault))
      return `${capitalize(split.inside)} ${split.insideCount > 1 ? 'were' : 'was'} cut off from ${split.outside}.`;
    if (failure.kind === 'client') return `${failure.text}.`;
    if (failure.kind === 'fault') return describeFaultStart(failure.fault, nameNodes);
    const alike = failures.filter((each) => each.kind === failure.kind && isStarved(each) === isStarved(failure));
    const ids = new Set(alike.flatMap(({ brokerId }) => brokerId ?? []));
    return `${capitalize(nameNodes([...ids]))} ${describeBrokerFailure(failure, ids.size)}.`;
  });
  return [...new Set(sentences)];
}

/**
 * Describes the two sides of a bidirectional network cut, such as "between brokers 1 and 2". Returns null for any other
 * fault.
 */
export function describeCut(fault: Fault, nameNodes: NodeNamer): string | null {
  if (fault.kind !== 'cut' || fault.direction !== 'both') return null;
  const { brokerId, peer } = fault;
  if (typeof peer === 'number') return `between ${nameNodes([brokerId, peer])}`;
  const peers = { brokers: 'the other brokers', clients: 'its clients', everyone: 'all other brokers and clients' };
  return `between ${nameNodes(brokerId)} and ${peers[peer]}`;
}

/** Whether a fault cuts the link between two nodes in both directions. */
export const isLinkCut = (fault: Fault): fault is Extract<Fault, { kind: 'cut' }> & { peer: number } =>
  fault.kind === 'cut' && fault.direction === 'both' && typeof fault.peer === 'number';

/**
 * Names the two sides if the cut links separate at least `insideMin` brokers from another group of nodes, as the cut of a rack does.
 * Returns null if the cuts have any other pattern.
 */
export function describeSplit(
  faults: readonly Fault[],
  nameNodes: NodeNamer,
  insideMin = 2,
): { readonly inside: string; readonly outside: string; readonly insideCount: number } | null {
  const cuts = faults.filter(isLinkCut);
  const inside = new Set(cuts.map(({ brokerId }) => brokerId));
  const outside = new Set(cuts.map(({ peer }) => peer));
  const linkCount = new Set(cuts.map(({ brokerId, peer }) => `${brokerId} ${peer}`)).size;
  if (inside.size < insideMin || linkCount < 2 || linkCount !== inside.size * outside.size) return null;
  return { inside: nameNodes([...inside]), outside: nameNodes([...outside]), insideCount: inside.size };
}

function describeFaultStart(fault: Fault, nameNodes: NodeNamer): string {
  const cut = describeCut(fault, nameNodes);
  return cut === null ? `Fault: ${describeFault(fault, nameNodes)}.` : `The network was cut ${cut}.`;
}

/**
 * Returns the elections after which a broker took over a partition. A broker that was elected while it was down did not
 * take over. Polling does not show this, so then all elections count. A reassignment can start a new epoch with the same
 * leader, which is no takeover either.
 */
export function findTakeovers({ elections, uncleanElections }: Episode): readonly ElectionRecord[] {
  return elections.filter(
    ({ of, leader, previousLeader, metadataMs }) =>
      of !== 'quorum' && leader !== previousLeader && (metadataMs !== null || uncleanElections === null),
  );
}

/**
 * Returns the election that deposed the broker from which a takeover's leader took over. It precedes the takeover if
 * the controller first elected a broker that was down.
 */
export function findDeposition(takeover: ElectionRecord, episode: Episode): ElectionRecord {
  const takeovers = findTakeovers(episode);
  const earlier = episode.elections.filter(({ of, epoch }) => of === takeover.of && epoch < takeover.epoch);
  const unused = earlier.slice(earlier.findLastIndex((each) => takeovers.includes(each)) + 1);
  return unused.find(({ leader, previousLeader }) => leader !== previousLeader) ?? takeover;
}

/** Kafka also calls it unclean when it elects the last leader again after a crash, although that one never fell behind. */
export function findUncleanReturns(episode: Episode): readonly ElectionRecord[] {
  return episode.elections.filter((each) => each.isUnclean && isReturn(each, episode));
}

/** Names the kind of an election for a table. The return of the last leader is not called unclean, as in the events. */
export function classifyElection(
  election: ElectionRecord,
  episodes: readonly Episode[] = [],
): 'clean' | 'unclean' | 'returned' {
  if (!election.isUnclean) return 'clean';
  const returns = episodes.flatMap(findUncleanReturns);
  return returns.some(({ of, epoch }) => of === election.of && epoch === election.epoch) ? 'returned' : 'unclean';
}

/** Whether an election gave a partition back to the broker that led it before its outage. */
export function isReturn({ of, leader, decidedAtMs }: ElectionRecord, { outages }: Episode): boolean {
  return (
    outages.findLast(({ partition, fromMs }) => partition === of && fromMs <= decidedAtMs)?.previousLeader === leader
  );
}

/** Whether the election's leader had been elected for the partition before, but was down and never took over then. */
export function isFirstTerm({ of, leader, decidedAtMs }: ElectionRecord, episode: Episode): boolean {
  const earlier = episode.elections.filter((each) => each.of === of && each.decidedAtMs < decidedAtMs);
  const index = earlier.findLastIndex((each) => each.leader !== leader);
  const own = earlier.slice(index + 1);
  const takeovers = findTakeovers(episode);
  const formerLeader = own[0]?.previousLeader ?? -1;
  return formerLeader >= 0 && formerLeader !== leader && !own.some((each) => takeovers.includes(each));
}

/** The result has already stated the length of such a period up to the clean-up. Its full length would be a second one. */
function lastsUntil({ fromMs, toMs }: Period, cleanUpAtMs: number): boolean {
  return toMs !== null && toMs >= Math.floor(cleanUpAtMs) && fromMs <= cleanUpAtMs - pauseMsMin;
}

function describeRecovery(episode: Episode, cleanUpAtMs: number): readonly string[] {
  const { outages, offlineMs, elections, quorumLosses, uncleanElections } = episode;
  const sentences: string[] = [];
  const countPartitions = (list: typeof outages): number => new Set(list.map(({ partition }) => partition)).size;
  if (outages.length > 0) {
    const count = countPartitions(outages);
    const duration = offlineMs === null ? '' : ` for ${count > 1 ? 'up to ' : ''}${formatDuration(offlineMs)}`;
    const end = outages.every((each) => lastsUntil(each, cleanUpAtMs)) ? ' until the clean-up' : duration;
    sentences.push(`${plural(count, 'partition')} ${count === 1 ? 'was' : 'were'} offline${end}.`);
  }
  const wait = findLongestRepairWait([episode]);
  const quorumLossMs = largestOf((quorumLosses ?? []).map((loss) => durationOf(loss, loss.fromMs))) ?? 0;
  if (wait !== null) {
    const duration =
      wait.toMs === null || lastsUntil(wait, cleanUpAtMs) ? '' : ` for ${formatDuration(wait.toMs - wait.fromMs)}`;
    sentences.push(`No replica could take over${duration}, because ${repairWaitReasons[wait.reason]}.`);
  } else if (quorumLossMs > 0) sentences.push(`The quorum had no majority for ${formatDuration(quorumLossMs)}.`);
  const leaders = findTakeovers(episode);
  if (leaders.length > 0) {
    const count = new Set(leaders.map(({ of }) => of)).size;
    const uncleanCount = (uncleanElections ?? 0) - findUncleanReturns(episode).length;
    const unclean = uncleanCount > 0 ? `, with ${plural(uncleanCount, 'unclean election')}` : '';
    const brokers = capitalize(formatBrokers(leaders.map(({ leader }) => leader)));
    sentences.push(`${brokers} took over ${plural(count, 'partition')}${unclean}.`);
  }
  const controller = elections.findLast(({ of }) => of === 'quorum');
  if (controller !== undefined) sentences.push(`Node ${controller.leader} became the active controller.`);
  const stillOffline = countPartitions(outages.filter(({ toMs }) => toMs === null));
  if (stillOffline > 0) sentences.push(`${plural(stillOffline, 'partition')} did not recover.`);
  return sentences;
}

/** Returns the longest period in which an offline partition waited for a repair. An unfinished wait is the longest. */
export function findLongestRepairWait(episodes: readonly Episode[]): RepairWait | null {
  const waits = episodes.flatMap(({ outages }) => outages).flatMap((outage) => outage.waits);
  const lengthOf = ({ fromMs, toMs }: RepairWait): number => (toMs ?? Infinity) - fromMs;
  return waits.reduce<RepairWait | null>(
    (best, wait) => (best && lengthOf(best) >= lengthOf(wait) ? best : wait),
    null,
  );
}

/** Returns a phrase such as `no results from orders-0 for 8.0 s` for the longest pause of the user's programs. */
export function describeLongestResultPause(pauseMs: number, episodes: readonly Episode[] = []): string {
  const costs = episodes.flatMap(({ clients }) => clients);
  const cost = costs.find((each) => each.activity === 'results' && each.pauseMs === pauseMs);
  return `no results${cost === undefined ? '' : formatInputPartition(cost)} for ${formatDuration(pauseMs)}`;
}

function formatInputPartition({ activity, longestPause }: ClientCost): string {
  return activity === 'results' && longestPause?.partition ? ` from ${longestPause.partition}` : '';
}

function describePause(cost: ClientCost, episodeEndMs: number | null, end: PauseCutoff): readonly string[] {
  const { activity, pauseMs, longestPause, isPauseContinued } = cost;
  if (pauseMs === null || pauseMs === 0) return [];
  const text = pauseTexts[activity] + formatInputPartition(cost);
  // An earlier episode has reported the duration of this pause, and a second figure would read as a second pause.
  if (isPauseContinued === true) return [`still ${text}`];
  if (longestPause !== null && lastsUntil(longestPause, end.atMs)) return [`${text} ${end.text}`];
  const toMs = longestPause?.toMs ?? null;
  const isLate = toMs !== null && episodeEndMs !== null && toMs > episodeEndMs + lateRecoveryMs;
  return [`${text} for ${formatDuration(pauseMs)}${isLate ? ` (until ${seconds(toMs)})` : ''}`];
}

function describeCost(
  cost: ClientCost,
  episodeEndMs: number | null,
  end: PauseCutoff,
): EpisodeDescription['clients'][number] | null {
  const { client, activity, lost, repeated } = cost;
  const hasLost = lost !== null && lost.count > 0;
  const effects = [
    ...describePause(cost, episodeEndMs, end),
    ...(hasLost ? [`lost ${plural(lost.count, 'record')} (${formatIds(lost)})`] : []),
    ...(repeated === null || repeated.count === 0
      ? []
      : [`${repeatVerbs[activity]} ${plural(repeated.count, 'record')} more than once (${formatIds(repeated)})`]),
  ];
  return effects.length === 0
    ? null
    : { text: `“${client}” ${formatList(effects)}.`, tone: hasLost ? 'lost' : 'degraded' };
}

function formatIds({ count, ids }: RecordList): string {
  const shown = ids.slice(0, idsShownMax);
  return `${shown.join(', ')}${count > shown.length ? ` and ${formatCount(count - shown.length)} more` : ''}`;
}
