// Gathers what the observers saw during one episode. The evidence is plain data, and draws no conclusion.

import type { ClientSubject } from '../../contract/claims.ts';
import type { Episode, PartitionOutage, Period } from '../../contract/episode-views.ts';
import { isDemoProducer, isExperimentGroup, isExperimentTopic } from '../../contract/ownership.ts';
import type {
  HarmCounts,
  ProducerCosts,
  ProducerInstance,
  WriteGap,
  WritePath,
  WriteRejection,
  WriteVisit,
} from '../../contract/producer-views.ts';
import { listGroupServices, nameWriter, type WriterName } from '../../contract/service-views.ts';
import { partitionName } from '../../core/ids.ts';
import { between, sumIntervals, type Interval } from '../../core/interval.ts';
import { isHighwaterClientId } from '../../core/clients/own-clients.ts';
import { aftermathMs, recentMs, resumeMsMax, stallMsMin } from '../../core/clients/pauses.ts';
import { ClientPaths } from './client-paths.ts';
import type { EpisodeScope, ResultSources } from './episode-scope.ts';
import type { ReadEvidence } from './group-reads.ts';
import { findLeaderWaits, type LeaderWait } from './leader-waits.ts';
import { listBlockedWriters } from './open-blocks.ts';
import { clipPeriods } from './periods.ts';
import type { ServiceExit } from './service-exits.ts';

/** The writes of one service or client id, on the paths that the episode touched. */
export type WriterEvidence = {
  subject: ClientSubject;
  instances: ProducerInstance[];
  /** The active processes with its name that the episode did not touch, or that began to write only after it. */
  otherInstances?: readonly ProducerInstance[];
  acks: number[];
  gaps: WriteGap[];
  visits: WriteVisit[];
  leaderWaits: readonly LeaderWait[];
  rejections: WriteRejection[];
  harms: HarmCounts['clients'][number][];
  /** The periods in which the groups of its service were receiving records. */
  inputs: readonly Period[];
  isBlocked: boolean;
  /** Whether it writes to an offline partition or over a slow link, where no broker sees a write wait. */
  isHidden: boolean;
};

/** A group that stalled, or whose partitions failed so that a stall may have gone unobserved. */
export type ReaderEvidence = {
  readonly subject: ClientSubject;
  /** The offsets that it received and its waits for them. Null if its fetches cannot be identified. */
  readonly reads: ReadEvidence | null;
  /** Whether a fault may have kept a response from it after a broker had sent it. */
  readonly mayMissResponses: boolean;
  /** The outages of its partitions, without the parts in which it still received records. */
  readonly outages: readonly PartitionOutage[];
  /** Whether one of its partitions is still offline. */
  readonly isBlocked: boolean;
};

export type EpisodeEvidence = {
  readonly episode: Episode;
  readonly writers: readonly Readonly<WriterEvidence>[];
  /** The same writes by client id. Absent if every writer's name is its client id. */
  readonly writersByClientId?: readonly Readonly<WriterEvidence>[];
  readonly readers: readonly ReaderEvidence[];
  readonly exits: readonly ServiceExit[];
  /** The coverage of a wait or an absence that has not ended. */
  readonly openCoverage: 'inProgress' | 'notRecovered' | 'notObserved';
  /** These totals include the records of unknown clients. */
  readonly totals: Pick<HarmCounts, 'lost' | 'duplicated' | 'limits'>;
  readonly usedTopics: ReadonlySet<string>;
  /** The periods in which the computer slept. */
  readonly unmeasured: readonly Period[];
  readonly areAllProducersObserved: boolean;
  /** The demo's own count. It is null if the demo was restarted, which resets its counters. */
  readonly demoFailedRecords: number | null;
};

type ScopeWithPaths = EpisodeScope & { readonly paths: ClientPaths };

