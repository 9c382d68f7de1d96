// States the limits of a service's pass, and the observations that did not fail it.

import type { DrilledService, ServiceDrill } from '../../contract/service-drill.ts';
import { plural } from '../../core/text/format.ts';
import { isPositive, listEncounters, sumFigures } from './figures.ts';
import { acceptsMissing, isLeftUnchecked } from './service-findings.ts';

/** Whether inputs were delivered again to a service whose effects outside Kafka no command shows. */
export function hasUnseenEffects(drill: ServiceDrill, service: DrilledService): boolean {
  const { fetchedAgain, duplicated } = sumFigures(listEncounters(drill, service));
  const isSeen = service.hasCheck === true || service.evidence === 'byVerify' || isLeftUnchecked(drill, service);
  return !isSeen && service.readTopics.length > 0 && (isPositive(fetchedAgain) || isPositive(duplicated));
}

/** Returns complete sentences about some services. `name` names those to which one of them applies. */
export function listNotes(
  drill: ServiceDrill,
  services: readonly DrilledService[],
  name: (own: readonly DrilledService[]) => string,
): string[] {
  const note = (applies: (each: DrilledService) => boolean, word: (names: string, own: DrilledService[]) => string) => {
    const own = services.filter(applies);
    return own.length === 0 ? [] : word(name(own), own);
  };
  const countReordered = (own: readonly DrilledService[]): number =>
    own.reduce((sum, { reorderedCount = 0 }) => sum + reorderedCount, 0);
  return [
    note(
      (each) => isLeftUnchecked(drill, each),
      (names) => `The results of ${names} were left unchecked.`,
    ),
    note(
      ({ evidence }) => evidence === 'byCount',
      (names) => `The results of ${names} were compared by count.`,
    ),
    note(
      ({ evidence }) => evidence === 'byHold',
      (names) =>
        `No id of an input was found in the results of ${names}, so only the order of commits and writes was tested.`,
    ),
    note(acceptsMissing, (names) => `Missing inputs were accepted for ${names} (expect: at-most-once).`),
    note(
      (each) => hasUnseenEffects(drill, each),
      (names) => `Inputs were delivered again to ${names}, and without a check, effects outside Kafka were not seen.`,
    ),
    note(
      ({ reorderedCount }) => reorderedCount !== undefined,
      (names, own) => `${plural(countReordered(own), 'result')} of ${names} arrived out of order within a key.`,
    ),
  ].flat();
}
