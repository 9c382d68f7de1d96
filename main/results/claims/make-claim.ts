// Turns evidence into a claim. Every claim of a live result or a drill is made here, so these rules hold for all:
//
// 1. A claim starts as unknown. Readings raise its lower bound, and only complete coverage gives it an upper one.
// 2. A pause needs an obstacle. A silence without one may be the client's own choice, so it proves nothing.

import type { BlindSpot, Claim, ClaimCause, ClaimMeasure, ClaimSubject } from '../../contract/claims.ts';
import { isDurationKey } from '../../contract/measures.ts';
import { findLikelyMs, withEstimate, type Wait } from '../../contract/waits.ts';
import { atLeast, largestInterval, sumIntervals } from '../../core/interval.ts';

/** One observed pause, or one part of a count. */
export type Reading = { readonly bounds: Wait; readonly cause: ClaimCause | null };

export type Evidence = {
  /** An empty list means that an observer was watching and saw nothing. Null means that none was watching. */
  readonly readings: readonly Reading[] | null;
  /** The most important one comes first. An entry is false if it does not apply. */
  readonly blindSpots?: readonly (BlindSpot | false)[];
};

/** The claim of a duration is about its longest reading, and that of a count is about their sum. */
export function makeClaim<Measure extends ClaimMeasure>(
  subject: ClaimSubject,
  measure: Measure,
  evidence: Evidence,
): Claim & { readonly measure: Measure } {
  const isDuration = isDurationKey(measure);
  const readings = (evidence.readings ?? []).map((each) => (isDuration ? requireObstacle(each) : each));
  const seen = (isDuration ? largestInterval : sumIntervals)(readings.map(({ bounds }) => bounds));
  const isObserved = evidence.readings !== null && seen.most !== null;
  const blindSpot = evidence.blindSpots?.find((each) => each !== false);
  const coverage = blindSpot ?? (isObserved ? 'complete' : 'notObserved');
  const [largest] = readings
    .filter(({ bounds, cause }) => bounds.most !== 0 && cause !== null)
    .sort((one, other) => findLikelyMs(other.bounds) - findLikelyMs(one.bounds));
  const proven = coverage === 'complete' ? seen : atLeast(seen.least);
  const bounds = withEstimate(proven, largest?.bounds.estimate ?? 0);
  return { subject, measure, bounds, coverage, cause: largest?.cause ?? null };
}

function requireObstacle({ bounds, cause }: Reading): Reading {
  return { bounds: cause === null ? { least: 0, most: bounds.most } : bounds, cause };
}
