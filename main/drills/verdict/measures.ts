// Computes the measures of a drill run. A plain name such as `lost` covers all clients, while `lost.checkout` covers
// only the client named checkout. All names are listed in contract/measures.ts.

import type { GroupVerdict, ProducerVerdict, ClientOutage } from '../../contract/drill-views.ts';
import type { ElectionRecord, Episode } from '../../contract/episode-views.ts';
import type { IncidentReport } from '../../contract/incident-views.ts';
import { measureTable, type MeasureName, parseMeasureKey } from '../../contract/measures.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import type { PacedProducer, SentRecord } from '../clients/paced-producer.ts';
import type { FinalLog, HistoryEventOfType } from '../guarantees/history.ts';
import { findLongestPauseMs } from '../../results/episodes/episodes.ts';
import { durationOf, largestOf, mergePeriods } from '../../results/episodes/periods.ts';
import { hasInput } from '../program-under-test/program-plan.ts';
import { summarizeLinkLoads } from '../../results/timeline/link-load.ts';
import { listAddedBrokers, type AddedBroker } from './added-brokers.ts';
import { countSkippedRecords, type UnverifiedRecords } from './deleted-records.ts';
import { hasUnreadDeletion } from './deleted-topics.ts';
import type { DrillVerdictInput } from './evidence.ts';
import { countKeyOrderViolations } from './key-order.ts';

/** Measure values by name. Null means not measured. */
export type DrillMeasures = Readonly<Record<string, number | null>>;
/** Values of known measures, without a client's name. */
type MeasureValues = Readonly<Partial<Record<MeasureName, number | null>>>;

const logDerivedMeasures: ReadonlySet<string> = new Set<MeasureName>([
  'lost',
  'duplicated',
  'reordered',
  'failedButWritten',
  'violations',
]);

/**
 * Returns a copy in which every measure listed in `logDerivedMeasures` is null (unknown). Use it when the partitions
 * could not be read back after the run.
 */
export function withoutPartitionLogMeasures(measures: DrillMeasures): DrillMeasures {
  return Object.fromEntries(
    Object.entries(measures).map(([name, value]) => [
      name,
      logDerivedMeasures.has(parseMeasureKey(name).name) ? null : value,
    ]),
  );
}

/**
 * Computes the measures of each client, and the totals over all clients. `brokenMs` is the time of the first fault.
 *
 * A check such as `lost: 0` must not pass on missing data. A summed total is therefore omitted if it is 0 and any
 * client's value is unknown.
 */
