// Derives from the logs how many duplicates the results of an act must state.

import type { FailureResultView } from '../../../../main/contract/episode-views.ts';
import type { Failure } from '../scenario.ts';
import type { Write } from '../writers.ts';

/** The number of copies of each record in the logs, by the record's id. */
type Copies = ReadonlyMap<string, number>;

/** A failure, with the copies that the logs held when it began. */
export type StartedFailure = { readonly failure: Failure; readonly atMs: number; readonly copies: Copies };

/** Returns the copies at the end of each result's period, which lasts until the first failure after its recovery. */
export function listCopiesBetween(results: readonly FailureResultView[], started: readonly StartedFailure[]): Copies[] {
  return results.flatMap(({ episode }) => started.find(({ atMs }) => atMs > (episode.endMs ?? Infinity))?.copies ?? []);
}

/** Sums the extra copies that each period added. A period that removes earlier duplicates does not lower the sum. */
export function countNewDuplicates(writes: readonly Write[], start: Copies, periodEnds: readonly Copies[]): number {
  let count = 0;
  let before = start;
  for (const after of periodEnds) {
    for (const { id } of writes) count += Math.max(0, (after.get(id) ?? 1) - (before.get(id) ?? 1));
    before = after;
  }
  return count;
}
