// What a run changes in a cluster that people use: its faults, the brokers that it takes down, quotas of client ids. Its end
// takes back exactly that. Faults that others have set stay, and brokers that others have stopped stay down.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterControl } from '../../cluster/supervisor/cluster-control.ts';
import type { BrokerView, Fault } from '../../contract/views.ts';
import { ChangedQuotas } from './changed-quotas.ts';
import { setQuota } from './drill-admin.ts';
import type { DrillWorld } from '../drill-world.ts';

type Broker = Pick<BrokerView, 'id' | 'process'>;
type Cluster = { readonly control: ClusterControl; view(): { readonly brokers: readonly Broker[] } };

export class OwnChanges {
  /** The cluster's verbs, until the run takes back what it did. It lists and clears the run's own faults alone. */
  readonly control: ClusterControl;
  readonly #cluster: ClusterControl;
  readonly #view: Cluster['view'];
  /** Did not run when the run began: somebody wants them so. */
  readonly #idle: ReadonlySet<number>;
  /** By identity: the cluster keeps the same objects. */
  readonly #faults = new Set<Fault>();
  /** Stopped, killed or frozen by the run. */
  readonly #struck = new Set<number>();
  /** Whoever gives a run up does not wait for the step at hand: a broker may still be ending. */
  readonly #underWay: Promise<void>[] = [];
  readonly #quotas: ChangedQuotas;
  /** Before its first quota a run takes back what an earlier run left, so that all notes are its own. */
  #hasSetQuota = false;
  #isOver = false;

  constructor(cluster: Cluster, quotas = new ChangedQuotas()) {
    this.#quotas = quotas;
    this.#cluster = cluster.control;
    this.#view = () => cluster.view();
    const isAtWork = ({ process }: Broker) => process === 'running' || process === 'starting';
    this.#idle = new Set(cluster.view().brokers.flatMap((broker) => (isAtWork(broker) ? [] : [broker.id])));
    this.control = this.#over(cluster.control);
  }

  /** Those that the run may count on and do something to. */
  get brokerIds(): readonly number[] {
    return this.#view().brokers.flatMap(({ id }) => (this.#idle.has(id) ? [] : [id]));
  }

  /** Frozen by the run. */
  get frozen(): readonly number[] {
    return this.#view().brokers.flatMap(({ id, process }) =>
      process === 'paused' && this.#struck.has(id) ? [id] : [],
    );
  }

  /** Others may use the same client id. */
  setQuota(client: ClusterClient, clientId: string, bytesPerSecond: number | null): Promise<void> {
    return this.#noted(this.#changeQuota(client, clientId, bytesPerSecond));
  }

  async #changeQuota(client: ClusterClient, clientId: string, bytesPerSecond: number | null): Promise<void> {
    this.#requireGoingOn();
    if (!this.#hasSetQuota) await this.#quotas.takeBackLeft(client);
    this.#hasSetQuota = true;
    await this.#quotas.note(client, clientId, bytesPerSecond);
    this.#requireGoingOn();
    await setQuota(client, clientId, bytesPerSecond);
  }

  async takeBack(client: ClusterClient): Promise<void> {
    try {
      await this.heal();
    } finally {
      if (this.#hasSetQuota) await this.#quotas.takeBack(client);
    }
  }

  /** Ends faults, and has the brokers run again. From here on the run changes nothing else. */
  async heal(): Promise<void> {
    this.#isOver = true;
    await this.control.clearFaults();
    for (const id of this.frozen) await this.#cluster.resume(id);
    await Promise.allSettled(this.#underWay);
    // A full disk ends a broker, too.
    const isOurs = ({ id, process }: Broker) => this.#struck.has(id) || process === 'crashed';
    const down = this.#view().brokers.filter(
      (broker) => isOurs(broker) && isDown(broker.process) && !this.#idle.has(broker.id),
    );
    // Together: one alone would wait for a majority of the voters.
    await Promise.all(down.map(({ id }) => this.#cluster.start(id)));
  }

  #over(control: ClusterControl): ClusterControl {
    const struck = (brokerId: number): number => {
      this.#requireGoingOn();
      this.#struck.add(brokerId);
      return brokerId;
    };
    const mended = (brokerId: number): number => {
      this.#requireGoingOn();
      this.#struck.delete(brokerId);
      return brokerId;
    };
    const listFaults = () => control.listFaults().filter(({ fault }) => this.#faults.has(fault));
    return {
      start: (id) => control.start(mended(id)),
      resume: (id) => control.resume(mended(id)),
      stop: (id) => this.#noted(control.stop(struck(id))),
      kill: (id) => this.#noted(control.kill(struck(id))),
      pause: (id) => control.pause(struck(id)),
      powerLoss: (id, how) => this.#noted(control.powerLoss(struck(id), how)),
      addFault: (fault) => {
        this.#requireGoingOn();
        this.#faults.add(fault);
        return control.addFault(fault);
      },
      clearFault: (id) => control.clearFault(id),
      clearFaults: async () => {
        const own = listFaults();
        await Promise.all(own.map(({ id }) => control.clearFault(id)));
        return own.length;
      },
      dropMessage: (id) => control.dropMessage(id),
      listFaults,
    };
  }

  #noted(change: Promise<void>): Promise<void> {
    this.#underWay.push(change);
    return change;
  }

  /** Nobody would take back what a step does that was given up half-way. */
  #requireGoingOn(): void {
    if (this.#isOver) throw new ClusterError('RUN_OVER', 'the run is over, and changes nothing any more');
  }
}

/** The cluster of a run, with what the run changes in it. */
export type RunWorld = DrillWorld & { readonly own: OwnChanges };

function isDown(process: Broker['process']): boolean {
  return process === 'stopped' || process === 'killed' || process === 'crashed';
}
