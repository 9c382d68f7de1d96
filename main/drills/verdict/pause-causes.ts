// The causes that the pauses of all kinds of client share, and the rules for how much of a pause a cause may claim.

import type { ClientOutage } from '../../contract/drill-views.ts';
import type {
  ElectionRecord,
  Episode,
  EpisodeFailure,
  PartitionOutage,
  Period,
  RepairWait,
} from '../../contract/episode-views.ts';
import type { PartitionView } from '../../contract/views.ts';
import { capitalize, formatDuration, formatPeriod } from '../../core/text/format.ts';
import { createNodeNamer } from '../../core/nodes.ts';
import { aftermathMs, announcedPauseMsMin, pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import { findLongestRepairWait, repairWaitReasons } from '../../results/episodes/episode-words.ts';
import { joinCauses, listCauses } from '../../results/episodes/failure-causes.ts';
import { clipPeriods, durationOf, endOf, largestOf, subtractPeriods } from '../../results/episodes/periods.ts';
import { findMainGap } from '../../results/timeline/client-gaps.ts';
import { lengthOf } from '../clients/pause-meter.ts';
import { namingStep, type CauseSentence } from './cause-sentence.ts';
import type { Findings } from './findings.ts';
import { findPartitionsAt, lacksReplicas, listStaleAddresses, listStates } from './partition-states.ts';
import { listCitedEvents } from './run-events.ts';
import { isDown, limitsBandwidth, listStrongFailures } from './suspected-failures.ts';

export type Pause = Pick<ClientOutage, 'fromMs' | 'toMs'>;

const describeRepairWait = (reason: RepairWait['reason']): string =>
  `no replica could take over, because ${repairWaitReasons[reason]}`;

export function findLongestGap(
  { gaps, steps }: Findings,
  client: string,
  kind: ClientOutage['kind'],
): ClientOutage | undefined {
  const own = gaps.filter((gap) => gap.client === client && gap.kind === kind);
  return findMainGap(own, steps);
}

/** A result gives the length of an unresolved pause only up to the last step, so its cause must explain that part. */
export function findStatedPart(gap: ClientOutage, { stepsEndMs = Infinity, repairs = [] }: Findings): ClientOutage {
  const isUnresolved = gap.toMs >= stepsEndMs + (repairs.length > 0 ? 0 : aftermathMs);
  return isUnresolved && stepsEndMs - gap.fromMs >= stallMsMin ? { ...gap, toMs: stepsEndMs } : gap;
}

export function sumWithin(periods: readonly Period[], gap: Pause): number {
  return clipPeriods(periods, gap).reduce((sum, each) => sum + durationOf(each, gap.toMs), 0);
}

/** Whether some periods cover at least a third of a pause, and so are a main part of it. */
export function isMainPart(periods: readonly Period[], gap: Pause): boolean {
  return sumWithin(periods, gap) >= lengthOf(gap) / 3;
}

/** A cause that lasted for less than this share of a pause is stated with its duration. */
export const wholePauseShareMin = 0.6;

/** Turns a clause into a sentence that claims only as much of a pause as it explains. A brief cause is left out. */
export function explainPart(clause: string, partMs: number, gap: Pause): string | false {
  if (partMs >= lengthOf(gap) * wholePauseShareMin) return `${capitalize(clause)}.`;
  return partMs >= Math.max(stallMsMin, lengthOf(gap) / 4) && `For ${formatDuration(partMs)} of that time, ${clause}.`;
}

/** Like `explainPart`, for a cause that is known to be a main part of the pause. */
function explainMainPart(clause: string, periods: readonly Period[], gap: Pause): string {
  return explainPart(clause, sumWithin(periods, gap), gap) || `For a part of that time, ${clause}.`;
}

export const shortageText = 'had fewer in-sync replicas than min.insync.replicas requires';

/** Divides the part of a pause in which the partition had a working leader by the state of its ISR. */
export function measureReplication(gap: ClientOutage, findings: Findings): { shortageMs: number; followerMs: number } {
  const outages = findings.episodes.flatMap((each) => each.outages).filter((each) => each.partition === gap.partition);
  // The ISR of the present leader does not affect a producer that still waits for the previous one.
  const elsewhere = [...outages, ...(gap.kind === 'writes' ? listStaleAddresses(gap, findings) : [])];
  const states = listStates(gap.partition, gap, findings).flatMap((period) => subtractPeriods(period, elsewhere));
  const shortages = states.filter(({ state }) => lacksReplicas(state));
  // The leader was waiting for a follower only for as long as the ISR still had one that it later removed.
  const period = { fromMs: gap.fromMs + pauseMsMin, toMs: gap.toMs + pauseMsMin };
  const removals = listCitedEvents({ subject: gap.partition, kinds: ['isrRemoval'], ...period }, findings);
  const { atMs: lastRemovalMs = gap.fromMs, brokerIds: removed = [] } = removals.at(-1) ?? {};
  const removalMs = Math.min(gap.toMs, lastRemovalMs);
  const earlierOutages = clipPeriods(outages, { fromMs: gap.fromMs, toMs: removalMs });
  const untilRemoval = { fromMs: largestOf(earlierOutages.map(endOf)) ?? gap.fromMs, toMs: removalMs };
  // A leader that is replaced leaves the ISR too, but was no follower.
  const replicating = states.filter(({ state }) => !lacksReplicas(state) && !removed.includes(state.leader));
  return { shortageMs: sumWithin(shortages, gap), followerMs: sumWithin(replicating, untilRemoval) };
}

const silentKinds: ReadonlySet<EpisodeFailure['kind']> = new Set(['killed', 'powerLost', 'frozen']);

export function findLongestOutage(episodes: readonly Episode[]): PartitionOutage | undefined {
  const lengthMs = (outage: PartitionOutage): number => durationOf(outage, Number.MAX_SAFE_INTEGER);
  return episodes.flatMap(({ outages }) => outages).toSorted((one, other) => lengthMs(other) - lengthMs(one))[0];
}

/** Explains an ordinary failover by the timeout that kept the controller from electing another leader. */
export function explainSessionWait({ episodes, timeoutsMs }: Findings): string | false {
  const sessionMs = timeoutsMs?.['broker.session.timeout.ms'];
  const outage = findLongestOutage(episodes);
  if (sessionMs === undefined || outage === undefined || outage.waits.length > 0) return false;
  const ofLeader = episodes
    .flatMap(({ failures }) => failures)
    .filter((each) => each.brokerId === outage.previousLeader);
  return (
    ofLeader.some(({ kind, atMs }) => silentKinds.has(kind) && Math.abs(atMs - outage.fromMs) <= pauseMsMin) &&
    durationOf(outage, Infinity) <= sessionMs + announcedPauseMsMin &&
    `The controller replaces a failed leader only when its session of ${formatPeriod(sessionMs)} has expired (broker.session.timeout.ms).`
  );
}

/** A brief wait for a repair does not explain an outage that was mostly an ordinary failover. */
export function explainOfflineTime(episodes: readonly Episode[]): string | false {
  const wait = findLongestRepairWait(episodes);
  if (wait === null) return false;
  const isMainCause = episodes
    .flatMap(({ outages }) => outages)
    .filter(({ waits }) => waits.includes(wait))
    .some(({ fromMs, toMs, waits }) => toMs === null || isMainPart(waits, { fromMs, toMs }));
  return isMainCause && `${capitalize(describeRepairWait(wait.reason))}.`;
}

const listQuorumLosses = (episodes: readonly Episode[]): readonly Period[] =>
  episodes.flatMap(({ quorumLosses }) => quorumLosses ?? []);

export const lacksQuorum = (episodes: readonly Episode[], pause: Pause): boolean =>
  isMainPart(listQuorumLosses(episodes), pause);

export const explainQuorumLoss = (episodes: readonly Episode[], pause: Pause): string =>
  explainMainPart('the quorum had no majority, so no leader or ISR could change', listQuorumLosses(episodes), pause);

/** Returns the sentences, or if there is none, names those of the suspected faults that were active during the pause. */
export function orActiveFaults(
  sentences: CauseSentence[],
  pause: Pause,
  findings: Findings,
  suspects = listStrongFailures(findings),
): CauseSentence[] {
  const { episodes } = findings;
  if (sentences.some((sentence) => sentence !== false)) return sentences;
  const isActive = ({ atMs, repairedAtMs }: EpisodeFailure): boolean =>
    isMainPart([{ fromMs: atMs, toMs: repairedAtMs }], pause);
  const active = episodes.flatMap(({ failures }) => failures).filter(isActive);
  const downIds = active.filter(isDown).flatMap(({ brokerId }) => brokerId ?? []);
  // A fault of a broker that is down affects no client.
  const faults = suspects
    .filter(isActive)
    .flatMap((each) => (each.kind === 'fault' && !downIds.includes(each.brokerId) ? each : []));
  if (faults.length === 0) return sentences;
  const nameNodes = createNodeNamer(episodes[0]?.controllerIds);
  if (downIds.length > 0 && faults.every(({ fault }) => fault.kind === 'bandwidth')) {
    const limited = active.filter(limitsBandwidth).flatMap(({ brokerId }) => brokerId ?? []);
    const survivors = nameNodes(limited.filter((id) => !downIds.includes(id)));
    return [
      namingStep(
        `${capitalize(survivors)} had limited bandwidth, and also carried the traffic of ${nameNodes(downIds)}.`,
      ),
    ];
  }
  return [{ text: `${capitalize(joinCauses(listCauses(faults, nameNodes)))} at the time.`, names: 'fault' }];
}

export function findStateAt({ partition }: ClientOutage, atMs: number, findings: Findings): PartitionView | undefined {
  const dash = partition.lastIndexOf('-');
  return findPartitionsAt(partition.slice(0, dash), atMs, findings).get(Number(partition.slice(dash + 1)));
}

/** Returns the parts of a pause in which no replica's broker was running, so that a quorum would not have helped. */
function listPeriodsWithoutReplica(gap: ClientOutage, findings: Findings): readonly Period[] {
  const failures = findings.episodes.flatMap((episode) => episode.failures).filter(isDown);
  const running = findStateAt(gap, gap.fromMs, findings)?.replicas.flatMap(({ brokerId }) => {
    const own = failures.filter((failure) => failure.brokerId === brokerId);
    return subtractPeriods(
      gap,
      own.map(({ atMs, repairedAtMs }) => ({ fromMs: atMs, toMs: repairedAtMs })),
    );
  });
  return running === undefined ? [] : subtractPeriods(gap, running);
}

/** A leader that has handed over redirects its clients at once, and its followers back off for a second at most. */
export const handoverMsMax = 2000;

/** Whether a leader gave way to another one although it had not failed. */
export const isHandover = ({ leader, previousLeader, trigger = 'other' }: ElectionRecord): boolean =>
  trigger === 'other' && previousLeader !== null && previousLeader >= 0 && previousLeader !== leader;

/** An election can also return the leadership to the same broker, or only raise its epoch. */
function explainElection(gap: ClientOutage, findings: Findings): string | false {
  const election = findings.episodes
    .flatMap(({ elections }) => elections)
    .filter(({ of, decidedAtMs }) => of === gap.partition && decidedAtMs >= gap.fromMs && decidedAtMs <= gap.toMs)
    .filter(({ leader, previousLeader }) => leader >= 0 && leader !== previousLeader)
    .find((each) => !isHandover(each) || lengthOf(gap) <= handoverMsMax);
  if (election === undefined) return false;
  const { leader, previousLeader, decidedAtMs } = election;
  const earlier = listStates(gap.partition, { fromMs: -Infinity, toMs: decidedAtMs - 1 }, findings);
  const isAfterVacancy = previousLeader === null || previousLeader < 0;
  return isAfterVacancy && earlier.findLast(({ state }) => state.leader >= 0)?.state.leader === leader
    ? `Partition ${gap.partition} had no working leader until broker ${leader} returned.`
    : `The leadership of ${gap.partition} moved to broker ${leader}.`;
}

export function explainOfflinePartition(gap: ClientOutage, findings: Findings): CauseSentence {
  const { episodes, recreations = [], originMs } = findings;
  const isRecreated = recreations.some(
    ({ topic, atMs }) =>
      gap.partition.startsWith(`${topic}-`) &&
      atMs - originMs >= gap.fromMs - pauseMsMin &&
      atMs - originMs <= gap.toMs,
  );
  if (isRecreated) return namingStep('The topic was deleted and created again.');
  const outages = episodes.flatMap((each) => each.outages).filter(({ partition }) => partition === gap.partition);
  const wait = outages.flatMap(({ waits }) => waits).find((each) => isMainPart([each], gap));
  if (wait?.reason === 'noQuorum' && findStateAt(gap, gap.fromMs, findings)?.replicas.length === 1)
    return `Partition ${gap.partition} has only one replica, so no other could take over.`;
  const allDown = wait?.reason === 'noQuorum' ? listPeriodsWithoutReplica(gap, findings) : [];
  if (isMainPart(allDown, gap)) return explainMainPart(`all replicas of ${gap.partition} were down`, allDown, gap);
  if (wait !== undefined) return explainMainPart(describeRepairWait(wait.reason), [wait], gap);
  if (lacksQuorum(episodes, gap)) return explainQuorumLoss(episodes, gap);
  const [outage] = clipPeriods(outages, gap).filter((each) => durationOf(each, gap.toMs) >= pauseMsMin);
  if (outage === undefined) return gap.isSlow !== true && explainElection(gap, findings);
  return `Partition ${gap.partition} had no working leader${outage.leader === null ? '' : ` until broker ${outage.leader} ${outage.leader === outage.previousLeader ? 'returned' : 'took over'}`}.`;
}

/** Lists the faults that made a broker return an error. Such an error is no evidence of the state that its name implies. */
export function listInjectedErrors({ episodes }: Findings, codePrefix: string): readonly EpisodeFailure[] {
  return episodes
    .flatMap(({ failures }) => failures)
    .filter((each) => each.kind === 'fault' && each.fault.kind === 'error' && each.fault.code.startsWith(codePrefix));
}

/** Returns the periods of a run in which the brokers throttled a producer. */
export function listThrottles(producer: string, { clients, originMs }: Findings): readonly Pause[] {
  const throttles = clients.producers.get(producer)?.throttles ?? [];
  return throttles.map(({ fromMs, toMs }) => ({ fromMs: fromMs - originMs, toMs: toMs - originMs }));
}

export function toMonotonic({ fromMs, toMs }: Pause, { originMs }: Findings): Pause {
  return { fromMs: originMs + fromMs, toMs: originMs + toMs };
}

/** Returns the period in which most of a group's highest lag built up. */
export function findLagRise(name: string, { measures, samples }: Findings): Pause | undefined {
  const maxLag = measures[`maxLag.${name}`] ?? 0;
  const peak = samples.findLast(({ groups }) => groups[name]?.lag === maxLag);
  if (peak === undefined) return undefined;
  const start = samples.findLast(({ atMs, groups }) => atMs < peak.atMs && (groups[name]?.lag ?? 0) <= maxLag / 4);
  return { fromMs: start?.atMs ?? 0, toMs: peak.atMs };
}

/** Whether most of a group's highest lag built up during its longest pause. */
export function isLagOfPause(name: string, findings: Findings): boolean {
  const [gap, rise] = [findLongestGap(findings, name, 'reads'), findLagRise(name, findings)];
  return gap !== undefined && rise !== undefined && isMainPart([gap], rise);
}
