// Runs the parts of a local cluster that live outside the broker processes, such as the supervisor, the demo workload
// and the endpoints that the UI calls. The CLI, the app and the embedded API all start this engine.

import { randomBytes } from 'node:crypto';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { listUpgradeEngines } from '../drills/drill-engine.ts';
import type { DrillRunRecord } from '../contract/drill-views.ts';
import type { ClusterApi } from '../contract/host.ts';
import { PushDispatcher } from '../contract/pushes.ts';
import type { ClusterView } from '../contract/views.ts';
import type { WorkspaceMetrics } from '../contract/workspace-views.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import { JobRunner } from '../cluster/job-runner.ts';
import type { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import { BrokerFleet } from '../cluster/supervisor/fleet/broker-fleet.ts';
import { makeTemporaryDirectory } from '../cluster/supervisor/ephemeral-marker.ts';
import { startControlServer } from '../cluster/supervisor/control-server.ts';
import { ensureScramUsers } from '../cluster/supervisor/scram-users.ts';
import { abandonLaunch, prepareCluster } from '../cluster/supervisor/launch.ts';
import type { ClusterReservations, LaunchOptions } from '../cluster/supervisor/launch.ts';
import type { Supervisor } from '../cluster/supervisor/supervisor.ts';
import { readConnectSettingsFile } from '../connect/connect-file.ts';
import { createConnectHandlers } from '../connect/connect-handlers.ts';
import type { ConnectHandlers } from '../connect/open-connect.ts';
import { createDelegatingSchemaHandlers } from '../registry/schema-handlers.ts';
import { moveActiveController } from '../drills/active-controller.ts';
import { DrillService } from '../drills/drill-service.ts';
import type { DrillEnvironment, ProgramSetup } from '../drills/drill-environment.ts';
import { buildVoterOptions } from '../drills/drill-quorum.ts';
import type { ClusterRequirements, TemporaryCluster, TemporaryClusterFactory } from '../drills/fresh-cluster.ts';
import { createFaultEndpointHandlers } from '../cluster/supervisor/fault-handlers.ts';
import { ProbeService } from '../probe/probe-service.ts';
import { ProofService } from '../preset-trials/proof-service.ts';
import { KeySkewLabService } from '../labs/key-skew-lab-service.ts';
import { nodeProgramLauncher } from '../runtime/node/node-programs.ts';
import { nodeProcesses } from '../runtime/node/node-processes.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { pause } from '../runtime/pause.ts';
import type { Listener, Runtime } from '../runtime/runtime.ts';
import { createStartupTopics, type StartupTopicOptions } from '../cluster/topics/first-topics.ts';
import type { ProjectStartOptions } from '../project/project-launch.ts';
import type { ProjectReport } from '../project/project-report.ts';
import type { ProjectFileApplier } from '../project/project-file-applier.ts';
import {
  OutageRehearsalService,
  type OutageRehearsalDependencies,
} from '../check/rehearse/outage-rehearsal-service.ts';
import type { Project } from '../project/project.ts';
import { joinProgressLines } from './progress-lines.ts';
import { waitForStartedView } from './wait-for-started-view.ts';
import { readProcessOptions } from './process-options.ts';
import { runAllSteps } from './run-all-steps.ts';
import { LocalClusterHandlers } from './local-cluster-handlers.ts';
import { ClusterViewPublisher } from './cluster-view-publisher.ts';
import type { NodeEndpoint } from '../wire/net/node-connections.ts';
import { localWatchHandlers } from '../check/watch/watch-service.ts';
import type { ClusterRestarter, LocalOrExternalCluster } from './workspaces/hosted-cluster.ts';
import { CheckpointService, listConnectedClients } from './checkpoint-service.ts';
import { HostedDemo } from './hosted-demo.ts';
import { HostedSchemaRegistry } from './hosted-schema-registry.ts';
import { createTemporaryFile } from '../cluster/supervisor/temporary-file.ts';

export type EngineOptions = Omit<LaunchOptions, 'onChange' | 'socketDirectory' | 'loadApacheKafka'> & {
  /** Receives a line of text for each step of fetching and starting Apache Kafka, which can take minutes. */
  readonly onEngineProgress?: ((text: string) => void) | undefined;
  /** Topics to create before `Engine.start` resolves. */
  readonly firstTopics?: StartupTopicOptions;
  /**
   * A project file (highwater.yaml) to apply before `Engine.start` resolves. If the file seeds records at a limited
   * rate, seeding continues in the background.
   */
  readonly project?: ProjectStartOptions;
};

/** The prefix for a drill's topic and group names when the drill runs on the user's own cluster. */
const sharedDrillPrefix = 'drill-';
/**
 * How long the cluster's startup waits for the preferred leader election, so that the first clients rarely see a leader
 * change. If the election takes longer, it continues in the background.
 */
const electionWaitMs = 250;

/**
 * Returns the directory of the built-in drill files. It is a sibling of the directory that contains the broker script.
 */
const catalogDirectoryOf = (brokerScript: string): string => join(dirname(dirname(brokerScript)), 'drills');
/**
 * The client id of a schema registry that a probe or drill starts for a program under test. It marks the registry's
 * requests as Highwater's own, so that they are not mistaken for the program's.
 */
const probeRegistryClientId = 'highwater-ui-registry';

export class Engine implements LocalOrExternalCluster {
  readonly supervisor: Supervisor;
  readonly directory: ClusterDirectory;
  readonly jobs = new JobRunner();
  readonly #runtime: Runtime;
  readonly #options: EngineOptions;
  readonly #reservations: ClusterReservations;
  readonly #demo: HostedDemo;
  readonly #registry: HostedSchemaRegistry;
  readonly #checkpoints: CheckpointService;
  readonly #services: LocalClusterHandlers;
  readonly #fleet: BrokerFleet;
  readonly #drills: DrillService;
  readonly #proofs: ProofService;
  readonly #probes: ProbeService;
  readonly #rehearsals: OutageRehearsalService;
  readonly #keyLab: KeySkewLabService;
  readonly #connect: ConnectHandlers;
  readonly #pushes = new PushDispatcher();
  readonly #publisher: ClusterViewPublisher;
  readonly #token: string;
  readonly #socketDirectory: string;
  #projectRun: ProjectFileApplier | null = null;
  #projectReport: ProjectReport | null = null;
  #control: Listener | null = null;
  #uiUrl: string | null = null;
  #restarter: ClusterRestarter<Engine> | null = null;
  #isStarting = true;
  #isStopping = false;

  constructor(
    runtime: Runtime,
    prepared: Awaited<ReturnType<typeof prepareCluster>>,
    options: EngineOptions,
    socketDirectory: string,
  ) {
    const { brokerScript } = options;
    this.#options = options;
    this.#reservations = { directory: prepared.directory, freePorts: prepared.freePorts };
    this.#runtime = runtime;
    this.#socketDirectory = socketDirectory;
    this.supervisor = prepared.supervisor;
    this.directory = prepared.directory;
    this.#token = Buffer.from(runtime.random.bytes(24)).toString('base64url');
    const { topology } = this.supervisor;
    this.#publisher = new ClusterViewPublisher(runtime.clock, this.supervisor, this.#pushes, this.directory);
    this.#fleet = new BrokerFleet({
      runtime,
      supervisor: this.supervisor,
      cordons: {
        read: () => this.directory.readCordons(),
        write: (record) => this.directory.writeCordons(record),
      },
      onProcessChange: () => this.#writeRunningFile(),
      onChange: (fleet) => {
        this.supervisor.view.setFacts({ fleet });
        this.#publisher.scheduleDelta();
      },
    });
    const { supervisor, directory, jobs } = this;
    const onViewChange = () => this.#publisher.scheduleDelta();
    this.#demo = new HostedDemo({ runtime, supervisor, directory, socketDirectory, onViewChange });
    this.#registry = new HostedSchemaRegistry(runtime, supervisor, directory);
    this.#services = new LocalClusterHandlers({
      runtime,
      jobs,
      supervisor: this.supervisor,
      directory: this.directory,
      registry: () => this.#registry.handlers,
      onSample: (sample) => this.#pushes.push('cluster.sample', sample),
      onViewChange: () => this.#publisher.scheduleDelta(),
      onGroupAlert: (alert) => this.#pushes.push('groups.alert', alert),
      onMeasurement: (view) => this.#pushes.push('producers.measurement', view),
      requests: {
        audience: () => ({
          clients: this.#pushes.hasReceivers('requests.clients'),
          brokers: this.#pushes.hasReceivers('requests.brokers'),
        }),
        push: (to, payload) => this.#pushes.push(`requests.${to}`, payload),
      },
    });
    const onEngineProgress = joinProgressLines((text) => this.#pushes.push('engine.progress', { text }));
    const openCluster: TemporaryClusterFactory = (needs) =>
      Engine.openFresh(
        { ...needs, engine: needs.engine ?? topology.engine },
        { dataDir: makeTemporaryDirectory('highwater-drill-'), brokerScript, onEngineProgress },
      );
    this.#drills = new DrillService({
      runtime,
      jobs,
      catalogDirectory: catalogDirectoryOf(brokerScript),
      runsDirectory: this.directory.file('drills'),
      world: () => this.drillEnvironment(sharedDrillPrefix),
      probesDirectory: this.directory.file('probes'),
      openCluster,
      push: (progress) => this.#pushes.push('drill.progress', progress),
    });
    this.#proofs = new ProofService(runtime, (source, afterRun) => this.#drills.runApart(source, afterRun));
    this.#probes = new ProbeService({
      runtime,
      jobs,
      directory: this.directory.file('probes'),
      openCluster,
      push: (view) => this.#pushes.push('probe.progress', view),
    });
    this.#rehearsals = new OutageRehearsalService({
      runtime,
      jobs,
      check: (controllerRacks) => this.api().handlers['check.run']({ observeMs: 0, controllerRacks }),
      ...Engine.rehearsalServices(brokerScript, { engine: topology.engine }),
      push: (progress) => this.#pushes.push('rehearsal.progress', progress),
    });
    this.#connect = createConnectHandlers(() => readConnectSettingsFile(runtime.disk, this.directory.path), {
      clock: runtime.clock,
      clusterTls: null,
    });
    this.#keyLab = new KeySkewLabService(jobs, {
      runtime,
      bootstrap: this.#endpoints,
      control: this.supervisor,
      onView: (view) => this.#pushes.push('labs.keys', view),
    });
    this.#checkpoints = new CheckpointService({
      runtime,
      jobs,
      dataDir: directory.path,
      topology: () => supervisor.topology,
      listClients: () => listConnectedClients(runtime.clock, (receive) => this.#subscribe('requests.clients', receive)),
      whileStopped: (activity, change) => this.#restart(activity, change).then(() => this.stopWarning),
    });
  }

  /**
   * Locks the cluster's data directory and creates the engine, without starting the brokers. Throws ClusterError on
   * failure.
   */
  static async prepare(options: EngineOptions): Promise<Engine> {
    // The socket directory has a short path, because socket paths are limited to about 100 characters. Its name is
    // random, and only its owner can access it.
    const socketDirectory = join(tmpdir(), `highwater-${randomBytes(12).toString('hex')}`);
    const runtime = nodeRuntime({ privateSockets: { directory: socketDirectory, ports: [] } });
    // `prepareCluster` needs a callback to the engine, but the engine can only be created afterwards. This holder
    // breaks the cycle.
    const holder: { engine: Engine | null } = { engine: null };
    const processes = nodeProcesses();
    const prepared = await prepareCluster(runtime, processes, {
      ...options,
      ...readProcessOptions(processes, options.onEngineProgress),
      socketDirectory,
      onChange: () => holder.engine?.onViewChanged(),
    });
    const create = async () => (holder.engine = new Engine(runtime, prepared, options, socketDirectory));
    return create().catch((error: unknown) => abandonLaunch(prepared, options, error));
  }

  /**
   * Starts a temporary cluster for one fault-injection run (a drill or `highwater probe`). Throws ClusterError if it
   * cannot start.
   */
  static openFresh(
    needs: ClusterRequirements,
    location: Pick<EngineOptions, 'dataDir' | 'brokerScript' | 'onEngineProgress'>,
  ): Promise<TemporaryCluster> {
    const { brokers, controllers, profile, configs, schemaRegistry, port, engine, steps = [], incident = null } = needs;
    const engines = { engine, upgradeEngines: listUpgradeEngines({ steps, incident }) };
    return Engine.#openEphemeral(
      {
        ...location,
        ...engines,
        ...buildVoterOptions(needs),
        brokers,
        controllers,
        racks: needs.racks ?? [],
        profile,
        configs,
        schemaRegistry,
      },
      port,
      needs.activeController,
    ).catch((error: unknown) => {
      if (port === undefined || !(error instanceof ClusterError) || error.code !== 'PORT_TAKEN') throw error;
      throw new ClusterError(
        error.code,
        error.message,
        'free the port, or change or remove cluster.port in the file',
        error,
      );
    });
  }

  static rehearsalServices(
    brokerScript: string,
    engine: Pick<EngineOptions, 'engine' | 'onEngineProgress'> = {},
  ): OutageRehearsalDependencies {
    return {
      startClone: (launch) =>
        Engine.#openEphemeral({
          ...launch,
          ...engine,
          dataDir: makeTemporaryDirectory('highwater-drill-'),
          brokerScript,
        }),
      catalogDirectory: catalogDirectoryOf(brokerScript),
    };
  }

  static async #openEphemeral(options: EngineOptions, port = 0, activeController?: number): Promise<TemporaryCluster> {
    const engine = await Engine.prepare({ ...options, ephemeral: true, port });
    try {
      await engine.start();
      await moveActiveController(engine.drillEnvironment(''), activeController);
    } catch (error) {
      await engine.stop();
      throw error;
    }
    return { world: engine.drillEnvironment(''), close: () => engine.stop() };
  }

  /**
   * Starts the brokers and the schema registry, if there is one. Then applies the project file (highwater.yaml), if one
   * was given, and creates the initial topics.
   */
  start(): Promise<{ readyMs: number }> {
    return this.#start().finally(() => (this.#isStarting = false));
  }

  async #start(): Promise<{ readyMs: number }> {
    const { secured, project, firstTopics = {} } = this.#options;
    const { clock } = this.#runtime;
    this.#control = await startControlServer(this.#runtime, this.#token, this.api());
    const starting = this.supervisor.startAll();
    // Write the pids of the newly spawned broker processes to running.json.
    this.#writeRunningFile();
    this.#services.start();
    const [started] = await Promise.all([
      starting,
      this.#registry.startAfter(starting),
      starting.then(() => Promise.race([this.supervisor.restorePreferredLeaders(), pause(clock, electionWaitMs)])),
    ]);
    this.directory.removeDocument('restored.json');
    // Replace the SCRAM credentials of the users that were given at this launch, whose passwords may have changed.
    await ensureScramUsers(this.#runtime, this.supervisor.topology, Object.keys(secured?.users ?? {}));
    if (project !== undefined) await this.#applyProject(project);
    await createStartupTopics(this.#runtime, this.#endpoints, firstTopics);
    await this.#revertLeftoverChanges();
    await waitForStartedView(this.#runtime.clock, () => this.view(), this.#options);
    return started;
  }

  /** Stops the brokers and all other components, and releases the lock on the cluster's data directory. */
  stop(): Promise<void> {
    this.#isStopping = true;
    return runAllSteps([
      () => this.jobs.stop(),
      () => this.#stopComponents({ isRestart: false }),
      () => this.#control?.close(),
      () => this.directory.release(),
    ]);
  }

  #stopComponents(mode: { readonly isRestart: boolean }): Promise<void> {
    return runAllSteps([
      () => this.#projectRun?.stop(),
      () => this.#services.stop(),
      () => this.#fleet.close(),
      () => this.#demo.governor.stop(),
      () => this.#registry.close(),
      () => this.supervisor.stopAll(mode),
      () => this.stopWarning !== null && console.error(`highwater: ${this.stopWarning}`),
      () => this.#publisher.close(),
      () => this.#runtime.disk.removeTree(this.#socketDirectory),
    ]);
  }

  allowRestarts(restarter: ClusterRestarter<Engine>): void {
    this.#restarter = restarter;
  }

  /**
   * Stops the cluster, runs `whileStopped`, and starts a new engine on the same directory and ports, even if
   * `whileStopped` fails. A new engine is used so that no cache or history outlives the data that it describes.
   */
  async #restart(activity: string, whileStopped: () => Promise<void>): Promise<void> {
    if (this.#restarter === null || this.#isStarting || this.#isStopping) {
      throw new ClusterError('CLUSTER_BUSY', 'the cluster cannot be restarted now', 'try again when it is ready');
    }
    this.directory.requireInPlace();
    const { dataDir, brokerScript, onBrokerEnd, startTimeoutMs, advertise, project } = this.#options;
    // The directory holds all other options. The project file is applied again only to continue its seeding, because
    // it would also revert the user's later changes.
    const kept = {
      ...(onBrokerEnd && { onBrokerEnd }),
      ...(startTimeoutMs === undefined ? {} : { startTimeoutMs }),
      ...(advertise === undefined ? {} : { advertise }),
      ...(project && this.#projectRun?.isSeeding === true && { project }),
    };
    const resumeDemo = this.#demo.governor.prepareResume();
    const changed = this.#stopComponents({ isRestart: true }).then(whileStopped);
    const successor = Promise.allSettled([changed]).then(() =>
      Engine.prepare({ ...kept, dataDir, brokerScript, reservations: this.#reservations }),
    );
    try {
      await this.#restarter(activity, async () => {
        const next = await successor;
        if (!this.#isStopping) return next;
        await next.stop();
        throw new ClusterError('CLUSTER_STOPPED', 'the cluster was stopped before it had restarted');
      });
    } finally {
      // The response to the current request must still leave through this engine's control port.
      void successor.then(
        () => this.#runtime.clock.soon(() => void this.#control?.close()),
        () => undefined,
      );
    }
    // The demo records a failed start in the journal.
    resumeDemo((await successor).#demo.governor).catch(() => undefined);
    await changed;
  }

  async #applyProject(project: ProjectStartOptions): Promise<void> {
    this.#projectRun = await this.#createProjectRun(project);
    this.#projectReport = await this.#projectRun.apply();
  }

  /** Creates the `ProjectFileApplier` that applies a project file to this cluster. Its module is loaded on demand. */
  async #createProjectRun(options: ProjectStartOptions): Promise<ProjectFileApplier> {
    const { ProjectFileApplier: ProjectFileApplier } = await import('../project/project-file-applier.ts');
    return new ProjectFileApplier({
      ...options,
      runtime: this.#runtime,
      bootstrap: this.#endpoints,
      directory: this.directory,
      handlers: this.api().handlers,
      onProblem: (message) => console.error(`highwater: ${message}`),
    });
  }

  #programSetup(): ProgramSetup {
    const applyProject = async (project: Project): Promise<void> => {
      const run = await this.#createProjectRun({ project });
      await run.apply().finally(() => run.stop());
    };
    const enableRegistry = (port: number | null) => this.#registry.enable(port, probeRegistryClientId);
    return {
      registry: () => this.#registry.handlers,
      createTemporaryFile: (name) => createTemporaryFile(this.#runtime.disk, name),
      prepare: async (plan) => {
        const { prepareClusterForProgram } = await import('../project/program-setup.ts');
        const { handlers } = this.api();
        return prepareClusterForProgram({ disk: this.#runtime.disk, handlers, enableRegistry, applyProject }, plan);
      },
    };
  }

  /** The result of applying the project file. Null if there is no project file or it has not been applied yet. */
  get projectReport(): ProjectReport | null {
    return this.#projectReport;
  }

  get stopWarning(): string | null {
    return this.supervisor.stopWarning;
  }

  /** Starts the demo workload at launch. With `opensWindow`, it slows down and pauses unless a window shows it. */
  startWorkload(messagesPerSecond: number, { opensWindow = false } = {}): Promise<void> {
    return this.#demo.governor.launch(messagesPerSecond, opensWindow);
  }

  /** Whether the user stopped the demo workload and has not started it since, in this launch or an earlier one. */
  get wasWorkloadStopped(): boolean {
    return this.#demo.wasStopped;
  }

  setUiUrl(url: string): void {
    this.#uiUrl = url;
    this.#writeRunningFile();
  }

  view(): ClusterView {
    return this.#publisher.view();
  }

  figures(): WorkspaceMetrics {
    return this.#publisher.figures();
  }

  get #endpoints(): readonly NodeEndpoint[] {
    const { host, brokers } = this.supervisor.topology;
    return brokers.map(({ port }) => ({ host, port }));
  }

  /**
   * Returns the interface through which a drill (a scripted failure scenario) controls and observes this cluster.
   * `prefix` is prepended to the drill's topic and group names, to keep them apart from the user's.
   */
  drillEnvironment(prefix: string): DrillEnvironment {
    const { supervisor } = this;
    return {
      runtime: this.#runtime,
      control: supervisor,
      bootstrap: this.#endpoints,
      withoutQuickRejoin: (run) => supervisor.quickRejoin.suspendDuring(run),
      programs: nodeProgramLauncher(),
      programSetup: this.#programSetup(),
      requests: {
        follow: (receive) => this.#subscribe('requests.clients', receive),
        details: (id) => this.#services.requestDetails(id),
      },
      prefix,
      ...this.#publisher.forDrill(),
      record: (entry) => supervisor.record(entry),
    };
  }

  /**
   * Runs a drill (a scripted failure scenario), given the name of a built-in drill or the path of a drill file. Uses a
   * temporary cluster if the drill needs one, for example because it sets broker configs or needs more brokers.
   */
  runDrill(nameOrFile: string, seed: number): Promise<DrillRunRecord> {
    return this.#drills.run(nameOrFile, seed);
  }

  /** Returns this cluster's endpoint handlers and push channels. */
  api(): ClusterApi {
    const { supervisor } = this;
    const done = (work: Promise<unknown>) => work.then(() => null);
    return {
      handlers: {
        ...this.#services.handlers(),
        ...this.#fleet.handlers(),
        ...this.#drills.handlers(),
        ...this.#proofs.handlers(),
        ...this.#probes.handlers(),
        ...this.#rehearsals.handlers(),
        ...localWatchHandlers,
        ...this.#keyLab.handlers(),
        ...this.#demo.handlers(),
        ...this.#checkpoints.handlers(),
        ...this.#connect,
        ...createDelegatingSchemaHandlers(() => this.#registry.handlers),
        'cluster.snapshot': () => this.#publisher.snapshot(),
        'broker.start': ({ brokerId }) => done(this.#finishStartup(supervisor.start(brokerId))),
        'broker.stop': ({ brokerId }) => done(supervisor.stop(brokerId)),
        'broker.kill': ({ brokerId }) => done(supervisor.kill(brokerId)),
        'broker.pause': ({ brokerId }) => done(supervisor.pause(brokerId)),
        'broker.resume': ({ brokerId }) => done(supervisor.resume(brokerId)),
        'broker.restart': async ({ brokerId }) => {
          await supervisor.stop(brokerId);
          return done(this.#finishStartup(supervisor.start(brokerId)));
        },
        'cluster.enableRegistry': () => done(this.#registry.enable()),
        'assistant.record': ({ tool, subject }) => {
          supervisor.record({ kind: 'assistant.called', tool, subject });
          return null;
        },
        ...createFaultEndpointHandlers(supervisor, (id) => this.#finishStartup(supervisor.start(id))),
        'fault.clearAll': () => this.#clearVisibleFaults(),
      },
      subscribe: (channel, receive) => this.#subscribe(channel, receive),
    };
  }

  readonly #subscribe: ClusterApi['subscribe'] = (channel, receive) => {
    const end = this.#pushes.subscribe(channel, receive);
    this.#onAudienceChanged();
    return () => {
      end();
      this.#onAudienceChanged();
    };
  };

  #onAudienceChanged(): void {
    this.#services.onAudienceChanged();
    this.#demo.governor.setWindowVisible(this.#pushes.hasReceivers('window.visible'));
  }

  onViewChanged(): void {
    this.#publisher.scheduleDelta();
  }

  /**
   * Clears only the faults that the user can see. In an incident exercise, the fault that the user must diagnose is
   * hidden, so it stays active.
   */
  async #clearVisibleFaults(): Promise<{ readonly cleared: number }> {
    const known = this.#publisher.faults().map(({ id }) => id);
    await this.supervisor.replaceFaults(known, []);
    return { cleared: known.length };
  }

  async #finishStartup(starting: Promise<void>): Promise<void> {
    await runAllSteps([() => this.#writeRunningFile(), () => starting]);
    await this.#revertLeftoverChanges();
  }

  /**
   * Cleans up after interrupted work: uncordons the log directories that a broker removal cordoned, and restores the
   * quotas that a drill changed. If that fails, it is retried when the cluster or one of its brokers next starts.
   */
  async #revertLeftoverChanges(): Promise<void> {
    await this.#fleet.uncordonBrokers().catch(() => undefined);
    await this.#drills.restoreLeftoverQuotas().catch(() => undefined);
  }

  #writeRunningFile(): void {
    this.directory.writeRunningFile({
      supervisorPid: nodeProcesses().pid,
      controlPort: this.#control?.port ?? 0,
      token: this.#token,
      uiUrl: this.#uiUrl,
      ...(this.supervisor.topology.secured?.isOnlyWay === true ? { socketDirectory: this.#socketDirectory } : {}),
      brokers: this.supervisor.brokers().map(({ id, pid }) => ({ id, pid })),
    });
  }
}
