// Adds up the figures of a service over several failures of a drill.

import type {
  DrilledFailure,
  DrilledService,
  FailureKind,
  ServiceDrill,
  ServiceEffect,
} from '../../contract/service-drill.ts';
import { findLikelyMs, withEstimate, type Wait } from '../../contract/waits.ts';
import { between, isExact, largestInterval, sumIntervals, type Interval } from '../../core/interval.ts';

/** The effect of one failure on one service. `withoutResult` is null if the service's inputs were not compared. */
export type Encounter = ServiceEffect & {
  readonly failure: DrilledFailure;
  readonly withoutResult: Interval | null;
  /** Set if `duplicated` counts repeated results, which exceed the copies from retries and have no list of records. */
  readonly hasRepeatedResults: boolean;
  /** Whether the drill has shown that no result is missing. */
  readonly hasEveryResult: boolean;
  /** The records that it fetched again and may have handled twice. Null if its results show how many it did. */
  readonly possibleRepeats: Interval | null;
};

type Count = 'lost' | 'duplicated' | 'fetchedAgain' | 'possibleRepeats' | 'withoutResult' | 'rejected';

/** A figure is null if it does not apply to the service, or if no failure has been measured. */
export type Figures = Readonly<Record<Count, Interval | null>> & {
  readonly waitedMs: Wait | null;
  readonly repeatedEffectCount: number;
  readonly committedAhead: number;
  readonly exitCount: number;
};

export const findLongestWait = (waits: readonly Wait[]): Wait =>
  withEstimate(largestInterval(waits), Math.max(0, ...waits.map(findLikelyMs)));

/** Returns the effects on a service of all failures, or of those of one kind. */
export function listEncounters(drill: ServiceDrill, service: DrilledService, kind?: FailureKind): Encounter[] {
  return drill.failures.flatMap((failure, index) => {
    const effect = failure.effects.find(({ serviceId }) => serviceId === service.id);
    if (effect === undefined || failure.kind !== (kind ?? failure.kind)) return [];
    const compared = service.inputs?.failures.find((each) => each.failure === index);
    const { count = 0, awaited = null } = compared ?? {};
    const withoutResult = compared === undefined ? null : between(count, awaited === null ? null : count + awaited);
    const { repeatedResults: repeated } = effect;
    const retriedCount = effect.duplicated?.least ?? 0;
    const hasRepeatedResults = repeated !== undefined && repeated.least > retriedCount;
    const isCounted = repeated !== undefined && isExact(repeated) && repeated.least === retriedCount;
    return {
      ...effect,
      failure,
      withoutResult,
      duplicated: hasRepeatedResults || isCounted ? repeated : effect.duplicated,
      hasRepeatedResults,
      hasEveryResult:
        withoutResult?.most === 0 || service.evidence === 'byVerify' || service.evidence === 'byResending',
      possibleRepeats: repeated === undefined ? effect.fetchedAgain : null,
    };
  });
}

export function sumFigures(encounters: readonly Encounter[]): Figures {
  const sum = (name: Count): Interval | null => {
    const figures = encounters.flatMap((each) => each[name] ?? []);
    return figures.length === 0 ? null : sumIntervals(figures);
  };
  const total = (count: (each: Encounter) => number | undefined): number =>
    encounters.reduce((all, each) => all + (count(each) ?? 0), 0);
  return {
    lost: sum('lost'),
    duplicated: sum('duplicated'),
    fetchedAgain: sum('fetchedAgain'),
    possibleRepeats: sum('possibleRepeats'),
    withoutResult: sum('withoutResult'),
    rejected: sum('rejected'),
    repeatedEffectCount: total(({ repeatedEffects }) => repeatedEffects?.count),
    committedAhead: total(({ committedAhead }) => committedAhead),
    waitedMs: encounters.length === 0 ? null : findLongestWait(encounters.map(({ waitedMs }) => waitedMs)),
    exitCount: total(({ exitCount }) => exitCount),
  };
}

export const isPositive = (figure: Interval | null): figure is Interval => (figure?.least ?? 0) > 0;
