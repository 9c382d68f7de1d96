// Finds the indexes of values with a gap on both sides. No line reaches them, so a chart must draw them as points.

type Value = number | null | undefined;

const hasValue = (value: Value): boolean => typeof value === 'number';

/**
 * Returns the indexes of the values that a line chart must draw as dots, because they have a gap on both sides. A gap
 * is a missing value, or a step in `times` greater than `maxGap`.
 */
export function findIsolatedPointIndexes(
  values: readonly Value[],
  times: readonly number[] = [],
  maxGap = Infinity,
): number[] {
  const isJoined = (index: number, other: number): boolean =>
    hasValue(values[other]) && Math.abs((times[index] ?? 0) - (times[other] ?? 0)) <= maxGap;
  return values.flatMap((value, index) =>
    hasValue(value) && !isJoined(index, index - 1) && !isJoined(index, index + 1) ? [index] : [],
  );
}
