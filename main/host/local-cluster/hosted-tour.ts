// Runs the tour for new users on a local cluster: its kill, its producer and its cuts. Nothing of it is saved, so a crash
// of the app ends it too.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { brokerEndpoints } from '../../cluster/supervisor/topology.ts';
import { judgeCluster, tallyPartitions } from '../../contract/cluster-status.ts';
import type { TourEndpointOutputs } from '../../contract/endpoints/tour.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { PushDispatcher } from '../../contract/pushes.ts';
import { suitsTour, tourClientId, tourPartition, type TourStepName, type TourView } from '../../contract/tour.ts';
import type { ClusterView } from '../../contract/views.ts';
import { errorMessage } from '../../core/error-message.ts';
import { isInternalOrSchemasTopic } from '../../core/partitions/internal-topics.ts';
import { menuFaults } from '../../core/faults/menu-faults.ts';
import { TourProducer } from '../../drills/clients/tour-producer.ts';
import type { Runtime, Timer } from '../../runtime/runtime.ts';

type HostedTourOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'network'>;
  readonly supervisor: Supervisor;
  readonly pushes: PushDispatcher;
  readonly view: () => ClusterView;
  readonly startBroker: (brokerId: number) => Promise<void>;
};

/** The tour outlives its last page by this time, so that it continues after a reload. */
const reloadGraceMs = 10_000;

export class HostedTour {
  readonly #options: HostedTourOptions;
  #tour: TourView | null = null;
  #producer: TourProducer | null = null;
  /** The process that the tour killed. A broker with another process has been started since, and is left alone. */
  #killed: { readonly id: number; readonly pid: number } | undefined;
  #faultId: string | undefined;
  #endTimer: Timer | undefined;
  /** Changes run one at a time, so that the end of the tour sees every fault that was requested before it. */
  #lastChange: Promise<unknown> = Promise.resolve();

  constructor(options: HostedTourOptions) {
    this.#options = options;
  }

  handlers(): Pick<EndpointHandlers, keyof TourEndpointOutputs> {
    return {
      'tour.begin': ({ brokerId }) => this.#change(() => this.#begin(brokerId)),
      'tour.startProducer': ({ step }) => this.#change(() => this.#startProducer(step)),
      'tour.cutOff': () => this.#change(() => this.#cutOff()),
      'tour.end': () => this.#end(),
    };
  }

  /** Call this when a subscription to `tour.changed` begins or ends. */
  onAudienceChanged(): void {
    const { pushes, runtime } = this.#options;
    this.#endTimer?.cancel();
    if (pushes.hasReceivers('tour.changed')) return this.#publish(this.#tour);
    const end = (): void =>
      void this.#end().catch((error: unknown) =>
        console.error(`highwater: the tour’s fault remains: ${errorMessage(error)}`),
      );
    // Without a published tour, only a first step that is still in flight remains to be undone.
    if (this.#tour === null) end();
    else this.#endTimer = runtime.clock.at(runtime.clock.monotonicMs() + reloadGraceMs, end);
  }

  /** Ends the tour because the cluster stops, which also ends its faults. */
  close(): void {
    this.#endTimer?.cancel();
    [this.#killed, this.#faultId] = [undefined, undefined];
    this.#stopProducer();
    this.#publish(null);
  }

  #change(change: () => Promise<void>): Promise<null> {
    const done = this.#lastChange.then(change).then(() => null);
    this.#lastChange = done.catch(() => undefined);
    return done;
  }

  async #begin(brokerId: number): Promise<void> {
    const { supervisor, pushes } = this.#options;
    if (this.#tour !== null) throw new ClusterError('TOUR_REFUSED', 'the tour has already begun');
    if (!pushes.hasReceivers('tour.changed')) throw new ClusterError('TOUR_REFUSED', 'no page follows the tour');
    const { topics } = this.#requireReadyCluster();
    const topic = topics.find((each) => !isInternalOrSchemasTopic(each.topic))?.topic ?? '';
    this.#killed = supervisor.brokers().find(({ id }) => id === brokerId);
    if (this.#killed === undefined) throw new ClusterError('UNKNOWN_BROKER', `there is no broker ${brokerId}`);
    this.#publishFailure({ step: 'failover', topic, failures: {} }, brokerId);
    await supervisor.kill(brokerId);
  }

  async #startProducer(step: Exclude<TourStepName, 'failover'>): Promise<void> {
    const { runtime, supervisor } = this.#options;
    const tour = this.#requireTour();
    this.#requireReadyCluster();
    this.#stopProducer();
    supervisor.view.ownership.add('tour', 'client', tourClientId);
    const bootstrap = brokerEndpoints(supervisor.topology);
    const producer = new TourProducer({ runtime, bootstrap, topic: tour.topic, acks: step === 'loss' ? 1 : 'all' });
    this.#producer = producer;
    await producer.start().catch((error: unknown) => {
      this.#stopProducer();
      throw error;
    });
    if (this.#producer === producer) this.#publish({ ...tour, step });
  }

  async #cutOff(): Promise<void> {
    const tour = this.#requireTour();
    const { partitions } = this.#requireReadyCluster();
    const led = partitions.find(({ topic, partition }) => topic === tour.topic && partition === tourPartition);
    if (this.#producer === null || led === undefined)
      throw new ClusterError('TOUR_REFUSED', 'the tour’s producer is not running');
    this.#publishFailure(tour, led.leader);
    this.#faultId = (await this.#options.supervisor.addFault(menuFaults['cut-off'](led.leader))).id;
  }

  #end(): Promise<null> {
    const { supervisor, startBroker } = this.#options;
    // Stop the producer at once, because a change may be waiting for its first write.
    this.#stopProducer();
    return this.#change(async () => {
      const [killed, faultId] = [this.#killed, this.#faultId];
      this.close();
      if (faultId !== undefined && supervisor.listFaults().some(({ id }) => id === faultId))
        await supervisor.clearFault(faultId);
      const isStillKilled = supervisor.brokers().some(({ pid, state }) => pid === killed?.pid && state === 'killed');
      if (killed !== undefined && isStillKilled) await startBroker(killed.id);
    });
  }

  #requireTour(): TourView {
    if (this.#tour === null) throw new ClusterError('TOUR_REFUSED', 'the tour has ended');
    return this.#tour;
  }

  #requireReadyCluster(): ClusterView {
    const view = this.#options.view();
    if (!suitsTour({ ...view, facts: view }))
      throw new ClusterError('TOUR_REFUSED', 'the tour needs a cluster of three brokers with nothing but the demo');
    const { status, reasons } = judgeCluster({
      facts: view,
      brokers: view.brokers,
      partitions: tallyPartitions(view.partitions),
    });
    if (status !== 'ready' || reasons.length > 0 || this.#options.supervisor.listFaults().length > 0)
      throw new ClusterError(
        'TOUR_REFUSED',
        'the cluster is not healthy',
        'end its faults, and wait until it is ready',
      );
    return view;
  }

  #stopProducer(): void {
    this.#producer?.stop();
    this.#producer = null;
  }

  #publishFailure(tour: TourView, brokerId: number): void {
    // Episodes round their times, so a fraction could place the failure before this moment.
    const atMs = Math.floor(this.#options.runtime.clock.monotonicMs());
    this.#publish({ ...tour, failures: { ...tour.failures, [tour.step]: { brokerId, atMs } } });
  }

  #publish(tour: TourView | null): void {
    this.#tour = tour;
    this.#options.pushes.push('tour.changed', tour);
  }
}
