// Chooses the drill or incident to suggest after a run, for the page and the HTML report.

import type { DrillRunRecord } from '../../contract/drill-views.ts';
import { nextDrillAfter } from './course.ts';

export type NextStep =
  | { readonly kind: 'drill'; readonly name: string; readonly lesson: string }
  /**
   * Suggests an incident. This is offered after another incident, after the last drill of the course, and after a drill
   * that is not part of the course.
   */
  | { readonly kind: 'incident'; readonly text: string };

export function chooseNextStep({ drill, verdict }: Pick<DrillRunRecord, 'drill' | 'verdict'>): NextStep {
  const next = nextDrillAfter(drill);
  if (next !== null) return { kind: 'drill', name: next.name, lesson: next.lesson.title };
  const text = verdict?.incident ? 'Another incident' : 'An incident with a hidden cause';
  return { kind: 'incident', text };
}
