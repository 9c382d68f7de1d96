// Infers when a service handled each input. The logs have only the timestamps of inputs and results, but a service
// takes the inputs of a partition in order, so the results of an input's neighbors bound the time. The module does no
// I/O.

import type { InputPlace } from '../../contract/unanswered-inputs.ts';

export type MatchedInput = InputPlace & {
  readonly writtenMs: number;
  /** The timestamp of the input's earliest result, or null if it has none. */
  readonly resultMs: number | null;
};

export type TimedInput = {
  readonly input: MatchedInput;
  readonly previous: MatchedInput | undefined;
  /** Neither bound uses the input's own result, so that inputs with and without a result can be compared fairly. */
  readonly handledFromMs: number;
  /** Infinity if no later input of the partition has a result. */
  readonly handledByMs: number;
};

/** Takes the inputs of one partition in the order of their offsets. */
export function timeInputs(inputs: readonly MatchedInput[]): readonly TimedInput[] {
  let earliestLaterMs = Infinity;
  const upperBounds = inputs
    .toReversed()
    .map(({ resultMs }) => {
      const boundMs = earliestLaterMs;
      earliestLaterMs = Math.min(earliestLaterMs, resultMs ?? Infinity);
      return boundMs;
    })
    .reverse();
  let previousResultMs = -Infinity;
  return inputs.map((input, index) => {
    const handledByMs = upperBounds[index] ?? Infinity;
    const handledFromMs = Math.max(input.writtenMs, Math.min(previousResultMs, handledByMs));
    previousResultMs = input.resultMs ?? previousResultMs;
    return { input, previous: inputs[index - 1], handledFromMs, handledByMs };
  });
}

/** Returns the time from an input to its result, or null if there is no result. */
export function latencyOf(input: MatchedInput | undefined): number | null {
  return input === undefined || input.resultMs === null ? null : input.resultMs - input.writtenMs;
}

/** Counts the values of an ascending list that are at most `limit`. */
export function countAtMost(sorted: readonly number[], limit: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? Infinity) <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the largest of the values and zero. `Math.max` cannot take a long list as its arguments. */
export function largestOf(values: readonly number[]): number {
  return values.reduce((largest, value) => Math.max(largest, value), 0);
}
