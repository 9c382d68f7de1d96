// Explains in one sentence why a consumer gets no records. The module does no I/O.

import { listGroupTopics } from '../../contract/lag-views.ts';
import type { AbsentGroup, GroupDiagnosis, GroupPartitionView, GroupView, JournalEvent } from '../../contract/views.ts';
import type { StuckClient } from '../../contract/stuck-clients.ts';
import type { ConsumerSignal } from '../../core/clients/consumer-signals.ts';
import { formatCount, formatList, plural } from '../../core/text/format.ts';
import { partitionName } from '../../core/ids.ts';
import {
  citeChoice,
  findLibrarySettings,
  findSharedLibrarySettings,
  type LibrarySettings,
} from '../common/client-settings.ts';
import { pollTimeoutReason } from './group-incidents.ts';
import { clientOf } from './group-signals.ts';

type ReadPartition = Pick<GroupPartitionView, 'topic' | 'partition' | 'logStartOffset'> & {
  readonly clientId: string;
  readonly committedOffset?: number | null;
  readonly logEndOffset?: number | null;
} & Pick<GroupPartitionView, 'fetchedOffset' | 'firstFetchOffset'>;

export type DiagnosisEvidence = {
  readonly monotonicMs: number;
  /** The signals that were matched with this group. */
  readonly signals: readonly ConsumerSignal[];
  /** The clients that were refused the group, as `judgeClients` found them. */
  readonly stuckClients: readonly StuckClient[];
  /** The current denials of topics that were matched with no group, such as those that began long after a join. */
  readonly unmatchedDenials: readonly Extract<ConsumerSignal, { kind: 'topicDenied' }>[];
  /** The signals of all clients about partitions, which are matched by the group's assignment. */
  partitionSignals(clientId: string, partition: string): readonly ConsumerSignal[];
  /** The partitions that the group's consumers may read without membership. */
  readonly readPartitions: readonly ReadPartition[];
  /** The group's events, oldest first. */
  readonly events: readonly JournalEvent[];
  /** The open transaction that polling has found, on a cluster whose brokers report no signals. */
  readonly polledHold?: GroupDiagnosis | undefined;
  /** False if topics may be hidden from Highwater, so that an unlisted topic may exist. */
  readonly seesAllTopics: boolean;
  hasTopic(topic: string): boolean;
  /** Returns the existing topic that `topic` is probably a misspelling of. */
  likelyTopic(topic: string): string | null;
  /** Returns null if it is unknown whether the topic ever had a record. */
  wasWritten(topic: string): boolean | null;
  /** Returns when the client last received records from the partition, or -Infinity. */
  deliveredMs(clientId: string, partition: string): number;
};

/** A transaction is reported once it has held a consumer back for this long. */
const heldBackMsMin = 3000;
/**
 * Rebalances count as constant if they started in `rebalancePeriodsMin` different periods of the last minute. Members
 * that start together cause several rebalances, but within one or two periods.
 */
const rebalancePeriodMs = 5000;
const rebalancePeriodsMin = 4;
const minuteMs = 60_000;
/** Healthy members rejoin within their heartbeat interval, and a new group waits for more. Both are 3 s by default. */
const longRebalanceMs = 7000;
/** Rebalances count as over once the pause is half as long again as their longest gap, and at the latest after this. */
const settledMs = 20_000;

type Assignments = Pick<GroupView, 'members' | 'partitions'>;
const noAssignments: Assignments = { members: [], partitions: [] };

