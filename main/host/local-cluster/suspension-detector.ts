// Notices that this process did not run for a while, because it was suspended or the computer was busy or asleep.
// The cause is unknown. Sessions expire during such a time although no client has failed.
//
// A late timer alone is no evidence, because macOS delays the timers of a background app by up to 10 s (App Nap) while
// its I/O continues. A suspension also needs a silence in which no report of a broker arrived.

import { suspensionMsMin } from '../../runtime/awake-clock.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';

const intervalMs = 2000;

export type SuspensionDetector = Pick<Timer, 'cancel'> & {
  /** Call this whenever the process is seen to run, as when a broker's report arrives. */
  noteActivity(): void;
};

/** Calls `onSuspension` after each suspension, with a duration that is up to two seconds too short. */
export function detectSuspensions(clock: Clock, onSuspension: (durationMs: number) => void): SuspensionDetector {
  const readTime = () => ({ monotonicMs: clock.monotonicMs(), wallMs: clock.wallMs() });
  let timer: Timer;
  let scheduled = readTime();
  let active = scheduled;
  const noteActivity = (): void => {
    const now = readTime();
    // On some systems, the monotonic clock stops while the computer sleeps.
    const msSince = (time: typeof now) => Math.max(now.monotonicMs - time.monotonicMs, now.wallMs - time.wallMs);
    const suspendedMs = Math.min(msSince(scheduled) - intervalMs, msSince(active));
    active = now;
    // The awake clock takes a long gap between its readings for a suspension too.
    clock.awake?.monotonicMs();
    if (suspendedMs >= suspensionMsMin) onSuspension(Math.round(suspendedMs));
  };
  const schedule = (): void => {
    scheduled = readTime();
    timer = clock.at(scheduled.monotonicMs + intervalMs, () => {
      noteActivity();
      schedule();
    });
  };
  schedule();
  return { noteActivity, cancel: () => timer.cancel() };
}
