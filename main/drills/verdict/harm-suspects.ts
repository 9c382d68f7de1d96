// Decides which failures a result may name beside each harm. Where several independent failures overlap, the state of the
// cluster does not show which of them the harm needed, so the result names none of them.

import type { ClientOutage, LostRecord, SuspectedFailures } from '../../contract/drill-views.ts';
import type { EpisodeFailure } from '../../contract/episode-views.ts';
import { formatMeasureKey } from '../../contract/measures.ts';
import { offsetsTopic } from '../../core/partitions/internal-topics.ts';
import { announcedPauseMsMin, pauseMsMin } from '../../core/clients/pauses.ts';
import { findCauses } from '../../results/episodes/episode-words.ts';
import { subtractPeriods } from '../../results/episodes/periods.ts';
import { findShorterPause, formatShorterPauseKey } from '../../results/timeline/client-gaps.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import type { PacedProducer } from '../clients/paced-producer.ts';
import { lengthOf, overlapOf } from '../clients/pause-meter.ts';
import type { Findings } from './findings.ts';
import { burstMeasures, divideHarm, isTracedToFailures } from './harm-bursts.ts';
import {
  findCoordinatorPartition,
  lacksReplicas,
  listStaleAddresses,
  listStates,
  type StatePeriod,
} from './partition-states.ts';
import {
  findLongestGap,
  findLongestOutage,
  sumWithin,
  toMonotonic,
  wholePauseShareMin,
  type Pause,
} from './pause-causes.ts';
import { listPerformedChanges } from './performed-changes.ts';
import {
  findStepOf,
  isSilence,
  limitsBandwidth,
  listPartitionSuspects,
  listPauseSuspects,
  listStrongFailures,
} from './suspected-failures.ts';

type Entry = readonly [key: string, suspects: SuspectedFailures];

/** Counts the steps behind some failures. A limit on bandwidth is the setting in which the others happen. */
function countSteps(failures: readonly EpisodeFailure[], findings: Findings): number {
  const causes = findCauses(failures).filter((failure) => !limitsBandwidth(failure));
  return new Set(causes.map((failure) => findStepOf(failure, findings))).size;
}

function conclude(failures: readonly EpisodeFailure[], stepsMax: number, findings: Findings): SuspectedFailures {
  const count = countSteps(failures, findings);
  const blame = count > stepsMax ? 'none' : count > 1 ? 'together' : 'one';
  return { atMs: failures.map(({ atMs }) => atMs), blame };
}

/**
 * Whether a higher minimum ISR or fewer replicas than at the start may have let a single failure halt a partition. A
 * sentence counts the partitions that paused together, so this covers the other paused ones of the topic too.
 */
function wasWeakened(partition: string, pause: Pause, findings: Findings): boolean {
  const countSpares = ({ state }: StatePeriod): number => state.replicas.length - (state.inSyncMin ?? 1);
  const topicOf = (name: string): string => name.slice(0, name.lastIndexOf('-'));
  const others = findings.gaps.filter(
    (gap) => topicOf(gap.partition) === topicOf(partition) && overlapOf(gap, pause) > 0,
  );
  return [...new Set([partition, ...others.map((gap) => gap.partition)])].some((name) => {
    const [first = 0] = listStates(name, { fromMs: 0, toMs: pause.toMs }, findings).map(countSpares);
    return listStates(name, pause, findings).some((each) => countSpares(each) < first);
  });
}

/**
 * Two failures are one cause if together they left too few voters or in-sync replicas for most of a pause. `elsewhere`
 * has the periods in which the client addressed a former leader, so that the ISR did not affect it.
 */
function concludePause(
  failures: readonly EpisodeFailure[],
  partition: string,
  pause: Pause,
  findings: Findings,
  elsewhere: readonly Pause[] = [],
): SuspectedFailures {
  const { episodes } = findings;
  const outages = episodes.flatMap((episode) => episode.outages).filter((outage) => outage.partition === partition);
  const shortfalls = [
    episodes.flatMap(({ quorumLosses }) => quorumLosses ?? []),
    outages.flatMap(({ waits }) => waits),
    listStates(partition, pause, findings)
      .filter(({ state }) => lacksReplicas(state))
      .flatMap((period) => subtractPeriods(period, [...elsewhere, ...outages])),
  ];
  const majorMs = lengthOf(pause) * wholePauseShareMin;
  const isJoint =
    shortfalls.some((periods) => sumWithin(periods, pause) >= majorMs) && !wasWeakened(partition, pause, findings);
  // A failure near the end of a pause did not cause it.
  const lateMs = Math.max(pause.fromMs + majorMs, pause.toMs - announcedPauseMsMin);
  // Neither did a failure that came when a shortfall had already lasted for most of the pause.
  const isAfterShortfall = (atMs: number): boolean =>
    shortfalls.some((periods) => sumWithin(periods, { fromMs: pause.fromMs, toMs: atMs }) >= majorMs);
  return conclude(
    failures.filter(({ atMs }) => atMs <= lateMs && !isAfterShortfall(atMs)),
    isJoint ? 2 : 1,
    findings,
  );
}

