// Finds the known name that is closest to a misspelled one. The module does no I/O.

/**
 * Returns the name with the smallest edit distance, ignoring letter case. Returns null if that distance exceeds about a
 * third of the input's length.
 */
export function findClosestName(written: string, names: readonly string[]): string | null {
  let best: string | null = null;
  let smallestDistance = Math.max(1, Math.floor(written.length / 3)) + 1;
  for (const name of names) {
    const distance = editDistance(written.toLowerCase(), name.toLowerCase());
    if (distance >= smallestDistance) continue;
    smallestDistance = distance;
    best = name;
  }
  return best;
}

/** The Levenshtein distance. */
function editDistance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, index) => index);
  for (const [index, letter] of [...one].entries()) {
    const next = [index + 1];
    for (const [column, wanted] of [...other].entries()) {
      const changed = (row[column] ?? 0) + (letter === wanted ? 0 : 1);
      next.push(Math.min(changed, (row[column + 1] ?? 0) + 1, (next[column] ?? 0) + 1));
    }
    row = next;
  }
  return row.at(-1) ?? 0;
}
