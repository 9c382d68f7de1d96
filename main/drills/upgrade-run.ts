// Adds the typed facts that runs saved up to version 0.7.0 have only as text. No other code may read those sentences.

import type {
  ClientTimelineEvent,
  DrillRunRecord,
  DrillStepRecord,
  ExpectationResult,
} from '../contract/drill-views.ts';

export function upgradeSavedRun(run: DrillRunRecord): DrillRunRecord {
  const { steps, marks, verdict } = run;
  return {
    ...run,
    steps: steps.map(upgradeStep),
    marks: marks.map(upgradeMark),
    verdict: verdict && { ...verdict, expectations: verdict.expectations.map(upgradeExpectation) },
  };
}

function upgradeStep(step: DrillStepRecord): DrillStepRecord {
  if (step.miss !== undefined) return step;
  const reason = /^this did not succeed: (.*)/s.exec(step.detail)?.[1];
  if (reason !== undefined) return { ...step, miss: { kind: 'failedAction', reason } };
  const lastSeen = /^this did not happen; last seen: (.*)/s.exec(step.detail)?.[1];
  if (lastSeen !== undefined) return { ...step, miss: { kind: 'unmetWait', lastSeen } };
  return step;
}

function upgradeMark(mark: ClientTimelineEvent): ClientTimelineEvent {
  if (mark.error !== undefined || mark.partition === undefined) return mark;
  const pattern = mark.kind === 'failed' ? /^gave up on \S+: (.+)$/ : /^(\S+) from \S+: retrying$/;
  const error = pattern.exec(mark.text)?.[1];
  return error === undefined ? mark : { ...mark, error };
}

function upgradeExpectation(expectation: ExpectationResult): ExpectationResult {
  return expectation.expected.startsWith('at most') ? { ...expectation, isUpperBound: true } : expectation;
}
