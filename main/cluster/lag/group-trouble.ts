// Turns a group's judgment and diagnosis into the one cause that its card names, and remembers when that cause began.
// The rules are those of `judge-group.ts` and `group-diagnosis.ts`. The caller passes the time.

import { isRebalancing } from '../../contract/group-status.ts';
import type { GroupTrouble, GroupTroubleCause, PlainTroubleKind } from '../../contract/group-trouble.ts';
import type { GroupDiagnosis, GroupStatusCause, GroupView, JournalEvent } from '../../contract/views.ts';
import { CommitRates } from './commit-rates.ts';
import type { CommitWait } from './group-progress.ts';
import { growingMs } from './lag-growth.ts';

export type TroubleEvidence = {
  readonly nowMs: number;
  readonly wait: CommitWait | undefined;
  /** The group's events, oldest first. */
  readonly events: readonly JournalEvent[];
  /** Returns when the processes of the group's members were found to be gone, or nothing unless all of them are. */
  listExitsMs(): readonly number[];
};

/** `gone` represents the causes that depend on how the consumer went away. */
const kindsByCause: Readonly<Record<GroupStatusCause, PlainTroubleKind | 'gone' | 'noCommit' | 'slow' | null>> = {
  disconnected: 'gone',
  'no-members': 'gone',
  restarted: 'gone',
  'no-commit': 'noCommit',
  'commits-ended': 'noCommit',
  'old-commit': 'noCommit',
  growing: 'slow',
  overtaken: 'slow',
  unassigned: 'unassigned',
  restarting: 'restarting',
  rejoining: 'repeating',
  refetching: 'repeating',
  'left-group': 'stoppedPolling',
  'commits-refused': 'commitsRefused',
  'stale-replica': 'staleReplica',
  'all-read': null,
  'keeping-up': null,
  'caught-up-where-visible': null,
  shrinking: null,
  rewound: null,
  'no-membership': null,
  'one-short': null,
  'last-record': null,
  'started-at-end': null,
  fetching: null,
  unobserved: null,
  'unknown-lag': null,
  'old-log-end': null,
  'old-offsets': null,
};

const kindsByDiagnosis: Readonly<Record<Exclude<GroupDiagnosis['cause'], 'topic'>, PlainTroubleKind | null>> = {
  denied: 'refused',
  refused: 'refused',
  coordinator: 'noCoordinator',
  deadMember: 'awaitsMember',
  silentMember: 'awaitsMember',
  assignment: 'awaitsAssignment',
  rebalances: 'keepsRebalancing',
  transaction: 'heldByTransaction',
  latest: null,
  idleMembers: null,
};

export function findDiagnosedCause({
  cause,
  topic,
  isIsolationUnknown,
}: GroupDiagnosis): GroupTroubleCause | undefined {
  // An open transaction does not hold back a consumer that reads uncommitted records.
  if (isIsolationUnknown === true) return undefined;
  if (cause === 'topic') return topic && { kind: topic.exists ? 'unwrittenTopic' : 'missingTopic', topic: topic.name };
  const kind = kindsByDiagnosis[cause];
  return kind === null ? undefined : { kind };
}

/** Dates a cause that has no time of its own from its first observation. */
export function dateTrouble(cause: GroupTroubleCause, before: GroupTrouble | undefined, nowMs: number): GroupTrouble {
  return { sinceMs: before?.kind === cause.kind ? before.sinceMs : Math.round(nowMs), ...cause };
}

/** A process can be found to be gone this long before its member is seen to be, for example if its session expires. */
const exitLeadMsMax = 60_000;

/** A consumer's last commit can be observed this long after its exit. */
const commitSeenMsMax = 2000;

type Departure = { readonly kind: 'disconnected' | 'timedOut' | 'left'; readonly sinceMs: number };

export class GroupTroubles {
  readonly #rates = new CommitRates();
  #trouble: GroupTrouble | undefined;
  /** How a member last went away. It is forgotten once the group has members that are all connected. */
  #departure: Departure | undefined;
  #hadMembers = false;

