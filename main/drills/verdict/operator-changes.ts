// Finds the operator's step behind a harm: an election, a changed config, a quota, a reassignment or new partitions. As
// with a failure, it is no evidence that the step came first. What it changed must also have been at work during the harm.

import type { ClientOutage, OperatorChange } from '../../contract/drill-causes.ts';
import type { EpisodeFailure, Period } from '../../contract/episode-views.ts';
import type { PartitionView } from '../../contract/views.ts';
import { announcedPauseMsMin, pauseMsMin } from '../../core/clients/pauses.ts';
import { subtractPeriods } from '../../results/episodes/periods.ts';
import { lengthOf, type FinishedPeriod } from '../clients/pause-meter.ts';
import type { DrillAction } from '../planning/drill-plan.ts';
import type { Mechanism } from './cause-sentence.ts';
import type { Findings } from './findings.ts';
import { findPartitionsAt, lacksReplicas, listStaleAddresses, listStates } from './partition-states.ts';
import {
  findStateAt,
  findStatedPart,
  handoverMsMax,
  isHandover,
  isMainPart,
  lacksQuorum,
  listThrottles,
  sumWithin,
  wholePauseShareMin,
} from './pause-causes.ts';
import { findRefusingConfigs, isRefusal } from './refusals.ts';
import {
  allowsUncleanElections,
  listMovedPartitions,
  listPerformedChanges,
  findSettledMs,
  type PerformedChange,
} from './performed-changes.ts';
import { isDown, isSilence, listPartitionSuspects, listStrongFailures } from './suspected-failures.ts';
import { findThrottledWait } from './throttled-moves.ts';

/** One stretch of harm on one partition, such as a pause or a burst of failed records. */
export type HarmPeriod = ClientOutage & {
  /** The errors with which the client gave up, if it did. */
  readonly errors?: readonly string[];
};

/** A step can have done harm by itself, or only together with a failure. It can also explain only a part of the harm. */
export type BlamedChange = OperatorChange & {
  readonly role: 'alone' | 'withFailure' | 'part';
  /** The way in which the step did harm. A pause names the step only if its stated cause has this mechanism. */
  readonly mechanism?: Mechanism | undefined;
};

type ActionOf<Kind> = Extract<DrillAction, { kind: Kind }>;

const minimumSetting = 'min.insync.replicas';

const isOfTopic = (partition: string, topic: string): boolean =>
  partition.slice(0, partition.lastIndexOf('-')) === topic;

const listOutages = ({ partition }: HarmPeriod, { episodes }: Findings): readonly Period[] =>
  episodes.flatMap(({ outages }) => outages).filter((outage) => outage.partition === partition);

/** Whether a brief harm began with a change of leaders that lies in `cause`, and the partition had a leader throughout. */
function beganWithHandover(harm: HarmPeriod, cause: FinishedPeriod, findings: Findings): boolean {
  const around = { fromMs: harm.fromMs - pauseMsMin, toMs: harm.toMs };
  if (lengthOf(harm) > handoverMsMax || sumWithin(listOutages(harm, findings), around) > 0) return false;
  return findings.episodes
    .flatMap(({ elections }) => elections)
    .filter((election) => election.of === harm.partition && isHandover(election))
    .some(
      ({ decidedAtMs: atMs }) =>
        atMs >= Math.max(Math.floor(cause.fromMs), harm.fromMs - announcedPauseMsMin) &&
        atMs <= Math.min(cause.toMs, harm.fromMs + pauseMsMin),
    );
}

const findStateBefore = ({ atMs }: PerformedChange, { partition }: HarmPeriod, findings: Findings) =>
  listStates(partition, { fromMs: atMs - 2, toMs: atMs - 1 }, findings)[0]?.state;

/** A raised minimum is to blame if the earlier one would have sufficed. */
function blameMinimum(change: PerformedChange, harm: HarmPeriod, findings: Findings): BlamedChange | null {
  const earlierMin = findStateBefore(change, harm, findings)?.inSyncMin ?? Infinity;
  return blameShortage(change, harm, ({ inSyncReplicas }) => inSyncReplicas.length >= earlierMin, findings);
}

