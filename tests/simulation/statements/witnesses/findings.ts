// Collects the false statements of a run, and measures how precise the true ones are.

import type { Interval } from '../../../../main/core/interval.ts';
import { sumIntervals, wasHarmed } from './check-counts.ts';
import { findStatedPause, listLongWaits } from './check-pauses.ts';
import { listProducers, sum, type RowsAndTruths } from './rules.ts';

/** `width` is null if the stated interval has no upper bound. */
export type Count = { readonly figure: 'lost' | 'duplicated'; readonly truth: number; readonly width: number | null };
/** A producer's longest wait without any acknowledgement, and the bounds that were stated for it. */
export type Pause = { readonly isSteady: boolean; readonly truthMs: number; readonly stated: Interval };

export type Findings = {
  readonly pauses: Pause[];
  readonly problems: string[];
  readonly counts: Count[];
  /** The clauses that no rule matches, or for which the truth has nothing to compare. */
  readonly uncheckedClauses: string[];
  clauses: number;
  needlessRows: number;
  rows: number;
  waits: number;
};

export const createFindings = (): Findings => ({
  pauses: [],
  problems: [],
  counts: [],
  uncheckedClauses: [],
  clauses: 0,
  needlessRows: 0,
  rows: 0,
  waits: 0,
});

export function measureRows(input: RowsAndTruths, findings: Findings): void {
  for (const producer of listProducers(input)) {
    const { plan, truths, rows } = producer;
    for (const figure of plan.role === 'writer' ? (['lost', 'duplicated'] as const) : []) {
      const [least, most] = sumIntervals(rows.map((row) => row[figure]));
      const truth = sum(truths.map((each) => each[figure]));
      findings.counts.push({ figure, truth, width: most === Infinity ? null : most - least });
    }
    findings.rows += Number(rows.length > 0);
    findings.needlessRows += Number(rows.length > 0 && !wasHarmed(producer));
    for (const { truth, stuckMs } of listLongWaits(producer)) {
      findings.waits += 1;
      const isSteady = truth.plan.application === 'service';
      findings.pauses.push({ isSteady, truthMs: stuckMs, stated: findStatedPause(rows) });
    }
  }
}
