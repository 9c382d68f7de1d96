// Waits until this node has read all metadata that is known to be committed. Without this wait, a starting broker would
// create, truncate and delete logs for leadership changes that were superseded long ago.

import type { MetadataLoader } from '../metadata/metadata-loader.ts';
import type { LeaderAndEpoch, RaftListener } from '../raft/contract.ts';

/**
 * Resolves `whenCaughtUp` once the metadata loader has reached the high watermark. Register this raft listener after
 * the loader, so that the loader has applied each batch before the check runs.
 */
export class MetadataCatchUpListener<R> implements RaftListener<R> {
  readonly whenCaughtUp: Promise<void>;
  readonly #highWatermark: () => number | null;
  readonly #loader: MetadataLoader;
  #resolve: () => void = () => undefined;

  constructor(loader: MetadataLoader, highWatermark: () => number | null) {
    this.#loader = loader;
    this.#highWatermark = highWatermark;
    this.whenCaughtUp = new Promise((resolve) => (this.#resolve = resolve));
  }

  onCommit(): void {
    this.check();
  }

  onSnapshot(): void {
    this.check();
  }

  onLeaderChange(_leader: LeaderAndEpoch): void {
    this.check();
  }

  onShutdown(): void {}

  check(): void {
    const highWatermark = this.#highWatermark();
    // Keep waiting while the high watermark is 0, which means that a new cluster has not committed anything yet.
    if (highWatermark !== null && highWatermark > 0 && this.#loader.lastOffset + 1 >= highWatermark) this.#resolve();
  }
}