/** A failed broker stays in the ISR until it is noticed, and holds up the partition whatever the minimum is. */
const listInSyncFailures = ({ inSyncReplicas }: PartitionView, findings: Findings): readonly Period[] =>
  listStrongFailures(findings)
    .filter((each) => (isDown(each) || isSilence(each)) && inSyncReplicas.includes(each.brokerId ?? -1))
    .map(({ atMs, repairedAtMs }) => ({ fromMs: atMs, toMs: repairedAtMs }));

/** Blames a step for the part of a harm in which the ISR was too small, and `wouldSuffice` without that step. */
function blameShortage(
  change: PerformedChange,
  harm: HarmPeriod,
  wouldSuffice: (state: PartitionView) => boolean,
  findings: Findings,
): BlamedChange | null {
  const { kind, client, partition } = harm;
  if (kind === 'writes' && findings.clients.producers.get(client)?.plan.settings.acks !== 'all') return null;
  if (lacksQuorum(findings.episodes, harm)) return null;
  const short = listStates(partition, harm, findings)
    .filter(({ state }) => lacksReplicas(state) && wouldSuffice(state))
    .flatMap((period) =>
      subtractPeriods(period, [
        ...listStaleAddresses(harm, findings),
        ...listOutages(harm, findings),
        ...listInSyncFailures(period.state, findings),
      ]),
    );
  if (short.length === 0) return null;
  if (sumWithin(short, harm) >= lengthOf(harm) * wholePauseShareMin)
    return { ...change, role: 'withFailure', mechanism: 'tooFewReplicas' };
  return sumWithin(short, harm) >= pauseMsMin ? { ...change, role: 'part' } : null;
}

function blameConfig(
  change: PerformedChange,
  { topic, set }: ActionOf<'config'>,
  harm: HarmPeriod,
  findings: Findings,
): BlamedChange | null {
  if (!isOfTopic(harm.partition, findings.prefix + topic) || harm.toMs < change.atMs) return null;
  const error = harm.errors?.find((each) => findRefusingConfigs(each, findings).some((name) => name in set));
  if (error !== undefined) {
    const first = findings.clients.producers.get(harm.client)?.sentRecords.find((record) => record.error === error);
    return (first?.endMs ?? 0) - findings.originMs >= change.atMs
      ? { ...change, role: 'alone', mechanism: 'rejection' }
      : null;
  }
  return minimumSetting in set ? blameMinimum(change, harm, findings) : null;
}

/** Returns the period in which a quota applied to a producer, up to the next change of it. */
function findQuotaPeriod(change: PerformedChange, { producer }: ActionOf<'quota'>, findings: Findings): FinishedPeriod {
  const next = listPerformedChanges(findings).find(
    ({ action, atMs }) => atMs > change.atMs && action.kind === 'quota' && action.producer === producer,
  );
  return { fromMs: change.atMs, toMs: next?.endMs ?? Infinity };
}

/** A quota is to blame if the brokers throttled the producer. It never makes them refuse a record. */
function blameQuota(
  change: PerformedChange,
  action: ActionOf<'quota'>,
  harm: HarmPeriod,
  findings: Findings,
): BlamedChange | null {
  if (harm.kind !== 'writes' || action.producer !== harm.client || harm.errors?.some(isRefusal) === true) return null;
  const { fromMs, toMs } = findQuotaPeriod(change, action, findings);
  const own = listThrottles(harm.client, findings).filter((each) => each.fromMs >= fromMs && each.fromMs <= toMs);
  const throttledMs = sumWithin(own, harm);
  if (throttledMs === 0 || action.bytesPerSecond === null) return null;
  const isAlone = throttledMs >= lengthOf(harm) * wholePauseShareMin && !hasFailure(harm, findings);
  return { ...change, role: isAlone ? 'alone' : 'part', mechanism: 'quota' };
}

const lastsThrough = (failures: readonly EpisodeFailure[], harm: HarmPeriod): boolean =>
  failures.some(({ atMs, repairedAtMs }) => isMainPart([{ fromMs: atMs, toMs: repairedAtMs }], harm));

const hasFailure = (harm: HarmPeriod, findings: Findings): boolean =>
  lastsThrough(listPartitionSuspects(harm.partition, harm, true, findings), harm);

