// Tests a user's program under faults (a probe). It first observes the program undisturbed, then injects one fault at a
// time and checks for lost or duplicated records.

import { errorMessage } from '../core/error-message.ts';
import { hasTrait, waitsForRequest } from '../contract/moment-kinds.ts';
import {
  defaultProbeMs,
  isKillBeforeWrite,
  type ApiUsageSummary,
  type DeliveryGuarantee,
  type ProbeMoment,
  type ProbeFaultResult,
  type ProbeFinding,
  type ProbeProgress,
  type ProbeReport,
} from '../contract/probe-views.ts';
import { messageWithAdvice, ProgramNotReadyError } from '../drills/program-under-test/not-ready.ts';
import { autoCommitDelayThresholdMs } from '../drills/program-under-test/program-timeouts.ts';
import { countsIds, type ProgramPlan } from '../drills/program-under-test/program-plan.ts';
import { ProgramUnderTest, type ProgramTestEnvironment } from '../drills/program-under-test/program-under-test.ts';
import type { ProducerSettings } from '../drills/program-under-test/requests/request-log.ts';
import { runFaultTrial } from '../drills/program-under-test/faults/fault-trial.ts';
import type { FaultTrialResult } from '../drills/program-under-test/trial-result.ts';
import { describeInjectedFault, matchesMomentFilter } from '../results/words/probe-words.ts';
import { clientsOf, describeTraits } from './program-traits.ts';
import { listAdvisoryMoments, needsAdvisoryAttempt, toAdvisoryResult } from './advisory-moments.ts';
import { describeTimeNeeded, estimateMomentsMs, suggestLimitMs } from './time-budget.ts';
import { OpenTransactionAborter } from './open-transactions.ts';
import { combineFaultAttempts, needsAnotherAttempt, type FaultAttemptContext } from './fault-attempts.ts';
import { buildFindings, hasProducerWithoutAcksAll } from './diagnose-cause.ts';
import { findClientChurn } from './client-churn.ts';
import { ConnectionWatch, explainEarlyTimeout } from './late-start.ts';
import { FaultSearch } from './fault-search.ts';
import { findUnrepeatedApis, isMandatoryFault, isUrgentFault, listFaultsToInject } from './select-faults.ts';
import { explainWarnings } from './warnings.ts';
import { listAdvisoryErrors, listSurvivableErrors } from '../drills/program-under-test/faults/survivable-errors.ts';
import { findLostRecordHistory, mayBeLate, measureMissingTime } from './lost-record-history.ts';
import { explainWhyNoFaultInjected, explainInconclusiveProbe, unconfirmedStallNote } from './probe-coverage.ts';

export type ProbeRunOptions = {
  readonly world: ProgramTestEnvironment;
  readonly plan: ProgramPlan;
  readonly promise: DeliveryGuarantee;
  /**
   * The time limit, measured from the creation of the ProbeRun. At the limit, the run abandons the current fault
   * and skips the remaining ones. A limit above five minutes is used up with pairs of faults.
   */
  readonly forMs: number;
  /** If true, a probe that has broken the guarantee ends after the decisive moments. It has no effect with `only`. */
  readonly endsOnceBroken?: boolean;
  /** Selects the faults whose description contains this text. Null selects all faults. */
  readonly only: string | null;
  readonly onProgress?: (progress: ProbeProgress) => void;
  readonly onResult?: (result: ProbeFaultResult) => void;
  /** Receives the findings so far after each result. Their `moments` are indexes into `results`. */
  readonly onFindings?: (findings: readonly ProbeFinding[], results: readonly ProbeFaultResult[]) => void;
  readonly onOutput?: (instance: string, text: string, kind: 'output' | 'life') => void;
  readonly observer?: ProbeRunListener;
};

export type ProbeRunListener = {
  onTrialStart(): void;
  /** Called many times per second while the program runs. */
  poll(program: ProgramUnderTest): void;
  /**
   * Called when the testing of one fault has finished. `injectedMs` is the wall-clock time at which that fault was
   * first injected, or null if it never was.
   */
  onTrialEnd(result: ProbeFaultResult, injectedMs: number | null): void;
};

type Trial = { readonly attempts: readonly FaultTrialResult[]; readonly result: ProbeFaultResult };