/** A leader that is frozen or cut off loses what it acknowledges with acks=1. Any other loss can take several failures. */
function concludeLoss({ plan }: PacedProducer, findings: Findings): SuspectedFailures {
  const strong = listStrongFailures(findings);
  const lost = findings.lostRecords.filter(({ producer }) => producer === plan.name);
  const partitions = new Set(lost.map(({ topic, partition }) => `${topic}-${partition}`));
  const isOfLeader = ({ atMs, brokerId }: EpisodeFailure): boolean =>
    [...partitions].some(
      (name) => listStates(name, { fromMs: atMs - 1, toMs: atMs }, findings)[0]?.state.leader === brokerId,
    );
  const covers = ({ atMs, repairedAtMs }: EpisodeFailure, { acknowledgedAtMs }: LostRecord): boolean =>
    acknowledgedAtMs >= atMs - pauseMsMin && acknowledgedAtMs <= (repairedAtMs ?? Infinity) + announcedPauseMsMin;
  const silent = strong.filter(
    (each) => isSilence(each) && isOfLeader(each) && lost.some((record) => covers(each, record)),
  );
  const isExplained = plan.settings.acks === 1 && lost.every((record) => silent.some((each) => covers(each, record)));
  return isExplained ? conclude(silent, 1, findings) : conclude(strong, Infinity, findings);
}

function listProducerSuspects(producer: PacedProducer, findings: Findings): readonly Entry[] {
  const { name, settings } = producer.plan;
  const forPause = (key: string, gap: ClientOutage | undefined): readonly Entry[] => {
    if (gap === undefined) return [];
    const failures = listPauseSuspects(gap, settings.acks === 'all', findings);
    return [[key, concludePause(failures, gap.partition, gap, findings, listStaleAddresses(gap, findings))]];
  };
  const hasLost = findings.lostRecords.some((record) => record.producer === name);
  const tracedMeasures = burstMeasures.filter(
    (measure) => measure !== 'lost' && isTracedToFailures(divideHarm(measure, producer, findings)),
  );
  const ofRun = conclude(listStrongFailures(findings), 1, findings);
  return [
    ...forPause(formatMeasureKey('writesUnavailableMs', name), findLongestGap(findings, name, 'writes')),
    ...forPause(formatShorterPauseKey(name), findShorterPause(name, findings.gaps)),
    ...(hasLost ? [[formatMeasureKey('lost', name), concludeLoss(producer, findings)] as const] : []),
    ...(ofRun.blame === 'one' ? tracedMeasures : []).map((measure): Entry => [formatMeasureKey(measure, name), ofRun]),
  ];
}

function listGroupSuspects(
  { plan: { name }, observations }: ConsumerGroupWorkload,
  pauseAfterStartUp: ClientOutage | undefined,
  findings: Findings,
): readonly Entry[] {
  const { originMs, prefix, measures } = findings;
  const forPause = (key: string, gap: ClientOutage | undefined): readonly Entry[] => {
    if (gap === undefined) return [];
    const reason = observations.findStallReason(Number(gap.partition.split('-').at(-1)), toMonotonic(gap, findings));
    // No broker can serve a partition that has no owner, or whose owner does not read.
    const failures = reason === 'unowned' || reason === 'hung' ? [] : listPauseSuspects(gap, true, findings);
    // Unless a consumer was seen to wait for replication, it may still have been fetching from the former leader.
    const elsewhere = reason === 'replication' ? [] : listStaleAddresses(gap, findings);
    return [[key, concludePause(failures, gap.partition, gap, findings, elsewhere)]];
  };
  const entries = [
    ...forPause(formatMeasureKey('readsUnavailableMs', name), findLongestGap(findings, name, 'reads')),
    ...forPause(formatShorterPauseKey(name, 'reads'), pauseAfterStartUp),
  ];
  // A follower's ordinary wait for its next fetch can delay a record by half a second.
  const delayKey = formatMeasureKey('readDelayMs', name);
  if ((measures[delayKey] ?? 0) < announcedPauseMsMin) entries.push([delayKey, conclude([], 1, findings)]);
  const [wait] = observations.coordinatorWaits.toSorted((one, other) => lengthOf(other) - lengthOf(one));
  const partition = findCoordinatorPartition(offsetsTopic, prefix + name, findings);
  if (wait === undefined || partition === null) return entries;
  const pause = { fromMs: wait.fromMs - originMs, toMs: wait.toMs - originMs };
  const failures = listPartitionSuspects(partition, pause, true, findings);
  return [
    ...entries,
    [formatMeasureKey('commitsUnavailableMs', name), concludePause(failures, partition, pause, findings)],
  ];
}

function listOfflineSuspects(findings: Findings): readonly Entry[] {
  const outage = findLongestOutage(findings.episodes);
  if (outage === undefined) return [];
  const pause = { fromMs: outage.fromMs, toMs: outage.toMs ?? findings.samples.at(-1)?.atMs ?? outage.fromMs };
  const failures = listPartitionSuspects(outage.partition, pause, false, findings);
  return [['offlineMs', concludePause(failures, outage.partition, pause, findings)]];
}

export function listSuspectsByHarm(
  pausesAfterStartUp: readonly ClientOutage[],
  findings: Findings,
): Readonly<Record<string, SuspectedFailures>> {
  const { producers, groups } = findings.clients;
  const findLaterPause = (name: string) => pausesAfterStartUp.find(({ client }) => client === name);
  return Object.fromEntries([
    // No observation links the remaining harms to a failure, so they name one only if no other step could explain them.
    ['*', conclude(listStrongFailures(findings), listPerformedChanges(findings).length > 0 ? 0 : 1, findings)],
    ...listOfflineSuspects(findings),
    ...[...producers.values()].flatMap((producer) => listProducerSuspects(producer, findings)),
    ...[...groups].flatMap(([name, group]) => listGroupSuspects(group, findLaterPause(name), findings)),
  ]);
}