export function gatherEvidence(
  scope: EpisodeScope,
  sources: ResultSources,
  harm: HarmCounts,
  isFinal: boolean,
): EpisodeEvidence {
  const { episode, unmeasured, before } = scope;
  // A client learns of a change only with its next request, so errors can follow the recovery.
  const untilMs = Math.min(scope.toMs + aftermathMs, scope.nextMs);
  const costs = sources.account.findCosts(scope.fromMs, untilMs);
  const withPaths = { ...scope, paths: new ClientPaths(episode, before, sources.state, costs.visits ?? []) };
  const laterInstances = (
    untilMs < sources.nowMs ? sources.account.findCosts(untilMs, sources.nowMs).instances : []
  ).filter(({ firstSeenMs }) => firstSeenMs > untilMs);
  const read = before.groups.flatMap(({ members, partitions }) => (members.length > 0 ? partitions : []));
  const [earlier, later] = [before.facts.workload, scope.after.facts.workload];
  const gatherBy = (nameOf: (writer: WriterName) => string, harms: HarmCounts['clients']): WriterEvidence[] =>
    gatherWriters(withPaths, sources, costs, harms, nameOf).map((writer) => ({
      ...writer,
      otherInstances: [...costs.instances, ...laterInstances].filter(
        (each) =>
          nameOf(each) === writer.subject.name && each.lastSeenMs >= scope.fromMs && !writer.instances.includes(each),
      ),
    }));
  const hasServices = harm.services !== undefined || costs.instances.some(({ service }) => service !== undefined);
  const hasTimedOut = Math.min(sources.nowMs, scope.nextMs) > (episode.endMs ?? Infinity) + resumeMsMax;
  return {
    episode,
    writers: gatherBy(nameWriter, harm.services ?? harm.clients),
    ...(hasServices && { writersByClientId: gatherBy(({ clientId }) => clientId, harm.clients) }),
    readers: gatherReaders(withPaths, sources),
    exits: sources.exits.find(scope.fromMs, scope.nextMs, scope.after.facts.services),
    openCoverage: isFinal ? (hasTimedOut ? 'notRecovered' : 'notObserved') : 'inProgress',
    totals: { limits: harm.limits, lost: narrowTotal(harm, 'lost'), duplicated: narrowTotal(harm, 'duplicated') },
    usedTopics: new Set([...costs.instances, ...read].map(({ topic }) => topic)),
    unmeasured,
    areAllProducersObserved: costs.isComplete,
    demoFailedRecords: later.sent < earlier.sent ? null : Math.max(0, later.failed - earlier.failed),
  };
}

/**
 * The total is counted by client id, which cannot distinguish the equal records of two services. Their own counts can, so
 * they narrow it. The total also has the records of unknown clients, which belong to no service.
 */
function narrowTotal(harm: HarmCounts, measure: 'lost' | 'duplicated'): Interval {
  const total = harm[measure];
  if (harm.services === undefined) return total;
  const ofServices = sumIntervals(harm.services.map((each) => each[measure]));
  const ofClients = sumIntervals(harm.clients.map((each) => each[measure]));
  const least = Math.max(total.least, ofServices.least);
  if (total.most === null || ofServices.most === null || ofClients.most === null) return atLeastOf(least, total.most);
  return atLeastOf(least, Math.min(total.most, ofServices.most + Math.max(0, total.most - ofClients.most)));
}

const atLeastOf = (least: number, most: number | null): Interval =>
  between(least, most === null ? null : Math.max(least, most));

function gatherWriters(
  scope: ScopeWithPaths,
  { state, reads }: ResultSources,
  costs: ProducerCosts,
  harms: HarmCounts['clients'],
  nameOf: (writer: WriterName) => string,
): WriterEvidence[] {
  const { episode, paths } = scope;
  const writers = new Map<string, WriterEvidence>();
  /** Returns null for a client of Highwater or of an experiment, which can have the same id as one of the user's. */
  const writerOf = (client: Omit<WritePath, 'partition'>): WriterEvidence | null => {
    if (isExperimentTopic(state.facts, client.topic) || isHighwaterClientId(client.clientId)) return null;
    const subject = { kind: isDemoProducer(state.facts, client) ? 'demo' : 'producer', name: nameOf(client) } as const;
    const key = `${subject.kind} ${subject.name}`;
    const writer = writers.get(key) ?? createWriter(subject);
    writers.set(key, writer);
    return writer;
  };

  const offline = new Set(episode.outages.filter(({ toMs }) => toMs === null).map(({ partition }) => partition));
  for (const instance of costs.instances) {
    const { clientId, topic, exitedMs } = instance;
    const used = instance.partitions.map((partition) => ({ clientId, topic, partition }));
    const hadExited = (exitedMs ?? Infinity) < scope.fromMs;
    const writer = !hadExited && paths.affectsInstance(instance) ? writerOf(instance) : null;
    if (writer === null) continue;
    writer.instances.push(instance);
    writer.acks.push(...instance.acks);
    const hidesWaits = (path: WritePath): boolean =>
      offline.has(partitionName(topic, path.partition)) || paths.hasSlowLink(path);
    writer.isHidden ||= instance.lastSeenMs >= scope.fromMs - recentMs && used.some(hidesWaits);
  }
  for (const each of selectGaps(scope, costs.gaps)) writerOf(each)?.gaps.push(each);
  const { visits = [] } = costs;
  for (const each of visits) if (paths.hasMoved(each)) writerOf(each)?.visits.push(each);
  for (const writer of writers.values()) {
    writer.leaderWaits = findLeaderWaits(writer, episode, visits);
    const names = new Set(writer.instances.map(nameWriter));
    const groupIds = (state.facts.services ?? []).flatMap((each) => (names.has(each.name) ? each.groupIds : []));
    writer.inputs = groupIds.flatMap((groupId) => reads.listServed(groupId));
  }
  for (const each of costs.rejections) if (paths.affectsWrites(each)) writerOf(each)?.rejections.push(each);
  for (const each of harms) writerOf(each)?.harms.push(each);
  for (const { subject, clientId } of listBlockedWriters(episode, state.facts)) {
    const writer = writers.get(`${subject.kind} ${nameOf({ clientId, service: subject.name })}`);
    if (writer !== undefined && writer.instances.length > 0) writer.isBlocked = true;
  }
  return [...writers.values()];
}

