// Compares the numbers of inputs and results of a service whose keys do not identify its inputs. The module does no I/O.
//
// The balance of a key is the number of results that its inputs call for, minus those that were written. It rises while
// an input is in progress, and returns to the same floor whenever the service has caught up. A floor that is higher after
// a failure than before it therefore counts missing results, and a lower one counts further results.

import type { InputComparison, InputPlace, UnansweredInputs } from '../../contract/unanswered-inputs.ts';
import { resumeMsMax } from '../../core/clients/pauses.ts';
import { partitionName } from '../../core/ids.ts';
import { none, sumIntervals, type Interval } from '../../core/interval.ts';
import {
  healthyInputsMin,
  isOnlyInFailures,
  isProvenByExits,
  type FailurePeriod,
  type ServiceExit,
} from './judge-inputs.ts';

type CountedRecord = { readonly key: number; readonly atMs: number };

export type CountedLogs = {
  /** The keys are numbers below `keyCount`. */
  readonly inputs: readonly (CountedRecord & { readonly place?: InputPlace })[];
  readonly results: readonly CountedRecord[];
  readonly keyCount: number;
  /** The timestamps of the results that name no input, by output topic. */
  readonly unmatchedResults: readonly (readonly number[])[];
};

/** The brokers' figures for the service in one failure. */
export type ObservedEffect = { readonly failure: number } & Readonly<
  Record<'lost' | 'duplicated' | 'fetchedAgain' | 'rejected', Interval>
>;

export type CountEvidence = CountedLogs & {
  readonly periods: readonly FailurePeriod[];
  readonly effects: readonly ObservedEffect[];
  /** A transaction whose write was rejected is aborted, and its work is done again with other records. */
  readonly isTransactional: boolean;
  /** When the outputs were read. */
  readonly readMs: number;
};

export type CountJudgement = Pick<InputComparison, 'isCertain' | 'failures'> & {
  readonly resultsPerInput: number;
  /** Whether rejected writes account for missing results that are still too recent to be certain. */
  readonly mayBecomeCertain: boolean;
};

type Window = { readonly fromMs: number; readonly untilMs: number };

/** The failures between two windows in which the service had caught up. */
type Stretch = {
  readonly periods: readonly FailurePeriod[];
  /** The floors before these failures. */
  readonly floors: Int32Array;
  /** The change of each floor that has changed, by key. */
  readonly changes: Map<number, number>;
  /** Whether a floor rose while the brokers were healthy. */
  readonly hasRisenWhileHealthy: boolean;
};

/** Only the end of a healthy period is examined, because a service may still work off a backlog at its start. */
const windowMs = 6000;

/** Returns null unless every input has the same number of results outside the failures. */
export function countResults(evidence: CountEvidence): CountJudgement | null {
  const windows = listWindows(evidence);
  const isInWindow = ({ atMs }: CountedRecord): boolean =>
    windows.some(({ fromMs, untilMs }) => atMs > fromMs && atMs <= untilMs);
  const healthyInputs = evidence.inputs.filter(isInWindow).length;
  const resultsPerInput = Math.round(evidence.results.filter(isInWindow).length / healthyInputs);
  if (healthyInputs < healthyInputsMin || resultsPerInput === 0) return null;
  const stretches = measureStretches(evidence, windows, resultsPerInput);
  if (stretches === null) return null;

  const settled = stretches.map((stretch, index) => ({
    stretch,
    ...settleSurplus(stretch, stretches.slice(0, index), evidence.effects, resultsPerInput),
  }));
  const judged = settled.map(({ stretch, ...further }) => ({
    stretch,
    ...further,
    ...findDeficit(stretch, evidence, resultsPerInput),
  }));
  if (judged.some(({ stretch, deficit }) => deficit > 0 && stretch.hasRisenWhileHealthy)) return null;

  const failures = judged.flatMap(
    ({ stretch, deficit, blamed, isAtExit, surplus, repeated, repeating, hasFurtherResults }) =>
      stretch.periods.map((period): UnansweredInputs => ({
        failure: period.failure,
        count: period === blamed ? deficit : 0,
        awaited: 0,
        places: [],
        ...(period === blamed && isAtExit && { isAtExit }),
        ...(hasFurtherResults && { hasFurtherResults }),
        ...(period === repeating && repeated > 0 && { repeated }),
        ...(period === blamed && surplus > 0 && { surplus }),
      })),
  );
  const hasOtherExplanation =
    judged.some(({ hasLateResults }) => hasLateResults) ||
    evidence.unmatchedResults.some((times) => isOnlyInFailures(times, evidence.periods));
  const rejected =
    hasOtherExplanation || evidence.isTransactional ? [] : judged.filter(({ wasRejected }) => wasRejected);
  const isCertain =
    (!hasOtherExplanation && isProvenByExits(failures)) ||
    rejected.some(({ blamed }) => evidence.readMs - (blamed?.fromMs ?? Infinity) >= resumeMsMax);
  return { isCertain, failures, resultsPerInput, mayBecomeCertain: rejected.length > 0 && !isCertain };
}

