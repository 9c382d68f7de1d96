// Majority arithmetic, kept separate so that it can be tested exhaustively. Raft's safety rests on the fact that any
// two majorities of the same voter set share a voter.

import { assertDefined } from '../../core/assert.ts';

/** The smallest number of voters that is more than half of `voterCount`. */
export function majoritySize(voterCount: number): number {
  return Math.floor(voterCount / 2) + 1;
}

/** Whether too many voters have rejected the candidate for it to reach a majority. */
export function isElectionLost(voterCount: number, refusals: number): boolean {
  return voterCount - refusals < majoritySize(voterCount);
}

/** The largest end offset that a majority has reached, given the synced end offset of every voter. */
export function majorityEndOffset(endOffsets: readonly number[]): number {
  const descending = [...endOffsets].sort((a, b) => b - a);
  return assertDefined(descending[majoritySize(endOffsets.length) - 1], 'end offset of a majority');
}
