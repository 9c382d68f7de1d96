// The few words about a drill's last run that fit on its card.

import type { DrillRunSummary } from '../../../../main/contract/drill-views.ts';
import { formatCount } from '../../../text/format.ts';
import { findShownRunState, runStateLabels } from '../drill-words.ts';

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
