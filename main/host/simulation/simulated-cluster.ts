// Runs a whole local cluster in a simulated world: the supervisor, the brokers, the view with its producer account, and
// the results of failures. The same seed and the same calls always give the same run.
//
// Virtual time passes only while the caller runs the world, so pass each promise to `settle`:
//
//     const cluster = new SimulatedCluster({ seed: 1 });
//     await cluster.settle(cluster.start());
//     await cluster.settle(cluster.supervisor.kill(1));
//     await cluster.world.runFor(10_000);

import { ClusterError } from '../../cluster/cluster-error.ts';
import { CheckpointStore } from '../../cluster/supervisor/checkpoint-store.ts';
import { LockedDirectory } from '../../cluster/supervisor/locked-directory.ts';
import { prepareCluster } from '../../cluster/supervisor/launch.ts';
import type { LaunchOptions } from '../../cluster/supervisor/launch-options.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { createStartupTopics, type StartupTopicOptions } from '../../cluster/topics/first-topics.ts';
import { PushDispatcher } from '../../contract/pushes.ts';
import type { ClusterDelta, ClusterView } from '../../contract/views.ts';
import { simulationEngine } from '../../core/settings/broker-engine.ts';
import { highwaterVersion } from '../../core/version.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { SimulatedWorld, type NodeFailure } from '../../runtime/simulated/simulated-world.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import { ClusterViewPublisher } from '../local-cluster/cluster-view-publisher.ts';
import { retireIdentities } from '../checkpoints/retire-identities.ts';
import { runAllSteps } from '../local-cluster/run-all-steps.ts';
import { waitForStartedView } from '../local-cluster/wait-for-started-view.ts';
import { SimulatedSocketOwners } from '../../runtime/simulated/simulated-socket-owners.ts';
import type { Program } from '../../runtime/socket-owners.ts';
import { SimulatedProcesses } from './simulated-processes.ts';

export type SimulatedClusterOptions = Pick<
  LaunchOptions,
  | 'brokers'
  | 'controllers'
  | 'observerIds'
  | 'votingBrokerIds'
  | 'racks'
  | 'profile'
  | 'configs'
  | 'logDirs'
  | 'quickRejoin'
  | 'port'
  | 'onBrokerEnd'
> & {
  readonly seed: number;
  /** Topics to create before `start` resolves. */
  readonly firstTopics?: StartupTopicOptions;
};

/** The parts of a cluster that each launch creates again. */
type Launch = {
  readonly runtime: Runtime;
  readonly supervisor: Supervisor;
  readonly directory: LockedDirectory;
  readonly publisher: ClusterViewPublisher;
};

const dataDir = '/simulation';
/** Higher than any broker id, so that the two kinds of id cannot be confused. */
const firstPid = 10_000;
const settleMsMax = 3_600_000;

export class SimulatedCluster {
  readonly world: SimulatedWorld;
  readonly #options: SimulatedClusterOptions;
  readonly #pushes = new PushDispatcher();
  #nextPid = firstPid;
  #processes: SimulatedProcesses | null = null;
  #socketOwners: SimulatedSocketOwners | null = null;
  #launch: Launch | null = null;

