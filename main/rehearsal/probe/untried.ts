// Detects a probe that injected no fault into the program. Such a probe proves nothing and must not count as passed.

import type { ProbeMoment, ProbeMomentResult } from '../../contract/probe-views.ts';
import { describeProbeTrial } from '../timeline/probe-words.ts';

export type ProbeCoverage = {
  readonly results: readonly Pick<ProbeMomentResult, 'outcome'>[];
  readonly left: readonly ProbeMoment[];
  readonly only: string | null;
  readonly isAborted: boolean;
  /** All trials that apply to the program. */
  readonly heard: readonly ProbeMoment[];
};

/** Returns why the program was never disturbed, or null if it was. */
export function whyNotDisturbed({ results, left, only, isAborted, heard }: ProbeCoverage): string | null {
  if (results.some(({ outcome }) => outcome !== 'not reached')) return null;
  if (isAborted) return 'it was stopped before the program was disturbed';
  if (results.length > 0) return 'the program repeated none of its requests, so it was not disturbed';
  if (left.length > 0) return 'time ran out before the program was disturbed: increase --for';
  if (only === null || heard.length === 0) return 'the program sent no request at which it could be disturbed';
  const known = heard.map((moment) => `  ${describeProbeTrial(moment)}`).join('\n');
  return `no moment matches "${only}"; there are:\n${known}`;
}
