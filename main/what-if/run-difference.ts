// States how two runs differ.

import type { DrillVerdict } from '../contract/drill-views.ts';
import { capitalize, formatCount, formatDuration, formatList } from '../core/format.ts';
import { splitRunFailure } from '../wording/verdict-headline.ts';

type NamedMeasure = readonly [measure: string, noun: string];

/** The figures that the sentence compares, most important first. */
const comparedMeasures: readonly NamedMeasure[] = [
  ['lost', 'lost records'],
  ['recordsLost', 'records without a result'],
  ['failed', 'failed writes'],
  ['duplicated', 'duplicates'],
  ['reordered', 'records out of order'],
  ['writesUnavailableMs', 'the longest wait for a write'],
  ['offlineMs', 'the time offline'],
];
/** Durations vary between identical runs, so the sentence ignores a difference below this time or this share. */
const noise = { ms: 500, share: 0.25 };
/** Two simulated runs of one seed differ only by the change, so smaller differences and more figures count. */
const simulatedNoise = { ms: 150, share: 0 };
const consumerMeasures: readonly NamedMeasure[] = [
  ['skipped', 'records never processed'],
  ['copiesLost', 'records without a copy'],
  ['copiesDuplicated', 'extra copies'],
  ['deliveredAgain', 'records read again'],
  ['unownedMs', 'the longest time without a consumer'],
  ['readsUnavailableMs', 'the longest stall of reads'],
  ['drainMs', 'the time to drain the lag'],
  ['maxLag', 'the highest lag'],
];
const clausesMax = 3;

/** States how a run differs from another. `opening` names the difference between their files, if there is just one. */
export function describeRunDifference(
  other: DrillVerdict,
  run: DrillVerdict,
  opening = 'compared with the other run',
): string {
  // The figures of a run that ended early cover fewer steps, so they cannot be compared.
  if (run.failure !== null || other.failure !== null) {
    const { reason } = splitRunFailure(run.failure ?? other.failure ?? '');
    const outcome = run.failure === null ? 'this run finished, but the other did not' : 'this run did not finish';
    return capitalize(`${opening}, ${outcome}: ${reason}.`);
  }
  const toPair = ([measure, noun]: NamedMeasure) => {
    const [before = null, after = null] = [other.measures[measure], run.measures[measure]];
    return before === null || after === null ? [] : [{ isTime: measure.endsWith('Ms'), noun, before, after }];
  };
  const pairs = comparedMeasures.flatMap(toPair);
  const isRepeatable = run.isSimulated === true && other.isSimulated === true;
  const { ms, share } = isRepeatable ? simulatedNoise : noise;
  // Real consumers vary between runs, so their figures count only if the drill has an expectation about them.
  const expected = new Set(
    [run, other].flatMap(({ expectations }) => expectations.map(({ measure }) => measure.split('.')[0])),
  );
  const all = [
    ...pairs,
    ...consumerMeasures.filter(([measure]) => isRepeatable || expected.has(measure)).flatMap(toPair),
  ];
  const clauses = all.flatMap(({ isTime, noun, before, after }) => {
    const isNoise = isTime && Math.abs(after - before) < Math.max(ms, share * Math.max(before, after));
    const format = isTime ? formatDuration : formatCount;
    if (after === before || isNoise) return [];
    return [`${noun} ${after < before ? 'fell' : 'rose'} from ${format(before)} to ${format(after)}`];
  });
  if (clauses.length > 0) return capitalize(`${opening}, ${formatList(clauses.slice(0, clausesMax))}.`);
  if (pairs.length === 0) return 'The two runs have no figures about losses or pauses in common.';
  const isComplete = isRepeatable && pairs.length === comparedMeasures.length;
  const unchanged = isComplete ? ['losses', 'duplicates', 'pauses'] : pairs.map(({ noun }) => noun);
  return capitalize(`${opening}, ${formatList(unchanged)} stayed about the same.`);
}
