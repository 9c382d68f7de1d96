// Keeps the user's drills as files that only their owner can read. A write names the version that it replaces, so
// windows and app instances that share the folder never overwrite each other's work.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { findFreeDrillFileName, isDrillFile } from '../../contract/drill-source.ts';
import type { UserDrill, UserDrillEndpointOutputs } from '../../contract/endpoints/user-drills.ts';
import { errorMessage } from '../../core/error-message.ts';
import { upgradeDrillSource } from '../../drills/common/upgrade-drill.ts';
import { DiskError, type Disk, type DiskErrorCode } from '../../runtime/runtime.ts';

/** The folder is beside those of the workspaces, whose derived ids never contain an underscore. */
export const userDrillsFolderName = '_drills';

/** This limit is far above that of a valid drill, so that a drill that has grown too long is still saved. */
const fileBytesMax = 4 * 1024 * 1024;
const isBundledName = (name: string): boolean => /^[a-z0-9][a-z0-9-]{0,99}$/.test(name);

const writeObstacles: Partial<Record<DiskErrorCode, readonly [cause: string, advice: string]>> = {
  denied: ['Highwater is not allowed to write there', 'make the folder and its files writable for your account'],
  'no-space': ['its disk is full', 'free some space'],
  busy: ['another program is using it', 'try again in a moment'],
};

export class UserDrillFiles {
  readonly directory: string;
  /** The folder for the user's versions of bundled drills. */
  readonly #changedDirectory: string;
  readonly #disk: Disk;

  constructor(disk: Disk, root: string) {
    this.#disk = disk;
    this.directory = `${root}/${userDrillsFolderName}`;
    this.#changedDirectory = `${this.directory}/changed`;
  }

  list(): Omit<UserDrillEndpointOutputs['userDrills.list'], 'directory'> {
    const drills: UserDrill[] = [];
    const problems: string[] = [];
    for (const name of this.#listNames()) {
      try {
        drills.push({ name, source: upgradeDrillSource(this.#read(name)) });
      } catch (error) {
        if (!(error instanceof DiskError)) throw error;
        problems.push(errorMessage(error));
      }
    }
    return { drills, problems };
  }

  /**
   * Returns the name under which the text was saved. It differs from `name` if that is no valid file name, or if its
   * file holds another text than `previous`. A failure leaves the previous version in place.
   */
  save(name: string, source: string, previous: string | null): string {
    const bytes = Buffer.from(source);
    if (bytes.length > fileBytesMax)
      throw new ClusterError('DRILL_TOO_LARGE', `${name} is larger than ${fileBytesMax / 2 ** 20} MB`, 'shorten it');
    return this.#whileLocked(() => {
      const names = this.#listNames();
      // A file that already has the text is reused, so a request that is repeated after a lost response adds no copy.
      const holds = (each: string, text: string | null): boolean => names.includes(each) && this.#holds(each, text);
      // Some file systems ignore case and Unicode normalization.
      const fold = (each: string): string => each.normalize().toLowerCase();
      const isTaken = (each: string): boolean =>
        names.some((other) => fold(other) === fold(each)) && !holds(each, source);
      const keepsName = holds(name, previous) || (isBundledName(name) && !isTaken(name));
      const target = keepsName ? name : findFreeDrillFileName(name, isTaken);
      if (isBundledName(target)) this.#disk.makeDirectory(this.#changedDirectory);
      this.#disk.writeFileAtomic(this.#pathOf(target), bytes);
      return target;
    });
  }

  /** Throws ClusterError if the file holds another text than `previous`. */
  delete(name: string, previous: string | null): void {
    this.#whileLocked(() => {
      if (!this.#listNames().includes(name)) return;
      if (!this.#holds(name, previous))
        throw new ClusterError('DRILL_CHANGED', `${name} was changed elsewhere`, 'check it, and delete it again');
      this.#disk.remove(this.#pathOf(name));
    });
  }

  #whileLocked<Result>(change: () => Result): Result {
    try {
      this.#disk.makeDirectory(this.directory);
      const lock = this.#disk.lock(`${this.directory}/.lock`);
      try {
        return change();
      } finally {
        lock.release();
      }
    } catch (error) {
      const [cause, advice] = (error instanceof DiskError ? writeObstacles[error.code] : undefined) ?? [];
      if (cause === undefined) throw error;
      // A notice shows no code for `REQUEST_FAILED`.
      throw new ClusterError(
        'REQUEST_FAILED',
        `the folder ${this.directory} cannot be changed, because ${cause}`,
        advice,
      );
    }
  }

  #listNames(): string[] {
    const list = (directory: string): string[] => (this.#disk.exists(directory) ? this.#disk.list(directory) : []);
    const changed = list(this.#changedDirectory).flatMap((file) => (file.endsWith('.yaml') ? file.slice(0, -5) : []));
    return [...list(this.directory).filter(isDrillFile), ...changed.filter(isBundledName)];
  }

  /** A file that cannot be read holds an unknown text, which must not be replaced. */
  #holds(name: string, text: string | null): boolean {
    try {
      if (text === null) return false;
      const [stored, expected] = [this.#read(name), Buffer.from(text).toString('utf8')];
      // The caller has either written the text, or got it upgraded from `list`.
      return stored === expected || upgradeDrillSource(stored) === expected;
    } catch (error) {
      if (error instanceof DiskError) return false;
      throw error;
    }
  }

  #read(name: string): string {
    return Buffer.from(this.#disk.readFile(this.#pathOf(name), fileBytesMax)).toString('utf8');
  }

  #pathOf(name: string): string {
    return isBundledName(name) ? `${this.#changedDirectory}/${name}.yaml` : `${this.directory}/${name}`;
  }
}
