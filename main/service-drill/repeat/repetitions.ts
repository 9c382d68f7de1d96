// Repeats the failure of an earlier run with the user's real services. The proof of a fix is such a repetition, aimed at a
// partition that the fixed producer writes now.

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
import { isSameWriter, type FailurePlan, type Writer } from '../../contract/producer-losses.ts';
import { interruptedDoubt } from '../../producers/losses/judge-repetition.ts';
import type { LossRecord } from '../../producers/losses/loss-record.ts';
import { findRunRecipe } from '../../results/episodes/writer-cost.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { Attempt, FailureControl, FailureRunner } from '../failure-runner.ts';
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
    const fixed = await this.#options.losses.listFixed(runId);
    const plan = await this.#planRun(runId);
    requireConfirmed(plan, confirmed);
    void this.#options.jobs.run(
      'repetition',
      async (signal) => void (await this.#repeat(plan, { runId, statedChanges }, fixed, signal)),
    );
    return null;
  }

  /** Resolves after the repair. The failure also tests the `fixed` producers. */
  async #repeat(plan: FailurePlan, link: RepetitionLink, fixed: readonly ObservedProducer[], signal: AbortSignal) {
    const { runner, losses } = this.#options;
    const { brokerId, topic, partition, failures } = plan;
    losses.followTrials(fixed, failures);
    const outage = { brokerIds: [brokerId], failures, partitions: [{ topic, partition }], holdMs: 0, link };
    const { attempt, repaired } = runner.start(outage, signal);
    this.#latest = { ofRunId: link.runId, attempt };
    await repaired;
    return attempt;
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
    const { jobs, losses, clock, view } = this.#options;
    const { plan, runId } = await this.#planProof(writer);
    const others = (await losses.listFixed(runId)).filter((each) => !isSameWriter(each, writer));
    requireConfirmed(plan, confirmed);
    void jobs.run('repetition', async (signal) => {
      const proof = losses.beginProof(writer, plan);
      const { problem } = await this.#repeat(plan, { runId, statedChanges: [] }, others, signal);
      const doubt = problem === null ? null : `The repetition failed: ${problem}.`;
      const hasResult = view().results?.at(-1)?.isFinal === false;
      if (doubt !== null || signal.aborted) return proof.abandon(doubt ?? interruptedDoubt, { hasResult });
      const aborted = new Promise<void>((resolve) => onAbort(signal, resolve));
      await waitAtMost(clock, recoveryWaitMs, Promise.race([proof.awaitResult(), aborted]));
      proof.end();
    });
    return null;
  }
}
