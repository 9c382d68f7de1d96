// Defines the chart of what became of each client's records, for the page and the HTML report.

import type { DrillVerdict } from '../../contract/drill-views.ts';
import { formatCount } from './format.ts';
import type { StateTone } from './lane-types.ts';

export const ledgerChartTitle = 'What became of each client’s records';

export type LedgerBar = {
  readonly label: string;
  /**
   * One bar segment for each outcome that occurred. `share` is its record count divided by the total of the client that
   * sent the most records.
   */
  readonly parts: readonly { readonly text: string; readonly tone: StateTone; readonly share: number }[];
};

export function buildLedgerBars({ ledgers = [], producers }: DrillVerdict): readonly LedgerBar[] {
  const most = Math.max(1, ...ledgers.map(({ sent }) => sent));
  return ledgers.map(({ client, once, twice, lost, lostAcknowledged, unknown }) => {
    const acks = producers.find(({ producer }) => producer === client)?.acks;
    // A missing record that was never acknowledged is shown as failed and not as lost. The exception is acks=0, where
    // the client assumes that every sent record was written.
    const failed = acks === '0' ? 0 : lost - lostAcknowledged;
    const outcomes: readonly (readonly [number, string, StateTone])[] = [
      [once, 'written once', 'ok'],
      [twice, 'duplicated', 'degraded'],
      [lost - failed, 'lost', 'lost'],
      [failed, 'failed', 'degraded'],
      [unknown, 'unknown', 'muted'],
    ];
    return {
      label: acks === undefined ? client : `${client}, acks=${acks}`,
      parts: outcomes
        .filter(([count]) => count > 0)
        .map(([count, words, tone]) => ({ text: `${formatCount(count)} ${words}`, tone, share: count / most })),
    };
  });
}
