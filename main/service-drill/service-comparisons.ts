// Keeps the latest comparison of each service's inputs with its results during a drill.

import type { DrilledFailure, DrilledService } from '../contract/service-drill.ts';
import type { ComparisonObstacle, InputComparison } from '../contract/unanswered-inputs.ts';
import { none } from '../core/interval.ts';
import type { ServiceDrillEnvironment } from './drill-environment.ts';
import type { ObservedEffect } from './inputs/count-results.ts';
import type { ComparedService } from './inputs/input-comparer.ts';
import type { ServiceWatcher } from './service-watcher.ts';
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

  constructor(comparer: Comparer, watcher: ServiceWatcher, signal: AbortSignal) {
    this.#comparer = comparer;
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

  describe(service: WatchedService): Pick<DrilledService, 'inputs' | 'obstacle' | 'repeatedResults'> {
    const latest = this.#latest.get(service);
    const repeatedResults = this.#comparer.findRepeatedResults(service.name);
    if (typeof latest === 'string') return { inputs: null, obstacle: latest, repeatedResults };
    return { inputs: latest ?? null, repeatedResults };
  }

  /** The last comparison waits for late results, so all services are compared at the same time. */
  async compare(
    services: readonly WatchedService[],
    failures: readonly DrilledFailure[],
    { isLast }: { readonly isLast: boolean },
  ): Promise<void> {
    const signal = this.#signal;
    await Promise.all(
      services.filter(isReader).map(async (service) => {
        const comparison = await this.#comparer.compare(this.#toCompared(service, failures), { isLast, signal });
        // An interrupted reading is no evidence about the service.
        if (!signal.aborted) this.#latest.set(service, comparison);
      }),
    );
  }

  #toCompared(service: WatchedService, failures: readonly DrilledFailure[]): ComparedService {
    const groupIds = [...service.groups.keys()];
    // The commits of a shared group cover the inputs of all its services.
    const partners = this.#watcher.services.filter(
      (each) => each === service || groupIds.some((id) => each.groups.has(id)),
    );
    const effects = failures.flatMap(({ effects: all }, failure): ObservedEffect | [] => {
      const own = all.find(({ serviceId }) => serviceId === service.id);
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
      isTransactional: service.transactionPartitions.length > 0,
    };
  }
}
