// Describes the harms of a run, and names its outcome.

import type { DrillVerdict, PassOutcome } from '../../contract/drill-views.ts';
import { capitalize } from '../../core/text/format.ts';
import { type Harm, type HarmEvidence, listHarms } from '../timeline/rank-harms.ts';
import { isKeyOf } from '../../contract/measures.ts';

export * from '../timeline/rank-harms.ts';

/** Returns a sentence without its period, such as "Producer “shop” gave up on 3 records". */
export const describeHarm = ({ subject, predicate }: Harm): string => `${capitalize(subject)} ${predicate}`;

export function explainHarm({ cause, isUnexplained = false, sequel = '' }: Harm): string | null {
  return `${cause ?? (isUnexplained ? 'The run shows no cause for this.' : '')} ${sequel}`.trim() || null;
}

export const describeHarmAndCause = (harm: Harm): string => `${describeHarm(harm)}. ${explainHarm(harm) ?? ''}`.trim();

export const passLabels: Readonly<Record<PassOutcome, string>> = {
  passed: 'Passed',
  'as-expected': 'As expected',
  'passed-despite-loss': 'Passed despite a loss',
  finished: 'Finished',
  reproduced: 'Reproduced',
  fixed: 'Fixed',
};

export const wasStopped = ({ isStopped }: DrillVerdict): boolean => isStopped === true;

/** Returns the outcome of a run whose expectations all held. A loss is as expected only if an expectation covers it. */
export function classifyPass(
  verdict: HarmEvidence & Pick<DrillVerdict, 'expectations' | 'isOutage' | 'userImpact'>,
): PassOutcome {
  const userLoss = verdict.userImpact?.lost;
  if (userLoss && userLoss.most !== 0) return userLoss.least > 0 ? 'passed-despite-loss' : 'finished';
  // Every run is checked for violations. Without an expectation of its own, it had nothing to pass.
  if (verdict.expectations.every(({ measure }) => measure === 'violations')) return 'finished';
  const harms = listHarms(verdict);
  // An outage's drill demands a harm, whereas its remedy only sets limits.
  const demanded = verdict.expectations
    .filter(({ isUpperBound, actual }) => (actual ?? 0) > 0 && isUpperBound !== true)
    .map(({ measure }) => measure);
  const demandedHarms = harms.filter(({ measure, name }) => demanded.includes(measure) || demanded.includes(name));
  const demandsSlowness = demanded.some((measure) => isKeyOf(measure, 'maxLag', 'latencyP99Ms'));
  if (verdict.isOutage && (demandedHarms.length > 0 || demandsSlowness)) return 'reproduced';
  const losses = harms.filter(({ tone }) => tone === 'lost');
  const expected = verdict.expectations.map(({ measure }) => measure);
  if (losses.length > 0)
    return losses.every(({ measure, name }) => expected.includes(measure) || expected.includes(name))
      ? 'as-expected'
      : 'passed-despite-loss';
  if (demandedHarms.some(({ kind }) => kind === 'records')) return 'as-expected';
  return verdict.isOutage ? 'fixed' : 'passed';
}
