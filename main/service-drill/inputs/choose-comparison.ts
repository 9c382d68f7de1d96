// Chooses between the comparison by key and the one by count. The module does no I/O.

import type { InputComparison } from '../../contract/unanswered-inputs.ts';
import { countResults, type CountEvidence, type CountedLogs, type CountJudgement } from './count-results.ts';
import { judgeInputs } from './judge-inputs.ts';
import type { Matches, ResultMatcher } from './result-matcher.ts';

export type Judgement = Omit<InputComparison, 'outputTopics'> & {
  /** The number of results that are missing now, whether or not they may still arrive. */
  readonly missingCount: number;
  /** Whether a later reading can decide what this one could not. */
  readonly isPending: boolean;
};

type Circumstances = Omit<CountEvidence, keyof CountedLogs> & {
  readonly inputTopics: readonly string[];
  readonly timeErrorMs?: number;
};

/**
 * Keys give the stronger evidence. They miss inputs whose keys repeat, and the loss of one of several results for an input,
 * so counts decide if only they find something. Returns null if neither comparison applies.
 */
export function chooseComparison(matcher: ResultMatcher, matches: Matches | null, circumstances: Circumstances) {
  const byKey = matches && compareByKey(matches, circumstances);
  // Unique keys have already shown that inputs lack results outside the failures.
  if (matches !== null && (byKey === null || byKey.missingCount > 0)) return byKey;
  let counted: CountJudgement | null = null;
  for (const logs of matcher.listCounts()) counted ??= countResults({ ...logs, ...circumstances });
  if (counted === null) return byKey;
  const { isCertain, failures, resultsPerInput, mayBecomeCertain: isPending } = counted;
  const missingCount = failures.reduce((sum, { count }) => sum + count, 0);
  const { inputTopics } = circumstances;
  const byCount: Judgement = { isCertain, isByCount: true, inputTopics, failures, missingCount, isPending };
  if (matches === null || matches.hasOtherInputs) return byCount;
  return missingCount > 0 && (matches.omitsInputs || resultsPerInput > 1) ? byCount : byKey;
}

function compareByKey(
  matches: Matches,
  { periods, effects, readMs, timeErrorMs = 0 }: Circumstances,
): Judgement | null {
  const lostRecords = effects.map(({ failure, lost }) => ({ failure, ...lost }));
  const judgement = judgeInputs({ ...matches, periods, lostRecords, readMs, timeErrorMs });
  if (judgement === null) return null;
  const { isCertain, failures, overtaken } = judgement;
  const { inputTopics, uncomparedTopics } = matches;
  return {
    isCertain,
    inputTopics,
    ...(uncomparedTopics.length > 0 && { uncomparedTopics }),
    failures,
    missingCount: overtaken,
    isPending: failures.some(({ awaited }) => awaited > 0),
  };
}
