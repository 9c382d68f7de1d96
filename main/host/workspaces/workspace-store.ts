// Stores workspaces on disk. Each workspace is a directory DIR, normally inside a common root directory, and has its
// name in `DIR/highwater/workspace.json`.
//
// A local cluster keeps its settings in `cluster.json`, so `highwater up --data DIR` runs the same cluster. A directory
// that `highwater up` created has no `workspace.json`, and is listed under its directory name.
//
// An external connection keeps its settings in `workspace.json` and its secrets in a separate file.

import type { ConnectionSecrets } from '../../contract/connection-views.ts';
import type { WorkspaceSettings } from '../../contract/workspace-views.ts';
import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { formatBootstrapServers, parseBootstrap } from '../../cluster/external/connection-settings.ts';
import { plaintextBootstrapServers, type Topology } from '../../cluster/supervisor/topology.ts';
import { measureDiskUse } from './disk-use.ts';
import { estimateCopyBytes, requireFreeSpace } from '../../cluster/operations/free-space.ts';
import type { LockedDirectory } from '../../cluster/supervisor/locked-directory.ts';
import { finishReset, withLockedDirectory, type Machine } from '../../cluster/supervisor/recover-directory.ts';
import type { Processes } from '../../runtime/processes.ts';
import { DiskError, type Runtime } from '../../runtime/runtime.ts';
import { workspacesMax } from '../../contract/workspace-views.ts';
import { noSecrets, readSecrets, secretNames, writeSecrets } from './connection-secrets.ts';
import { readIssuedIds } from '../../cluster/supervisor/issued-ids-file.ts';
import { findNextProducerId } from '../checkpoints/issued-ids.ts';
import { listNodePorts, listLocalClusterPorts } from './port-ranges.ts';
import { baseName, WorkspaceFolders } from './workspace-folders.ts';
import { recoverWorkspace } from './workspace-recovery.ts';
import { problemText } from './workspace-obstacle.ts';
import {
  parseWorkspaceFile,
  deriveUniqueWorkspaceId,
  serializeWorkspaceFile,
  type WorkspaceFile,
} from './workspace-file.ts';
import {
  defaultDefinition,
  definitionOf,
  type ClusterDefinition,
} from '../../cluster/supervisor/cluster-definition.ts';
import { applySettings, placeCluster, requireSameNodes, settingsOf } from './workspace-definition.ts';
import { fillDuplicate } from './workspace-duplicate.ts';

const fileName = 'workspace.json';

export type StoredWorkspace = Omit<WorkspaceFile, 'secrets' | 'connect'> & {
  readonly id: string;
  readonly path: string;
  /** The names of the secrets saved for a connection. */
  readonly secrets: readonly (keyof ConnectionSecrets)[];
  /**
   * The ids of a local cluster's brokers. Absent for an external connection, and for a directory that has no cluster
   * yet.
   */
  readonly brokerIds?: readonly number[] | undefined;
  /**
   * The client, controller and metrics ports of a local cluster's brokers. The store does not assign them to another
   * workspace.
   */
  readonly ports: readonly number[];
  /** The pid of another Highwater process that is running this workspace, or null if there is none. */
  readonly runBy: number | null;
  /** The plaintext address of a cluster that another process is running, if it has one. */
  readonly runningAt?: string | undefined;
};

export type ClusterNodes = Pick<ClusterDefinition, 'brokers' | 'controllers'>;

/** Adds files to a new workspace. The workspace exists only once this function has returned. */
export type FillWorkspace = (directory: LockedDirectory) => Promise<void> | void;

export type WorkspaceStoreContents = {
  readonly workspaces: readonly StoredWorkspace[];
  readonly damaged: readonly { readonly id: string; readonly path: string; readonly problem: string }[];
};

export const isSameName = (first: string, second: string): boolean => first.toLowerCase() === second.toLowerCase();

export class WorkspaceStore {
  readonly root: string;
  readonly #runtime: Runtime;
  readonly #processes: Processes;
  readonly #machine: Machine;
  readonly #folders: WorkspaceFolders;
  /** Whether the home cluster is listed although it has no directory, because it could not be created at the launch. */
  listsMissingHome = false;
  #lastChange: Promise<unknown> = Promise.resolve();

