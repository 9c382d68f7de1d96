// Parses the figures in the sentences of a result.

/** The named groups of a rule's pattern. */
export type Words = Readonly<Partial<Record<string, string>>>;

const unitsMs: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, min: 60_000 };

export const duration = String.raw`(?<duration>\d+ m \d+ s|[\d.]+ (?:ms|s|min))`;

export const parseDuration = (text = ''): number =>
  [...text.matchAll(/([\d.]+) (\w+)/g)].reduce(
    (sum, [, amount, unit = '']) => sum + Number(amount) * (unitsMs[unit] ?? NaN),
    0,
  );
