// States what happened to a drill's clients even if it did no harm, such as a fenced process or a coordinator that moved.

import { longestPausesOpening, type ClientOutage } from '../../contract/drill-causes.ts';
import { formatCount, formatDuration, formatList, formatPeriod, plural } from '../../core/text/format.ts';
import { offsetsTopic } from '../../core/partitions/internal-topics.ts';
import { largestOf } from '../../results/episodes/periods.ts';
import type { CopierWorkload } from '../clients/copier-load.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import { describeAddedBroker, listAddedBrokers } from './added-brokers.ts';
import {
  describeCompaction,
  describeCrashes,
  describePendingChanges,
  describeUncheckedRetention,
} from './cluster-observations.ts';
import { describeFencing } from './copier-causes.ts';
import { describeMemberRestarts } from './deployment-causes.ts';
import { describeFailedDirectories } from './failed-directories.ts';
import type { Findings } from './findings.ts';
import { describeMembers } from './member-observations.ts';
import { findCoordinatorPartition, listStates } from './partition-states.ts';
import { findOffsetsRetentionMs, traceGroup } from './repeat-causes.ts';
import { isStartUpPause, listActingSteps } from './start-up.ts';

export function listObservations(findings: Findings): readonly string[] {
  const { copiers, groups, producers } = findings.clients;
  const ofGroups = [...groups.values()].flatMap((group) => [
    ...describeMembers(group),
    ...describeMemberRestarts(group),
    describeLostReads(group, findings),
    describeExpiry(group, findings),
    describeIdleMembers(group, findings),
    describeCoordinatorMove(group, findings),
  ]);
  const sentences = [
    ...describeCrashes(findings),
    ...describeFailedDirectories(findings),
    ...describePendingChanges(findings),
    describeUncheckedRetention(findings),
    ...describeCompaction(findings),
    ...[...copiers.values()].flatMap((copier) => [describeFencing(copier, findings), describeAborts(copier, findings)]),
    ...listAddedBrokers(findings).map(describeAddedBroker),
    describeRevocations(findings),
    ...ofGroups,
    comparePauses('producer', [...producers.keys()], findings),
    comparePauses('group', [...groups.keys()], findings),
  ];
  return [...new Set(sentences.filter((each) => each !== false))];
}

function describeAborts({ plan }: CopierWorkload, { events, prefix }: Findings): string | false {
  const { length } = events.filter(
    ({ entry }) =>
      entry.kind === 'transaction.prepared' &&
      entry.decision === 'abort' &&
      entry.transactionalId === prefix + plan.name,
  );
  return (
    length > 0 &&
    `${plural(length, 'transaction')} of copier “${plan.name}” ${length === 1 ? 'was' : 'were'} aborted. Aborted records stay in the log, and only consumers with read_uncommitted receive them.`
  );
}

function describeLostReads(
  { plan }: ConsumerGroupWorkload,
  { lostRecords, clients, prefix }: Findings,
): string | false {
  if (lostRecords.length === 0) return false;
  const idOf = ({ producer, number }: { producer: string; number: number }): string => `${producer}#${number}`;
  const lost = new Set(lostRecords.map(idOf));
  const read = clients.history.flatMap((event) =>
    event.type === 'read' && event.group === prefix + plan.name ? event.records : [],
  );
  const { size } = new Set(read.map(idOf).filter((id) => lost.has(id)));
  return size > 0 && `Group “${plan.name}” had already read ${formatCount(size)} of the lost records.`;
}

function describeExpiry(group: ConsumerGroupWorkload, findings: Findings): string | false {
  const retention = `${formatPeriod(findOffsetsRetentionMs(findings))} (offsets.retention.minutes)`;
  return (
    traceGroup(group, findings).hasExpired &&
    `The committed offsets of group “${group.plan.name}” expired, because it had no members for ${retention}.`
  );
}

/** Counts the members that had no partition at the last step, because there were too few partitions. */
function countIdleMembers({ plan }: ConsumerGroupWorkload, { samples, stepsEndMs = Infinity }: Findings) {
  const sample = samples.findLast(({ atMs, groups }) => atMs <= stepsEndMs && groups[plan.name]?.reading !== undefined);
  const { members = [], partitions = [] } = sample?.groups[plan.name]?.reading ?? {};
  const running = members.filter(({ state }) => state === 'running');
  const owners = new Set(partitions.map(({ owner }) => owner));
  const isSettled = running.length > partitions.length && !owners.has(null);
  const idle = isSettled ? running.filter(({ name }) => !owners.has(name)).length : 0;
  return { idle, members: running.length, partitions: partitions.length };
}

function describeIdleMembers(group: ConsumerGroupWorkload, findings: Findings): string | false {
  const { idle, members, partitions } = countIdleMembers(group, findings);
  return (
    idle > 0 &&
    `In group “${group.plan.name}”, ${idle} of ${members} members had no partition. The topic has ${plural(partitions, 'partition')}, and only one member of a group reads each.`
  );
}

