// Names the lists of records behind a drill's counts in the page's address, and finds what each of them covers.

import { countedMeasures } from '../../../../main/contract/counted-records.ts';
import { failureKinds, type FailureKind, type ServiceDrill } from '../../../../main/contract/service-drill.ts';
import type { InputPlace } from '../../../../main/contract/unanswered-inputs.ts';
import { mayBePositive } from '../../../../main/core/interval.ts';
import type { Count } from '../../../../main/results/words/counted-words.ts';
import { nameFailure } from '../../../../main/service-drill/common/failure-words.ts';
import { listEncounters, sumFigures } from '../../../../main/service-drill/common/figures.ts';
import type { DrillCell } from '../../../../main/service-drill/common/cells.ts';

export type ListedInput = InputPlace & { readonly failure: string };

export type DrillRecordList =
  | { readonly kind: 'counted'; readonly runIds: readonly string[]; readonly count: Count }
  | {
      readonly kind: 'withoutResult' | 'repeatedEffects';
      readonly service: string;
      readonly count: number;
      readonly inputs: readonly ListedInput[];
    };

type Measure = NonNullable<DrillCell['records']>;

/** Without a kind, the list covers all failures. */
export const toListKey = (serviceId: number, measure: Measure, kind?: FailureKind): string =>
  `${serviceId}.${measure}.${kind ?? 'all'}`;

/** Returns null if the drill has no such count. */
export function findList(drill: ServiceDrill, key: string): DrillRecordList | null {
  const [serviceId, measure, kindName] = key.split('.');
  const service = drill.services.find(({ id }) => String(id) === serviceId);
  if (service === undefined) return null;
  const kind = failureKinds.find((each) => each === kindName);
  const encounters = listEncounters(drill, service, kind);
  const figures = sumFigures(encounters);
  const counted = countedMeasures.find((each) => each === measure);
  if (counted !== undefined) {
    const runIds = encounters.flatMap(({ [counted]: figure, failure }) =>
      figure !== null && mayBePositive(figure) ? failure.runIds : [],
    );
    const bounds = figures[counted];
    if (bounds === null || runIds.length === 0) return null;
    return { kind: 'counted', runIds: [...new Set(runIds)], count: { client: service.name, measure: counted, bounds } };
  }
  if (measure === 'repeatedEffects') {
    const repeats = encounters.flatMap(
      ({ repeatedEffects, failure }) =>
        repeatedEffects?.places.map((place) => ({ ...place, failure: nameFailure(failure) })) ?? [],
    );
    // An input that was repeated in two failures has one row.
    const inputs = [
      ...new Map(repeats.map((each) => [`${each.topic} ${each.partition} ${each.offset}`, each])).values(),
    ];
    return inputs.length === 0
      ? null
      : { kind: measure, service: service.name, count: figures.repeatedEffectCount, inputs };
  }
  const inputs = (service.inputs?.failures ?? []).flatMap(({ failure: index, places }) => {
    const failure = encounters.find((each) => each.failure === drill.failures[index])?.failure;
    return failure === undefined ? [] : places.map((place) => ({ ...place, failure: nameFailure(failure) }));
  });
  if (measure !== 'withoutResult' || inputs.length === 0) return null;
  return { kind: measure, service: service.name, count: figures.withoutResult?.least ?? 0, inputs };
}
