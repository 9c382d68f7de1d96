// Serves the drills of the user's services, each together with the runs of its failures. It needs no running cluster.

import { ClusterError } from '../cluster/cluster-error.ts';
import type { InputOf } from '../contract/contract.ts';
import type { FailureRunSummary } from '../contract/failure-runs.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import type { ServiceDrill } from '../contract/service-drill.ts';
import { renderReport } from './common/reports.ts';
import { isRunOf, keptDrillsMax, type ServiceDrillStore } from './drill-store.ts';

type DrilledRuns = {
  list(): readonly FailureRunSummary[];
  /** Throws ClusterError if the run is still in progress. */
  delete(runId: string): unknown;
};

export class ServiceDrillArchive {
  readonly store: ServiceDrillStore;
  readonly #runs: DrilledRuns;

  constructor(store: ServiceDrillStore, runs: DrilledRuns) {
    this.store = store;
    this.#runs = runs;
  }

  handlers() {
    return {
      'serviceDrill.list': () => this.store.list(),
      'serviceDrill.get': ({ drillId }) => this.store.get(drillId),
      'serviceDrill.leaveUnchecked': (input) => this.#leaveUnchecked(input),
      'serviceDrill.delete': ({ drillId }) => this.#delete(drillId),
      'serviceDrill.report': ({ drillId, form }) => renderReport(this.store.get(drillId), form),
      'failure.list': () => {
        const drills = this.store.list();
        return this.#runs.list().filter((run) => !drills.some((drill) => isRunOf(drill, run)));
      },
    } satisfies Partial<EndpointHandlers>;
  }

  /** Deletes the oldest drills beyond the limit. A drill without a failure has no result, and is deleted first. */
  prune(): void {
    const [, ...earlier] = this.store.list();
    earlier.sort((one, other) => Math.sign(other.failures.length) - Math.sign(one.failures.length));
    for (const { drillId } of earlier.slice(keptDrillsMax - 1)) this.#delete(drillId);
  }

  #requireOver(drillId: string): ServiceDrill {
    const { drill } = this.store.get(drillId);
    if (drill.phase !== 'over') throw new ClusterError('BUSY', 'this drill is still running', 'stop it first');
    return drill;
  }

  #leaveUnchecked({ drillId, names, isUnchecked }: InputOf<'serviceDrill.leaveUnchecked'>): null {
    const drill = this.#requireOver(drillId);
    const others = drill.criteria.unchecked.filter((name) => !names.includes(name));
    const unchecked = isUnchecked ? [...others, ...names] : others;
    this.store.replace({ ...drill, criteria: { ...drill.criteria, unchecked } });
    return null;
  }

  /** The drill's own file goes last, so that an interrupted deletion leaves no runs without it. */
  #delete(drillId: string): null {
    const drill = this.#requireOver(drillId);
    for (const run of this.#runs.list()) if (isRunOf(drill, run)) this.#runs.delete(run.runId);
    this.store.delete(drillId);
    return null;
  }
}