/** Returns the first reason that applies, or undefined if none does. */
export function diagnoseGroup(group: GroupView, evidence: DiagnosisEvidence): GroupDiagnosis | undefined {
  const topics = listGroupTopics(group);
  const hasMembers = group.members.length > 0;
  // Only the signals of its members matter for a group that has any. A client that exits on a denial may not leave its
  // group, so a denial also counts after its connection has closed.
  const clientIds = new Set(group.members.map(({ clientId }) => clientId));
  const signals = evidence.signals.filter(
    ({ kind, closedMs, clientId }) =>
      !hasMembers || (clientIds.has(clientId) && (closedMs === null || kind === 'topicDenied')),
  );
  const isOwn = (signal: ConsumerSignal): boolean =>
    !('topic' in signal) ||
    topics.includes(signal.topic) ||
    (!hasMembers && concernsGroup(signal, signals)) ||
    signals.some((each) => 'groupId' in each && each.connectionId === signal.connectionId);
  const own = signals.filter(isOwn);
  // ACLs apply to a principal and a host, so the denial of another principal with the same client id does not count.
  const knownClients = new Set(evidence.signals.filter((each) => 'groupId' in each).map(clientOf));
  const laterDenials = evidence.unmatchedDenials.filter(
    (each) =>
      clientIds.has(each.clientId) &&
      topics.includes(each.topic) &&
      (knownClients.size === 0 || knownClients.has(clientOf(each))),
  );
  const subscribed = evidence.seesAllTopics ? (group.unassignedTopics ?? []) : [];
  return (
    explainDenial([...own, ...laterDenials]) ??
    explainStuckClient(evidence.stuckClients, group) ??
    explainMissingTopic([...subscribed, ...listMissingTopics(own)], evidence) ??
    explainDeadMember(group) ??
    explainLongRebalance(group, evidence) ??
    explainMissingAssignment(group, evidence) ??
    // The status already names the cause of the rebalances of a consumer that keeps restarting or rejoining.
    (group.judgment?.observation?.offset === undefined ? explainRebalances(evidence) : undefined) ??
    explainMemberChanges(evidence) ??
    (hasMembers ? explainUnwrittenTopic(topics, evidence) : undefined) ??
    evidence.polledHold ??
    explainHeldOffsets(group, own, evidence) ??
    explainOpenTransaction(group, evidence) ??
    explainStartAtEnd(group, evidence) ??
    explainIdleMembers(group)
  );
}

/** Explains why a group does not exist although a client looked it up. Returns null if no reason is known. */
export function diagnoseAbsentGroup(groupId: string, evidence: DiagnosisEvidence): AbsentGroup | null {
  const signals = evidence.signals.filter((signal) => concernsGroup(signal, evidence.signals));
  const missing = listMissingTopics(signals).filter((topic) => !evidence.hasTopic(topic));
  const diagnosis =
    explainDenial(signals) ??
    explainStuckClient(evidence.stuckClients) ??
    explainMissingTopic(missing, evidence) ??
    explainOpenTransaction(noAssignments, evidence) ??
    explainStartAtEnd(noAssignments, evidence);
  const denied = signals.flatMap((signal) => (signal.kind === 'topicDenied' ? signal.topic : []));
  return diagnosis === undefined ? null : { groupId, topics: [...new Set([...missing, ...denied])].sort(), diagnosis };
}

/** A denied fetch is matched only by its client and its time, so the group must have requested offsets of its topic. */
function concernsGroup(signal: ConsumerSignal, signals: readonly ConsumerSignal[]): boolean {
  if (signal.kind !== 'topicDenied' || signal.operation !== 'Read') return true;
  const isOfTopic = (name: string): boolean => name.slice(0, name.lastIndexOf('-')) === signal.topic;
  return signals.some((each) => each.kind === 'uncommitted' && each.partitions.some(isOfTopic));
}

function listMissingTopics(signals: readonly ConsumerSignal[]): string[] {
  return signals.flatMap((signal) => (signal.kind === 'topicMissing' ? signal.topic : []));
}

export function explainDenial(signals: readonly ConsumerSignal[]): GroupDiagnosis | undefined {
  const denial =
    signals.find(({ kind }) => kind === 'groupDenied') ?? signals.find(({ kind }) => kind === 'topicDenied');
  if (denial === undefined) return undefined;
  // Permission to read or to write implies Describe, so a client that lacks Describe has neither.
  const verb = denial.kind === 'topicDenied' && denial.operation === 'Describe' ? 'read or write' : 'read';
  const resource = denial.kind === 'topicDenied' ? `topic ${denial.topic}` : 'this group';
  return { cause: 'denied', sentence: `The ACLs do not allow ${denial.principal} to ${verb} ${resource}.` };
}

function explainStuckClient(clients: readonly StuckClient[], group?: GroupView): GroupDiagnosis | undefined {
  // The status already reports a series of refused commits.
  const [first, ...rest] = clients.filter(
    ({ api }) => api !== 'OffsetCommit' || group?.judgment?.cause !== 'commits-refused',
  );
  if (first === undefined) return undefined;
  const { reason } = first;
  const otherCount = new Set(rest.map(({ clientId }) => clientId).filter((id) => id !== first.clientId)).size;
  const others = `${plural(otherCount, 'other client was', 'other clients were')} also refused.`;
  const sentence = otherCount === 0 ? first.sentence : `${first.sentence} ${others}`;
  return { cause: reason === 'no-coordinator' ? 'coordinator' : reason === 'denied' ? reason : 'refused', sentence };
}