  /**
   * The name to show for the cluster that the app was started with, until the user renames it. Without it, the app
   * would show the name of the data directory, such as `highwater-EtcXmz`.
   */
  readonly #homeDisplayName: { readonly path: string; readonly name: string } | null;

  constructor(options: {
    root: string;
    runtime: Runtime;
    processes: Processes;
    home: string | null;
    /**
     * The default name of the cluster whose data directory is `home`. If null, the default is that directory's name.
     */
    homeName?: string | null;
  }) {
    this.root = options.root;
    this.#runtime = options.runtime;
    this.#processes = options.processes;
    const { home, homeName = null } = options;
    this.#homeDisplayName = home === null || homeName === null ? null : { path: home, name: homeName };
    this.#machine = { runtime: options.runtime, processes: options.processes };
    this.#folders = new WorkspaceFolders(options.runtime.disk, options.root, home);
  }

  get homeId(): string | null {
    return this.#folders.homeId;
  }

  list(): WorkspaceStoreContents {
    const workspaces: StoredWorkspace[] = [];
    const damaged: { id: string; path: string; problem: string }[] = [];
    for (const id of this.#ids()) {
      const path = this.pathOf(id);
      try {
        const workspace = this.#read(id);
        workspaces.push(workspace);
        // `secretsOf` throws if the secrets file is damaged. The connection is then listed in both `damaged` and
        // `workspaces`, so that the user can enter its secrets again or delete it.
        if (workspace.settings.kind === 'external') this.secretsOf(id);
      } catch (error) {
        if (!(error instanceof ClusterError || error instanceof DiskError)) throw error;
        damaged.push({ id, path, problem: problemText(error) });
      }
    }
    return { workspaces, damaged };
  }

  get(id: string): StoredWorkspace {
    this.requireListed(id);
    return this.#read(id);
  }

  /** Unlike `get`, this accepts a damaged workspace. Returns the path of its directory. */
  requireListed(id: string): string {
    if (!this.#ids().includes(id)) throw new ClusterError('UNKNOWN_WORKSPACE', `there is no workspace ${id}`);
    return this.pathOf(id);
  }

  pathOf(id: string): string {
    return this.#folders.pathOf(id);
  }

  isAdopted(id: string): boolean {
    return this.#folders.adopted?.id === id;
  }

  /** Returns the workspace id of a data directory, or null if it is neither in the root nor the home directory. */
  idOf(path: string): string | null {
    return this.#folders.idOf(path);
  }

  secretsOf(id: string): ConnectionSecrets {
    return readSecrets(this.#runtime.disk, this.directoryOf(id));
  }

  /** Like `secretsOf`, but returns null instead of throwing if the content of the secrets file is invalid. */
  intactSecretsOf(id: string): ConnectionSecrets | null {
    try {
      return this.secretsOf(id);
    } catch (error) {
      if (error instanceof ClusterError) return null;
      throw error;
    }
  }

  /** `base` supplies the part of a local cluster's definition that its settings do not have. */
  create(
    file: WorkspaceFile,
    { base = defaultDefinition, fill }: { base?: ClusterDefinition; fill?: FillWorkspace } = {},
  ): Promise<string> {
    return this.#runSerially(async (admitNext) => {
      const ids = this.#folders.listIds();
      const count = ids.filter((each) => !this.isAdopted(each)).length;
      if (count >= workspacesMax)
        throw new ClusterError('TOO_MANY_WORKSPACES', `there are ${count} workspaces`, 'delete one first');
      this.#requireFreeName(file.name, null);
      const id = deriveUniqueWorkspaceId(file.name, new Set([...ids, ...this.#ids()]));
      const write = await this.#prepareWrite(id, file, base, null);
      await withLockedDirectory(this.#machine, this.pathOf(id), (directory, runner) => {
        // Another process may have taken the name or the directory since, and undoing the operation would delete it.
        this.#requireFreeName(file.name, null);
        if (this.#folders.holdsWorkspace(id))
          throw new ClusterError('NAME_TAKEN', `${directory.path} already holds a cluster`, 'choose another name');
        return runner.operate({ kind: 'create' }, () => {
          write(directory);
          admitNext();
          return fill?.(directory);
        });
      });
      return id;
    });
  }

  update(id: string, file: WorkspaceFile): Promise<void> {
    return this.#runSerially(() =>
      withLockedDirectory(this.#machine, this.requireListed(id), async (directory, runner) => {
        const before = this.get(id);
        if (file.name !== before.name) this.#requireFreeName(file.name, id);
        if (before.settings.kind !== file.settings.kind) {
          const message = `${before.name} is ${before.settings.kind} and can’t be changed to another kind`;
          throw new ClusterError('ANOTHER_KIND', message, 'create a new one');
        }
        const known = directory.readTopology();
        if (known !== null && file.settings.kind === 'local' && directory.hasData)
          requireSameNodes(before.name, known, file.settings);
        const write = await this.#prepareWrite(
          id,
          file,
          known === null ? defaultDefinition : definitionOf(known),
          known,
          true,
        );
        await runner.operate({ kind: 'edit' }, () => {
          directory.preserveSettings();
          write(directory);
        });
      }),
    );
  }

