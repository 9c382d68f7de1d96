// Computes the metrics of a drill run. A plain name such as `lost` covers all clients, while `lost.checkout` covers
// only the client named checkout. All names are listed in measures.ts.

import type { ElectionRecord, GroupVerdict, ProducerVerdict } from '../../../contract/drill-views.ts';
import type { IncidentReport } from '../../../contract/incident-views.ts';
import type { ConsumerGroupWorkload } from '../../clients/group-load.ts';
import type { PacedProducer, SentRecord } from '../../clients/paced-producer.ts';
import type { HistoryEvent } from '../../delivery-checks/history.ts';
import { summarizeLinkLoads } from '../../timeline/link-load.ts';
import { computeIsrMetrics, type ElectionTimingInput } from './elections.ts';
import type { DrillVerdictInput } from './evidence.ts';
import { countKeyOrderViolations } from './key-order.ts';

/** Metric values by name. Null means not measured. */
export type DrillMetrics = Readonly<Record<string, number | null>>;

/** These metrics are aggregated across clients by taking the maximum. All others are summed. */
const maxAggregatedMeasures: ReadonlySet<string> = new Set([
  'writesUnavailableMs',
  'latencyP99Ms',
  'hottestPartitionShare',
  'readsUnavailableMs',
  'registryUnavailableMs',
  'maxLag',
  'drainMs',
  'unownedMs',
]);

const logDerivedMeasures: ReadonlySet<string> = new Set([
  'lost',
  'duplicated',
  'reordered',
  'failedButWritten',
  'violations',
]);

/**
 * Returns a copy in which every metric listed in `logDerivedMeasures` is null (unknown). Use it when the partitions
 * could not be read back after the run.
 */
export function withoutPartitionLogMetrics(figures: DrillMetrics): DrillMetrics {
  return Object.fromEntries(
    Object.entries(figures).map(([name, value]) => [
      name,
      logDerivedMeasures.has(name.split('.', 1)[0] ?? '') ? null : value,
    ]),
  );
}

/**
 * Computes the metrics of each client, and the totals over all clients. `brokenMs` is the time of the first fault.
 *
 * A check such as `lost: 0` must not pass on missing data. A summed total is therefore omitted if it is 0 and any
 * client's value is unknown.
 */
export function computeClientMetrics(
  producers: readonly ProducerVerdict[],
  groups: readonly GroupVerdict[],
  evidence: DrillVerdictInput,
  brokenMs: number,
): DrillMetrics {
  const { clients, originMs } = evidence;
  const figures: Record<string, number | null> = {};
  const unknownSums = new Set<string>();
  const add = (client: string, clientMetrics: DrillMetrics): void => {
    for (const [name, value] of Object.entries(clientMetrics)) {
      figures[`${name}.${client}`] = value;
      if (value === null && !maxAggregatedMeasures.has(name)) unknownSums.add(name);
      if (value === null) continue;
      const before = figures[name] ?? 0;
      figures[name] = maxAggregatedMeasures.has(name) ? Math.max(before, value) : before + value;
    }
  };
  for (const each of producers) add(each.producer, producerMetrics(each, clients.producers.get(each.producer)));
  for (const each of groups) add(each.group, groupMetrics(each, clients.groups.get(each.group), evidence));
  for (const [name, program] of clients.programs) {
    const { records, lost, twice, waiting } = program.counts();
    const { standstills } = program;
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
      standstills,
      earlyCommits,
    });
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
    add(name, { copies, copiesLost, copiesDuplicated, workedAgain, fenced });
  }
  return Object.fromEntries(Object.entries(figures).filter(([name, sum]) => !unknownSums.has(name) || sum !== 0));
}

function producerMetrics(verdict: ProducerVerdict, producer: PacedProducer | undefined): DrillMetrics {
  const { sent, acknowledged, failed, failedButWritten, lost, duplicated, reordered } = verdict;
  let refusedAttempts = 0;
  for (const count of producer?.sendErrorCounts.values() ?? []) refusedAttempts += count;
  return {
    sent,
    acknowledged,
    failed,
    failedButWritten,
    lost,
    duplicated,
    reordered,
    refusedAttempts,
    writesUnavailableMs: verdict.unavailableMs,
    latencyP99Ms: verdict.latencyP99Ms,
    hottestPartitionShare: hottestShare(producer?.sentRecords ?? []),
  };
}