export function computeClientMeasures(
  producers: readonly ProducerVerdict[],
  groups: readonly GroupVerdict[],
  evidence: DrillVerdictInput,
  {
    brokenMs,
    episodes,
    unverified,
    gaps = [],
  }: {
    readonly gaps?: readonly ClientOutage[];
    readonly brokenMs: number;
    readonly episodes: readonly Episode[];
    readonly unverified?: ReadonlyMap<string, UnverifiedRecords>;
  },
): DrillMeasures {
  const { clients, originMs } = evidence;
  const measures: Record<string, number | null> = {};
  const unknownSums = new Set<string>();
  const add = (client: string, values: MeasureValues): void => {
    for (const [name, value] of Object.entries(values)) {
      const isLargest = measureTable.get(name)?.aggregation === 'max';
      measures[`${name}.${client}`] = value;
      if (value === null && !isLargest) unknownSums.add(name);
      if (value === null) continue;
      const before = measures[name] ?? 0;
      measures[name] = isLargest ? Math.max(before, value) : before + value;
    }
  };
  for (const each of producers)
    add(
      each.producer,
      producerMeasures(each, clients.producers.get(each.producer), unverified?.get(each.producer), gaps),
    );
  for (const [name, { plan }] of evidence.deletedWrites === undefined ? [] : clients.producers) {
    const count = evidence.deletedWrites?.filter(({ producer }) => producer === name).length ?? 0;
    add(name, { deleted: hasUnreadDeletion(evidence, evidence.prefix + plan.topic) ? null : count });
  }
  for (const { producer } of producers) {
    if (evidence.plan.steps.some(({ action }) => action.kind === 'crashProducer'))
      add(producer, { abandoned: clients.producers.get(producer)?.abandoned ?? null });
  }
  for (const each of groups) add(each.group, groupMeasures(each, clients.groups.get(each.group), evidence, brokenMs));
  for (const [name, program] of clients.programs) {
    const { standstills, verifier } = program;
    if (verifier) add(name, { verifyFailures: verifier.failures });
    if (program.ignoresIds) {
      add(name, { standstills: hasInput(program.plan) ? standstills : null, exits: program.instances.ended });
      continue;
    }
    const { records, lost, twice, waiting, outOfOrder } = program.counts();
    // If the program received no records or has not processed all of them, finding no lost or duplicated records proves
    // nothing. In that case, report a count of 0 as unknown.
    const isUnknown = records === 0 || waiting > 0;
    const countOrUnknown = (fates: readonly unknown[]): number | null =>
      isUnknown && fates.length === 0 ? null : fates.length;
    const earlyCommits = program.baseline?.earlyCommits.length ?? null;
    const handled = records - lost.length - waiting;
    add(name, {
      handled,
      recordsLost: countOrUnknown(lost),
      recordsTwice: countOrUnknown(twice),
      resultsUnavailableMs: program.baseline === null ? null : (findLongestPauseMs(episodes, 'results', name) ?? 0),
      standstills,
      earlyCommits,
      recordsReplayed: program.canSeeReplays ? program.ledger.countReplayed() : null,
      abortedHandled: program.abortedHandled,
      exits: program.instances.ended,
    });
    // The order of results outside Kafka is unknown. Beside producers, the total stays theirs, as older drills expect.
    const reordered = program.plan.outputs.length === 0 || (isUnknown && outOfOrder === 0) ? null : outOfOrder;
    if (producers.length === 0) add(name, { reordered });
    else measures[`reordered.${name}`] = reordered;
  }
  for (const [name, registrar] of clients.registrars) {
    add(name, {
      registered: registrar.acknowledged.length,
      schemasLost: registrar.lost?.length ?? null,
      registryUnavailableMs: Math.round(registrar.longestWaitMs(originMs + brokenMs)),
    });
  }
  for (const [name, { count, reprocessedCount: workedAgain, fenced }] of clients.copiers) {
    const { copies = null, lost: copiesLost = null, duplicated: copiesDuplicated = null } = count ?? {};
    const copiesUnavailableMs = findLongestPauseMs(episodes, 'results', name) ?? 0;
    add(name, { copies, copiesLost, copiesDuplicated, copiesUnavailableMs, workedAgain, fenced });
  }
  return Object.fromEntries(Object.entries(measures).filter(([name, sum]) => !unknownSums.has(name) || sum !== 0));
}

function producerMeasures(
  verdict: ProducerVerdict,
  producer: PacedProducer | undefined,
  unverified: UnverifiedRecords | undefined,
  gaps: readonly ClientOutage[],
): MeasureValues {
  const { sent, acknowledged, failed, reordered } = verdict;
  const countOrUnknown = (name: keyof UnverifiedRecords): number | null =>
    verdict[name] === 0 && (unverified?.[name].size ?? 0) > 0 ? null : verdict[name];
  let refusedAttempts = 0;
  for (const count of producer?.sendErrorCounts.values() ?? []) refusedAttempts += count;
  return {
    sent,
    acknowledged,
    failed,
    unsent: producer?.unsent ?? null,
    failedButWritten: countOrUnknown('failedButWritten'),
    lost: countOrUnknown('lost'),
    duplicated: countOrUnknown('duplicated'),
    reordered,
    refusedAttempts,
    writesUnavailableMs: findLongestWriteOutageMs(verdict.producer, gaps),
    latencyP99Ms: verdict.latencyP99Ms,
    hottestPartitionShare: hottestShare(producer?.sentRecords ?? []),
  };
}

/** An expectation covers a pause together with the slow writes around it, because a record can wait through both. */
function findLongestWriteOutageMs(producer: string, gaps: readonly ClientOutage[]): number {
  const own = gaps.filter(({ client, kind }) => client === producer && kind === 'writes');
  const outages = [...Map.groupBy(own, ({ partition }) => partition).values()].flatMap(mergePeriods);
  return largestOf(outages.map((outage) => durationOf(outage, outage.fromMs))) ?? 0;
}

