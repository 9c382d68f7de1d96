// Repeats the failure of a saved run with the user's real services. It needs neither a loss nor a fix.

import { ClusterError } from '../../../cluster/cluster-error.ts';
import type { JobRunner } from '../../../cluster/operations/job-runner.ts';
import type { InputOf } from '../../../contract/contract.ts';
import {
  toFailureRunId,
  type FailureRun,
  type RepetitionLink,
  type RunRepetition,
} from '../../../contract/failure-runs.ts';
import type { EndpointHandlers } from '../../../contract/host.ts';
import type { ObservedProducer } from '../../../contract/observed-producers.ts';
import type { FailurePlan } from '../../../contract/producer-losses.ts';
import { errorMessage } from '../../../core/error-message.ts';
import { findRunRecipe } from '../../../results/episodes/writer-cost.ts';
import { applyFailures, type FailureControl } from './apply-failures.ts';
import { planRunRepetition, requireConfirmed } from './plan-repetition.ts';

type RunRepeaterOptions = FailureControl & {
  readonly jobs: JobRunner;
  readonly readRun: (runId: string) => FailureRun;
  /** Called just before a run's failure is caused again. */
  readonly onRepeat: (runId: string, failures: FailurePlan['failures']) => Promise<void>;
  readonly listProducers: () => Promise<readonly ObservedProducer[]>;
};

type Attempt = { readonly link: RepetitionLink; readonly startMs: number; endMs: number; problem: string | null };

/** The times of an episode are rounded. */
const roundingMs = 2;

export class RunRepeater {
  readonly #options: RunRepeaterOptions;
  #latest: Attempt | null = null;

  constructor(options: RunRepeaterOptions) {
    this.#options = options;
  }

  /** The run that is being repeated now. */
  get link(): RepetitionLink | null {
    return this.#latest?.endMs === Infinity ? this.#latest.link : null;
  }

  handlers() {
    return {
      'failure.planRepetition': ({ runId }) => this.#plan(runId),
      'failure.repeat': (input) => this.#start(input),
      'failure.repetition': () => this.#describe(),
    } satisfies Partial<EndpointHandlers>;
  }

  async #plan(runId: string): Promise<FailurePlan> {
    const { jobs, readRun, listProducers, view } = this.#options;
    jobs.requireFree('repetition');
    const { recording } = readRun(runId);
    if (recording === null)
      throw new ClusterError('NOT_REPEATABLE', 'this run has no recording', 'cause the failure yourself');
    const observed = await listProducers();
    return planRunRepetition(findRunRecipe(recording), view(), observed);
  }

  async #start({ runId, confirmed, statedChanges }: InputOf<'failure.repeat'>): Promise<null> {
    const plan = await this.#plan(runId);
    requireConfirmed(plan, confirmed);
    const { jobs, clock } = this.#options;
    const attempt: Attempt = {
      link: { runId, statedChanges },
      startMs: clock.monotonicMs(),
      endMs: Infinity,
      problem: null,
    };
    void jobs.run('repetition', async (signal) => {
      this.#latest = attempt;
      try {
        await this.#options.onRepeat(runId, plan.failures);
        await applyFailures(this.#options, plan, signal);
      } catch (error) {
        attempt.problem = errorMessage(error);
      }
      attempt.endMs = clock.monotonicMs();
    });
    return null;
  }

  #describe(): RunRepetition | null {
    if (this.#latest === null) return null;
    const { link, startMs, endMs, problem } = this.#latest;
    const result = this.#options
      .view()
      .results?.find(({ episode }) => episode.startMs >= startMs - roundingMs && episode.startMs <= endMs);
    const runId = result === undefined ? null : toFailureRunId(result.startWallMs);
    return { ofRunId: link.runId, runId, isFailing: endMs === Infinity, problem };
  }
}
