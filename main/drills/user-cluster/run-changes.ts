// Tracks what a run changes in a user's cluster (faults, stopped brokers and client quotas) and undoes those changes at
// the end. Brokers that crashed during the run are restarted too. The user's own faults remain, and brokers that the
// user stopped stay down.

import { controllerIdsOf, listNodes, nodeNamerOf } from '../../core/nodes.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterControlOperations } from '../../cluster/supervisor/cluster-control.ts';
import type { BrokerView, ClusterView, Fault } from '../../contract/views.ts';
import { QuotaChangeTracker } from './changed-quotas.ts';
import { setQuota } from '../running/drill-admin.ts';
import type { DrillEnvironment } from '../running/drill-environment.ts';
import type { OwnChange } from '../running/outside-changes.ts';
import { plural } from '../../core/text/format.ts';

type Broker = Pick<BrokerView, 'id' | 'process'> & Partial<Pick<BrokerView, 'registration'>>;
type Cluster = {
  readonly control: ClusterControlOperations;
  view(): { readonly brokers: readonly Broker[]; readonly controllers?: readonly Broker[] } & Partial<
    Pick<ClusterView, 'partitions'>
  >;
};

export class DrillChangeTracker {
  /**
   * Wraps the cluster's control operations to record which faults the drill injects and which brokers it stops. The
   * wrapper's `listFaults` and `clearFaults` apply only to the drill's faults.
   */
  readonly control: ClusterControlOperations;
  /** The journal entries that the run's own actions have caused. */
  readonly ownChanges: OwnChange[] = [];
  readonly #cluster: ClusterControlOperations;
  readonly #view: Cluster['view'];
  /**
   * The brokers that were not running when the drill began. They are left out of `brokerIds`, and cleanup does not
   * start them.
   */
  readonly #initiallyDown: ReadonlySet<number>;
  /**
   * The faults that this run injected. `listFaults` returns the same Fault objects that were added, so they can be
   * compared by identity.
   */
  readonly #faults = new Set<Fault>();
  /** The brokers that the run stopped, killed or froze, and has not started or resumed since. */
  readonly #stoppedByRun = new Set<number>();
  /**
   * One promise for each broker shutdown or quota change that the run has requested. `heal` awaits them, because a
   * broker may still be stopping when an aborted run is cleaned up.
   */
  readonly #pendingChanges: Promise<void>[] = [];
  readonly #quotas: QuotaChangeTracker;
  /**
   * Whether this drill has changed a quota yet. Before its first change, the drill restores any quotas that an earlier,
   * interrupted drill left modified.
   */
  #hasSetQuota = false;
  readonly #limitedClients = new Set<string>();
  #isOver = false;

  constructor(cluster: Cluster, quotas = new QuotaChangeTracker()) {
    this.#quotas = quotas;
    this.#cluster = cluster.control;
    this.#view = () => cluster.view();
    const isActive = ({ process }: Broker) => process === 'running' || process === 'starting';
    this.#initiallyDown = new Set(listNodes(cluster.view()).flatMap((broker) => (isActive(broker) ? [] : [broker.id])));
    this.control = this.#wrapControl(cluster.control);
  }

  /** The brokers that the drill may use: all except those that were not running when it began. */
  get brokerIds(): readonly number[] {
    return this.#view().brokers.flatMap(({ id }) => (this.#initiallyDown.has(id) ? [] : [id]));
  }

