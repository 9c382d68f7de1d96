// Removes the `…-delete` directories of deleted logs after file.delete.delay.ms.
//
// A cluster that runs only for a test suite never lives as long as the default delay. No request can still read a
// deleted log at a stop or a start, so both end that delay early. A longer delay was chosen deliberately, and is kept.

import { DiskError, type Clock, type Disk } from '../../runtime/runtime.ts';
import { defaultLogConfig } from './log-config.ts';
import { fileInUseRetryMs } from './partition-directory.ts';

type Removal = { readonly path: string; readonly dueMs: number; readonly mayEndEarly: boolean };

export class DelayedDirectoryRemover {
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #onFailure: (error: unknown) => void;
  readonly #removals = new Set<Removal>();
  readonly #inProgress = new Set<Promise<unknown>>();

  constructor(disk: Disk, clock: Clock, onFailure: (error: unknown) => void) {
    this.#disk = disk;
    this.#clock = clock;
    this.#onFailure = onFailure;
  }

  add(path: string, delayMs: number): void {
    const mayEndEarly = delayMs <= defaultLogConfig.fileDeleteDelayMs;
    this.#removals.add({ path, dueMs: this.#clock.wallMs() + delayMs, mayEndEarly });
  }

  /**
   * Starts removing, in the background, the directories whose deletion delay has passed, one per step. Returns the time
   * at which the next directory is due for removal.
   */
  *removeDue(nowMs: number): Generator<void, number> {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const removal of this.#removals) {
      if (removal.dueMs <= nowMs) yield this.#start(removal);
      else nextMs = Math.min(nextMs, removal.dueMs);
    }
    return nextMs;
  }

  /** Starts the removals that need not outlast a stop or a start. Returns null if none is in progress afterwards. */
  removeEarly(): Promise<unknown> | null {
    for (const removal of this.#removals) if (removal.mayEndEarly) this.#start(removal);
    return this.#inProgress.size === 0 ? null : Promise.all(this.#inProgress);
  }

  #start(removal: Removal): void {
    this.#removals.delete(removal);
    const done: Promise<unknown> = this.#disk
      .discard(removal.path)
      .catch((error: unknown) => this.#onRemovalFailed(removal.path, error))
      .finally(() => this.#inProgress.delete(done));
    this.#inProgress.add(done);
  }

  /**
   * Handles a failed removal of a deleted log's directory. The removal is retried later if another program, such as a
   * virus scanner, has the directory open.
   */
  #onRemovalFailed(path: string, error: unknown): void {
    if (error instanceof DiskError && error.code === 'busy') this.add(path, fileInUseRetryMs);
    else this.#onFailure(error);
  }
}
