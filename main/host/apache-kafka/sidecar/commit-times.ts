// Estimates when a batch of the metadata log was committed, which Kafka does not record. That is normally just after its
// append, but a controller without a majority holds its decisions until the quorum is back. The module does no I/O.

import type { RecordBatch } from '../../../wire/records/record-batch.ts';

type FetchedBatch = Pick<RecordBatch, 'lastOffset' | 'partitionLeaderEpoch' | 'maxTimestamp'>;

/** A batch that waited for less than this may have been committed unobserved, just before its leader failed. */
const heldMsMin = 250;

export class CommitTimes {
  /** For each batch that was fetched before its commit, the last time at which it was known to be uncommitted. */
  readonly #uncommittedWallMs = new Map<number, number>();

  /** Takes the response to a fetch that was sent at `sentWallMs`, and returns its committed batches with their times. */
  takeCommitted<Batch extends FetchedBatch>(
    batches: readonly Batch[],
    highWatermark: number,
    sentWallMs: number,
  ): readonly (readonly [batch: Batch, commitWallMs: number])[] {
    const committed = batches.filter(({ lastOffset }) => lastOffset < highWatermark);
    const dated = committed.map((batch) => {
      const heldWallMs = this.#uncommittedWallMs.get(batch.lastOffset) ?? -Infinity;
      if (heldWallMs - batch.maxTimestamp < heldMsMin) return [batch, batch.maxTimestamp] as const;
      // A new leader commits the batches of earlier epochs together with its own first batch.
      const election = committed.find((each) => each.partitionLeaderEpoch > batch.partitionLeaderEpoch);
      return [batch, Math.max(heldWallMs, election?.maxTimestamp ?? -Infinity)] as const;
    });
    for (const offset of this.#uncommittedWallMs.keys())
      if (offset < highWatermark) this.#uncommittedWallMs.delete(offset);
    // A new leader has no high watermark until it has committed its first batch.
    if (highWatermark >= 0)
      for (const { lastOffset } of batches.slice(committed.length)) this.#uncommittedWallMs.set(lastOffset, sentWallMs);
    return dated;
  }
}