function createWriter(subject: ClientSubject): WriterEvidence {
  const observations = { instances: [], acks: [], gaps: [], visits: [], leaderWaits: [], rejections: [], harms: [] };
  return { subject, ...observations, inputs: [], isBlocked: false, isHidden: false };
}

/** A gap that begins after the episode still belongs to it if the producer had to find a new leader. */
function selectGaps({ episode, paths, toMs, nextMs }: ScopeWithPaths, gaps: readonly WriteGap[]): readonly WriteGap[] {
  const moved = new Set(episode.elections.map(({ of }) => of));
  return gaps.filter((each) => {
    const { gap, topic, partition } = each;
    if (gap.obstacle === null) return gap.fromMs <= toMs && paths.mayHideObstacle(each);
    const followsMove = gap.toMs <= nextMs && moved.has(partitionName(topic, partition));
    return gap.obstacle.atMs <= nextMs && (gap.fromMs <= toMs || followsMove) && paths.affectsWrites(each);
  });
}

function gatherReaders(scope: ScopeWithPaths, { reads: allReads }: ResultSources): ReaderEvidence[] {
  const { episode, before, after, paths } = scope;
  const activeIds = new Set(after.groups.filter(({ members }) => members.length > 0).map(({ groupId }) => groupId));
  const isPlanned = episode.failures.every(({ kind }) => kind === 'stopped');
  const failed = new Set([
    ...episode.outages.map(({ partition }) => partition),
    ...(isPlanned ? [] : episode.elections.map(({ of }) => of)),
  ]);
  const outagesByPartition = Map.groupBy(episode.outages, ({ partition }) => partition);
  const untilMs = Math.min(scope.toMs + aftermathMs, scope.nextMs);
  return before.groups.flatMap((group) => {
    const { groupId, members, partitions } = group;
    if (members.length === 0 || isExperimentGroup(before.facts, groupId) || !paths.affectsGroup(group)) return [];
    // A failed follower holds back the high watermark until it has returned or left the ISR.
    const mayHaveWaited =
      (!isPlanned && episode.isrShrinks > 0) ||
      allReads.wasHeldBack(groupId, { fromMs: scope.fromMs, toMs: untilMs }) ||
      partitions.some((each) => failed.has(partitionName(each.topic, each.partition)) || paths.hasSlowLink(each));
    const reads = allReads.find(groupId, scope.fromMs, untilMs, scope.nextMs);
    const wasHarmed =
      reads !== null && (reads.repeats.length > 0 || reads.waits.some((each) => each.toMs - each.fromMs >= stallMsMin));
    // A group that left without a wait of its own is affected only by the part of the episode in which it had members.
    const leftMs = wasHarmed || activeIds.has(groupId) ? null : allReads.findPresentMs(groupId);
    const wasExposed = mayHaveWaited && (leftMs ?? Infinity) - scope.fromMs >= stallMsMin;
    if (!wasHarmed && !wasExposed) return [];
    const all = partitions.flatMap((each) => outagesByPartition.get(partitionName(each.topic, each.partition)) ?? []);
    const outages = leftMs === null ? all : clipPeriods(all, { fromMs: scope.fromMs, toMs: leftMs });
    const [owner, other] = listGroupServices(groupId, after.facts.services);
    return {
      subject: { kind: 'group', name: groupId, ...(owner && !other && { service: owner.name }) },
      reads,
      outages:
        reads?.isIncomplete === false ? outages.flatMap((each) => allReads.excludeReads(groupId, each) ?? []) : [],
      mayMissResponses: paths.mayWithholdRecords(group),
      isBlocked: outages.some(({ toMs }) => toMs === null),
    };
  });
}
