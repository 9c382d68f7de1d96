// Decides a group's status. The lag monitor, `group wait`, the check and the watch collect evidence in different ways,
// and all pass it to this pure function. It judges each partition together with its member, and the group gets the
// status of its worst partition.

import { worstCoverage, type Coverage } from '../../contract/coverage.ts';
import type { GroupJudgment, GroupStatus, GroupStatusCause } from '../../contract/views.ts';
import { commitOverdueMsMin, commitStallMsMin } from '../../core/clients/pauses.ts';

/** A group counts as stopped only after this long without members, so that a restart is not reported as a stop. */
export const stoppedAfterMs = 10_000;
/** The wait after which a consumer without membership or regular commits no longer counts as reading. */
const oldCommitAfterMs = 90_000;
const namedPartitionsMax = 3;

export type Trend = 'keeping-up' | 'shrinking' | 'growing';

/** The evidence about the consumer of a partition. */
export type MemberEvidence = {
  /** Null if the consumer is not a member of the group, or is unknown. */
  readonly memberId: string | null;
  /** The waits after which a commit of this consumer is overdue, and after which the consumer is stalled. */
  readonly overdueMs: number;
  readonly stallMs: number;
  /** True if no whole commit interval has been observed, so a wait beyond `overdueMs` may be normal. */
  readonly isIntervalUnknown?: boolean;
  /** The shortest observed time between two commits, which is an upper bound of the commit interval. */
  readonly shortestGapMs?: number;
  /** The time since the consumer last advanced in a partition in which it is behind. Absent if it never has. */
  readonly sinceBacklogCommitMs?: number;
  /** The time since the consumer last advanced in any partition. Absent if it never has. */
  readonly sinceCommitMs?: number;
  /** Whether the consumer's last commit left a whole backlog that was over 10 % smaller than at the one before. */
  readonly hasBacklogShrunk?: boolean;
  /** The trend of the consumer's whole backlog. It applies to the partitions that wait for their turn. */
  readonly trend?: Trend | null;
  /** True if the consumer has not committed yet, or its backlog has grown while its commits have paused. */
  readonly lacksProgress?: boolean;
};

export type PartitionEvidence = {
  /** The partition's name, as `topic-partition`. */
  readonly name: string;
  readonly member: MemberEvidence;
  /**
   * `unchecked` is lag that may consist only of markers and aborted records. `skipped` is a partition without a
   * commit that has had no record since its member started at the log end.
   */
  readonly unread: 'none' | 'skipped' | 'records' | 'unchecked' | 'unknown';
  /** How long the partition has had lag without a commit. */
  readonly waitedMs: number;
  readonly trend?: Trend | null;
  /** The time since the partition first got a new member during this wait. Absent if it has not. */
  readonly sinceHandoverMs?: number | undefined;
  /** True if the group is stable and subscribes to the partition, but no member has it. */
  readonly isUnassigned?: boolean;
  /** True if the partition's member is known to fetch it. */
  readonly isFetched?: boolean;
  /** The member's commits that appear to be one too low. If any do, `unread` omits the record at the committed offset. */
  readonly shortCommitCount?: number;
  /** True if a consumer disconnected while records waited, and the offset has not moved since. */
  readonly wasInterrupted?: boolean;
  readonly isRewound?: boolean;
  /** True if the log end could not be read again, so more records may be unread. */
  readonly isOld?: boolean;
};

/** The observations that explain why an offset does not advance, from the most to the least specific. */
const obstacleCauses = [
  'restarting',
  'rejoining',
  'commits-refused',
  'stale-replica',
  'refetching',
  'left-group',
  'last-record',
] as const;

/** An obstacle outlasts the members that meet it, and can be in a partition that the group does not list. */
export type Obstacle = {
  readonly name: string;
  readonly memberId: string | null;
  readonly cause: (typeof obstacleCauses)[number];
  readonly observation?: NonNullable<GroupJudgment['observation']>;
};