/** Returns the fraction of records sent to the busiest partition. */
function hottestShare(sentRecords: readonly SentRecord[]): number | null {
  const counts = new Map<number, number>();
  for (const { partition } of sentRecords) counts.set(partition, (counts.get(partition) ?? 0) + 1);
  return sentRecords.length === 0 ? null : Math.max(...counts.values()) / sentRecords.length;
}

function groupMeasures(
  verdict: GroupVerdict,
  group: ConsumerGroupWorkload | undefined,
  evidence: DrillVerdictInput,
  brokenMs: number,
): MeasureValues {
  const { clients, logs, prefix } = evidence;
  const { consumed, deliveredAgain, rebalances, partitionsMoved, maxLag, drainMs, unownedMs } = verdict;
  const seen = { consumed, deliveredAgain, rebalances, partitionsMoved, maxLag, drainMs, unownedMs };
  const readsUnavailableMs = verdict.unavailableMs;
  if (group === undefined) return { ...seen, readsUnavailableMs };
  const topicLogs = logs.filter(({ topic }) => topic === prefix + group.plan.topic);
  const reads = clients.history
    .filter((event) => event.type === 'read')
    .filter((event) => event.group === verdict.groupId);
  const isRead = logs.length > 0 && !hasUnreadDeletion(evidence, prefix + group.plan.topic);
  return {
    ...seen,
    readsUnavailableMs,
    skipped: isRead ? sumIfKnown(topicLogs.map((log) => countSkippedRecords(group, log, evidence))) : null,
    abortedRead: isRead ? countAbortedReads(group, topicLogs, evidence) : null,
    overtaken: countKeyOrderViolations(reads, clients.producers),
    commitsUnavailableMs: Math.round(
      largestOf(group.observations.coordinatorWaits.map(({ fromMs, toMs }) => toMs - fromMs)) ?? 0,
    ),
    readDelayMs: findLongestReadDelayMs(reads, clients.producers, evidence.originMs + brokenMs),
    crashes: group.crashes,
    unownedTotalMs: Math.round(group.unownedTotalMs),
    partitionsUnowned: group.partitionsUnowned,
  };
}

/** Returns null if the topic was recreated, because the offsets that the group read then belong to two logs. */
function countAbortedReads(
  group: ConsumerGroupWorkload,
  logs: readonly FinalLog[],
  { recreations = [], prefix }: DrillVerdictInput,
): number | null {
  const { length: count } = logs.flatMap(({ partition, abortedOffsets = [] }) =>
    abortedOffsets.filter((offset) => group.hasProcessed(partition, offset)),
  );
  return count > 0 && recreations.some(({ topic }) => topic === prefix + group.plan.topic) ? null : count;
}

/** Returns null if the group read no record that was acknowledged after `sinceMs`. */
function findLongestReadDelayMs(
  reads: readonly HistoryEventOfType<'read'>[],
  producers: ReadonlyMap<string, PacedProducer>,
  sinceMs: number,
): number | null {
  const seen = new Set<SentRecord>();
  let longestMs: number | null = null;
  for (const { records, atMs } of reads) {
    for (const { producer, number } of records) {
      const sent = producers.get(producer)?.sentRecords[number];
      if (sent?.outcome !== 'acknowledged' || sent.endMs === null || sent.endMs < sinceMs || seen.has(sent)) continue;
      seen.add(sent);
      longestMs = Math.max(longestMs ?? 0, Math.round(atMs - sent.endMs));
    }
  }
  return longestMs;
}

