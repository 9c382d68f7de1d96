// Limits how long a slow disk can block one event-loop iteration.

import type { Clock } from '../runtime.ts';

/** Longer than Kafka's default session timeout, so that a broker with a slow disk can still be fenced. */
const iterationBudgetMs = 10_000;

/**
 * Returns a function that blocks, until the delays of one event-loop iteration have used up a budget. A broker reads the
 * command that heals a slow disk only between iterations, and one iteration can serve a backlog of hundreds of writes.
 */
export function createBoundedBlock(clock: Pick<Clock, 'soon'>, block: (ms: number) => void): (ms: number) => void {
  let blockedMs = 0;
  return (ms) => {
    if (ms <= 0 || blockedMs >= iterationBudgetMs) return;
    if (blockedMs === 0) clock.soon(() => (blockedMs = 0));
    blockedMs += ms;
    block(ms);
  };
}
