// Chooses the few lines of the lag curve below the Consumers view.

import { findLargest, sumKnown } from './consumer-picture.ts';

export type LagLine = {
  readonly label: string;
  readonly isRest?: boolean;
  readonly values: readonly (number | null)[];
};

/** Each line has a value for each time. A null value is unknown, and breaks the line. */
export type LagHistory = { readonly timesMs: readonly number[]; readonly lines: readonly LagLine[] };

const namedMax = 3;

/** Keeps the lines whose peaks stand out, and adds up the others. */
export function summarizeLines(lines: readonly LagLine[]): readonly LagLine[] {
  if (lines.length <= namedMax) return lines;
  const ranked = lines
    .map((line) => ({ line, peak: findLargest(line.values) }))
    .sort((one, other) => other.peak - one.peak);
  const ordinaryPeak = ranked[Math.floor(ranked.length / 2)]?.peak ?? 0;
  const named = ranked.slice(0, namedMax).flatMap(({ line, peak }) => (peak > 3 * ordinaryPeak + 10 ? line : []));
  const others = lines.filter((line) => !named.includes(line));
  const values = others[0]?.values.map((_, index) => sumKnown(others.map((line) => line.values[index] ?? null))) ?? [];
  return [...named, { label: named.length > 0 ? 'Others' : 'Total', isRest: named.length > 0, values }];
}
