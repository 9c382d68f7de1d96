// Repeats one earlier failure with the user's real services: that of a saved run, or that of a loss whose fix is to be proven.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { onAbort, type JobRunner } from '../../cluster/operations/job-runner.ts';
import type { InputOf } from '../../contract/contract.ts';
import {
  toFailureRunId,
  type FailureRun,
  type RepetitionLink,
  type RunRepetition,
} from '../../contract/failure-runs.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { ObservedProducer } from '../../contract/observed-producers.ts';
import type { FailurePlan, Writer } from '../../contract/producer-losses.ts';
import { interruptedDoubt } from '../../producers/losses/judge-repetition.ts';
import type { LossRecord } from '../../producers/losses/loss-record.ts';
import { findRunRecipe } from '../../results/episodes/writer-cost.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { Attempt, FailureControl, FailureRunner, Outage } from '../failure-runner.ts';
import { planRepetition, planRunRepetition, requireConfirmed } from './plan-repetition.ts';

type Options = Pick<FailureControl, 'clock' | 'view'> & {
  readonly jobs: JobRunner;
  readonly runner: FailureRunner;
  readonly losses: LossRecord;
  readonly readRun: (runId: string) => FailureRun;
  readonly listProducers: () => Promise<readonly ObservedProducer[]>;
};

/** This outlasts a producer's default delivery timeout. A result that becomes final later is still recorded. */
const recoveryWaitMs = 150_000;

function toOutage({ brokerId, topic, partition, failures }: FailurePlan, link: RepetitionLink): Outage {
  return { brokerIds: [brokerId], failures, partitions: [{ topic, partition }], holdMs: 0, link };
}

export class Repetitions {
  readonly #options: Options;
  /** The latest repetition of a run. */
  #latest: { readonly ofRunId: string; readonly attempt: Attempt } | null = null;

  constructor(options: Options) {
    this.#options = options;
  }

  handlers() {
    return {
      'failure.planRepetition': ({ runId }) => this.#planRun(runId),
      'failure.repeat': (input) => this.#repeatRun(input),
      'failure.repetition': () => this.#describe(),
      'producers.planRepetition': async (writer) => (await this.#planProof(writer)).plan,
      'producers.repeatFailure': (input) => this.#prove(input),
      'producers.stopRepetition': () => this.#options.jobs.stop('repetition'),
    } satisfies Partial<EndpointHandlers>;
  }

  async #planRun(runId: string): Promise<FailurePlan> {
    const { jobs, readRun, listProducers, view } = this.#options;
    jobs.requireFree('repetition');
    const { recording } = readRun(runId);
    if (recording === null)
      throw new ClusterError('NOT_REPEATABLE', 'this run has no recording', 'cause the failure yourself');
    const observed = await listProducers();
    return planRunRepetition(findRunRecipe(recording), view(), observed);
  }

  async #repeatRun({ runId, confirmed, statedChanges }: InputOf<'failure.repeat'>): Promise<null> {
    const { jobs, runner, losses } = this.#options;
    const fixed = await losses.listFixed(runId);
    const plan = await this.#planRun(runId);
    requireConfirmed(plan, confirmed);
    void jobs.run('repetition', async (signal) => {
      losses.followTrials(fixed, plan.failures);
      const { attempt, repaired } = runner.start(toOutage(plan, { runId, statedChanges }), signal);
      this.#latest = { ofRunId: runId, attempt };
      await repaired;
    });
    return null;
  }

  #describe(): RunRepetition | null {
    if (this.#latest === null) return null;
    const { ofRunId, attempt } = this.#latest;
    const result = this.#options.runner.listResults(attempt).find(({ episode }) => episode.startMs <= attempt.endMs);
    const runId = result === undefined ? null : toFailureRunId(result.startWallMs);
    return { ofRunId, runId, isFailing: attempt.endMs === Infinity, problem: attempt.problem };
  }

  async #planProof(writer: Writer) {
    const { jobs, losses, listProducers, view } = this.#options;
    jobs.requireFree('repetition');
    const observed = await listProducers();
    const loss = losses.find(writer);
    if (loss === undefined) throw new ClusterError('NOT_REPEATABLE', 'no loss of this producer is recorded');
    return { plan: planRepetition(loss, view(), observed), runId: toFailureRunId(loss.cost.startWallMs) };
  }

  async #prove({ confirmed, ...writer }: InputOf<'producers.repeatFailure'>): Promise<null> {
    const { jobs, runner, losses, clock, view } = this.#options;
    const { plan, runId } = await this.#planProof(writer);
    requireConfirmed(plan, confirmed);
    void jobs.run('repetition', async (signal) => {
      const proof = losses.beginProof(writer, plan);
      const { attempt, repaired } = runner.start(toOutage(plan, { runId, statedChanges: [] }), signal);
      await repaired;
      const doubt = attempt.problem === null ? null : `The repetition failed: ${attempt.problem}.`;
      const hasResult = view().results?.at(-1)?.isFinal === false;
      if (doubt !== null || signal.aborted) return proof.abandon(doubt ?? interruptedDoubt, { hasResult });
      const aborted = new Promise<void>((resolve) => onAbort(signal, resolve));
      await waitAtMost(clock, recoveryWaitMs, Promise.race([proof.awaitResult(), aborted]));
      proof.end();
    });
    return null;
  }
}
