// Takes the steps of a confirmed move. Each round reads the cluster, updates the job's record from that reading, and
// sends what the current phase still lacks. A request is repeated after a review, so a lost response, a failed poll and
// a continuation after a relaunch all take the same path.

import type { RunningJob } from '../../contract/job-views.ts';
import { toErrorResponse, type EndpointHandlers } from '../../contract/host.ts';
import {
  isCopying,
  isFinishedStep,
  needsRequest,
  type MoveStep,
  type MoveSteps,
  type SettingStep,
  type StepStatus,
} from '../../contract/move-views.ts';
import { partitionName } from '../../core/ids.ts';
import { isUnderWay, observeSteps } from '../common/predictions/move-steps.ts';
import { reviewMoves } from '../common/predictions/review-moves.ts';
import { NetworkError, type Clock } from '../../runtime/runtime.ts';
import { ErrorCode, isRetriable } from '../../wire/protocol/errors.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError } from '../cluster-error.ts';
import { BacklogTrend, measureBacklog } from './move-backlog.ts';
import { completeReading, readMovedTopics, type TopicsAndMetadata } from './move-reading.ts';

export type MoveRunOptions = {
  readonly job: RunningJob<'move'>;
  readonly clock: Clock;
  readonly client: ClusterClient;
  /** The cluster's guarded handlers, which check the connection's permission and the topics' ids for every change. */
  readonly handlers: EndpointHandlers;
  readonly confirmed: ReadonlySet<string>;
};

const phases = ['lowered', 'moves', 'settings'] as const;
const pausesMs = { first: 250, max: 4000 };
/** Brokers learn of a change one after another, so a surprising reading counts only after this many in a row. */
export const settlingRounds = 5;
const transientCodes: ReadonlySet<string> = new Set([
  'CLUSTER_UNREACHABLE',
  'CONTROLLER_UNREACHABLE',
  'LOGIN_UNAVAILABLE',
  'ROUTE_DOWN',
  ...Object.entries(ErrorCode).flatMap(([name, code]) => (isRetriable(code) ? name : [])),
]);
const isTransient = (error: unknown): boolean =>
  error instanceof NetworkError || (error instanceof ClusterError && transientCodes.has(error.code));

/** Applies a job's throttle to the moves that it has already started. */
export async function applyThrottle(handlers: EndpointHandlers, { topics, bytesPerSecond }: MoveSteps) {
  const names = topics.map(({ topic }) => topic);
  return handlers['partitions.throttle']({ topics: names, bytesPerSecond, previewed: { topics } });
}

export class MoveRun {
  readonly #options: MoveRunOptions;
  readonly #job: RunningJob<'move'>;
  #pauseMs = pausesMs.first;
  #surprisingRounds = 0;
  #backlog: BacklogTrend;

  constructor(options: MoveRunOptions) {
    this.#options = options;
    this.#job = options.job;
    this.#backlog = new BacklogTrend(options.clock.monotonicMs());
  }