  /** Keeps the connection's other settings and its secrets. Throws ClusterError for a local cluster. */
  async setReadOnly(id: string, readOnly: boolean): Promise<void> {
    const { name, settings } = this.get(id);
    if (settings.kind !== 'external')
      throw new ClusterError('NEEDS_EXTERNAL_CLUSTER', `${name} is a local cluster, which cannot be read-only`);
    await this.update(id, { name, settings: { ...settings, readOnly }, secrets: this.secretsOf(id) });
  }

  /** Validates the settings and chooses the ports, and returns a function that writes them. Throws ClusterError. */
  async #prepareWrite(
    id: string,
    { name, settings, secrets = noSecrets }: WorkspaceFile,
    base: ClusterDefinition,
    known: Topology | null,
    isEdit = false,
  ): Promise<(directory: LockedDirectory) => void> {
    const { disk } = this.#runtime;
    const writeFile = (directory: LockedDirectory, saved: WorkspaceSettings): void =>
      disk.writeFileAtomic(directory.file(fileName), Buffer.from(serializeWorkspaceFile({ name, settings: saved })));
    if (settings.kind === 'external') {
      const bootstrap = formatBootstrapServers(parseBootstrap(settings.bootstrap));
      return (directory) => {
        writeSecrets(disk, directory, secrets);
        writeFile(directory, { ...settings, bootstrap });
      };
    }
    const topology = await this.#place(applySettings(base, settings), settings.port, id, known);
    return (directory) => {
      if (isEdit) directory.stageTopology(topology, known);
      else directory.writeTopology(topology);
      writeFile(directory, settings);
    };
  }

  /**
   * Creates a workspace with the same settings. The duplicate of a local cluster gets its own ports and, if `withData`
   * is true, a copy of the data, during which the original is locked. `signal` cancels the copy.
   */
  async duplicate(id: string, name: string, withData: boolean, signal?: AbortSignal): Promise<string> {
    const throwIfCancelled = (): void => {
      if (signal?.aborted === true)
        throw new ClusterError('COPY_ENDED', 'the app quit before the copy was complete, so no copy was kept');
    };
    const createCopy = (original: ClusterDirectory): Promise<string> => {
      const { settings } = this.get(id);
      const topology = original.readTopology();
      const fill: FillWorkspace = (copy) =>
        fillDuplicate(this.#runtime, { original, copy, withData, throwIfCancelled });
      if (settings.kind === 'external') return this.create({ name, settings, secrets: this.secretsOf(id) }, { fill });
      const base = topology === null ? defaultDefinition : definitionOf(topology);
      return this.create({ name, settings: { ...settings, port: null } }, { base, fill });
    };
    if (!withData) return createCopy(this.directoryOf(id));
    return withLockedDirectory(this.#machine, this.requireListed(id), (original, runner) => {
      const { disk } = this.#runtime;
      disk.makeDirectory(this.root);
      requireFreeSpace(disk, this.root, estimateCopyBytes(disk, original.logDirectories()));
      return runner.operate({ kind: 'duplicate' }, () => createCopy(original));
    });
  }

  /** Recovers the interrupted operations of all workspaces. Returns the outcomes that no cluster's start will report. */
  async recover(): Promise<string[]> {
    const notes = this.#folders.listIds().map((id) => recoverWorkspace(this.#machine, this.directoryOf(id)));
    return (await Promise.all(notes)).flat();
  }

  /**
   * Moves a cluster to a free port range after a port conflict, and returns whether it did.
   *
   * The ports stay unchanged if the user chose them. They also stay unchanged if the cluster has data, because clients
   * may already know them.
   */
  reassignUnusedPorts(id: string): Promise<boolean> {
    return this.#runSerially(() =>
      withLockedDirectory(this.#machine, this.requireListed(id), (directory) =>
        this.#reassignUnusedPorts(id, directory),
      ),
    );
  }

  async #reassignUnusedPorts(id: string, directory: LockedDirectory): Promise<boolean> {
    const [known, path] = [directory.readTopology(), directory.file(fileName)];
    if (known === null || !this.#runtime.disk.exists(path) || directory.hasData) return false;
    const { settings: wanted } = parseWorkspaceFile(
      Buffer.from(this.#runtime.disk.readFile(path)).toString('utf8'),
      path,
    );
    const { settings } = this.get(id);
    if (settings.kind === 'external' || wanted.kind === 'external' || wanted.port !== null) return false;
    directory.writeTopology(await this.#place(definitionOf(known), null, id, known));
    return true;
  }

  /**
   * Runs changes one at a time, because each change picks names and ports that must differ from those of the existing
   * workspaces. A long change calls `admitNext` once it has stored its own.
   */
  #runSerially<Result>(change: (admitNext: () => void) => Promise<Result>): Promise<Result> {
    const previous = this.#lastChange;
    return new Promise((resolve) => {
      this.#lastChange = new Promise<void>((admitNext) =>
        resolve(previous.then(() => change(admitNext)).finally(admitNext)),
      );
    });
  }

  diskUse(id: string): ReturnType<typeof measureDiskUse> {
    return measureDiskUse(this.#runtime, this.requireListed(id));
  }

  /** Returns the number of bytes that a reset would free, without the indexes. */
  dataBytes(id: string): number {
    this.requireListed(id);
    return estimateCopyBytes(this.#runtime.disk, this.directoryOf(id).dataPaths());
  }

  /**
   * Deletes the Kafka log directories and the brokers' application logs, and returns the bytes freed. The name, the
   * settings, the checkpoints and the results of past drills are kept. `nodes` replaces the numbers of brokers and
   * controllers, which only the data has fixed.
   */
  async reset(id: string, nodes: Partial<ClusterNodes> = {}): Promise<number> {
    return withLockedDirectory(this.#machine, this.requireListed(id), async (directory, runner) => {
      const freed = this.dataBytes(id);
      const issued = readIssuedIds(directory, directory.readTopology()?.clusterId ?? '');
      const nextProducerId = Math.max(issued.nextProducerId, findNextProducerId(this.#runtime.disk, directory.path));
      // A conflict of ports must be found before anything is deleted.
      const resized = await this.#resize(id, directory.readTopology(), nodes);
      await runner.operate({ kind: 'reset', argument: nextProducerId }, () => {
        // After a kill, the recovery finishes the deletion, and keeps the topology that it finds.
        if (resized !== null) directory.writeTopology(resized);
        finishReset(this.#runtime, directory, nextProducerId);
      });
      return freed;
    });
  }

  /** Returns null if the cluster already has these numbers of nodes. */
  async #resize(id: string, known: Topology | null, nodes: Partial<ClusterNodes>): Promise<Topology | null> {
    if (known === null) return null;
    const before = definitionOf(known);
    const after = { ...before, ...nodes };
    if (after.brokers.length === before.brokers.length && after.controllers === before.controllers) return null;
    return this.#place(after, known.brokers[0]?.port ?? null, id, known);
  }

  async remove(id: string): Promise<void> {
    const path = this.requireListed(id);
    if (this.isAdopted(id)) {
      throw new ClusterError(
        'WORKSPACE_ELSEWHERE',
        `${path} was given on the command line and cannot be deleted in the app`,
        'use Wipe everything under Start clean, or remove the directory yourself',
      );
    }
    await withLockedDirectory(
      this.#machine,
      path,
      (directory, runner) => runner.operate({ kind: 'delete' }, () => directory.removeCluster('delete')),
      { onlyDeletes: true },
    );
    if (id === this.homeId) this.listsMissingHome = false;
  }

  #read(id: string): StoredWorkspace {
    const directory = this.directoryOf(id);
    const file = this.#readFile(directory);
    const topology = directory.readTopology();
    if (file === null && topology === null && directory.hasData) {
      const advice = `run "highwater up --data ${directory.path}" to learn how to start the rest, or delete the cluster`;
      throw new ClusterError(
        'DIRECTORY_DAMAGED',
        `${directory.path} holds logs but no settings, as after an interrupted deletion`,
        advice,
      );
    }
    const settings = topology === null ? file?.settings : settingsOf(topology);
    const pid = directory.readLiveSupervisor(this.#processes)?.supervisorPid ?? null;
    const runBy = pid === this.#processes.pid ? null : pid;
    return {
      id,
      path: directory.path,
      secrets: settings?.kind === 'external' ? secretNames(this.intactSecretsOf(id) ?? noSecrets) : [],
      name: file?.name ?? this.#nameOf(directory.path),
      // A directory given on the command line has no stored settings until it is first started.
      settings: settings ?? { kind: 'local', brokers: 3, racks: [], profile: 'laptop', port: null, configs: {} },
      brokerIds: topology?.brokers.map((broker) => broker.id),
      ports: topology === null ? listPlannedPorts(settings) : listNodePorts(topology),
      runBy,
      ...(runBy !== null &&
        topology !== null &&
        topology.secured?.isOnlyWay !== true && { runningAt: plaintextBootstrapServers(topology) }),
    };
  }

  #readFile(directory: ClusterDirectory): WorkspaceFile | null {
    const { disk } = this.#runtime;
    const path = directory.file(fileName);
    try {
      return disk.exists(path) ? parseWorkspaceFile(Buffer.from(disk.readFile(path)).toString('utf8'), path) : null;
    } catch (error) {
      if (!(error instanceof ClusterError) || error.code !== 'WORKSPACE_DAMAGED') throw error;
      const advice = disk.exists(directory.file('cluster.json'))
        ? 'correct that file, or delete it: only the cluster’s name is lost'
        : 'correct that file, or delete the connection and create it again';
      throw new ClusterError(error.code, error.message, advice, error);
    }
  }

  #nameOf(path: string): string {
    return this.#homeDisplayName?.path === path ? this.#homeDisplayName.name : baseName(path);
  }

  #place(definition: ClusterDefinition, port: number | null, id: string, known: Topology | null): Promise<Topology> {
    const others = this.list().workspaces.filter((each) => each.id !== id);
    return placeCluster(this.#runtime, definition, { port, known, others });
  }

  #requireFreeName(name: string, self: string | null): void {
    const same = this.list().workspaces.find((each) => isSameName(each.name, name) && each.id !== self);
    if (same === undefined) return;
    throw new ClusterError('NAME_TAKEN', `a cluster named ${same.name} already exists`, 'choose another name');
  }

  directoryOf(id: string): ClusterDirectory {
    return new ClusterDirectory(this.pathOf(id), this.#runtime.disk);
  }

  #ids(): string[] {
    const ids = this.#folders.listIds().filter((id) => this.isAdopted(id) || this.#folders.holdsWorkspace(id));
    return this.listsMissingHome && this.homeId !== null && !ids.includes(this.homeId) ? [this.homeId, ...ids] : ids;
  }
}

/**
 * Returns the ports that a workspace's settings specify, for use until it has a topology. Empty for an external
 * connection, or if no first port is set.
 */
function listPlannedPorts(settings: WorkspaceSettings | undefined): number[] {
  return settings?.kind === 'local' && settings.port !== null
    ? listLocalClusterPorts(settings.port, settings.brokers, settings.controllers)
    : [];
}
