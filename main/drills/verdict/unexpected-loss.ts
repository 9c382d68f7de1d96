// Fails the run of a drill file that lost records and has no `expect`. Scripts read only `passed` and the exit code, so
// such a run must not look like a pass. Runs that Highwater composes, such as rehearsals, judge their losses themselves.

import type { DrillRunRecord } from '../../contract/drill-views.ts';
import type { DrillPlan } from '../planning/drill-plan.ts';

export function failUnexpectedLoss(
  record: DrillRunRecord,
  { expectations, incident }: Pick<DrillPlan, 'expectations' | 'incident'>,
): DrillRunRecord {
  const { verdict } = record;
  if (verdict?.passed !== true || expectations.length > 0 || incident !== null) return record;
  if (!verdict.measures['lost'] && !verdict.measures['recordsLost']) return record;
  return { ...record, state: 'failed', verdict: { ...verdict, passed: false, isLossUnexpected: true } };
}
