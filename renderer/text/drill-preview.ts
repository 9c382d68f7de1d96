// Describes a drill before it has run.

import type { DrillSummary } from '../../main/contract/drill-views.ts';

/**
 * Returns a one-line description of a drill that does not give away the answers to its prediction questions. The
 * drill's lesson is used only if it has neither a situation nor questions.
 */
export function drillPreviewText({ situation, questions, teaches }: DrillSummary): string {
  return situation ?? questions[0]?.ask ?? teaches;
}
