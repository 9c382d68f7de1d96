// Describes a drill before it has run.

import type { DrillSummary } from '../../main/contract/drill-views.ts';

/**
 * Returns a one-line description of a drill that does not reveal the outcome that the user has to predict. The drill's
 * lesson is used only if the drill has neither a situation nor prediction questions.
 */
export function drillPreviewText({ situation, questions, teaches }: DrillSummary): string {
  return situation ?? questions[0]?.ask ?? teaches;
}
