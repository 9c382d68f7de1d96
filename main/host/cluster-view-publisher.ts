// Publishes changes in a local cluster's state as deltas, batched over 100 ms.
//
// During an incident exercise the user must diagnose an injected fault, so the fault is filtered out of the published
// state. Code that records a drill (a scripted failure scenario) still receives the unfiltered state.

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
    return this.#incidentFilter.filterView(this.#supervisor.view.view());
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
    const brokers = view.brokerViews().map((broker) => this.#incidentFilter.filterBroker(broker));
    const sum = (name: 'bytesInPerSecond' | 'residentBytes') =>
      brokers.reduce((total, broker) => total + (broker[name] ?? 0), 0);
    return {
      clusterId: view.facts.clusterId,
      bootstrap: view.facts.bootstrap,
      ...(externalBootstrap === null ? {} : { externalBootstrap }),
      state: this.#incidentFilter.filterState(view.facts.state),
      brokersUp: brokers.filter(isBrokerUp).length,
      brokerCount: brokers.length,
      ...view.userTopicMetrics(),
      bytesInPerSecond: sum('bytesInPerSecond'),
      residentBytes: sum('residentBytes'),
    };
  }

  /**
   * Returns the active faults, except those that are hidden because the user must diagnose them in an incident
   * exercise.
   */
  faults(): readonly ActiveFault[] {
    return this.#incidentFilter.filterFaults(this.#supervisor.listFaults());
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
        // Stops hiding injected faults from the user. Skips a delta sequence number on purpose, which makes the UI
        // fetch a full snapshot that includes the faults.
        lift: () => {
          const wasFiltering = this.#incidentFilter.lift();
          if (wasFiltering) view.skipSequenceNumber();
          return wasFiltering;
        },
      },
    };
  }

  /**
   * Call this when the cluster's state changes. If there are subscribers, it schedules a delta with all pending
   * changes.
   */
  scheduleDelta(): void {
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
    this.#pushes.push('cluster.delta', this.#incidentFilter.filterDelta(delta));
  }
}
