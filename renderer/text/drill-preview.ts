// Describes a drill before it has run.

import type { DrillSummary } from '../../main/contract/drill-views.ts';

/**
 * Returns a one-line description of a drill that does not give away its outcome. It prefers the drill's situation, then
 * its first question. The lesson (`teaches`) reveals the outcome, so it is the last resort.
 */
export function drillPreviewText({ situation, questions, teaches }: DrillSummary): string {
  return situation ?? questions[0]?.ask ?? teaches;
}