/** Returns the period from a reassignment's step until the partition has settled on its new replicas. */
function findMovePeriod(change: PerformedChange, partition: string, findings: Findings): FinishedPeriod {
  return { fromMs: change.atMs, toMs: findSettledMs(partition, change.endMs, findings) + pauseMsMin };
}

/** A reassignment is to blame if the replicas that it removed could have taken over, or made up for a shortage. */
function blameFewerReplicas(change: PerformedChange, harm: HarmPeriod, findings: Findings): BlamedChange | null {
  const before = findStateBefore(change, harm, findings);
  const isUp = ({ brokerId }: { readonly brokerId: number }): boolean =>
    listStrongFailures(findings).every((each) => each.brokerId !== brokerId || each.atMs > harm.toMs);
  const sparedIds = before?.replicas.filter(isUp).map(({ brokerId }) => brokerId) ?? [];
  // A partition's own minimum is capped at its replica count, so with the removed replicas a higher one would have applied.
  const minimums = listPerformedChanges(findings).flatMap(({ action, atMs }) =>
    action.kind === 'config' && atMs <= harm.toMs && isOfTopic(harm.partition, findings.prefix + action.topic)
      ? Number(action.set[minimumSetting] ?? 1)
      : [],
  );
  const wouldSuffice = ({ replicas, inSyncMin = 1 }: PartitionView): boolean =>
    replicas.length < (before?.replicas.length ?? 0) &&
    sparedIds.length >= Math.max(inSyncMin, before?.inSyncMin ?? 1, ...minimums);
  const state = findStateAt(harm, harm.fromMs, findings);
  // A successor without enough in-sync replicas could neither have acknowledged records nor have shown them to readers.
  const hadSuccessor = state !== undefined && wouldSuffice(state);
  const waits = findings.episodes
    .flatMap(({ outages }) => outages.filter(({ partition }) => partition === harm.partition))
    .flatMap((outage) => outage.waits.filter(({ reason }) => reason === 'noInSyncReplica'));
  if (hadSuccessor && sumWithin(waits, harm) >= lengthOf(harm) * wholePauseShareMin)
    return { ...change, role: 'withFailure' };
  return blameShortage(change, harm, wouldSuffice, findings);
}

function blameThrottle(change: PerformedChange, harm: HarmPeriod, findings: Findings): BlamedChange | null {
  const wait = findThrottledWait(harm, findings);
  if (wait?.change.atMs !== change.atMs || harm.errors?.some(isRefusal) === true) return null;
  if (wait.waitedMs >= lengthOf(harm) * wholePauseShareMin)
    return { ...change, role: 'alone', mechanism: 'throttledMove' };
  return null;
}

function isNewPartition({ atMs }: PerformedChange, topic: string, harm: HarmPeriod, findings: Findings): boolean {
  const name = findings.prefix + topic;
  const firstAdded = findPartitionsAt(name, atMs - 1, findings).size;
  return isOfTopic(harm.partition, name) && Number(harm.partition.slice(name.length + 1)) >= firstAdded;
}

/** A client that was also paused on an old partition at the time had another obstacle than the new ones. */
function hasOldPartitionPaused(change: PerformedChange, topic: string, harm: HarmPeriod, findings: Findings): boolean {
  const stated = { fromMs: harm.fromMs, toMs: Math.min(harm.toMs, findings.stepsEndMs ?? Infinity) };
  return findings.gaps
    .filter(({ client, kind }) => client === harm.client && kind === harm.kind)
    .some((gap) => !isNewPartition(change, topic, gap, findings) && isMainPart([gap], stated));
}

