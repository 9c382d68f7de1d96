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
  | 'repeatedEffects'
  | 'wrongResults'
  | 'commitsAhead'
  | 'rejected'
  | 'expired'
  | 'absence'
  | 'duplicated'
  | 'fetchedAgain'
  | 'killed'
  | 'exitCode'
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

export const acceptsMissing = ({ expect }: DrilledService): boolean => expect === 'at-most-once';

/** Whether the drill cannot see the results of a service. */
export const lacksComparison = ({ readTopics, evidence, obstacle }: DrilledService): boolean =>
  obstacle !== undefined || (readTopics.length > 0 && evidence === undefined);

/** A service that only writes has no inputs with which a comparison could remove the doubt about its sends. */
export const hasUncheckableSends = (drill: ServiceDrill, service: DrilledService): boolean =>
  service.readTopics.length === 0 && listEncounters(drill, service).some(({ mayHaveExpired }) => mayHaveExpired);

/** The user's acceptance covers only results that the drill cannot see. */
export const isLeftUnchecked = (drill: ServiceDrill, service: DrilledService): boolean =>
  drill.criteria.unchecked.includes(service.name) && (lacksComparison(service) || hasUncheckableSends(drill, service));

/** Returns the findings with the greatest weight first, and within a weight: losses, stalls, repeats and pauses. */
export function listServiceFindings(
  drill: ServiceDrill,
  service: DrilledService,
  encounters: readonly Encounter[],
): ServiceFinding[] {
  const { maxWaitMs } = drill.criteria;
  const isStrict = drill.criteria.isStrict || service.expect === 'exactly-once';
  const isCertain = service.inputs?.isCertain === true;
  const mindsMissing =
    !acceptsMissing(service) && (isCertain || service.doubt !== undefined || !isLeftUnchecked(drill, service));
  const areSendsAccepted = service.readTopics.length === 0 && isLeftUnchecked(drill, service);
  const isUnexplained = ({ hasEveryResult }: Encounter): boolean => !hasEveryResult && !acceptsMissing(service);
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
  const { lost } = sumFigures(encounters);
  const { possibleRepeats } = sumFigures(encounters.filter((each) => !isCrash(each)));
  const tooLong = find('wait', 'fails', ({ waitedMs }) => waitedMs.least > (maxWaitMs ?? Infinity));
  const absences = find('absence', 'fails', ({ absence }) => absence !== null);
  const findings = [
    ...find('lost', 'fails', (each) => isPositive(lost) && mayBeAboveZero(each.lost)),
    ...find('withoutResult', isCertain ? 'fails' : 'doubt', (each) => mindsMissing && isPositive(each.withoutResult)),
    ...find(
      'repeatedEffects',
      'fails',
      (each) => each.repeatedEffects !== undefined && service.expect !== 'at-least-once',
    ),
    ...find('wrongResults', 'fails', ({ hasWrongResults }) => hasWrongResults === true),
    ...find('mayHaveLost', 'doubt', (each) => !isPositive(lost) && mayBeAboveZero(each.lost)),
    ...find('commitsAhead', 'doubt', (each) => each.committedAhead !== undefined && !acceptsMissing(service)),
    ...find('rejected', 'doubt', (each) => each.rejected !== undefined && isUnexplained(each)),
    ...find('expired', 'doubt', (each) => each.mayHaveExpired === true && isUnexplained(each) && !areSendsAccepted),
    ...absences,
    ...find(
      'duplicated',
      isStrict ? 'fails' : 'amber',
      // Kafka delivers at least once, so only the copies of a retry have a fix.
      (each) => isPositive(each.duplicated) && (isStrict || !(isCrash(each) || each.hasRepeatedResults)),
    ),
    // Clients fetch a few records ahead, and discard them when a leader changes.
    ...find(
      'fetchedAgain',
      'amber',
      (each) => (possibleRepeats?.least ?? 0) > fewRecordsMax && isPositive(each.possibleRepeats) && !isCrash(each),
    ),
    ...find('killed', 'amber', ({ killedAfterMs }) => killedAfterMs !== undefined),
    ...find('exitCode', 'amber', ({ exitCode }) => exitCode !== undefined),
    ...find('session', 'amber', (each) => each.session !== undefined && !isCrash(each)),
    ...(tooLong.length > 0 ? tooLong : find('wait', 'amber', ({ isPauseLong }) => isPauseLong === true)),
    ...find('exits', 'amber', ({ exitCount }) => absences.length === 0 && exitCount > 0),
  ];
  return findings.sort((one, other) => weights.indexOf(one.weight) - weights.indexOf(other.weight));
}

const mayBeAboveZero = (figure: Encounter['lost']): boolean => figure !== null && mayBePositive(figure);
