// Waits on a given clock, which may be simulated.

import type { Clock } from './runtime.ts';

export function pause(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => void clock.at(clock.monotonicMs() + ms, resolve));
}

/** Waits for `work`, but no longer than `ms`. The timer is cancelled afterwards, so it does not delay an exit. */
export function waitAtMost(
  clock: Pick<Clock, 'monotonicMs' | 'at'>,
  ms: number,
  work: Promise<unknown>,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = clock.at(clock.monotonicMs() + ms, resolve);
    void work.finally(() => timer.cancel()).then(() => resolve(), reject);
  });
}
