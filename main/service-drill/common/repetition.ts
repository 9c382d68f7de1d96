// Selects the failures of a drill that are worth repeating: those behind its red and undecided cells.

import {
  toPlannedFailure,
  type DrilledFailure,
  type DrilledService,
  type DrillRepetition,
  type PlannedFailure,
  type ServiceDrill,
} from '../../contract/service-drill.ts';
import { listEncounters } from './figures.ts';
import { findDoubt } from './reasons.ts';
import { listServiceFindings } from './service-findings.ts';
import { isAimedAt, isTested, judgeService, listUnmetKinds } from './service-verdict.ts';

function listDecidingFailures(drill: ServiceDrill, service: DrilledService): DrilledFailure[] {
  const harmful = listServiceFindings(drill, service, listEncounters(drill, service))
    .filter(({ weight }) => weight !== 'amber')
    .flatMap(({ encounters }) => encounters.map(({ failure }) => failure));
  // A service that has failed by not coming back has missed every later failure because of that.
  const mayMeetThem = isTested(service) && judgeService(drill, service) !== 'failed';
  const unmet = mayMeetThem && drill.problem === null ? listUnmetKinds(drill, service) : [];
  // Only a kill with held writes tests the check that a writer may have got since.
  const needsKill = findDoubt(drill, service)?.cause === 'notChecked' && service.obstacle === 'writer';
  const kills = drill.failures.filter((each) => needsKill && each.kind === 'kill' && isAimedAt(each, service));
  return [
    ...harmful,
    ...kills,
    ...drill.failures.filter((each) => unmet.includes(each.kind) && isAimedAt(each, service)),
  ];
}

/** Returns null if there is nothing to repeat. */
export function planRepetition(drill: ServiceDrill): DrillRepetition | null {
  if (drill.phase !== 'over') return null;
  const deciding = drill.services.map((service) => ({ name: service.name, own: listDecidingFailures(drill, service) }));
  const identify = (failure: PlannedFailure): string => JSON.stringify(toPlannedFailure(failure));
  const needed = [...Map.groupBy(drill.failures, identify).values()].flatMap((same) => {
    const [first] = same;
    const names = deciding.filter(({ own }) => same.some((each) => own.includes(each))).map(({ name }) => name);
    const isNeeded = names.length > 0 || same.some(({ unattributedLost }) => unattributedLost !== undefined);
    return first !== undefined && isNeeded ? { ...toPlannedFailure(first, names), names } : [];
  });
  // A restart that the drill repeated for some of its services is covered by the first one.
  const failures = needed.filter(
    (failure, index) =>
      !needed
        .slice(0, index)
        .some((earlier) => identify(toPlannedFailure(earlier, failure.names)) === identify(failure)),
  );
  return failures.length === 0 ? null : { drillId: drill.drillId, failures };
}
