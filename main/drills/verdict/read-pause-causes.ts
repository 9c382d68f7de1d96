// Explains why a drill's group was paused, fell behind or received its records late.

import type { ClientOutage } from '../../contract/drill-views.ts';
import type { PartitionView } from '../../contract/views.ts';
import { capitalize, formatDuration, formatPeriod, plural } from '../../core/text/format.ts';
import { announcedPauseMsMin, pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import { largestOf, mergePeriods, subtractPeriods } from '../../results/episodes/periods.ts';
import { formatMeasureValue } from '../../results/words/measure-words.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import { lengthOf } from '../clients/pause-meter.ts';
import { namingStep, withFacts, type CauseSentence } from './cause-sentence.ts';
import { explainStaticAbsence } from './deployment-causes.ts';
import type { Findings } from './findings.ts';
import { describeException } from './member-observations.ts';
import { findPartitionsAt, formatPartitionName, lacksReplicas, listStates } from './partition-states.ts';
import {
  explainOfflinePartition,
  explainPart,
  findLagRise,
  findLongestGap,
  findStatedPart,
  isLagOfPause,
  listInjectedErrors,
  measureReplication,
  orActiveFaults,
  shortageText,
  sumWithin,
  toMonotonic,
  wholePauseShareMin,
} from './pause-causes.ts';
import { isStartUpPause, wasForming } from './start-up.ts';
import { findOldLeader, listPauseSuspects } from './suspected-failures.ts';

const replicationClause =
  'consumers see a record only when every in-sync replica has it, even with acks=1, and a follower was behind';
const replicationCause = `${capitalize(replicationClause)}.`;

const hasEarlyAcknowledgements = (topic: string, { plan }: Findings): boolean =>
  plan.producers.some((each) => each.topic === topic && each.settings.acks === 1);

export const describePollTimeout = ({ settings }: ConsumerGroupWorkload['plan']): string =>
  `a consumer exceeded its max.poll.interval.ms of ${formatPeriod(settings.maxPollIntervalMs)}`;

export function describeOutOfRange({ plan }: ConsumerGroupWorkload, findings: Findings): string {
  const isInjected = listInjectedErrors(findings, 'OFFSET_OUT_OF_RANGE').length > 0;
  const reason = isInjected ? 'it got OFFSET_OUT_OF_RANGE' : 'its position was no longer in the log';
  return `${reason}, so it followed auto.offset.reset=${plan.offsetReset}`;
}

const describeHiddenRecords = (partition: string): string =>
  `the leader of ${partition} ${shortageText}, so consumers could not see its new records, even those with acks=1`;

/** Explains a pause in which acknowledged records stayed above the high watermark. */
function explainHeldBackRecords(gap: ClientOutage, findings: Findings): CauseSentence[] {
  const { shortageMs } = measureReplication(gap, findings);
  const shortage = withFacts(explainPart(describeHiddenRecords(gap.partition), shortageMs, gap), {
    mechanism: 'tooFewReplicas',
  });
  if (shortageMs >= lengthOf(gap) * wholePauseShareMin) return [shortage];
  return [explainPart(replicationClause, lengthOf(gap) - shortageMs, gap), shortage];
}

const hadMembers = ({ client, fromMs, toMs }: ClientOutage, { samples, stepsEndMs = Infinity }: Findings): boolean =>
  !samples.some(
    ({ atMs, groups }) => atMs >= fromMs && atMs <= Math.min(toMs, stepsEndMs) && groups[client]?.members === 0,
  );

/** Whether a new assignment ended a pause. */
function wasInRebalance({ client, toMs }: ClientOutage, { clients }: Findings): boolean {
  const assignments = clients.marks.filter((mark) => mark.kind === 'assigned' && mark.client.startsWith(`${client}-`));
  return assignments.some(({ atMs }) => Math.abs(atMs - toMs) < stallMsMin);
}

function explainMissingOwner(group: ConsumerGroupWorkload, gap: ClientOutage, findings: Findings): CauseSentence {
  const { plan, observations } = group;
  const period = toMonotonic(gap, findings);
  const partition = partitionIndexOf(gap);
  // A crash explains only the partitions that its member held.
  const releases = observations.releases.filter((each) => each.partition === partition && each.atMs <= period.toMs);
  const sessionMs =
    plan.protocol === 'classic'
      ? plan.settings.sessionTimeoutMs
      : findings.timeoutsMs?.['group.consumer.session.timeout.ms'];
  // The session of a member that crashed earlier had already ended.
  const crashes = observations.incidents.filter(
    ({ kind, atMs }) => kind === 'crash' && atMs + (sessionMs ?? 0) > period.fromMs,
  );
  const hasCrash = crashes.some(({ atMs }) => releases.some((release) => Math.abs(release.atMs - atMs) < pauseMsMin));
  if (hasCrash && sessionMs !== undefined)
    return namingStep(
      `A consumer crashed, and the group waits for its session timeout of ${formatPeriod(sessionMs)} before it reassigns the partitions.`,
    );
  const isAdded = findings.plan.topics.some(({ name, partitions }) => name === plan.topic && partition >= partitions);
  if (isAdded && releases.length === 0)
    return namingStep(`The group had not yet taken on the new partition ${gap.partition}.`);
  const hasMembers = hadMembers(gap, findings);
  if (hasMembers && wasForming(gap, group, findings))
    return `The group was still forming, and no consumer was assigned ${gap.partition}.`;
  const occasion = hasMembers && group.crashes === 0 && wasInRebalance(gap, findings) ? ' during a rebalance' : '';
  const unownedMs = observations.measureStallReasons(partition, period).get('unowned') ?? 0;
  // The reasons are sampled, so the share of a brief pause is too coarse to state.
  const partMs = lengthOf(gap) - unownedMs < announcedPauseMsMin ? lengthOf(gap) : unownedMs;
  return explainPart(`no consumer was assigned ${gap.partition}${occasion}`, partMs, gap);
}

/** A poll timeout explains the interval that the consumer exceeded, and the time until its partition has an owner again. */
function explainPollTimeout(
  { plan, observations }: ConsumerGroupWorkload,
  gap: ClientOutage,
  findings: Findings,
): string | false {
  const { originMs, clients } = findings;
  const period = toMonotonic(gap, findings);
  const assignedMs = clients.marks.findLast(
    ({ kind, client, atMs }) => kind === 'assigned' && client.startsWith(`${plan.name}-`) && atMs <= gap.fromMs,
  )?.atMs;
  const timeouts = observations.incidents.filter(
    ({ kind, atMs }) => kind === 'pollTimeout' && atMs > originMs + (assignedMs ?? 0) && atMs <= period.toMs,
  );
  const [first] = timeouts;
  if (first === undefined) return false;
  const intervals = mergePeriods(
    timeouts.map(({ atMs }) => ({ fromMs: atMs - plan.settings.maxPollIntervalMs, toMs: atMs })),
  );
  // A group that cannot reach its coordinator waits for another reason.
  const later = subtractPeriods({ ...period, fromMs: Math.max(period.fromMs, first.atMs) }, [
    ...intervals,
    ...observations.coordinatorWaits,
  ]);
  const explainedMs = later.reduce(
    (sum, part) => sum + (observations.measureStallReasons(partitionIndexOf(gap), part).get('unowned') ?? 0),
    sumWithin(intervals, period),
  );
  const event = `${capitalize(describePollTimeout(plan))}, and ${plan.instanceIdPrefix === undefined ? 'left the group' : 'gave up its partitions'}`;
  if (explainedMs >= lengthOf(gap) - announcedPauseMsMin) return `${event}.`;
  return explainedMs >= stallMsMin && `${event}, which explains ${formatDuration(explainedMs)} of the pause.`;
}

/** Returns null unless an exception left the group without a consumer during the pause. */
function explainLastFailure(
  group: ConsumerGroupWorkload,
  gap: ClientOutage,
  findings: Findings,
): CauseSentence[] | null {
  const { originMs, samples, stepsEndMs = Infinity } = findings;
  const failure = group.observations.failures.findLast(
    ({ wasLast, atMs }) => wasLast && atMs - originMs < Math.min(gap.toMs, stepsEndMs),
  );
  if (failure === undefined) return null;
  const failedMs = Math.floor(failure.atMs - originMs);
  const wasReplaced = samples.some(
    ({ atMs, groups }) => atMs > failedMs + 1 && atMs <= gap.fromMs && (groups[gap.client]?.members ?? 0) > 0,
  );
  if (wasReplaced) return null;
  const event = `its last consumer, ${failure.member.name}, ended with ${describeException(failure)}.`;
  if (failedMs - gap.fromMs < announcedPauseMsMin) return [capitalize(event)];
  const earlier = explainReadStall(group, findings, { ...gap, toMs: failedMs });
  return [...earlier, `After ${formatDuration(failedMs - gap.fromMs)}, ${event}`];
}

export function explainReadStall(
  group: ConsumerGroupWorkload,
  findings: Findings,
  gap = findLongestGap(findings, group.plan.name, 'reads'),
): CauseSentence[] {
  if (gap === undefined) return [];
  if (isStartUpPause(gap, group, findings))
    return ['The partitions changed owners while the group formed, which was no effect of a step.'];
  const absence = explainLastFailure(group, gap, findings) ?? explainStaticAbsence(group, gap, findings);
  if (absence !== null) return absence;
  const { plan, observations } = group;
  const period = toMonotonic(gap, findings);
  const partition = partitionIndexOf(gap);
  const reason = observations.findStallReason(partition, toMonotonic(findStatedPart(gap, findings), findings));
  const offline = explainOfflinePartition(gap, findings);
  const isHeldBack = reason === 'replication' && offline === false && hasEarlyAcknowledgements(plan.topic, findings);
  const hasFetchTimeout = observations.incidents.some(
    ({ kind, atMs }) => kind === 'fetchTimeout' && atMs >= period.fromMs && atMs <= period.toMs + 1,
  );
  const oldLeader = reason === 'fetch' ? findOldLeader(gap, findings) : null;
  return orActiveFaults(
    [
      offline,
      reason === 'transaction' &&
        'With read_committed, it cannot read past an open transaction until that is committed, aborted or reaches its transaction.timeout.ms.',
      ...(isHeldBack ? explainHeldBackRecords(gap, findings) : []),
      oldLeader !== null && !hasFetchTimeout && `The consumer kept fetching from the old leader, broker ${oldLeader}.`,
      reason === 'hung' && namingStep('A consumer stopped processing, but kept its partitions.'),
      reason === 'unowned' && explainMissingOwner(group, gap, findings),
      explainPollTimeout(group, findStatedPart(gap, findings), findings),
      hasFetchTimeout &&
        `A consumer waited for a silent broker until its request.timeout.ms of ${formatPeriod(plan.settings.requestTimeoutMs)} expired.`,
    ],
    gap,
    findings,
    listPauseSuspects(gap, true, findings),
  );
}

/** A broker counts as saturated once it uses this share of its bandwidth. */
const saturatedShare = 0.8;

const loadChanges: ReadonlySet<string> = new Set(['work', 'rate', 'startProducer', 'stopProducer', 'crashProducer']);

/** Explains a lag by a rate that exceeds what one member for each partition can process. */
function describeOverload({ plan }: ConsumerGroupWorkload, findings: Findings): string | false {
  const partitions = findPartitionsAt(findings.prefix + plan.topic, Infinity, findings).size;
  const producers = [...findings.clients.producers.values()].filter((each) => each.plan.topic === plan.topic);
  const sent = producers.reduce((sum, { sentRecords }) => sum + sentRecords.length, 0);
  const rate = Math.round((sent * 1000) / (findings.stepsEndMs ?? Infinity));
  const members = largestOf(findings.samples.map(({ groups }) => groups[plan.name]?.members ?? 0)) ?? 0;
  const readers = Math.min(members, partitions);
  const capacity = Math.round((readers * 1000) / plan.workPerRecordMs);
  return (
    rate > capacity &&
    `At ${formatPeriod(plan.workPerRecordMs)} per record, ${plural(readers, 'member')} with a partition could process at most ${plural(capacity, 'record')} per second, and ${rate} arrived.`
  );
}

/** Explains a group's highest lag by a pause during which most of it built up, or else by a lack of capacity. */
export function explainLag(group: ConsumerGroupWorkload, findings: Findings): CauseSentence[] {
  const { name, topic, workPerRecordMs } = group.plan;
  const { measures, plan } = findings;
  const rise = findLagRise(name, findings);
  if (rise === undefined) return [];
  if (isLagOfPause(name, findings)) return explainReadStall(group, findings);

  const keys = plan.producers.find((each) => each.topic === topic)?.keys;
  const hotKeys = typeof keys === 'object' && (keys.suffixes ?? 1) === 1 ? (keys.hot ?? []) : [];
  const hasSteadyWork = workPerRecordMs > 0 && !plan.steps.some(({ action }) => loadChanges.has(action.kind));
  const overloaded = hasSteadyWork && describeOverload(group, findings);
  if (hotKeys.length === 0) return orActiveFaults([overloaded], rise, findings);
  const formatShare = (share: number): string => formatMeasureValue('busiestLinkShare', share);
  const hotShare = hotKeys.reduce((sum, { share }) => sum + share, 0);
  const skew = `The producer was set to give ${plural(hotKeys.length, 'key')} ${formatShare(hotShare)} of the records`;
  const busiest = measures['busiestLinkShare'] ?? 0;
  const idlest = measures['idlestLinkShare'] ?? null;
  if (busiest >= saturatedShare && idlest !== null)
    return [
      `${skew}, and one broker used ${formatShare(busiest)} of its bandwidth while another used ${formatShare(idlest)}.`,
    ];
  const overload = `${skew}, and the consumer of their partitions needed ${formatPeriod(workPerRecordMs)} per record.`;
  return orActiveFaults([workPerRecordMs > 0 && overload], rise, findings);
}

/** Replication is the cause of a delay only if it is not already given as the cause of the group's longest pause. */
export function explainReadDelay({ plan, observations }: ConsumerGroupWorkload, findings: Findings): string | false {
  if (!hasEarlyAcknowledgements(plan.topic, findings)) return false;
  const delayMs = findings.measures[`readDelayMs.${plan.name}`] ?? 0;
  if (observations.unreplicatedMs < Math.max(pauseMsMin, delayMs) / 4) return false;
  // The longest delay can also be that of the records that preceded the group's start.
  const unexplainedMs = delayMs - observations.unreplicatedMs;
  if (unexplainedMs >= Math.max(announcedPauseMsMin, delayMs * (1 - wholePauseShareMin))) return false;
  const gap = findLongestGap(findings, plan.name, 'reads');
  if (gap !== undefined && explainOfflinePartition(gap, findings) === false) {
    const reason = observations.findStallReason(partitionIndexOf(gap), toMonotonic(gap, findings));
    if (reason === 'replication') return false;
  }
  const run = { fromMs: 0, toMs: findings.samples.at(-1)?.atMs ?? 0 };
  const isShort = (partition: PartitionView): boolean => {
    const states = listStates(formatPartitionName(partition), run, findings);
    const shortages = states.filter(({ state }) => lacksReplicas(state));
    return sumWithin(shortages, run) >= observations.unreplicatedMs / 2;
  };
  const short = [...findPartitionsAt(findings.prefix + plan.topic, Infinity, findings).values()].find(isShort);
  return short === undefined ? replicationCause : `${capitalize(describeHiddenRecords(formatPartitionName(short)))}.`;
}

const partitionIndexOf = ({ partition }: ClientOutage): number => Number(partition.split('-').at(-1));
