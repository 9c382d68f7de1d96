// Waits until an admin change is visible on the brokers. Brokers apply a change shortly after the controller accepts
// it, so a page that reloaded immediately would show the old state. Producers also use this to wait for a new topic.

import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';

const defaultWithinMs = 2000;
const pollIntervalMs = 20;

/**
 * Calls `check` repeatedly until it returns true or `withinMs` has passed. A timeout does not throw: callers wait for a
 * change that the cluster has already accepted to become visible.
 */
export async function pollUntil(
  clock: Clock,
  check: () => Promise<boolean>,
  withinMs = defaultWithinMs,
): Promise<void> {
  const deadlineMs = clock.monotonicMs() + withinMs;
  while (clock.monotonicMs() < deadlineMs) {
    if (await check()) return;
    await pause(clock, pollIntervalMs);
  }
}
