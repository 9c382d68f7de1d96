// Stores workspaces on disk. Each workspace is a directory DIR, normally inside a common root directory, and has its
// name in `DIR/highwater/workspace.json`.
//
// A local cluster keeps its settings in `cluster.json`, so `highwater up --data DIR` runs the same cluster. A directory
// that `highwater up` created has no `workspace.json`, and is listed under its directory name.
//
// An external connection keeps its settings in `workspace.json` and its secrets in a separate file.

import type { ConnectionSecrets } from '../../contract/connection-views.ts';
import type { ExternalWorkspace, WorkspaceSettings } from '../../contract/workspace-views.ts';
import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { formatBootstrapServers, parseBootstrap } from '../../cluster/external/connection-settings.ts';
import type { Topology } from '../../cluster/supervisor/topology.ts';
import { randomUuid } from '../../wire/protocol/uuid.ts';
import type { Processes } from '../../runtime/processes.ts';
import { DiskError, type Runtime } from '../../runtime/runtime.ts';
import { workspacesMax } from '../../contract/workspace-views.ts';
import { noSecrets, readSecrets, secretNames, writeSecrets } from './connection-secrets.ts';
import { readIssuedIds, writeIssuedIds } from '../../cluster/supervisor/issued-ids-file.ts';
import { findNextProducerId } from '../restore/issued-ids.ts';
import { directorySizeBytes } from '../../runtime/copy-tree.ts';
import { CheckpointStore } from '../../cluster/supervisor/checkpoint-store.ts';
import { listNodePorts, listLocalClusterPorts } from './port-ranges.ts';
import { preferencesFileName } from './preference-files.ts';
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
};

export type WorkspaceStoreContents = {
  readonly workspaces: readonly StoredWorkspace[];
  readonly damaged: readonly { readonly path: string; readonly problem: string }[];
};

export class WorkspaceStore {
  readonly root: string;
  readonly #runtime: Runtime;
  readonly #processes: Processes;
  /**
   * The data directory that the app was started with. It is listed as an extra workspace under `id`. Null if the `home`
   * option is null, or if the directory is directly inside the workspace root.
   */
  readonly #adopted: { readonly id: string; readonly path: string } | null;

  /**
   * The workspace duplications in progress. If data is being copied, `ids` lists the source and target workspaces,
   * whose data must not change until the copy ends.
   */
  readonly #copies = new Set<{ readonly ids: string[]; readonly made: Promise<string> }>();
  #isClosed = false;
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
    const isInRoot = home === null || normalizeSlashes(home).replace(/\/[^/]*$/, '') === normalizeSlashes(options.root);
    this.#adopted = isInRoot
      ? null
      : { id: deriveUniqueWorkspaceId(baseName(home), new Set(this.#names())), path: home };
  }

  list(): WorkspaceStoreContents {
    const workspaces: StoredWorkspace[] = [];
    const damaged: { path: string; problem: string }[] = [];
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
        const advice = error instanceof ClusterError ? error.advice : null;
        damaged.push({ path, problem: [error.message, advice ?? ''].join('. ') });
      }
    }
    return { workspaces, damaged };
  }

