// Checks what the texts of an act's results must state together: its totals, its causes and its colors.

import type { ActRecord } from './act-record.ts';
import { forEachResult, listProblems, sum, type Problems, type Rule, type Rules } from './rules.ts';

/** With acks=0, the count is a lower bound, and its records are not called acknowledged. */
const lostRecords = /(?:acknowledged records?|(?<=lost at least [\d,]+ )records?|records? (?:was|were) lost)/;

/** Returns the interval that a headline states before a noun, such as `lost 3 to 5 acknowledged records`. */
function readCount(summary: string, noun: string): readonly [least: number, most: number] | null {
  const match = new RegExp(`(at least |up to )?(?:([\\d,]+) to )?([\\d,]+) ${noun}`, 'i').exec(summary);
  if (match === null) return null;
  const [bound, least, value] = [match[1]?.toLowerCase(), match[2] ?? match[3], match[3]];
  const toNumber = (text = ''): number => Number(text.replaceAll(',', ''));
  return [bound === 'up to ' ? 0 : toNumber(least), bound === 'at least ' ? Infinity : toNumber(value)];
}

const causePatterns = {
  kill: /killed/,
  stop: /shut down/,
  freeze: /frozen/,
  hang: /stopped responding/,
  power: /lost power/,
  torn: /lost power/,
  wipe: /lost (its disk|their disks)/,
  move: /./,
};
const faultPatterns = {
  cut: /cut/,
  refuse: /refused/,
  flap: /flapped/,
  delay: /slowed down/,
  loss: /dropped packets/,
  bandwidth: /bandwidth/,
  hold: /held back/,
  error: /to fail (Produce|Heartbeat|OffsetCommit)/,
  'disk-full': /filled up/,
  'slow-disk': /slowed down/,
  'disk-error': /I\/O errors/,
  'clock-skew': /skewed/,
};

/** A summary has only the worst fact, and the result's sentences have the others. */
const listAccounts = ({ results }: ActRecord): string[] => results.map(({ sentences }) => sentences.join(' '));

/** A drill reports its own failures, so they need no result. */
const withoutDrill =
  (check: (act: ActRecord) => Problems): Rule =>
  (act) =>
    act.drillRows === null ? listProblems(check(act)) : [];

const checkTotal = (figure: 'lost' | 'duplicated', noun: string, unknown: RegExp): Rule =>
  withoutDrill((act) => {
    const counts = listAccounts(act).map((each) => readCount(each, noun) ?? [0, unknown.test(each) ? Infinity : 0]);
    const [least, most] = [sum(counts.map(([value = 0]) => value)), sum(counts.map(([, value = 0]) => value))];
    const truth = sum(act.truths.map((each) => each[figure]));
    return (truth < least || truth > most) && `stated ${least} to ${most}, true ${truth}`;
  });

const hasLost = ({ truths }: ActRecord): boolean => truths.some(({ lost }) => lost > 0);

export const headlineRules = {
  'the sentences state the total of lost records': checkTotal(
    'lost',
    lostRecords.source,
    /acks=0 may be lost|losses are unknown/i,
  ),
  'the sentences state the total of duplicates': checkTotal('duplicated', 'duplicates?', /duplicates are unknown/i),
  'the sentences mention rejected writes': withoutDrill(
    (act) =>
      act.truths.some(({ writes }) => writes.some(({ outcome, copies }) => outcome === 'rejected' && copies === 0)) &&
      !listAccounts(act).some((each) => each.includes('rejected')) &&
      'they are missing',
  ),
  'a loss has a warning color': withoutDrill(
    (act) => hasLost(act) && !act.results.some(({ hasLoss, mayHaveLoss }) => hasLoss || mayHaveLoss) && 'it has none',
  ),
  'only a loss is red': withoutDrill(
    (act) => !hasLost(act) && act.results.some(({ hasLoss }) => hasLoss) && 'no record was lost',
  ),
  'every action is named': withoutDrill((act) => {
    const { failures, results } = act;
    const text = results
      .flatMap(({ summary, sentences }) => (summary.includes(' other failures') ? sentences : summary))
      .join(' ');
    return failures
      .filter(({ kind }) => kind !== 'move')
      .map((each) => (each.kind === 'faults' ? faultPatterns[each.faults[0]?.kind ?? 'cut'] : causePatterns[each.kind]))
      .map((pattern) => !pattern.test(text) && `no cause matches ${pattern}`);
  }),
  'there are no more causes than actions': withoutDrill(({ failures, results }) => {
    const causes = sum(results.map(({ summary }) => summary.split(', then ').length));
    const isTooMany = causes > failures.length && failures.every(({ kind }) => kind !== 'move');
    return isTooMany && `${causes} causes for ${failures.length} actions`;
  }),
  'the sentences do not both state and deny a loss': (act) =>
    listAccounts(act).filter(
      (each) => /no acknowledged record/i.test(each) && /\d acknowledged|losses are unknown/i.test(each),
    ),
  'the sentences do not deny the records that expired in a producer': (act) =>
    act.truths.some(({ writes }) => writes.some(({ copies }) => copies === 0))
      ? listAccounts(act).filter((each) => /nothing (was|has been) lost/i.test(each))
      : [],
  'the summary and the headline state a loss': forEachResult(({ hasLoss, summary, headline = '' }) =>
    [summary, headline].map((text) => hasLoss && !/\blost (at least )?\d/.test(text) && `“${text}” omits it`),
  ),
  'a headline has a single figure for a duration': forEachResult(({ headline = '' }) => {
    const text = headline.replace(/(offline|reach the .*) for up to/, '');
    return /\d m?s to \d|(at least|up to) [\d.]+ m?s/.test(text) && `“${headline}” has none`;
  }),
  'a headline has a cause': forEachResult(({ headline, cause = '' }) => cause === '' && `“${headline}” has none`),
  'a relaunch or a restore has no result': ({ resultsAfterLaunch }) =>
    resultsAfterLaunch.map(({ summary }) => `it has the result “${summary}”`),
} satisfies Rules;
