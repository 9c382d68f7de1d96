// Describes a drill before it has run.

import type { DrillSummary } from '../../main/contract/drill-views.ts';

/** Returns a line that does not answer the drill's questions. A drill without questions has nothing to give away. */
export function drillPreviewText({ situation, questions, teaches }: DrillSummary): string {
  return situation ?? questions[0]?.ask ?? teaches;
}
