// Polls until a condition holds, typically until an admin change has reached the brokers. Brokers apply a change
// shortly after the controller commits it, so a UI that reloaded immediately would show the old state.

import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';

const defaultTimeoutMs = 2000;
const pollIntervalMs = 20;

/**
 * Calls `check` repeatedly until it returns true or `withinMs` has passed. A timeout is not an error: the function
 * returns normally in both cases.
 */
export async function pollUntil(
  clock: Clock,
  check: () => Promise<boolean>,
  withinMs = defaultTimeoutMs,
): Promise<void> {
  const deadlineMs = clock.monotonicMs() + withinMs;
  while (clock.monotonicMs() < deadlineMs) {
    if (await check()) return;
    await pause(clock, pollIntervalMs);
  }
}
