// Runs a probe: observes the program without faults, then runs one trial after another and checks every record.

import { errorMessage } from '../../core/error-message.ts';
import type {
  ApiUsageSummary,
  DeliveryGuarantee,
  ProbeMoment,
  ProbeMomentResult,
  ProbeProgress,
  ProbeReport,
} from '../../contract/probe-views.ts';
import { diagnoseCause, buildFindings, detectCommitOrder, type CommitOrder } from './explain.ts';
import { meetsGuarantee } from '../program/judge.ts';
import { describeProbeTrial } from '../timeline/probe-words.ts';
import { listProbeTrials } from './moments.ts';
import type { ProgramPlan } from '../program/program-plan.ts';
import { ProgramUnderTest, type ProbeEnvironment } from '../program/program-under-test.ts';
import { runTrial } from '../program/trial.ts';
import { whyNotDisturbed } from './untried.ts';

export type ProbeRunOptions = {
  readonly world: ProbeEnvironment;
  readonly plan: ProgramPlan;
  readonly promise: DeliveryGuarantee;
  /** No new trial starts after this much time. */
  readonly forMs: number;
  /** Runs only the trials whose description contains this text, or all trials if null. */
  readonly only: string | null;
  readonly onProgress?: (progress: ProbeProgress) => void;
  readonly onResult?: (result: ProbeMomentResult) => void;
  readonly onOutput?: (instance: string, text: string, kind: 'output' | 'life') => void;
  readonly observer?: ProbeObserver;
};

/** Receives callbacks while a probe's trials run. */
export type ProbeObserver = {
  trying(): void;
  /** Called many times per second while the program runs. */
  poll(program: ProgramUnderTest): void;
  /**
   * Called after each trial. `struckMs` is the wall-clock time at which a broker intercepted the targeted request, or
   * null if the program never sent it.
   */
  tried(result: ProbeMomentResult, struckMs: number | null): void;
};

/** How long to observe the program before injecting faults, so that commits on a timer are seen too. */
const listenMs = 2500;
const listenMsMax = 6500;
const examplesMax = 20;

class TimeOver extends Error {}

export class ProbeRun {
  readonly #options: ProbeRunOptions;
  readonly #program: ProgramUnderTest;
  readonly #startedMs: number;
  readonly #results: ProbeMomentResult[] = [];
  #isAborted = false;
  #habit: CommitOrder = 'never commits';
  /** A summary of the requests that the program sent before any fault was injected. */
  #conversation: readonly ApiUsageSummary[] = [];
  /** All trials that apply to this program, before filtering by `only`. */
  #possibleMoments: readonly ProbeMoment[] = [];

