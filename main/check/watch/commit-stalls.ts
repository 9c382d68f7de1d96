// Finds the groups that stop committing while they have lag. Each partition is followed separately, because one hung
// member does not keep the others from committing.

import type { CommitStall } from '../../contract/watch-views.ts';
import type { ClusterObservation } from '../../cluster/external/observation.ts';
import { CommitTrend } from '../../cluster/lag/commit-trend.ts';
import { judgeGroup } from '../../cluster/lag/judge-group.ts';
import type { ObservedGroup } from '../../cluster/live-state/cluster-report.ts';
import { partitionName } from '../../core/ids.ts';
import { commitOverdueMsMin, CommitRhythm, stallDurationMs } from '../../core/clients/pauses.ts';

/** A poll sees a commit late, so a group of unknown rhythm gets this much longer than `CommitRhythm.stallMs`. */
const pollAllowanceMs = 5000;
/** A transaction's marker leaves a lag of 1 in a group that has read everything. */
const lagMin = 2;
const stallsMax = 500;
const partitionsListedMax = 10;

const byName = (one: string, other: string): number => one.localeCompare(other, 'en', { numeric: true });

type PartitionProgress = {
  offset: number;
  hasAdvanced: boolean;
  /** Whether a member has owned the partition during the watch. Groups keep the offsets of topics that they left. */
  wasAssigned: boolean;
  /** The log end at the first poll if there was lag then. Such lag counts only once the log grows. */
  readonly initialEnd: number | null;
  waitingSinceMs: number | null;
  waitedMs: number;
  lag: number;
  readonly commits: CommitTrend;
};

type GroupProgress = {
  report: ObservedGroup | null;
  partitions: Map<string, PartitionProgress>;
  readonly rhythm: CommitRhythm;
  stall: CommitStall | null;
  stalled: readonly string[];
};

export class CommitStallTracker {
  readonly #groups = new Map<string, GroupProgress>();
  #finished: CommitStall[] = [];

  /** `endOf` returns the last known high watermark of a `topic-partition`. */
  add(groups: ClusterObservation['groups'], endOf: (partition: string) => number | undefined, atMs: number): void {
    for (const [groupId, { report }] of groups) {
      const group = this.#groups.get(groupId) ?? {
        report: null,
        partitions: new Map(),
        rhythm: new CommitRhythm(),
        stall: null,
        stalled: [],
      };
      this.#groups.set(groupId, group);
      // A poll repeats the previous report if the coordinator did not respond, and that shows nothing about the group.
      if (group.report !== report) this.#update(group, report, endOf, atMs);
    }
    // A group can vanish while its coordinator moves, so a stalled one is kept in case it returns.
    for (const [groupId, { stall }] of this.#groups)
      if (!groups.has(groupId) && stall === null) this.#groups.delete(groupId);
  }

