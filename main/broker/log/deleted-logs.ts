// Removes the `…-delete` directories of deleted logs after file.delete.delay.ms.

import { DiskError, type Clock, type Disk } from '../../runtime/runtime.ts';
import { fileInUseRetryMs } from './partition-directory.ts';

type Removal = { readonly path: string; readonly dueMs: number };

export class DelayedDirectoryRemover {
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #onFailure: (error: unknown) => void;
  #removals: Removal[] = [];

  constructor(disk: Disk, clock: Clock, onFailure: (error: unknown) => void) {
    this.#disk = disk;
    this.#clock = clock;
    this.#onFailure = onFailure;
  }

  add(path: string, delayMs: number): void {
    this.#removals.push({ path, dueMs: this.#clock.wallMs() + delayMs });
  }

  /**
   * Starts removing, in the background, the directories whose deletion delay has passed. Returns the time at which the
   * next directory is due for removal.
   */
  removeDue(nowMs: number): number {
    if (this.#removals.length === 0) return Number.POSITIVE_INFINITY;
    for (const { path, dueMs } of this.#removals) {
      if (dueMs <= nowMs) this.#disk.discard(path).catch((error: unknown) => this.#onRemovalFailed(path, error));
    }
    this.#removals = this.#removals.filter((removal) => removal.dueMs > nowMs);
    return Math.min(...this.#removals.map((removal) => removal.dueMs), Number.POSITIVE_INFINITY);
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
