import type { DrillSummary } from '../../main/contract/drill-views.ts';

/**
 * Returns the one-line preview of a drill (a scripted failure scenario): its situation, or else its first quiz
 * question. Its lesson (`teaches`) is used only if both are missing, because it reveals the outcome.
 */
export function drillPreviewText({ situation, questions, teaches }: DrillSummary): string {
  return situation ?? questions[0]?.ask ?? teaches;
}
