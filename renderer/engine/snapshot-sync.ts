// Keeps the page's copy of the cluster state in sync, using a snapshot followed by numbered deltas. A gap in the
// numbers or a full buffer triggers a new snapshot. The class does no I/O; the caller executes the steps that it
// returns.

import type { ClusterDelta, ClusterView } from '../../main/contract/views.ts';

/** Maximum number of deltas buffered while a snapshot request is in flight. */
export const bufferedDeltasMax = 1_000;

export type SnapshotSyncAction =
  | { readonly do: 'nothing' }
  | { readonly do: 'request-snapshot' }
  | { readonly do: 'replace'; readonly view: ClusterView; readonly deltas: readonly ClusterDelta[] }
  | { readonly do: 'apply'; readonly delta: ClusterDelta };

export class SnapshotSync {
  /**
   * The sequence number of the last snapshot or delta applied to the UI's copy of the cluster state, or null while a
   * snapshot is needed.
   */
  #last: number | null = null;
  #buffer: ClusterDelta[] = [];
  #waiting = false;

  /**
   * Call this on every connect and reconnect. The UI's copy of the cluster state may be stale, so this returns the
   * action `request-snapshot`.
   */
  onConnected(): SnapshotSyncAction {
    return this.#restart();
  }

  onDisconnected(): void {
    this.#last = null;
    this.#waiting = false;
    this.#buffer = [];
  }

  onDelta(delta: ClusterDelta): SnapshotSyncAction {
    if (this.#waiting) {
      if (this.#buffer.length >= bufferedDeltasMax) return this.#restart();
      this.#buffer.push(delta);
      return { do: 'nothing' };
    }
    if (this.#last === null || delta.number <= this.#last) return { do: 'nothing' };
    if (delta.number !== this.#last + 1) return this.#restart();
    this.#last = delta.number;
    return { do: 'apply', delta };
  }

  onSnapshot(number: number, view: ClusterView): SnapshotSyncAction {
    if (!this.#waiting) return { do: 'nothing' };
    const newer = this.#buffer.filter((delta) => delta.number > number);
    let expected = number;
    for (const delta of newer) {
      expected += 1;
      if (delta.number !== expected) return this.#restart();
    }
    this.#waiting = false;
    this.#buffer = [];
    this.#last = expected;
    return { do: 'replace', view, deltas: newer };
  }

  #restart(): SnapshotSyncAction {
    this.#last = null;
    this.#buffer = [];
    this.#waiting = true;
    return { do: 'request-snapshot' };
  }
}
