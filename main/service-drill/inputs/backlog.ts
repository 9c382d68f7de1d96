// A failure delays inputs, and some services skip delayed inputs on purpose: a filter drops records that are too old,
// and a rate limit thins out a backlog. Such a service gives every input a result while the cluster is healthy, so only
// the timing distinguishes it from one that loses results. The module does no I/O.

import { countAtMost, largestOf, latencyOf, type TimedInput } from './input-timing.ts';

/** The tolerance for clocks, and for the time from taking an input to writing its result. */
const ageToleranceMs = 500;
const rateWindowMs = 1000;

/**
 * Returns a test of whether a service may have skipped an input on purpose. That is ruled out only if the service has
 * accepted an older input, and has written results twice as fast, at another time.
 */
export function createBacklogTest(
  inputs: readonly TimedInput[],
  healthy: readonly TimedInput[],
  timeErrorMs = 0,
): (missing: TimedInput) => boolean {
  const latencies = healthy.flatMap(({ input }) => latencyOf(input) ?? []).sort((one, other) => one - other);
  const usualMs = Math.max(0, latencies[Math.floor(latencies.length / 2)] ?? 0);
  const oldestAcceptedMs = largestOf(inputs.map(findLeastAgeWhenAccepted));
  const resultTimes = inputs.flatMap(({ input }) => input.resultMs ?? []).sort((one, other) => one - other);
  const countResults = (fromMs: number, untilMs: number): number =>
    countAtMost(resultTimes, untilMs) - countAtMost(resultTimes, fromMs - rateWindowMs - timeErrorMs);
  const peak = largestOf(resultTimes.map((atMs) => countResults(atMs, atMs)));

  return ({ input, handledFromMs, handledByMs }) => {
    const mayBeTooOld =
      Math.max(0, handledByMs - input.writtenMs) + timeErrorMs + usualMs + ageToleranceMs >= oldestAcceptedMs;
    // A limit with fixed windows lets twice its rate pass around the end of a window.
    return mayBeTooOld || 2 * countResults(handledFromMs, handledByMs) >= peak;
  };
}

/**
 * Returns the age that an input with a result had at least when the service took it. Its own result cannot show that,
 * because some clients set the timestamp again when they retry a send. The age is zero if results have the timestamps
 * of their inputs, as in Kafka Streams.
 */
function findLeastAgeWhenAccepted({ input, previous, handledFromMs }: TimedInput): number {
  const followsPrevious = (previous?.resultMs ?? Infinity) < (input.resultMs ?? -Infinity);
  return followsPrevious ? handledFromMs - input.writtenMs : 0;
}
