// Reads back the moves of stopped jobs, which Kafka finishes by itself. It never sends a change.

import type { JobOf } from '../../contract/job-views.ts';
import { isFinishedStep } from '../../contract/move-views.ts';
import { DiskError, type Clock, type Timer } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { isUnderWay, observeSteps, type TopicReading } from '../common/predictions/move-steps.ts';
import type { SavedJobs } from '../operations/saved-jobs.ts';
import { settlingRounds } from './move-run.ts';

type Options = {
  readonly clock: Clock;
  readonly jobs: SavedJobs;
  readTopics(job: JobOf<'move'>): Promise<TopicReading>;
  /** Whether Highwater has yet to remove a throttle from this topic. */
  isThrottled(topic: string): boolean;
};

const pollIntervalMs = 2000;

const hasStartedMove = ({ moves }: JobOf<'move'>): boolean =>
  moves.some(({ status }) => status === 'accepted' || status === 'unknown');

export class StoppedMoveReader {
  readonly #options: Options;
  /** For each record of a job, the number of readings in a row that listed none of its moves. */
  readonly #quietRounds = new WeakMap<JobOf<'move'>, number>();
  #timer: Timer | null = null;
  #isClosed = false;

  constructor(options: Options) {
    this.#options = options;
  }

  /** Polls for as long as a stopped job has a move whose end has not been read back. */
  start(): void {
    if (this.#timer !== null || this.#isClosed) return;
    const { clock } = this.#options;
    this.#timer = clock.at(clock.monotonicMs() + pollIntervalMs, () => void this.#poll());
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  async #poll(): Promise<void> {
    // The next poll repeats a failed reading.
    await Promise.allSettled(this.#listJobs().map((job) => this.#readBack(job)));
    this.#timer = null;
    if (this.#listJobs().length > 0) this.start();
  }

  #listJobs(): JobOf<'move'>[] {
    try {
      return this.#options.jobs
        .list()
        .flatMap((job) => (job.kind === 'move' && job.state === 'stopped' && hasStartedMove(job) ? job : []))
        .filter((job) => (this.#quietRounds.get(job) ?? 0) <= settlingRounds);
    } catch (error) {
      // The page reports a damaged file of jobs.
      if (error instanceof ClusterError || error instanceof DiskError) return [];
      throw error;
    }
  }

  async #readBack(job: JobOf<'move'>): Promise<void> {
    const { jobs, readTopics, isThrottled } = this.#options;
    const topics = await readTopics(job);
    // The user may have continued the job during the reading.
    if (this.#isClosed || jobs.requireStopped('move', job.id) !== job) return;
    const isMoving = job.moves.some((move) => isUnderWay(move, topics));
    // The job stays open until its throttle is gone, because it is the only notice of that throttle.
    if (!isMoving && job.bytesPerSecond !== null && job.topics.some(({ topic }) => isThrottled(topic))) return;
    const quietRounds = isMoving ? 0 : (this.#quietRounds.get(job) ?? 0) + 1;
    const { lowered, moves, settings } = observeSteps(job, topics, quietRounds > settlingRounds);
    const isDone = [...lowered, ...moves, ...settings].every((step) =>
      job.isRestoring ? isFinishedStep(step) : step.status === 'done',
    );
    const change = { lowered, moves, settings, ...(isDone && ({ state: 'done', problem: null } as const)) };
    if (JSON.stringify({ ...job, ...change }) !== JSON.stringify(job)) jobs.updateStopped({ ...job, ...change });
    this.#quietRounds.set(job, quietRounds);
  }
}
