// Adds up the figures of a service over several failures of a drill.

import type {
  DrilledFailure,
  DrilledService,
  FailureKind,
  ServiceDrill,
  ServiceEffect,
} from '../../contract/service-drill.ts';
import { findLikelyMs, withEstimate, type Wait } from '../../contract/waits.ts';
import { atLeast, between, largestInterval, sumIntervals, type Interval } from '../../core/interval.ts';

/** The effect of one failure on one service. `withoutResult` is null if the service's inputs were not compared. */
export type Encounter = ServiceEffect & {
  readonly failure: DrilledFailure;
  readonly withoutResult: Interval | null;
  /** Set if `duplicated` counts repeated results, which exceed the copies from retries and have no list of records. */
  readonly hasRepeatedResults: boolean;
  /** Whether a comparison shows that every input has its result. */
  readonly hasEveryResult: boolean;
  /** The further results that nothing explains. */
  readonly surplus: number;
  /** The records that it fetched again and may have handled twice. Null if its results show how many it did. */
  readonly possibleRepeats: Interval | null;
};

type Count = 'lost' | 'duplicated' | 'fetchedAgain' | 'possibleRepeats' | 'withoutResult' | 'rejected';

/** A figure is null if it does not apply to the service, or if no failure has been measured. */
export type Figures = Readonly<Record<Count, Interval | null>> & {
  readonly waitedMs: Wait | null;
  readonly surplus: number;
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
    const withoutResult = compared === undefined ? null : between(compared.count, compared.count + compared.awaited);
    const repeatedCount = service.repeatedResults?.[index] ?? compared?.repeated ?? 0;
    const hasRepeatedResults = repeatedCount > (effect.duplicated?.least ?? (service.hasCheck ? 0 : Infinity));
    const duplicated = hasRepeatedResults ? atLeast(repeatedCount) : effect.duplicated;
    const isBalanced = withoutResult?.most === 0 && compared?.hasFurtherResults !== true;
    const areRepeatsCounted = service.inputs?.isByCount === true || (service.repeatedResults ?? null) !== null;
    return {
      ...effect,
      failure,
      withoutResult,
      duplicated,
      hasRepeatedResults,
      hasEveryResult: isBalanced && service.inputs?.uncomparedTopics === undefined,
      surplus: compared?.surplus ?? 0,
      possibleRepeats: areRepeatsCounted ? null : effect.fetchedAgain,
    };
  });
}

export function sumFigures(encounters: readonly Encounter[]): Figures {
  const sum = (name: Count): Interval | null => {
    const figures = encounters.flatMap((each) => each[name] ?? []);
    return figures.length === 0 ? null : sumIntervals(figures);
  };
  return {
    lost: sum('lost'),
    duplicated: sum('duplicated'),
    fetchedAgain: sum('fetchedAgain'),
    possibleRepeats: sum('possibleRepeats'),
    withoutResult: sum('withoutResult'),
    rejected: sum('rejected'),
    surplus: encounters.reduce((total, { surplus }) => total + surplus, 0),
    waitedMs: encounters.length === 0 ? null : findLongestWait(encounters.map(({ waitedMs }) => waitedMs)),
    exitCount: encounters.reduce((total, { exitCount }) => total + exitCount, 0),
  };
}

export const isPositive = (figure: Interval | null): figure is Interval => (figure?.least ?? 0) > 0;
