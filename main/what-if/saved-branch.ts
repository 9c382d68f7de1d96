// The stored form of a branch. Its drill, seed and changes repeat it, and the other fields list it among the runs.

import * as v from 'valibot';
import type { BranchChange } from './branches.ts';

export const savedBranchSchema = v.object({
  session: v.object({
    title: v.string(),
    source: v.string(),
    seed: v.number(),
    // The simulator refuses a change that does not suit the drill.
    changes: v.pipe(
      v.array(v.custom<BranchChange>((each) => v.is(v.object({ kind: v.string() }), each))),
      v.readonly(),
    ),
  }),
  state: v.picklist(['passed', 'failed']),
  status: v.string(),
  summary: v.string(),
  startedWallMs: v.number(),
  elapsedMs: v.number(),
});

export type SavedBranch = v.InferOutput<typeof savedBranchSchema>;
