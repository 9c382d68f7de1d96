// Lists what is notable about a service in some failures of a drill. Only an effect that is certain fails a service, and
// any sign of harm that falls short of proof is a doubt.

import type { DrilledService, ServiceDrill } from '../../contract/service-drill.ts';
import { fewRecordsMax } from '../../core/clients/pauses.ts';
import { mayBePositive } from '../../core/interval.ts';
import { isPositive, listEncounters, sumFigures, type Encounter } from './figures.ts';

export type FindingKind =
  | 'lost'
  | 'withoutResult'
  | 'mayHaveLost'
  | 'awaitedResult'
  | 'rejected'
  | 'expired'
  | 'absence'
  | 'surplus'
  | 'duplicated'
  | 'fetchedAgain'
  | 'killed'
  | 'session'
  | 'wait'
  | 'exits';

/** `fails` fails the service, `doubt` leaves it undecided, and `amber` lets it pass. */
export const weights = ['fails', 'doubt', 'amber'] as const;

export type ServiceFinding = {
  readonly kind: FindingKind;
  readonly weight: (typeof weights)[number];
  /** The failures that contribute to it. */
  readonly encounters: readonly Encounter[];
};

/** Every service repeats some inputs after a crash, and waits for its old session. */
const isCrash = ({ failure }: Encounter): boolean => failure.kind === 'kill';

const hasComparisonDoubt = ({ inputs }: DrilledService): boolean =>
  inputs?.isCertain === false &&
  inputs.failures.some(({ count, awaited, surplus = 0 }) => count + awaited + surplus > 0);

/** Whether a service reads records whose results have not been compared with them. */
export const lacksComparison = ({ readTopics, inputs }: DrilledService): boolean =>
  readTopics.length > 0 && (inputs === null || inputs.uncomparedTopics !== undefined);

/** A service that only writes has no inputs with which a comparison could remove the doubt about its sends. */
export const hasUncheckableSends = (drill: ServiceDrill, service: DrilledService): boolean =>
  service.readTopics.length === 0 && listEncounters(drill, service).some(({ mayHaveExpired }) => mayHaveExpired);

/** A rare filter or an aggregation can look like thin evidence of a loss, so the user's acceptance covers that too. */
export const isLeftUnchecked = (drill: ServiceDrill, service: DrilledService): boolean =>
  drill.criteria.unchecked.includes(service.name) &&
  (lacksComparison(service) || hasComparisonDoubt(service) || hasUncheckableSends(drill, service));

/** Returns the findings with the greatest weight first, and within a weight: losses, stalls, repeats and pauses. */
export function listServiceFindings(
  drill: ServiceDrill,
  service: DrilledService,
  encounters: readonly Encounter[],
): ServiceFinding[] {
  const { maxWaitMs, isStrict } = drill.criteria;
  const isCompared = !isLeftUnchecked(drill, service) || service.inputs?.isCertain === true;
  const areSendsAccepted = service.readTopics.length === 0 && isLeftUnchecked(drill, service);
  const isUnexplained = ({ hasEveryResult }: Encounter): boolean => !hasEveryResult;
  const find = (
    kind: FindingKind,
    weight: ServiceFinding['weight'],
    applies: (each: Encounter) => boolean,
  ): ServiceFinding[] => {
    // An interrupted failure leaves every figure without an upper bound, which casts no doubt on the service.
    const own = encounters.filter(
      (each) => applies(each) && (weight !== 'doubt' || each.failure.state !== 'interrupted'),
    );
    return own.length === 0 ? [] : [{ kind, weight, encounters: own }];
  };
  const { lost, withoutResult } = sumFigures(encounters);
  const { possibleRepeats } = sumFigures(encounters.filter((each) => !isCrash(each)));
  const tooLong = find('wait', 'fails', ({ waitedMs }) => waitedMs.least > (maxWaitMs ?? Infinity));
  const absences = find('absence', 'fails', ({ absence }) => absence !== null);
  const findings = [
    ...find('lost', 'fails', (each) => isPositive(lost) && mayBeAboveZero(each.lost)),
    ...find(
      'withoutResult',
      service.inputs?.isCertain ? 'fails' : 'doubt',
      (each) => isCompared && isPositive(withoutResult) && mayBeAboveZero(each.withoutResult),
    ),
    ...find('mayHaveLost', 'doubt', (each) => !isPositive(lost) && mayBeAboveZero(each.lost)),
    ...find(
      'awaitedResult',
      'doubt',
      (each) => isCompared && !isPositive(withoutResult) && mayBeAboveZero(each.withoutResult),
    ),
    ...find('rejected', 'doubt', (each) => each.rejected !== undefined && isUnexplained(each)),
    ...find('expired', 'doubt', (each) => each.mayHaveExpired === true && isUnexplained(each) && !areSendsAccepted),
    ...absences,
    ...find('surplus', 'doubt', ({ surplus }) => isCompared && surplus > 0),
    ...find(
      'duplicated',
      isStrict ? 'fails' : 'amber',
      (each) => isPositive(each.duplicated) && (isStrict || !isCrash(each)),
    ),
    // Clients fetch a few records ahead, and discard them when a leader changes.
    ...find(
      'fetchedAgain',
      'amber',
      (each) => (possibleRepeats?.least ?? 0) > fewRecordsMax && isPositive(each.possibleRepeats) && !isCrash(each),
    ),
    ...find('killed', 'amber', ({ killedAfterMs }) => killedAfterMs !== undefined),
    ...find('session', 'amber', (each) => each.session !== undefined && !isCrash(each)),
    ...(tooLong.length > 0 ? tooLong : find('wait', 'amber', ({ isPauseLong }) => isPauseLong === true)),
    ...find('exits', 'amber', ({ exitCount }) => absences.length === 0 && exitCount > 0),
  ];
  return findings.sort((one, other) => weights.indexOf(one.weight) - weights.indexOf(other.weight));
}

const mayBeAboveZero = (figure: Encounter['lost']): boolean => figure !== null && mayBePositive(figure);
