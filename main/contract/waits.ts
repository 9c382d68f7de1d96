// The duration of a client's wait, and its public form.

import type { Interval } from '../core/interval.ts';

/**
 * The bounds of a wait are proven. `estimate` lies between them, and is present if the client's habits suggest a longer
 * wait than `least`. It is never a bound, because an application can stop sending just as its leader fails.
 */
export type Wait = Interval & { readonly estimate?: number | undefined };

export type PublicPause = {
  readonly pauseMs: number | null;
  readonly isPauseMinimum: boolean;
  readonly isPauseMaximum: boolean;
};

/** A wait counts as exact if its bounds are this close. */
export const exactToleranceMs = 400;

/** Returns the shortest time for which the client probably waited. */
export const findLikelyMs = ({ least, estimate }: Wait): number => estimate ?? least;

/** Leaves out an estimate that adds nothing to the bounds. */
export function withEstimate({ least, most }: Interval, estimate: number): Wait {
  const isExact = least > 0 && most !== null && most - least <= exactToleranceMs;
  return estimate <= least || isExact ? { least, most } : { least, most, estimate };
}

/**
 * Returns a wait as one value, in the form of the public JSON. It takes the lower of two close values, because the
 * upper bound includes the rest that a steady producer would have taken anyway.
 */
export function toPublicPause(wait: Wait): PublicPause {
  const { least, most } = wait;
  if (most === null) return { pauseMs: least === 0 ? null : least, isPauseMinimum: least > 0, isPauseMaximum: false };
  const likelyMs = findLikelyMs(wait);
  const isPauseMaximum = most - likelyMs > (likelyMs === 0 ? 0 : exactToleranceMs);
  return { pauseMs: isPauseMaximum ? most : likelyMs, isPauseMinimum: false, isPauseMaximum };
}