function blame(change: PerformedChange, harm: HarmPeriod, findings: Findings): BlamedChange | null {
  const { action, atMs, endMs } = change;
  const { prefix } = findings;
  // A failure of one of the partition's brokers at that time could explain the harm as well.
  const holds = (condition: boolean, isInDoubt = false): BlamedChange | null =>
    condition ? { ...change, role: isInDoubt || hasFailure(harm, findings) ? 'part' : 'alone' } : null;
  switch (action.kind) {
    case 'elect':
      return holds(
        harm.partition === `${prefix}${action.of.topic}-${action.of.partition}` &&
          beganWithHandover(harm, { fromMs: atMs, toMs: endMs + pauseMsMin }, findings),
      );
    case 'reassign':
      if (!listMovedPartitions(action, findings).includes(harm.partition)) return null;
      return (
        holds(beganWithHandover(harm, findMovePeriod(change, harm.partition, findings), findings)) ??
        blameFewerReplicas(change, harm, findings) ??
        blameThrottle(change, harm, findings)
      );
    case 'config':
      return blameConfig(change, action, harm, findings);
    case 'quota':
      return blameQuota(change, action, harm, findings);
    case 'addPartitions':
      // A client can request its metadata from any broker, so any failure can hide the new partitions from it.
      return holds(
        isNewPartition(change, action.topic, harm, findings) &&
          isFirstUse(harm, findings) &&
          !hasOldPartitionPaused(change, action.topic, harm, findings),
        lastsThrough(listStrongFailures(findings), findStatedPart(harm, findings)),
      );
    default:
      return null;
  }
}

/** Whether a harm on a new partition began before its client had used that partition. */
function isFirstUse({ client, partition, fromMs, kind }: HarmPeriod, findings: Findings): boolean {
  const { clients, prefix, originMs } = findings;
  const wasUsed = clients.history.some((event) => {
    if (event.type !== 'read' && event.type !== 'acknowledged') return false;
    const isOwn =
      event.type === 'read'
        ? kind === 'reads' && event.group === prefix + client
        : kind === 'writes' && event.producer === client;
    return isOwn && `${event.topic}-${event.partition}` === partition && event.atMs - originMs < fromMs;
  });
  return !wasUsed;
}

/** Returns the step of the operator that explains a harm, or null if none does. If several steps qualify, each explains only a part. */
export function findChangeBehind(harm: HarmPeriod, findings: Findings): BlamedChange | null {
  const blamed = listPerformedChanges(findings).flatMap((change) => blame(change, harm, findings) ?? []);
  const latest = blamed.at(-1);
  if (latest === undefined) return null;
  const { atMs, clause, role, mechanism } = latest;
  return { atMs, clause, mechanism, role: blamed.some((each) => each.clause !== clause) ? 'part' : role };
}

/** Returns the first step that added partitions to a topic, or null if none did. */
export function findAddedPartitions(topic: string, findings: Findings): BlamedChange | null {
  const [first] = listPerformedChanges(findings).filter(
    ({ action }) => action.kind === 'addPartitions' && action.topic === topic,
  );
  return first === undefined ? null : { atMs: first.atMs, clause: first.clause, role: 'alone' };
}

/** Returns the step without which the controller would not have elected a replica that lacked a producer's records. */
export function findUncleanChange(producer: string, findings: Findings): BlamedChange | null {
  const { lostRecords, episodes, prefix } = findings;
  const lost = lostRecords.filter((record) => record.producer === producer);
  const partitions = new Set(lost.map(({ topic, partition }) => `${topic}-${partition}`));
  const election = episodes
    .flatMap(({ elections }) => elections)
    .find(({ of, isUnclean }) => isUnclean && partitions.has(of));
  if (election === undefined) return null;
  const allows = ({ action }: PerformedChange): boolean =>
    action.kind === 'elect'
      ? action.isUnclean && election.of === `${prefix}${action.of.topic}-${action.of.partition}`
      : allowsUncleanElections(action) && isOfTopic(election.of, prefix + action.topic);
  const change = listPerformedChanges(findings).findLast(
    (each) => each.atMs <= election.decidedAtMs + 1 && allows(each),
  );
  return change === undefined ? null : { atMs: change.atMs, clause: change.clause, role: 'withFailure' };
}

/** Returns the latest step that limited the retention of a topic that had no limit in the file. */
export function findRetentionChange(topic: string, findings: Findings): BlamedChange | null {
  const change = listPerformedChanges(findings).findLast(
    ({ action }) =>
      action.kind === 'config' &&
      action.topic === topic &&
      ['retention.ms', 'retention.bytes'].some((name) => Number(action.set[name]) >= 0),
  );
  const configs = findings.plan.topics.find(({ name }) => name === topic)?.configs ?? {};
  const hadLimit = 'retention.ms' in configs || 'retention.bytes' in configs;
  return change === undefined || hadLimit ? null : { atMs: change.atMs, clause: change.clause, role: 'alone' };
}