  get(id: string): StoredWorkspace {
    if (!this.#ids().includes(id)) throw new ClusterError('UNKNOWN_WORKSPACE', `there is no workspace ${id}`);
    return this.#read(id);
  }

  pathOf(id: string): string {
    return this.#adopted?.id === id ? this.#adopted.path : `${this.root}/${id}`;
  }

  isAdopted(id: string): boolean {
    return this.#adopted?.id === id;
  }

  /** Returns the workspace id of a data directory, or null if it is not a workspace. */
  idOf(path: string): string | null {
    return this.#ids().find((id) => normalizeSlashes(this.pathOf(id)) === normalizeSlashes(path)) ?? null;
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
  create(file: WorkspaceFile, base = defaultDefinition): Promise<string> {
    return this.#runSerially(() => this.#create(file, base));
  }

  async #create(file: WorkspaceFile, base: ClusterDefinition): Promise<string> {
    const names = this.#names();
    if (names.length >= workspacesMax) {
      throw new ClusterError('TOO_MANY_WORKSPACES', `there are ${names.length} workspaces`, 'delete one first');
    }
    this.#requireFreeName(file.name, null);
    const id = deriveUniqueWorkspaceId(file.name, new Set([...names, this.#adopted?.id ?? '']));
    const directory = this.directoryOf(id);
    if (file.settings.kind === 'external') {
      this.#writeConnection(id, { ...file, settings: file.settings });
      return id;
    }
    const topology = await this.#place(applySettings(base, file.settings), file.settings.port, id, null);
    this.#runtime.disk.makeDirectory(directory.file('logs'));
    directory.writeTopology(topology);
    this.#writeFile(id, file);
    return id;
  }

  update(id: string, file: WorkspaceFile): Promise<void> {
    return this.#runSerially(() => this.#update(id, file));
  }

  async #update(id: string, file: WorkspaceFile): Promise<void> {
    const before = this.get(id);
    this.#requireFreeName(file.name, id);
    if (before.settings.kind !== file.settings.kind) {
      throw new ClusterError(
        'ANOTHER_KIND',
        `${before.name} is ${before.settings.kind} and can’t be changed to another kind`,
        'create a new one',
      );
    }
    if (file.settings.kind === 'external') return this.#writeConnection(id, { ...file, settings: file.settings });
    const directory = this.directoryOf(id);
    const known = directory.readTopology();
    if (known !== null && directory.hasData) requireSameNodes(before.name, known, file.settings);
    const definition = applySettings(known === null ? defaultDefinition : definitionOf(known), file.settings);
    directory.stageTopology(await this.#place(definition, file.settings.port, id, known), known);
    this.#writeFile(id, file);
  }

  /**
   * Creates a workspace with the same settings. The duplicate of a local cluster gets its own ports and, if `withData`
   * is true, a copy of the data.
   */
  async duplicate(id: string, name: string, withData: boolean): Promise<string> {
    const ids = withData ? [id] : [];
    const copy = { ids, made: this.#duplicate(id, name, withData, ids) };
    this.#copies.add(copy);
    try {
      return await copy.made;
    } finally {
      this.#copies.delete(copy);
    }
  }

  /** Whether the workspace is the source or target of a data copy in progress. */
  isBeingCopied(id: string): boolean {
    return [...this.#copies].some(({ ids }) => ids.includes(id));
  }

  async #duplicate(id: string, name: string, withData: boolean, ids: string[]): Promise<string> {
    const { settings } = this.get(id);
    const original = this.directoryOf(id);
    const topology = original.readTopology();
    const copy = await (settings.kind === 'external'
      ? this.create({ name, settings, secrets: this.secretsOf(id) })
      : this.create(
          { name, settings: { ...settings, port: null } },
          topology === null ? defaultDefinition : definitionOf(topology),
        ));
    ids.push(copy);
    const throwIfCancelled = (): void => {
      if (this.#isClosed)
        throw new ClusterError('COPY_ENDED', 'the app quit before the copy was complete', 'copy it again');
    };
    await fillDuplicate(this.#runtime, { original, copy: this.directoryOf(copy), withData, throwIfCancelled });
    return copy;
  }

  /**
   * Aborts the data copy of any workspace that is being duplicated, and resolves when the partial copies have been
   * deleted.
   */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled([...this.#copies].map(({ made }) => made));
  }

  /**
   * Moves a cluster to a free port range after a port conflict, and returns whether it did.
   *
   * The ports stay unchanged if the user chose them. They also stay unchanged if the cluster has data, because clients
   * may already know them.
   */
  reassignUnusedPorts(id: string): Promise<boolean> {
    return this.#runSerially(() => this.#reassignUnusedPorts(id));
  }

  async #reassignUnusedPorts(id: string): Promise<boolean> {
    const directory = this.directoryOf(id);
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
   * workspaces.
   */
  #runSerially<Result>(change: () => Promise<Result>): Promise<Result> {
    const changed = this.#lastChange.then(change);
    this.#lastChange = changed.catch(() => undefined);
    return changed;
  }

  /** Returns the number of bytes that a reset would free. */
  dataBytes(id: string): number {
    this.get(id);
    return this.directoryOf(id)
      .dataPaths()
      .reduce((sum, each) => sum + directorySizeBytes(this.#runtime.disk, each), 0);
  }

  /**
   * Deletes the Kafka log directories and the brokers' application logs, and returns the bytes freed. The name, the
   * settings, the checkpoints and the results of past drills are kept.
   */
  reset(id: string): number {
    // An interrupted restore would otherwise be finished at the next start, and bring its data into the empty cluster.
    new CheckpointStore(this.#runtime, this.get(id).path).recover();
    const freed = this.dataBytes(id);
    const directory = this.directoryOf(id);
    // Change the cluster id before deleting data. If the reset is interrupted, brokers reject the remaining old data
    // instead of serving it.
    const topology = directory.readTopology();
    if (topology !== null) {
      const issued = readIssuedIds(directory, topology.clusterId);
      const nextProducerId = Math.max(issued.nextProducerId, findNextProducerId(this.#runtime.disk, directory.path));
      if (nextProducerId > 0) writeIssuedIds(directory, topology.clusterId, { ...issued, nextProducerId });
      directory.writeTopology({ ...topology, clusterId: randomUuid(this.#runtime.random) });
    }
    directory.renameDocument('applied-project.json', 'project.json');
    for (const each of directory.dataPaths()) this.#runtime.disk.removeTree(each);
    return freed;
  }

  remove(id: string): void {
    const { path } = this.get(id);
    if (this.isAdopted(id)) {
      throw new ClusterError(
        'WORKSPACE_ELSEWHERE',
        `${path} was given on the command line and cannot be deleted in the app`,
        'reset it here, or remove the directory yourself',
      );
    }
    this.directoryOf(id).remove();
  }

  #read(id: string): StoredWorkspace {
    const directory = this.directoryOf(id);
    const { disk } = this.#runtime;
    const path = directory.file(fileName);
    const file = disk.exists(path) ? parseWorkspaceFile(Buffer.from(disk.readFile(path)).toString('utf8'), path) : null;
    const topology = directory.readTopology();
    const settings = topology === null ? file?.settings : settingsOf(topology);
    const pid = directory.readLiveSupervisor(this.#processes)?.supervisorPid ?? null;
    return {
      id,
      path: directory.path,
      secrets: settings?.kind === 'external' ? secretNames(this.intactSecretsOf(id) ?? noSecrets) : [],
      name: file?.name ?? this.#nameOf(directory.path),
      // A directory given on the command line has no stored settings until it is first started.
      settings: settings ?? { kind: 'local', brokers: 3, racks: [], profile: 'laptop', port: null, configs: {} },
      brokerIds: topology?.brokers.map((broker) => broker.id),
      ports: topology === null ? listPlannedPorts(settings) : listNodePorts(topology),
      runBy: pid === this.#processes.pid ? null : pid,
    };
  }

  /**
   * Saves an external connection. Secrets are optional, since an imported file may have none. Throws before writing
   * anything if the address is invalid.
   */
  #writeConnection(id: string, file: WorkspaceFile & { readonly settings: ExternalWorkspace }): void {
    const { disk } = this.#runtime;
    const directory = this.directoryOf(id);
    const secrets = file.secrets ?? noSecrets;
    const bootstrap = formatBootstrapServers(parseBootstrap(file.settings.bootstrap));
    disk.makeDirectory(`${directory.path}/highwater`);
    writeSecrets(disk, directory, secrets);
    this.#writeFile(id, { ...file, settings: { ...file.settings, bootstrap } });
  }

  #nameOf(path: string): string {
    return this.#homeDisplayName?.path === path ? this.#homeDisplayName.name : baseName(path);
  }

  #place(definition: ClusterDefinition, port: number | null, id: string, known: Topology | null): Promise<Topology> {
    const others = this.list().workspaces.filter((each) => each.id !== id);
    return placeCluster(this.#runtime, definition, { port, known, others });
  }

  #requireFreeName(name: string, self: string | null): void {
    const same = this.list().workspaces.find((each) => each.name === name && each.id !== self);
    if (same === undefined) return;
    throw new ClusterError('NAME_TAKEN', `a cluster named ${name} already exists`, 'choose another name');
  }

  #writeFile(id: string, file: WorkspaceFile): void {
    const path = this.directoryOf(id).file(fileName);
    this.#runtime.disk.writeFileAtomic(
      path,
      Buffer.from(serializeWorkspaceFile({ name: file.name, settings: file.settings })),
    );
  }

  directoryOf(id: string): ClusterDirectory {
    return new ClusterDirectory(this.pathOf(id), this.#runtime.disk);
  }

  #ids(): string[] {
    const { disk } = this.#runtime;
    const isWorkspace = (path: string) =>
      [fileName, 'cluster.json'].some((name) => disk.exists(`${path}/highwater/${name}`));
    const below = this.#names().filter((name) => isWorkspace(`${this.root}/${name}`));
    return this.#adopted === null ? below : [this.#adopted.id, ...below];
  }

  #names(): string[] {
    const { disk } = this.#runtime;
    const names = disk.exists(this.root) ? disk.list(this.root) : [];
    return names.filter((name) => /^[\w.-]{1,64}$/.test(name) && name !== preferencesFileName);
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

/** Normalizes slashes, because Windows accepts either kind. */
const normalizeSlashes = (path: string): string => path.replaceAll('\\', '/');

function baseName(path: string): string {
  return path.split(/[\\/]/).filter(Boolean).at(-1) ?? path;
}
