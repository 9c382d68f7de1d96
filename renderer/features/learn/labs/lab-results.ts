// Remembers the last run of each of a lab's drills in the cluster's preferences, because a cluster keeps only its
// latest runs.

import * as v from 'valibot';
import type { DrillRunSummary } from '../../../../main/contract/drill-views.ts';
import type { PreferenceStore } from '../../../state/preference-store.svelte.ts';

const count = v.number();
const resultSchema = v.object({
  runId: v.string(),
  startedWallMs: v.number(),
  state: v.picklist(['preparing', 'running', 'settling', 'passed', 'failed', 'aborted']),
  isDisturbed: v.exactOptional(v.literal(true)),
  ledgers: v.array(
    v.object({
      client: v.string(),
      sent: count,
      once: count,
      twice: count,
      lost: count,
      lostAcknowledged: count,
      unknown: count,
    }),
  ),
});
export type LabResult = v.InferOutput<typeof resultSchema>;

/** Returns the drill's latest result, which is either among `runs` or was remembered earlier. */
export function findLabResult(
  store: Pick<PreferenceStore, 'get'>,
  runs: readonly DrillRunSummary[],
  drill: string,
): LabResult | null {
  const remembered = store.get(`lab.${drill}`, v.nullable(resultSchema), null);
  const run = runs.find((each) => each.drill === drill && each.startedWallMs > (remembered?.startedWallMs ?? -1));
  return run === undefined ? remembered : v.parse(resultSchema, run);
}

export function rememberLabResult(
  store: Pick<PreferenceStore, 'get' | 'set'>,
  runs: readonly DrillRunSummary[],
  drill: string,
): void {
  store.set(`lab.${drill}`, findLabResult(store, runs, drill));
}
