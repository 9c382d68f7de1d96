// Publishes the changes to a local cluster's view as deltas, batched over 100 ms.
//
// In an incident exercise the user must diagnose an injected fault, so a filter hides that fault from pages and
// commands. The recording of a drill gets the unfiltered view.

import { isBrokerUp } from '../contract/broker-status.ts';
import type { PushDispatcher } from '../contract/pushes.ts';
import type { ActiveFault, ClusterDelta, ClusterView } from '../contract/views.ts';
import type { WorkspaceMetrics } from '../contract/workspace-views.ts';
import type { Supervisor } from '../cluster/supervisor/supervisor.ts';
import { externalBootstrapServers } from '../cluster/supervisor/topology.ts';
import type { DrillEnvironment } from '../rehearsal/drill-environment.ts';
import { IncidentFilter } from '../rehearsal/incidents/incident-filter.ts';
import type { Clock, Timer } from '../runtime/runtime.ts';

const deltaIntervalMs = 100;

export class ClusterViewPublisher {
  readonly #clock: Clock;
  readonly #supervisor: Supervisor;
  readonly #pushes: PushDispatcher;
  readonly #incidentFilter: IncidentFilter;
  readonly #recorders = new Set<(delta: ClusterDelta) => void>();
  #timer: Timer | null = null;

  constructor(clock: Clock, supervisor: Supervisor, pushes: PushDispatcher) {
    this.#clock = clock;
    this.#supervisor = supervisor;
    this.#pushes = pushes;
    this.#incidentFilter = new IncidentFilter(() => supervisor.brokers());
  }

  view(): ClusterView {
    return this.#incidentFilter.view(this.#supervisor.view.view());
  }

  /** Returns the current view and the number of the last delta that it includes. */
  snapshot(): { readonly number: number; readonly view: ClusterView } {
    this.#publishDelta();
    return { number: this.#supervisor.view.number, view: this.view() };
  }

  /** Returns the totals shown in the list of clusters. */
  figures(): WorkspaceMetrics {
    const { view, topology } = this.#supervisor;
    const externalBootstrap = externalBootstrapServers(topology);
    const brokers = view.brokerViews().map((broker) => this.#incidentFilter.broker(broker));
    const sum = (name: 'bytesInPerSecond' | 'residentBytes') =>
      brokers.reduce((total, broker) => total + (broker[name] ?? 0), 0);
    return {
      clusterId: view.facts.clusterId,
      bootstrap: view.facts.bootstrap,
      ...(externalBootstrap === null ? {} : { externalBootstrap }),
      state: this.#incidentFilter.state(view.facts.state),
      brokersUp: brokers.filter(isBrokerUp).length,
      brokerCount: brokers.length,
      ...view.userTopicMetrics(),
      bytesInPerSecond: sum('bytesInPerSecond'),
      residentBytes: sum('residentBytes'),
    };
  }

  /** Returns the faults that are visible to the user. */
  faults(): readonly ActiveFault[] {
    return this.#incidentFilter.faults(this.#supervisor.listFaults());
  }

  /**
   * Returns what a drill (a scripted failure scenario) needs: the unfiltered cluster view, and the means to hide
   * injected faults while the user diagnoses them.
   */
  forDrill(): Pick<DrillEnvironment, 'view' | 'follow' | 'incidentFilter'> {
    const { view } = this.#supervisor;
    return {
      view: () => view.view(),
      follow: (receive) => {
        // Publish the pending delta first, so that the new subscriber does not receive changes that its snapshot
        // already includes.
        this.#publishDelta();
        this.#recorders.add(receive);
        return { snapshot: view.view(), end: () => this.#recorders.delete(receive) };
      },
      incidentFilter: {
        over: (control) => this.#incidentFilter.over(control),
        // Stops hiding injected faults from the user. Open pages still hold the filtered view, so this deliberately
        // skips a delta number, which makes them fetch a new snapshot.
        lift: () => {
          const wasFiltering = this.#incidentFilter.lift();
          if (wasFiltering) view.skipNumber();
          return wasFiltering;
        },
      },
    };
  }

  /** Schedules the publication of the pending changes to the cluster view, if there is any subscriber. */
  changed(): void {
    const hasSubscribers = this.#recorders.size > 0 || this.#pushes.hasReceivers('cluster.delta');
    if (!hasSubscribers || this.#timer !== null) return;
    this.#timer = this.#clock.at(this.#clock.monotonicMs() + deltaIntervalMs, () => {
      this.#timer = null;
      this.#publishDelta();
    });
  }

  close(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  #publishDelta(): void {
    const delta = this.#supervisor.view.takeDelta();
    if (delta === null) return;
    for (const record of this.#recorders) record(delta);
    this.#pushes.push('cluster.delta', this.#incidentFilter.delta(delta));
  }
}
