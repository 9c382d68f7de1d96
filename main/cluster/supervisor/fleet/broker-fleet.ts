// Adds and removes brokers of a running cluster. A leaving broker's replicas are moved away first, and by default a new
// broker receives a share of the replicas. Only standard Kafka mechanisms are used: reassignments, cordoned log
// directories and UnregisterBroker.

import { errorMessage } from '../../../core/error-message.ts';
import type { ClusterEndpointOutputs, ReplicationPlan } from '../../../contract/endpoints/cluster.ts';
import type { EndpointHandlers } from '../../../contract/host.ts';
import type { ClusterResizeProgress } from '../../../contract/views.ts';
import type { BrokerWithRack } from '../../../core/replica-spread.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { describeClusterApi } from '../../../wire/protocol/messages/describe-cluster.ts';
import { unregisterBrokerApi } from '../../../wire/protocol/messages/unregister-broker.ts';
import type { Runtime } from '../../../runtime/runtime.ts';
import { ClusterClient } from '../../client/cluster-client.ts';
import { pollUntil } from '../../client/poll-until.ts';
import { ClusterError, requireOk } from '../../cluster-error.ts';
import { describeQuorum } from '../../quorum/quorum-admin.ts';
import type { Supervisor } from '../supervisor.ts';
import { BrokerCordonManager, type SavedCordonSettingsStore } from './leaving-cordon.ts';
import {
  brokerNotEmptyError,
  BrokerReplicaMover,
  brokerDrainAttemptsMax,
  type ReplicaMoveCallbacks,
} from './broker-replica-mover.ts';
import { replicateCluster, requireConfirmedPlan } from './replicate-cluster.ts';
import { readReplicationPlan } from './replication-plan.ts';

export type BrokerScalingEndpoint = Extract<
  keyof ClusterEndpointOutputs,
  `broker.${'add' | 'remove' | 'replicationPlan' | 'replicate' | 'cancelMoves'}`
>;

const timeoutMs = 10_000;
/**
 * How long to wait for a stopped broker to be fenced. A killed broker is fenced when its session expires, which takes 9
 * s with Kafka's defaults.
 */
const fencingTimeoutMs = 20_000;

/** A move of replicas onto a joining broker or off a leaving broker. Only one broker is added or removed at a time. */
type Move = Pick<ClusterResizeProgress, 'brokerId' | 'isLeaving' | 'replicationStage'> & { isCancelled: boolean };

export type BrokerFleetOptions = {
  readonly runtime: Runtime;
  readonly supervisor: Supervisor;
  readonly cordons: SavedCordonSettingsStore;
  /** Called when a broker process was started or removed. */
  readonly onProcessChange: () => void;
  readonly onChange: (change: ClusterResizeProgress | null) => void;
};

export class BrokerFleet {
  readonly #options: BrokerFleetOptions;
  readonly #supervisor: Supervisor;
  readonly #client: ClusterClient;
  readonly #cordon: BrokerCordonManager;
  readonly #replicaMover: BrokerReplicaMover;
  #move: Move | null = null;
  /** Resolves when the latest replica move has finished, successfully or not. */
  #lastMoveSettled: Promise<void> = Promise.resolve();
  #isJoining = false;

