// Stores the checkpoints of a local cluster. Only a store on a locked directory can change them, and the
// brokers must be stopped during `save` and `restore`.
//
// Each checkpoint is a numbered directory with a copy of the log directories. It exists once its manifest has been
// written, and it supersedes any older one with the same name. A restore uses such a directory too:
//
// 1. It copies the checkpoint into the subdirectory `incoming`, and lets the caller prepare that copy. Until then, a
//    crash or a full disk changes nothing.
// 2. It writes the manifest, which commits the restore.
// 3. It moves the cluster's data into the directory, which thus becomes the state that an undo returns to.
// 4. It moves the contents of `incoming` into the cluster's directory.
//
// Steps 3 and 4 only rename, so they need no space. `recover` finishes them after a crash.

import { posix } from 'node:path';
import * as v from 'valibot';
import { checkpointNameLengthMax, type Checkpoint, type CheckpointList } from '../../contract/checkpoint-views.ts';
import { brokerEngineNameOf } from '../../core/settings/broker-engine.ts';
import { errorMessage } from '../../core/error-message.ts';
import { formatList } from '../../core/text/format.ts';
import { listNodes } from '../../core/nodes.ts';
import { copyDirectoryTree, directorySizeBytes } from '../../runtime/copy-tree.ts';
import { pause } from '../../runtime/pause.ts';
import { DiskError, type Runtime } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { estimateCopyBytes, freeSpaceAdvice, requireFreeSpace } from '../operations/free-space.ts';
import type { Operation } from '../operations/operation-kinds.ts';
import type { ClusterDirectory } from './cluster-directory.ts';
import type { LockedDirectory } from './locked-directory.ts';
import {
  checkpointDirectoryOf,
  checkpointsFolderOf,
  listCheckpointNumbers,
  listLogDirectories,
  removeDiscardedRecords,
  rewriteClusterId,
} from './own-files.ts';
import { initialVoters, type Topology } from './topology.ts';

/** Highwater's own files that describe the cluster's data, and must therefore change together with it. */
const companionFiles = [
  'highwater/restored.json',
  'highwater/seeds.json',
  'highwater/offsets.json',
  'highwater/jobs.json',
  'highwater/sent-letters.json',
  'highwater/throttles.json',
  'highwater/cordons.json',
  'highwater/cleanup-policies.json',
  'highwater/lag-history.json',
  'highwater/drills/made-topics.json',
  'highwater/drills/changed-quotas.json',
];

const manifestSchema = v.object({
  /** `undo` holds the state that a restore replaced. `discarded` holds the state that an undo replaced. */
  kind: v.picklist(['saved', 'undo', 'discarded']),
  name: v.string(),
  savedWallMs: v.number(),
  bytes: v.number(),
  /** The paths of the saved log directories and files, relative to the cluster's directory. */
  entries: v.array(v.union([v.pipe(v.string(), v.regex(/^node-\d+(-disk-\d+)?$/)), v.picklist(companionFiles)])),
  nodeIds: v.array(v.number()),
  voterIds: v.array(v.number()),
  engine: v.string(),
});
type Manifest = v.InferOutput<typeof manifestSchema>;
type Stored = Manifest & { readonly path: string };

/** The directories that hold log directories during a restore. */
export type RestoreDirectories = {
  readonly present: string;
  /** The state that the previous restore replaced, if it is still kept. */
  readonly undo: string | null;
  /** The copy that will replace the present state. */
  readonly incoming: string;
};

/** A virus scanner can keep a directory that was just written open for this long. */
const lockWaitMsMax = 60_000;
const lockPollIntervalMs = 250;
/** Matches a replica that is waiting for its removal. A broker only deletes such a directory when it starts. */
const deletedReplicaName = /-\d+\.[0-9a-f]{32}-delete$/;

type WritableStore = CheckpointStore<LockedDirectory>;

export class CheckpointStore<Directory extends ClusterDirectory = LockedDirectory> {
  readonly directory: Directory;
  readonly #runtime: Pick<Runtime, 'disk' | 'clock'>;
  readonly #dataDir: string;

  constructor(runtime: Pick<Runtime, 'disk' | 'clock'>, directory: Directory) {
    this.directory = directory;
    this.#runtime = runtime;
    this.#dataDir = directory.path;
  }

