// Finds the indexes of values with a gap on both sides. No line reaches them, so a chart must draw them as points.

type Value = number | null | undefined;

const isThere = (value: Value): boolean => typeof value === 'number';

export function findIsolatedPointIndexes(values: readonly Value[]): number[] {
  return values.flatMap((value, index) =>
    isThere(value) && !isThere(values[index - 1]) && !isThere(values[index + 1]) ? [index] : [],
  );
}