/** Returns a window before each failure, and one after the last. */
function listWindows({ periods, readMs }: CountEvidence): Window[] {
  return [...periods.map(({ fromMs }) => fromMs), readMs].map((untilMs, index) => ({
    fromMs: Math.min(untilMs, Math.max(untilMs - windowMs, periods[index - 1]?.untilMs ?? -Infinity)),
    untilMs,
  }));
}

/**
 * The service had caught up in a window if both halves of it have the same floors. Returns null if that is not the case
 * before the first failure and after the last.
 */
function measureStretches(evidence: CountEvidence, windows: readonly Window[], resultsPerInput: number) {
  const readFloors = createFloorReader(evidence, resultsPerInput);
  const stretches: Stretch[] = [];
  let checkpoint: { readonly index: number; readonly floors: Int32Array } | null = null;
  let hasRisenWhileHealthy = false;
  for (const [index, { fromMs, untilMs }] of windows.entries()) {
    const middleMs = (fromMs + untilMs) / 2;
    const [earlier, floors] = [readFloors(fromMs, middleMs), readFloors(middleMs, untilMs)];
    const drift = subtract(floors, earlier);
    if (drift.size > 0) {
      if (index === 0 || index === windows.length - 1) return null;
      hasRisenWhileHealthy ||= drift.values().some((change) => change > 0);
      continue;
    }
    if (checkpoint !== null) {
      const periods = evidence.periods.slice(checkpoint.index, index);
      const changes = subtract(floors, checkpoint.floors);
      stretches.push({ periods, floors: checkpoint.floors, changes, hasRisenWhileHealthy });
    }
    checkpoint = { index, floors };
    hasRisenWhileHealthy = false;
  }
  return stretches;
}

/** Returns a function that finds the lowest balance of each key in a period. The periods must follow each other. */
function createFloorReader({ inputs, results, keyCount }: CountedLogs, resultsPerInput: number) {
  // The sort is stable, so an input precedes a result that has copied its timestamp.
  const steps = [
    ...inputs.map(({ key, atMs }) => ({ key, atMs, change: resultsPerInput })),
    ...results.map(({ key, atMs }) => ({ key, atMs, change: -1 })),
  ].sort((one, other) => one.atMs - other.atMs);
  const balances = new Int32Array(keyCount);
  let position = 0;
  function advance(untilMs: number, floors: Int32Array | null): void {
    for (let step = steps[position]; step !== undefined && step.atMs <= untilMs; step = steps[++position]) {
      const balance = (balances[step.key] ?? 0) + step.change;
      balances[step.key] = balance;
      if (floors !== null && balance < (floors[step.key] ?? 0)) floors[step.key] = balance;
    }
  }
  return (fromMs: number, untilMs: number): Int32Array => {
    advance(fromMs, null);
    const floors = balances.slice();
    advance(untilMs, floors);
    return floors;
  };
}

function subtract(floors: Int32Array, earlier: Int32Array): Map<number, number> {
  const changes = new Map<number, number>();
  for (let key = 0; key < floors.length; key++)
    if (floors[key] !== earlier[key]) changes.set(key, (floors[key] ?? 0) - (earlier[key] ?? 0));
  return changes;
}

