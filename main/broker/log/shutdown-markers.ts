// Uses marker files to determine how the previous process on a log directory ended, and therefore which data recovery
// can trust:
// - After a clean shutdown, all records are synced. So are all other files, except those of the logs that
//   `.highwater-logs-to-recover` lists. Those logs are recovered as in the next two cases.
// - After a kill without a power loss, every completed write is intact, because it is still in the page cache.
// - Otherwise, only the data below the recovery points can be trusted.
//
// A lost marker only causes a more thorough recovery. A stale marker is dangerous, because it would make recovery skip
// torn data.

import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { joinPath } from './segment-names.ts';

const cleanShutdownName = '.kafka_cleanshutdown';
/**
 * The marker file that shows whether the machine has kept running. The marker becomes invalid when the machine restarts
 * or loses power.
 */
const powerMarkName = '.highwater-power-mark';
/** Lists the logs, one name per line, whose indexes, producer snapshot and leader epochs a shutdown left unsynced. */
const logsToRecoverName = '.highwater-logs-to-recover';

export class ShutdownMarkers {
  /** The broker epoch recorded by a clean shutdown (-1 if it recorded none). Null after an unclean shutdown. */
  readonly brokerEpoch: number | null;
  readonly hasKeptPower: boolean;
  readonly #logsToRecover: ReadonlySet<string>;
  readonly #disk: Disk;
  readonly #path: string;

  /** Reads and deletes the clean shutdown marker. */
  constructor(disk: Disk, path: string) {
    this.#disk = disk;
    this.#path = path;
    this.brokerEpoch = takeCleanShutdown(disk, path);
    this.#logsToRecover = takeLogsToRecover(disk, path);
    this.hasKeptPower = disk.hasKeptPower(this.#powerMark);
  }

  get wasClean(): boolean {
    return this.brokerEpoch !== null;
  }

  /** Whether the last shutdown synced every file of the named log, so that it needs no recovery. */
  wasFullySynced(logName: string): boolean {
    return this.wasClean && !this.#logsToRecover.has(logName);
  }

  /**
   * Writes the marker that lets the next start detect whether the machine lost power. Call it only after all logs are
   * open. If a full recovery is interrupted, the missing marker makes the next start repeat it.
   */
  markPower(): void {
    this.#disk.markPower(this.#powerMark);
  }

  /** Writes the clean shutdown marker. Call it only after all logs are closed and their records are synced. */
  noteCleanShutdown(brokerEpoch: number, logsToRecover: readonly string[]): void {
    // Sync the list of logs to recover before writing the clean shutdown marker. If only the marker survived a power
    // loss, the next start would trust the unsynced files of those logs.
    if (logsToRecover.length > 0)
      this.#disk.writeFileAtomic(joinPath(this.#path, logsToRecoverName), Buffer.from(logsToRecover.join('\n')));
    this.#disk.writeFileAtomic(
      joinPath(this.#path, cleanShutdownName),
      Buffer.from(JSON.stringify({ version: 0, brokerEpoch })),
    );
    // Keep the power marker if some logs need recovery. It lets the next start detect that no power was lost and skip
    // most checksum verification.
    if (logsToRecover.length === 0) this.#disk.remove(this.#powerMark);
  }

  /**
   * Removes the power marker after a disk error. The operating system may have dropped the failed writes, so the next
   * start must run a full recovery.
   */
  removePowerMarker(): void {
    try {
      this.#disk.remove(this.#powerMark);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
    }
  }

  get #powerMark(): string {
    return joinPath(this.#path, powerMarkName);
  }
}

function takeCleanShutdown(disk: Disk, path: string): number | null {
  const note = joinPath(path, cleanShutdownName);
  if (!disk.exists(note)) return null;
  const text = Buffer.from(disk.readFile(note)).toString('utf8');
  disk.remove(note);
  // Sync the removal of the clean shutdown marker. Otherwise a power loss could restore the marker, and the next start
  // would skip the recovery of partially written logs.
  disk.syncDirectory(path);
  const epoch = /"brokerEpoch"\s*:\s*(-?\d+)/.exec(text)?.[1];
  return epoch === undefined ? -1 : Number(epoch);
}

/**
 * Reads and deletes the list of logs to recover. The clean shutdown marker must be deleted first. A marker without the
 * list would make a later start trust those logs' unsynced files.
 */
function takeLogsToRecover(disk: Disk, path: string): Set<string> {
  const list = joinPath(path, logsToRecoverName);
  if (!disk.exists(list)) return new Set();
  const names = Buffer.from(disk.readFile(list)).toString('utf8').split('\n');
  disk.remove(list);
  return new Set(names);
}
