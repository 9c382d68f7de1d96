// Runs the parts of a local cluster that live outside the broker processes, such as the supervisor, the demo workload
// and the endpoints that the UI calls. The CLI, the app and the embedded API all start this engine.

import { randomBytes } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { PushChannel } from '../../contract/contract.ts';
import type { DrillRunRecord } from '../../contract/drill-views.ts';
import type { ClusterApi } from '../../contract/host.ts';
import type { ProjectLinkView } from '../../contract/project-link.ts';
import { PushDispatcher } from '../../contract/pushes.ts';
import type { ClusterView } from '../../contract/views.ts';
import type { StartReport, WorkspaceMetrics } from '../../contract/workspace-views.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { OperationRunner } from '../../cluster/operations/operation-runner.ts';
import { SavedJobs } from '../../cluster/operations/saved-jobs.ts';
import { createOperationRunner } from '../../cluster/supervisor/recover-directory.ts';
import type { LockedDirectory } from '../../cluster/supervisor/locked-directory.ts';
import { BrokerFleet } from '../../cluster/supervisor/fleet/broker-fleet.ts';
import { startControlServer } from '../../cluster/supervisor/control-server.ts';
import { abandonLaunch, prepareCluster, type PreparedCluster } from '../../cluster/supervisor/launch.ts';
import type { ClusterReservations } from '../../cluster/supervisor/launch-options.ts';
import { brokerEndpoints } from '../../cluster/supervisor/topology.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { readConnectSettingsFile } from '../../cluster/connect/connect-file.ts';
import { createConnectHandlers } from '../../cluster/connect/connect-handlers.ts';
import type { ConnectHandlers } from '../../cluster/connect/open-connect.ts';
import { createDelegatingSchemaHandlers } from '../../cluster/registry/schema-handlers.ts';
import type { DrillEnvironment } from '../../drills/running/drill-environment.ts';
import type { ClusterRequirements, TemporaryCluster } from '../../drills/user-cluster/fresh-cluster.ts';
import { createFaultEndpointHandlers, createProcessHandlers } from '../../cluster/supervisor/fault-handlers.ts';
import { nodeProgramLauncher } from '../../runtime/node/node-programs.ts';
import { nodeProcesses } from '../../runtime/node/node-processes.ts';
import { nodeRuntime } from '../../runtime/node/node-runtime.ts';
import { withAwakeClock } from '../../runtime/awake-clock.ts';
import { pause } from '../../runtime/pause.ts';
import { DiskError, type Listener, type Runtime } from '../../runtime/runtime.ts';
import type { ProjectReport } from '../../project/project-report.ts';
import type { OutageRehearsalDependencies } from '../../check/rehearse/outage-rehearsal-service.ts';
import { waitForStartedView } from './wait-for-started-view.ts';
import { readProcessOptions } from './process-options.ts';
import { runAllSteps } from './run-all-steps.ts';
import { LocalClusterHandlers } from './local-cluster-handlers.ts';
import { ClusterViewPublisher } from './cluster-view-publisher.ts';
import type { ClusterRestarter, LocalOrExternalCluster } from '../workspaces/hosted-cluster.ts';
import { CheckpointService, listConnectedClients } from '../checkpoints/checkpoint-service.ts';
import type { CountedRecordKeeper } from '../failure-runs/counted-record-keeper.ts';
import { CountedRecordReader } from '../failure-runs/counted-record-reader.ts';
import { openFailureRunStore, recordFailures, type FailureRuns } from '../failure-runs/failure-runs.ts';
import { HostedClean } from './hosted-clean.ts';
import { HostedDemo } from './hosted-demo.ts';
import { HostedSchemaRegistry } from './hosted-schema-registry.ts';
import { HostedServices } from './hosted-services.ts';
import { HostedTour } from './hosted-tour.ts';
import { selectLastingOptions, type EngineOptions } from './engine-options.ts';
import { createExperiments } from './hosted-experiments.ts';
import { hostFailures } from './hosted-failures.ts';
import { HostedProject } from './hosted-project.ts';
import { ClusterStart } from '../start/cluster-start.ts';
import { createRehearsalServices, openFreshCluster } from './temporary-cluster.ts';
import { createUserHandlers } from './user-handlers.ts';