export type GroupEvidence = {
  /** True if the previous verdict was "stalled". A restart of the consumer does not end a stall. */
  readonly wasStalled?: boolean;
  /** The members that are still in the group, but have no connection to its coordinator. */
  readonly disconnectedIds?: ReadonlySet<string | null>;
  readonly obstacles?: readonly Obstacle[] | undefined;
  /** True if the brokers have accepted frequent commits from a consumer without membership. */
  readonly commitsOften?: boolean | undefined;
  /** True if the brokers report no fetches. */
  readonly isPolled?: boolean;
  readonly partitions: readonly PartitionEvidence[];
  /** Whether the group's offsets are current, and `partitions` covers all of its topics. */
  readonly coverage: Coverage;
  /** True if the group may have unread records in visible partitions that are not listed. */
  readonly hasUnlistedPartitions?: boolean;
  /** How long the group has had neither members nor a consumer that commits. Absent if it has either. */
  readonly abandonedMs?: number | undefined;
  /** True if a consumer is known to fetch without membership. Its commits are only informative. */
  readonly isReadWithoutMembership?: boolean;
};

export type PartitionVerdict = {
  readonly status: GroupStatus | null;
  readonly cause: GroupStatusCause;
  /** The part of the partition's wait that its member's work on other partitions does not explain. */
  readonly waitedMs: number;
};

export type GroupVerdict = {
  readonly status: GroupStatus | null;
  readonly judgment: GroupJudgment;
  /** One verdict for each partition of the evidence, in the same order. */
  readonly partitions: readonly PartitionVerdict[];
};

/** Each outcome's status and cause, from the worst to the best. */
const outcomes = {
  rewound: ['rewound', 'rewound'],
  stopped: ['stopped', 'no-members'],
  neglected: ['stalled', 'unassigned'],
  stalled: ['stalled', 'no-commit'],
  hung: ['stalled', 'commits-ended'],
  unassigned: ['falling-behind', 'unassigned'],
  disconnected: ['falling-behind', 'disconnected'],
  restarted: ['falling-behind', 'restarted'],
  overdue: ['falling-behind', 'no-commit'],
  growing: ['falling-behind', 'growing'],
  'disconnected-unchecked': [null, 'disconnected'],
  old: [null, 'old-log-end'],
  'old-commit': [null, 'old-commit'],
  reading: ['reading', 'no-membership'],
  shrinking: ['catching-up', 'shrinking'],
  unknown: [null, 'unknown-lag'],
  'short-or-hung': [null, 'last-record'],
  unobserved: [null, 'unobserved'],
  short: ['reading', 'one-short'],
  'short-once': ['reading', 'last-record'],
  fetching: ['reading', 'fetching'],
  skipped: ['reading', 'started-at-end'],
  'keeping-up': ['caught-up', 'keeping-up'],
  read: ['caught-up', 'all-read'],
} as const satisfies Record<string, readonly [GroupStatus | null, GroupStatusCause]>;
type Outcome = keyof typeof outcomes;
const worstFirst = Object.keys(outcomes);