export function computeClusterMeasures(episodes: readonly Episode[], evidence: DrillVerdictInput): DrillMeasures {
  const { plan, samples, isJournalComplete = true } = evidence;
  const endMs = samples.at(-1)?.atMs ?? 0;
  const elections = episodes.flatMap((each) => each.elections);
  const partitions = elections.filter((each) => each.of !== 'quorum');
  const quorum = elections.filter((each) => each.of === 'quorum');
  const longest = (list: readonly ElectionRecord[], value: (each: ElectionRecord) => number | null) =>
    largestOf(list.flatMap((each) => value(each) ?? []));
  const timed = (partitions.length > 0 ? partitions : quorum).filter(({ faultAtMs }) => faultAtMs !== null);
  const waitTotalsMs = episodes
    .flatMap(({ outages }) => outages)
    .map(({ waits }) => waits.reduce((total, wait) => total + durationOf(wait, endMs), 0));
  const offlineMs = plan.topics.length === 0 ? [] : episodes.map((each) => each.offlineMs);
  const shrunk = episodes.filter(({ isrShrinks }) => isrShrinks > 0);
  const fromJournal: MeasureValues = {
    elections: partitions.length,
    uncleanElections: sumIfKnown(episodes.map((each) => each.uncleanElections)),
    controllerElections: quorum.length,
    electionMs: largestIfKnown(timed.map((each) => each.totalMs)),
    detectionMs: longest(timed, (each) => each.detectionMs),
    voteMs: longest(quorum, (each) => each.voteMs),
    metadataMs: longest(partitions.length > 0 ? partitions : quorum, (each) => each.metadataMs),
    discoveryMs: longest(partitions, (each) => each.discoveryMs),
    isrShrinks: sumIfKnown(episodes.map((each) => each.isrShrinks)),
    isrRecoveryMs: largestIfKnown(shrunk.map((each) => each.isrRecoveryMs)),
    offlineMs: largestIfKnown([0, ...offlineMs]),
    repairWaitMs: largestOf(waitTotalsMs) ?? 0,
    truncatedRecords: sumIfKnown(episodes.map((each) => each.truncatedRecords)),
  };
  return {
    ...(isJournalComplete ? fromJournal : Object.fromEntries(Object.keys(fromJournal).map((name) => [name, null]))),
    ...summarizeLinkLoads(samples),
    ...measureAddedBrokers(listAddedBrokers(evidence)),
  };
}

function measureAddedBrokers(added: readonly AddedBroker[]): MeasureValues {
  if (added.length === 0) return {};
  return {
    addedBrokerReplicas: sumIfKnown(added.map(({ held }) => held.length)),
    addedBrokerLeaders: sumIfKnown(added.map(({ leaders }) => leaders)),
  };
}

/** Returns no measure unless the active controller failed and was replaced. */
export function measurePauseWithoutController(
  elections: readonly Pick<ElectionRecord, 'of' | 'faultAtMs' | 'decidedAtMs'>[],
  gaps: readonly ClientOutage[],
): MeasureValues {
  const pauses = gaps.filter(({ kind, isSlow }) => kind === 'writes' && isSlow !== true);
  const overlapsMs = elections.flatMap(({ of, faultAtMs, decidedAtMs }) => {
    if (of !== 'quorum' || faultAtMs === null) return [];
    return [0, ...pauses.map(({ fromMs, toMs }) => Math.min(toMs, decidedAtMs) - Math.max(fromMs, faultAtMs))];
  });
  const longestMs = largestOf(overlapsMs);
  return longestMs === null ? {} : { pauseWithoutControllerMs: Math.round(longestMs) };
}

function sumIfKnown(values: readonly (number | null)[]): number | null {
  return values.reduce((total, value) => (total === null || value === null ? null : total + value), 0);
}

/** Returns the largest value, or null if any is unknown. The unknown value might be the one that exceeds a limit. */
function largestIfKnown(values: readonly (number | null)[]): number | null {
  return values.includes(null) ? null : largestOf(values.filter((value) => value !== null));
}

/**
 * Returns four durations, each measured from the fault: until the clients were affected, until the user noticed, until
 * the user diagnosed the cause, and until the clients recovered. A duration is null if its event never happened or the
 * fault was never injected.
 */
export function computeIncidentMeasures({ brokeAtMs, feltAtMs, wellAtMs, onCall }: IncidentReport): MeasureValues {
  const since = (atMs: number | null | undefined) =>
    atMs === null || atMs === undefined || brokeAtMs === null ? null : Math.max(0, atMs - brokeAtMs);
  return {
    feltMs: since(feltAtMs),
    noticeMs: since(onCall?.noticedAtMs),
    diagnosisMs: since(onCall?.diagnosedAtMs),
    repairMs: since(wellAtMs),
  };
}
