// The record of one service during a drill: when it wrote and read, and when it ended. No clock is read.

import type { ServiceView } from '../contract/service-views.ts';
import type { GroupView } from '../contract/views.ts';
import { partitionName } from '../core/ids.ts';

type Steadiness = { readonly count: number; readonly withinMs: number };

/** Progress within this time counts as one step of a rhythm. */
const stepMs = 900;
/** A producer is steady if it wrote in five different seconds out of ten. A rarer one may have nothing to send. */
const steadyWrites = { count: 5, withinMs: 10_000 };
const steadyReads = { count: 5, withinMs: 40_000 };
/** This covers the commit interval of Kafka Streams. */
const steadyCommits = { count: 2, withinMs: 40_000 };
/** A recurring job has ended if it stays away for twice its longest absence, and for this time in addition. */
const recurrenceToleranceMs = 10_000;
const commitGapsKept = 9;

class Rhythm {
  readonly #steadiness: Steadiness;
  #stepsMs: readonly number[] = [];
  lastMs = -Infinity;
  /** Whether it has ever made progress so regularly that a long silence cannot be chance. */
  isSteady = false;

  constructor(steadiness: Steadiness) {
    this.#steadiness = steadiness;
  }

  step(nowMs: number): void {
    this.lastMs = nowMs;
    if (this.isSteady || nowMs - (this.#stepsMs.at(-1) ?? -Infinity) < stepMs) return;
    this.#stepsMs = [...this.#stepsMs.filter((each) => each > nowMs - this.#steadiness.withinMs), nowMs];
    this.isSteady = this.#stepsMs.length >= this.#steadiness.count;
  }
}

/** The times at which a producer or a group made progress, in all its partitions together and in each. */
export class Activity extends Rhythm {
  readonly #steadiness: Steadiness;
  /** By `topic-partition`. */
  readonly partitions = new Map<string, Rhythm>();

  constructor(steadiness: Steadiness) {
    super(steadiness);
    this.#steadiness = steadiness;
  }

  note(partition: string, nowMs: number): void {
    this.step(nowMs);
    const rhythm = this.partitions.get(partition) ?? new Rhythm(this.#steadiness);
    this.partitions.set(partition, rhythm);
    rhythm.step(nowMs);
  }

  lastMsIn(partition: string): number {
    return this.partitions.get(partition)?.lastMs ?? -Infinity;
  }

  /** Returns the partitions in which progress is steady, and has been made since `sinceMs`. */
  listSteady(sinceMs: number): string[] {
    return [...this.partitions].flatMap(([name, { isSteady, lastMs }]) => (isSteady && lastMs > sinceMs ? name : []));
  }
}

export class WatchedGroup {
  /** Both fetches and commits count here. */
  readonly reads = new Activity(steadyReads);
  readonly commits = new Activity(steadyCommits);
  #commitGapsMs: readonly number[] = [];
  view: GroupView;

  constructor(view: GroupView) {
    this.view = view;
  }

  /** A client can keep fetching while its handler hangs, so regular commits are the better evidence. */
  get progress(): Activity {
    return this.commits.isSteady ? this.commits : this.reads;
  }

  /** The usual time between two commits that advance, or null until two have been seen. */
  get commitIntervalMs(): number | null {
    return this.#commitGapsMs.toSorted((one, other) => one - other)[Math.floor(this.#commitGapsMs.length / 2)] ?? null;
  }

  progressIn(partition: string): Activity {
    return this.commits.partitions.get(partition)?.isSteady ? this.commits : this.reads;
  }

  observe(view: GroupView, nowMs: number): void {
    if (view === this.view) return;
    const previousCommitMs = this.commits.lastMs;
    const earlier = new Map(this.view.partitions.map((each) => [partitionName(each.topic, each.partition), each]));
    const exceeds = (offset: number | null | undefined, known: number | null | undefined): boolean =>
      (offset ?? 0) > (known ?? Infinity);
    for (const now of view.partitions) {
      const name = partitionName(now.topic, now.partition);
      const before = earlier.get(name);
      const committed = before?.startOffset ?? before?.committedOffset ?? before?.firstFetchOffset;
      const hasCommitted = exceeds(now.startOffset ?? now.committedOffset, committed);
      if (hasCommitted) this.commits.note(name, nowMs);
      if (hasCommitted || exceeds(now.fetchedOffset, before?.fetchedOffset)) this.reads.note(name, nowMs);
    }
    const gapMs = this.commits.lastMs - previousCommitMs;
    if (gapMs > 0 && gapMs < Infinity) this.#commitGapsMs = [...this.#commitGapsMs, gapMs].slice(-commitGapsKept);
    this.view = view;
  }
}

export class WatchedService {
  readonly id: number;
  readonly firstSeenMs: number;
  readonly writes = new Activity(steadyWrites);
  readonly groups = new Map<string, WatchedGroup>();
  readonly clientIds = new Set<string>();
  readonly readTopics = new Set<string>();
  readonly writtenTopics = new Set<string>();
  /** The partitions of `__transaction_state` that hold its transactions. */
  transactionPartitions: readonly number[] = [];
  /** Whether one of the topics that it reads has received records. */
  hadInput = false;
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
    return Math.max(this.writes.lastMs, ...[...this.groups.values()].map(({ reads }) => reads.lastMs));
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

  get isUnobservable(): boolean {
    return this.hadInput && this.groups.size === 0 && this.lastActiveMs === -Infinity;
  }

  get hadTraffic(): boolean {
    return this.lastActiveMs > -Infinity || this.isUnobservable;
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
