// Runs one drill of the user's services: it waits for them, causes one failure after another, and notes what each cost.

import {
  isRestart,
  toPlannedFailure,
  type DrilledProducer,
  type Ending,
  type PlannedFailure,
  type ServiceDrill,
} from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { aftermathMs, resumeMsMax } from '../core/clients/pauses.ts';
import { errorMessage } from '../core/error-message.ts';
import { pause } from '../runtime/pause.ts';
import { BrokerTrial } from './broker-trial.ts';
import { isClusterHealthy, isCountingFailure, listWeaknesses, listWeakTopics } from './cluster-fitness.ts';
import { describeService, listProducersOf, listUsedTopics, selectServices, withAbsent } from './describe-services.ts';
import type { ServiceDrillEnvironment } from './service-drill-environment.ts';
import { isProvenByExits } from './inputs/judge-inputs.ts';
import { activeMs, Coverage, planConfirmation } from './plan-failures.ts';
import { planRepeatedRestart, planRestarts } from './restarts/plan-restarts.ts';
import { RestartTrial } from './restarts/restart-trial.ts';
import { ServiceComparisons } from './service-comparisons.ts';
import { ServiceWatcher } from './service-watcher.ts';
import type { FailureTrial } from './failure-trial.ts';
import type { WatchedService } from './watched-service.ts';

const pollMs = 400;
const startWait = { quietMs: 10_000, declaredMs: 60_000, maxMs: 5 * 60_000 };
/** A writer counts as paused between these two lengths of its silence. After that, it may simply have finished. */
const writerPauseMs = { min: 3000, max: 60_000 };
/** The services work undisturbed for this long between two failures, which shows what they normally do with an input. */
const calmMs = 5000;
/** This outlasts the time for which a result follows a service. */
const recoveryMsMax = resumeMsMax + 2 * aftermathMs;

const busyProblem =
  'The computer was busy or asleep, so Highwater could not observe the services. Drill again when it has less to do.';

export class ServiceDrillRun {
  readonly #environment: ServiceDrillEnvironment;
  readonly #onChange: (drill: ServiceDrill) => void;
  readonly #watcher: ServiceWatcher;
  readonly #coverage = new Coverage();
  readonly #comparisons: ServiceComparisons;
  readonly #controller = new AbortController();
  readonly #startMs: number;
  readonly #producers = new Map<WatchedService, readonly DrilledProducer[]>();
  readonly #trials: FailureTrial[] = [];
  readonly #stopCounts = new Map<string, number>();
  #drill: ServiceDrill;
  /** The time of the latest view. The last comparison of inputs can take two minutes, in which no traffic is observed. */
  #observedMs = 0;
  #confirmationCount = 0;
  #awaited: readonly WatchedService[] = [];

  constructor(environment: ServiceDrillEnvironment, drill: ServiceDrill, onChange: (drill: ServiceDrill) => void) {
    this.#environment = environment;
    this.#drill = drill;
    this.#onChange = onChange;
    this.#watcher = new ServiceWatcher(environment.connections);
    this.#comparisons = new ServiceComparisons(environment, this.#watcher, this.#controller.signal);
    this.#startMs = environment.clock.monotonicMs();
  }

