// Divides the texts of a result into clauses that each state one fact, and reads the figures in them.

import type { ActRecord, StatedResult } from './act-record.ts';

export type Clause = { readonly text: string; readonly result: StatedResult; readonly act: ActRecord };

/** The named groups of a pattern. A group that did not participate in the match is undefined. */
export type Parts = Readonly<Partial<Record<string, string>>>;

/** `isTrue` returns null if the truth has nothing to compare the clause with. */
export type ClauseRule = {
  readonly pattern: RegExp;
  readonly isTrue: (parts: Parts, clause: Clause) => boolean | null;
};

const separator =
  /(?<=\.) | after (?!an unclean|an error|the failure)|^After |, then |, followed by |, (?=with an unclean|and every|the leader’s log)|(?<=^In all), /;

export function listClauses(act: ActRecord): Clause[] {
  return act.results.flatMap((result) => {
    const { summary, headline, cause, lossNote, pauseNote, explanation, caveat, sentences } = result;
    return [summary, headline, cause, lossNote, pauseNote, explanation, caveat, ...sentences]
      .flatMap((text = '') => text.split(/(?<=\.) /))
      .flatMap((sentence) => sentence.replace(/\.$/, '').split(separator))
      .filter((text) => text !== '' && text !== 'In all')
      .map((text) => ({ text, result, act }));
  });
}

const duration = String.raw`[\d.]+ m?s|\d+ m \d\d s`;
const placeholders = {
  CLIENT: String.raw`“?(?<client>[^“”]+?)”?`,
  BROKERS: String.raw`brokers? (?<brokers>\d+(?:(?:, | and )\d+)*)`,
  OTHERS: String.raw`brokers? (?<others>\d+(?:(?:, | and )\d+)*)`,
  COUNT: String.raw`(?<count>(?:at least |up to |[\d,]+ to )?[\d,]+)`,
  DURATION: `(?:(?<sign>[≈≥≤]) )?(?<duration>${duration})`,
  INTERVAL: `(?<interval>${duration})`,
};

/** Builds a pattern for a whole clause, in which each placeholder, such as CLIENT, becomes a named group. */
export function matching(template: string): RegExp {
  const source = Object.entries(placeholders).reduce((text, [name, part]) => text.replace(name, part), template);
  return new RegExp(`^(?:${source})$`, 'i');
}

export const readIds = (list = ''): number[] => (list.match(/\d+/g) ?? []).map(Number);

export const readNames = (list = ''): string[] => list.split(/, | and /);

/** Reads a count such as `3`, `3 to 5`, `up to 5` or `at least 3`. */
export function readCount(text = ''): { readonly least: number; readonly most: number | null } {
  const [first = NaN, second = first] = readIds(text.replaceAll(',', ''));
  return { least: /^up to/i.test(text) ? 0 : first, most: /^at least/i.test(text) ? null : second };
}

/** Whether a duration such as `1.6 s` can be a value between `leastMs` and `mostMs` that was rounded to its last digit. */
export function isRounded(text: string | undefined, leastMs: number, mostMs = leastMs): boolean {
  const [value = NaN, seconds] = (text?.match(/[\d.]+/g) ?? []).map(Number);
  const [ms, stepMs] =
    seconds !== undefined
      ? [60_000 * value + 1000 * seconds, 1000]
      : text?.endsWith('ms')
        ? [value, 1]
        : [1000 * value, 100];
  // A figure may have been rounded to whole milliseconds first.
  const errorMs = stepMs / 2 + 0.5;
  return ms >= leastMs - errorMs && ms <= mostMs + errorMs;
}
