// Rebuilds a log's producer state from a snapshot and the batches after it, at a start or for a truncation.

import type { Offset } from '../../core/ids.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { forEachStoredBatch } from './log-file.ts';
import type { ProducerSnapshots } from './producer-snapshots.ts';
import type { Segment } from './segment.ts';

/** The approximate number of bytes that one step of a replay reads. */
const bytesPerStep = 1024 * 1024;

type RebuildProducerStateOptions = {
  readonly producers: ProducerSnapshots;
  readonly segments: readonly Segment[];
  readonly name: string;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly nowMs: number;
  readonly hadCleanShutdown: boolean;
};

/** Rebuilds the producer state up to `logEndOffset` from the newest snapshot and the batches after it. */
export function rebuildProducerState(options: RebuildProducerStateOptions): void {
  const steps = rebuildProducerStateInSteps(options);
  while (steps.next().done !== true);
}

/** Like `rebuildProducerState`, but yields between chunks. It must not be resumed after a segment has been removed. */
export function* rebuildProducerStateInSteps(options: RebuildProducerStateOptions): Generator<void> {
  const { producers, segments, logStartOffset, logEndOffset } = options;
  const last = segments.at(-1);
  const snapshotAt = [segments.at(-2)?.baseOffset, last?.baseOffset].filter((offset) => offset !== undefined);
  if (producers.latestOffset === null && options.hadCleanShutdown) {
    // As in Kafka, assume that a cleanly closed log without producer snapshots has no producers. This avoids a full
    // scan.
    for (const offset of [...snapshotAt, logEndOffset]) {
      producers.mapEndOffset = offset;
      producers.take({ syncNow: false });
    }
    return;
  }
  const wasEmpty = producers.state.isEmpty && producers.mapEndOffset >= logEndOffset;
  producers.truncateAndReload(logStartOffset, logEndOffset, options.nowMs);
  if (logEndOffset > producers.mapEndOffset && !wasEmpty) {
    const from = producers.mapEndOffset;
    const first = Math.max(
      0,
      segments.findLastIndex((segment) => segment.baseOffset <= from),
    );
    for (const segment of segments.slice(first)) {
      if (segment.baseOffset >= logEndOffset) break;
      producers.mapEndOffset = Math.max(segment.baseOffset, producers.mapEndOffset, logStartOffset);
      if (snapshotAt.includes(segment.baseOffset)) producers.take({ syncNow: false });
      yield* replayProducers(segment, producers, logEndOffset, options.name);
    }
  }
  producers.mapEndOffset = logEndOffset;
  producers.take({ syncNow: false });
}

function* replayProducers(
  segment: Segment,
  producers: ProducerSnapshots,
  logEndOffset: number,
  name: string,
): Generator<void> {
  let position = segment.findBatch(producers.mapEndOffset)?.position ?? segment.sizeBytes;
  try {
    for (;;) {
      const stepEnd = position + bytesPerStep;
      let hasReachedEnd = false;
      position = forEachStoredBatch(segment.log, position, segment.sizeBytes, (batch, batchPosition) => {
        hasReachedEnd = batch.lastOffset >= logEndOffset;
        if (hasReachedEnd) return false;
        producers.state.replay(batch, name);
        return batchPosition + batch.sizeInBytes < stepEnd;
      });
      if (hasReachedEnd || position < stepEnd) return;
      yield;
    }
  } catch (error) {
    // Stop replaying this segment at a malformed batch, which consumers cannot read either. Such a batch can still
    // exist here, because recovery normally does not check segments that were already synced.
    if (!(error instanceof RecordsError)) throw error;
  }
}