export function judgeGroup(group: GroupEvidence): GroupVerdict {
  let worst: Outcome = 'read';
  let deciding: PartitionEvidence[] = [];
  const partitions: PartitionVerdict[] = [];
  for (const partition of group.partitions) {
    // Many clients work through one partition's fetch at a time, so a partition can wait for minutes in a healthy one.
    const busyMs = partition.isUnassigned === true ? undefined : partition.member.sinceBacklogCommitMs;
    const waitedMs = Math.min(partition.waitedMs, busyMs ?? Infinity);
    const outcome = judgePartition(partition, waitedMs, group);
    partitions.push({ status: outcomes[outcome][0], cause: outcomes[outcome][1], waitedMs });
    if (outcome === worst) deciding.push(partition);
    else if (worstFirst.indexOf(outcome) < worstFirst.indexOf(worst)) [worst, deciding] = [outcome, [partition]];
  }
  const coverage = worstCoverage(group.coverage, group.partitions.some(({ isOld }) => isOld) ? 'old' : 'complete');
  const unnamed = (status: GroupStatus | null, cause: GroupStatusCause) => ({
    status,
    judgment: { coverage, cause },
    partitions,
  });
  const [status, cause] = outcomes[worst];
  if (group.coverage === 'old') return unnamed(null, 'old-offsets');
  for (const each of obstacleCauses) {
    const found = group.obstacles?.filter((obstacle) => obstacle.cause === each) ?? [];
    if (found[0] === undefined) continue;
    const { observation } = found[0];
    const subject = nameSubject(found.map(({ name, memberId }) => ({ name, member: { memberId } })));
    return {
      status: 'stalled',
      judgment: { coverage, cause: each, subject, ...(observation && { observation }) },
      partitions,
    };
  }
  if (status !== 'caught-up') {
    // A stall outlasts a handover, but the new member has not caused it.
    const named = deciding.map((each) =>
      worst === 'stalled' && hasNewOwner(each) ? { name: each.name, member: { memberId: null } } : each,
    );
    const subject = nameSubject(named);
    const observedCommits = cause === 'no-commit' && subject.memberId !== null && classifyCommits(deciding[0]);
    const isFetchObserved = cause === 'no-commit' && deciding[0]?.isFetched === true;
    const observed = { ...(observedCommits && { observedCommits }), ...(isFetchObserved && { isFetchObserved }) };
    return { status, judgment: { coverage, cause, subject, ...observed }, partitions };
  }
  if (partitions.length === 0 || group.hasUnlistedPartitions === true)
    return group.isReadWithoutMembership === true ? unnamed('reading', 'no-membership') : unnamed(null, 'unknown-lag');
  return coverage === 'complete' ? unnamed(status, cause) : unnamed(null, 'caught-up-where-visible');
}

/** The last commit of a member that hangs can follow the start of a wait, but not by half the time until it is overdue. */
function classifyCommits(partition: PartitionEvidence | undefined): GroupJudgment['observedCommits'] {
  if (partition?.member.sinceCommitMs === undefined) return undefined;
  const { sinceCommitMs, overdueMs } = partition.member;
  return sinceCommitMs < overdueMs && partition.waitedMs - sinceCommitMs > overdueMs / 2 ? 'elsewhere' : 'earlier';
}

function hasNewOwner({ sinceHandoverMs = Infinity, member }: PartitionEvidence): boolean {
  return sinceHandoverMs < member.overdueMs;
}

/** A rewind must not hide a member that has crashed or hangs, and it applies only to a partition with known lag. */
function outranksRewind(outcome: Outcome, { abandonedMs }: GroupEvidence): boolean {
  if (outcome === 'read' || outcome === 'unknown' || outcome === 'skipped') return true;
  return abandonedMs === undefined && (outcome === 'stalled' || outcome === 'disconnected' || outcome === 'overdue');
}

function judgePartition(partition: PartitionEvidence, waitedMs: number, group: GroupEvidence): Outcome {
  const judged = judgeProgress(partition, waitedMs, group);
  const progress = partition.isRewound === true && !outranksRewind(judged, group) ? 'rewound' : judged;
  const outcome = progress === 'shrinking' && partition.member.lacksProgress === true ? 'unobserved' : progress;
  // An old log end is a lower bound. It can prove that records wait, but neither a trend nor that none wait.
  const isProven = worstFirst.indexOf(outcome) <= worstFirst.indexOf('overdue');
  if (partition.isOld === true && !isProven) return 'old';
  // Fetches show that a consumer reads, but not that it has processed anything, so they never prove "caught up".
  const { shortCommitCount = 0 } = partition;
  if (shortCommitCount === 1 && outcome === 'read') return group.isPolled === true ? 'short-or-hung' : 'short-once';
  if (shortCommitCount > 1 && (outcome === 'unobserved' || outcomes[outcome][0] === 'caught-up')) return 'short';
  if (outcome === 'unobserved' && partition.isFetched === true) return 'fetching';
  if (outcome === 'old-commit') return outcome;
  return group.isReadWithoutMembership === true && outcomes[outcome][0] === null ? 'reading' : outcome;
}