/** Returns the fraction of records sent to the busiest partition. */
function hottestShare(sentRecords: readonly SentRecord[]): number | null {
  const counts = new Map<number, number>();
  for (const { partition } of sentRecords) counts.set(partition, (counts.get(partition) ?? 0) + 1);
  return sentRecords.length === 0 ? null : Math.max(...counts.values()) / sentRecords.length;
}

function groupMetrics(
  verdict: GroupVerdict,
  group: ConsumerGroupWorkload | undefined,
  { clients, logs, prefix }: DrillVerdictInput,
): DrillMetrics {
  const { consumed, deliveredAgain, rebalances, partitionsMoved, maxLag, drainMs, unownedMs } = verdict;
  const seen = { consumed, deliveredAgain, rebalances, partitionsMoved, maxLag, drainMs, unownedMs };
  const readsUnavailableMs = verdict.unavailableMs;
  if (group === undefined) return { ...seen, readsUnavailableMs };
  const topicLogs = logs.filter(({ topic }) => topic === prefix + group.plan.topic);
  const reads = clients.history.filter((event) => event.type === 'read' && event.group === verdict.groupId);
  return {
    ...seen,
    readsUnavailableMs,
    skipped: logs.length === 0 ? null : topicLogs.reduce((sum, log) => sum + group.skippedIn(log), 0),
    overtaken: countKeyOrderViolations(reads as Extract<HistoryEvent, { type: 'read' }>[], clients.producers),
    crashes: group.crashes,
    unownedTotalMs: Math.round(group.unownedTotalMs),
    partitionsUnowned: group.partitionsUnowned,
  };
}

export function computeClusterMetrics(
  input: ElectionTimingInput,
  elections: readonly ElectionRecord[],
  { plan, prefix, events, samples }: DrillVerdictInput,
): DrillMetrics {
  const fullSize = new Map(plan.topics.map((topic) => [prefix + topic.name, topic.replicationFactor]));
  const isr = computeIsrMetrics(input, fullSize, samples.at(-1)?.atMs ?? 0);
  return {
    ...electionMetrics(elections),
    ...summarizeLinkLoads(samples),
    isrShrinks: isr.shrinks,
    isrRecoveryMs: isr.recoveryMs,
    offlineMs: isr.offlineMs,
    truncatedRecords: truncatedRecords(events, new Set(fullSize.keys())),
  };
}

function electionMetrics(elections: readonly ElectionRecord[]): DrillMetrics {
  const partitions = elections.filter((each) => each.of !== 'quorum');
  const quorum = elections.filter((each) => each.of === 'quorum');
  const maxOf = (list: readonly ElectionRecord[], value: (each: ElectionRecord) => number | null) => {
    const known = list.map(value).filter((each) => each !== null);
    return known.length === 0 ? null : Math.max(...known);
  };
  const timed = partitions.length > 0 ? partitions : quorum;
  return {
    elections: partitions.length,
    uncleanElections: partitions.filter((each) => each.isUnclean).length,
    controllerElections: quorum.length,
    electionMs: maxOf(timed, (each) => each.totalMs),
    detectionMs: maxOf(timed, (each) => each.detectionMs),
    voteMs: maxOf(quorum, (each) => each.voteMs),
    metadataMs: maxOf(timed, (each) => each.metadataMs),
    discoveryMs: maxOf(partitions, (each) => each.discoveryMs),
  };
}

function truncatedRecords(events: DrillVerdictInput['events'], topics: ReadonlySet<string>): number {
  let count = 0;
  for (const { entry } of events) {
    if (entry.kind === 'replica.truncated' && topics.has(entry.topic)) count += Math.max(0, entry.from - entry.to);
  }
  return count;
}

/**
 * Returns four durations, each measured from the fault: until the clients were affected, until the user noticed, until
 * the user diagnosed the cause, and until the clients recovered. A duration is null if its event never happened or the
 * fault was never injected.
 */
export function computeIncidentMetrics({ brokeAtMs, feltAtMs, wellAtMs, onCall }: IncidentReport): DrillMetrics {
  const since = (atMs: number | null | undefined) =>
    atMs === null || atMs === undefined || brokeAtMs === null ? null : Math.max(0, atMs - brokeAtMs);
  return {
    feltMs: since(feltAtMs),
    noticeMs: since(onCall?.noticedAtMs),
    diagnosisMs: since(onCall?.diagnosedAtMs),
    repairMs: since(wellAtMs),
  };
}
