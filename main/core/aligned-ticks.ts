// Aligns periodic work across all processes on a machine without communication, by running it at multiples of its
// period on the monotonic clock. An idle cluster then wakes up together, works briefly and sleeps again. Spread over
// time, the same work costs 50 % more, because each process finds its CPU caches cold.

/** Returns the first multiple of `periodMs` after `nowMs`. */
export function nextAlignedTickMs(nowMs: number, periodMs: number): number {
  return (Math.floor(nowMs / periodMs) + 1) * periodMs;
}