/**
 * How long the cluster's startup waits for the preferred leader election, so that the first clients rarely see a leader
 * change. If the election takes longer, it continues in the background.
 */
const electionWaitMs = 250;

export class Engine implements LocalOrExternalCluster {
  readonly supervisor: Supervisor;
  readonly directory: LockedDirectory;
  readonly jobs: OperationRunner;
  readonly savedJobs: SavedJobs;
  readonly declaredServices: HostedServices;
  readonly #runtime: Runtime;
  readonly #options: EngineOptions;
  readonly #reservations: ClusterReservations;
  readonly #demo: HostedDemo;
  readonly #tour: HostedTour;
  readonly #registry: HostedSchemaRegistry;
  readonly #checkpoints: CheckpointService;
  readonly #services: LocalClusterHandlers;
  readonly #fleet: BrokerFleet;
  readonly #experiments: ReturnType<typeof createExperiments>;
  readonly #serviceFailures: ReturnType<typeof hostFailures>;
  readonly #project: HostedProject;
  readonly #clean: HostedClean;
  readonly #startup: ClusterStart;
  readonly #connect: ConnectHandlers;
  readonly #pushes = new PushDispatcher();
  readonly #publisher: ClusterViewPublisher;
  readonly #failures: FailureRuns;
  readonly #countedRecords: CountedRecordReader;
  readonly #keeper: CountedRecordKeeper;
  readonly #token: string;
  readonly #socketDirectory: string;
  #report: StartReport | undefined;
  #control: Listener | null = null;
  #uiUrl: string | null = null;
  #restarter: ClusterRestarter<Engine> | null = null;
  #isStarting = true;
  #isStopping = false;
  /** True from the beginning of the start until its settings have been applied or rolled back. */
  #hasUnappliedSettings = false;