/**
 * The number of initial output lines that are searched for the name of a framework. Frameworks usually print their name
 * at startup.
 */
const hintLinesMax = 30;
/** The malformed record must come last, so it is moved to the front of the queue this long before the time limit. */
const lastTrialMs = 15_000;
/** The largest share of the time limit that is reserved for the advisory moments. */
const closingShareMax = 1 / 6;
/** How long a program must run undisturbed after its first exit, before that exit is attributed to the fault. */
const undisturbedWatchMs = 12_000;

class ProbeAborted extends Error {}

export class ProbeRun {
  readonly #options: ProbeRunOptions;
  readonly #program: ProgramUnderTest;
  readonly #startedMs: number;
  readonly #trials: Trial[] = [];
  readonly #firstLines: string[] = [];
  readonly #aborter = new OpenTransactionAborter();
  readonly #connection = new ConnectionWatch((progress) => this.#options.onProgress?.(progress));
  #isAborted = false;
  /** The wall-clock time at which the program's results were last checked. */
  #polledMs = 0;
  /** A summary of the requests that the program sent before any fault was injected. */
  #apiUsage: readonly ApiUsageSummary[] = [];
  /** All fault tests that apply to the program under test, before the `only` filter selects among them. */
  #possibleMoments: readonly ProbeMoment[] = [];
  #search = new FaultSearch({ planned: [], steadyApis: [], errorsOf: () => [], depth: 'plan' });
  /** The selected advisory moments, and those of them that have no result yet. */
  #advisory: readonly ProbeMoment[] = [];
  #advisoryLeft: readonly ProbeMoment[] = [];
  /** Once true, only the malformed record and the advisory moments are tried. */
  #isClosing = false;
  /** Whether an advisory moment has left the program unable to continue. */
  #isBlocked = false;
  #estimate: { readonly text: string; readonly fits: boolean } | null = null;
  #reorders = false;
  #churnNotes: readonly ProbeFinding[] = [];
  /** Whether the program exits without a fault, or null until that is known. */
  #exits: boolean | null = null;
  /**
   * Whether the tested program crashed after committing a record's offset and still recovered the record. This is
   * possible if, for example, the program saves its input in a database before committing.
   */
  #recoversCommitted = false;
  /** The number of finished trials when early commits were first seen. Only later kills can have tested them. */
  #trialsBeforeEarlyCommits = 0;

  constructor(options: ProbeRunOptions) {
    const { world, plan, onOutput } = options;
    // A `verify` command may object to losses and to duplicates, so it needs the moments of both.
    const promise = countsIds(plan) ? options.promise : 'exactly-once';
    this.#options = { ...options, promise };
    this.#startedMs = world.runtime.clock.monotonicMs();
    this.#program = new ProgramUnderTest({
      world,
      plan,
      countsDuplicates: promise !== 'at-least-once',
      onOutput: (instance, text, kind) => {
        if (kind === 'output' && this.#firstLines.length < hintLinesMax) this.#firstLines.push(text);
        onOutput?.(instance, text, kind);
      },
      onPoll: (program) => {
        if (this.#isAborted || !this.#hasTime) throw new ProbeAborted();
        this.#polledMs = world.runtime.clock.wallMs();
        this.#aborter.poll(program);
        this.#connection.poll(program, world.runtime.clock.wallMs());
        options.observer?.poll(program);
      },
    });
  }

  /** Stops testing the program. The results so far are still reported. */
  abort(): void {
    this.#isAborted = true;
    this.#program.verifier?.abandon();
  }

