// Follows one service through one failure: whether it met the failure, and whether it came back. No clock is read.

import type { Absence } from '../contract/service-drill.ts';
import { listServiceWrites, nameWriter } from '../contract/service-views.ts';
import type { ClusterView, GroupPartitionView } from '../contract/views.ts';
import { aftermathMs, recentMs } from '../core/clients/pauses.ts';
import { partitionName } from '../core/ids.ts';
import type { LogRange } from './inputs/read-logs.ts';
import { activeMs, dependsOn, listDependencies, type Dependency, type Exposure } from './plan-failures.ts';
import { waitingRecordsMin } from './readable-records.ts';
import type { WatchedGroup, WatchedService } from './watched-service.ts';

/** A service that was silent for longer than this before the failure did not stall because of it. */
const silenceMsMax = { writes: 10_000, reads: activeMs };
/** A service did not come back only if it was missing for this long without a break. */
const absenceMsMin = 60_000;

/** The view shows a fetch up to this much later than the record that it received. */
const fetchLagMs = 1500;

export type FoundAbsence = {
  readonly kind: Absence;
  /** The time of its last progress, if records were already waiting for it when this failure began. */
  readonly earlierStopMs?: number;
  /** Set if it still reads other partitions. */
  readonly abandonedPartitions?: readonly string[];
};

/** Returns the number of readable records in a range, or null while that is unknown. */
type CountWaiting = (range: LogRange) => number | null;

/** A group with the partitions that it read steadily before the failure. */
type ReadingGroup = {
  readonly group: WatchedGroup;
  readonly wasSteady: boolean;
  readonly partitions: readonly string[];
};

export class ServiceExposure {
  readonly service: WatchedService;
  readonly #brokerIds: readonly number[];
  readonly #startMs: number;
  /** The dependencies on the failing brokers. */
  #exposed: readonly Dependency[];
  readonly #wasRunning: boolean;
  readonly #wasWriting: boolean;
  readonly #writtenPartitions: readonly string[];
  readonly #readingGroups: readonly ReadingGroup[];
  /** The partitions in which unfetched records were already waiting at the failure's start. */
  readonly #unfetched: ReadonlySet<string>;
  #absentSinceMs: number | null = null;
  /** Set once it has worked normally beyond the late effects of the failure. A later exit has another cause. */
  #hasRecovered = false;
  /** Whether the brokers could measure the waits of all its groups, which needs members and their fetches. */
  readonly areReadsMeasured: boolean;

