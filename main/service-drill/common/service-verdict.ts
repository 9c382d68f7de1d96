// Decides the verdicts of a drill of the user's services. A service passes only if the drill saw it do its work.

import {
  isRestart,
  isRestartKind,
  type DrilledFailure,
  type DrilledService,
  type FailureKind,
  type KillAim,
  type PlannedFailure,
  type ServiceDrill,
} from '../../contract/service-drill.ts';
import { listEncounters } from './figures.ts';
import { acceptsMissing, isLeftUnchecked, lacksComparison, listServiceFindings } from './service-findings.ts';

export type ServiceVerdict = 'passed' | 'failed' | 'undecided' | 'notTested';
export type ServiceDrillVerdict = Exclude<ServiceVerdict, 'notTested'>;

/**
 * The evidence that a pass lacks:
 * - `unidentified`: it runs in a container, and may be one of the clients without a known process
 * - `ended`: the service ended after the first failure had begun, for an unknown reason
 * - `unfinished`: the drill did not run to its end
 * - `sharedId`: it may be several programs
 * - `half`: it may be the writing half of a program whose reading half is another row
 * - `unmet`: it did not meet some kind of failure
 * - `inDoubt`: its results have a doubt that leaving it unchecked does not remove
 * - `notChecked`: the drill cannot see its results
 * - `partial`: the drill repeated only a part of another
 */
export type MissingEvidence =
  | 'unidentified'
  | 'ended'
  | 'unfinished'
  | 'sharedId'
  | 'half'
  | 'unmet'
  | 'inDoubt'
  | 'notChecked'
  | 'partial';

const hasEndedInDrill = ({ ending }: DrilledService): boolean => ending?.kind === 'during' || ending?.kind === 'after';

export const isTested = (service: DrilledService): boolean =>
  service.hadTraffic && (service.presence === 'present' || hasEndedInDrill(service));

export const isUnidentified = ({ services, criteria }: ServiceDrill, { lacksAddress }: DrilledService): boolean =>
  // A drill of named services has no rows for the other clients.
  lacksAddress === true && (criteria.names.length > 0 || services.some((each) => each.knownOnlyBy !== undefined));

/** Whether a kind of failure applies to a service. A drill restarts only the services that Highwater runs. */
export const appliesTo = ({ criteria }: ServiceDrill, { name }: DrilledService, kind: FailureKind): boolean =>
  !isRestartKind(kind) || criteria.restarted?.includes(name) === true;

/** Whether a failure can affect a service. */
export const isAimedAt = (failure: PlannedFailure, { name }: DrilledService): boolean =>
  !isRestart(failure) || failure.serviceNames.includes(name);

const findVariant = (failure: PlannedFailure) => (isRestart(failure) ? failure.aim : failure.brokerIds[0]);

/** Returns the moments at which a whole drill kills a service. */
export const listAims = ({ readTopics, writtenTopics, dropsCommit }: DrilledService): KillAim[] => [
  ...(writtenTopics.length > 0 ? (['writes'] as const) : []),
  ...(readTopics.length > 0 ? (['commit'] as const) : []),
  ...(dropsCommit ? (['uncommitted'] as const) : []),
];

/** In a repetition, a service must meet the failures that are repeated because of it. */
export function hasMet(drill: ServiceDrill, service: DrilledService, kind: FailureKind): boolean {
  if (service.metKinds.includes(kind)) return true;
  if (drill.repetition === undefined && !isRestartKind(kind)) return false;
  const met = listEncounters(drill, service, kind).flatMap(({ wasMet, failure }) =>
    wasMet ? [findVariant(failure)] : [],
  );
  const repeated = drill.repetition?.failures.filter((each) => each.kind === kind && each.names.includes(service.name));
  const required = repeated?.map(findVariant) ?? (kind === 'kill' ? listAims(service) : []);
  return met.length > 0 && required.every((variant) => met.some((each) => each === variant));
}

export function listUnmetKinds(drill: ServiceDrill, service: DrilledService): FailureKind[] {
  const isRequired = (kind: FailureKind): boolean =>
    drill.repetition?.failures.some((each) => each.kind === kind && each.names.includes(service.name)) ??
    appliesTo(drill, service, kind);
  return drill.kinds.filter((kind) => isRequired(kind) && !hasMet(drill, service, kind));
}

