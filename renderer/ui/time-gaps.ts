// Finds the gaps where a chart must break its line, because a line across them would suggest data that was not
// measured.

/** An interval, in time or in chart coordinates. */
export type TimeGap = [from: number, to: number];

/** Returns each pair of consecutive times whose difference exceeds `maxGap`. */
export function findTimeGaps(times: readonly number[], maxGap: number): TimeGap[] {
  return times.flatMap((time, index): TimeGap[] => {
    const before = times[index - 1];
    return before !== undefined && time - before > maxGap ? [[before, time]] : [];
  });
}

/** Sorts gaps and merges those that touch or overlap. */
export function mergeGaps(gaps: readonly TimeGap[]): TimeGap[] {
  const joined: TimeGap[] = [];
  for (const [from, to] of [...gaps].sort(([one], [other]) => one - other)) {
    const last = joined.at(-1);
    if (last !== undefined && from <= last[1]) last[1] = Math.max(last[1], to);
    else joined.push([from, to]);
  }
  return joined;
}