  constructor(options: BrokerFleetOptions) {
    this.#options = options;
    const { runtime, supervisor } = options;
    const { host, brokers } = supervisor.topology;
    this.#supervisor = supervisor;
    this.#client = new ClusterClient({
      runtime,
      bootstrap: brokers.map(({ port }) => ({ host, port })),
      clientId: 'highwater-ui-fleet',
    });
    this.#cordon = new BrokerCordonManager(this.#client, runtime.clock, options.cordons);
    this.#replicaMover = new BrokerReplicaMover(this.#client, runtime.clock);
  }

  /**
   * Cancels the replica moves in progress and waits for their cleanup. If a broker was being removed, the cleanup
   * restores its `cordoned.log.dirs`.
   */
  async close(): Promise<void> {
    this.cancel();
    await this.#lastMoveSettled;
    this.#client.close();
  }

  handlers(): Pick<EndpointHandlers, BrokerScalingEndpoint> {
    return {
      // By default, respond before the replicas have moved, because moving may take minutes. Progress and errors appear
      // in the cluster view.
      'broker.add': async ({ rack = null, takesShare = true, waitsForMoves = false }) => {
        const brokerId = await this.#addBroker(rack);
        if (takesShare && waitsForMoves) await this.#rebalanceOnto(brokerId);
        else if (takesShare) this.#rebalanceOnto(brokerId).catch(() => undefined);
        if (!waitsForMoves) return { brokerId };
        return { brokerId, replicaCount: await this.#replicaMover.countReplicas(brokerId) };
      },
      'broker.remove': async ({ brokerId, waitsForMoves = false }) => {
        if (waitsForMoves) return this.#remove(brokerId).then(() => null);
        this.#requireRemovable(brokerId);
        await this.#requireNonVoter(brokerId);
        this.#remove(brokerId).catch(() => undefined);
        return null;
      },
      'broker.replicationPlan': () => readReplicationPlan(this.#client, this.#supervisor.topology),
      'broker.replicate': async ({ topicIds, waitsForMoves = false }) => {
        const plan = await requireConfirmedPlan(this.#client, this.#supervisor, topicIds);
        if (plan === null) return null;
        this.#requireIdle();
        if (waitsForMoves) await this.#replicate(plan);
        else this.#replicate(plan).catch(() => undefined);
        return null;
      },
      'broker.cancelMoves': () => {
        if (this.#move === null) this.#options.onChange(null);
        this.cancel();
        return null;
      },
    };
  }

  /** Starts a new broker, and removes it again if it fails to start. */
  async #addBroker(rack: string | null): Promise<number> {
    this.#requireIdle();
    this.#isJoining = true;
    try {
      const { brokerId, serving } = await this.#supervisor.addBroker(rack);
      this.#options.onProcessChange();
      const ready = serving.then(() => this.#cordon.clearInherited(brokerId));
      await ready.catch(async (error: unknown) => {
        // Report the original error rather than a cleanup failure.
        await this.#drop(brokerId).catch(() => undefined);
        throw error;
      });
      return brokerId;
    } finally {
      this.#isJoining = false;
    }
  }

  #replicate(plan: ReplicationPlan): Promise<void> {
    const { runtime, supervisor, onProcessChange } = this.#options;
    return this.#runExclusively(
      { brokerId: -1, isLeaving: false, replicationStage: 'replicas', isCancelled: false },
      (move) =>
        replicateCluster(plan, {
          client: this.#client,
          clock: runtime.clock,
          supervisor,
          mover: this.#replicaMover,
          isCancelled: () => move.isCancelled,
          onProgress: (progress) => this.#reportProgress(move, { done: 0, of: 0, ...progress }),
          onProcessChange,
        }),
    );
  }

  async #drop(brokerId: number): Promise<void> {
    await this.#supervisor.dropBroker(brokerId);
    this.#options.onProcessChange();
    await this.#unregister(brokerId);
  }

  async #unregister(brokerId: number): Promise<void> {
    const response = await this.#client.sendToAny(unregisterBrokerApi, { brokerId }, timeoutMs);
    if (response.errorCode !== ErrorCode.BROKER_ID_NOT_REGISTERED) requireOk(response.errorCode, response.errorMessage);
  }

  async #rebalanceOnto(brokerId: number): Promise<void> {
    await this.#runExclusively({ brokerId, isLeaving: false, isCancelled: false }, async (move) => {
      const [joining, others] = this.#splitBrokers(brokerId);
      await this.#replicaMover.rebalanceOnto(joining, others, this.#replicaMoveCallbacks(move));
    });
  }

  /**
   * Moves all replicas off a broker, and then deletes the broker with its files. If the broker cannot be emptied,
   * throws ClusterError and leaves the broker in the cluster.
   */
  async #remove(brokerId: number): Promise<void> {
    this.#requireRemovable(brokerId);
    await this.#runExclusively({ brokerId, isLeaving: true, isCancelled: false }, async (move) => {
      await this.#requireNonVoter(brokerId);
      try {
        // Cordon the broker so that new topics are not placed on it.
        if (this.#isRunning(brokerId)) await this.#cordon.cordon(brokerId);
        await this.#decommission(brokerId, move);
      } catch (error) {
        // Ignore a failure to lift the cordon, so that the original error is reported. A broker that is down has its
        // cordon lifted after it restarts.
        await this.uncordonBrokers(null).catch(() => undefined);
        throw error;
      }
      await this.#supervisor.dropBroker(brokerId);
      this.#options.onProcessChange();
      this.#cordon.discardSavedSetting(brokerId);
      // A client may have assigned new replicas to this broker explicitly before the broker was unregistered. Wait
      // until the unregistration is visible, then reassign those replicas. They hold no data, because the broker was
      // already stopped.
      await this.#waitUntilUnlisted(brokerId, { includeFencedBrokers: true });
      await this.#drain(brokerId, move);
    });
  }

  async #decommission(brokerId: number, move: Move): Promise<void> {
    for (let round = 0; round < brokerDrainAttemptsMax; round++) {
      await this.#drain(brokerId, move);
      if (await this.#stopAndUnregister(brokerId)) return;
    }
    throw brokerNotEmptyError(brokerId);
  }

  /**
   * Stops the broker, unregisters it and returns true. The broker stays cordoned while it is down.
   *
   * Returns false if the broker was assigned a new replica after it was drained. The broker then stays registered, and
   * is restarted if it was running. The caller must move the new replica away, because it may hold records.
   */
  async #stopAndUnregister(brokerId: number): Promise<boolean> {
    const wasAlive = this.#supervisor.isAlive(brokerId);
    if (wasAlive) await this.#supervisor.stop(brokerId);
    let isUnregistered = false;
    try {
      await this.#waitUntilUnlisted(brokerId, { includeFencedBrokers: false });
      if ((await this.#replicaMover.countReplicas(brokerId)) > 0) return false;
      await this.#unregister(brokerId);
      isUnregistered = true;
      return true;
    } finally {
      if (!isUnregistered && wasAlive) {
        const serving = this.#supervisor.start(brokerId);
        this.#options.onProcessChange();
        await serving;
      }
    }
  }

  /**
   * Restores the original `cordoned.log.dirs` value after a broker's removal was cancelled or failed. Skips brokers
   * that are not running, and the broker of the `leaving` move, which defaults to the move in progress.
   */
  async uncordonBrokers(leaving = this.#move): Promise<void> {
    for (const brokerId of this.#cordon.brokerIds) {
      if (leaving?.brokerId !== brokerId && this.#isRunning(brokerId)) await this.#cordon.uncordon(brokerId);
    }
  }

  #isRunning(brokerId: number): boolean {
    return this.#supervisor.brokers().some(({ id, state }) => id === brokerId && state === 'running');
  }

  /**
   * Waits up to `fencingTimeoutMs` until DescribeCluster no longer lists the broker. The broker disappears from the
   * list when it is fenced or, if `includeFencedBrokers` is true, only when it is unregistered.
   *
   * Metadata records are applied in order. So once a node stops listing the broker, that node has also seen all earlier
   * replica assignments.
   */
  #waitUntilUnlisted(brokerId: number, which: { readonly includeFencedBrokers: boolean }): Promise<void> {
    const isUnlisted = async (): Promise<boolean> => {
      const { brokers } = await this.#client.sendToAny(describeClusterApi, { endpointType: 1, ...which });
      return !brokers.some((each) => each.brokerId === brokerId);
    };
    return pollUntil(this.#options.runtime.clock, isUnlisted, fencingTimeoutMs);
  }

  #requireRemovable(brokerId: number): void {
    this.#requireIdle();
    this.#supervisor.requireRemovable(brokerId);
  }

  /**
   * Refuses to remove a broker that is a quorum voter, because the quorum would be left with a member that never
   * returns. A broker that joined as an observer may since have been promoted to a voter (KIP-853).
   */
  async #requireNonVoter(brokerId: number): Promise<void> {
    const { replicas } = await describeQuorum(this.#client);
    if (!replicas.some(({ id, isVoter }) => id === brokerId && isVoter)) return;
    throw new ClusterError(
      'BROKER_VOTES',
      `broker ${brokerId} is a quorum voter and cannot be removed`,
      `remove it from the quorum first: highwater quorum remove-controller ${brokerId}`,
    );
  }

  /** Cancels the replica moves for a joining or leaving broker. Replicas that have already moved are not moved back. */
  cancel(): void {
    if (this.#move !== null) this.#move.isCancelled = true;
  }

  #drain(brokerId: number, move: Move): Promise<void> {
    const [, others] = this.#splitBrokers(brokerId);
    return this.#replicaMover.drain(brokerId, others, this.#replicaMoveCallbacks(move));
  }

  #replicaMoveCallbacks(move: Move): ReplicaMoveCallbacks {
    return { isCancelled: () => move.isCancelled, onProgress: (progress) => this.#reportProgress(move, progress) };
  }

  #splitBrokers(brokerId: number): readonly [BrokerWithRack, readonly BrokerWithRack[]] {
    const brokers = this.#supervisor.topology.brokers.map(({ id, rack }) => ({ id, rack }));
    const one = brokers.find(({ id }) => id === brokerId) ?? { id: brokerId, rack: null };
    return [one, brokers.filter((each) => each !== one)];
  }

  #requireIdle(): void {
    if (this.#isJoining)
      throw new ClusterError('BROKER_JOINING', 'a broker is being added', 'wait until it has joined');
    if (this.#move === null) return;
    const { brokerId, replicationStage } = this.#move;
    if (replicationStage !== undefined)
      throw new ClusterError('REPLICAS_MOVING', 'the cluster is being replicated', 'wait until that has finished');
    const advice = 'wait until the replicas have moved, or cancel the moves';
    throw new ClusterError('REPLICAS_MOVING', `replicas are still moving because of broker ${brokerId}`, advice);
  }

  async #runExclusively(move: Move, action: (move: Move) => Promise<void>): Promise<void> {
    this.#requireIdle();
    this.#move = move;
    const work = this.#runWithProgress(move, action);
    this.#lastMoveSettled = work.catch(() => undefined);
    return work;
  }

  async #runWithProgress(move: Move, action: (move: Move) => Promise<void>): Promise<void> {
    this.#reportProgress(move, { done: 0, of: 0 });
    try {
      await action(move);
      this.#options.onChange(null);
    } catch (error) {
      // A cancellation is not reported as a problem.
      if (move.isCancelled) this.#options.onChange(null);
      else this.#reportProgress(move, { done: 0, of: 0 }, error);
      throw error;
    } finally {
      this.#move = null;
    }
  }

  #reportProgress(
    { brokerId, isLeaving, replicationStage }: Move,
    progress: Pick<ClusterResizeProgress, 'done' | 'of'>,
    error?: unknown,
  ): void {
    const problem = error === undefined ? null : errorMessage(error);
    this.#options.onChange({
      brokerId,
      isLeaving,
      ...(replicationStage && { replicationStage }),
      ...progress,
      problem,
    });
  }
}
