// Decides when a snapshot is due, from the bytes committed and the time elapsed since the last one, like Kafka's
// SnapshotGenerator. No I/O.

export type SnapshotLimits = {
  readonly recordBytesBetweenSnapshotsMax: number;
  /**
   * The maximum time between snapshots. A snapshot is due only if there are new records. 0 disables time-based
   * snapshots.
   */
  readonly snapshotIntervalMaxMs: number;
};

/**
 * A stop takes a snapshot if the next start would otherwise replay this many bytes. Kafka's hourly snapshot never comes
 * in a cluster that runs for minutes, although each restart adds several records for every partition.
 */
const replayedBytesMax = 256 * 1024;

export class SnapshotPolicy {
  readonly #limits: SnapshotLimits;
  #bytes = 0;
  #sinceMs: number;

  constructor(limits: SnapshotLimits, nowMs: number) {
    this.#limits = limits;
    this.#sinceMs = nowMs;
  }

  addCommittedBytes(bytes: number): void {
    this.#bytes += bytes;
  }

  onSnapshotCreated(nowMs: number): void {
    this.#bytes = 0;
    this.#sinceMs = nowMs;
  }

  /**
   * Returns the reason why a snapshot is due, or null. None is due unless records were committed since the last one.
   */
  dueReason(nowMs: number, isStopping = false): string | null {
    if (this.#bytes === 0) return null;
    if (isStopping && this.#bytes >= replayedBytesMax) return 'the node is stopping';
    const { recordBytesBetweenSnapshotsMax, snapshotIntervalMaxMs } = this.#limits;
    if (this.#bytes >= recordBytesBetweenSnapshotsMax) return `max bytes were exceeded`;
    if (snapshotIntervalMaxMs > 0 && nowMs - this.#sinceMs >= snapshotIntervalMaxMs) {
      return `max time since last snapshot was exceeded`;
    }
    return null;
  }
}
