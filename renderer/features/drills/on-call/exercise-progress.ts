// The outcome of the last attempt at each on-call exercise. It is an app-wide preference, because a cluster keeps only
// its latest runs.

import * as v from 'valibot';
import type { DrillRunSummary } from '../../../../main/contract/drill-views.ts';
import { incidentRunIdPrefix } from '../../../../main/contract/incident-views.ts';
import type { PreferenceStore } from '../../../state/preference-store.svelte.ts';

const attemptSchema = v.nullable(v.object({ status: v.string(), startedWallMs: v.number() }));
const readAttempt = (store: Pick<PreferenceStore, 'get'>, exercise: string) =>
  store.get(`onCall.${exercise}`, attemptSchema, null);

/** Returns null if the user has never finished the exercise. */
export function readExerciseOutcome(store: Pick<PreferenceStore, 'get'>, exercise: string): string | null {
  return readAttempt(store, exercise)?.status ?? null;
}

/** Stores the outcomes of the finished exercises among `runs`, unless a later attempt is already stored. */
export function recordExerciseOutcomes(
  store: Pick<PreferenceStore, 'get' | 'set'>,
  runs: readonly Pick<DrillRunSummary, 'runId' | 'drill' | 'status' | 'startedWallMs'>[],
): void {
  for (const { runId, drill, status, startedWallMs } of runs) {
    if (!runId.startsWith(incidentRunIdPrefix) || status === undefined) continue;
    if (startedWallMs > (readAttempt(store, drill)?.startedWallMs ?? -Infinity))
      store.set(`onCall.${drill}`, { status, startedWallMs });
  }
}