  /**
   * Tests the user's program under the selected faults. An error while starting or testing it is included in the report
   * instead of being thrown.
   */
  async run(): Promise<ProbeReport> {
    const startedWallMs = this.#options.world.runtime.clock.wallMs();
    let failure: string | null = null;
    try {
      await this.#observe();
      await this.#runAllTrials();
      await this.#awaitMissingResults();
    } catch (error) {
      if (!(error instanceof ProbeAborted)) failure = messageWithAdvice(error);
      else if (!this.#isAborted && this.#program.baseline === null)
        failure = explainEarlyTimeout(this.#program, this.#options.forMs, this.#elapsedMs, this.#connection.isOverdue);
    }
    await this.#program.stop();
    return this.#report(startedWallMs, failure);
  }

  async #observe(): Promise<void> {
    const { world, promise, only, forMs } = this.#options;
    const program = this.#program;
    this.#reportProgress(0, 0, 'starting the program');
    const { irregularity } = await program.start(() => this.#reportProgress(0, 0, 'observing the program'));
    this.#apiUsage = program.requestLog.steps(program.workingMs);
    const requests = [...program.requestLog.requests.values()].filter(({ wallMs }) => wallMs > program.workingMs);
    this.#churnNotes = findClientChurn(requests, program.ledger.records.length);
    if (irregularity !== null) {
      throw new ProgramNotReadyError(
        `the program is too inconsistent to evaluate: ${irregularity}`,
        'the number of results may depend on the record’s {number}, but not on its id, on chance or on other records; judge an aggregation with --verify COMMAND',
      );
    }
    this.#reorders = program.counts().outOfOrder > 0;
    if (program.instances.ended > 0) this.#exits = true;
    const errorsOf = (api: string, list = listSurvivableErrors): readonly string[] => {
      const traits = program.requestLog.traitsOf(api);
      return traits === null ? [] : list(api, traits);
    };
    const selection = {
      steps: this.#apiUsage,
      promise,
      canFreeze: world.programs.canFreeze,
      hasWeakAcks: hasProducerWithoutAcksAll(this.#producers),
      runsAlone: this.#runsAlone,
      needsValidInput: program.keepsOwnPositions || program.verifier !== null,
      errorsOf,
    };
    const advisory = listAdvisoryMoments({
      steps: this.#apiUsage,
      plan: program.plan,
      keepsOwnPositions: program.keepsOwnPositions,
      advisoryErrorsOf: (api) => errorsOf(api, listAdvisoryErrors),
    });
    const planned = listFaultsToInject({ ...selection, only });
    // Moments are compared by identity, so a planned moment must be the same object in both lists.
    const plannedByName = new Map(planned.map((moment) => [describeInjectedFault(moment), moment]));
    const possible = listFaultsToInject(selection).map(
      (each) => plannedByName.get(describeInjectedFault(each)) ?? each,
    );
    this.#possibleMoments = [...possible, ...advisory];
    // Text that selects other moments, as in older scripts, selects no advisory one.
    this.#advisory = advisory.filter(
      (each) => only === null || (planned.length === 0 && matchesMomentFilter(each, only)),
    );
    this.#advisoryLeft = this.#advisory;
    this.#search = new FaultSearch({
      planned,
      steadyApis: this.#apiUsage.flatMap(({ api, phase }) => (phase === 'work' ? [api] : [])),
      errorsOf,
      depth: only !== null ? 'plan' : forMs > defaultProbeMs ? 'pairs' : 'recovery',
    });
  }

  #nextMoment(): ProbeMoment | undefined {
    if (!this.#hasTime || this.#isDecided) return undefined;
    const next = this.#isClosing ? undefined : this.#nextJudgedMoment();
    if (next !== undefined) return next;
    this.#isClosing = true;
    return this.#advisoryLeft.find((moment) => this.#fits(moment));
  }

  /** Whether the run can end early. A failing pair does not end it, because its faults are then tried alone. */
  get #isDecided(): boolean {
    if (this.#options.endsOnceBroken !== true || this.#options.only !== null || this.#requiredLeft.length > 0)
      return false;
    const { findings, moments } = this.#judge();
    return findings.some(({ moments: [first = -1] }) => moments[first]?.moment.followedBy === undefined);
  }