/** Returns the readers without a known process whose results this writer may write, unless they are left unchecked. */
export function listPossibleHalves(drill: ServiceDrill, service: DrilledService): DrilledService[] {
  if (service.knownOnlyBy === undefined || service.readTopics.length > 0) return [];
  return drill.services.filter(
    (each) =>
      each.knownOnlyBy !== undefined &&
      each.writtenTopics.length === 0 &&
      isTested(each) &&
      !isLeftUnchecked(drill, each),
  );
}

const hasResultDoubt = (service: DrilledService): boolean =>
  service.doubt === 'behind' ||
  service.doubt === 'verifyFails' ||
  (service.doubt !== undefined && !acceptsMissing(service));

/** Only a kill can lose the records that a writer has accepted. A service that may miss inputs needs a check only for repeats. */
function needsCheck(drill: ServiceDrill, service: DrilledService, kind: FailureKind = 'kill'): boolean {
  // A repetition does not hold the writes of the other services, and a missing check is no news there.
  if (drill.repetition?.failures.every(({ names }) => !names.includes(service.name))) return false;
  if (service.obstacle === 'writer' && kind !== 'kill') return false;
  if (acceptsMissing(service) && service.hasCheck !== true) return false;
  return lacksComparison(service) && !isLeftUnchecked(drill, service);
}

/** Returns the first thing that keeps a tested service from passing all failures, or those of one kind. */
export function findMissingEvidence(drill: ServiceDrill, service: DrilledService, kind?: FailureKind) {
  const isUnmet = listUnmetKinds(drill, service).some((each) => each === (kind ?? each));
  const isWhole = kind === undefined;
  const conditions: readonly (readonly [MissingEvidence, boolean])[] = [
    ['unidentified', isUnidentified(drill, service)],
    ['ended', hasEndedInDrill(service) && (isWhole || isUnmet)],
    ['unfinished', isWhole && (drill.phase !== 'over' || drill.problem !== null)],
    ['sharedId', service.knownOnlyBy === 'defaultId'],
    ['half', listPossibleHalves(drill, service).length > 0],
    ['unmet', isUnmet],
    ['inDoubt', isWhole && hasResultDoubt(service)],
    ['notChecked', needsCheck(drill, service, kind)],
    ['partial', isWhole && drill.repetition !== undefined],
  ];
  return conditions.find(([, applies]) => applies)?.[0] ?? null;
}

/** Judges a service on all failures, or on those of one kind. */
export function judgeService(drill: ServiceDrill, service: DrilledService, kind?: FailureKind): ServiceVerdict {
  const [worst] = listServiceFindings(drill, service, listEncounters(drill, service, kind));
  if (worst?.weight === 'fails') return 'failed';
  if (isUnidentified(drill, service)) return 'undecided';
  if (!isTested(service) || (kind !== undefined && !appliesTo(drill, service, kind))) return 'notTested';
  return worst?.weight === 'doubt' || findMissingEvidence(drill, service, kind) !== null ? 'undecided' : 'passed';
}

export const countUnattributedLost = ({ failures }: ServiceDrill): number =>
  failures.reduce((sum, { unattributedLost = 0 }) => sum + unattributedLost, 0);

export function judgeDrill(drill: ServiceDrill): ServiceDrillVerdict {
  const verdicts = drill.services.map((service) => judgeService(drill, service));
  if (verdicts.includes('failed') || countUnattributedLost(drill) > 0) return 'failed';
  const lacksNamed = drill.criteria.names.length > 0 && verdicts.includes('notTested');
  const isComplete = !lacksNamed && !drill.services.some(({ isInCrashLoop }) => isInCrashLoop);
  return verdicts.includes('passed') && !verdicts.includes('undecided') && isComplete ? 'passed' : 'undecided';
}

/** Returns a drill as it stands if it can never continue. */
export function interruptDrill(drill: ServiceDrill, problem: string): ServiceDrill {
  const failures = drill.failures.map((each): DrilledFailure =>
    each.state === 'running' ? { ...each, state: 'interrupted' } : each,
  );
  return { ...drill, phase: 'over', failures, upcoming: [], problem: drill.problem ?? problem };
}
