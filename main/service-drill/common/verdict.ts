// Decides the verdicts of a drill of the user's services. A service fails only for an effect that is certain.

import type { DrilledFailure, DrilledService, FailureKind, ServiceDrill } from '../../contract/service-drill.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { mayBePositive } from '../../core/interval.ts';
import { longPauseMsMin } from '../../results/claims/stated-wait.ts';
import { isPositive, listEncounters, sumFigures, type Encounter } from './figures.ts';

export type ServiceVerdict = 'passed' | 'failed' | 'undecided' | 'notTested';
export type DrillVerdict = Exclude<ServiceVerdict, 'notTested'>;

/** `fails` fails the service, `doubt` leaves it undecided, and `amber` lets it pass. */
export type Finding = {
  readonly kind:
    | 'lost'
    | 'withoutResult'
    | 'awaitedResult'
    | 'absence'
    | 'mayHaveLost'
    | 'duplicated'
    | 'wait'
    | 'exits';
  readonly weight: 'fails' | 'doubt' | 'amber';
};

export const weights: readonly Finding['weight'][] = ['fails', 'doubt', 'amber'];

/** Returns what is notable about some failures of a service, worst first. */
export function listFindings(
  { criteria }: ServiceDrill,
  service: DrilledService,
  encounters: readonly Encounter[],
): Finding[] {
  const { lost, withoutResult, duplicated, waitedMs, exitCount } = sumFigures(encounters);
  const isTooLong = (waitedMs?.least ?? 0) > (criteria.maxWaitMs ?? Infinity);
  const isLong = waitedMs !== null && findLikelyMs(waitedMs) > longPauseMsMin;
  const isLossUnknown = lost !== null && lost.least === 0 && mayBePositive(lost);
  const isResultAwaited = withoutResult?.least === 0 && mayBePositive(withoutResult);
  const findings: (Finding | false)[] = [
    isPositive(lost) && { kind: 'lost', weight: 'fails' },
    isPositive(withoutResult) && { kind: 'withoutResult', weight: service.inputs?.isCertain ? 'fails' : 'amber' },
    isResultAwaited && { kind: 'awaitedResult', weight: 'amber' },
    encounters.some(({ absence }) => absence !== null) && { kind: 'absence', weight: 'fails' },
    isLossUnknown && { kind: 'mayHaveLost', weight: 'doubt' },
    isPositive(duplicated) && { kind: 'duplicated', weight: criteria.isStrict ? 'fails' : 'amber' },
    (isTooLong || isLong) && { kind: 'wait', weight: isTooLong ? 'fails' : 'amber' },
    exitCount > 0 && encounters.every(({ absence }) => absence === null) && { kind: 'exits', weight: 'amber' },
  ];
  return findings
    .filter((each) => each !== false)
    .sort((one, other) => weights.indexOf(one.weight) - weights.indexOf(other.weight));
}

export const isTested = ({ hadTraffic, presence }: DrilledService): boolean => hadTraffic && presence === 'present';

export const listUnmetKinds = (drill: ServiceDrill, { metKinds }: DrilledService): FailureKind[] =>
  drill.kinds.filter((kind) => !metKinds.includes(kind));

/** Judges a service on all failures, or on those of one kind. */
export function judgeService(drill: ServiceDrill, service: DrilledService, kind?: FailureKind): ServiceVerdict {
  const [worst] = listFindings(drill, service, listEncounters(drill, service, kind));
  if (worst?.weight === 'fails') return 'failed';
  if (!isTested(service)) return 'notTested';
  const isUnmet = listUnmetKinds(drill, service).some((each) => each === (kind ?? each));
  const isUnfinished = kind === undefined && (drill.phase !== 'over' || drill.problem !== null);
  return worst?.weight === 'doubt' || isUnmet || isUnfinished ? 'undecided' : 'passed';
}

export function judgeDrill(drill: ServiceDrill): DrillVerdict {
  const verdicts = drill.services.map((service) => judgeService(drill, service));
  if (verdicts.includes('failed')) return 'failed';
  const lacksNamed = drill.criteria.names.length > 0 && verdicts.includes('notTested');
  return verdicts.includes('passed') && !verdicts.includes('undecided') && !lacksNamed ? 'passed' : 'undecided';
}

/** Returns a drill as it stands if it can never continue. */
export function interruptDrill(drill: ServiceDrill, problem: string): ServiceDrill {
  const failures = drill.failures.map((each): DrilledFailure =>
    each.state === 'running' ? { ...each, state: 'interrupted' } : each,
  );
  return { ...drill, phase: 'over', failures, upcoming: [], problem: drill.problem ?? problem };
}