  /** Returns the next moment that can affect the verdict, or undefined once it is time for the advisory ones. */
  #nextJudgedMoment(): ProbeMoment | undefined {
    const { forMs, promise, only } = this.#options;
    const search = this.#search;
    // A program that commits offsets before writing its output may lose records. For such a program, add a kill test
    // to check for this loss, even if the user did not select one.
    if (search.remaining.length === 0 && this.#trials.length + this.#advisoryLeft.length > 0 && this.#isOrderOpen) {
      for (const moment of this.#untriedOrderTest()) search.runNext(moment);
    }
    const isPlanFinished = search.remaining.length === 0;
    const next = search.next();
    if (next === undefined || only !== null || search.remaining.some((each) => isMandatoryFault(each, promise))) {
      return next;
    }
    // The malformed record must follow the other judged moments, because the program may get stuck on it.
    const poison = search.remaining.filter(({ disturbance }) => disturbance === 'poison');
    const closingMs = Math.min(forMs * closingShareMax, this.#estimateMs([...poison, ...this.#advisoryLeft]));
    const isUrgent = search.remaining.some((each) => isUrgentFault(each, promise));
    const reservedMs = Math.max(poison.length > 0 ? lastTrialMs : 0, isUrgent ? 0 : closingMs);
    if (this.#elapsedMs < forMs - reservedMs && this.#fits(next)) return next;
    this.#isClosing = true;
    // A pair that was drawn only to fill the time must not be reported as untried.
    if (isPlanFinished) search.remove(() => true);
    return poison.find((moment) => this.#fits(moment));
  }

  /** Whether the moment is worth starting. One that the time limit cuts short proves nothing. */
  #fits(moment: ProbeMoment): boolean {
    const { forMs, only } = this.#options;
    return only !== null || this.#elapsedMs + this.#estimateMs([moment]) < forMs;
  }

  async #runAllTrials(): Promise<void> {
    for (let moment = this.#nextMoment(); moment !== undefined; moment = this.#nextMoment()) {
      const { length } = this.#trials;
      this.#updateEstimate();
      this.#reportProgress(length, length + this.#left.length, describeInjectedFault(moment));
      const attempts = await this.#runTrial(moment);
      const isHealthy = attempts.every((attempt) => attempt.isHealthy);
      if (this.#advisory.includes(moment)) {
        this.#isBlocked = !isHealthy;
        if (!isHealthy) return;
      } else if (!isHealthy) {
        throw new Error(
          `the program did not resume after "${describeInjectedFault(moment)}", even when it was restarted`,
        );
      } else if (this.#program.verifier?.failure) return;
      if (!this.#isClosing) this.#compareCommits();
      this.#dropUnreachableMoments();
    }
  }

  /** Spends the rest of a limit above five minutes on results that may only be late, as those behind a lease are. */
  async #awaitMissingResults(): Promise<void> {
    const { forMs, promise } = this.#options;
    const attempts = this.#trials.flatMap((each) => (each.result.outcome === 'broken' ? each.attempts : []));
    const isComplete = (): boolean => attempts.every(({ count }) => !count().lost.some(mayBeLate));
    if (forMs <= defaultProbeMs || promise === 'at-most-once' || isComplete()) return;
    this.#reportProgress(this.#trials.length, this.#trials.length, 'waiting for the missing results');
    await this.#program.pollUntil(isComplete, forMs - this.#elapsedMs);
  }

  /** Checks the commits of the latest trial. Once they show that the program commits early, a kill tests that next. */
  #compareCommits(): void {
    const { commitOrder, ledger, requestLog, keepsOwnPositions } = this.#program;
    if (commitOrder.hasEarlyCommits || keepsOwnPositions) return;
    commitOrder.compare(ledger.records, requestLog.commits);
    if (!this.#isOrderOpen) return;
    this.#trialsBeforeEarlyCommits = this.#trials.length;
    for (const moment of this.#untriedOrderTest()) this.#search.runNext(moment);
  }

  async #runTrial(moment: ProbeMoment): Promise<readonly FaultTrialResult[]> {
    const { promise, only, observer } = this.#options;
    const startMs = this.#elapsedMs;
    const isAtStart = this.#apiUsage.find(({ api }) => api === moment.api)?.phase !== 'work';
    const isAdvisory = this.#advisory.includes(moment);
    const stallMs = this.#context.isStallKnown ? this.#program.timeouts.silenceMs : undefined;
    const attempts: FaultTrialResult[] = [];
    const combine = (): ProbeFaultResult => this.#combine(moment, attempts, this.#elapsedMs - startMs);
    const needsAttempt = (): boolean =>
      isAdvisory ? needsAdvisoryAttempt(attempts, promise) : needsAnotherAttempt(moment, attempts, this.#context);
    observer?.onTrialStart();
    try {
      while (needsAttempt()) {
        const { count } = this.#aborter;
        const attempt = await runFaultTrial(this.#program, moment, isAtStart, stallMs);
        const abortNote = this.#aborter.count > count ? 'the probe aborted the open transaction that blocked it' : null;
        attempts.push({ ...attempt, note: attempt.note ?? abortNote });
        this.#recoversCommitted ||= attempt.hasRecoveredCommitted;
        // Results accumulate, so the command would also fail at every later attempt.
        const { verifier } = this.#program;
        if (isAdvisory && verifier?.failure) [verifier.failure, verifier.isStopped] = [null, true];
      }
    } catch (error) {
      const isOutOfTime = error instanceof ProbeAborted && !this.#isAborted;
      if (!isOutOfTime && (error instanceof ProbeAborted || !isAdvisory)) throw error;
      const result = combine();
      const hasStalled = !isAdvisory && attempts.some((each) => each.hasStalled && !each.isRareStall);
      const limitNote = hasStalled ? unconfirmedStallNote : 'the probe reached its time limit during this moment';
      const note = isOutOfTime ? limitNote : errorMessage(error);
      // A violation counts even if there was no time to repeat it. An unfinished moment that a pass needs stays untried.
      if (result.outcome === 'broken') this.#record(result, attempts);
      else if (!isOutOfTime || (only === null && !isMandatoryFault(moment, promise))) {
        this.#record({ ...result, outcome: 'undecided', note }, attempts);
      }
      if (isOutOfTime) throw error;
      return attempts;
    }
    const elapsedMs = this.#elapsedMs - startMs;
    await this.#learnHabits(moment, attempts, elapsedMs);
    this.#record(this.#combine(moment, attempts, elapsedMs), attempts);
    return attempts;
  }

  #combine(moment: ProbeMoment, attempts: readonly FaultTrialResult[], elapsedMs: number): ProbeFaultResult {
    const combined = combineFaultAttempts(moment, attempts, this.#context, elapsedMs);
    const result = { ...combined, ...measureMissingTime(attempts, this.#polledMs) };
    return this.#advisory.includes(moment)
      ? toAdvisoryResult(result, attempts, {
          ...this.#context,
          usesTransactions: this.#program.requestLog.hasSent('EndTxn'),
        })
      : result;
  }

  #record(result: ProbeFaultResult, attempts: readonly FaultTrialResult[]): void {
    const { observer, onResult, promise } = this.#options;
    observer?.onTrialEnd(result, attempts.find(({ injectedMs }) => injectedMs !== null)?.injectedMs ?? null);
    this.#trials.push({ attempts, result });
    const requests = this.#program.requestLog.listRequestsSince(attempts.at(-1)?.injectedMs ?? Infinity);
    if (!this.#isClosing) this.#search.record(result, requests, (each) => isUrgentFault(each, promise));
    this.#removeMoments((moment) => moment === result.moment);
    onResult?.(result);
    const { findings, moments } = this.#judge();
    this.#options.onFindings?.(findings, moments);
  }

  #removeMoments(isRemoved: (moment: ProbeMoment) => boolean): void {
    this.#search.remove(isRemoved);
    this.#advisoryLeft = this.#advisoryLeft.filter((moment) => !isRemoved(moment));
  }

  #dropUnreachableMoments(): void {
    const { requestLog, instances } = this.#program;
    const restartedMs = instances.processes[1]?.startedWallMs ?? null;
    const apis = findUnrepeatedApis({
      steps: this.#apiUsage,
      sentSinceRestart: restartedMs === null ? null : requestLog.listRequestsSince(restartedMs),
      results: this.#trials.map(({ result }) => result),
    });
    const { promise } = this.#options;
    this.#removeMoments(
      (each) => apis.includes(each.api) && waitsForRequest(each.disturbance) && !isMandatoryFault(each, promise),
    );
  }

  get #left(): readonly ProbeMoment[] {
    return [...this.#search.remaining, ...this.#advisoryLeft];
  }

  /** The untried moments without which the program cannot pass. */
  get #requiredLeft(): readonly ProbeMoment[] {
    const { only, promise } = this.#options;
    return this.#left.filter((moment) => only !== null || isMandatoryFault(moment, promise));
  }

  #estimateMs(moments: readonly ProbeMoment[]): number {
    return estimateMomentsMs(moments, {
      timings: this.#program.timings,
      keepsOwnPositions: this.#program.keepsOwnPositions,
      startupApis: this.#apiUsage.flatMap(({ api, phase }) => (phase === 'start' ? [api] : [])),
      results: this.#trials.map(({ result }) => result),
    });
  }

  #suggestLimitMs(moments: readonly ProbeMoment[]): number {
    return suggestLimitMs(this.#options.forMs, this.#elapsedMs, this.#estimateMs(moments));
  }

  /** Sets the estimate before the first moment, and once more if the required moments stop fitting into the limit. */
  #updateEstimate(): void {
    const { forMs, only } = this.#options;
    const moments = this.#requiredLeft;
    const times = { forMs, elapsedMs: this.#elapsedMs, neededMs: this.#estimateMs(moments) };
    const fits = times.elapsedMs + times.neededMs <= forMs;
    if (moments.length === 0 || (this.#estimate !== null && (fits || !this.#estimate.fits))) return;
    const text = describeTimeNeeded({ count: moments.length, kind: only === null ? 'decisive' : 'selected' }, times);
    this.#estimate = { text, fits };
  }

  /** Finds out whether the program reorders or exits regardless of the cluster, so that it gets no warning for that. */
  async #learnHabits(moment: ProbeMoment, attempts: readonly FaultTrialResult[], elapsedMs: number): Promise<void> {
    // A restart leaves a backlog, in which a pool of workers is most likely to reorder.
    if (hasTrait(moment.disturbance, 'endsProcess'))
      this.#reorders ||= attempts.some((each) => each.count().outOfOrder > 0);
    const { warnings = [] } = combineFaultAttempts(moment, attempts, this.#context, elapsedMs);
    if (this.#exits !== null || !warnings.some(({ kind }) => kind === 'exit')) return;
    const program = this.#program;
    const { ended } = program.instances;
    program.feed.startProducing();
    // Stop early at the time limit, so that the finished moment is still recorded.
    const isOver = (): boolean => program.instances.ended > ended || this.#elapsedMs > this.#options.forMs - 1000;
    await program.pollUntil(isOver, undisturbedWatchMs);
    this.#exits = program.instances.ended > ended;
  }

  /**
   * The best fault for testing whether the program loses records by committing offsets early. Prefers a kill just
   * before a Produce request, and falls back to any kill.
   */
  get #orderTest(): ProbeMoment | undefined {
    const kills = this.#possibleMoments.filter(({ disturbance }) => disturbance === 'kill');
    return kills.find(isKillBeforeWrite) ?? kills[0];
  }

  #untriedOrderTest(): readonly ProbeMoment[] {
    const moment = this.#orderTest;
    const trials = this.#trials.slice(this.#trialsBeforeEarlyCommits);
    return moment === undefined || trials.some(({ result }) => result.moment === moment) ? [] : [moment];
  }

  get #runsAlone(): boolean {
    return this.#options.plan.inputs.length > 0 && !this.#program.requestLog.hasJoinedGroup;
  }

  get #commitsEarly(): boolean {
    return this.#program.commitOrder.hasEarlyCommits && !this.#recoversCommitted;
  }

