// Explains a group's status in one sentence, which names the member or the partitions that decide it.

import { describeRejectedLogin, visibleTopicsPhrase } from '../../contract/coverage.ts';
import { getGroupPosition } from '../../contract/lag-views.ts';
import type { DiagnosedGroup } from '../../contract/stuck-clients.ts';
import type {
  GroupDiagnosis,
  GroupIncident,
  GroupJudgment,
  GroupStatusCause,
  GroupView,
  MissedRecords,
} from '../../contract/views.ts';
import { formatAge, formatCount, formatList, formatPeriod, plural } from '../../core/text/format.ts';
import { partitionName } from '../../core/ids.ts';
import { buildMemberDisplayNames } from '../../core/clients/member-name.ts';
import { describeClient } from './group-services.ts';
import { findLibrarySettings, librarySettings, nameSetting, type LibrarySettings } from './client-settings.ts';

type JudgedGroup = Pick<GroupView, 'judgment' | 'members' | 'partitions'>;

const namedTopicsMax = 3;

const knownStateTexts: Readonly<Record<NonNullable<GroupJudgment['knownState']>, string>> = {
  exited: 'Its process has exited.',
  lostCoordinator:
    'It has not committed since its coordinator failed or moved, so it may still be rejoining its group.',
  rebalancing: 'The group is rebalancing, so its members have no partitions to read.',
};

/** Returns the known or the possible reasons for the cause `no-commit`, with a leading space. */
export function explainMissingCommits(judgment: GroupJudgment): string {
  const { isHeldBack, isIsolationUnknown, observedCommits, subject, knownState } = judgment;
  if (knownState !== undefined) return ` ${knownStateTexts[knownState]}`;
  if (isIsolationUnknown === true)
    return ' It has stopped at an open transaction, which holds back a consumer that reads only committed records.';
  if (isHeldBack === true) return ' An open transaction has held it back, so it has had nothing to commit.';
  if (!subject?.memberId) return '';
  const failure = 'it may keep failing on one record, for example in its deserializer';
  if (observedCommits === 'elsewhere')
    return ` It commits in other partitions, so ${failure}, or it may have paused the partition.`;
  if (observedCommits === 'earlier') return ` It committed earlier, so its handler may be hung, or ${failure}.`;
  const unfetched = judgment.isFetchObserved ? '' : 'it may not be fetching at all, ';
  return ` No commit has been observed since this member appeared, so ${unfetched}its handler may be hung, ${failure}, or its commits may be switched off.`;
}

/** Returns the compressed batch at which the last consumer disconnected, with a leading space, or an empty string. */
export function explainLastFetch({ lastFetch }: GroupJudgment): string {
  if (lastFetch === undefined) return '';
  const { partition, offset, codec } = lastFetch;
  return ` The last consumer of ${partition} fetched from offset ${offset}, received a batch with ${codec} compression, and disconnected without committing it. One possible cause is that it lacks a library for ${codec}.`;
}

/** Offsets show only that nothing waits. A group that was reset, or started at the log end, has not read the records. */
function describeNoLag({ skippedOffsets }: GroupJudgment): string {
  if (skippedOffsets === undefined) return 'No record is waiting for the group.';
  return `No record is waiting, but the group skipped ${plural(skippedOffsets, 'offset')}: it was moved forward while it had no members.`;
}

export function describeMemberCount(group: {
  readonly members: readonly unknown[];
  readonly areMembersHidden?: boolean | undefined;
}): string {
  return group.areMembersHidden === true ? 'members hidden' : plural(group.members.length, 'member');
}

