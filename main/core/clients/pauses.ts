// Defines when a client counts as interrupted. Drills, the demo, the watch, the check, the lag monitor and the page all
// take their thresholds from here.

/**
 * A writer is paused while one of its writes has waited this long for its acknowledgement, or while its writes fail.
 */
export const pauseMsMin = 250;

/** Headlines and captions announce a pause once it has lasted this long. Shorter ones are normal on a busy machine. */
export const announcedPauseMsMin = 1000;

/** Harm to at most this many records is marginal, because a small change of timing can add or remove it. */
export const fewRecordsMax = 10;

/**
 * Without any failure, the demo's pause is announced only once it has lasted this long. A busy machine causes shorter
 * ones, above all while the app starts.
 */
export const unexplainedPauseMsMin = 10_000;

/**
 * A consumer is paused once it has waited this long without progress on a partition. A drill's clients measure their own
 * waits (`PauseMeter`). The waits of other groups come from the brokers' Fetch responses (`GroupReads`).
 *
 * The watch applies this threshold to its canary's writes as well. A healthy but distant cluster can take longer than
 * `pauseMsMin` for every write, and would then never be seen to recover.
 */
export const stallMsMin = 500;

/** A period in which records waited for a group, and a watch saw no commit on their partitions (`CommitRhythm`). */
export type GroupStall = {
  readonly groupId: string;
  readonly fromMs: number;
  /** The last time at which the stall was observed. */
  readonly untilMs: number;
  /** False if no progress has been seen since, so that the duration is only a lower bound. */
  readonly hasResumed: boolean;
};

export const stallDurationMs = ({ fromMs, untilMs }: GroupStall): number => untilMs - fromMs;

/**
 * The effects of a failure can appear this long after its repair. For example, a controller may fence a broker just
 * after it was resumed, and a client notices a new leader only with its next request.
 */
export const aftermathMs = 5000;

/** With its default retries, KafkaJS can wait this long before it sends a record again. A result then has its counts. */
export const backoffMsMax = 12_000;

/** A result follows a service that still waits or has exited for this long after the recovery. */
export const resumeMsMax = 120_000;

/**
 * A group's commits are all that an outside observer sees of its progress. The group is stalled once records have waited
 * for a commit for this long, unless it is known to commit rarely. The value is Kafka Connect's default commit interval.
 */
export const commitStallMsMin = 60_000;
const commitStallMsMax = 15 * 60_000;
/** No commit is overdue sooner than this, however often the group usually commits. */
export const commitOverdueMsMin = 15_000;
/** Most clients commit every 5 s by default, and the waits that were observed on a quiet topic can all be shorter. */
const unusualWaitMsMin = 8000;
const missedCommits = 3;
const waitsKept = 9;

/** Learns how long a group's records usually wait for a commit, and derives from that how long a wait is too long. */
export class CommitRhythm {
  #waitsMs: readonly number[] = [];
  #usualMs: number | null = null;

  /** Records how long records had waited when a commit appeared. */
  addWait(waitedMs: number): void {
    this.#waitsMs = [...this.#waitsMs, waitedMs].slice(-waitsKept);
    // Short waits cannot raise the thresholds, so most groups need no median.
    this.#usualMs = this.#waitsMs.every((each) => missedCommits * each <= commitOverdueMsMin) ? 0 : null;
  }

  get isKnown(): boolean {
    return this.#waitsMs.length > 0;
  }

  /** The wait after which the group has missed several of its usual commits. */
  get overdueMs(): number {
    this.#usualMs ??= this.#waitsMs.toSorted((one, other) => one - other)[Math.floor(this.#waitsMs.length / 2)] ?? 0;
    return Math.max(commitOverdueMsMin, missedCommits * this.#usualMs);
  }

  /** The wait after which records have waited clearly longer than for any of the recent commits. */
  get unusualMs(): number {
    return Math.min(this.overdueMs, Math.max(unusualWaitMsMin, 1.5 * Math.max(0, ...this.#waitsMs)));
  }

  /** The wait after which the group is stalled. */
  get stallMs(): number {
    return Math.min(commitStallMsMax, Math.max(commitStallMsMin, this.overdueMs));
  }
}

/** The loss of a leader affects only the producers that wrote to the partition within this time. */
export const recentMs = 3000;

/** Acknowledgements within this time count as one write when a producer's usual interval is measured. */
export const burstMs = 10;
