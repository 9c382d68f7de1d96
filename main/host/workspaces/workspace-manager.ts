// Implements the `workspaces.*`, `clone.*` and `preferences.*` endpoints, and gives access to each running workspace's
// cluster for all other requests. A workspace is a saved local cluster or a saved connection to an external one.

import type { PushChannel, ClusterPushChannel, PushChannelPayloads } from '../../contract/contract.ts';
import {
  usesTls,
  usualKafkaPorts,
  type ConnectionSecrets,
  type ExternalSettings,
} from '../../contract/connection-views.ts';
import type { PreferenceScope } from '../../contract/endpoints/preferences.ts';
import type { AppApi, AppHandlers, ClusterApi, EndpointHandlers } from '../../contract/host.ts';
import { parseIncidentAddress } from '../../contract/placement.ts';
import { PushDispatcher } from '../../contract/pushes.ts';
import type { WorkspaceList, WorkspaceSettings, WorkspaceView } from '../../contract/workspace-views.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { nextAlignedTickMs } from '../../core/time/aligned-ticks.ts';
import { requireValidRoute, resolveConnectionSettings } from '../../cluster/external/connection-settings.ts';
import { ConnectionTestRunner } from '../../cluster/external/connection-tests.ts';
import { findLocalKafka } from '../../cluster/external/find-local-kafka.ts';
import { parseRegistryUrls } from '../../cluster/registry/client/registry-endpoint.ts';
import { testRegistryConnection } from '../../cluster/registry/client/test-registry.ts';
import { convertKeyStoreToPem } from '../../cluster/external/key-store-file.ts';
import type { Processes } from '../../runtime/processes.ts';
import { DiskError, type Runtime, type Timer } from '../../runtime/runtime.ts';
import { JobFiles } from '../../records/jobs/files/job-files.ts';
import { createRecordJobHandlers, type RecordJobHandlers } from '../../records/jobs/record-job-handlers.ts';
import { CloneJobs } from './clone-jobs.ts';
import { ConnectSettingsStore } from './connect-settings.ts';
import { noSecrets, resolveConnectionSecrets } from './connection-secrets.ts';
import type { LocalOrExternalCluster } from './hosted-cluster.ts';
import type { ConfirmTakeover } from './open-project.ts';
import { WorkspaceLifecycle } from './workspace-lifecycle.ts';
import { ignorePreferenceErrors, PreferenceFiles, type PreferenceLocation } from './preference-files.ts';
import { SharedSchemaRegistrySettings } from './shared-schema-registry-settings.ts';
import { saveStop, StopMarks } from './stop-marks.ts';
import { createUserDataHandlers } from './user-data-handlers.ts';
import { StoppedRuns } from './stopped-runs.ts';
import { parseWorkspaceFile } from './workspace-file.ts';
import { WorkspaceStore, type StoredWorkspace } from './workspace-store.ts';
import { requireAcceptedStart, requireAcceptedTest, type LaunchedCluster } from './workspace-risks.ts';
import { exportWorkspace, importWorkspace } from './workspace-export.ts';
import { listWorkspaceRows } from './workspace-rows.ts';
import { readActivity } from './workspace-obstacle.ts';
import { createStoppedCheckpointHandlers } from '../checkpoints/checkpoint-service.ts';
import { JobRunner } from '../../cluster/operations/job-runner.ts';
import { SavedConnectionGuard } from '../connected-cluster/saved-connection.ts';
import { mergeConnectionEdit } from './connection-edit.ts';
import { restoreSecretValues } from './hidden-values.ts';

export type WorkspaceManagerOptions = {
  readonly runtime: Runtime;
  readonly processes: Processes;
  /** The directory that contains the workspaces. */
  readonly root: string;
  /** If true, the `root` directory and all workspaces in it are deleted when the app exits. */
  readonly isRootEphemeral: boolean;
  /** The path of the broker bundle. Cloning a cluster uses it to start the brokers of the new local copy. */
  readonly brokerScript: string;
  /** The cluster that the app was launched with. It is not running yet, and `startHome` starts it. */
  readonly home: LaunchedCluster & {
    readonly dataDir: string;
    /** Null if it could not be prepared, which `failHome` explains. */
    readonly cluster: LocalOrExternalCluster | null;
    /** `wasDiscarded` is true while the options of the launch have yet to be applied. */
    reopen(onProgress?: ProgressReceiver, wasDiscarded?: boolean): Promise<LocalOrExternalCluster>;
  };
  /** Prepares a workspace's local cluster or connects to its external one. Throws ClusterError on failure. */
  open(
    workspace: StoredWorkspace,
    secrets: ConnectionSecrets,
    onProgress: ProgressReceiver,
  ): Promise<LocalOrExternalCluster>;
  /** Reports broker configs that are invalid, unknown to Kafka, or managed by Highwater. */
  checkConfigs(configs: Readonly<Record<string, string>>): readonly ConfigProblem[];
};

