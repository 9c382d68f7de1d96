// Collects the evidence for `judgeGroup` from successive observations of a group. The caller passes the time.

import { listSubscribedTopics } from '../../contract/lag-views.ts';
import type { GroupPartitionView, GroupView } from '../../contract/views.ts';
import { commitOverdueMsMin, CommitRhythm } from '../../core/clients/pauses.ts';
import type { KnownGroup } from '../live-state/known-group.ts';
import { CommitTrend } from './commit-trend.ts';
import { ConsumerEvidence, type ExitLookup, type GroupActivity, type StaleReplicaLookup } from './consumer-evidence.ts';
import { judgeGroup, stoppedAfterMs, type GroupVerdict, type MemberEvidence } from './judge-group.ts';
import { PartitionProgress, type ProgressContext, type UnreadRecordLookup } from './partition-progress.ts';
import { ShortCommits } from './short-commits.ts';
import { SkippedOffsets } from './skipped-offsets.ts';

/** If two observations of a group are further apart than this, the group's earlier observations are discarded. */
const observationGapMsMax = 5 * 60_000;
/** A member's commits have paused after twice the gap between its last two, and at least after this time. */
const commitPauseMsMin = 5000;

export type GroupSurroundings = {
  readonly lookUp: UnreadRecordLookup;
  /** True if a consumer is known to read without membership. */
  readonly isRead?: boolean | undefined;
  /** True if a client that has committed without membership is still connected. */
  readonly hasConnectedCommitter?: boolean | undefined;
  /** True if the offsets that are new in this observation come from a reset that Highwater has made. */
  readonly isOwnCommit?: boolean | undefined;
  /** Absent if the brokers have observed nothing that belongs to the group. */
  readonly activity?: GroupActivity | undefined;
  /** True if the brokers report no fetches at all, so the offsets are the only evidence. */
  readonly isPolled?: boolean | undefined;
  /** The partitions in which polling has found an open transaction that holds the group back. */
  readonly heldPartitions?: readonly string[] | undefined;
  readonly findStaleEnd?: StaleReplicaLookup | undefined;
  readonly hasExited?: ExitLookup | undefined;
  /** Present only if ACLs may hide topics from the login. */
  readonly isTopicVisible?: ((topic: string) => boolean) | undefined;
};

/** Records that wait for a commit. `sinceMs` is on the caller's clock. */
export type CommitWait = {
  readonly partition: string;
  readonly sinceMs: number;
  /** True if the wait is clearly longer than its member's usual ones, and no backlog elsewhere explains it. */
  readonly isUnusual: boolean;
};

/** The history of one member, or of the partitions that have none. */
class MemberProgress {
  rhythm = new CommitRhythm();
  partitions: PartitionProgress[] = [];
  /** The shortest wait that a commit ended in the current observation, or Infinity if there was no commit. */
  endedWaitMs = Infinity;
  committedAtMs = -Infinity;
  shortestGapMs = Infinity;
  lastGapMs = Infinity;
  backlogAtCommit: number | null = null;
  hasBacklogShrunk = false;
  backlogCommitAtMs = -Infinity;
  backlogTrend: CommitTrend | null = null;
  /** True once two successive commits have been observed. The wait for the first one is only a lower bound. */
  isIntervalKnown = false;
}

export class GroupStatusTracker {
  /** The progress by topic and partition number. */
  readonly #partitions = new Map<string, (PartitionProgress | undefined)[]>();
  readonly #members = new Map<string | null, MemberProgress>();
  readonly #lastOwners = new WeakMap<PartitionProgress, MemberProgress>();
  /** The rhythm of the member that committed last. It applies to the members that have not committed yet. */
  #rhythm = new CommitRhythm();
  /** The times of the last two commits that were made while the group had no members. */
  #memberlessCommitsMs: number[] = [];
  #emptySinceMs: number | null = null;
  #observedAtMs: number | null = null;
  #isInterrupted = false;
  /** The total length of the interruptions. All stored times except `#observedAtMs` leave it out. */
  #interruptedMs = 0;
  #waiting: GroupPartitionView[] = [];
  #steadyUntilMs = -Infinity;
  #consumers: ConsumerEvidence | undefined;
  #shortCommits: ShortCommits | undefined;
  readonly #skips = new SkippedOffsets();
  #wasRead = false;
  #wasStalled = false;
  /** The stalled partitions whose members kept committing in others. A later backlog there does not explain their wait. */
  #passedOver: ReadonlySet<string> = new Set();
  /** The fetches that the last observation attributed to the group, for its next view. */
  fetches: KnownGroup['fetches'];
  /** The longest wait at the last observation. Unusual waits are preferred, and then those that decided the verdict. */
  longestWait: CommitWait | undefined;