  list(): CheckpointList {
    const current = this.#listCurrent();
    const undo = current.find(({ kind }) => kind === 'undo');
    const checkpoints = current.filter(({ kind }) => kind === 'saved').map(toCheckpoint);
    const damaged = this.#listPaths().filter(
      (path) => this.#runtime.disk.exists(manifestPathOf(path)) && this.#read(path) === null,
    );
    return {
      checkpoints,
      undo: undo === undefined ? null : toCheckpoint(undo),
      ...(damaged.length > 0 && { damaged }),
    };
  }

  /** Returns the journal's entry for a save. Throws ClusterError if the copy does not fit on the disk. */
  planSave(): Operation {
    this.#requireSpaceFor(this.directory.logDirectories());
    return { kind: 'saveCheckpoint', argument: this.#nextNumber() };
  }

  /** Like `planSave`, for a restore or an undo. */
  planRestore(name: string | null): Operation {
    this.#requireSpaceFor([this.#find(name).path]);
    return name === null ? { kind: 'undoRestore' } : { kind: 'restore', argument: this.#nextNumber() };
  }

  planDelete(name: string): Operation {
    return { kind: 'deleteCheckpoint', argument: parseInt(posix.basename(this.#find(name).path), 10) };
  }

  /** Whether a planned operation has passed the point from which it can only be finished. */
  isCommitted({ kind, argument = 0 }: Operation): boolean {
    if (kind === 'undoRestore') return this.list().undo === null;
    const hasManifest = this.#runtime.disk.exists(manifestPathOf(checkpointDirectoryOf(this.#dataDir, argument)));
    return kind === 'deleteCheckpoint' ? !hasManifest : hasManifest;
  }

  #requireSpaceFor(paths: readonly string[]): void {
    requireFreeSpace(this.#runtime.disk, this.#dataDir, estimateCopyBytes(this.#runtime.disk, paths));
  }

  #nextNumber(): number {
    return (listCheckpointNumbers(this.#runtime.disk, this.#dataDir)[0] ?? 0) + 1;
  }

  /** Throws ClusterError if there is no checkpoint with this name. */
  get(name: string): Checkpoint {
    return toCheckpoint(this.#find(name));
  }

  /** Throws ClusterError if `save` would refuse this name. */
  requireSavable(name: string, replace: boolean): void {
    if (name === '' || name !== name.trim() || name.length > checkpointNameLengthMax || /\p{Cc}/u.test(name)) {
      const advice = `use 1 to ${checkpointNameLengthMax} characters on one line, without spaces at either end`;
      throw new ClusterError('BAD_NAME', `${JSON.stringify(name)} is not a valid checkpoint name`, advice);
    }
    if (replace || !this.list().checkpoints.some((each) => each.name === name)) return;
    throw new ClusterError('NAME_TAKEN', `the checkpoint "${name}" exists`, 'choose another name, or add --replace');
  }

  async save(this: WritableStore, name: string, topology: Topology, throwIfCancelled: () => void): Promise<Checkpoint> {
    const entries = this.#listClusterEntries();
    const manifest = await this.#create(async (path) => {
      let bytes = 0;
      for (const entry of entries) bytes += await this.#copy(`${this.#dataDir}/${entry}`, path, throwIfCancelled);
      return { ...this.#describe(topology), kind: 'saved', name, entries, bytes };
    });
    this.recover();
    return toCheckpoint(manifest);
  }

  /**
   * Returns the checkpoint that `restore` would use. Throws ClusterError if there is none, or if the cluster's nodes
   * have changed so that they cannot start on its data.
   */
  requireRestorable(name: string | null, topology: Topology): Checkpoint {
    const stored = this.#find(name);
    const { nodeIds, voterIds, engine } = this.#describe(topology);
    const refuse = (problem: string, advice: string): ClusterError =>
      new ClusterError('TOPOLOGY_DIFFERS', `${name === null ? 'the earlier state' : `"${name}"`} ${problem}`, advice);
    if (stored.engine !== engine) throw refuse(`was saved on ${stored.engine}`, 'change the engine back first');
    if (stored.voterIds.join() !== voterIds.join()) {
      throw refuse(`has the quorum voters ${formatList(stored.voterIds)}`, 'change the number of nodes back first');
    }
    const missing = stored.nodeIds.filter((id) => !nodeIds.includes(id));
    if (missing.length > 0) {
      throw refuse(`has data on removed brokers (${formatList(missing)})`, 'add brokers with these ids first');
    }
    return toCheckpoint(stored);
  }

  /** Restores a checkpoint, or undoes the last restore if `name` is null. The cluster keeps its id. */
  async restore(
    this: WritableStore,
    name: string | null,
    topology: Topology,
    throwIfCancelled: () => void,
    prepare?: (directories: RestoreDirectories) => Promise<void>,
  ): Promise<void> {
    const { disk } = this.#runtime;
    const source = this.#find(name);
    const entries = this.#listClusterEntries();
    await this.#create(async (path) => {
      const incoming = `${path}/incoming`;
      disk.makeDirectory(incoming);
      for (const entry of source.entries) {
        await this.#copy(`${source.path}/${posix.basename(entry)}`, incoming, throwIfCancelled);
        if (companionFiles.includes(entry)) disk.makeDirectory(`${this.#dataDir}/${posix.dirname(entry)}`);
        else rewriteClusterId(disk, `${incoming}/${entry}`, topology.clusterId);
      }
      const undo = this.#listCurrent().find(({ kind }) => kind === 'undo')?.path ?? null;
      await prepare?.({ present: this.#dataDir, undo, incoming });
      throwIfCancelled();
      disk.writeFileAtomic(`${incoming}/restored.json`, Buffer.from(`${this.#runtime.clock.wallMs()}\n`));
      disk.syncDirectory(incoming);
      const bytes = entries.reduce((sum, entry) => sum + directorySizeBytes(disk, `${this.#dataDir}/${entry}`), 0);
      const kind = name === null ? 'discarded' : 'undo';
      return { ...this.#describe(topology), kind, name: source.name, entries, bytes };
    });
    await this.recoverWhenUnlocked(throwIfCancelled);
  }

  delete(this: WritableStore, name: string): void {
    this.recover();
    this.#remove(this.#find(name).path);
  }

  /** Like `recover`, but waits while another program has the files open. A cancellation only ends the wait. */
  async recoverWhenUnlocked(this: WritableStore, throwIfCancelled: () => void = () => undefined): Promise<void> {
    const { clock } = this.#runtime;
    for (let waitedMs = 0; ; waitedMs += lockPollIntervalMs) {
      try {
        return this.recover();
      } catch (error) {
        if (!(error instanceof ClusterError) || !isLocked(error.cause) || waitedMs >= lockWaitMsMax) throw error;
        try {
          throwIfCancelled();
        } catch {
          throw error;
        }
      }
      await pause(clock, lockPollIntervalMs);
    }
  }

  /** Finishes a committed restore, and removes incomplete and superseded checkpoints. */
  recover(this: WritableStore): void {
    const { disk } = this.#runtime;
    const paths = this.#listPaths();
    const stored = paths.map((path) => this.#read(path));
    for (const [index, path] of paths.entries()) {
      if (!disk.exists(manifestPathOf(path)) || !disk.exists(`${path}/incoming`)) continue;
      const restore = stored[index];
      if (restore) this.#finishRestore(restore);
      else throw new ClusterError('DIRECTORY_DAMAGED', `${manifestPathOf(path)} of an unfinished restore is damaged`);
    }
    const kept = this.#listCurrent().flatMap(({ kind, path }) => (kind === 'discarded' ? [] : [path]));
    // Keep a directory whose manifest cannot be read, because a later version may have written it.
    const isObsolete = (path: string, index: number): boolean =>
      !disk.exists(manifestPathOf(path)) || (stored[index] !== null && !kept.includes(path));
    // Remove the oldest first. Otherwise a crash could bring back a checkpoint that a newer one had superseded.
    try {
      for (const path of paths.filter(isObsolete).reverse()) this.#remove(path);
    } catch (error) {
      // A directory that another program has open only takes up disk space. The next call removes it.
      if (!isLocked(error)) throw error;
    }
  }

  #finishRestore(restore: Stored): void {
    try {
      this.#swap(restore);
    } catch (error) {
      if (!isLocked(error)) throw error;
      const message = `the restore is unfinished, because ${error.path} is in use by another program or is not writable`;
      const advice = 'no data is lost: close that program and start the cluster, which finishes the restore';
      throw new ClusterError('COPY_FAILED', message, advice, error);
    }
  }

  /** Creates a numbered directory, lets `fill` copy data into it, and commits the manifest that `fill` returns. */
  async #create(fill: (path: string) => Promise<Manifest>): Promise<Manifest> {
    const { disk } = this.#runtime;
    const path = checkpointDirectoryOf(this.#dataDir, this.#nextNumber());
    try {
      disk.makeDirectory(path);
      const manifest = await fill(path);
      for (const each of [path, checkpointsFolderOf(this.#dataDir), `${this.#dataDir}/highwater`]) {
        disk.syncDirectory(each);
      }
      disk.writeFileAtomic(manifestPathOf(path), Buffer.from(`${JSON.stringify(manifest, null, 2)}\n`));
      return manifest;
    } catch (error) {
      this.#remove(path);
      if (!(error instanceof DiskError)) throw error;
      const advice = error.code === 'no-space' ? freeSpaceAdvice : null;
      const message = `the data could not be copied, so nothing was changed: ${errorMessage(error)}`;
      throw new ClusterError('COPY_FAILED', message, advice, error);
    }
  }

  #swap({ path, entries }: Stored): void {
    const { disk } = this.#runtime;
    const incoming = `${path}/incoming`;
    const syncAll = (): void => {
      const folders = ['', '/highwater', '/highwater/drills'].map((each) => `${this.#dataDir}${each}`);
      for (const each of [path, incoming, ...folders]) if (disk.exists(each)) disk.syncDirectory(each);
    };
    removeDiscardedRecords(disk, this.#dataDir);
    for (const entry of entries) {
      const kept = `${path}/${posix.basename(entry)}`;
      if (!disk.exists(kept)) disk.rename(`${this.#dataDir}/${entry}`, kept, 'no-wait');
    }
    syncAll();
    for (const name of disk.list(incoming)) {
      const target = `${this.#dataDir}/${companionFiles.find((each) => posix.basename(each) === name) ?? name}`;
      disk.rename(`${incoming}/${name}`, target, 'no-wait');
    }
    syncAll();
    disk.remove(incoming);
    disk.syncDirectory(path);
  }

  #copy(from: string, folder: string, throwIfCancelled: () => void): Promise<number> {
    const { disk, clock } = this.#runtime;
    const to = `${folder}/${posix.basename(from)}`;
    return copyDirectoryTree(disk, clock, from, to, throwIfCancelled, (name) => deletedReplicaName.test(name));
  }

  /** Removes the manifest first, so that a partly deleted checkpoint is never restored. */
  #remove(path: string): void {
    const { disk } = this.#runtime;
    if (disk.exists(manifestPathOf(path))) {
      disk.remove(manifestPathOf(path));
      disk.syncDirectory(path);
    }
    disk.removeTree(path);
  }

  #describe(topology: Topology): Pick<Manifest, 'savedWallMs' | 'nodeIds' | 'voterIds' | 'engine'> {
    return {
      savedWallMs: this.#runtime.clock.wallMs(),
      nodeIds: listNodes(topology).map(({ id }) => id),
      voterIds: initialVoters(topology).map(({ id }) => id),
      engine: brokerEngineNameOf(topology.engine),
    };
  }

  #listClusterEntries(): string[] {
    const { disk } = this.#runtime;
    const files = companionFiles.filter((file) => disk.exists(`${this.#dataDir}/${file}`));
    return [...listLogDirectories(disk, this.#dataDir), ...files];
  }

  #find(name: string | null): Stored {
    const current = this.#listCurrent();
    const found = current.find((each) =>
      name === null ? each.kind === 'undo' : each.kind === 'saved' && each.name === name,
    );
    if (found !== undefined) return found;
    if (name === null) throw new ClusterError('NO_CHECKPOINT', 'there is no restore to undo');
    const names = this.list().checkpoints.map((each) => `"${each.name}"`);
    const advice = names.length === 0 ? 'this cluster has no checkpoints' : `this cluster has ${formatList(names)}`;
    throw new ClusterError('NO_CHECKPOINT', `there is no checkpoint "${name}"`, advice);
  }

  /** Lists the newest checkpoint of each name, and the state that the latest restore or undo replaced. */
  #listCurrent(): Stored[] {
    const keyOf = ({ kind, name }: Stored): string | null => (kind === 'saved' ? name : null);
    const all = this.#listPaths().flatMap((path) => this.#read(path) ?? []);
    return all.filter((each) => all.find((other) => keyOf(other) === keyOf(each)) === each);
  }

  #listPaths(): string[] {
    const numbers = listCheckpointNumbers(this.#runtime.disk, this.#dataDir);
    return numbers.map((number) => checkpointDirectoryOf(this.#dataDir, number));
  }

  /** Returns null if the manifest is missing or invalid. */
  #read(path: string): Stored | null {
    const { disk } = this.#runtime;
    if (!disk.exists(manifestPathOf(path))) return null;
    const text = Buffer.from(disk.readFile(manifestPathOf(path))).toString('utf8');
    const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), manifestSchema), text);
    return parsed.success ? { ...parsed.output, path } : null;
  }
}

/** Windows reports a file that another program has open as a permission error. */
const isLocked = (error: unknown): error is DiskError =>
  error instanceof DiskError && (error.code === 'busy' || error.code === 'denied');
const manifestPathOf = (path: string): string => `${path}/checkpoint.json`;
const toCheckpoint = ({ name, savedWallMs, bytes }: Manifest): Checkpoint => ({ name, savedWallMs, bytes });
