// Follows a group's position in one partition: how long records have waited there, and whether commits keep up.

import { getGroupPosition, hasUnknownLag } from '../../contract/lag-views.ts';
import type { GroupPartitionView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import { CommitTrend } from './commit-trend.ts';
import type { MemberEvidence, PartitionEvidence } from './judge-group.ts';
import type { UnreadRecordLookupResult } from './unread-records.ts';

const rewoundForMs = 60_000;
const recentEndIntervalMs = 2000;

/**
 * Returns the partition's oldest unread record, or null if it has not been looked up. Lag does not always mean unread
 * records: transaction markers and aborted records count as lag, and many clients never commit past them.
 */
export type UnreadRecordLookup = (partition: GroupPartitionView) => UnreadRecordLookupResult | null;

export type ProgressContext = {
  readonly nowMs: number;
  readonly lookUp: UnreadRecordLookup;
  readonly isEmpty: boolean;
  readonly isShareGroup: boolean;
  /** True if every subscribed partition should have a member now. */
  readonly isSettled: boolean;
  /** True if the members are unknown, so an offset that never moves may belong to a topic that they have left. */
  readonly areMembersHidden: boolean;
  /** The members that have no connection to their coordinator. */
  readonly disconnectedIds: ReadonlySet<string | null>;
  /** The partitions whose consumer fetched the records at the committed offset, and then disconnected. */
  readonly interrupted: ReadonlySet<string> | undefined;
  /** The members whose commits appear to be one too low, each with the number of such commits. */
  readonly shortMembers: ReadonlyMap<string | null, number> | undefined;
};

type LogEnd = { readonly atMs: number; readonly end: number };

export class PartitionProgress {
  readonly #name: string;
  /** The partition as its oldest unread record must be looked up. */
  searched: GroupPartitionView;
  /** The offsets that the consumer may still have to read. Without a commit, these are all offsets of the log. */
  backlog = 0;
  #position: number | null = null;
  #firstEnd: number | null = null;
  #hasAdvanced = false;
  #wasUnassigned = false;
  #lastOwner: string | null;
  /** Only the first handover of a wait counts. Otherwise a consumer that keeps restarting would never be overdue. */
  #handoverAtMs: number | null = null;
  /** The member that disconnected during the current wait, unless it has returned. */
  #lostOwner: string | null = null;
  #trend: CommitTrend | null = null;
  #rewoundAtMs = -Infinity;
  #unread: PartitionEvidence['unread'] = 'unknown';
  /** The log end when the current wait began, and when the log first grew after that. */
  #wait: LogEnd | null = null;
  #growth: LogEnd | null = null;
  /** The last two sampled log ends, older first. A commit after a long wait is compared with the older one. */
  #recentEnds: readonly LogEnd[] = [];

  constructor(view: GroupPartitionView) {
    this.#name = partitionName(view.topic, view.partition);
    this.searched = view;
    this.#lastOwner = view.memberId;
  }

  get isKeepingUp(): boolean {
    return this.#trend?.trend === 'keeping-up';
  }

  /** Records that were written before the first observation, and have no commit, count as a backlog too. */
  get isBehind(): boolean {
    if (this.#position === null)
      return (this.#firstEnd ?? 0) > (this.searched.firstFetchOffset ?? 0) && this.backlog > 0;
    return this.#trend?.trend === 'shrinking' || this.#trend?.trend === 'growing';
  }

  waitedMs(nowMs: number): number {
    return nowMs - (this.#wait?.atMs ?? nowMs);
  }

  /** Returns when the wait reaches `waitMs` or the partition ceases to count as rewound, or Infinity if neither will. */
  findNextDeadlineMs(nowMs: number, waitMs: number): number {
    const ifAhead = (atMs: number): number => (atMs > nowMs ? atMs : Infinity);
    return Math.min(ifAhead((this.#wait?.atMs ?? Infinity) + waitMs), ifAhead(this.#rewoundAtMs + rewoundForMs));
  }

  /** Records that nothing changed in the last `durationMs`. The next commit must not be compared with an older end. */
  skip(durationMs: number, nowMs: number): void {
    if (durationMs < recentEndIntervalMs || this.#position === null || this.#recentEnds.length === 0) return;
    this.#recentEnds = [{ atMs: nowMs - recentEndIntervalMs, end: this.#position + this.backlog }];
  }

  /** Discards the trend after a gap in the observations, and also the current wait unless `keepsWait` is set. */
  resume(keepsWait: boolean): void {
    this.#trend = null;
    this.#recentEnds = [];
    if (!keepsWait) this.#wait = this.#growth = null;
  }

  /** Adds an observation. If the position has advanced, returns how long records had waited for that commit. */
  observe(view: GroupPartitionView, backlogAfterMs: number, context: ProgressContext): number | null {
    const { nowMs } = context;
    const [before, position, end] = [this.#position, getGroupPosition(view), view.logEndOffset];
    // The time in which a stable group left the partition without a member does not count against its first member.
    if (this.#wasUnassigned && view.memberId !== null) this.resume(false);
    this.#wasUnassigned = view.memberId === null && (this.#wasUnassigned || context.isSettled);
    const waitedMs = this.waitedMs(nowMs);
    const hasAdvanced = position !== null && (before === null ? this.#firstEnd !== null : position > before);
    const isRewound = position !== null && before !== null && position < before;
    // Start clean moves the offset to the log start. A consumer that still handles the records that it had fetched then
    // commits an earlier one, although it reads nothing again.
    const isWithinDeleted = before !== null && before <= (view.logStartOffset ?? -1);
    if (isRewound && !isWithinDeleted) this.#rewoundAtMs = nowMs;
    if (position !== before) this.#wait = this.#growth = null;
    if (this.#wait === null) this.#handoverAtMs = null;
    else if (view.memberId !== null && view.memberId !== this.#lastOwner) this.#handoverAtMs ??= nowMs;
    if (this.#wait === null || view.memberId === this.#lostOwner) this.#lostOwner = null;
    if (this.#wait !== null && context.disconnectedIds.has(view.memberId)) this.#lostOwner = view.memberId;
    this.#lastOwner = view.memberId ?? this.#lastOwner;
    // After an interruption, a commit that covers the earlier samples no longer shows that the consumer keeps up.
    if (isRewound || position === null || view.isOld === true || (hasAdvanced && waitedMs >= backlogAfterMs))
      this.#trend = null;
    this.#position = position;
    this.#hasAdvanced ||= hasAdvanced;
    this.#firstEnd ??= end;
    this.searched = view;
    this.backlog = view.lag ?? Math.max(0, (end ?? 0) - (position ?? view.logStartOffset ?? 0));
    const skipped = position === null ? (view.firstFetchOffset ?? 0) - (view.logStartOffset ?? 0) : 0;
    this.#unread = end === null ? 'unknown' : this.#findUnread(view, end, context);
    if (skipped > 0) this.backlog = Math.max(0, this.backlog - skipped);
    if (this.#unread !== 'records' && this.#unread !== 'unchecked') this.#wait = this.#growth = null;
    if (position !== null && view.lag !== null && view.isOld !== true) {
      // A share group's lag leaves out the records that were acknowledged beyond its start offset.
      const due = position + view.lag;
      const now = { atMs: nowMs, end: due };
      const first = (hasAdvanced ? this.#recentEnds[0] : undefined) ?? now;
      this.#trend ??= new CommitTrend(first.atMs, first.end);
      if (nowMs - (this.#recentEnds.at(-1)?.atMs ?? -Infinity) >= recentEndIntervalMs)
        this.#recentEnds = this.#recentEnds.slice(-1).concat(now);
      if (this.#unread === 'none') this.#trend.add(nowMs, due, due);
      else if (hasAdvanced) this.#trend.add(nowMs, position, due);
    } else this.#recentEnds = [];
    // Once the consumer has caught up, the ordinary lag between two commits is no longer due to the rewind.
    if (this.#unread === 'none' || this.isKeepingUp) this.#rewoundAtMs = -Infinity;
    return hasAdvanced ? waitedMs : null;
  }

  toEvidence(
    member: MemberEvidence,
    { nowMs, isSettled, shortMembers, interrupted }: ProgressContext,
  ): PartitionEvidence {
    const { memberId, fetchedOffset } = this.searched;
    return {
      name: this.#name,
      member,
      unread: this.#unread,
      waitedMs: this.waitedMs(nowMs),
      trend: this.#trend?.trend ?? null,
      sinceHandoverMs: this.#handoverAtMs === null ? undefined : nowMs - this.#handoverAtMs,
      isUnassigned: isSettled && this.searched.memberId === null,
      isFetched: memberId !== null && fetchedOffset !== undefined,
      shortCommitCount: this.#position === null ? 0 : (shortMembers?.get(memberId) ?? 0),
      wasInterrupted: this.#lostOwner !== null || interrupted?.has(this.#name) === true,
      isRewound: nowMs - this.#rewoundAtMs < rewoundForMs,
      isOld: this.searched.isOld === true,
    };
  }

  #findUnread(view: GroupPartitionView, end: number, context: ProgressContext): PartitionEvidence['unread'] {
    if (this.backlog === 0) return hasUnknownLag(view) ? 'unknown' : 'none';
    // A missing start offset or lag of a share group only means that the broker did not report it.
    if (context.isShareGroup && view.lag === null) return 'unknown';
    // A consumer without a commit may have started at the log end, so only the records written since then wait for it.
    const mayHaveSkipped = this.#position === null && !(context.isSettled && view.memberId === null);
    const withoutNewRecords = view.firstFetchOffset === undefined ? 'unknown' : 'skipped';
    if (mayHaveSkipped) {
      const from = view.firstFetchOffset ?? this.#firstEnd ?? end;
      if (end <= from) return withoutNewRecords;
      this.searched = { ...view, committedOffset: from };
    } else if (this.#position !== null && context.shortMembers?.has(view.memberId) === true) {
      if (this.backlog === 1) return 'none';
      this.searched = { ...view, committedOffset: this.#position + 1 };
    }
    const found = context.lookUp(this.searched);
    // Without the leader, nothing shows whether the lag is more than markers and aborted records.
    if (found?.kind === 'failed' && view.isOld === true && !context.isEmpty) return 'unknown';
    // A consumer has not read the records that retention deleted, although none of them waits any more.
    const hasMissedRecords = (view.deletedUnread ?? 0) > 0;
    if (found?.kind === 'none' && !(hasMissedRecords && context.isEmpty))
      return hasMissedRecords ? 'unknown' : mayHaveSkipped ? withoutNewRecords : 'none';
    const now = { atMs: context.nowMs, end };
    this.#wait ??= now;
    if (end > this.#wait.end) this.#growth ??= now;
    if (found?.kind === 'failed' && this.#growth !== null && this.#wait.end === (this.#position ?? 0) + 1) {
      // The wait began with a single offset, which may be a marker. Only the wait of the later offsets is certain.
      [this.#wait, this.#growth, this.#trend] = [this.#growth, null, null];
    } else if (found?.kind === 'record' && found.offset >= this.#wait.end) {
      // The wait began with only markers and aborted records, so it is counted from the arrival of the oldest record.
      this.#wait = this.#growth !== null && found.offset < this.#growth.end ? this.#growth : now;
      this.#growth = null;
    }
    if (found === null || (context.areMembersHidden && !this.#hasAdvanced)) return 'unchecked';
    // A failed fetch must not hide a stall, unless the lag is a single offset, which is often a transaction marker.
    return found.kind === 'failed' && this.backlog === 1 ? 'unchecked' : 'records';
  }
}
