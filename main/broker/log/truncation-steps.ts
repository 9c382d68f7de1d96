// Rolls the producer state back for a truncation. That replays every batch since the last snapshot, which can be a
// gigabyte. A follower therefore builds the new state aside, in steps, and then truncates in one step. No request ever
// sees a log that is partly truncated.

import { minOffset, toOffset, type Offset } from '../../core/ids.ts';
import type { LogParts } from './log-parts.ts';
import { rebuildProducerState, rebuildProducerStateInSteps } from './producer-replay.ts';
import type { ProducerSnapshots } from './producer-snapshots.ts';

type TruncatedLog = { readonly name: string; readonly logStartOffset: Offset; readonly logEndOffset: Offset };

/** The producer state at the offset to which a log is about to be truncated. */
export type PreparedTruncation = { readonly producers: ProducerSnapshots };

/**
 * Returns null if the truncation needs no replay. The caller must not resume the steps after the log was closed,
 * appended to or truncated. If retention or compaction removes a segment between two steps, the replay starts again.
 */
export function* prepareTruncation(
  parts: LogParts,
  log: TruncatedLog,
  offset: number,
  nowMs: number,
): Generator<void, PreparedTruncation | null> {
  while (offset < log.logEndOffset && offset >= parts.segments.first.baseOffset) {
    const producers = parts.producers.draft();
    const segments = [...parts.segments.all];
    const steps = rebuildProducerStateInSteps({
      producers,
      segments,
      name: log.name,
      logStartOffset: minOffset(log.logStartOffset, toOffset(offset)),
      logEndOffset: toOffset(offset),
      nowMs,
      hadCleanShutdown: false,
    });
    while (segments.every((segment, index) => segment === parts.segments.all[index])) {
      if (steps.next().done === true) return { producers };
      yield;
    }
  }
  return null;
}

/** Sets the producer state to that at the end of a log that has just been truncated. */
export function rollBackProducers(
  { producers, segments }: LogParts,
  { name, logStartOffset, logEndOffset }: TruncatedLog,
  prepared: PreparedTruncation | null,
  nowMs: number,
): void {
  if (prepared?.producers.mapEndOffset === logEndOffset) return producers.adopt(prepared.producers);
  rebuildProducerState({
    producers,
    segments: segments.all,
    name,
    logStartOffset,
    logEndOffset,
    nowMs,
    hadCleanShutdown: false,
  });
}
