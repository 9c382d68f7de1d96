// Shows which data a poll of the cluster could not fetch, so that a partial result does not look complete.

import type { ClusterView, PollGap } from '../../../main/contract/views.ts';
import type { CommandConsole } from '../console.ts';

/**
 * Returns a description, with the reason, of each kind of data missing from `view`. Skips the kinds that `isRelevant`
 * rejects.
 */
export function listMissingData(view: ClusterView, isRelevant: (gap: PollGap) => boolean): readonly string[] {
  const gaps = view.external?.gaps.filter(isRelevant) ?? [];
  return gaps.map(({ what, reason }) => `${what} (${reason})`);
}

/**
 * Prints a note for each kind of data in `view` that could not be fetched. Kinds for which `isRelevant` returns false
 * are skipped. Returns the exit code: 1 if a note was printed, and 0 otherwise.
 */
export function reportMissingData(
  io: CommandConsole,
  view: ClusterView,
  isRelevant: (gap: PollGap) => boolean,
): number {
  const gaps = listMissingData(view, isRelevant);
  for (const gap of gaps) io.note(`highwater: unknown: ${gap}`);
  return gaps.length > 0 ? 1 : 0;
}

export const formatCell = (value: string | number | null | undefined): string => String(value ?? '–');
