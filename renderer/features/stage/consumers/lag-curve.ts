// Chooses the few lines of the lag curve below the Consumers view.

import type { GroupMetricsSample } from '../../../../main/contract/sample-views.ts';
import type { GroupView } from '../../../../main/contract/views.ts';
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

/** The newest sample is up to a second old. The curve ends on the group's current lags instead, which the rows above it show. */
export function buildLiveLagHistory(
  samples: readonly (Pick<GroupMetricsSample, 'lag' | 'partitionLags'> & { readonly wallMs: number })[],
  group: GroupView,
  topic: string,
): LagHistory {
  const last = samples.length - 1;
  const lines = group.partitions.flatMap(({ partition, lag, ...each }) => {
    const key = `${topic}-${partition}`;
    if (each.topic !== topic || samples[last]?.partitionLags[key] === undefined) return [];
    const values = samples.map(({ partitionLags }, index) => (index === last ? lag : (partitionLags[key] ?? null)));
    return { label: `P${partition}`, values };
  });
  const totals = samples.map(({ lag }, index) => (index === last ? group.totalLag : lag));
  return { timesMs: samples.map(({ wallMs }) => wallMs), lines: summarizeLiveLines(lines, totals) };
}

/** Chooses the lines of a live group, in which a partition without an offset would make every sum unknown. */
export function summarizeLiveLines(lines: readonly LagLine[], totals: LagLine['values']): readonly LagLine[] {
  const knownCount = lines.filter(({ values }) => values.at(-1) !== null).length;
  if (knownCount > 0 && knownCount === lines.length) return summarizeLines(lines);
  if (knownCount === 0 || totals.at(-1) !== null) return [{ label: 'Group', values: totals }];
  const values = totals.map((_, index) => {
    const known = lines.flatMap((line) => line.values[index] ?? []);
    return known.length === 0 ? null : sumKnown(known);
  });
  return [{ label: 'At least', values: omitFalls(values) }];
}

/** A lower bound that falls would look like a shrinking lag, although the unknown part may grow faster. */
export function omitFalls(bounds: LagLine['values']): LagLine['values'] {
  let highest = 0;
  return bounds.map((value) => {
    highest = value === null ? 0 : Math.max(highest, value);
    return value === highest ? value : null;
  });
}
