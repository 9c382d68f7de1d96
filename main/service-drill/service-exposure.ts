// Follows one service through one failure: whether it met the failure, and whether it came back. No clock is read.

import type { Absence } from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { aftermathMs, recentMs } from '../core/clients/pauses.ts';
import { activeMs, dependsOn, listDependencies, type Dependency, type Exposure } from './plan-failures.ts';
import type { WatchedGroup, WatchedService } from './service-watcher.ts';

/** A service that was silent for longer than this before the failure did not stall because of it. */
const silenceMsMax = { writes: 10_000, reads: activeMs };
/** A group counts as stalled only if this many records wait for it, apart from the markers of transactions. */
const waitingRecordsMin = 3;
/** A service did not come back only if it was missing for this long without a break. */
const absenceMsMin = 60_000;

function hasWaitingRecords({ view: { partitions, judgment, trouble } }: WatchedGroup): boolean {
  const waiting = partitions.reduce((sum, { lag }) => sum + Math.max(0, (lag ?? 0) - 1), 0);
  return waiting >= waitingRecordsMin && judgment?.isHeldBack !== true && trouble?.kind !== 'heldByTransaction';
}

export class ServiceExposure {
  readonly service: WatchedService;
  readonly #brokerIds: readonly number[];
  readonly #startMs: number;
  /** The dependencies on the failing brokers. */
  #exposed: readonly Dependency[];
  readonly #wasRunning: boolean;
  readonly #wasWriting: boolean;
  readonly #readingGroups: readonly WatchedGroup[];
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
    this.#wasRunning = !service.isGone && service.hadTraffic;
    this.#wasWriting = service.writes.isSteady && service.writes.lastMs > nowMs - silenceMsMax.writes;
    this.#readingGroups = groups.filter(
      ({ progress }) => progress.isSteady && progress.lastMs > nowMs - silenceMsMax.reads,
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

  /** Call this just before the repair. A producer meets a failure only if it writes around that time. */
  noteRepair(): void {
    const { writes } = this.service;
    const isRecent = (lastMs = -Infinity): boolean => lastMs >= this.#startMs - recentMs;
    this.#exposed = this.#exposed.filter(
      (each) =>
        each.group !== null ||
        (each.isCoordinator
          ? isRecent(writes.lastMs)
          : this.#listPartitions(each).some((name) => isRecent(writes.partitions.get(name)))),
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
    return this.#listPartitions(dependency).some((name) => (activity.partitions.get(name) ?? 0) > this.#startMs);
  }

  /** Returns the way in which the service has not come back since the cluster recovered at `sinceMs`, or null. */
  findAbsence(sinceMs: number, nowMs: number): { readonly kind: Absence; readonly isCertain: boolean } | null {
    const kind = this.#findAbsenceKind(sinceMs);
    this.#hasRecovered ||= kind === null && !this.service.isGone && this.service.lastActiveMs > sinceMs + aftermathMs;
    this.#absentSinceMs = kind === null ? null : (this.#absentSinceMs ?? nowMs);
    return kind && { kind, isCertain: nowMs - (this.#absentSinceMs ?? nowMs) >= absenceMsMin };
  }

  #findAbsenceKind(sinceMs: number): Absence | null {
    const { service } = this;
    // A script or a tool such as kcat ends when its work is done.
    if (service.process?.isFinishedCommand) return null;
    if (service.isGone) return this.#wasRunning && !this.#hasRecovered ? 'ended' : null;
    if (this.#readingGroups.some((each) => each.progress.lastMs < sinceMs && hasWaitingRecords(each))) return 'reads';
    // A service that also reads may have nothing to write, because its own input has stopped.
    const hasWork = service.readTopics.size === 0 || service.lastActiveMs >= sinceMs;
    return this.#wasWriting && hasWork && service.writes.lastMs < sinceMs ? 'writes' : null;
  }

  #listPartitions({ brokers }: Dependency): readonly string[] {
    return this.#brokerIds.flatMap((id) => brokers.get(id) ?? []);
  }
}