  /** The dedicated controllers that the drill may use, followed by `brokerIds`. */
  get nodeIds(): readonly number[] {
    return [...controllerIdsOf(this.#view()).filter((id) => !this.#initiallyDown.has(id)), ...this.brokerIds];
  }

  /** The ids of the brokers that this drill has paused and that are still paused. */
  get frozen(): readonly number[] {
    return listNodes(this.#view()).flatMap(({ id, process }) =>
      process === 'paused' && this.#stoppedByRun.has(id) ? [id] : [],
    );
  }

  /**
   * Sets a quota and saves its previous value. That value must be restored after the drill, because the user's own
   * applications may use the same client id.
   */
  setQuota(client: ClusterClient, clientId: string, bytesPerSecond: number | null): Promise<void> {
    return this.#trackPending(this.#changeQuota(client, clientId, bytesPerSecond));
  }

  async #changeQuota(client: ClusterClient, clientId: string, bytesPerSecond: number | null): Promise<void> {
    this.#requireActive();
    if (!this.#hasSetQuota) await this.#quotas.restoreLeftoverQuotas(client);
    this.#hasSetQuota = true;
    if (bytesPerSecond === null) this.#limitedClients.delete(clientId);
    else this.#limitedClients.add(clientId);
    await this.#quotas.recordChange(client, clientId, bytesPerSecond);
    this.#requireActive();
    await setQuota(client, clientId, bytesPerSecond);
  }

  async restore(client: ClusterClient): Promise<void> {
    try {
      await this.heal();
    } finally {
      if (this.#hasSetQuota) await this.#quotas.restore(client);
    }
  }

  /**
   * Clears the run's faults, and resumes or restarts the brokers that the run took down. The run can inject no faults
   * afterwards.
   */
  async heal(): Promise<void> {
    this.#isOver = true;
    await this.control.clearFaults();
    for (const id of this.frozen) await this.#cluster.resume(this.#expect('process.resumed', id));
    await Promise.allSettled(this.#pendingChanges);
    const failedIds = this.#withFailedDirectory;
    for (const id of failedIds) await this.#cluster.stop(this.#expect('process.stopping', id));
    const ids = [...new Set([...this.#down, ...failedIds])];
    // Start the brokers concurrently, because each start waits until a majority of the voters is up.
    await Promise.all(ids.map((id) => this.#cluster.start(this.#expect('process.started', id))));
  }

  /** Returns a phrase for each thing that `restore` would do now. */
  listRepairs(): readonly string[] {
    const nameNodes = nodeNamerOf(this.#view());
    const faultCount = this.control.listFaults().length;
    return [
      ...(faultCount === 0 ? [] : [`end ${plural(faultCount, 'fault')}`]),
      ...(this.frozen.length === 0 ? [] : [`resume ${nameNodes(this.frozen)}`]),
      ...(this.#down.length === 0 ? [] : [`start ${nameNodes(this.#down)}`]),
      ...(this.#withFailedDirectory.length === 0 ? [] : [`restart ${nameNodes(this.#withFailedDirectory)}`]),
      ...(this.#limitedClients.size > 0 ? ['restore the quotas'] : []),
    ];
  }

  /** The running brokers in which a disk fault of the run took a log directory offline. Only a restart brings it back. */
  get #withFailedDirectory(): readonly number[] {
    const { brokers, partitions = [] } = this.#view();
    const hadDiskFault = (id: number): boolean =>
      [...this.#faults].some(
        ({ kind, brokerId }) => brokerId === id && (kind === 'disk-error' || kind === 'disk-full'),
      );
    const hasOfflineReplica = (id: number): boolean =>
      partitions.some(({ replicas }) => replicas.some(({ brokerId, state }) => brokerId === id && state === 'offline'));
    return brokers.flatMap(({ id, process, registration }) =>
      process === 'running' && registration === 'active' && hadDiskFault(id) && hasOfflineReplica(id) ? id : [],
    );
  }

  get #down(): readonly number[] {
    // Also restart crashed brokers, since an injected fault such as a full disk can crash one.
    const shouldRestart = ({ id, process }: Broker) => this.#stoppedByRun.has(id) || process === 'crashed';
    return listNodes(this.#view())
      .filter((broker) => shouldRestart(broker) && isDown(broker.process) && !this.#initiallyDown.has(broker.id))
      .map(({ id }) => id);
  }

  #wrapControl(control: ClusterControlOperations): ClusterControlOperations {
    const mark = (kind: OwnChange['kind'], brokerId: number): number => {
      this.#requireActive();
      // A repair that does not fit the broker's state fails, and leaves the broker to be healed.
      const isFrozen = this.frozen.includes(brokerId);
      if (kind !== 'process.started' && kind !== 'process.resumed') this.#stoppedByRun.add(brokerId);
      else if (isFrozen === (kind === 'process.resumed')) this.#stoppedByRun.delete(brokerId);
      return this.#expect(kind, brokerId);
    };
    const listFaults = () => control.listFaults().filter(({ fault }) => this.#faults.has(fault));
    return {
      start: (id, engine) => control.start(mark('process.started', id), engine),
      // The clean-up does not remove the broker, because a drill that adds one runs on a temporary cluster.
      addBroker: async (rack) => {
        this.#requireActive();
        const added = await control.addBroker(rack);
        this.#expect('process.started', added.brokerId);
        return added;
      },
      resume: (id) => control.resume(mark('process.resumed', id)),
      stop: (id) => this.#trackPending(control.stop(mark('process.stopping', id))),
      kill: (id) => this.#trackPending(control.kill(mark('process.killed', id))),
      pause: (id) => control.pause(mark('process.paused', id)),
      powerLoss: (id, options) => this.#trackPending(control.powerLoss(mark('process.powerLost', id), options)),
      wipe: (ids) =>
        this.#trackPending(control.wipe(ids.map((id) => this.#expect('process.wiped', mark('process.killed', id))))),
      addFault: (fault) => {
        this.#requireActive();
        this.#faults.add(fault);
        return control.addFault(fault).then((active) => ({ ...active, id: this.#expect('fault.added', active.id) }));
      },
      clearFault: (id) => control.clearFault(this.#expect('fault.cleared', id)),
      clearFaults: async () => {
        const runFaults = listFaults();
        await Promise.all(runFaults.map(({ id }) => control.clearFault(this.#expect('fault.cleared', id))));
        return runFaults.length;
      },
      dropMessage: (id) => control.dropMessage(this.#expect('fault.cleared', id)),
      listFaults,
      setAmbientFaults: (faults) => control.setAmbientFaults(faults),
    };
  }

  /** Records that the run causes a journal entry about a node or a fault, and returns its id. */
  #expect<Id extends number | string>(kind: OwnChange['kind'], id: Id): Id {
    this.ownChanges.push({ kind, id });
    return id;
  }

  #trackPending(change: Promise<void>): Promise<void> {
    this.#pendingChanges.push(change);
    return change;
  }

  /**
   * Throws once cleanup has begun. A step of an aborted run may still be executing, and nothing would undo a change
   * that it makes after the cleanup.
   */
  #requireActive(): void {
    if (this.#isOver) throw new ClusterError('RUN_OVER', 'the run is over and can’t make further changes');
  }
}

/**
 * The environment in which a drill runs, extended with `changeTracker`, which tracks the drill's own changes to the
 * cluster so that they can be undone.
 */
export type DrillEnvironmentWithChangeTracker = DrillEnvironment & { readonly changeTracker: DrillChangeTracker };

function isDown(process: Broker['process']): boolean {
  return process === 'stopped' || process === 'killed' || process === 'crashed';
}