function explainMissingTopic(topics: readonly string[], evidence: DiagnosisEvidence): GroupDiagnosis | undefined {
  const topic = topics.find((each) => !evidence.hasTopic(each));
  if (topic === undefined) return undefined;
  const likely = evidence.likelyTopic(topic);
  const ending = likely === null ? '.' : `; did you mean ${likely}?`;
  const sentence = `A consumer subscribes to topic ${topic}, which does not exist${ending}`;
  return { cause: 'topic', sentence, topic: { name: topic, exists: false } };
}

/** Java and kafkajs consumers create the topics that they subscribe to, so a misspelled topic usually exists. */
function explainUnwrittenTopic(topics: readonly string[], evidence: DiagnosisEvidence): GroupDiagnosis | undefined {
  for (const topic of topics) {
    const likely = findMisspelling(topic, topics, evidence);
    if (likely === undefined) continue;
    const sentence = `A consumer subscribes to topic ${topic}, which has never had a record; did you mean ${likely}?`;
    return { cause: 'topic', sentence, topic: { name: topic, exists: true } };
  }
  return undefined;
}

/** Returns a similar topic that has records and is not among those read, if `topic` has never had a record. */
export function findMisspelling(
  topic: string,
  read: readonly string[],
  evidence: Pick<DiagnosisEvidence, 'wasWritten' | 'likelyTopic'>,
): string | undefined {
  const likely = evidence.wasWritten(topic) === false ? evidence.likelyTopic(topic) : null;
  if (likely === null || read.includes(likely) || evidence.wasWritten(likely) !== true) return undefined;
  // Names such as orders-v1 and orders-v2, or tenant-a and tenant-b, differ on purpose.
  const stemOf = (name: string): string => name.replaceAll(/\d|(?<![a-z])[a-z](?![a-z])/gi, '');
  return stemOf(likely) === stemOf(topic) ? undefined : likely;
}

function explainDeadMember({ awaitedMembers = [], members: all }: GroupView): GroupDiagnosis | undefined {
  if (awaitedMembers.length === 0) return undefined;
  const names = awaitedMembers.map(({ clientId }) => {
    const own = all.filter((each) => each.clientId === clientId);
    const gone = own.filter(({ disconnectedMs }) => disconnectedMs !== undefined);
    const services = new Set((gone.length > 0 ? gone : own).map(({ service }) => service));
    return (services.size === 1 ? [...services][0] : undefined) ?? (clientId || 'no client id');
  });
  const clients = formatList([...new Set(names)]);
  const members = awaitedMembers.length === 1 ? 'a member' : plural(awaitedMembers.length, 'member');
  const sentence = `The group waits for ${members} (${clients}) that disconnected without leaving, as a killed process does.`;
  return { cause: 'deadMember', sentence };
}

function explainLongRebalance({ state }: GroupView, evidence: DiagnosisEvidence): GroupDiagnosis | undefined {
  const started = evidence.events.findLast(({ entry }) => entry.kind === 'group.rebalancing');
  if (state !== 'PreparingRebalance' || started === undefined) return undefined;
  if (evidence.monotonicMs - started.monotonicMs < longRebalanceMs) return undefined;
  const sentence = 'A rebalance waits for a member that has not rejoined, because it is paused, busy or was killed.';
  return { cause: 'silentMember', sentence };
}

/** All members have joined, and the coordinator only passes on what the assignor in one of them computes. */
function explainMissingAssignment(
  { state }: GroupView,
  { events, monotonicMs }: DiagnosisEvidence,
): GroupDiagnosis | undefined {
  const changedMs = events.at(-1)?.monotonicMs ?? -Infinity;
  if (state !== 'CompletingRebalance' || monotonicMs - changedMs < longRebalanceMs) return undefined;
  const sentence =
    'The group’s leader has not sent an assignment, so no member has a partition. Its assignor may be stuck.';
  return { cause: 'assignment', sentence };
}