  async setThrottle(bytesPerSecond: number | null): Promise<Pick<MoveSteps, 'limitedBefore'>> {
    if (!isCopying(this.#job.record))
      throw new ClusterError('NO_REASSIGNMENT_IN_PROGRESS', 'this job is not copying any replica');
    const { limitedBefore } = await applyThrottle(this.#options.handlers, { ...this.#job.record, bytesPerSecond });
    this.#backlog = new BacklogTrend(this.#options.clock.monotonicMs());
    this.#job.save({ bytesPerSecond, limitedBefore, backlogGrowth: undefined });
    return { limitedBefore };
  }

  /** Waits out an unreachable cluster for as long as it takes, because giving up would leave the minimum ISR lowered. */
  async finish(): Promise<void> {
    for (;;) {
      this.#job.signal.throwIfAborted();
      try {
        if (await this.#takeRound()) return;
        if (this.#job.record.problem !== null) this.#job.report({ problem: null });
      } catch (error) {
        if (!isTransient(error) || this.#job.signal.aborted) throw error;
        this.#surprisingRounds = 0;
        this.#job.report({ problem: toErrorResponse(error) });
      }
      await this.#pause();
    }
  }

  get #isSettled(): boolean {
    return this.#surprisingRounds >= settlingRounds;
  }

  /** Returns whether the job is done. */
  async #takeRound(): Promise<boolean> {
    const reading = await readMovedTopics(this.#options.client, this.#job.record);
    const observed = observeSteps(this.#job.record, reading.topics, this.#isSettled);
    if (JSON.stringify(observed) !== JSON.stringify(this.#job.record)) {
      this.#job.save(observed);
      this.#surprisingRounds = 0;
    }
    const phase = phases.find((name) => !observed[name].every(isFinishedStep));
    const wasCancelled = !observed.isRestoring && observed.moves.some(({ status }) => status === 'cancelled');
    if (phase !== 'moves' && wasCancelled && observed.isFix)
      throw new ClusterError('MOVE_CANCELLED', 'one of its moves was cancelled');
    if (phase === undefined) return true;
    if (observed[phase].some(needsRequest)) {
      if (await this.#isConfirmed(reading)) await (phase === 'moves' ? this.#sendMoves() : this.#sendSettings(phase));
    } else if (phase !== 'moves') {
      const advice = 'an operator such as Strimzi’s may have reverted it';
      this.#tolerate(new ClusterError('CHANGE_NOT_REPORTED', 'the cluster does not report the new setting', advice));
    } else if (observed.moves.every((move) => isFinishedStep(move) || isUnderWay(move, reading.topics))) {
      this.#surprisingRounds = 0;
      await this.#checkBacklog(reading);
    } else this.#countSurprise();
    return false;
  }

  async #checkBacklog({ topics }: TopicsAndMetadata): Promise<void> {
    const { client, clock } = this.#options;
    if (!isCopying(this.#job.record) || !this.#backlog.isDue(clock.monotonicMs())) return;
    const moving = this.#job.record.moves.filter((move) => !isFinishedStep(move));
    const bytes = await measureBacklog(client, moving, topics);
    const backlogGrowth = this.#backlog.add(clock.monotonicMs(), bytes);
    if (backlogGrowth !== this.#job.record.backlogGrowth) this.#job.report({ backlogGrowth });
  }

  async #isConfirmed(topics: TopicsAndMetadata): Promise<boolean> {
    const { client, confirmed } = this.#options;
    const { obstacles, warnings } = reviewMoves(this.#job.record, await completeReading(client, topics), confirmed);
    const news = [...obstacles, ...warnings];
    if (news.length === 0) return true;
    this.#tolerate(new ClusterError('NEEDS_CONFIRMATION', `The cluster has changed. ${news.join(' ')}`));
    return false;
  }

  #tolerate(error: ClusterError): void {
    if (this.#isSettled) throw error;
    this.#countSurprise();
  }

  #countSurprise(): void {
    if (this.#surprisingRounds++ === 0) this.#pauseMs = pausesMs.first;
    this.#options.client.passOverPreferred();
  }

  async #sendSettings(phase: 'lowered' | 'settings'): Promise<void> {
    for (const [topic, sent] of Map.groupBy(this.#job.record[phase].filter(needsRequest), (step) => step.topic)) {
      const values = sent.flatMap(({ name, after, isInherited }) =>
        isInherited || after === null ? [] : [[name, after] as const],
      );
      const set = Object.fromEntries(values);
      const unset = sent.map(({ name }) => name).filter((name) => !Object.hasOwn(set, name));
      const previewed = { topics: this.#job.record.topics.filter((each) => each.topic === topic) };
      await this.#record(phase, sent, async () => {
        // The broker that lost the request may have held the only replica. A new minimum ISR would then make Kafka
        // forget that this replica can lead, so every attempt needs its own review.
        await this.#options.handlers['topic.alterConfigs']({
          topic,
          set,
          unset,
          validateOnly: false,
          sendsOnce: true,
          previewed,
        });
        return sent;
      });
    }
  }

  async #sendMoves(): Promise<void> {
    const { topics, moves, isRestoring, bytesPerSecond } = this.#job.record;
    const sent = moves.filter(needsRequest);
    const refusals = new Map<string, ClusterError>();
    await this.#record('moves', sent, async () => {
      const { refused, limitedBefore } = await this.#options.handlers['partitions.move']({
        moves: sent.map(({ topic, partition, replicas }) => ({
          topic,
          partition,
          replicas: isRestoring ? null : [...replicas],
        })),
        bytesPerSecond: isRestoring ? null : bytesPerSecond,
        previewed: { topics },
      });
      this.#job.report({ limitedBefore });
      for (const { topic, partition, code, message } of refused) {
        const name = partitionName(topic, partition);
        if (code !== 'NO_REASSIGNMENT_IN_PROGRESS')
          refusals.set(name, new ClusterError(code, `Kafka refused to reassign ${name}: ${message ?? code}`));
      }
      return sent.filter(({ topic, partition }) => !refusals.has(partitionName(topic, partition)));
    });
    const [refusal] = refusals.values();
    if (refusal !== undefined) throw refusal;
  }

  /** Calls the steps unknown while `send` runs, which returns those that were accepted. A refused step keeps its status. */
  async #record<Step extends MoveStep | SettingStep>(
    phase: (typeof phases)[number],
    sent: readonly Step[],
    send: () => Promise<readonly Step[]>,
  ): Promise<void> {
    const earlier = this.#job.record[phase];
    const mark = (steps: readonly Step[], status: StepStatus): void => {
      const marked = new Set<MoveStep | SettingStep>(steps);
      this.#job.save({ [phase]: earlier.map((step) => (marked.has(step) ? { ...step, status } : step)) });
    };
    this.#job.signal.throwIfAborted();
    mark(sent, 'unknown');
    try {
      mark(await send(), 'accepted');
    } catch (error) {
      const isRefusal = error instanceof ClusterError && !isTransient(error) && error.code !== 'UNKNOWN_SERVER_ERROR';
      if (isRefusal) this.#job.save({ [phase]: earlier });
      throw error;
    }
    this.#surprisingRounds = 0;
    this.#pauseMs = pausesMs.first;
  }

  #pause(): Promise<void> {
    const [{ clock }, { signal }] = [this.#options, this.#job];
    signal.throwIfAborted();
    const untilMs = clock.monotonicMs() + this.#pauseMs;
    this.#pauseMs = Math.min(2 * this.#pauseMs, pausesMs.max);
    return new Promise((resolve) => {
      const end = (): void => {
        timer.cancel();
        signal.removeEventListener('abort', end);
        resolve();
      };
      const timer = clock.at(untilMs, end);
      signal.addEventListener('abort', end);
    });
  }
}
