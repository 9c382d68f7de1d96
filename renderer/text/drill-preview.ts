import type { DrillSummary } from '../../main/contract/drill-views.ts';

/**
 * Returns a one-line description of a drill that has not run yet. The lesson (`teaches`) gives away the outcome, so it
 * is used only if the drill has neither a situation nor a question.
 */
export function drillPreviewText({ situation, questions, teaches }: DrillSummary): string {
  return situation ?? questions[0]?.ask ?? teaches;
}