function explainRebalances({ events, monotonicMs }: DiagnosisEvidence): GroupDiagnosis | undefined {
  const recent = events.filter((event) => monotonicMs - event.monotonicMs <= minuteMs);
  const timesOf = (list: readonly JournalEvent[]): number[] =>
    list.flatMap((event) => (event.entry.kind === 'group.rebalancing' ? event.monotonicMs : []));
  // A reset of the offsets or a quiet period ends a series, and the one rebalance of the next start does not revive it.
  const resetIndex = recent.findLastIndex(({ entry }) => entry.kind === 'group.offsetsReset');
  const sinceReset = timesOf(recent.slice(resetIndex + 1));
  const first = sinceReset.findLastIndex((atMs, index) => atMs - (sinceReset[index - 1] ?? -Infinity) > settledMs);
  const series = sinceReset.slice(first);
  if (!isConstant(series, monotonicMs)) return undefined;
  // A clean restart causes one rebalance when the member leaves and another when it joins, but is only one interruption.
  const withoutLeaves = timesOf(recent.filter((_, index) => !isCleanLeave(recent[index - 1])));
  if (countBursts(withoutLeaves.filter((atMs) => series.includes(atMs))) < rebalancePeriodsMin) return undefined;
  const removal = recent.flatMap(({ entry }) => (entry.kind === 'group.memberRemoved' ? entry.reason : [])).at(-1);
  const detail = removal === undefined ? '' : ` (last member removed: ${removal.replace(/: not provided$/, '')})`;
  const sentence = `The group rebalanced ${timesOf(recent).length} times in the last minute, which keeps interrupting its consumers${detail}.`;
  return { cause: 'rebalances', sentence };
}

function isCleanLeave(event: JournalEvent | undefined): boolean {
  if (event?.entry.kind !== 'group.memberRemoved') return false;
  return event.entry.expiredSessionMs === undefined && !event.entry.reason.includes(pollTimeoutReason);
}

/** The instances of a service join shortly after each other, so times within one period of the first count once. */
function countBursts(timesMs: readonly number[]): number {
  let [count, beganMs] = [0, -Infinity];
  for (const atMs of timesMs) if (atMs - beganMs >= rebalancePeriodMs) [count, beganMs] = [count + 1, atMs];
  return count;
}

/** A poll shows no rebalances, and misses a member that joins and leaves before the next one. */
function explainMemberChanges({ events, monotonicMs }: DiagnosisEvidence): GroupDiagnosis | undefined {
  const recent = events.filter((event) => event.source === 'observer' && monotonicMs - event.monotonicMs <= minuteMs);
  const timesOf = (kind: JournalEvent['entry']['kind']): number[] =>
    recent.flatMap((event) => (event.entry.kind === kind ? event.monotonicMs : []));
  const [joins, leaves] = [timesOf('group.memberJoined'), timesOf('group.memberRemoved')];
  if (!isConstant(joins, monotonicMs) || !isConstant(leaves, monotonicMs)) return undefined;
  const sentence = `Members keep joining and leaving: at least ${plural(joins.length, 'member')} joined in the last minute, and at least ${formatCount(leaves.length)} left.`;
  return { cause: 'rebalances', sentence };
}

function isConstant(timesMs: readonly number[], nowMs: number): boolean {
  const periods = new Set(timesMs.map((atMs) => Math.floor(atMs / rebalancePeriodMs)));
  const gapsMs = timesMs.slice(1).map((atMs, index) => atMs - (timesMs[index] ?? atMs));
  const patienceMs = Math.min(settledMs, Math.max(rebalancePeriodMs, 1.5 * Math.max(...gapsMs)));
  return periods.size >= rebalancePeriodsMin && nowMs - Math.max(...timesMs) <= patienceMs;
}

/** Lists the assigned partitions, each with its member's client id and that client's signals about it. */
function listAssignments(group: Assignments, evidence: DiagnosisEvidence) {
  const clientIds = new Map(group.members.map(({ memberId, clientId }) => [memberId, clientId]));
  const assigned = group.partitions.flatMap((partition): ReadPartition | [] => {
    const clientId = clientIds.get(partition.memberId ?? '');
    return clientId === undefined ? [] : { ...partition, clientId };
  });
  return [...assigned, ...evidence.readPartitions].map(({ clientId, ...partition }) => {
    const name = partitionName(partition.topic, partition.partition);
    const signals = evidence.partitionSignals(clientId, name);
    return { ...partition, name, signals, deliveredMs: evidence.deliveredMs(clientId, name) };
  });
}

function explainHeldOffsets(
  { partitions }: GroupView,
  signals: readonly ConsumerSignal[],
  { monotonicMs }: DiagnosisEvidence,
): GroupDiagnosis | undefined {
  const isHeld = ({ kind, closedMs, sinceMs }: ConsumerSignal): boolean =>
    kind === 'offsetsHeld' && closedMs === null && monotonicMs - sinceMs >= heldBackMsMin;
  if (!signals.some(isHeld)) return undefined;
  const sentence =
    'A consumer cannot get its position, because an open transaction holds the group’s offsets. If its producer has died, this lasts until its transaction timeout ends.';
  const heldPartitions = partitions.map(({ topic, partition }) => partitionName(topic, partition));
  return { cause: 'transaction', sentence, heldPartitions };
}

