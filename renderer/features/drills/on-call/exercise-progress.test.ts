import * as v from 'valibot';
import { expect, test } from 'vitest';
import type { PreferenceStore } from '../../../state/preference-store.svelte.ts';
import { readExerciseOutcome, recordExerciseOutcomes } from './exercise-progress.ts';

test('the latest outcome of an exercise outlives its run, and only a finished exercise replaces it', () => {
  const entries = new Map<string, unknown>();
  const store: Pick<PreferenceStore, 'get' | 'set'> = {
    get: (name, schema, fallback) => v.parse(schema, entries.get(name) ?? fallback),
    set: (name, value) => void entries.set(name, value),
  };
  const drill = 'incident-disk';
  recordExerciseOutcomes(store, [{ runId: 'incident-b2', drill, status: 'Fixed', startedWallMs: 2 }]);
  recordExerciseOutcomes(store, [
    { runId: 'incident-disk-d4', drill: 'other', startedWallMs: 4 },
    { runId: 'incident-c3', drill, startedWallMs: 3 },
    { runId: 'incident-a1', drill, status: 'Not fixed', startedWallMs: 1 },
  ]);
  recordExerciseOutcomes(store, []);
  expect([readExerciseOutcome(store, drill), readExerciseOutcome(store, 'other')]).toEqual(['Fixed', null]);
});