  /** Ends the drill early, after the repair of its failure. The first reason counts. */
  interrupt(problem: string): void {
    if (this.#controller.signal.aborted) return;
    this.#drill = { ...this.#drill, problem };
    this.#controller.abort();
  }

  /** Never rejects. */
  async run(): Promise<void> {
    try {
      await this.#waitForServices();
      for (let next = await this.#chooseNext(); next !== null; next = await this.#chooseNext()) await this.#fail(next);
      if (!this.#isInterrupted && this.#trials.length > 0) await this.#conclude();
    } catch (error) {
      this.interrupt(`The drill failed: ${errorMessage(error)}.`);
    }
    for (const trial of this.#trials) if (trial.isRunning) trial.end('interrupted');
    await this.#comparisons.close();
    this.#update({ phase: 'over', upcoming: [] });
  }

  get #isInterrupted(): boolean {
    return this.#controller.signal.aborted;
  }

  get #nowMs(): number {
    return this.#environment.clock.monotonicMs();
  }

  get #services(): readonly WatchedService[] {
    return selectServices(this.#watcher.services, this.#drill.criteria);
  }

  /** Observes the cluster until `isDone` returns true, and returns false after `maxMs`. */
  async #watch(maxMs: number, isDone: (view: ClusterView) => boolean): Promise<boolean> {
    const { clock, view: readView } = this.#environment;
    for (const deadlineMs = this.#nowMs + maxMs; ; await pause(clock, pollMs)) {
      const view = readView();
      this.#observedMs = this.#nowMs;
      this.#watcher.observe(view, this.#observedMs);
      for (const trial of this.#trials) trial.observe(view);
      this.#comparisons.runChecks(this.#services);
      this.#watchStops();
      if (isDone(view)) return true;
      if (this.#nowMs >= deadlineMs) return false;
      this.#update({});
    }
  }

  /** An exit that the user has requested is no evidence against a service. */
  #watchStops(): void {
    for (const { name } of this.#services) {
      const count = this.#environment.services.find(name)?.stopCount ?? 0;
      if (this.#trials.length > 0 && count > (this.#stopCounts.get(name) ?? count))
        this.interrupt(`${name} was stopped or restarted during the drill.`);
      this.#stopCounts.set(name, count);
    }
  }

  #watchUnlessInterrupted(maxMs: number, isDone: (view: ClusterView) => boolean): Promise<boolean> {
    return this.#watch(maxMs, (view) => this.#isInterrupted || isDone(view));
  }

  /** Ends the drill if the cluster does not reach a state in time. An outdated view cannot show that the cluster is at fault. */
  async #waitForCluster(isReady: (view: ClusterView) => boolean): Promise<void> {
    const { isViewBehind } = this.#environment;
    if (await this.#watchUnlessInterrupted(recoveryMsMax, (view) => !isViewBehind() && isReady(view))) return;
    const hadGap = isViewBehind() || this.#trials.at(-1)?.hasGap === true;
    this.interrupt(hadGap ? busyProblem : 'The cluster did not recover.');
  }

  #update(change: Partial<ServiceDrill>): void {
    const { clock, listDeclared } = this.#environment;
    const view = this.#environment.view();
    const drill = { ...this.#drill, ...change, failures: this.#trials.map((trial) => trial.describe()) };
    const absentIds = new Set(
      drill.failures.flatMap(({ effects }) => effects.flatMap(({ serviceId, absence }) => (absence ? serviceId : []))),
    );
    const services = this.#services.map((service) => {
      const ending = absentIds.has(service.id) ? null : this.#findEnding(service);
      return describeService(service, {
        ...(ending && { presence: 'ended', ending }),
        metKinds: this.#coverage.listMetKinds(service, view, this.#observedMs),
        ...(this.#awaited.includes(service) && { isAwaited: true }),
        producers: this.#producers.get(service) ?? [],
        ...this.#comparisons.describe(service),
      });
    });
    const elapsedMs = Math.round(this.#nowMs - this.#startMs);
    this.#drill = {
      ...drill,
      elapsedMs,
      services: withAbsent(services, drill.criteria.names, listDeclared(), clock.wallMs()),
    };
    this.#onChange(this.#drill);
  }

  /** Returns null while the service runs, and while the failure in which it ended still waits for it. */
  #findEnding(service: WatchedService): Ending | null {
    const { endedMs } = service;
    if (endedMs === null || !service.hasEnded(this.#observedMs)) return null;
    const failure = this.#trials.findLastIndex(({ attempt }) => attempt.startMs <= endedMs);
    const trial = this.#trials[failure];
    if (trial === undefined) return { kind: 'early' };
    if (service.process?.isFinishedCommand && !service.isRecurring) return { kind: 'brief' };
    return trial.isRunning ? null : { kind: endedMs < trial.recoveredMs ? 'during' : 'after', failure };
  }

  /** The wait ends when traffic has been seen for a while, and no service is missing or has just begun its work. */
  async #waitForServices(): Promise<void> {
    const { criteria, repetition } = this.#drill;
    const names = [...criteria.names, ...(repetition?.failures.flatMap((each) => each.names) ?? [])];
    await this.#comparisons.begin();
    await this.#watchUnlessInterrupted(startWait.maxMs, () => {
      const services = this.#services;
      const activeSinceMs = services.map(({ firstActiveMs }) => firstActiveMs).filter(Number.isFinite);
      const changedMs = Math.max(...activeSinceMs, ...services.map(({ firstSeenMs }) => firstSeenMs));
      const givenUp = this.#drill.services.flatMap(({ name, hasGivenUp }) => (hasGivenUp ? name : []));
      const awaited = names.filter((name) => !givenUp.includes(name));
      if (names.length > 0 && awaited.length === 0) return true;
      const isComplete = awaited.every((name) => services.some((each) => each.name === name));
      const isStarting =
        this.#nowMs < this.#startMs + startWait.declaredMs && this.#drill.services.some((each) => each.isStarting);
      const pausedWriters = this.#listPausedWriters();
      this.#drill = { ...this.#drill, pausedWriters };
      const isSettled = activeSinceMs.length > 0 && this.#nowMs >= changedMs + startWait.quietMs;
      return isComplete && !isStarting && isSettled && pausedWriters.length === 0;
    });
    const { pausedWriters: _, ...drill } = this.#drill;
    this.#drill = drill;
  }

  /** A failure that begins while a source has paused meets no traffic, and would leave every service undecided. */
  #listPausedWriters(): string[] {
    return this.#watcher.services.flatMap(({ name, writes, groups, endedMs, process }) => {
      const isSource = groups.size === 0 && (writes.isSteady || process?.isDeclared === true);
      const silentMs = this.#nowMs - writes.lastMs;
      return isSource && endedMs === null && silentMs > writerPauseMs.min && silentMs < writerPauseMs.max ? name : [];
    });
  }

  /** Returns null if the drill is over. */
  async #chooseNext(): Promise<PlannedFailure | null> {
    const { view: readView, listProducers } = this.#environment;
    if (this.#isInterrupted) return null;
    const observed = await listProducers();
    for (const service of this.#services) {
      const producers = listProducersOf(service, observed);
      if (producers.length > 0) this.#producers.set(service, producers);
    }
    await this.#waitForCluster((view) => isClusterHealthy(view) && !isCountingFailure(view));
    const running = this.#services.filter((each) => !each.hasEnded(this.#nowMs));
    await this.#raiseWeakTopics();
    const weaknesses = listWeaknesses(readView(), listUsedTopics(running));
    if (weaknesses.length > 0) this.interrupt(weaknesses.join(' '));
    this.#update({});
    const planned = this.#plan(running);
    const [next = null, ...upcoming] = planned.length > 0 ? planned : this.#planConfirmation();
    this.#drill = { ...this.#drill, upcoming };
    return this.#isInterrupted ? null : next;
  }

  /** The services of a project with one broker often create their own topics, with one replica. */
  async #raiseWeakTopics(): Promise<void> {
    const { view: readView, raiseTopics } = this.#environment;
    if (this.#drill.grownFrom === undefined || this.#isInterrupted || listWeakTopics(readView()).length === 0) return;
    await raiseTopics();
    await this.#watchUnlessInterrupted(calmMs, (view) => listWeakTopics(view).length === 0);
    await this.#waitForCluster(isClusterHealthy);
  }

  #plan(services: readonly WatchedService[]): readonly PlannedFailure[] {
    const { repetition, kinds } = this.#drill;
    if (repetition === undefined) {
      const active = services.filter(({ lastActiveMs }) => lastActiveMs > this.#nowMs - activeMs);
      const describe = (service: WatchedService) => describeService(service, {});
      return [
        ...this.#coverage
          .plan(services, this.#environment.view(), this.#nowMs)
          .filter(({ kind }) => kinds.includes(kind)),
        ...planRestarts(this.#drill, active.map(describe), this.#watcher.services.map(describe)),
      ];
    }
    if (services.every(({ hadTraffic }) => !hadTraffic)) return [];
    const finishedCount = this.#trials.filter(({ isFinished }) => isFinished).length;
    return repetition.failures
      .slice(finishedCount)
      .map((each) => toPlannedFailure(each, this.#drill.criteria.restarted ?? []));
  }

  #planConfirmation(): readonly PlannedFailure[] {
    const { criteria, services, failures } = this.#drill;
    const checked = services.filter(({ name }) => !criteria.unchecked.includes(name));
    const restarts = planRepeatedRestart(this.#drill, checked);
    if (restarts.length > 0) return restarts;
    const unproven = checked.map(({ inputs }) => inputs).filter((each) => !isProvenByExits(each?.failures ?? []));
    const confirmations = planConfirmation(unproven, failures, this.#confirmationCount);
    this.#confirmationCount += confirmations.length;
    return confirmations;
  }

  /** A failure that Highwater could not observe throughout is tried once more. */
  async #fail(planned: PlannedFailure): Promise<void> {
    if (!(await this.#try(planned)).hasGap || this.#isInterrupted) return;
    await this.#waitForCluster((view) => isClusterHealthy(view) && !isCountingFailure(view));
    if (!this.#isInterrupted && (await this.#try(planned)).hasGap) this.interrupt(busyProblem);
  }

  async #try(planned: PlannedFailure): Promise<FailureTrial> {
    this.#comparisons.beginFailure(this.#trials.length);
    const isJudged = (service: WatchedService): boolean => this.#services.includes(service);
    const participants = { services: this.#watcher.services, isJudged };
    const { signal } = this.#controller;
    const trial = isRestart(planned)
      ? new RestartTrial(this.#environment, planned, this.#services, signal)
      : new BrokerTrial(this.#environment, planned, participants, signal);
    this.#trials.push(trial);
    await this.#watch(Infinity, () => {
      this.#drill = { ...this.#drill, phase: trial.repairMs === Infinity ? 'failing' : 'recovering' };
      if (trial.wasRepairedByHand) this.interrupt('A failure was repaired by hand during the drill.');
      return trial.attempt.endMs < Infinity;
    });
    await trial.repaired;
    if (trial.attempt.problem !== null)
      this.interrupt(trial.hasGap ? busyProblem : `The drill failed: ${trial.attempt.problem}.`);
    await this.#waitForCluster(isClusterHealthy);
    if (!this.#isInterrupted) await this.#environment.restoreLeaders();
    await this.#waitForRecovery(trial);
    if (trial.hasOtherFailure) this.interrupt('Another failure overlapped with one of the drill.');
    trial.end(this.#isInterrupted ? 'interrupted' : trial.hasGap ? 'unobserved' : 'finished');
    if (trial.isFinished && trial instanceof BrokerTrial) trial.addTo(this.#coverage);
    if (!this.#isInterrupted) await this.#rest(trial);
    return trial;
  }

  /** Waits for the counts of the failure and for the services, and blames those that did not come back. */
  async #waitForRecovery(trial: FailureTrial): Promise<void> {
    trial.noteRecovery();
    // A result stays open for two minutes while a service is missing, even if that has been known since an earlier failure.
    const expectsOpenResult = this.#trials.some(({ hasAbsence }) => hasAbsence);
    let missing = trial.listMissing();
    await this.#watchUnlessInterrupted(recoveryMsMax, () => {
      missing = trial.listMissing();
      if (this.#nowMs > trial.recoveredMs + aftermathMs) this.#awaited = missing.map(({ service }) => service);
      return trial.backSinceMs < Infinity && (trial.isFinal || (expectsOpenResult && trial.isCounted));
    });
    // An outdated view cannot show that a service is still missing.
    await this.#watchUnlessInterrupted(recoveryMsMax, () => {
      missing = trial.listMissing();
      return missing.length === 0 || trial.hasGap || !this.#environment.isViewBehind();
    });
    this.#awaited = [];
    if (this.#isInterrupted || trial.hasGap) return;
    for (const absence of missing.filter(({ isCertain }) => isCertain)) {
      // A stall that begins late in a failure, or in a partition with little traffic, is found only in the next one.
      const { earlierStopMs = -Infinity } = absence;
      const earlier = this.#trials.findLast(
        (each) => each.isFinished && each.covers(absence.service) && each.attempt.startMs <= earlierStopMs,
      );
      (earlier ?? trial).blame(absence.service, absence);
    }
  }

  /** Lets the services work undisturbed, and compares their inputs with their results if that is cheap or needed now. */
  async #rest(trial: FailureTrial): Promise<void> {
    const calmSinceMs = Math.min(trial.backSinceMs, this.#nowMs);
    this.#comparisons.endFailure(this.#nowMs - calmSinceMs);
    await this.#watchUnlessInterrupted(calmSinceMs + calmMs - this.#nowMs, () => false);
    if (this.#comparisons.areCheap || this.#drill.upcoming.length === 0) await this.#compare({ isLast: false });
    trial.noteDuration();
  }

  async #conclude(): Promise<void> {
    this.#update({ phase: 'concluding' });
    await this.#watchUnlessInterrupted(
      activeMs,
      (view) =>
        this.#trials.every(({ isCounted }) => isCounted) &&
        (this.#drill.repetition !== undefined ||
          this.#services.every((each) => !this.#coverage.awaitsTraffic(each, view, this.#nowMs))),
    );
    await this.#compare({ isLast: true });
  }

  #compare(options: { readonly isLast: boolean }): Promise<void> {
    return this.#comparisons.compare(this.#services, this.#trials, options);
  }
}