function explainOpenTransaction(group: Assignments, evidence: DiagnosisEvidence): GroupDiagnosis | undefined {
  let sentence: string | undefined;
  const heldPartitions: string[] = [];
  for (const { name, signals, deliveredMs, ...offsets } of listAssignments(group, evidence)) {
    const position = offsets.committedOffset ?? offsets.firstFetchOffset ?? offsets.logStartOffset ?? 0;
    for (const signal of signals) {
      if (signal.kind !== 'heldBack' || evidence.monotonicMs - Math.max(signal.sinceMs, deliveredMs) < heldBackMsMin)
        continue;
      // A group that has read past the offset only shares its client id with the consumer that is held back.
      if (Math.max(offsets.committedOffset ?? 0, offsets.fetchedOffset ?? 0) > signal.offset) continue;
      sentence ??= `An open transaction holds back ${name} from offset ${formatCount(signal.offset)}, because the consumer reads only committed records${citeChoice(findLibrarySettings(signal), 'readCommitted')}.`;
      // The last offset before the transaction may be the marker of an earlier one, which consumers need not commit.
      if (position >= signal.offset - 1 && !heldPartitions.includes(name)) heldPartitions.push(name);
    }
  }
  return sentence === undefined ? undefined : { cause: 'transaction', sentence, heldPartitions };
}

function explainStartAtEnd(group: Assignments, evidence: DiagnosisEvidence): GroupDiagnosis | undefined {
  const lookups = evidence.signals.flatMap((each) =>
    each.kind === 'uncommitted' && each.closedMs === null ? each : [],
  );
  if (lookups.length === 0) return undefined;
  const uncommittedMs = new Map(
    lookups.flatMap(({ partitions, sinceMs }) => partitions.map((name) => [name, sinceMs] as const)),
  );
  const firstMs = Math.min(...lookups.map(({ sinceMs }) => sinceMs));
  const skipped = new Map<string, number>();
  const assignments = listAssignments(group, evidence);
  for (const { name, signals, deliveredMs, logStartOffset = null } of assignments) {
    if (deliveredMs >= firstMs) return undefined;
    const start = signals.find(
      (each) => each.kind === 'startedAtEnd' && each.sinceMs >= (uncommittedMs.get(name) ?? Infinity),
    );
    if (start?.kind !== 'startedAtEnd') continue;
    if (logStartOffset === null) return undefined;
    skipped.set(name, Math.max(0, start.offset - logStartOffset));
  }
  const count = [...skipped.values()].reduce((sum, each) => sum + each, 0);
  if (count === 0) return undefined;
  const isLowerBound = assignments.some(
    ({ name, committedOffset, logStartOffset, logEndOffset }) =>
      !skipped.has(name) &&
      (uncommittedMs.has(name) || committedOffset === null) &&
      (logEndOffset ?? Infinity) > (logStartOffset ?? 0),
  );
  return { cause: 'latest', sentence: describeStartAtEnd({ count, isLowerBound }, findSharedLibrarySettings(lookups)) };
}

/** The count is a lower bound if the start was not observed in a partition that may have records and had no offset. */
export function describeStartAtEnd(
  { count, isLowerBound }: { readonly count: number; readonly isLowerBound: boolean },
  library: LibrarySettings,
  topics: readonly string[] = [],
): string {
  const records = `${isLowerBound ? 'at least ' : ''}${plural(count, 'record')}${topics.length === 0 ? '' : ` of ${formatList(topics)}`}`;
  return `The group had no committed offset, so it started at the end${citeChoice(library, 'startAtLatest')} and skipped ${records}.`;
}

function explainIdleMembers({ protocolType, state, members, partitions }: GroupView): GroupDiagnosis | undefined {
  const idle = members.filter(({ partitionCount }) => partitionCount === 0).length;
  const assigned = partitions.filter(({ memberId }) => memberId !== null).length;
  if (protocolType !== 'consumer' || state !== 'Stable' || idle === 0 || assigned === 0) return undefined;
  const reason =
    assigned < members.length
      ? `the group has more members than its ${plural(assigned, 'partition')}`
      : `the assignor gave all ${assigned} partitions to the other members`;
  const sentence = `${idle} of ${members.length} members ${idle === 1 ? 'gets' : 'get'} nothing, because ${reason}.`;
  return { cause: 'idleMembers', sentence };
}
