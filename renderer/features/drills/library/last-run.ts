// Finds a drill's last run, and describes it in the few words that fit on its card.

import { hashDrillSource } from '../../../../main/contract/drill-source.ts';
import type { DrillRunSummary, DrillSummary } from '../../../../main/contract/drill-views.ts';
import { formatCount } from '../../../text/format.ts';
import { findShownRunState, runStateLabels } from '../drill-words.ts';

/** Only a run of the same text counts, because any drill can take the name of another. `runs` is newest first. */
export function findLastRun<Run extends Pick<DrillRunSummary, 'drill' | 'sourceHash'>>(
  runs: readonly Run[],
  drill: Pick<DrillSummary, 'name' | 'source'> | undefined,
): Run | undefined {
  return runs.find((run) => run.drill === drill?.name && run.sourceHash === hashDrillSource(drill.source));
}

/** The text never claims that nothing was lost, because the ledgers do not count the records that a consumer skipped. */
export function describeLastRun(
  run: Pick<DrillRunSummary, 'state' | 'status' | 'outcome' | 'isDisturbed' | 'ledgers'>,
): string {
  const state = findShownRunState(run);
  const status = (run.status ?? runStateLabels[state]).toLowerCase();
  const lost = run.ledgers.reduce((sum, ledger) => sum + ledger.lostAcknowledged, 0);
  if (lost === 0 || (state !== 'passed' && state !== 'failed')) return status;
  return `${formatCount(lost)} lost${run.outcome === 'as-expected' || state === 'failed' ? `, ${status}` : ''}`;
}
