// The record of one service during a drill: when it wrote and read, and when it ended. No clock is read.

import type { ServiceView } from '../contract/service-views.ts';
import type { GroupView } from '../contract/views.ts';

/** A recurring job has ended if it stays away for twice its longest absence, and for this time in addition. */
const recurrenceToleranceMs = 10_000;

/** The time of the latest progress, in all partitions together and in each. */
export class Activity {
  /** By `topic-partition`. */
  readonly partitions = new Map<string, number>();
  lastMs = -Infinity;

  note(partition: string, nowMs: number): void {
    this.lastMs = Math.max(this.lastMs, nowMs);
    this.partitions.set(partition, Math.max(this.lastMsIn(partition), nowMs));
  }

  lastMsIn(partition: string): number {
    return this.partitions.get(partition) ?? -Infinity;
  }

  listActive(sinceMs: number): string[] {
    return [...this.partitions].flatMap(([name, lastMs]) => (lastMs > sinceMs ? name : []));
  }
}

export class WatchedService {
  readonly id: number;
  readonly firstSeenMs: number;
  readonly writes = new Activity();
  /** Both fetches and commits count here. */
  readonly reads = new Activity();
  readonly commits = new Activity();
  /** The latest view of each of its groups. */
  readonly groups = new Map<string, GroupView>();
  readonly clientIds = new Set<string>();
  readonly readTopics = new Set<string>();
  readonly writtenTopics = new Set<string>();
  /** The partitions of `__transaction_state` that hold its transactions. */
  transactionPartitions: readonly number[] = [];
  /** The time at which it first wrote or read, or Infinity until then. */
  firstActiveMs = Infinity;
  name: string;
  /** Set while the drill restarts it, so that this exit does not make it a recurring job. */
  isBeingRestarted = false;
  /** Null for a client whose process is unknown, which appears by its client id or its group id. */
  process: ServiceView | null = null;
  #end: { readonly atMs: number; readonly wasClusterHealthy: boolean } | null = null;
  /** The longest time for which it stayed away after it had ended in a healthy cluster. Null if it never came back from that. */
  #longestAbsenceMs: number | null = null;

  constructor(id: number, name: string, nowMs: number) {
    this.id = id;
    this.name = name;
    this.firstSeenMs = nowMs;
  }

  get lastActiveMs(): number {
    return Math.max(this.writes.lastMs, this.reads.lastMs);
  }

  get isGone(): boolean {
    return this.process?.processIds.length === 0;
  }

  /** The time at which its last process exited, or without a known process, its last connection closed. Null while it runs. */
  get endedMs(): number | null {
    return this.#end?.atMs ?? null;
  }

  /** Whether it ends and starts again without any failure, as a scheduled job does. */
  get isRecurring(): boolean {
    return this.#longestAbsenceMs !== null;
  }

  get hadTraffic(): boolean {
    return this.lastActiveMs > -Infinity;
  }

  /** Whether it has ended, and is not merely between two of its usual runs. */
  hasEnded(nowMs: number): boolean {
    const expectedMs = this.#longestAbsenceMs === null ? 0 : 2 * this.#longestAbsenceMs + recurrenceToleranceMs;
    return this.#end !== null && nowMs - this.#end.atMs >= expectedMs;
  }

  /** `endedMs` is null while it runs. A short script can start and end again between two calls. */
  noteEnd(endedMs: number | null, nowMs: number, isClusterHealthy: () => boolean): void {
    if (endedMs === this.endedMs) return;
    if (this.#end?.wasClusterHealthy)
      this.#longestAbsenceMs = Math.max(this.#longestAbsenceMs ?? 0, nowMs - this.#end.atMs);
    this.#end =
      endedMs === null ? null : { atMs: endedMs, wasClusterHealthy: !this.isBeingRestarted && isClusterHealthy() };
  }
}