  /** Whether the last observation found a consumer without membership. */
  get isRead(): boolean {
    return this.#wasRead;
  }

  /**
   * Before this time, further observations of the same view and the same lookup results would neither change
   * the verdict nor need a new lookup. Only an abandoned group is ever steady.
   */
  get steadyUntilMs(): number {
    return this.#steadyUntilMs + this.#interruptedMs;
  }

  /**
   * The lagging partitions that have made no progress for a while. The caller should check whether each has an unread
   * record, because lag that consists only of transaction markers is not a stall.
   */
  get waitingPartitions(): readonly GroupPartitionView[] {
    return this.#waiting;
  }

  /**
   * Whether `observe` was last called recently enough for this tracker's history to be useful. If not, the caller
   * replaces the tracker.
   */
  isCurrent(nowMs: number): boolean {
    return nowMs - (this.#observedAtMs ?? nowMs) <= observationGapMsMax;
  }

  /**
   * Records that the group's offsets cannot be read, for example while its coordinator changes. The group may be unable
   * to commit then, so the time until the next observation counts toward no wait.
   */
  interrupt(): void {
    this.#isInterrupted = true;
    this.#waiting = [];
    this.longestWait = undefined;
  }

  /** Records that the group was still unchanged at `readMs`, in place of the observations that the caller skipped. */
  skipTo(readMs: number): void {
    if (this.#isInterrupted || this.#observedAtMs === null || readMs <= this.#observedAtMs) return;
    for (const { partitions } of this.#members.values())
      for (const progress of partitions) progress.skip(readMs - this.#observedAtMs, readMs - this.#interruptedMs);
    this.#observedAtMs = readMs;
  }

  /** Adds an observation of the group, which was read at `readMs`, and judges the group. */
  observe(group: GroupView, readMs: number, surroundings: GroupSurroundings): GroupVerdict {
    const { lookUp, activity, isTopicVisible, isPolled = false } = surroundings;
    // A Java consumer that hangs stops fetching, but keeps its connections.
    const isSilentReader = this.#wasRead && surroundings.hasConnectedCommitter === true && group.members.length === 0;
    const isRead = (this.#wasRead = surroundings.isRead === true || isSilentReader);
    const observed =
      activity && (this.#consumers ??= new ConsumerEvidence()).observe(group, activity, readMs, lookUp, surroundings);
    this.fetches = observed?.fetches;
    const short =
      activity !== undefined || (isPolled && group.members.length > 0)
        ? (this.#shortCommits ??= new ShortCommits()).observe(group, readMs, lookUp, isPolled)
        : undefined;
    if (this.#isInterrupted) this.#interruptedMs += readMs - (this.#observedAtMs ?? readMs);
    this.#observedAtMs = readMs;
    const nowMs = readMs - this.#interruptedMs;
    if (this.#isInterrupted) this.#resume(group, nowMs);
    const subscribed = listSubscribedTopics(group);
    const areMembersHidden = group.areMembersHidden === true;
    const isEmpty = group.members.length === 0 && !areMembersHidden;
    const isSettled = group.state === 'Stable' && subscribed.size > 0;
    const disconnectedIds = new Set<string | null>(
      group.members.flatMap((each) => (each.disconnectedMs === undefined ? [] : each.memberId)),
    );
    const context = {
      nowMs,
      lookUp,
      isEmpty,
      isSettled,
      areMembersHidden,
      isShareGroup: group.protocolType === 'share',
      disconnectedIds,
      interrupted: observed?.interrupted,
      shortMembers: short?.counts,
    };
    // Old offsets for a topic that the members no longer subscribe to would make a healthy group look stalled.
    const judged = group.partitions.filter(
      ({ topic }) => (subscribed.size === 0 || subscribed.has(topic)) && isTopicVisible?.(topic) !== false,
    );
    this.#trackPartitions(judged, context);
    this.#isInterrupted = false;
    // A group without members is checked early, so that the result is known before the group would count as stopped.
    const lookUpAfterMs = isEmpty ? stoppedAfterMs / 2 : stoppedAfterMs;
    const hidden = isTopicVisible && group.partitions.filter(({ topic }) => !isTopicVisible(topic));
    const hiddenReaders = new Set(hidden?.map(({ memberId }) => memberId));
    const partitions = [];
    const waits: CommitWait[] = [];
    this.#waiting = short?.lookups ?? [];
    for (const [memberId, member] of this.#members) {
      const tracked = this.#trackMember(memberId, member, nowMs);
      // A member that reads a hidden topic may be working off a backlog there, so no wait proves that it has stalled.
      const readsHidden = areMembersHidden || (memberId !== null && hiddenReaders.has(memberId));
      const evidence = readsHidden ? { ...tracked, stallMs: Infinity } : tracked;
      for (const progress of member.partitions) {
        const own = progress.toEvidence(evidence, context);
        const isPassedOver = this.#passedOver.has(own.name) && own.sinceHandoverMs === undefined;
        const partition = isPassedOver ? { ...own, member: { ...evidence, sinceBacklogCommitMs: Infinity } } : own;
        // Earlier commits do not show that a group keeps up where a transaction now holds it back.
        const isHeld =
          partition.trend === 'keeping-up' && surroundings.heldPartitions?.includes(partition.name) === true;
        partitions.push(isHeld ? { ...partition, trend: null } : partition);
        const waitedMs = progress.waitedMs(nowMs);
        // A single offset that has not been looked up is often a transaction marker.
        const hasRecords = own.unread === 'records' || (own.unread === 'unchecked' && progress.backlog > 1);
        const unexplainedMs = Math.min(waitedMs, partition.member.sinceBacklogCommitMs ?? Infinity);
        const isUnusual = hasRecords && unexplainedMs >= this.#rhythmOf(member).unusualMs;
        if (waitedMs > 0) waits.push({ partition: own.name, sinceMs: readMs - waitedMs, isUnusual });
        if (waitedMs >= lookUpAfterMs || (waitedMs > 0 && (disconnectedIds.has(memberId) || partition.wasInterrupted)))
          this.#waiting.push(progress.searched);
      }
    }
    // Kafka silently omits the offsets of hidden topics. Only a subscription can show that the group has none.
    const mayHideTopics =
      isTopicVisible !== undefined && (subscribed.size === 0 || ![...subscribed].every(isTopicVisible));
    // Kafka does not describe the subscriptions of a classic group during a rebalance.
    const isSubscriptionUnknown = group.members.length > 0 && group.state !== 'Stable' && subscribed.size === 0;
    const abandonedMs = this.#trackAbandonment(isEmpty, nowMs, surroundings.isOwnCommit === true);
    this.#steadyUntilMs =
      abandonedMs === undefined || isRead || observed?.isActive === true
        ? -Infinity
        : this.#findNextDeadlineMs(context, abandonedMs, lookUpAfterMs);
    const verdict = judgeGroup({
      wasStalled: this.#wasStalled,
      partitions,
      coverage: mayHideTopics || areMembersHidden ? 'partial' : 'complete',
      hasUnlistedPartitions: isSubscriptionUnknown || (group.uncommittedPartitions ?? 0) > 0,
      abandonedMs,
      disconnectedIds,
      obstacles: [...(observed?.obstacles ?? []), ...(short?.obstacles ?? [])],
      isPolled,
      commitsOften: observed?.commitsOften,
      isReadWithoutMembership: isRead,
    });
    const named = verdict.status === 'stalled' || verdict.status === 'falling-behind' ? verdict.judgment.subject : null;
    const rank = ({ partition, isUnusual }: CommitWait): number =>
      2 * Number(isUnusual) + Number(named?.partitions.includes(partition) === true);
    this.longestWait = waits.sort((one, other) => rank(other) - rank(one) || one.sinceMs - other.sinceMs)[0];
    this.#wasStalled = verdict.status === 'stalled';
    this.#passedOver = new Set(
      partitions.flatMap(({ name, member }, index) => {
        const isCommitting = (member.sinceCommitMs ?? Infinity) < member.overdueMs;
        return verdict.partitions[index]?.status === 'stalled' && (isCommitting || this.#passedOver.has(name))
          ? name
          : [];
      }),
    );
    const skippedOffsets = this.#skips.observe(group, verdict.status);
    // The lag is unknown if the consumer exited before the group's first commit.
    const isDeserted = !isRead && ['no-members', 'unknown-lag'].includes(verdict.judgment.cause);
    const lastFetch = isDeserted ? observed?.lastFetch : undefined;
    const details = { ...(skippedOffsets !== 0 && { skippedOffsets }), ...(lastFetch && { lastFetch }) };
    return { ...verdict, judgment: { ...verdict.judgment, ...details } };
  }

  /** Returns when an abandoned group next reaches one of the durations on which its verdict and its lookups depend. */
  #findNextDeadlineMs({ nowMs, lookUp }: ProgressContext, abandonedMs: number, lookUpAfterMs: number): number {
    const isStopped = abandonedMs >= stoppedAfterMs;
    let nextMs = isStopped ? Infinity : nowMs - abandonedMs + stoppedAfterMs;
    for (const progress of this.#members.get(null)?.partitions ?? []) {
      // The early lookup is unnecessary if that of another group at the same position has already found a record.
      const isKnown = !isStopped && lookUp(progress.searched)?.kind === 'record';
      nextMs = Math.min(nextMs, progress.findNextDeadlineMs(nowMs, isKnown ? Infinity : lookUpAfterMs));
    }
    return nextMs;
  }

  /**
   * Keeps the commit intervals and the waits that were overdue before an interruption. All other waits start again,
   * because a healthy client needs time to find its new coordinator.
   */
  #resume(group: GroupView, nowMs: number): void {
    for (const { topic, partition, memberId } of group.partitions) {
      const [progress, member] = [this.#partitions.get(topic)?.[partition], this.#members.get(memberId)];
      const hasSameMember = member !== undefined && progress?.searched.memberId === memberId;
      progress?.resume(hasSameMember && progress.waitedMs(nowMs) >= this.#rhythmOf(member).overdueMs);
    }
    for (const member of this.#members.values()) {
      member.committedAtMs = -Infinity;
      member.backlogTrend = null;
      if (nowMs - member.backlogCommitAtMs < this.#rhythmOf(member).overdueMs) member.backlogCommitAtMs = nowMs;
    }
  }

  #trackPartitions(views: readonly GroupPartitionView[], context: ProgressContext): void {
    for (const member of this.#members.values()) {
      member.partitions = [];
      member.endedWaitMs = Infinity;
    }
    const topics = new Set<string>();
    for (const view of views) {
      topics.add(view.topic);
      const ofTopic = this.#partitions.get(view.topic) ?? [];
      this.#partitions.set(view.topic, ofTopic);
      const progress = (ofTopic[view.partition] ??= new PartitionProgress(view));
      const member = this.#members.get(view.memberId) ?? new MemberProgress();
      if (view.memberId !== null) {
        // A client that rejoins under a new id continues with its backlog, so its other partitions still wait their turn.
        const earlier = this.#members.has(view.memberId) ? undefined : this.#lastOwners.get(progress);
        if (earlier !== undefined) member.backlogCommitAtMs = earlier.backlogCommitAtMs;
        this.#lastOwners.set(progress, member);
      }
      this.#members.set(view.memberId, member);
      member.partitions.push(progress);
      const wasBehind = progress.isBehind;
      // Records are a backlog if they are overdue, or had already waited for long at the member's previous commit.
      const backlogAfterMs = Math.min(
        this.#rhythmOf(member).overdueMs,
        context.nowMs - member.committedAtMs + commitOverdueMsMin,
      );
      const waitedMs = progress.observe(view, backlogAfterMs, context);
      // The time of a commit that was made during an interruption is unknown.
      if (waitedMs === null || this.#isInterrupted) continue;
      member.endedWaitMs = Math.min(member.endedWaitMs, waitedMs);
      if (wasBehind || waitedMs >= backlogAfterMs || !progress.isKeepingUp) member.backlogCommitAtMs = context.nowMs;
    }
    for (const topic of this.#partitions.keys()) if (!topics.has(topic)) this.#partitions.delete(topic);
    for (const [memberId, { partitions }] of this.#members) if (partitions.length === 0) this.#members.delete(memberId);
  }

  #trackMember(memberId: string | null, member: MemberProgress, nowMs: number): MemberEvidence {
    const backlog = member.partitions.reduce((sum, each) => sum + each.backlog, 0);
    if (member.endedWaitMs !== Infinity) {
      // A partition that waited for its turn does not show how often the member commits.
      const waitedMs = Math.min(member.endedWaitMs, nowMs - member.committedAtMs);
      // A wait that an interruption cut short must not lower a known interval.
      const isWhole = member.committedAtMs !== -Infinity;
      // The wait for the first commit may include a time without a member, so the first whole interval replaces it.
      if (isWhole && !member.isIntervalKnown) member.rhythm = new CommitRhythm();
      if (isWhole || !member.rhythm.isKnown) member.rhythm.addWait(waitedMs);
      member.isIntervalKnown ||= isWhole;
      member.lastGapMs = nowMs - member.committedAtMs;
      member.shortestGapMs = Math.min(member.shortestGapMs, member.lastGapMs);
      member.hasBacklogShrunk = backlog < 0.9 * (member.backlogAtCommit ?? 0);
      member.backlogAtCommit = backlog;
      member.committedAtMs = nowMs;
      if (member.isIntervalKnown) this.#rhythm = member.rhythm;
      if (member.backlogCommitAtMs === nowMs) {
        (member.backlogTrend ??= new CommitTrend(nowMs, backlog)).add(nowMs, 0, backlog);
      } else member.backlogTrend = null;
    }
    const { overdueMs, stallMs } = this.#rhythmOf(member);
    const trend = member.backlogTrend?.trend ?? null;
    const sinceBacklogCommitMs = nowMs - member.backlogCommitAtMs;
    const hasPaused = nowMs - member.committedAtMs > Math.max(commitPauseMsMin, 2 * member.lastGapMs);
    return {
      memberId,
      overdueMs,
      stallMs,
      isIntervalUnknown: !member.isIntervalKnown,
      sinceBacklogCommitMs,
      ...(member.backlogAtCommit !== null && { sinceCommitMs: nowMs - member.committedAtMs }),
      trend,
      hasBacklogShrunk: member.hasBacklogShrunk,
      lacksProgress: member.backlogAtCommit === null || (hasPaused && backlog > member.backlogAtCommit),
      shortestGapMs: member.shortestGapMs,
    };
  }

  #rhythmOf({ rhythm }: MemberProgress): CommitRhythm {
    return rhythm.isKnown ? rhythm : this.#rhythm;
  }

  /** Returns how long the group has had no members, or undefined if a consumer is active. */
  #trackAbandonment(isEmpty: boolean, nowMs: number, isReset: boolean): number | undefined {
    if (!isEmpty) {
      this.#emptySinceMs = null;
      this.#memberlessCommitsMs = [];
      return undefined;
    }
    const hasCommitted = !isReset && (this.#members.get(null)?.endedWaitMs ?? Infinity) !== Infinity;
    if (this.#emptySinceMs === null) this.#emptySinceMs = nowMs;
    else if (hasCommitted) this.#memberlessCommitsMs = [...this.#memberlessCommitsMs, nowMs].slice(-2);
    // A group without members may still be consuming, through manually assigned partitions. Require two commits as
    // evidence, because a single commit may just be an offset reset.
    const isConsuming = nowMs - (this.#memberlessCommitsMs[1] ?? -Infinity) < this.#rhythm.stallMs;
    return isConsuming ? undefined : nowMs - this.#emptySinceMs;
  }
}