function describeCoordinatorMove({ plan, observations }: ConsumerGroupWorkload, findings: Findings): string | false {
  const { prefix, originMs, stepsEndMs = Infinity } = findings;
  const partition = findCoordinatorPartition(offsetsTopic, prefix + plan.name, findings);
  const fromMs = listActingSteps(findings)[0]?.startMs;
  // In a drill that was saved from a failure, the coordinators need not be those of the user's groups.
  if (partition === null || fromMs === undefined || findings.plan.original !== undefined) return false;
  // A controlled shutdown can move the coordinator within the millisecond in which its step begins.
  const states = listStates(partition, { fromMs: Math.floor(fromMs) - 1, toMs: stepsEndMs }, findings);
  const led = states.filter(({ state }) => state.leader >= 0);
  const [first, ...later] = led.filter(({ state }, index) => state.leader !== led[index - 1]?.state.leader);
  if (first === undefined || later.length === 0) return false;
  const route = later.map(({ state }) => `to broker ${state.leader}`).join(', then ');
  const move = `The coordinator of group “${plan.name}” moved from broker ${first.state.leader} ${route}`;
  const hasKeptPartitions = observations.releases.every(({ atMs }) => atMs - originMs < fromMs);
  return hasKeptPartitions ? `${move}, and the members kept their partitions without a rebalance.` : `${move}.`;
}

/** Returns the most partitions that one change of the members took from the others, or null if that is unknown. */
function countRevoked({ plan, observations }: ConsumerGroupWorkload, findings: Findings): number | null {
  const { originMs, clients, stepsEndMs = Infinity } = findings;
  const formedMs = (observations.balancedAtMs ?? Infinity) - originMs;
  const changes = listActingSteps(findings).filter((step) => step.client === plan.name && step.disruptsClient === true);
  const counts = changes.flatMap((step, index) => {
    const { startMs } = step;
    const endMs = changes[index + 1]?.startMs ?? stepsEndMs;
    const isWithin = (atMs: number): boolean => atMs >= Math.floor(startMs) && atMs <= endMs;
    const marks = clients.marks.filter(({ client, atMs }) => client.startsWith(`${plan.name}-`) && isWithin(atMs));
    const hasRebalanced = marks.some(({ kind }) => kind === 'assigned');
    if (startMs < formedMs || !hasRebalanced) return [];
    const gone = new Set(marks.flatMap(({ kind, client }) => (kind === 'left' || kind === 'crashed' ? client : [])));
    // A rolling restart replaces every member, so none of them stayed.
    if (findings.plan.steps[step.position ?? step.index]?.action.kind === 'restartMembers') return [];
    const revoked = observations.releases.filter(({ member, atMs }) => isWithin(atMs - originMs) && !gone.has(member));
    return new Set(revoked.map(({ partition }) => partition)).size;
  });
  return largestOf(counts);
}

function describeRevocations(findings: Findings): string | false {
  const parts = [...findings.clients.groups].flatMap(([name, group]) => {
    const count = countRevoked(group, findings);
    if (count === null) return [];
    const partitions = plural(group.partitionPositions().length, 'partition');
    return { count, text: `${count} of ${partitions} in group “${name}”` };
  });
  // A group that revoked nothing is worth a mention only beside one that did.
  const texts = parts.some(({ count }) => count > 0) ? parts.map(({ text }) => text) : [];
  return texts.length > 0 && `From the members that stayed, a rebalance revoked ${formatList(texts)}.`;
}

function comparePauses(kind: 'producer' | 'group', names: readonly string[], findings: Findings): string | false {
  const { gaps, clients, stepsEndMs = Infinity } = findings;
  const isEffect = (gap: ClientOutage): boolean => {
    const group = kind === 'group' ? clients.groups.get(gap.client) : undefined;
    return (
      gap.kind === (kind === 'group' ? 'reads' : 'writes') &&
      gap.isSlow !== true &&
      (group === undefined || !isStartUpPause(gap, group, findings))
    );
  };
  const pauses = names.map((name) => {
    const own = gaps.filter((gap) => gap.client === name && isEffect(gap));
    return { name, own, longestMs: largestOf(own.map(({ fromMs, toMs }) => toMs - fromMs)) };
  });
  const all = pauses.flatMap(({ own }) => own);
  // The length of a pause that the clean-up ended depends on the drill, and not on the client.
  if (names.length < 2 || all.length === 0 || all.some(({ toMs }) => toMs >= stepsEndMs)) return false;
  const parts = pauses
    .sort((one, other) => (other.longestMs ?? 0) - (one.longestMs ?? 0))
    .map(({ name, longestMs }) => `${longestMs === null ? 'none' : formatDuration(longestMs)} for “${name}”`);
  return `${longestPausesOpening} ${kind} was ${formatList(parts)}.`;
}
