// A local cluster as others may see it. While somebody is on call, a veil hides what an incident does in secret; the recorders
// of drills see everything. What changed is told at most ten times a second.

import { isUp } from '../contract/broker-standing.ts';
import type { Pushes } from '../contract/pushes.ts';
import type { ActiveFault, ClusterDelta, ClusterView } from '../contract/views.ts';
import type { WorkspaceFigures } from '../contract/workspace-views.ts';
import type { Supervisor } from '../cluster/supervisor/supervisor.ts';
import { externalBootstrapOf } from '../cluster/supervisor/topology.ts';
import type { DrillWorld } from '../rehearsal/drill-world.ts';
import { Veil } from '../rehearsal/incidents/veil.ts';
import type { Clock, Timer } from '../runtime/runtime.ts';

const deltaIntervalMs = 100;

export class ClusterPublisher {
  readonly #clock: Clock;
  readonly #supervisor: Supervisor;
  readonly #pushes: Pushes;
  readonly #veil: Veil;
  readonly #recorders = new Set<(delta: ClusterDelta) => void>();
  #timer: Timer | null = null;

  constructor(clock: Clock, supervisor: Supervisor, pushes: Pushes) {
    this.#clock = clock;
    this.#supervisor = supervisor;
    this.#pushes = pushes;
    this.#veil = new Veil(() => supervisor.brokers());
  }

  view(): ClusterView {
    return this.#veil.view(this.#supervisor.view.view());
  }

  /** With the number of the last delta: the next one follows it. */
  snapshot(): { readonly number: number; readonly view: ClusterView } {
    this.#publishDelta();
    return { number: this.#supervisor.view.number, view: this.view() };
  }

  /** The few sums that a list of clusters shows. */
  figures(): WorkspaceFigures {
    const { view, topology } = this.#supervisor;
    const externalBootstrap = externalBootstrapOf(topology);
    const brokers = view.brokerViews().map((broker) => this.#veil.broker(broker));
    const sum = (name: 'bytesInPerSecond' | 'residentBytes') =>
      brokers.reduce((total, broker) => total + (broker[name] ?? 0), 0);
    return {
      clusterId: view.facts.clusterId,
      bootstrap: view.facts.bootstrap,
      ...(externalBootstrap === null ? {} : { externalBootstrap }),
      state: this.#veil.state(view.facts.state),
      brokersUp: brokers.filter(isUp).length,
      brokerCount: brokers.length,
      ...view.userFigures(),
      bytesInPerSecond: sum('bytesInPerSecond'),
      residentBytes: sum('residentBytes'),
    };
  }

  /** Those that a person knows of. */
  faults(): readonly ActiveFault[] {
    return this.#veil.faults(this.#supervisor.listFaults());
  }

  /** For a drill: the cluster as it is, and the veil over it. */
  forDrill(): Pick<DrillWorld, 'view' | 'follow' | 'veil'> {
    const { view } = this.#supervisor;
    return {
      view: () => view.view(),
      follow: (receive) => {
        // What changed before is in the snapshot.
        this.#publishDelta();
        this.#recorders.add(receive);
        return { snapshot: view.view(), end: () => this.#recorders.delete(receive) };
      },
      veil: {
        over: (control) => this.#veil.over(control),
        // Screens hold what they were told: they ask for everything anew.
        lift: () => {
          const hid = this.#veil.lift();
          if (hid) view.skipNumber();
          return hid;
        },
      },
    };
  }

  /** Something changed, and is told soon if anybody listens. */
  changed(): void {
    const isHeard = this.#recorders.size > 0 || this.#pushes.hasReceivers('cluster.delta');
    if (!isHeard || this.#timer !== null) return;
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
    this.#pushes.push('cluster.delta', this.#veil.delta(delta));
  }
}
