// Watches the cluster during a drill, records its history, and publishes the drill at each change.

import type { DrilledProducer, Ending, ServiceDrill } from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { pause } from '../runtime/pause.ts';
import {
  describeExpectation,
  describeService,
  listProducersOf,
  selectServices,
  withAbsent,
} from './describe-services.ts';
import type { FailureTrial } from './failure-trial.ts';
import { HistoryRecorder } from './history-recorder.ts';
import { listMetKinds, type Situation } from './plan-failures.ts';
import type { History } from './promises/history.ts';
import type { ServiceDrillEnvironment } from './service-drill-environment.ts';
import { ServiceResults } from './service-results.ts';
import { ServiceWatcher } from './service-watcher.ts';
import type { WatchedService } from './watched-service.ts';

const pollMs = 400;

export class DrillObserver {
  readonly trials: FailureTrial[] = [];
  readonly watcher: ServiceWatcher;
  readonly recorder: HistoryRecorder;
  readonly results: ServiceResults;
  drill: ServiceDrill;
  /** The services for which the drill waits beyond the usual time. */
  awaited: readonly WatchedService[] = [];
  readonly #environment: ServiceDrillEnvironment;
  readonly #onChange: (drill: ServiceDrill) => void;
  readonly #controller = new AbortController();
  readonly #producers = new Map<WatchedService, readonly DrilledProducer[]>();
  readonly #metKinds = new Map<WatchedService, ReturnType<typeof listMetKinds>>();
  readonly #stopCounts = new Map<string, number>();
  #observedMs = 0;

  constructor(environment: ServiceDrillEnvironment, drill: ServiceDrill, onChange: (drill: ServiceDrill) => void) {
    this.#environment = environment;
    this.drill = drill;
    this.#onChange = onChange;
    this.watcher = new ServiceWatcher(environment.connections);
    this.recorder = new HistoryRecorder(environment, this.watcher.services, () =>
      this.trials.map((each) => each.describe()),
    );
    this.results = new ServiceResults(environment, this.recorder, this.signal);
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  get isInterrupted(): boolean {
    return this.signal.aborted;
  }

  get nowMs(): number {
    return this.#environment.clock.monotonicMs();
  }

  /** The services that the drill judges. */
  get services(): readonly WatchedService[] {
    return selectServices(this.watcher.services, this.drill.criteria);
  }

  get history(): History {
    return { ...this.recorder.timeline, services: this.services.map((each) => this.recorder.describe(each)) };
  }

  /** Ends the drill early, after the repair of its failure. The first reason counts. */
  interrupt(problem: string): void {
    if (this.isInterrupted) return;
    this.drill = { ...this.drill, problem };
    this.#controller.abort();
  }

  /** Observes the cluster until `isDone` returns true, and returns false after `maxMs`. */
  async watch(maxMs: number, isDone: (view: ClusterView) => boolean): Promise<boolean> {
    const { clock, view: readView } = this.#environment;
    for (const deadlineMs = this.nowMs + maxMs; ; await pause(clock, pollMs)) {
      const view = readView();
      this.#observedMs = this.nowMs;
      this.watcher.observe(view, this.#observedMs);
      this.recorder.observe(view);
      for (const trial of this.trials) trial.observe(view);
      this.results.runChecks(this.services);
      this.#watchStops();
      if (isDone(view)) return true;
      if (this.nowMs >= deadlineMs) return false;
      this.update({});
    }
  }

  watchUnlessInterrupted(maxMs: number, isDone: (view: ClusterView) => boolean): Promise<boolean> {
    return this.watch(maxMs, (view) => this.isInterrupted || isDone(view));
  }

  /** Keeps observing while some work runs, so that the history has no hole. */
  async watchDuring<Result>(work: Promise<Result>): Promise<Result> {
    let isSettled = false;
    const settle = (): void => void (isSettled = true);
    work.then(settle, settle);
    await this.watch(Infinity, () => isSettled);
    return work;
  }

  /** Call this while the cluster is healthy, and the preferred leaders lead. Returns the facts for the plan. */
  async takeStock(): Promise<Situation> {
    const observed = await this.#environment.listProducers();
    this.update({});
    const situation = { view: this.#environment.view(), nowMs: this.nowMs, failures: this.drill.failures };
    for (const service of this.services) {
      const producers = listProducersOf(service, observed);
      if (producers.length > 0) this.#producers.set(service, producers);
      this.#metKinds.set(service, listMetKinds(service, situation));
    }
    this.update({});
    return situation;
  }

  update(change: Partial<ServiceDrill>): void {
    const { clock, listDeclared, services: control } = this.#environment;
    const failures = this.results.addEffects(this.trials.map((trial) => trial.describe()));
    const absentIds = new Set(
      failures.flatMap(({ effects }) => effects.flatMap(({ serviceId, absence }) => (absence ? serviceId : []))),
    );
    const services = this.services.map((service) => {
      const ending = absentIds.has(service.id) ? null : this.#findEnding(service);
      return describeService(service, {
        ...(ending && { presence: 'ended', ending }),
        metKinds: this.#metKinds.get(service) ?? [],
        ...(this.awaited.includes(service) && { isAwaited: true }),
        producers: this.#producers.get(service) ?? [],
        ...describeExpectation(service, control.find(service.name)),
        ...this.results.describe(service),
      });
    });
    this.drill = {
      ...this.drill,
      ...change,
      failures,
      elapsedMs: this.recorder.nowMs,
      services: withAbsent(services, this.drill.criteria.names, listDeclared(), clock.wallMs()),
    };
    this.#onChange(this.drill);
  }

  /** An exit that the user has requested is no evidence against a service. */
  #watchStops(): void {
    for (const { name } of this.services) {
      const count = this.#environment.services.find(name)?.stopCount ?? 0;
      if (this.trials.length > 0 && count > (this.#stopCounts.get(name) ?? count))
        this.interrupt(`${name} was stopped or restarted during the drill.`);
      this.#stopCounts.set(name, count);
    }
  }

  /** Returns null while the service runs, and while the failure in which it ended still waits for it. */
  #findEnding(service: WatchedService): Ending | null {
    const { endedMs } = service;
    if (endedMs === null || !service.hasEnded(this.#observedMs)) return null;
    const failure = this.trials.findLastIndex(({ attempt }) => attempt.startMs <= endedMs);
    const trial = this.trials[failure];
    if (trial === undefined) return { kind: 'early' };
    if (service.process?.isFinishedCommand && !service.isRecurring) return { kind: 'brief' };
    return trial.isRunning ? null : { kind: endedMs < trial.recoveredMs ? 'during' : 'after', failure };
  }
}
