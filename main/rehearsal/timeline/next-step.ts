// Chooses the exercise to suggest after a drill has finished, in the app and in the HTML report.

import type { DrillRunRecord } from '../../contract/drill-views.ts';
import { nextDrillAfter } from './course.ts';

export type NextDrillSuggestion =
  | { readonly kind: 'drill'; readonly name: string; readonly lesson: string }
  /**
   * Suggests an incident: an exercise in which the user must diagnose a hidden fault. Used when `nextDrillAfter` has no
   * drill to suggest.
   */
  | { readonly kind: 'incident'; readonly text: string };

export function chooseNextStep({ drill, verdict }: Pick<DrillRunRecord, 'drill' | 'verdict'>): NextDrillSuggestion {
  const next = nextDrillAfter(drill);
  if (next !== null) return { kind: 'drill', name: next.name, lesson: next.lesson.title };
  const text = verdict?.incident ? 'Another incident' : 'An incident with a hidden cause';
  return { kind: 'incident', text };
}