  constructor(service: WatchedService, brokerIds: readonly number[], view: ClusterView, nowMs: number) {
    const groups = [...service.groups.values()].filter(({ reads }) => reads.lastMs > -Infinity);
    this.service = service;
    this.#brokerIds = brokerIds;
    this.#startMs = nowMs;
    this.#exposed = listDependencies(service, view, nowMs).filter((each) => dependsOn(each, brokerIds));
    this.#wasRunning = !service.hasEnded(nowMs) && service.hadTraffic;
    this.#wasWriting = service.writes.isSteady && service.writes.lastMs > nowMs - silenceMsMax.writes;
    this.#writtenPartitions = service.writes.listSteady(nowMs - silenceMsMax.writes);
    const activeSinceMs = nowMs - silenceMsMax.reads;
    this.#readingGroups = groups
      .filter(({ reads }) => reads.lastMs > activeSinceMs)
      .map((group) => ({
        group,
        wasSteady: group.progress.isSteady && group.progress.lastMs > activeSinceMs,
        partitions: [...group.reads.partitions.keys()].filter((name) => {
          const rhythm = group.progressIn(name).partitions.get(name);
          return rhythm?.isSteady === true && rhythm.lastMs > activeSinceMs;
        }),
      }));
    this.#unfetched = new Set(
      groups
        .flatMap((group) => group.view.partitions)
        .filter(({ fetchedOffset, logEndOffset }) => (fetchedOffset ?? Infinity) < (logEndOffset ?? 0))
        .map(({ topic, partition }) => partitionName(topic, partition)),
    );
    this.areReadsMeasured =
      !service.isUnobservable &&
      groups.every(
        ({ view: { members, partitions } }) =>
          members.length > 0 && partitions.some(({ fetchedOffset }) => fetchedOffset !== undefined),
      );
  }

  /** Whether the coordinator of this group failed. Null selects the transactions of the service. */
  hasLostCoordinator(groupId: string | null): boolean {
    return this.#exposed.some(({ isCoordinator, group }) => isCoordinator && (group?.view.groupId ?? null) === groupId);
  }

  /** Whether it has written and read in all its partitions since `sinceMs`, and its members have reached their coordinator. */
  worksAgain(sinceMs: number, view: ClusterView, isMemberAt: (memberId: string, brokerId: number) => boolean): boolean {
    const { service } = this;
    if (!this.#wasRunning) return true;
    if (service.isUnobservable) return false;
    const isHeldUp = listServiceWrites(view).some(
      (each) => nameWriter(each) === service.name && (each.blockedMs > 0 || each.staleLeaders !== undefined),
    );
    const listExposed = (group: WatchedGroup | null): string[] =>
      this.#exposed.flatMap((each) => (each.group === group ? this.#listPartitions(each) : []));
    const writes = [...this.#writtenPartitions, ...listExposed(null)];
    const isWriting =
      writes.every((name) => service.writes.lastMsIn(name) > sinceMs) &&
      (!this.hasLostCoordinator(null) || service.writes.lastMs > sinceMs);
    const isReading = this.#readingGroups.every(({ group, partitions }) => {
      const { members, coordinator } = group.view;
      return (
        [...partitions, ...listExposed(group)].every((name) => group.reads.lastMsIn(name) > sinceMs) &&
        group.commits.lastMs > sinceMs &&
        members.every(({ memberId }) => isMemberAt(memberId, coordinator))
      );
    });
    return !isHeldUp && isWriting && isReading;
  }

  /** Call this just before the repair. A producer meets a failure only if it writes around that time. */
  noteRepair(): void {
    const { writes } = this.service;
    const isRecent = (lastMs: number): boolean => lastMs >= this.#startMs - recentMs;
    this.#exposed = this.#exposed.filter(
      (each) =>
        each.group !== null ||
        (each.isCoordinator
          ? isRecent(writes.lastMs)
          : this.#listPartitions(each).some((name) => isRecent(writes.lastMsIn(name)))),
    );
  }

  listExposures(repairMs: number): Exposure[] {
    return this.#exposed.map((each) => ({ key: each.key, hasContinued: () => this.#hasContinued(each, repairMs) }));
  }

  #hasContinued(dependency: Dependency, repairMs: number): boolean {
    const activity = dependency.group?.reads ?? this.service.writes;
    if (activity.lastMs < repairMs) return false;
    // A producer can choose other partitions, but a group must read on where its leader failed.
    if (dependency.isCoordinator || dependency.group === null) return true;
    return this.#listPartitions(dependency).some((name) => activity.lastMsIn(name) > this.#startMs);
  }

  /** Returns the way in which the service has not come back since the cluster recovered at `sinceMs`, or null. */
  findAbsence(sinceMs: number, nowMs: number, countWaiting: CountWaiting) {
    const absence = this.#findAbsence(sinceMs, countWaiting);
    const { service } = this;
    this.#hasRecovered ||= absence === null && service.endedMs === null && service.lastActiveMs > sinceMs + aftermathMs;
    this.#absentSinceMs = absence === null ? null : (this.#absentSinceMs ?? nowMs);
    return absence && { ...absence, isCertain: nowMs - (this.#absentSinceMs ?? nowMs) >= absenceMsMin };
  }

  #findAbsence(sinceMs: number, countWaiting: CountWaiting): FoundAbsence | null {
    const { service } = this;
    // A script or a tool such as kcat ends when its work is done.
    if (!this.#wasRunning || service.process?.isFinishedCommand) return null;
    if (service.isGone) {
      const hasRunAgain = this.#hasRecovered || (service.isRecurring && service.lastActiveMs >= sinceMs);
      return hasRunAgain ? null : { kind: 'ended' };
    }
    const [stall] = this.#readingGroups.flatMap((each) => this.#findStall(each, sinceMs, countWaiting) ?? []);
    if (stall !== undefined) return stall;
    // A service that also reads may have nothing to write, because its own input has stopped.
    const hasWork = service.readTopics.size === 0 || service.lastActiveMs >= sinceMs;
    const isSilent = this.#wasWriting && hasWork && service.writes.lastMs < sinceMs;
    return isSilent ? { kind: 'writes' } : null;
  }

  #findStall(reading: ReadingGroup, sinceMs: number, countWaiting: CountWaiting): FoundAbsence | null {
    const { group, wasSteady, partitions } = reading;
    const isWholeGroup = wasSteady && group.progress.lastMs < sinceMs;
    const silent = group.view.partitions
      // A service delays the records of a retry topic, which it writes itself, on purpose.
      .filter(({ topic }) => !this.service.writtenTopics.has(topic))
      .flatMap((view) => {
        const name = partitionName(view.topic, view.partition);
        const progress = isWholeGroup ? group.progress : group.progressIn(name);
        const range = findUnreadRange(view, progress === group.commits);
        if (range === null || progress.lastMsIn(name) >= sinceMs || !(isWholeGroup || partitions.includes(name)))
          return [];
        return { name, waiting: countWaiting(range) ?? range.until - range.from - 1 };
      });
    const stalled = silent.filter(({ waiting }) => waiting >= (isWholeGroup ? 1 : waitingRecordsMin));
    if (stalled.reduce((sum, { waiting }) => sum + waiting, 0) < waitingRecordsMin) return null;
    const names = stalled.map(({ name }) => name);
    const lastReadMs = Math.max(...names.map((name) => group.reads.lastMsIn(name)));
    const hadStopped = lastReadMs < this.#startMs - fetchLagMs && names.some((name) => this.#unfetched.has(name));
    return {
      kind: 'reads',
      ...(hadStopped && { earlierStopMs: lastReadMs }),
      ...(!isWholeGroup && { abandonedPartitions: names }),
    };
  }

  #listPartitions({ brokers }: Dependency): readonly string[] {
    return this.#brokerIds.flatMap((id) => brokers.get(id) ?? []);
  }
}

/** Returns null if the group's position is unknown, or at the end of the log. */
function findUnreadRange(view: GroupPartitionView, isJudgedByCommits: boolean): LogRange | null {
  const { topic, partition, startOffset, committedOffset, fetchedOffset, logStartOffset, logEndOffset: until } = view;
  const committed = startOffset ?? committedOffset;
  const position = isJudgedByCommits ? committed : (fetchedOffset ?? committed);
  if (position === null || until === null) return null;
  const from = Math.max(position, logStartOffset ?? 0);
  return from < until ? { topic, partition, from, until } : null;
}
