// Waits for a change to become visible. Brokers apply a change shortly after the controller accepts it, so a page that
// reloaded immediately would show the old state. Producers also use this to wait for a new topic.

import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';

const defaultWithinMs = 2000;
const pollIntervalMs = 20;

/** Polls until the check returns true. It returns normally on timeout, because the change has been made either way. */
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