  list(): readonly CommitStall[] {
    const current = [...this.#groups.values()].flatMap(({ stall }) => stall ?? []);
    return [...this.#finished, ...current].sort((one, other) => one.fromMs - other.fromMs);
  }

  /** Whether a group has had lag since `atMs` or earlier, and has neither committed nor been found stalled. */
  hasUndecidedWait(atMs: number): boolean {
    return [...this.#groups.values()].some(
      ({ stall, partitions }) =>
        stall === null && [...partitions.values()].some(({ waitingSinceMs }) => (waitingSinceMs ?? Infinity) <= atMs),
    );
  }

  /** Returns the groups that have had lag without a commit for long, but whose rhythm is too slow or unknown to judge. */
  listUndecided(): readonly string[] {
    return [...this.#groups].flatMap(([groupId, { stall, partitions }]) =>
      stall === null && [...partitions.values()].some(({ waitedMs }) => waitedMs >= commitOverdueMsMin) ? groupId : [],
    );
  }

  #update(group: GroupProgress, report: ObservedGroup, endOf: (name: string) => number | undefined, atMs: number) {
    const nameOf = ({ topic, partition }: { topic: string; partition: number }) => partitionName(topic, partition);
    const owners = new Map(
      report.members.flatMap(({ memberId, partitions }) => partitions.map((each) => [nameOf(each), memberId] as const)),
    );
    const positions = new Map([
      ...report.offsets.map((each) => [nameOf(each), each.committedOffset] as const),
      ...(report.shareOffsets ?? []).map((each) => [nameOf(each), each.startOffset ?? -1] as const),
    ]);
    const { rhythm } = group;
    // A maintenance can be over within a minute, so the watch reports a stall as soon as a commit is known to be overdue.
    const thresholdMs = rhythm.isKnown ? rhythm.overdueMs : rhythm.stallMs + pollAllowanceMs;
    const partitions = new Map<string, PartitionProgress>();
    const busyMembers = new Set<string | undefined>();
    const waitsMs: number[] = [];
    for (const [name, offset] of positions) {
      const end = endOf(name);
      if (offset < 0 || end === undefined) continue;
      const lag = end - offset;
      const progress = group.partitions.get(name) ?? {
        offset,
        hasAdvanced: false,
        wasAssigned: false,
        initialEnd: lag > 0 ? end : null,
        waitingSinceMs: null,
        waitedMs: 0,
        lag,
        commits: new CommitTrend(atMs, end),
      };
      partitions.set(name, progress);
      progress.wasAssigned ||= owners.has(name);
      if (offset !== progress.offset) {
        // The first wait may have begun before the watch, so it does not show the rhythm.
        if (progress.hasAdvanced) waitsMs.push(progress.waitedMs);
        Object.assign(progress, { offset, hasAdvanced: true, waitingSinceMs: null });
        progress.commits.add(atMs, offset, end);
        if (progress.commits.trend !== 'keeping-up' && owners.has(name)) busyMembers.add(owners.get(name));
      }
      const isActive = progress.hasAdvanced || (progress.wasAssigned && end !== progress.initialEnd);
      const sinceMs = isActive && lag >= lagMin ? (progress.waitingSinceMs ?? atMs) : null;
      progress.waitingSinceMs = sinceMs;
      progress.waitedMs = atMs - (sinceMs ?? atMs);
      progress.lag = lag;
    }
    const stalled = findStalled(partitions, (name) => busyMembers.has(owners.get(name)), thresholdMs, atMs);
    const longestMs = waitsMs.reduce((longest, each) => Math.max(longest, each), -1);
    if (longestMs >= 0 && longestMs < thresholdMs) rhythm.addWait(longestMs);
    Object.assign(group, { report, partitions });
    if (stalled.length === 0) return this.#endStall(group);
    const before = group.stall;
    const isWidest = stalled.length >= (before?.partitionCount ?? 0);
    group.stalled = stalled.map(({ name }) => name).sort(byName);
    group.stall = {
      groupId: report.groupId,
      fromMs: stalled.reduce((earliest, { sinceMs }) => Math.min(earliest, sinceMs), before?.fromMs ?? atMs),
      untilMs: atMs,
      hasResumed: false,
      wasCommitting: before?.wasCommitting === true || stalled.some(({ hasAdvanced }) => hasAdvanced),
      partitions: isWidest ? group.stalled.slice(0, partitionsListedMax) : (before?.partitions ?? []),
      partitionCount: Math.max(stalled.length, before?.partitionCount ?? 0),
      lag: Math.max(
        before?.lag ?? 0,
        stalled.reduce((sum, { lag }) => sum + lag, 0),
      ),
      members: report.members.length,
    };
  }

  #endStall(group: GroupProgress): void {
    if (group.stall === null) return;
    // A stall also ends if the offsets are deleted or can no longer be read, but then the group has not resumed.
    const hasResumed = group.stalled.some((name) => group.partitions.get(name)?.hasAdvanced === true);
    this.#finished.push({ ...group.stall, hasResumed });
    group.stall = null;
    if (this.#finished.length <= stallsMax) return;
    this.#finished = this.#finished
      .sort((one, other) => stallDurationMs(other) - stallDurationMs(one))
      .slice(0, stallsMax);
  }
}

/** Returns the stalled partitions, and restarts the waits that a member's work on another backlog explains. */
function findStalled(
  partitions: GroupProgress['partitions'],
  hasBusyMember: (name: string) => boolean,
  stallMs: number,
  atMs: number,
) {
  const waiting = [...partitions].filter(([, { waitingSinceMs }]) => waitingSinceMs !== null);
  const verdict = judgeGroup({
    coverage: 'partial',
    partitions: waiting.map(([name, { waitedMs }]) => ({
      name,
      member: { memberId: null, overdueMs: stallMs, stallMs, sinceBacklogCommitMs: hasBusyMember(name) ? 0 : Infinity },
      unread: 'records',
      waitedMs,
    })),
  });
  return waiting.flatMap(([name, progress], index) => {
    const { status = null, waitedMs = 0 } = verdict.partitions[index] ?? {};
    if (waitedMs < progress.waitedMs) Object.assign(progress, { waitedMs, waitingSinceMs: atMs - waitedMs });
    const { waitingSinceMs, lag, hasAdvanced } = progress;
    return status === 'stalled' ? { name, sinceMs: waitingSinceMs ?? atMs, lag, hasAdvanced } : [];
  });
}