function judgeProgress(partition: PartitionEvidence, waitedMs: number, group: GroupEvidence): Outcome {
  const { unread, member, trend } = partition;
  if (unread === 'none') return 'read';
  if (unread === 'unknown' || unread === 'skipped') return unread;
  if (group.isReadWithoutMembership === true) {
    const hasRhythm = group.commitsOften === true || member.isIntervalUnknown === false;
    if (unread === 'records' && waitedMs >= Math.max(member.stallMs, member.overdueMs)) {
      if (hasRhythm) return 'hung';
      // A hung librdkafka consumer keeps fetching, so it cannot be distinguished from a job with rare checkpoints.
      if (member.isIntervalUnknown === true && waitedMs >= oldCommitAfterMs) return 'old-commit';
    }
    return partition.waitedMs >= member.overdueMs ? 'reading' : (trend ?? 'reading');
  }
  if ((group.abandonedMs ?? 0) >= stoppedAfterMs) return 'stopped';
  if (group.wasStalled === true && group.abandonedMs !== undefined && waitedMs >= commitStallMsMin) return 'stalled';
  // Otherwise a consumer that keeps crashing would recover with each restart.
  const isRestarting = partition.wasInterrupted === true && unread === 'records' && waitedMs < member.stallMs;
  if (group.abandonedMs !== undefined) return isRestarting ? 'restarted' : 'unobserved';
  if (partition.isUnassigned === true)
    return unread === 'records' && waitedMs >= member.stallMs ? 'neglected' : 'unassigned';
  if (group.disconnectedIds?.has(member.memberId) === true && waitedMs < member.stallMs)
    return unread === 'records' ? 'disconnected' : 'disconnected-unchecked';
  // A successor that commits elsewhere has not reached this partition yet, so the disconnect is over.
  const hasSuccessor = (member.sinceCommitMs ?? Infinity) < Math.min(member.overdueMs, partition.sinceHandoverMs ?? 0);
  if (isRestarting && !hasSuccessor) return 'restarted';
  if (waitedMs >= Math.min(member.overdueMs, member.stallMs)) {
    if (unread === 'unchecked') return 'unobserved';
    if (hasNewOwner(partition) && group.wasStalled !== true) return 'unobserved';
    if (member.isIntervalUnknown === true && waitedMs < commitStallMsMin) return 'unobserved';
    // On a quiet topic, the few waits that were observed can all be far shorter than the commit interval.
    if (partition.isFetched === true && waitedMs < Math.min(member.stallMs, member.shortestGapMs ?? 0))
      return 'unobserved';
    return waitedMs >= member.stallMs ? 'stalled' : 'overdue';
  }
  // An interval that was only guessed, for example from another member, is no evidence that this one keeps up.
  const trendLastsMs = member.isIntervalUnknown === true ? commitOverdueMsMin : member.overdueMs;
  // The commits of an earlier owner do not show that the new one keeps up.
  const isInherited = partition.sinceHandoverMs !== undefined;
  // Neither do those from before a commit that left out records which had already waited for long.
  const wasLeftOut =
    unread === 'records' && partition.waitedMs - (member.sinceCommitMs ?? Infinity) >= commitOverdueMsMin;
  const isOutdated = trend === 'keeping-up' && (isInherited || wasLeftOut);
  // A client that works off a backlog serves its partitions unevenly, so the lag of one can grow meanwhile.
  const isWaitingForTurn = trend === 'growing' && member.hasBacklogShrunk === true;
  if (partition.waitedMs < trendLastsMs && trend && !isOutdated) return isWaitingForTurn ? 'shrinking' : trend;
  const isBusy = (member.sinceBacklogCommitMs ?? Infinity) < member.overdueMs;
  return isBusy && member.trend && member.trend !== 'keeping-up' ? member.trend : 'unobserved';
}

/** Names the first member among the deciding partitions, and its share of them. */
function nameSubject(
  deciding: readonly { readonly name: string; readonly member: Pick<MemberEvidence, 'memberId'> }[],
): NonNullable<GroupJudgment['subject']> {
  const memberId = deciding[0]?.member.memberId ?? null;
  const own = deciding.filter(({ member }) => member.memberId === memberId);
  return {
    memberId,
    partitions: own.slice(0, namedPartitionsMax).map(({ name }) => name),
    partitionCount: own.length,
    otherPartitionCount: deciding.length - own.length,
  };
}