  constructor(options: SimulatedClusterOptions) {
    this.#options = options;
    const onFailure = ({ nodeId, error }: NodeFailure): void => {
      // Only a broker may end with an error. In the supervisor or a client, the error is a bug that must end the run.
      if (this.#processes?.reportFailure(nodeId, error) !== true) throw error;
    };
    this.world = new SimulatedWorld({ seed: options.seed, sharesDisk: true, onFailure });
    // Fault injection distinguishes brokers from clients by a connection's first chunk, which a real loopback delivers whole.
    this.world.network.splitsWrites = false;
  }

  /** The supervisor of the current or last launch. It starts, stops and kills brokers, and injects faults. */
  get supervisor(): Supervisor {
    return this.#requireLaunch().supervisor;
  }

  get publisher(): ClusterViewPublisher {
    return this.#requireLaunch().publisher;
  }

  get socketOwners(): SimulatedSocketOwners {
    return (this.#socketOwners ??= new SimulatedSocketOwners(this.world));
  }

  /** The data directory. Read its files through the disk of `createClientRuntime`. */
  get directory(): LockedDirectory {
    return this.#requireLaunch().directory;
  }

  get bootstrap(): readonly NodeEndpoint[] {
    const { host, brokers } = this.supervisor.topology;
    return brokers.map(({ port }) => ({ host, port }));
  }

  /** Returns the view that the page would show, including the results of failures. */
  view(): ClusterView {
    return this.publisher.view();
  }

  /** Subscribes to the deltas of this and all later launches. Returns a function that unsubscribes. */
  onDelta(receive: (delta: ClusterDelta) => void): () => void {
    return this.#pushes.subscribe('cluster.delta', receive);
  }

  /** Creates a process for clients, which outlives the cluster's launches. `world.kill(pid)` ends it. Without a `program`, it is hidden. */
  createClientRuntime(program?: Program | null): Runtime & { readonly pid: number } {
    const pid = this.#nextPid++;
    if (program !== undefined) this.socketOwners.programs.set(pid, program);
    return { ...this.world.runtimeFor(pid), pid };
  }

  /** Runs the world until `promise` settles. Throws if that takes longer than `timeoutMs` of virtual time. */
  async settle<Result>(promise: Promise<Result>, timeoutMs = settleMsMax): Promise<Result> {
    // The world reports a rejection below. Until then it must not count as unhandled.
    promise.catch(() => undefined);
    return this.world.settle(promise, timeoutMs);
  }

  /** Launches the cluster, with its earlier data and ports if it has run before. Throws ClusterError. */
  async start(): Promise<void> {
    if (this.#processes !== null) throw new ClusterError('CLUSTER_BUSY', 'the simulated cluster is already running');
    const processes = new SimulatedProcesses(this.world, () => this.#nextPid++, this.socketOwners);
    this.#processes = processes;
    try {
      await this.#startBrokers(await this.#prepare(processes));
    } catch (error) {
      this.kill();
      throw error;
    }
  }

  /** Shuts the brokers down cleanly and ends the supervisor, as quitting the app does. */
  stop({ isRestart = false } = {}): Promise<void> {
    const { supervisor, publisher, directory } = this.#requireLaunch();
    return runAllSteps([
      () => supervisor.stopAll({ isRestart }),
      () => publisher.close(),
      () => directory.release(),
      () => this.kill(),
    ]);
  }

  /** Ends the supervisor and its brokers at once, as a crash of the app does. */
  kill(): void {
    this.#processes?.end();
    this.#processes = null;
  }

  /** Stops the cluster, saves a checkpoint and launches the cluster again. */
  saveCheckpoint(name: string): Promise<void> {
    const { topology } = this.supervisor;
    return this.#whileStopped((store) => store.save(name, topology, () => undefined));
  }

  /** Stops the cluster, restores a checkpoint and launches the cluster again. Null undoes the last restore. */
  restoreCheckpoint(name: string | null): Promise<void> {
    const { topology } = this.supervisor;
    return this.#whileStopped((store, runtime) =>
      store.restore(
        name,
        topology,
        () => undefined,
        (directories) => retireIdentities(runtime, topology.clusterId, directories),
      ),
    );
  }

  async #whileStopped(change: (store: CheckpointStore, runtime: Runtime) => Promise<unknown>): Promise<void> {
    await this.stop({ isRestart: true });
    const runtime = this.createClientRuntime();
    const directory = LockedDirectory.lock(runtime.disk, dataDir);
    await runAllSteps([
      () => change(new CheckpointStore(runtime, directory), runtime),
      () => directory.release(),
      () => this.start(),
    ]);
  }

  async #prepare(processes: SimulatedProcesses): Promise<Launch> {
    const runtime = this.world.runtimeFor(processes.pid);
    let publisher: ClusterViewPublisher | null = null;
    const { supervisor, directory } = await prepareCluster(runtime, processes, {
      ...this.#options,
      dataDir,
      socketDirectory: `${dataDir}/sockets`,
      brokerScript: 'simulated broker',
      onChange: () => publisher?.scheduleDelta(),
    });
    supervisor.view.setFacts({ engine: { name: simulationEngine, version: highwaterVersion } });
    publisher = new ClusterViewPublisher(runtime.clock, supervisor, this.#pushes, directory);
    this.#launch = { runtime, supervisor, directory, publisher };
    return this.#launch;
  }

  async #startBrokers({ runtime, supervisor, directory }: Launch): Promise<void> {
    await supervisor.startAll();
    await supervisor.restorePreferredLeaders();
    directory.removeDocument('restored.json');
    directory.endStart();
    await createStartupTopics(runtime, this.bootstrap, this.#options.firstTopics ?? {});
    await waitForStartedView(runtime.clock, () => this.view(), this.#options);
  }

  #requireLaunch(): Launch {
    if (this.#launch !== null) return this.#launch;
    throw new ClusterError('CLUSTER_STOPPED', 'the simulated cluster has not been started', 'start it first');
  }
}
