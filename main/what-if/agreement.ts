// Decides whether real brokers had the outcome of a simulated run.

import type { DrillVerdict } from '../contract/drill-views.ts';
import { capitalize, formatCount, formatList, plural } from '../core/format.ts';
import { splitRunFailure } from '../wording/verdict-headline.ts';
import { confirmedMeasures } from './branches.ts';

export type Agreement = { readonly kind: 'agrees' | 'differs' | 'unknown'; readonly sentence: string };
type RealOutcome = Pick<DrillVerdict, 'measures' | 'failure' | 'disturbance'>;

/** Compares a simulated run with a real one. `subject` names the real one, such as "the run on real brokers". */
export function compareWithReality(simulated: DrillVerdict, real: RealOutcome, subject: string): Agreement {
  const unknown = (reason: string): Agreement => ({
    kind: 'unknown',
    sentence: `${capitalize(subject)} cannot be compared: ${reason}.`,
  });
  if (real.disturbance !== undefined) return unknown('it was disturbed from outside');
  if (real.failure !== null) return unknown(`it did not finish (${splitRunFailure(real.failure).reason})`);
  if (simulated.failure !== null) return unknown('the simulation did not finish');
  const measures = Object.entries(confirmedMeasures).filter(([measure]) => measure in real.measures);
  const pairs = measures.flatMap(([measure, word]) => {
    const [actual = null, expected = null] = [real.measures[measure], simulated.measures[measure]];
    return actual === null || expected === null ? [] : [{ word, actual, expected }];
  });
  if (pairs.length < Math.max(1, measures.length) || simulated.producers.length === 0)
    return unknown('not all records were counted in both');
  const differing = pairs.filter(({ actual, expected }) => actual > 0 !== expected > 0);
  const counts = (differing.length > 0 ? differing : pairs.filter(({ actual }) => actual > 0)).map(
    ({ word, actual, expected }) =>
      `${plural(actual, 'record')} ${actual === 1 ? 'was' : 'were'} ${word}, against ${formatCount(expected)} in the simulation`,
  );
  const none = `no record was ${pairs
    .map(({ word }) => word)
    .join(', ')
    .replace(/, (?=\w+$)/, ' or ')}`;
  const kind = differing.length > 0 ? 'differs' : 'agrees';
  return { kind, sentence: `${capitalize(subject)} ${kind}: ${counts.length > 0 ? formatList(counts) : none}.` };
}

/** Compares a simulated run with the live failure from which its drill was written. Null for any other drill. */
export function compareWithLiveFailure(simulated: DrillVerdict): Agreement | null {
  if (simulated.original === undefined) return null;
  const counts = Object.values(simulated.original.producers).map(({ lost }) => lost);
  const isKnown = counts.length > 0 && counts.every((count) => count !== undefined);
  const measures = { lost: isKnown ? counts.reduce((sum, count) => sum + count, 0) : null };
  return compareWithReality(simulated, { measures, failure: null }, 'the live failure');
}