/** Receives a line of text for each step of a slow start. */
type ProgressReceiver = (line: string) => void;
type ConfigProblem = { readonly name: string; readonly message: string; readonly severity: 'error' | 'warning' };

/** Imported lazily, because most runs of the app never open a project file. */
const loadProjects = () => import('./open-project.ts');

const metricsIntervalMs = 1000;
/** Changes to the workspace list that occur within this time are published together. */
const coalesceMs = 50;
/**
 * Returns the name of the preference that marks a workspace as running. The mark survives quitting the app, so that the
 * next launch can start the workspace again.
 */
const runningPreferenceName = (id: string): string => `running:${id}`;

export class WorkspaceManager implements AppApi {
  readonly handlers: AppHandlers;
  readonly homeId: string;
  readonly files: JobFiles;
  readonly #recordJobs: RecordJobHandlers;
  readonly #options: WorkspaceManagerOptions;
  readonly #store: WorkspaceStore;
  readonly #registries: SharedSchemaRegistrySettings;
  readonly #connect: ConnectSettingsStore;
  readonly #preferences: PreferenceFiles;
  readonly #homeStopMarks: StopMarks;
  readonly #clones: CloneJobs;
  readonly #stoppedRuns: StoppedRuns;
  /** Lets `close` cancel the copies in progress, and wait until their remains are gone. */
  readonly #jobs = new JobRunner();
  readonly #notices: string[] = [];
  readonly #tests: ConnectionTestRunner;
  readonly #lifecycles = new Map<string, WorkspaceLifecycle>();
  readonly #pushes = new PushDispatcher();
  #uiUrl: string | null = null;
  #timer: Timer | null = null;
  #coalesceTimer: Timer | null = null;
  #isLaunchPostponed = false;
  /** The list that was last published, if no cluster was running then. */
  #lastIdleList: string | null = null;
  #isClosed = false;

