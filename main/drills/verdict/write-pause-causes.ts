// Explains why a drill's producer was paused.

import type { ClientOutage, ProducerWait } from '../../contract/drill-views.ts';
import { formatDuration, formatPeriod } from '../../core/text/format.ts';
import { pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import { subtractPeriods } from '../../results/episodes/periods.ts';
import type { PacedProducer } from '../clients/paced-producer.ts';
import { lengthOf } from '../clients/pause-meter.ts';
import { explainOfflineFollower } from './failed-directories.ts';
import { namingStep, withFacts, type CauseSentence } from './cause-sentence.ts';
import type { Findings } from './findings.ts';
import { lacksReplicas, listStaleAddresses, listStates } from './partition-states.ts';
import {
  explainOfflinePartition,
  explainPart,
  findLongestGap,
  findStateAt,
  findStatedPart,
  handoverMsMax,
  isMainPart,
  lacksQuorum,
  listInjectedErrors,
  measureReplication,
  orActiveFaults,
  shortageText,
  sumWithin,
  listThrottles,
  type Pause,
  wholePauseShareMin,
} from './pause-causes.ts';
import { listPerformedChanges } from './performed-changes.ts';
import { listRecordsEndedIn } from './refusals.ts';
import { findOldLeader, limitsBandwidth, listPauseSuspects } from './suspected-failures.ts';
import { explainThrottledMove } from './throttled-moves.ts';

const ofShortage = { mechanism: 'tooFewReplicas' } as const;

/** A wait is rounded, and is measured from slightly after its request's timer was set. */
const timerErrorMs = 10;

/** Whether only a fault explains the NOT_ENOUGH_REPLICAS errors of a pause. */
function isRefusalInjected(gap: ClientOutage, findings: Findings): boolean {
  const hasFault = listInjectedErrors(findings, 'NOT_ENOUGH_REPLICAS').some(
    ({ atMs, repairedAtMs }) => atMs <= gap.toMs && (repairedAtMs ?? Infinity) >= gap.fromMs,
  );
  if (!hasFault) return false;
  const refusals = gap.waits?.filter(({ reason }) => reason === 'refused') ?? [];
  const states = refusals.flatMap(({ toMs }) => findStateAt(gap, toMs, findings) ?? []);
  return states.length > 0 && !states.some(lacksReplicas);
}

/** Explains a pause that continued after an election, because the producer still addressed the previous leader. */
function explainStaleLeader(gap: ClientOutage, findings: Findings): string | false {
  const stale = listStaleAddresses(gap, findings);
  const oldLeader = findOldLeader(gap, findings) ?? stale[0]?.brokerId;
  const waitedMs = sumWithin(
    stale.filter(({ brokerId }) => brokerId === oldLeader),
    gap,
  );
  if (gap.isSlow === true || waitedMs < Math.max(stallMsMin, lengthOf(gap) / 2)) return false;
  const hasElection = findStateAt(gap, gap.fromMs, findings)?.leader === oldLeader;
  return `The producer kept waiting for the old leader, broker ${oldLeader}, for ${hasElection ? 'another ' : ''}${formatDuration(waitedMs)}.`;
}

/** Explains the part of a pause with acks=all in which the leader was waiting for its followers, or had too few. */
function explainReplicationWait(
  gap: ClientOutage,
  refusedMs: number,
  throttles: readonly Pause[],
  findings: Findings,
): CauseSentence[] {
  const measured = measureReplication(gap, findings);
  // A leader refuses writes as soon as its own ISR is too small, which the view can show later or not at all.
  const shortageMs = Math.max(measured.shortageMs, refusedMs);
  // A throttled connection delays a response too.
  const responses = (gap.waits ?? [])
    .filter(({ reason }) => reason === 'response')
    .flatMap((wait) => subtractPeriods(wait, throttles));
  // Without a quorum, no follower can leave the ISR, so the quorum is the cause.
  const followerMs = lacksQuorum(findings.episodes, gap) ? 0 : Math.min(measured.followerMs, sumWithin(responses, gap));
  const wait = `with acks=all, the leader of ${gap.partition} waited until a follower left the ISR`;
  if (followerMs >= lengthOf(gap) / 6 && shortageMs >= pauseMsMin)
    return [withFacts(explainPart(`${wait}, and then ${shortageText}`, followerMs + shortageMs, gap), ofShortage)];
  const shortage =
    refusedMs > 0
      ? `the leader refused writes while it ${shortageText}`
      : `the leader of ${gap.partition} ${shortageText}, so it could not acknowledge writes with acks=all`;
  const shortageSentence = withFacts(explainPart(shortage, shortageMs, gap), ofShortage);
  const isOnlyShortage = shortageMs >= lengthOf(gap) * wholePauseShareMin;
  return [!isOnlyShortage && explainPart(wait, followerMs, gap), shortageSentence, explainThrottledMove(gap, findings)];
}

/** Returns a sentence if a pause below the minimum ISR ended because a step lowered that minimum. */
function describeLoweredMinimum(gap: ClientOutage, findings: Findings): string | false {
  const change = listPerformedChanges(findings).findLast(({ action, atMs, endMs }) => {
    if (action.kind !== 'config' || atMs < gap.fromMs || atMs > gap.toMs || gap.toMs - endMs > handoverMsMax)
      return false;
    const [before, after] = [findStateAt(gap, atMs - 1, findings), findStateAt(gap, gap.toMs, findings)];
    if (before === undefined || after === undefined) return false;
    return lacksReplicas(before) && !lacksReplicas(after) && after.inSyncReplicas.length < (before.inSyncMin ?? 1);
  });
  return change !== undefined && `The pause ended after ${change.clause}.`;
}

export function explainWritePause(
  { plan, expiredRequests }: PacedProducer,
  findings: Findings,
  gap = findLongestGap(findings, plan.name, 'writes'),
): CauseSentence[] {
  if (gap === undefined) return [];
  const offlineFollower = plan.settings.acks === 'all' && explainOfflineFollower(gap.partition, gap, findings);
  if (offlineFollower !== false) return [namingStep(offlineFollower)];
  const stated = findStatedPart(gap, findings);
  const { requestTimeoutMs, acks } = plan.settings;
  const waitsFor = (reason: ProducerWait['reason']) => gap.waits?.filter((wait) => wait.reason === reason) ?? [];
  const offline = explainOfflinePartition(gap, findings);
  const throttles = listThrottles(plan.name, findings);
  // A metadata request that expires closes the connection too, and ends the writes on it before their own timeout.
  const fullWaits = findings.gaps
    .flatMap(({ client, waits = [] }) => (client === plan.name ? waits : []))
    .filter((wait) => wait.reason === 'response' && lengthOf(wait) >= requestTimeoutMs - timerErrorMs);
  const hasExpired = ({ brokerId, fromMs, toMs }: ProducerWait): boolean =>
    fullWaits.some((each) => each.brokerId === brokerId && each.toMs > fromMs && each.fromMs < toMs) &&
    expiredRequests.some((each) => {
      const atMs = Math.floor(each.atMs - findings.originMs);
      return each.brokerId === brokerId && atMs > fromMs && atMs <= toMs;
    });
  // A timeout explains the length of a pause only if the producer waited for about that long, and resumed soon after it.
  const timedOut = (gap.isSlow === true ? [] : waitsFor('response')).findLast(
    (wait) => lengthOf(wait) >= requestTimeoutMs * 0.9 && gap.toMs - wait.toMs < lengthOf(gap) / 3 && hasExpired(wait),
  );
  const moved = findings.deltas
    .flatMap(({ atMs, delta }) => (atMs >= gap.fromMs && atMs <= gap.toMs ? (delta.partitions ?? []) : []))
    .find(({ move }) => move !== undefined);
  const wasRefused = offline === false ? waitsFor('refused').length > 0 : isMainPart(waitsFor('refused'), gap);
  const isInjected = wasRefused && isRefusalInjected(gap, findings);
  // A broker that has lost its leadership without knowing it refuses writes too, but is no longer the leader.
  const deposed = [
    ...listStates(gap.partition, gap, findings).filter(({ state }) => state.leader < 0),
    ...listStaleAddresses(gap, findings),
  ];
  const refusals = waitsFor('refused').flatMap((wait) => subtractPeriods(wait, deposed));
  const refusedMs = wasRefused && !isInjected ? sumWithin(refusals, stated) : 0;
  const replication = acks === 'all' ? explainReplicationWait(stated, refusedMs, throttles, findings) : [];
  const hasAwaitedReplicas = replication.some((sentence) => sentence !== false);
  const suspects = listPauseSuspects(gap, acks === 'all', findings);
  const sentences = orActiveFaults(
    [
      isInjected &&
        namingStep(
          `An injected error made the leader refuse writes, although ${gap.partition} had enough in-sync replicas.`,
        ),
      ...replication,
      offline,
      offline === false &&
        withFacts(
          explainPart('the brokers throttled it, because it exceeded its quota', sumWithin(throttles, stated), stated),
          { mechanism: 'quota' },
        ),
      offline === false &&
        listRecordsEndedIn(gap, findings).some(({ failureReason }) => failureReason === 'rejected') && {
          text: 'The broker rejected its records.',
          mechanism: 'rejection',
        },
      timedOut !== undefined &&
        !(offline === false && hasAwaitedReplicas) &&
        !lacksQuorum(findings.episodes, gap) &&
        `The producer waited for broker ${timedOut.brokerId} until its request.timeout.ms of ${formatPeriod(requestTimeoutMs)} expired.`,
      timedOut === undefined && explainStaleLeader(stated, findings),
    ],
    gap,
    findings,
    suspects,
  );
  // A copy delays a producer only if they compete for bandwidth.
  const competes = offline === false && suspects.some(limitsBandwidth);
  return [
    ...sentences,
    hasAwaitedReplicas && describeLoweredMinimum(gap, findings),
    competes && moved !== undefined && namingStep(`A reassignment was copying the topic ${moved.topic}.`),
  ];
}
