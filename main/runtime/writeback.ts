// Models how an operating system writes dirty pages to the disk without a sync. Linux checks every 5 s for data that
// has been dirty for 30 s, so a change survives a simulated power loss once it is 30 to 35 s old.
//
// Linux then writes the whole file, including its newest pages. This model ages each change separately, which is the
// worst case. Otherwise a drill would lose nothing whenever the power failed just after a writeback.

/** The default of Linux's vm.dirty_expire_centisecs. */
const dirtyExpireMs = 30_000;
/** The default of Linux's vm.dirty_writeback_centisecs. */
const writebackIntervalMs = 5000;

/** Returns the time at which a change made at `changedMs` reaches the disk without a sync. */
export function writebackTimeMs(changedMs: number): number {
  return (Math.floor(changedMs / writebackIntervalMs) + 1) * writebackIntervalMs + dirtyExpireMs;
}

/**
 * The recent states of a file or directory, to which a power loss can roll it back. It keeps the state before the first
 * change of each writeback interval, and drops it when that change is written back, so it holds at most seven.
 */
export class DirtyHistory<State> {
  #entries: readonly { readonly writebackMs: number; readonly before: State }[] = [];

  get states(): State[] {
    return this.#entries.map(({ before }) => before);
  }

  /** Call this before every change. Returns true if it called `capture` to save the current state. */
  beforeChange(nowMs: number, capture: () => State): boolean {
    const writebackMs = writebackTimeMs(nowMs);
    if (this.#entries.at(-1)?.writebackMs === writebackMs) return false;
    this.#entries = this.#entries
      .filter((entry) => entry.writebackMs > nowMs)
      .concat({ writebackMs, before: capture() });
    return true;
  }

  /** Returns the state that writeback has put on the disk, or null if that is the current state. */
  stateOnDisk(nowMs: number): State | null {
    return this.#entries.find(({ writebackMs }) => writebackMs > nowMs)?.before ?? null;
  }

  clear(): void {
    this.#entries = [];
  }
}
