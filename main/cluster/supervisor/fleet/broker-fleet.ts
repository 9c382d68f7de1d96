// Adds and removes brokers of a running cluster. A leaving broker's replicas are moved away first, and by default a new
// broker receives a share of the replicas. Only standard Kafka mechanisms are used: reassignments, cordoned log
// directories and UnregisterBroker.

import { errorMessage } from '../../../core/error-message.ts';
import type { ClusterEndpointOutputs } from '../../../contract/endpoints/cluster.ts';
import type { EndpointHandlers } from '../../../contract/host.ts';
import type { ClusterResizeProgress } from '../../../contract/views.ts';
import type { BrokerWithRack, PartitionPlacement } from '../../../core/partitions/replica-spread.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { describeClusterApi } from '../../../wire/protocol/messages/describe-cluster.ts';
import { unregisterBrokerApi } from '../../../wire/protocol/messages/unregister-broker.ts';
import type { Runtime } from '../../../runtime/runtime.ts';
import { ClusterClient } from '../../client/cluster-client.ts';
import { pollUntil } from '../../client/poll-until.ts';
import { ClusterError, requireOk } from '../../cluster-error.ts';
import { estimateCopyBytes, requireFreeSpace } from '../../operations/free-space.ts';
import { onAbort } from '../../operations/job-runner.ts';
import { operationKinds, UnfinishedOperationError, type Operation } from '../../operations/operation-kinds.ts';
import type { OperationRunner } from '../../operations/operation-runner.ts';
import type { LockedDirectory } from '../locked-directory.ts';
import { partitionName } from '../../../core/ids.ts';
import { describeQuorum } from '../../quorum/quorum-admin.ts';
import type { Supervisor } from '../supervisor.ts';
import { BrokerCordonManager } from './leaving-cordon.ts';
import {
  brokerNotEmptyError,
  BrokerReplicaMover,
  brokerDrainAttemptsMax,
  type ReplicaMoveCallbacks,
} from './broker-replica-mover.ts';
import { nameAddedRack, raiseReplication } from './grow-cluster.ts';
import {
  replicateCluster,
  requireConfirmedPlan,
  requireRunningNodes,
  type ReplicationContext,
} from './replicate-cluster.ts';
import { readReplicationPlan, resilientCount } from './replication-plan.ts';

