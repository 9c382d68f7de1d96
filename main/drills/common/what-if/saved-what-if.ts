// The stored form of a what-if. Its drill, seed and changes repeat it, and the other fields list it among the runs.

import * as v from 'valibot';
import { upgradeDrillSource, upgradeStepName, upgradeStepSource } from '../upgrade-drill.ts';
import type { WhatIfChange } from './what-ifs.ts';

// The simulator refuses a change that does not suit the drill.
const changeSchema = v.custom<WhatIfChange>((each) => v.is(v.object({ kind: v.string() }), each));

/** Reads the change in a page address. An address without a readable one opens the original run. */
export function parseChanges(json: string): readonly WhatIfChange[] {
  const result = v.safeParse(v.pipe(v.string(), v.parseJson(), changeSchema), json);
  return result.success ? [result.output] : [];
}

function upgradeChange(change: WhatIfChange): WhatIfChange {
  if (change.kind === 'act') return { ...change, step: upgradeStepSource(change.step) };
  return change.kind === 'replace' ? { ...change, verb: upgradeStepName(change.verb) } : change;
}

export const savedWhatIfSchema = v.object({
  session: v.object({
    title: v.string(),
    source: v.pipe(v.string(), v.transform(upgradeDrillSource)),
    seed: v.number(),
    changes: v.pipe(v.array(v.pipe(changeSchema, v.transform(upgradeChange))), v.readonly()),
  }),
  state: v.picklist(['passed', 'failed']),
  status: v.string(),
  summary: v.string(),
  /** This field and `bar` are absent if they are unknown. */
  tone: v.optional(v.picklist(['ok', 'degraded', 'lost', 'muted'])),
  bar: v.optional(
    v.pipe(
      v.array(v.object({ from: v.number(), to: v.number(), kind: v.picklist(['failover', 'pause', 'loss']) })),
      v.readonly(),
    ),
  ),
  startedWallMs: v.number(),
  elapsedMs: v.number(),
});

export type SavedWhatIf = v.InferOutput<typeof savedWhatIfSchema>;
