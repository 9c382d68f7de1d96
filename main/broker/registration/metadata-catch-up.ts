// Waits until this node has read all metadata that it knows to be committed. A starting broker needs this before it
// authorizes requests against the ACLs, and before it installs metadata publishers such as the controller registration.

import type { MetadataLoader } from '../metadata/metadata-loader.ts';
import type { LeaderAndEpoch, RaftListener } from '../raft/contract.ts';

/**
 * Resolves `whenCaughtUp` once the metadata loader has reached the high watermark. Register this raft listener after
 * the loader, so that the loader has applied each batch before the check runs.
 */
export class MetadataCatchUpListener<R> implements RaftListener<R> {
  readonly whenCaughtUp: Promise<void>;
  readonly #highWatermark: () => number | null;
  /**
   * The end offset of the snapshot that this node started from, or 0 if it had none. The snapshot may be outdated and
   * contain deleted ACLs, so the listener waits for a higher high watermark. That wait ends even in an idle cluster,
   * because the broker's registration adds a record.
   */
  readonly #initialHighWatermark: number;
  readonly #loader: Pick<MetadataLoader, 'lastOffset'>;
  #resolve: () => void = () => undefined;

  constructor(loader: Pick<MetadataLoader, 'lastOffset'>, highWatermark: () => number | null) {
    this.#loader = loader;
    this.#highWatermark = highWatermark;
    this.#initialHighWatermark = highWatermark() ?? 0;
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
    const highWatermark = this.#highWatermark() ?? 0;
    if (highWatermark > this.#initialHighWatermark && this.#loader.lastOffset + 1 >= highWatermark) this.#resolve();
  }
}
