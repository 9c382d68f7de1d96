import type { DrillSummary } from '../../main/contract/drill-views.ts';

/**
 * Returns the one-line preview of a failure drill. `teaches` is the last resort, because it reveals the drill's
 * outcome.
 */
export function drillPreviewText({ situation, questions, teaches }: DrillSummary): string {
  return situation ?? questions[0]?.ask ?? teaches;
}