  /** The time at which the crash of a group whose lag does not grow ceases to be its trouble. */
  get untilMs(): number {
    return (this.#departure?.sinceMs ?? Infinity) + growingMs;
  }

  /** Whether the group's last member went away without leaving, and no other has joined since. */
  get hasCrashed(): boolean {
    return this.#departure !== undefined && this.#departure.kind !== 'left';
  }

  /** Takes the group with its new assessment. */
  observe(group: GroupView, evidence: TroubleEvidence): GroupTrouble | undefined {
    if (group.judgment?.cause !== 'old-offsets') {
      this.#rates.observe(group, evidence.nowMs);
      this.#trackDeparture(group, evidence.events);
    }
    const found = this.#findCause(group, evidence);
    const { missedRecords: missed } = group;
    // A loss outlasts its cause, but it must not hide that the consumer has since crashed or hung.
    const isMilder = found === undefined || ['slow', 'lateCommit', 'rebalancing'].includes(found.kind);
    const cause: GroupTroubleCause | undefined =
      missed !== undefined && isMilder
        ? { kind: 'missedRecords', count: missed.count, isObserved: missed.isObserved }
        : found;
    return (this.#trouble = cause && dateTrouble(cause, this.#trouble, evidence.nowMs));
  }

  #trackDeparture({ members }: GroupView, events: readonly JournalEvent[]): void {
    if (members.length > 0) {
      const timesMs = members.flatMap(({ disconnectedMs }) => disconnectedMs ?? []);
      this.#departure = timesMs.length === 0 ? undefined : { kind: 'disconnected', sinceMs: Math.max(...timesMs) };
      this.#hadMembers = true;
    } else if (this.#hadMembers) {
      // A short job can join and leave between two observations.
      const join = events.findLast(({ entry }) => entry.kind === 'group.memberJoined');
      if ((join?.monotonicMs ?? -Infinity) < (this.#departure?.sinceMs ?? -Infinity)) return;
      if (join === undefined && this.#departure !== undefined) return;
      const last = events.findLast(({ entry }) => /^group\.member(Joined|Removed)$/.test(entry.kind));
      // A poll shows that a member is gone, but not whether it left.
      if (last?.entry.kind !== 'group.memberRemoved' || last.source === 'observer') return;
      const kind = last.entry.expiredSessionMs === undefined ? 'left' : 'timedOut';
      this.#departure = { kind, sinceMs: last.monotonicMs };
    }
  }

  #findCause(group: GroupView, evidence: TroubleEvidence): GroupTroubleCause | GroupTrouble | undefined {
    const { status, judgment, diagnosis, members, state } = group;
    const diagnosed = diagnosis && findDiagnosedCause(diagnosis);
    const kind = judgment === undefined ? null : kindsByCause[judgment.cause];
    // The cause of a group without members is not known to be "no-members" for the first seconds.
    const isUndecided = judgment?.cause === 'unobserved' || judgment?.cause === 'rewound';
    const isDeserted = members.length === 0 && group.areMembersHidden !== true && isUndecided;
    const isRefused = diagnosed !== undefined && /^(refused|noCoordinator|missingTopic)$/.test(diagnosed.kind);
    if (isRefused) return diagnosed;
    const isGone = kind === 'gone' || isDeserted || (kind === 'noCommit' && this.#departure?.kind === 'disconnected');
    const gone = isGone ? this.#explainAbsence(group, evidence) : undefined;
    if (gone !== undefined) return gone;
    const isOverdue = members.length > 0 && (kind === 'noCommit' || evidence.wait?.isUnusual === true);
    const exit = isOverdue ? this.#findExit(evidence, Infinity) : undefined;
    if (exit !== undefined) return exit;
    if (kind !== null && kind !== 'gone' && kind !== 'noCommit' && kind !== 'slow') return { kind };
    if (judgment?.isHeldBack === true && judgment.isIsolationUnknown !== true) return { kind: 'heldByTransaction' };
    // A member can also hang before it reaches an open transaction.
    if (diagnosed !== undefined && !(kind === 'noCommit' && diagnosed.kind === 'heldByTransaction')) return diagnosed;
    if (kind === 'noCommit' || (judgment?.cause === 'last-record' && status === 'stalled'))
      return this.#explainWait(status ? 'noCommit' : 'lateCommit', evidence);
    if (judgment?.cause === 'restarted' && members.length > 0) return this.#explainWait('noCommit', evidence);
    if (members.length > 0 && isRebalancing(state)) return { kind: 'rebalancing' };
    if (evidence.wait?.isUnusual === true && members.length > 0) return this.#explainWait('lateCommit', evidence);
    if (kind !== 'slow') return undefined;
    const { rates } = this.#rates;
    return rates !== undefined && rates.readPerSecond < rates.writtenPerSecond ? { kind, rates } : { kind };
  }

  /**
   * An exit before `certainFromMs` may be that of an earlier member. A later join, or later commits, then show that the group has
   * another consumer, whose process is not visible.
   */
  #findExit(evidence: TroubleEvidence, certainFromMs: number): GroupTrouble | undefined {
    const exitsMs = evidence.listExitsMs();
    if (exitsMs.length === 0) return undefined;
    const exitMs = Math.max(...exitsMs);
    const { committedMs, earlierAdvanceMs } = this.#rates;
    const joinedMs = evidence.events.findLast(({ entry }) => entry.kind === 'group.memberJoined')?.monotonicMs;
    const hasSuccessor = (joinedMs ?? -Infinity) > exitMs || earlierAdvanceMs > exitMs + commitSeenMsMax;
    if (hasSuccessor && exitMs < certainFromMs) return undefined;
    const count = exitsMs.filter((atMs) => atMs + commitSeenMsMax >= committedMs).length;
    return { kind: 'exited', sinceMs: Math.round(exitMs), ...(count > 1 && { count }) };
  }

  #explainAbsence(group: GroupView, evidence: TroubleEvidence): GroupTroubleCause | GroupTrouble | undefined {
    const departure = this.#departure;
    const isGrowing = group.unattendedLag === 'recent' || group.unattendedLag === 'unmeasured';
    if (departure === undefined) return isGrowing ? { kind: 'noMembers' } : undefined;
    const sinceMs = Math.round(departure.sinceMs);
    if (departure.kind === 'left') return isGrowing ? { kind: 'left', sinceMs } : undefined;
    if (group.members.length === 0 && !isGrowing && evidence.nowMs >= this.untilMs) return undefined;
    return this.#findExit(evidence, sinceMs - exitLeadMsMax) ?? { kind: departure.kind, sinceMs };
  }

  #explainWait(kind: 'noCommit' | 'lateCommit', { wait, nowMs }: TroubleEvidence): GroupTrouble | undefined {
    if (wait === undefined) return undefined;
    const { committedMs } = this.#rates;
    // The last commit of a consumer that hangs can follow the start of the wait in another of its partitions.
    const commitsElsewhere = committedMs - wait.sinceMs > nowMs - committedMs;
    if (commitsElsewhere) return { kind, partition: wait.partition, sinceMs: Math.round(wait.sinceMs) };
    // Java commits only between polls, which a slow consumer can take minutes to process.
    const before = this.#trouble;
    const rates = before !== undefined && 'rates' in before ? before.rates : undefined;
    return { kind, sinceMs: Math.round(Math.max(wait.sinceMs, committedMs)), ...(rates && { rates }) };
  }
}
