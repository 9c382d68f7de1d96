// Reports the data that a poll of the cluster could not fetch, so that a partial result does not look complete.

import type { ClusterView } from '../../../main/contract/views.ts';
import type { CommandConsole } from '../console.ts';

/** Prints the gaps that concern the result, and returns the exit code: 1 if there are any. */
export function reportMissingData(
  io: CommandConsole,
  view: ClusterView,
  isRelevant: (what: string) => boolean,
): number {
  const gaps = view.external?.gaps.filter(({ what }) => isRelevant(what)) ?? [];
  for (const { what, reason } of gaps) io.note(`highwater: unknown: ${what} (${reason})`);
  return gaps.length > 0 ? 1 : 0;
}

/** Formats a table cell whose value may be unknown. */
export const formatCell = (value: string | number | null | undefined): string => String(value ?? '–');