/** Returns null if the group has not been judged yet. */
export function explainGroupStatus(group: JudgedGroup): string | null {
  if (group.judgment === undefined) return null;
  const { cause, coverage, subject, brokersRejectingLogin, hiddenTopics = [] } = group.judgment;
  const unnamedCount = hiddenTopics.length - namedTopicsMax;
  const hidden =
    hiddenTopics.length === 0
      ? ''
      : formatList([
          ...hiddenTopics.slice(0, namedTopicsMax),
          ...(unnamedCount > 0 ? [plural(unnamedCount, 'more topic')] : []),
        ]);
  if (
    cause === 'unknown-lag' &&
    coverage === 'partial' &&
    group.partitions.every(({ topic }) => hiddenTopics.includes(topic))
  )
    return `The status is unknown, because this login cannot see ${hidden || 'any offsets of the group'}.`;
  const { memberId = null, partitions = [], partitionCount = 0, otherPartitionCount = 0 } = subject ?? {};
  const more = partitionCount - partitions.length;
  const names = formatList([...partitions, ...(more > 0 ? [plural(more, 'more partition')] : [])]);
  const reader =
    memberId === null ? 'The group' : `Member ${buildMemberDisplayNames(group.members).get(memberId) ?? memberId}`;
  const rejection = brokersRejectingLogin === undefined ? '' : `: ${describeRejectedLogin(brokersRejectingLogin)}`;
  const { observation } = group.judgment;
  const hasExited = group.members.some((each) => each.memberId === memberId && each.exitedMs !== undefined);
  const stalled = `${observation?.service || observation?.clientId ? describeClient(observation) : 'A consumer'} is stalled on ${names}.`;
  const sentences: Readonly<Record<GroupStatusCause, string>> = {
    restarted: `A consumer disconnected with uncommitted records in ${names}, and nothing has been committed there since.`,
    restarting: stalled,
    'stale-replica': stalled,
    rejoining: stalled,
    refetching: stalled,
    'left-group': stalled,
    'commits-ended': stalled,
    'last-record': `${reader} stays one record behind in ${names}.`,
    'commits-refused': `The commits for ${names} are refused.`,
    'one-short': `${reader} stays one record behind in ${names}.`,
    'started-at-end': `${reader} waits for new records in ${names}.`,
    fetching: `${reader} is reading ${names}.`,
    'all-read': describeNoLag(group.judgment),
    'keeping-up': 'The group keeps up with the writes in every partition.',
    'caught-up-where-visible': `The group is caught up on ${visibleTopicsPhrase}.`,
    shrinking: `${reader} is working off a backlog in ${names}.`,
    growing: `${reader} is behind in ${names}, and its lag is not shrinking.`,
    overtaken: `The group has skipped deleted records in ${names}, so its commits do not show that it keeps up.`,
    'no-commit': `${reader} is not committing in ${names}, where records are waiting.${explainMissingCommits(group.judgment)}`,
    disconnected: `${reader} has ${hasExited ? 'exited' : 'disconnected'}, but still owns ${names}.`,
    unassigned: `No member reads ${names}${more > 0 ? '' : describeBacklog(group, partitions)}.`,
    rewound: `The committed offset of ${names} moved back in the last minute.`,
    'no-members': `The group has no members, and has lag in ${names}.`,
    'no-membership': 'A consumer is connected without membership, so the lag shows only its last commit.',
    unobserved:
      group.members.length === 0 && group.judgment?.coverage === 'complete'
        ? `The group has no members and has lag in ${names}, but it is too early to call it stopped.`
        : `The status is unknown, because too few commits have been observed in ${names}.`,
    'unknown-lag': `The status is unknown, because the offsets do not show what was read${subject === undefined ? '' : ` in ${names}`}.`,
    'old-commit': `Records have waited in ${names} for over a minute without a commit. The consumer may be hung, or may commit only rarely.`,
    'old-log-end': `The status is unknown, because the log end of ${names} cannot be read${rejection}.`,
    'old-offsets': `The status is unknown, because the group's current offsets cannot be read${rejection}.`,
  };
  const others =
    otherPartitionCount > 0 ? ` The same applies to ${plural(otherPartitionCount, 'other partition')}.` : '';
  const isPartial = coverage === 'partial' && cause !== 'caught-up-where-visible';
  const detail = describeObservation(group.judgment);
  return `${sentences[cause]}${detail === null ? '' : ` ${detail}`}${others}${explainLastFetch(group.judgment)}${isPartial ? ` This covers ${visibleTopicsPhrase}.` : ''}${hidden && ` This login cannot see ${hidden}.`}`;
}

/** States what was observed of the consumer, with a possible cause. Returns null if only its lag is known. */
export function describeObservation({ cause, observation }: GroupJudgment): string | null {
  const { count = 0, error = '', isFromMember, clientId = '', service } = observation ?? {};
  const times = plural(count, 'time');
  const library = findLibrarySettings({ clientId, software: observation?.software });
  const pollInterval = nameSetting(library, 'pollInterval');
  const sessionHint = describeSessionLimit(observation, library);
  const connection = observation?.isConnectionUnknown === true ? 'has not been seen to exit' : 'is still connected';
  const codec =
    observation?.codec === undefined ? '' : `, or it may lack a library for their ${observation.codec} compression`;
  const outsider =
    isFromMember === false && error === 'UNKNOWN_MEMBER_ID'
      ? `; it is not a member, so another service may use the same ${nameSetting(library, 'groupId')}`
      : error === 'UNKNOWN_MEMBER_ID' && sessionHint !== null
        ? `; ${sessionHint}`
        : '';
  const sentences: Partial<Record<GroupStatusCause, string>> = {
    restarting: `It fetched the same records and disconnected ${times} without a commit; a record may make it crash${codec}.`,
    rejoining: `It fetched the same records ${times}, and rejoined without a commit; ${sessionHint ?? `it may exceed its ${pollInterval}`}.`,
    'stale-replica': `It fetches from broker ${observation?.brokerId}, whose replica is out of sync and has no newer records. Reconnect that broker, or make the consumer return to the leader by restarting it.`,
    refetching: `It fetched the same records ${times} without a commit; it may be retrying one of them${codec}.`,
    'left-group': `It left the group with uncommitted records, but ${connection}; ${sessionHint ?? `it may be hung, and have exceeded its ${pollInterval}`}.`,
    'commits-refused': `${plural(count, 'commit')} of ${describeClient({ clientId, service }, 'client')} failed with ${error}${outsider}.`,
    'commits-ended':
      'It is connected without membership, but its regular commits have stopped; its handler may be blocked.',
    'one-short':
      'Its commits end one record before the log end; it may commit a record’s offset instead of the next offset.',
    'started-at-end': 'It started at the log end instead of the earliest offset, and has had nothing to commit there.',
    'last-record':
      'Only the last record is uncommitted; it may be stuck there, or commit a record’s offset instead of the next offset.',
    fetching: 'It has started to fetch, but its commits do not show yet whether it processes the records.',
  };
  return sentences[cause] ?? null;
}