  constructor(options: ProbeRunOptions) {
    const { world, plan, onOutput } = options;
    this.#options = options;
    this.#startedMs = world.runtime.clock.monotonicMs();
    this.#program = new ProgramUnderTest({
      world,
      plan,
      ...(onOutput === undefined ? {} : { onOutput }),
      onPoll: (program) => {
        if (this.#isAborted) throw new TimeOver();
        options.observer?.poll(program);
      },
    });
  }

  /** Stops the probe. The results so far are still reported. */
  abort(): void {
    this.#isAborted = true;
  }

  /** Never throws: failures are included in the report. */
  async run(): Promise<ProbeReport> {
    const { clock } = this.#options.world.runtime;
    const startedWallMs = clock.wallMs();
    const program = this.#program;
    let failure: string | null = null;
    let left: readonly ProbeMoment[] = [];
    try {
      this.#reportProgress(0, 0, 'starting the program');
      await program.start();
      this.#reportProgress(0, 0, 'observing the program');
      await this.#listen();
      const { only } = this.#options;
      const { canFreeze } = this.#options.world.programs;
      this.#possibleMoments = listProbeTrials(this.#conversation, canFreeze);
      left = this.#possibleMoments.filter((moment) => describeProbeTrial(moment).includes(only ?? ''));
      const planned = left.length;
      for (const moment of left) {
        if (this.#elapsedMs >= this.#options.forMs) break;
        this.#reportProgress(this.#results.length, planned, describeProbeTrial(moment));
        const result = await this.#try(moment);
        this.#results.push(result);
        left = left.slice(1);
        this.#options.onResult?.(result);
      }
    } catch (error) {
      if (!(error instanceof TimeOver)) failure = messageOf(error);
    }
    await program.stop();
    const { only } = this.#options;
    failure ??= whyNotDisturbed({
      results: this.#results,
      left,
      only,
      isAborted: this.#isAborted,
      heard: this.#possibleMoments,
    });
    return this.#report(startedWallMs, failure, left);
  }

  async #listen(): Promise<void> {
    const { feed, conversation, results } = this.#program;
    feed.flow();
    const startMs = this.#elapsedMs;
    const isHeard = (): boolean => {
      const heardMs = this.#elapsedMs - startMs;
      return heardMs > listenMsMax || (heardMs > listenMs && conversation.committed > 0);
    };
    while (!isHeard()) await this.#program.poll();
    await this.#program.drain();
    this.#conversation = conversation.steps(this.#program.workingMs);
    this.#habit = detectCommitOrder(
      feed.records.values(),
      results.copies,
      conversation.commits,
      this.#options.plan.from,
    );
  }

  async #try(moment: ProbeMoment): Promise<ProbeMomentResult> {
    const { conversation, results } = this.#program;
    const startMs = this.#elapsedMs;
    this.#options.observer?.trying();
    const { counts, struckMs, lastMs, stoodStill, ended, lastWords } = await runTrial(
      this.#program,
      moment,
      this.#isAtStart(moment),
    );
    const { records, lost, twice, outOfOrder, slowestMs } = counts;
    const isSound = struckMs === null || (!stoodStill && meetsGuarantee(this.#options.promise, counts));
    const evidence = {
      habit: this.#habit,
      from: this.#options.plan.from,
      commits: conversation.commits,
      copies: results.copies,
      lastMs,
    };
    const result: ProbeMomentResult = {
      moment,
      outcome: struckMs === null ? 'not reached' : isSound ? 'sound' : 'broken',
      elapsedMs: Math.round(this.#elapsedMs - startMs),
      records,
      lost: lost.length,
      twice: twice.length,
      outOfOrder,
      slowestMs: slowestMs === null ? null : Math.round(slowestMs),
      stoodStill,
      ended,
      lastWords: lastWords === null ? null : wordsOf(lastWords),
      examples: [...lost, ...twice].slice(0, examplesMax),
      cause: isSound ? null : diagnoseCause({ moment, stoodStill, lost, twice }, evidence),
    };
    this.#options.observer?.tried(result, struckMs);
    return result;
  }

  #isAtStart({ api }: ProbeMoment): boolean {
    return this.#conversation.find((step) => step.api === api)?.phase === 'start';
  }

  #report(startedWallMs: number, failure: string | null, notTried: readonly ProbeMoment[]): ProbeReport {
    const { plan, promise } = this.#options;
    const clients = clientsOf(this.#program.conversation.clients, plan.command);
    const findings = buildFindings(this.#results, clients);
    return {
      command: plan.command,
      from: plan.from,
      to: plan.to,
      promise,
      clients,
      passed: failure === null && findings.length === 0,
      failure,
      startedWallMs,
      elapsedMs: Math.round(this.#elapsedMs),
      conversation: this.#conversation,
      moments: this.#results,
      notTried,
      findings,
    };
  }

  #reportProgress(tried: number, planned: number, text: string): void {
    this.#options.onProgress?.({ tried, planned, text });
  }

  get #elapsedMs(): number {
    return this.#options.world.runtime.clock.monotonicMs() - this.#startedMs;
  }
}

/** Guesses the client library from the command if it did not identify itself to the broker. */
function clientsOf(named: readonly string[], command: readonly string[]): readonly string[] {
  if (named.length > 0) return named;
  const words = command.join(' ');
  if (/\b(node|npm|npx|tsx|bun)\b/.test(words)) return ['kafkajs'];
  return /\bpython/.test(words) ? ['kafka-python'] : [];
}

const wordsMax = 240;

/** Returns the truncated message of a log line, which may be JSON. */
function wordsOf(line: string): string {
  let words = line;
  try {
    const entry = JSON.parse(line) as { readonly message?: unknown; readonly msg?: unknown } | null;
    const message = entry?.message ?? entry?.msg;
    if (typeof message === 'string') words = message;
  } catch {
    // The line is plain text.
  }
  return words.length > wordsMax ? `${words.slice(0, wordsMax)}…` : words;
}

function messageOf(error: unknown): string {
  const { advice = null } = error as { advice?: string | null };
  const message = errorMessage(error);
  return advice === null ? message : `${message}\n${advice}`;
}