export type BrokerScalingEndpoint = Extract<
  keyof ClusterEndpointOutputs,
  `broker.${'add' | 'remove' | 'replicationPlan' | 'replicate' | 'grow' | 'cancelMoves'}`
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
  readonly directory: LockedDirectory;
  readonly jobs: OperationRunner;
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
  /** The move that `broker.cancelMoves` cancels. */
  #move: Move | null = null;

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
    this.#cordon = new BrokerCordonManager(this.#client, runtime.clock, {
      read: () => options.directory.readCordons(),
      write: (record) => options.directory.writeCordons(record),
    });
    this.#replicaMover = new BrokerReplicaMover(this.#client, runtime.clock);
  }

  /** Must be called after the cluster's jobs have been stopped, because their cleanup sends requests. */
  close(): void {
    this.#client.close();
  }

  handlers(): Pick<EndpointHandlers, BrokerScalingEndpoint> {
    return {
      // By default, respond before the replicas have moved, because moving may take minutes. Progress and errors appear
      // in the cluster view.
      'broker.add': async ({ rack = null, takesShare = true, waitsForMoves = false }) => {
        const brokerId = await new Promise<number>((respond, reject) => {
          const operation = { kind: 'addBroker', argument: this.#supervisor.topology.brokers.length } as const;
          this.#operate(operation, async (signal) => {
            const id = await this.#addBroker(rack, signal);
            if (takesShare && !waitsForMoves) respond(id);
            if (takesShare) await this.#rebalanceOnto(id, signal);
            return id;
          }).then(respond, reject);
        });
        if (!waitsForMoves) return { brokerId };
        return { brokerId, replicaCount: await this.#replicaMover.countReplicas(brokerId) };
      },
      'broker.remove': async ({ brokerId, waitsForMoves = false }) => {
        this.#options.jobs.requireFree('removeBroker');
        this.#supervisor.requireRemovable(brokerId);
        await this.#requireNonVoter(brokerId);
        const removed = this.#operate({ kind: 'removeBroker', argument: brokerId }, (signal) =>
          this.#remove(brokerId, signal),
        );
        if (waitsForMoves) await removed;
        else removed.catch(() => undefined);
        return null;
      },
      'broker.replicationPlan': () => readReplicationPlan(this.#client, this.#supervisor.topology),
      'broker.replicate': async ({ topicIds, waitsForMoves = false }) => {
        const plan = await requireConfirmedPlan(this.#client, this.#supervisor, topicIds);
        if (plan === null) return null;
        const replicated = this.#operate({ kind: 'replicate' }, (signal) =>
          this.#replicate(signal, (context) => replicateCluster(plan, context)),
        );
        if (waitsForMoves) await replicated;
        else replicated.catch(() => undefined);
        return null;
      },
      'broker.grow': async () => {
        requireRunningNodes(this.#supervisor);
        while (this.#supervisor.topology.brokers.length < resilientCount) {
          const { brokers } = this.#supervisor.topology;
          const rack = nameAddedRack(brokers.map((each) => each.rack));
          await this.#operate({ kind: 'addBroker', argument: brokers.length }, (signal) =>
            this.#addBroker(rack, signal),
          );
        }
        await this.#operate({ kind: 'replicate' }, (signal) => this.#replicate(signal, raiseReplication));
        await this.#supervisor.restorePreferredLeaders();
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
  async #addBroker(rack: string | null, signal: AbortSignal): Promise<number> {
    const countBefore = this.#supervisor.topology.brokers.length;
    const stopped = new Promise<void>((resolve) => onAbort(signal, resolve));
    try {
      const { brokerId, serving } = await this.#supervisor.addBroker(rack);
      const ready = serving.then(() => this.#cordon.clearInherited(brokerId));
      ready.catch(() => undefined);
      this.#options.onProcessChange();
      await Promise.race([ready, stopped]);
      if (signal.aborted) throw new ClusterError('CLUSTER_STOPPED', 'the cluster was stopped');
      return brokerId;
    } catch (error) {
      const added = this.#supervisor.topology.brokers[countBefore];
      // Report the original error rather than a cleanup failure.
      if (added !== undefined && !signal.aborted) await this.#drop(added.id).catch(() => undefined);
      throw error;
    }
  }

  #replicate(signal: AbortSignal, work: (context: ReplicationContext) => Promise<void>): Promise<void> {
    const { runtime, supervisor, onProcessChange } = this.#options;
    return this.#runWithProgress(
      signal,
      { brokerId: -1, isLeaving: false, replicationStage: 'replicas', isCancelled: false },
      (move) =>
        work({
          client: this.#client,
          clock: runtime.clock,
          supervisor,
          mover: this.#replicaMover,
          ...this.#replicaMoveCallbacks(move),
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

  async #rebalanceOnto(brokerId: number, signal: AbortSignal): Promise<void> {
    await this.#runWithProgress(signal, { brokerId, isLeaving: false, isCancelled: false }, async (move) => {
      const [joining, others] = this.#splitBrokers(brokerId);
      await this.#replicaMover.rebalanceOnto(joining, others, this.#replicaMoveCallbacks(move));
    });
  }

  /**
   * Moves all replicas off a broker, and then deletes the broker with its files. If the broker cannot be emptied,
   * throws ClusterError and leaves the broker in the cluster.
   */
  async #remove(brokerId: number, signal: AbortSignal): Promise<void> {
    await this.#runWithProgress(signal, { brokerId, isLeaving: true, isCancelled: false }, async (move) => {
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
    return {
      isCancelled: () => move.isCancelled,
      onProgress: (progress) => this.#reportProgress(move, progress),
      requireSpace: (moves) => this.#requireSpace(moves),
      isAlive: (brokerId) => this.#supervisor.isAlive(brokerId),
    };
  }

  /** All brokers share one disk, and a replica is deleted only after its copy is complete. */
  #requireSpace(moves: readonly PartitionPlacement[]): void {
    const { runtime, directory } = this.#options;
    const logDirs = this.#supervisor.topology.brokers.map(({ id }) => ({ id, paths: directory.existingLogDirs(id) }));
    let bytes = 0;
    for (const { topic, partition, replicas } of moves) {
      const measure = (paths: readonly string[]) =>
        estimateCopyBytes(
          runtime.disk,
          paths.map((path) => `${path}/${partitionName(topic, partition)}`),
        );
      const sizes = new Map(logDirs.map(({ id, paths }) => [id, measure(paths)]));
      for (const id of replicas) bytes += Math.max(...sizes.values()) - (sizes.get(id) ?? 0);
    }
    requireFreeSpace(runtime.disk, directory.path, bytes);
  }

  #splitBrokers(brokerId: number): readonly [BrokerWithRack, readonly BrokerWithRack[]] {
    const brokers = this.#supervisor.topology.brokers.map(({ id, rack }) => ({ id, rack }));
    const one = brokers.find(({ id }) => id === brokerId) ?? { id: brokerId, rack: null };
    return [one, brokers.filter((each) => each !== one)];
  }

  /** Runs an operation. If the cluster stops meanwhile, the next start reports how far it got. */
  #operate<Result>(operation: Operation, work: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
    return this.#options.jobs.operate(operation, (signal) =>
      work(signal).catch((error: unknown) => {
        if (!signal.aborted) throw error;
        const message = `${operationKinds[operation.kind].subject} was interrupted, because the cluster was stopped`;
        throw new UnfinishedOperationError('CLUSTER_STOPPED', message, 'the next start reports its outcome', error);
      }),
    );
  }

  async #runWithProgress(signal: AbortSignal, move: Move, action: (move: Move) => Promise<void>): Promise<void> {
    this.#move = move;
    onAbort(signal, () => (move.isCancelled = true));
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
