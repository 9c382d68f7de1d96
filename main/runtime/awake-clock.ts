// Measures deadlines in the time during which this process runs. After the computer has slept, a deadline on the
// ordinary clock has passed although the awaited work had no chance to proceed.

import type { Clock } from './runtime.ts';

/** A shorter delay can be caused by a busy computer. */
export const suspensionMsMin = 5000;

/** Replaces the clock by its awake clock. The monotonic times of the two must never be compared. */
export function withAwakeClock<Owner extends { readonly clock: Clock }>(owner: Owner): Owner {
  return { ...owner, clock: owner.clock.awake ?? owner.clock };
}

/** Returns a reader of the time without suspensions. A long gap between two readings counts as one, so read it often. */
export function omitSuspensions(monotonicMs: () => number): () => number {
  let lastMs = monotonicMs();
  let awakeMs = lastMs;
  return () => {
    const nowMs = monotonicMs();
    const gapMs = nowMs - lastMs;
    if (gapMs > 0 && gapMs < suspensionMsMin) awakeMs += gapMs;
    lastMs = nowMs;
    return awakeMs;
  };
}