/**
 * KafkaJS has no `max.poll.interval.ms`. It sends no heartbeat during a handler, so its session expires instead. It does
 * not report its name, so only its default client id identifies it. Returns null if nothing points to the session.
 */
function describeSessionLimit(observation: GroupJudgment['observation'], library: LibrarySettings): string | null {
  const advice = `must finish within ${nameSetting(librarySettings.kafkajs, 'sessionTimeout')}, or call heartbeat()`;
  if (library === librarySettings.kafkajs) return `a KafkaJS handler ${advice}`;
  if (observation?.expiredSessionMs === undefined) return null;
  const silence = `it sent no heartbeat for ${formatPeriod(observation.expiredSessionMs)}, as when a process is paused`;
  // Only a client that reports no name can be KafkaJS.
  return library.title === null && observation.software === undefined
    ? `${silence}. With KafkaJS, a handler ${advice}`
    : silence;
}

export function describeMissedRecords({ count, partitions, isObserved }: MissedRecords): string {
  const more = partitions.length - namedTopicsMax;
  const names = formatList([
    ...partitions.slice(0, namedTopicsMax),
    ...(more > 0 ? [plural(more, 'more partition')] : []),
  ]);
  const deleted = `${plural(count, 'record')} of ${names} ${count === 1 ? 'was' : 'were'} deleted before the group`;
  const object = count === 1 ? 'it' : 'them';
  return isObserved
    ? `About ${deleted} read ${object}.`
    : `${deleted} committed ${object}. Its consumer may have read some.`;
}

export function describeIncident({ sentence, endedWallMs }: GroupIncident, wallMs: number): string {
  if (endedWallMs === null) return `Last incident, whose partitions have had no commit since. At the time: ${sentence}`;
  return `Last incident, ended ${formatAge(Math.max(0, wallMs - endedWallMs))}. At the time: ${sentence}`;
}

/**
 * The cause under which a check lists each diagnosis besides the group's status. Refusals are reported as `stuck-client`,
 * transactions and a start at the end belong to the status, and idle members keep no record waiting.
 */
const checkedCauses: Readonly<Record<GroupDiagnosis['cause'], DiagnosedGroup['cause']>> = {
  rebalances: 'rebalances',
  topic: 'other',
  deadMember: 'other',
  silentMember: 'other',
  assignment: 'other',
  denied: undefined,
  refused: undefined,
  coordinator: undefined,
  transaction: undefined,
  latest: undefined,
  idleMembers: undefined,
};

/** Lists the causes that a check cannot derive from two samples of the offsets. A group can have several entries. */
export function listDiagnosedGroups(groups: readonly GroupView[]): DiagnosedGroup[] {
  return groups.flatMap((group) => {
    const { groupId, diagnosis } = group;
    const cause = diagnosis && checkedCauses[diagnosis.cause];
    const own = diagnosis && cause ? [{ groupId, isStalled: false, reason: diagnosis.sentence, cause }] : [];
    const reason = group.missedRecords && describeMissedRecords(group.missedRecords);
    const missed =
      reason === undefined ? [] : [{ groupId, isStalled: false, reason, cause: 'missed-records' } as const];
    return [explainStatusToCheck(group) ?? [], own, missed].flat();
  });
}

function explainStatusToCheck(group: GroupView): DiagnosedGroup | undefined {
  const { groupId, judgment, diagnosis } = group;
  if (judgment === undefined) return undefined;
  const { cause, isHeldBack = false } = judgment;
  const isStalled = group.status === 'stalled';
  const reason = explainGroupStatus(group) ?? '';
  const isObserved =
    judgment.knownState !== undefined || (cause !== 'fetching' && describeObservation(judgment) !== null);
  if (isObserved && (cause !== 'last-record' || isStalled))
    return { groupId, isStalled, reason, ...(cause === 'started-at-end' && { cause }) };
  // A member can also hang before it reaches the transaction, and the check of the offsets must still report that.
  if (diagnosis?.cause === 'transaction' && (isHeldBack || cause !== 'no-commit'))
    return { groupId, isStalled, reason: diagnosis.sentence, cause: 'transaction' };
  return isHeldBack ? { groupId, isStalled, reason, cause: 'transaction' } : undefined;
}

function describeBacklog({ partitions }: JudgedGroup, names: readonly string[]): string {
  const backlog = partitions
    .filter(({ topic, partition }) => names.includes(partitionName(topic, partition)))
    .reduce(
      (sum, each) => sum + (each.logEndOffset ?? NaN) - (getGroupPosition(each) ?? each.logStartOffset ?? NaN),
      0,
    );
  return backlog > 0 ? `, which ${names.length === 1 ? 'has' : 'have'} a backlog of ${formatCount(backlog)}` : '';
}
