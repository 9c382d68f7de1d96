// Selects the failures that can explain a harm. That a failure came before a harm is no evidence: it must also have been
// strong enough, and must have struck a broker on which the harmed partition depended at that time.

import type { ClientOutage, DrillStepRecord } from '../../contract/drill-views.ts';
import type { EpisodeFailure } from '../../contract/episode-views.ts';
import type { Fault } from '../../core/faults/faults.ts';
import { aftermathMs, pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import { clipPeriods, mergePeriods } from '../../results/episodes/periods.ts';
import { lengthOf, type FinishedPeriod } from '../clients/pause-meter.ts';
import type { Findings } from './findings.ts';
import { lacksReplicas, listAddressedBrokers, listStaleAddresses, listStates } from './partition-states.ts';

/** A request crosses a link or a disk only a few times, so a shorter delay cannot add up to a pause. */
const noticeableDelayMsMin = 10;
const oldLeaderShareMin = 0.7;

/** Returns an upper estimate of all the bytes that the drill's clients sent across the links of one broker. */
function estimateTrafficBytes({ clients, plan }: Findings): number {
  if (plan.programs.length > 0) return Infinity;
  const recordOverheadBytes = 200;
  const copies = plan.brokers + plan.groups.length + 2 * plan.copiers.length;
  const producers = [...clients.producers.values()];
  const sizes = producers.map((each) => each.sentRecords.length * (each.plan.valueBytes + recordOverheadBytes));
  return copies * sizes.reduce((sum, bytes) => sum + bytes, 0);
}

function canDisturb(fault: Fault, findings: Findings): boolean {
  switch (fault.kind) {
    case 'delay':
      return fault.delayMs + fault.jitterMs >= noticeableDelayMsMin;
    case 'slow-disk':
      return fault.syncMs >= noticeableDelayMsMin || fault.writeMs > 0;
    case 'bandwidth':
      return (estimateTrafficBytes(findings) / fault.bytesPerSecond) * 1000 >= pauseMsMin;
    // Timeouts use the monotonic clock, so a wrong clock only makes a broker reject timestamps.
    case 'clock-skew':
      return [...findings.clients.producers.values()].some(({ sentRecords }) =>
        sentRecords.some(({ error }) => error === 'INVALID_TIMESTAMP'),
      );
    default:
      return true;
  }
}

export const isDown = ({ kind }: EpisodeFailure): boolean =>
  ['killed', 'stopped', 'powerLost', 'crashed'].includes(kind);

/** Whether a fault's broker was down from the fault's start until about its end. */
function isMasked(fault: EpisodeFailure, failures: readonly EpisodeFailure[]): boolean {
  return failures.some((each) => {
    const isEarlier = isDown(each) && each.brokerId === fault.brokerId && each.atMs <= fault.atMs;
    return isEarlier && (each.repairedAtMs ?? Infinity) + stallMsMin >= (fault.repairedAtMs ?? Infinity);
  });
}

/** Lists the failures of brokers and links that are strong enough to affect a client. */
export function listStrongFailures(findings: Findings): readonly EpisodeFailure[] {
  const failures = findings.episodes.flatMap((episode) => episode.failures);
  return failures.filter((each) => {
    if (each.kind !== 'fault') return each.kind !== 'client';
    return canDisturb(each.fault, findings) && !isMasked(each, failures);
  });
}

/** Returns the step that caused a failure. */
export const findStepOf = ({ atMs }: EpisodeFailure, { steps }: Findings): DrillStepRecord | undefined =>
  steps.findLast(
    ({ kind, effect, startMs }) =>
      kind === 'fault' && effect?.kind !== 'metadataChanged' && Math.floor(startMs) <= atMs + 1,
  );

function strikes(failure: EpisodeFailure, brokerIds: ReadonlySet<number>): boolean {
  const peer = failure.kind === 'fault' && 'peer' in failure.fault ? failure.fault.peer : null;
  return brokerIds.has(failure.brokerId ?? -1) || (typeof peer === 'number' && brokerIds.has(peer));
}

/** A client that needs the followers depends on the ISR, and on the other replicas while the ISR is too small. */
function listRequiredBrokers(
  partition: string,
  period: FinishedPeriod,
  needsFollowers: boolean,
  findings: Findings,
): ReadonlySet<number> {
  const states = listStates(partition, { ...period, fromMs: period.fromMs - pauseMsMin }, findings);
  const required = states.flatMap(({ state }) => {
    const needsAnyReplica = state.leader < 0 || (needsFollowers && lacksReplicas(state));
    if (needsAnyReplica) return state.replicas.map(({ brokerId }) => brokerId);
    return needsFollowers ? state.inSyncReplicas : [state.leader];
  });
  return new Set(required);
}

/** Lists the failures that can explain why a partition did not serve its clients. */
export function listPartitionSuspects(
  partition: string,
  period: FinishedPeriod,
  needsFollowers: boolean,
  findings: Findings,
  addressedIds: readonly number[] = [],
): readonly EpisodeFailure[] {
  const brokerIds = new Set([...listRequiredBrokers(partition, period, needsFollowers, findings), ...addressedIds]);
  const quorumLosses = findings.episodes.flatMap((episode) => episode.quorumLosses ?? []);
  const recent = listRecentFailures(period, findings);
  const direct = recent.filter((failure) => strikes(failure, brokerIds));
  const lackedQuorum = clipPeriods(quorumLosses, period).length > 0;
  // Where bandwidth is scarce, the failure of any broker matters, because the others take on its traffic.
  const suspects = lackedQuorum || direct.some(limitsBandwidth) ? recent : direct;
  // The aftermath of a repaired failure is a weaker explanation than one that is in effect.
  const unrepaired = suspects.filter(({ repairedAtMs }) => (repairedAtMs ?? Infinity) >= period.fromMs);
  return unrepaired.length > 0 ? unrepaired : suspects;
}

/** Whether a failure leaves a broker running, but unaware that it was replaced as a leader. */
export const isSilence = (failure: EpisodeFailure): boolean =>
  failure.kind === 'frozen' || (failure.kind === 'fault' && failure.fault.kind === 'cut');

export const limitsBandwidth = (failure: EpisodeFailure): boolean =>
  failure.kind === 'fault' && failure.fault.kind === 'bandwidth';

export const slowsLinks = (failure: EpisodeFailure): boolean =>
  limitsBandwidth(failure) || (failure.kind === 'fault' && failure.fault.kind === 'delay');

function listRecentFailures({ fromMs, toMs }: FinishedPeriod, findings: Findings): readonly EpisodeFailure[] {
  return listStrongFailures(findings).filter(
    ({ atMs, repairedAtMs }) => atMs <= toMs && (repairedAtMs ?? Infinity) + aftermathMs >= fromMs,
  );
}

/** Lists the failures that can explain a client's pause. A client can keep addressing a leader that was replaced. */
export function listPauseSuspects(
  gap: ClientOutage,
  needsFollowers: boolean,
  findings: Findings,
): readonly EpisodeFailure[] {
  const addressedIds = listAddressedBrokers(gap, findings).map(({ brokerId }) => brokerId);
  const oldLeader = findOldLeader(gap, findings);
  if (oldLeader === null) return listPartitionSuspects(gap.partition, gap, needsFollowers, findings, addressedIds);
  return listRecentFailures(gap, findings).filter((failure) => strikes(failure, new Set([oldLeader])));
}

/** Returns the replaced leader on which a client spent most of its pause, while that broker was frozen or cut off. */
export function findOldLeader(gap: ClientOutage, findings: Findings): number | null {
  const silent = listStrongFailures(findings).filter(isSilence);
  for (const [brokerId, periods] of Map.groupBy(listStaleAddresses(gap, findings), (each) => each.brokerId)) {
    const failures = silent.filter((each) => each.brokerId === brokerId);
    const silences = mergePeriods(failures.map(({ atMs, repairedAtMs }) => ({ fromMs: atMs, toMs: repairedAtMs })));
    const parts = silences.flatMap((silence) => clipPeriods(periods, silence));
    if (parts.reduce((sum, part) => sum + lengthOf(part), 0) >= lengthOf(gap) * oldLeaderShareMin) return brokerId;
  }
  return null;
}
