// Maps the ids of workspaces to their directories.

import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { listFormattedDirectories } from '../../cluster/supervisor/folder-shape.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { preferencesFileName } from './preference-files.ts';
import { userDrillsFolderName } from './user-drill-files.ts';
import { deriveUniqueWorkspaceId } from './workspace-file.ts';

const validId = /^[\w.-]{1,64}$/;

export class WorkspaceFolders {
  readonly #disk: Disk;
  readonly #root: string;
  /** The directory that the app was started with, unless it is directly inside the root. */
  readonly adopted: { readonly id: string; readonly path: string } | null;
  readonly homeId: string | null;

  constructor(disk: Disk, root: string, home: string | null) {
    this.#disk = disk;
    this.#root = root;
    const isInRoot = home === null || normalizeSlashes(home).replace(/\/[^/]*$/, '') === normalizeSlashes(root);
    const taken = () => new Set(this.#listNames().map(idOfFolder));
    this.adopted = isInRoot ? null : { id: deriveUniqueWorkspaceId(baseName(home), taken()), path: home };
    this.homeId = home === null ? null : (this.adopted?.id ?? idOfFolder(baseName(home)));
  }

  /** Lists the ids of the adopted directory and of all entries in the root, whether or not they are workspaces. */
  listIds(): string[] {
    return [...(this.adopted === null ? [] : [this.adopted.id]), ...this.#listNames().map(idOfFolder)];
  }

  pathOf(id: string): string {
    if (this.adopted?.id === id) return this.adopted.path;
    if (this.#disk.exists(`${this.#root}/${id}`)) return `${this.#root}/${id}`;
    return `${this.#root}/${this.#listNames().find((name) => idOfFolder(name) === id) ?? id}`;
  }

  idOf(path: string): string | null {
    return this.listIds().find((id) => normalizeSlashes(this.pathOf(id)) === normalizeSlashes(path)) ?? null;
  }

  /** Whether a directory holds settings, or the data or operation of a cluster that has lost them. */
  holdsWorkspace(id: string): boolean {
    const disk = this.#disk;
    const directory = new ClusterDirectory(this.pathOf(id), disk);
    if (['workspace.json', 'cluster.json'].some((name) => disk.exists(directory.file(name)))) return true;
    if (!disk.exists(directory.file(''))) return false;
    try {
      return directory.journal.listOperations().length + listFormattedDirectories(disk, directory.path).length > 0;
    } catch (error) {
      if (error instanceof DiskError) return false;
      throw error;
    }
  }

  #listNames(): string[] {
    const names = this.#disk.exists(this.#root) ? this.#disk.list(this.#root) : [];
    return names.filter((name) => name !== preferencesFileName && name !== userDrillsFolderName);
  }
}

/** A folder that the user has named, such as `orders copy`, gets a hash in its id, because an id appears in URLs. */
function idOfFolder(name: string): string {
  if (validId.test(name)) return name;
  const hash = Buffer.from(name).reduce((sum, byte) => (sum * 31 + byte) >>> 0, 0);
  return `${deriveUniqueWorkspaceId(name, new Set())}-${hash.toString(36)}`;
}

/** Normalizes slashes, because Windows accepts either kind. */
const normalizeSlashes = (path: string): string => path.replaceAll('\\', '/');

export function baseName(path: string): string {
  return path.split(/[\\/]/).filter(Boolean).at(-1) ?? path;
}