  constructor(options: WorkspaceManagerOptions) {
    this.#options = options;
    const { root, runtime, processes, home } = options;
    const homeName = home.ephemeral ? 'Ephemeral cluster' : null;
    this.#store = new WorkspaceStore({ root, runtime, processes, home: home.dataDir, homeName });
    this.homeId = this.#store.homeId ?? 'default';
    this.#registries = new SharedSchemaRegistrySettings(this.#store);
    this.#connect = new ConnectSettingsStore(this.#store, runtime);
    this.#preferences = new PreferenceFiles(runtime.disk);
    this.#homeStopMarks = new StopMarks(runtime.disk, home.dataDir, home.ephemeral);
    this.#stoppedRuns = new StoppedRuns(runtime, options.brokerScript);
    this.#tests = new ConnectionTestRunner(runtime);
    this.#clones = new CloneJobs({
      runtime,
      store: this.#store,
      brokerScript: options.brokerScript,
      clusterOf: (id) => this.cluster(id),
      jobsOf: (id) => this.#lifecycles.get(id)?.cluster?.jobs,
      onChange: () => this.#schedulePublish(),
    });
    this.files = new JobFiles(runtime, root);
    this.#recordJobs = createRecordJobHandlers({ app: this, files: this.files, clock: runtime.clock });
    this.handlers = this.#handlers();
    if (home.cluster !== null) this.#workspace(this.homeId).attach(home.cluster, 'stopped');
    this.#tick();
  }

  /** Shows why the home cluster could not be prepared. Its next start repeats the options of the launch. */
  failHome(error: unknown): void {
    this.#store.listsMissingHome = true;
    this.#isLaunchPostponed = true;
    this.#workspace(this.homeId).fail(error);
  }

  /** Returns the state and metrics of the home cluster. Unlike `list`, it does not read the disk. */
  homeStatus(): Pick<WorkspaceView, 'state' | 'figures'> {
    return this.#workspace(this.homeId).view;
  }

  /** Starts the home cluster, which is the one whose data directory was chosen when the app was launched. */
  async startHome(): Promise<{ readyMs: number }> {
    const home = this.#workspace(this.homeId);
    const cluster = home.cluster ?? (await this.#options.home.reopen());
    if (home.cluster === null) home.attach(cluster, 'starting');
    this.#homeStopMarks.clear('cluster');
    return home.run(cluster);
  }

  /** Whether the user stopped the home cluster and has not started it since, in this launch or an earlier one. */
  get wasHomeStopped(): boolean {
    return this.#homeStopMarks.has('cluster');
  }

  /**
   * Releases the resources that were reserved for the home cluster, in a launch that does not start it. Unlike
   * `workspaces.stop`, this has no effect on the next launch. With a `question`, the start waits for the user's answer.
   */
  releaseHome(question: string | null = null): Promise<void> {
    const home = this.#workspace(this.homeId);
    if (home.cluster === null) return Promise.resolve();
    if (question === null) return home.stop();
    this.#isLaunchPostponed = true;
    return home.postpone(home.cluster, question);
  }

  /**
   * Recovers interrupted operations first.
   *
   * Starts the workspaces that were running when the app last exited. Failures to start are ignored. Skips the home
   * workspace, which `startHome` starts, and any workspace that runs in another process. With `onlyExternal`, it skips
   * all local clusters. The start requests go through `api`.
   */
  async resume({ api = this, onlyExternal = false }: { api?: AppApi; onlyExternal?: boolean } = {}): Promise<void> {
    await this.#recover();
    const resumed = this.#store.list().workspaces.filter(({ id, settings, runBy }) => {
      if (id === this.homeId || runBy !== null || (onlyExternal && settings.kind !== 'external')) return false;
      return this.appPreference(runningPreferenceName(id)) !== null;
    });
    const start = async ({ id }: StoredWorkspace) => api.handlers['workspaces.start']({ id });
    const results = await Promise.allSettled(resumed.map(start));
    const unreachable = resumed.filter((_, index) => isUnreachable(results[index]));
    if (unreachable.length === 0) return;
    // A connection may point to one of the app's own local clusters. Wait for those clusters to start, and then retry
    // the connections that are still in the `failed` state.
    await Promise.allSettled([...this.#lifecycles.values()].map(({ lastStart }) => lastStart));
    await Promise.allSettled(unreachable.filter(({ id }) => this.#lifecycles.get(id)?.state === 'failed').map(start));
  }

  async #recover(): Promise<void> {
    this.#notices.push(...(await this.#store.recover()));
    this.#schedulePublish();
  }

  /** Returns the stored text of an app-wide preference, or null if it is not set or the file cannot be read. */
  appPreference(name: string): string | null {
    const stored = ignorePreferenceErrors(() => this.#preferences.read(this.#preferenceLocation('app')));
    return stored?.entries.find(([each]) => each === name)?.[1] ?? null;
  }

  #saveRunningState(id: string, isRunning: boolean): void {
    // A launch starts the home cluster unless it is marked as stopped, and any other only if it is marked as running.
    if (id === this.homeId) return this.#homeStopMarks[isRunning ? 'clear' : 'set']('cluster');
    const name = runningPreferenceName(id);
    const write = () => this.#preferences.write(this.#preferenceLocation('app'), name, isRunning ? 'true' : null);
    if (isRunning) ignorePreferenceErrors(write);
    else if (this.appPreference(name) !== null) saveStop('cluster', write);
  }

  /** Returns the id of a project file's cluster, which it creates if necessary. A page must never choose the path. */
  async openProject(path: string, confirmTakeover: ConfirmTakeover = async () => false): Promise<string> {
    const { openProject } = await loadProjects();
    return openProject(this.#options.runtime.disk, this.#store, path, confirmTakeover).finally(() =>
      this.#schedulePublish(),
    );
  }

  /** Returns the ports of all saved clusters, including the stopped ones. */
  listPorts(): Set<number> {
    return new Set(this.#store.list().workspaces.flatMap(({ ports }) => ports));
  }

  setUiUrl(url: string): void {
    this.#uiUrl = url;
    for (const { cluster } of this.#lifecycles.values()) cluster?.setUiUrl(url);
  }

  /**
   * Stops all workspaces and cancels any clones and copies in progress. Deletes the root directory if it is ephemeral.
   * Returns the warnings of the clusters whose acknowledged records are at risk.
   */
  async close(): Promise<string[]> {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#coalesceTimer?.cancel();
    const hosted = [...this.#lifecycles.values()];
    const clusters = hosted.map(({ cluster }) => cluster);
    const parts = [this.#clones, ...hosted];
    const ended = await Promise.allSettled([this.#jobs.stop(), ...parts.map((part) => part.close())]);
    await this.#recordJobs.close();
    if (this.#options.isRootEphemeral) this.#options.runtime.disk.removeTree(this.#options.root);
    // Throw only after all workspaces have stopped, because the caller exits the process on an error.
    const failed = ended.find((each) => each.status === 'rejected');
    if (failed !== undefined) throw failed.reason;
    return clusters.flatMap((cluster) => cluster?.stopWarning ?? []);
  }

  cluster(workspace: string | null): ClusterApi {
    const id = workspace ?? this.homeId;
    const cluster = this.#lifecycles.get(id)?.cluster;
    if (cluster !== null && cluster !== undefined) return cluster.api();
    const { name } = this.#store.get(id);
    throw new ClusterError('WORKSPACE_STOPPED', `${name} is not running`, 'start it on the Clusters screen');
  }

  /** A stopped cluster's runs can be read. Its checkpoints can be deleted, because it may need that space to start. */
  stoppedHandlers(workspace: string | null): Partial<EndpointHandlers> {
    const id = workspace ?? this.homeId;
    if (this.#lifecycles.get(id)?.cluster || parseIncidentAddress(id) !== null) return {};
    const open = () => createStoppedCheckpointHandlers(this.#options, this.#store.requireListed(id));
    return {
      ...this.#stoppedRuns.handlers(() =>
        id === this.homeId ? this.#options.home.dataDir : this.#store.requireListed(id),
      ),
      'checkpoints.list': (input) => open()['checkpoints.list'](input),
      'checkpoints.delete': (input) => open()['checkpoints.delete'](input),
    };
  }

  subscribe<Name extends PushChannel>(
    channel: Name,
    workspace: string | null,
    receive: (payload: PushChannelPayloads[Name]) => void,
  ): () => void {
    if (channel === 'workspaces.changed') return this.#pushes.subscribe(channel, receive);
    return this.#workspace(workspace ?? this.homeId).subscribe((api) =>
      api.subscribe<ClusterPushChannel>(channel, receive as (payload: PushChannelPayloads[ClusterPushChannel]) => void),
    );
  }

  list(): WorkspaceList {
    const { isRootEphemeral, home } = this.#options;
    const rows = listWorkspaceRows({
      machine: this.#options,
      store: this.#store,
      connect: this.#connect,
      clones: this.#clones,
      lifecycles: this.#lifecycles,
      isEphemeral: (id) => isRootEphemeral || (id === this.homeId && home.ephemeral),
    });
    return { ...rows, notices: this.#notices };
  }

  #handlers(): AppHandlers {
    const store = this.#store;
    const stores = { store, connect: this.#connect, registries: this.#registries };
    const notifyChanged = <T>(value: T): T => {
      this.#schedulePublish();
      return value;
    };
    return {
      ...this.#clones.handlers(),
      ...this.#recordJobs.handlers,
      'workspaces.list': () => this.list(),
      'workspaces.create': async (file) => {
        const settings = restoreSecretValues(file.settings, null);
        this.#requireValid(settings);
        const secrets =
          settings.kind === 'external' ? this.#secretsFor(null, settings, file.secrets ?? {}, true) : undefined;
        const id = await store.create({ ...file, settings, secrets });
        await this.#registries.propagate(id);
        return notifyChanged({ id });
      },
      'workspaces.update': async ({ id, secrets: given = {}, withoutTls = false, opened, ...edited }) => {
        this.#requireStopped(id, 'change it');
        this.#requireComplete(id);
        if (id === this.homeId && this.#options.home.ephemeral && store.get(id).brokerIds === undefined)
          throw new ClusterError(
            'NO_CLUSTER',
            'an ephemeral cluster keeps no settings while it is stopped',
            'create a cluster instead',
          );
        const changed = opened === undefined ? edited : mergeConnectionEdit(opened, edited, store.get(id));
        const settings = restoreSecretValues(changed.settings, store.get(id).settings);
        this.#requireValid(settings);
        const secrets = settings.kind === 'external' ? this.#secretsFor(id, settings, given, withoutTls) : undefined;
        await store.update(id, { name: changed.name, settings, secrets });
        // The form replaces the settings with which the last start failed.
        const hosted = this.#workspace(id);
        if (hosted.state === 'failed') {
          if (id === this.homeId) this.#isLaunchPostponed = false;
          await hosted.stop();
        }
        await this.#registries.propagate(id);
        return notifyChanged(null);
      },
      'workspaces.setReadOnly': async ({ id, readOnly }) => {
        this.#requireComplete(id);
        await store.setReadOnly(id, readOnly);
        this.#lifecycles.get(id)?.cluster?.applySavedPermission?.();
        return notifyChanged(null);
      },
      'workspaces.setConnect': (input) => {
        this.#connect.save(input);
        return notifyChanged(null);
      },
      'workspaces.testConnect': (input) => this.#connect.test(input),
      'workspaces.start': async ({ id, confirmed }) => {
        await this.#start(id, confirmed);
        if (this.#lifecycles.get(id)?.state !== 'stopped') this.#saveRunningState(id, true);
        return null;
      },
      'workspaces.stop': async ({ id }) => {
        store.requireListed(id);
        // Record the cluster as stopped even if `stop` rejects, so that the next launch does not restart it. `stop`
        // rejects if a broker had to be killed, but the cluster has stopped in that case too.
        await this.#workspace(id)
          .stop()
          .finally(() => this.#saveRunningState(id, false));
        return null;
      },
      'workspaces.duplicate': async ({ id, name, withData }) => {
        if (withData) this.#requireStopped(id, 'copy it with its data');
        this.#requireComplete(id);
        const copy = await this.#jobs.run('clone', (signal) => store.duplicate(id, name, withData, signal));
        return notifyChanged({ id: copy });
      },
      'workspaces.reset': async ({ id }) => {
        if (store.get(id).settings.kind === 'external')
          throw new ClusterError('NEEDS_LOCAL_CLUSTER', 'only local clusters can be reset');
        const keepsNodes = id === this.homeId && this.#options.home.hasNodeOptions === true;
        const nodes = keepsNodes ? undefined : await (await loadProjects()).readProjectNodes(store.directoryOf(id));
        this.#requireStopped(id, 'wipe it');
        this.#requireComplete(id);
        const freedBytes = await store.reset(id, nodes);
        if (this.#workspace(id).state === 'failed') await this.#workspace(id).stop();
        return notifyChanged({ freedBytes });
      },
      'workspaces.delete': async ({ id }) => {
        this.#requireStopped(id, 'delete it');
        const preferences = this.#preferenceLocation({ workspace: id });
        await store.remove(id);
        this.#preferences.forget(preferences);
        if (id !== this.homeId) ignorePreferenceErrors(() => this.#saveRunningState(id, false));
        this.#lifecycles.delete(id);
        this.#clones.forget(id);
        return notifyChanged(null);
      },
      'workspaces.export': ({ id, withSecrets = false }) => exportWorkspace(stores, id, withSecrets),
      'workspaces.import': async ({ text, name: chosenName }) => {
        const file = parseWorkspaceFile(text, 'the file');
        this.#requireValid(file.settings);
        const name = chosenName ?? file.name;
        const id = await importWorkspace(stores, { ...file, name });
        return notifyChanged({ id, name, omitted: file.omitted ?? [] });
      },
      'workspaces.checkProject': async ({ fileName, text }) => (await loadProjects()).summarizeProject(fileName, text),
      'workspaces.createFromProject': async ({ name, upload }) =>
        notifyChanged(await (await loadProjects()).createFromUpload(store, name, upload)),
      'workspaces.diskUse': ({ id }) => store.diskUse(id),
      'workspaces.dataSize': ({ id }) => ({ bytes: store.dataBytes(id) }),
      'workspaces.testConnection': ({ id, settings, secrets: given = {}, withoutTls = false }) => {
        if (id !== null) requireAcceptedTest(store, id, settings);
        const secrets = this.#secretsFor(id, settings, given, withoutTls);
        const connection = resolveConnectionSettings(settings, secrets);
        const { registry } = settings;
        const { clock } = this.#options.runtime;
        const access = registry && { settings: registry, secrets, clusterTls: connection.tls, clock };
        return {
          testId: this.#tests.begin(
            connection,
            access && ((onStep, route) => testRegistryConnection({ ...access, route }, onStep)),
          ),
        };
      },
      'workspaces.openKeyStore': ({ store, key, ...passwords }) => {
        const bytes = (text: string): Uint8Array => Buffer.from(text, 'base64');
        return convertKeyStoreToPem(bytes(store), key === null ? null : bytes(key), passwords);
      },
      'workspaces.testProgress': ({ testId, seen }) => this.#tests.progress(testId, seen),
      'workspaces.findLocal': () => findLocalKafka(this.#options.runtime, usualKafkaPorts),
      'workspaces.checkConfigs': ({ configs }) => ({ problems: this.#options.checkConfigs(configs) }),
      ...createUserDataHandlers(this.#options.runtime.disk, this.#preferences, (of) => this.#preferenceLocation(of)),
    };
  }

  /**
   * Returns where a scope's preferences are stored. Throws ClusterError for an unknown workspace, so that an unchecked
   * id from the UI is never used in a path.
   */
  #preferenceLocation(scope: PreferenceScope): PreferenceLocation {
    const { root, isRootEphemeral, home } = this.#options;
    if (scope === 'app') return { directory: root, isEphemeral: isRootEphemeral };
    const id = scope.workspace ?? this.homeId;
    // Do not look up an ephemeral cluster in the WorkspaceStore, because its directory is deleted when it stops.
    if (id === this.homeId && home.ephemeral) return { directory: home.dataDir, isEphemeral: true };
    return { directory: `${this.#store.requireListed(id)}/highwater`, isEphemeral: isRootEphemeral };
  }

  /**
   * Combines the secrets that the user entered with the saved ones that still apply to `settings`. `id` is null for a
   * new connection. Throws ClusterError, for example if a secret must be entered again.
   */
  #secretsFor(
    id: string | null,
    settings: ExternalSettings,
    given: Parameters<typeof resolveConnectionSecrets>[1],
    hasAgreedToDisableTls: boolean,
  ): ConnectionSecrets {
    const before = id === null ? null : this.#store.get(id).settings;
    const kept =
      id !== null && before?.kind === 'external'
        ? { settings: before, secrets: this.#store.intactSecretsOf(id) ?? noSecrets }
        : null;
    const registry = this.#registries.savedRegistryFor(id, settings);
    return resolveConnectionSecrets(settings, given, { kept, registry }, hasAgreedToDisableTls);
  }

  async #start(id: string, confirmed: string | undefined): Promise<void> {
    if (this.#isClosed) throw new ClusterError('WORKSPACE_BUSY', 'the app is shutting down');
    this.#store.requireListed(id);
    // A recovery can change the settings, or remove the workspace.
    if (this.#store.directoryOf(id).journal.needsRecovery) await this.#recover();
    const workspace = this.#store.get(id);
    const hosted = this.#workspace(id);
    if (hosted.state === 'starting' || hosted.state === 'running') return;
    if (hosted.state === 'stopping') {
      throw new ClusterError('WORKSPACE_BUSY', `${workspace.name} is stopping`, 'wait until it has stopped');
    }
    // A failed start keeps its brokers and the directory's lock.
    if (hosted.cluster !== null) return hosted.stop().then(() => this.#start(id, confirmed));
    this.#requireComplete(id);
    if (confirmed !== undefined && confirmed === hosted.view.replacement?.reportedId)
      new SavedConnectionGuard(this.#options.runtime.disk, workspace.path).rememberClusterId(confirmed);
    const home = id === this.homeId ? this.#options.home : null;
    await hosted.start(async (onProgress) => {
      await requireAcceptedStart(this.#options.runtime.disk, this.#store, id, confirmed, home);
      return home === null ? this.#open(workspace, onProgress) : home.reopen(onProgress, this.#isLaunchPostponed);
    }, confirmed);
    const question = hosted.view.riskQuestion ?? hosted.view.retentionQuestion;
    if (home !== null && question === undefined) this.#isLaunchPostponed = false;
  }

  /**
   * The directory's lock keeps operations apart. This check adds what holds no lock: an open connection, a start that
   * has yet to take it, and a clone between its steps.
   */
  #requireStopped(id: string, action: string): void {
    const row = this.list().workspaces.find((each) => each.id === id);
    if (row === undefined) return;
    if (this.#lifecycles.get(id)?.cluster || row.state === 'starting')
      throw new ClusterError('WORKSPACE_RUNS', `${row.name} is running`, `stop it before you ${action}`);
    if (row.clone !== 'building' && !this.#clones.isSourceOfRunningJob(id)) return;
    const advice = `wait until the clone is complete, or cancel it, before you ${action}`;
    throw new ClusterError('WORKSPACE_BUSY', `${row.name} is being cloned`, advice);
  }

  /** Throws ClusterError if the workspace's files may be half written. */
  #requireComplete(id: string): void {
    const { name } = this.#store.get(id);
    const activity = readActivity(this.#options, this.#store.directoryOf(id));
    if (activity !== null)
      throw new ClusterError('WORKSPACE_BUSY', `${name} is busy: ${activity}`, 'wait until it ends');
    if (this.#clones.stateOf(id) === undefined) return;
    throw new ClusterError('CLONE_INCOMPLETE', `${name} is an incomplete clone`, 'finish the clone, or delete it');
  }

  async #open(workspace: StoredWorkspace, onProgress: ProgressReceiver): Promise<LocalOrExternalCluster> {
    const open = () => this.#options.open(workspace, this.#store.secretsOf(workspace.id), onProgress);
    try {
      return await open();
    } catch (error) {
      const isPortTaken = error instanceof ClusterError && error.code === 'PORT_TAKEN';
      if (isPortTaken && (await this.#store.reassignUnusedPorts(workspace.id))) return open();
      throw error;
    }
  }

  #workspace(id: string): WorkspaceLifecycle {
    const known = this.#lifecycles.get(id);
    if (known !== undefined) return known;
    const hosted = new WorkspaceLifecycle({
      uiUrl: () => this.#uiUrl,
      onChange: () => this.#schedulePublish(),
    });
    // The UI may pass an id that does not exist, so cache only real workspaces.
    if (id === this.homeId || this.#store.list().workspaces.some((each) => each.id === id))
      this.#lifecycles.set(id, hosted);
    return hosted;
  }

  #requireValid(settings: WorkspaceSettings): void {
    if (settings.kind === 'external') {
      if (settings.registry !== undefined) parseRegistryUrls(settings.registry.url);
      if (settings.route !== undefined) requireValidRoute(settings.route, usesTls(settings.protocol));
      return;
    }
    const problem = this.#options.checkConfigs(settings.configs).find(({ severity }) => severity === 'error');
    if (problem !== undefined) throw new ClusterError('INVALID_CONFIG', problem.message, `correct ${problem.name}`);
  }

  /** Publishes the workspace list periodically, because the metrics change and other processes use the directories too. */
  #tick(): void {
    const { clock } = this.#options.runtime;
    this.#timer = clock.at(nextAlignedTickMs(clock.monotonicMs(), metricsIntervalMs), () => {
      this.#publishList();
      this.#tick();
    });
  }

  #schedulePublish(): void {
    this.#lastIdleList = null;
    if (this.#coalesceTimer !== null || this.#isClosed) return;
    const { clock } = this.#options.runtime;
    this.#coalesceTimer = clock.at(clock.monotonicMs() + coalesceMs, () => {
      this.#coalesceTimer = null;
      this.#publishList();
    });
  }

  #publishList(): void {
    if (!this.#pushes.hasReceivers('workspaces.changed')) return;
    try {
      const list = this.list();
      const isIdle = [...this.#lifecycles.values()].every(({ cluster }) => cluster === null);
      const idleList = isIdle ? JSON.stringify(list) : null;
      if (idleList === null || idleList !== this.#lastIdleList) this.#pushes.push('workspaces.changed', list);
      this.#lastIdleList = idleList;
    } catch (error) {
      // This method runs in a timer, where an exception would end the process. If the root directory cannot be read,
      // subscribers keep their previous list, and `workspaces.list` reports the error.
      if (!(error instanceof DiskError)) throw error;
    }
  }
}

function isUnreachable(result: PromiseSettledResult<unknown> | undefined): boolean {
  const error: unknown = result?.status === 'rejected' ? result.reason : null;
  return error instanceof ClusterError && error.code === 'CLUSTER_UNREACHABLE';
}