  constructor(runtime: Runtime, prepared: PreparedCluster, options: EngineOptions, socketDirectory: string) {
    const { brokerScript } = options;
    this.#options = options;
    this.#reservations = { directory: prepared.directory, freePorts: prepared.freePorts };
    this.#runtime = runtime;
    this.#socketDirectory = socketDirectory;
    this.supervisor = prepared.supervisor;
    this.directory = prepared.directory;
    this.jobs = createOperationRunner(runtime, prepared.directory);
    this.#token = Buffer.from(runtime.random.bytes(24)).toString('base64url');
    this.#startup = new ClusterStart(runtime, prepared, options);
    this.#publisher = new ClusterViewPublisher(runtime.clock, this.supervisor, this.#pushes, this.directory);
    this.#fleet = new BrokerFleet({
      runtime: withAwakeClock(runtime),
      supervisor: this.supervisor,
      directory: this.directory,
      jobs: this.jobs,
      onProcessChange: () => this.#writeRunningFile(),
      onChange: (fleet) => {
        this.supervisor.view.setFacts({ fleet });
        this.#publisher.scheduleDelta();
      },
    });
    const { supervisor, directory, jobs } = this;
    const onViewChange = () => this.#publisher.scheduleDelta();
    this.#demo = new HostedDemo({ runtime, supervisor, directory, socketDirectory, onViewChange });
    this.#tour = new HostedTour({
      runtime,
      supervisor,
      pushes: this.#pushes,
      view: () => this.view(),
      startBroker: (id) => this.#finishStartup(supervisor.start(id)),
    });
    this.#registry = new HostedSchemaRegistry(withAwakeClock(runtime), supervisor, directory);
    this.savedJobs = new SavedJobs({
      runtime,
      runner: jobs,
      store: directory.jobs,
      clusterId: () => supervisor.topology.clusterId,
      push: (changed) => this.#pushes.push('jobs.changed', changed),
    });
    this.#services = new LocalClusterHandlers({
      runtime,
      supervisor: this.supervisor,
      directory: this.directory,
      savedJobs: this.savedJobs,
      handlers: () => this.api().handlers,
      registry: () => this.#registry.handlers,
      isCleaning: () => this.jobs.isRunning('clean'),
      onSample: (sample) => {
        this.#pushes.push('cluster.sample', sample);
        this.#publisher.keepTimeDuringOutage();
      },
      onViewChange: () => this.#publisher.scheduleDelta(),
      onGroupAlert: (alert) => this.#pushes.push('groups.alert', alert),
      requests: {
        audience: () => ({
          clients: this.#pushes.hasReceivers('requests.clients'),
          brokers: this.#pushes.hasReceivers('requests.brokers'),
        }),
        push: (to, payload) => this.#pushes.push(`requests.${to}`, payload),
      },
    });
    const failureStore = openFailureRunStore(runtime.disk, directory);
    this.#failures = recordFailures(this.#publisher, failureStore, () => this.#serviceFailures.findRepeatedRun());
    this.#countedRecords = new CountedRecordReader(runtime, directory, () => this.#registry.handlers);
    const listRunIds = () => this.#failures.listIdsWithRecords();
    this.#keeper = this.#publisher.keepCountedRecords(this.#countedRecords.folder, listRunIds);
    this.#experiments = createExperiments({
      runtime,
      jobs,
      supervisor,
      directory,
      brokerScript,
      pushes: this.#pushes,
      failures: this.#failures,
      isStopping: () => this.#isStopping,
      prepare: (temporary) => Engine.prepare(temporary),
      drillEnvironment: (prefix) => this.drillEnvironment(prefix),
      handlers: () => this.api().handlers,
    });
    this.#serviceFailures = hostFailures({
      runtime,
      jobs,
      supervisor,
      directory,
      publisher: this.#publisher,
      runs: this.#failures,
      raiseTopics: async () => this.#fleet.handlers()['broker.grow']({}),
      declared: () => this.declaredServices,
      registry: () => this.#registry.handlers,
      push: (drill) => this.#pushes.push('serviceDrill.progress', drill),
      handlers: () => this.#unguardedApi().handlers,
    });
    const shared = { runtime, jobs, supervisor, directory, handlers: () => this.api().handlers };
    const readLinked = () => this.#project.readLinked();
    this.declaredServices = new HostedServices({ ...shared, launch: options, pushes: this.#pushes, readLinked });
    this.#project = new HostedProject({ ...shared, services: this.declaredServices, registry: this.#registry });
    const parts = { project: this.#project, services: this.#services, demo: this.#demo.governor };
    this.#clean = new HostedClean({ ...shared, ...parts, registry: this.#registry });
    this.#connect = createConnectHandlers(() => readConnectSettingsFile(runtime.disk, this.directory.path), {
      clock: runtime.clock,
      clusterTls: null,
    });
    this.#checkpoints = new CheckpointService({
      runtime,
      jobs,
      directory,
      topology: () => supervisor.topology,
      listClients: () =>
        listConnectedClients(runtime.clock, supervisor.view.facts, (receive) =>
          this.#subscribe('requests.clients', receive),
        ),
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
    const processes = nodeProcesses({ isBackground: options.isBackground === true });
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
    return openFreshCluster((options) => Engine.prepare(options), needs, location);
  }

  static rehearsalServices(
    brokerScript: string,
    engine: Pick<EngineOptions, 'engine' | 'onEngineProgress'> = {},
  ): OutageRehearsalDependencies {
    return createRehearsalServices((options) => Engine.prepare(options), brokerScript, engine);
  }

  /**
   * Starts the brokers and the schema registry, if there is one. Then applies the project file (highwater.yaml), if one
   * was given, and creates the initial topics.
   */
  async start(): Promise<{ readyMs: number }> {
    this.#hasUnappliedSettings = true;
    try {
      return await this.#start();
    } catch (error) {
      if (!this.#isStopping) this.#rollBackUnfinishedStart(error);
      throw error;
    } finally {
      this.#isStarting = false;
    }
  }

  #rollBackUnfinishedStart(error: unknown): void {
    if (!this.#hasUnappliedSettings) return;
    this.#hasUnappliedSettings = false;
    try {
      this.#startup.rollBack(error);
    } catch (writeError) {
      if (!(writeError instanceof DiskError)) throw writeError;
      // The earlier settings were also set aside, from where they can return on a full disk.
      this.directory.restoreSettings('start');
    }
    this.directory.endStart();
  }

  async #start(): Promise<{ readyMs: number }> {
    this.#startup.forgetDeletedUsers();
    const { clock } = this.#runtime;
    this.#control = await startControlServer(this.#runtime, this.#token, this.api());
    const starting = this.supervisor.startAll();
    // The write below can fail for the same reason as the start, whose rejection must then not end the process.
    starting.catch(() => undefined);
    // Write the pids of the newly spawned broker processes to running.json.
    this.#writeRunningFile();
    this.#services.start();
    const [started] = await Promise.all([
      starting,
      this.#registry.startAfter(starting),
      starting.then(() => Promise.race([this.supervisor.restorePreferredLeaders(), pause(clock, electionWaitMs)])),
    ]);
    await this.#clean.restorePolicies();
    this.#report = await this.#startup.apply(this.api().handlers, () => this.#project.apply(this.#options.project));
    this.#hasUnappliedSettings = false;
    await this.declaredServices.open();
    this.onViewChanged();
    await this.#revertLeftoverChanges();
    await waitForStartedView(withAwakeClock(this.#runtime).clock, () => this.view(), this.#options);
    this.#publisher.finishStart();
    return started;
  }

  /** Stops the brokers and all other components, and releases the lock on the cluster's data directory. */
  stop(): Promise<void> {
    this.#isStopping = true;
    return runAllSteps([
      () => this.jobs.stop(),
      () => this.#stopComponents({ isRestart: false }),
      () => this.#control?.close(),
      // A start can still succeed while the components stop, so this step comes just before the lock is released.
      () => {
        this.#rollBackUnfinishedStart(null);
        this.directory.endStart();
      },
      () => this.directory.release(),
    ]);
  }

  #stopComponents(mode: { readonly isRestart: boolean }): Promise<void> {
    return runAllSteps([
      // A service needs the brokers and the registry to finish its work and to leave its group.
      () => this.declaredServices.close(),
      () => this.#tour.close(),
      () => this.#project.stop(),
      () => this.#serviceFailures.close(),
      () => this.#experiments.storageLab.close(),
      () => this.#services.stop(),
      () => this.#fleet.close(),
      () => this.#demo.governor.stop(),
      () => this.#registry.close(),
      // The shutdown of the brokers is no part of a failure that is still in progress.
      () => this.#failures.close(),
      () => this.#keeper.save(),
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
    const { advertise, project } = this.#options;
    // The directory holds all other options. The project file is applied again only to continue its seeding, because
    // it would also revert the user's later changes.
    const kept = {
      ...selectLastingOptions(this.#options),
      ...(advertise === undefined ? {} : { advertise }),
      ...(project && this.#project.isSeeding && { project: { ...project, keepsExistingTopics: true } }),
    };
    const resumeDemo = this.#demo.governor.prepareResume();
    const resumeServices = this.declaredServices.prepareResume();
    const changed = this.#stopComponents({ isRestart: true }).then(whileStopped);
    const successor = Promise.allSettled([changed]).then(() =>
      Engine.prepare({ ...kept, reservations: this.#reservations }),
    );
    try {
      await this.#restarter(activity, async () => {
        const next = await successor;
        if (!this.#isStopping) return next;
        await next.stop();
        throw new ClusterError('CLUSTER_STOPPED', 'the cluster was stopped before it had restarted');
      });
      await resumeServices((await successor).declaredServices);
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

  /** Undefined until the cluster has started. */
  get report(): StartReport | undefined {
    return this.#report;
  }

  /** The start's report if a project file was applied, and otherwise null. */
  get projectReport(): ProjectReport | null {
    return this.#options.project === undefined ? null : (this.#report ?? null);
  }

  get hasProject(): boolean {
    return this.#project.hasFile;
  }

  get projectLink(): ProjectLinkView | undefined {
    return this.#project.link;
  }

  get cleanCount(): number {
    return this.#clean.count;
  }

  followProject(onChange: () => void): void {
    this.#clean.onCounted = onChange;
    void this.#project.follow(onChange);
  }

  get retentionQuestion(): string | null {
    return this.#startup.retentionQuestion;
  }

  /** Gives the directory its earlier settings back. The engine must then be stopped without being started. */
  discardChanges(): void {
    this.#startup.discard();
  }

  get stopWarning(): string | null {
    return this.supervisor.stopWarning;
  }

  /** Starts the demo workload at launch. With `opensWindow`, it slows down and pauses unless a window shows it. */
  startDemo(messagesPerSecond: number, { opensWindow = false } = {}): Promise<void> {
    return this.#demo.governor.launch(messagesPerSecond, opensWindow);
  }

  /** Whether the user stopped the demo workload and has not started it since, in this launch or an earlier one. */
  get wasDemoStopped(): boolean {
    return this.#demo.wasStopped;
  }

  setUiUrl(url: string): void {
    this.#uiUrl = url;
    try {
      this.#writeRunningFile();
    } catch (error) {
      // The app must open on a full disk. The start writes the same file, and reports the error.
      if (!(error instanceof DiskError)) throw error;
    }
  }

  view(): ClusterView {
    return this.#publisher.view();
  }

  figures(): WorkspaceMetrics {
    return this.#publisher.figures();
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
      bootstrap: brokerEndpoints(supervisor.topology),
      withoutQuickRejoin: (run) => supervisor.quickRejoin.suspendDuring(run),
      programs: nodeProgramLauncher(),
      programSetup: this.#project.programSetup(),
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
    return this.#experiments.drills.run(nameOrFile, seed);
  }

  /** Returns this cluster's endpoint handlers and push channels. */
  api(): ClusterApi {
    const api = this.#unguardedApi();
    return { ...api, handlers: this.#serviceFailures.guard(api.handlers) };
  }

  #unguardedApi(): ClusterApi {
    const { supervisor } = this;
    const services = this.#services.handlers();
    return {
      handlers: this.#services.bindToPreviews({
        ...services,
        ...createUserHandlers(supervisor, services),
        ...this.#fleet.handlers(),
        ...this.#experiments.handlers,
        ...this.#serviceFailures.handlers,
        ...this.#demo.handlers(),
        ...this.#tour.handlers(),
        ...this.#checkpoints.handlers(),
        ...this.#clean.handlers(),
        ...this.#project.updateHandlers(),
        ...this.#connect,
        ...this.declaredServices.handlers(this.#serviceFailures.handlers),
        ...createDelegatingSchemaHandlers(() => this.#registry.handlers),
        'failure.records': (input) => this.#countedRecords.read(input, this.#keeper.findUnfinished(input.runId)),
        'cluster.snapshot': () => this.#publisher.snapshot(),
        ...createProcessHandlers(supervisor, (id) => this.#finishStartup(supervisor.start(id))),
        'cluster.enableRegistry': () => this.#registry.enable().then(() => null),
        'assistant.record': ({ tool, subject }) => {
          supervisor.record({ kind: 'assistant.called', tool, subject });
          return null;
        },
        ...createFaultEndpointHandlers(supervisor, (id) => this.#finishStartup(supervisor.start(id))),
        'fault.clearAll': () => this.#publisher.clearVisibleFaults(),
      }),
      subscribe: (channel, receive) => this.#subscribe(channel, receive),
      jobs: this.savedJobs,
      incidentCluster: this.#experiments.drills.incidentCluster,
    };
  }

  readonly #subscribe: ClusterApi['subscribe'] = (channel, receive) => {
    const end = this.#pushes.subscribe(channel, receive);
    this.#onAudienceChanged(channel);
    return () => {
      end();
      this.#onAudienceChanged(channel);
    };
  };

  #onAudienceChanged(channel: PushChannel): void {
    if (channel === 'tour.changed') this.#tour.onAudienceChanged();
    this.#services.onAudienceChanged();
    this.#demo.governor.setWindowVisible(this.#pushes.hasReceivers('window.visible'));
  }

  onViewChanged(): void {
    this.#publisher.scheduleDelta();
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
    await this.#experiments.drills.restoreLeftoverQuotas().catch(() => undefined);
    await this.#clean.restorePolicies().catch(() => undefined);
    await this.#experiments.site.removeLeftovers();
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
