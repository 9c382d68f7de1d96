// Waits for `ms` on the given clock, which may be simulated.

import type { Clock } from './runtime.ts';

export function pause(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => void clock.at(clock.monotonicMs() + ms, resolve));
}