function sumEffects(
  { periods }: Stretch,
  effects: readonly ObservedEffect[],
  name: keyof Omit<ObservedEffect, 'failure'>,
) {
  return sumIntervals(periods.map(({ failure }) => effects.find((each) => each.failure === failure)?.[name] ?? none));
}

/**
 * Divides the further results of a stretch into repeats, late results and an unexplained surplus. A late result is removed
 * from the changes of the `earlier` stretch that lacked it. A possible repeat never is, because it would hide a missing one.
 */
function settleSurplus(
  stretch: Stretch,
  earlier: readonly Stretch[],
  effects: readonly ObservedEffect[],
  resultsPerInput: number,
) {
  const fetchedAgain = sumEffects(stretch, effects, 'fetchedAgain');
  // A figure without an upper bound must not take away the bounds of the other failures.
  const allowances = stretch.periods.map((period) => {
    const { fetchedAgain: again = none, duplicated = none } =
      effects.find((each) => each.failure === period.failure) ?? {};
    return { period, count: resultsPerInput * (again.most ?? again.least) + (duplicated.most ?? duplicated.least) };
  });
  const repeats = allowances.reduce((sum, { count }) => sum + count, 0);
  const lowered = [...stretch.changes].filter(([, change]) => change < 0);
  const further = lowered.reduce((sum, [, change]) => sum - change, 0);
  const lateMax = fetchedAgain.most === null ? 0 : further - repeats;
  let late = 0;
  for (const [key, change] of lowered) {
    let left = -change;
    for (const { changes } of earlier) {
      const missing = changes.get(key) ?? 0;
      const arrived = Math.min(left, missing, lateMax - late);
      if (arrived <= 0) continue;
      changes.set(key, missing - arrived);
      left -= arrived;
      late += arrived;
    }
  }
  const repeated = Math.min(further - late, repeats);
  return {
    repeated,
    repeating: allowances.toSorted((one, other) => other.count - one.count)[0]?.period,
    surplus: further - late - repeated,
    hasFurtherResults: further > late,
    hasLateResults: late > 0,
  };
}

/** Results that the brokers lost already count as lost, and are left out. */
function findDeficit(stretch: Stretch, evidence: CountEvidence, resultsPerInput: number) {
  const { effects } = evidence;
  const missing = stretch.changes.values().reduce((sum, change) => sum + Math.max(0, change), 0);
  const [lost, rejected] = [sumEffects(stretch, effects, 'lost'), sumEffects(stretch, effects, 'rejected')];
  const deficit = Math.max(0, missing - (lost.most ?? lost.least));
  const hasRejections = ({ failure }: FailurePeriod): boolean =>
    effects.some((each) => each.failure === failure && each.rejected.most !== 0);
  const wasAhead = ({ exits = [] }: FailurePeriod): boolean =>
    exits.some((exit) => hadCommittedAhead(stretch, exit, evidence, resultsPerInput));
  const periodOfExit = deficit > 0 ? stretch.periods.find(wasAhead) : undefined;
  return {
    deficit,
    isAtExit: periodOfExit !== undefined,
    blamed: periodOfExit ?? stretch.periods.find(hasRejections) ?? stretch.periods[0],
    wasRejected: deficit > 0 && lost.most !== null && deficit <= (rejected.most ?? rejected.least),
  };
}

/**
 * Whether a key that lacks results had more committed inputs than results at an exit. An aggregation that merges its backlog
 * after a restart also lacks results, but it had written those of all its committed inputs.
 */
function hadCommittedAhead(stretch: Stretch, exit: ServiceExit, logs: CountedLogs, resultsPerInput: number): boolean {
  const balances = new Int32Array(logs.keyCount);
  for (const { key, place } of logs.inputs)
    if (place && place.offset < (exit.commits.get(partitionName(place.topic, place.partition)) ?? 0))
      balances[key] = (balances[key] ?? 0) + resultsPerInput;
  for (const { key, atMs } of logs.results) if (atMs <= exit.wallMs) balances[key] = (balances[key] ?? 0) - 1;
  return stretch.changes
    .entries()
    .some(([key, change]) => change > 0 && (balances[key] ?? 0) > (stretch.floors[key] ?? 0));
}
