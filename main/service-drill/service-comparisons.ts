// Keeps the latest comparison of each service's inputs with its results during a drill.

import type { DrilledService } from '../contract/service-drill.ts';
import type { ComparisonObstacle, InputComparison } from '../contract/unanswered-inputs.ts';
import { none } from '../core/interval.ts';
import type { ServiceDrillEnvironment } from './service-drill-environment.ts';
import { CheckedResults } from './inputs/checked-results.ts';
import type { ObservedEffect } from './inputs/count-results.ts';
import type { ComparedService } from './inputs/input-comparer.ts';
import { RestartTrial } from './restarts/restart-trial.ts';
import type { ServiceWatcher } from './service-watcher.ts';
import type { FailureTrial } from './failure-trial.ts';
import type { WatchedService } from './watched-service.ts';

type Comparer = ReturnType<ServiceDrillEnvironment['createComparer']>;

/** Each comparison reads from the drill's start. Beyond this many records, only those at the end are worth their time. */
const cheapRecordsMax = 100_000;

const isReader = ({ groups, readTopics }: WatchedService): boolean => groups.size + readTopics.size > 0;

export class ServiceComparisons {
  readonly #comparer: Comparer;
  readonly #watcher: ServiceWatcher;
  readonly #signal: AbortSignal;
  readonly #latest = new Map<WatchedService, InputComparison | ComparisonObstacle>();
  readonly #environment: ServiceDrillEnvironment;
  readonly #checks = new Map<WatchedService, CheckedResults>();

  constructor(environment: ServiceDrillEnvironment, watcher: ServiceWatcher, signal: AbortSignal) {
    this.#environment = environment;
    this.#comparer = environment.createComparer();
    this.#watcher = watcher;
    this.#signal = signal;
  }

  get areCheap(): boolean {
    return this.#comparer.recordCount <= cheapRecordsMax;
  }

  begin(): Promise<void> {
    return this.#comparer.mark(null);
  }

  beginFailure(index: number): void {
    void this.#comparer.mark(index);
  }

  endFailure(agoMs: number): void {
    void this.#comparer.mark(null, agoMs);
  }

  /** Call this for each poll. A service's table may not exist before its first commit. */
  runChecks(services: readonly WatchedService[]): void {
    for (const service of services)
      if (service.groups.values().some(({ commits }) => commits.lastMs > -Infinity))
        this.#findCheck(service)?.runIfDue();
  }

  /** Ends the checks that are still running. */
  async close(): Promise<void> {
    await Promise.all(this.#checks.values().map((each) => each.close()));
  }

  describe(service: WatchedService): Pick<DrilledService, 'inputs' | 'obstacle' | 'repeatedResults' | 'hasCheck'> {
    const latest = this.#latest.get(service);
    const facts = {
      repeatedResults: this.#comparer.findRepeatedResults(service.name),
      ...(this.#checks.has(service) && { hasCheck: true as const }),
    };
    return typeof latest === 'string'
      ? { inputs: null, obstacle: latest, ...facts }
      : { inputs: latest ?? null, ...facts };
  }

  #findCheck(service: WatchedService): CheckedResults | null {
    const handle = this.#environment.services.find(service.name);
    const check = handle?.definition.check;
    if (handle === undefined || typeof check !== 'object') return null;
    const results =
      this.#checks.get(service) ??
      new CheckedResults(this.#environment.clock, check.match, this.#signal, (...limits) => handle.check(...limits));
    this.#checks.set(service, results);
    return results;
  }

  /** The last comparison waits for late results, so all services are compared at the same time. */
  async compare(
    services: readonly WatchedService[],
    trials: readonly FailureTrial[],
    { isLast }: { readonly isLast: boolean },
  ): Promise<void> {
    const signal = this.#signal;
    await Promise.all(
      services.filter(isReader).map(async (service) => {
        const comparison = await this.#comparer.compare(this.#toCompared(service, trials), { isLast, signal });
        // An interrupted reading is no evidence about the service.
        if (!signal.aborted) this.#latest.set(service, comparison);
      }),
    );
  }

  #toCompared(service: WatchedService, trials: readonly FailureTrial[]): ComparedService {
    const groupIds = [...service.groups.keys()];
    // The commits of a shared group cover the inputs of all its services.
    const partners = this.#watcher.services.filter(
      (each) => each === service || groupIds.some((id) => each.groups.has(id)),
    );
    const effects = trials.flatMap((trial, failure): ObservedEffect | [] => {
      const own = trial.describe().effects.find(({ serviceId }) => serviceId === service.id);
      if (own === undefined) return [];
      return {
        failure,
        lost: own.lost ?? none,
        duplicated: own.duplicated ?? none,
        fetchedAgain: own.fetchedAgain ?? none,
        rejected: own.rejected ?? none,
      };
    });
    return {
      name: service.name,
      groupIds,
      inputTopics: [...service.readTopics],
      outputTopics: [...new Set(partners.flatMap(({ writtenTopics }) => [...writtenTopics]))],
      effects,
      // The restart of another service is no failure of this one.
      otherFailures: trials.flatMap((trial, index) =>
        trial instanceof RestartTrial && !trial.covers(service) ? index : [],
      ),
      exits: new Map(
        trials.map((trial, index) => [index, trial instanceof RestartTrial ? trial.listExits(service) : []]),
      ),
      check: this.#findCheck(service),
      isTransactional: service.transactionPartitions.length > 0,
    };
  }
}