  get #isOrderOpen(): boolean {
    const hasLost = this.#trials.some(({ result }) => result.cause === 'commits-first');
    return this.#commitsEarly && this.#options.promise !== 'at-most-once' && !hasLost;
  }

  /**
   * A warning that the program under test commits offsets out of order, so it may commit past an unfinished record.
   * Null if this was not observed or is harmless for this program.
   */
  get #backwardCommitsReason(): string | null {
    const isHarmless = this.#recoversCommitted || this.#options.promise === 'at-most-once';
    if (isHarmless || this.#program.baseline?.commitsOutOfOrder !== true) return null;
    return 'its committed offsets move backwards, so a worker may commit past a record that another has not finished';
  }

  get #context(): FaultAttemptContext {
    const { requestLog, baseline } = this.#program;
    return {
      promise: this.#options.promise,
      commitsEarly: this.#commitsEarly,
      commits: requestLog.commits,
      producers: this.#producers,
      hasSeveralPatterns: (baseline?.patterns.length ?? 0) > 1,
      isOrderOpen: this.#isOrderOpen,
      // Without ids, early commits cannot be seen, so they must be assumed.
      commitsOnTimer: this.#program.ignoresIds || this.#program.timings.commitDelayMs >= autoCommitDelayThresholdMs,
      knownCauses: new Set(this.#trials.flatMap(({ result }) => result.cause ?? [])),
      habits: { reorders: this.#reorders, exits: this.#exits === true },
      isStallKnown: this.#trials.some(
        ({ result, attempts }) => result.stoodStill || attempts.some((each) => each.isRareStall),
      ),
    };
  }

  /** The producer settings that the program uses for its output topics. */
  get #producers(): readonly ProducerSettings[] {
    const { requestLog, outputCollector, ignoresIds } = this.#program;
    if (ignoresIds) return [...requestLog.writes.values()];
    const topics = new Set([...outputCollector.copies.values()].flat().map(({ topic }) => topic));
    return [...requestLog.writes].flatMap(([topic, settings]) => (topics.has(topic) ? [settings] : []));
  }

  #judge(): Pick<ProbeReport, 'moments' | 'findings'> & { readonly traits: ReturnType<typeof describeTraits> } {
    // Recompute each result that reported lost records. The output for those records may have arrived since, which
    // means that they were delayed rather than lost.
    const moments = this.#trials.map(({ attempts, result }) =>
      result.lost === 0 || result.outcome === 'undecided'
        ? result
        : {
            ...this.#combine(result.moment, attempts, result.elapsedMs),
            ...findLostRecordHistory(this.#program, attempts),
          },
    );
    const traits = describeTraits(this.#program, this.#firstLines, this.#reorders);
    // Do not report early commits alone as a bug until the kill test `#orderTest` has run. A program can safely commit
    // offsets before writing its output if it saves its input elsewhere. Killing the program shows whether it does.
    const findings = buildFindings(moments, traits, this.#isOrderOpen && this.#untriedOrderTest().length === 0);
    return { moments, findings, traits };
  }

  #report(startedWallMs: number, error: string | null): ProbeReport {
    const { plan, promise, only } = this.#options;
    const { moments, findings, traits } = this.#judge();
    const coverage = {
      results: moments,
      left: this.#isBlocked ? this.#search.remaining : this.#left,
      isAborted: this.#isAborted,
      suggestedForMs: this.#suggestLimitMs(this.#requiredLeft),
    };
    const failure =
      error ??
      explainWhyNoFaultInjected({ ...coverage, only, applicable: this.#possibleMoments, runsAlone: this.#runsAlone });
    const gap = explainInconclusiveProbe({ ...coverage, promise, isSelection: only !== null });
    const undecided = failure === null ? (gap ?? this.#backwardCommitsReason) : null;
    const outcome = findings.length > 0 ? 'broken' : failure === null && undecided === null ? 'passed' : 'undecided';
    const { engine } = this.#options.world.view();
    return {
      ...(engine === undefined ? {} : { engine }),
      command: plan.command,
      from: plan.from,
      to: plan.to,
      inputs: plan.inputs,
      outputs: plan.outputs,
      promise,
      judgedBy: plan.verify === null ? 'ids' : countsIds(plan) ? 'both' : 'verify',
      clients: clientsOf(this.#program.requestLog, plan.command),
      passed: outcome === 'passed',
      outcome,
      ...(outcome === 'undecided' && undecided !== null ? { undecided } : {}),
      ...(only === null ? {} : { only }),
      failure,
      startedWallMs,
      elapsedMs: Math.round(this.#elapsedMs),
      conversation: this.#apiUsage,
      moments,
      notTried: this.#left,
      ...(this.#left.length === 0 ? {} : { suggestedForMs: this.#suggestLimitMs(this.#left) }),
      findings,
      warnings: explainWarnings(moments, traits),
      notes: [...explainWarnings(moments, traits, 'notes'), ...this.#churnNotes],
    };
  }

  #reportProgress(tried: number, planned: number, text: string): void {
    this.#options.onProgress?.({ tried, planned, text, ...(this.#estimate && { estimate: this.#estimate.text }) });
  }

  get #hasTime(): boolean {
    return this.#elapsedMs < this.#options.forMs;
  }

  get #elapsedMs(): number {
    return this.#options.world.runtime.clock.monotonicMs() - this.#startedMs;
  }
}
