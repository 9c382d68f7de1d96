// Implements the `probe.*` endpoints. A probe tests a user's program by injecting faults on a temporary cluster. This
// service runs one probe at a time, publishes its progress and saves the result.

import { ClusterError } from '../cluster/cluster-error.ts';
import { onAbort, type JobRunner } from '../cluster/operations/job-runner.ts';
import type { InputOf } from '../contract/contract.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import { defaultProbeMs, type ProbeView } from '../contract/probe-views.ts';
import type { Runtime, Timer } from '../runtime/runtime.ts';
import { errorMessage } from '../core/error-message.ts';
import type { TemporaryClusterFactory } from '../drills/user-cluster/fresh-cluster.ts';
import { createProbeArchiveHandlers } from './probe-archive.ts';
import { ProbeStore } from './probe-store.ts';
import { buildProbeTrialId } from '../drills/saved-runs/run-file.ts';
import { FaultTestRecorder } from './fault-test-recorder.ts';
import { ProbeRun } from './probe-run.ts';
import { createProbeTopics, buildProbeClusterRequirements } from './probe-topics.ts';
import { createProgramPlan, findPlanProblems, type ProgramPlan } from '../drills/program-under-test/program-plan.ts';

export type ProbeServiceOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'disk'>;
  readonly jobs: JobRunner;
  /** The directory of saved reports and runs. */
  readonly directory: string;
  readonly openCluster: TemporaryClusterFactory;
  push(view: ProbeView): void;
};

type ProbeEndpoint = Exclude<Extract<keyof EndpointHandlers, `probe.${string}`>, 'probe.planService'>;
type Start = InputOf<'probe.start'>;

/** The number of recent output lines that the view keeps. */
const outputMax = 12;
const publishIntervalMs = 100;
const settingNames: Readonly<Record<string, string>> = {
  from: 'an input topic',
  to: 'an output topic',
  send: 'a send command',
  check: 'a command that prints the ids of its results',
  verify: 'a verify command',
  schema: 'a schema file',
  headers: 'a header',
  message: 'a message type',
  match: 'the id expression',
};

export class ProbeService {
  readonly #options: ProbeServiceOptions;
  readonly #store: ProbeStore;
  #view: ProbeView | null = null;
  #nextPush: Timer | null = null;

  constructor(options: ProbeServiceOptions) {
    this.#options = options;
    this.#store = new ProbeStore(options.runtime.disk, options.directory);
    // Listing reads every saved probe, which removes the secrets of earlier versions even if the user never opens one.
    this.#store.list();
  }

  handlers(): Pick<EndpointHandlers, ProbeEndpoint> {
    return {
      ...createProbeArchiveHandlers(this.#store),
      'probe.start': (input) => this.#start(input),
      'probe.stop': () => this.#options.jobs.stop('probe'),
      'probe.list': () => ({ current: this.#view?.isOver === false ? this.#view : null, probes: this.#store.list() }),
    };
  }

  #start(input: Start): { readonly probeId: string } {
    this.#options.jobs.requireFree('probe');
    const plan = this.#planOf(input);
    const { clock } = this.#options.runtime;
    const probeId = clock.wallMs().toString(36);
    const { command, from, to } = plan;
    this.#view = {
      probeId,
      ...(input.service !== undefined && { service: input.service }),
      command,
      from,
      to,
      promise: input.promise,
      startedWallMs: clock.wallMs(),
      progress: null,
      moments: [],
      output: [],
      isOver: false,
      failure: null,
    };
    this.#push();
    const done = this.#options.jobs.run('probe', (signal) => this.#probe(probeId, plan, input, signal));
    done.then(
      () => this.#updateView({ isOver: true }),
      (error: unknown) => this.#updateView({ isOver: true, failure: errorMessage(error) }),
    );
    return { probeId };
  }

  /**
   * Validates the input up front, and throws ClusterError for mistakes that would otherwise fail later and less
   * clearly.
   */
  #planOf(input: Start): ProgramPlan {
    const plan = createProgramPlan('program', input);
    const [problem] = findPlanProblems(plan, (setting) => settingNames[setting] ?? setting);
    if (problem !== undefined) throw new ClusterError(problem.code, problem.message);
    if (plan.directory !== null && !this.#options.runtime.disk.isDirectory(plan.directory)) {
      throw new ClusterError('NO_DIRECTORY', `there is no folder ${plan.directory}`);
    }
    return plan;
  }

  async #probe(
    probeId: string,
    plan: ProgramPlan,
    { service, partitions, promise, forMs, only }: Start,
    signal: AbortSignal,
  ): Promise<void> {
    const { world, close } = await this.#options.openCluster(buildProbeClusterRequirements(plan));
    try {
      await createProbeTopics(world, plan, partitions);
      let count = 0;
      const recorder = new FaultTestRecorder({
        world,
        plan,
        promise,
        saveRun: (run) => {
          const runId = buildProbeTrialId(probeId, count++);
          this.#store.recordings.write(runId, { ...run, runId });
        },
      });
      const run = new ProbeRun({
        world,
        plan,
        promise,
        forMs,
        endsOnceBroken: forMs === defaultProbeMs,
        only: only ?? null,
        observer: recorder,
        onProgress: (progress) => this.#updateView({ progress }),
        onResult: (result) => this.#updateView({ moments: [...(this.#view?.moments ?? []), result] }),
        onOutput: (instance, text, kind) => {
          recorder.recordOutput(instance, text, kind);
          if (kind === 'output') this.#updateView({ output: [...(this.#view?.output ?? []), text].slice(-outputMax) });
        },
      });
      onAbort(signal, () => run.abort());
      const report = { ...(service !== undefined && { service }), ...(await run.run()) };
      this.#store.save(probeId, { report, plan, partitions });
    } finally {
      await close();
    }
  }

  /**
   * Updates the state shown in the UI. The UI is notified at most every `publishIntervalMs` until the probe ends,
   * because a program may print thousands of lines per second.
   */
  #updateView(changes: Partial<ProbeView>): void {
    if (this.#view === null) return;
    this.#view = { ...this.#view, ...changes };
    const { clock } = this.#options.runtime;
    if (this.#view.isOver) return this.#push();
    this.#nextPush ??= clock.at(clock.monotonicMs() + publishIntervalMs, () => this.#push());
  }

  #push(): void {
    this.#nextPush?.cancel();
    this.#nextPush = null;
    if (this.#view !== null) this.#options.push(this.#view);
  }
}
