// Notices that this process did not run for a while, because it was suspended or the computer slept. Sessions expire
// during such a time although no client has failed.

import { suspensionMsMin } from '../runtime/awake-clock.ts';
import type { Clock, Timer } from '../runtime/runtime.ts';

const intervalMs = 2000;

/**
 * Calls `onSuspension` after each suspension, with a duration that is up to two seconds too short. The returned timer
 * ends the detection.
 */
export function detectSuspensions(clock: Clock, onSuspension: (durationMs: number) => void): Pick<Timer, 'cancel'> {
  let timer: Timer;
  const schedule = (): void => {
    const [dueMs, dueWallMs] = [clock.monotonicMs() + intervalMs, clock.wallMs() + intervalMs];
    timer = clock.at(dueMs, () => {
      // On some systems, the monotonic clock stops while the computer sleeps.
      const lateMs = Math.max(clock.monotonicMs() - dueMs, clock.wallMs() - dueWallMs);
      schedule();
      if (lateMs >= suspensionMsMin) onSuspension(Math.round(lateMs));
    });
  };
  schedule();
  return { cancel: () => timer.cancel() };
}
