// Brings a saved drill of the user's services from Highwater 0.13 or 0.14 to the present form, with the verdicts that it had.

import type { DrillCriteria, DrilledService, ServiceDrill, ServiceEffect } from '../contract/service-drill.ts';
import type { UnansweredInputs } from '../contract/unanswered-inputs.ts';
import { atLeast } from '../core/interval.ts';
import { isLongPause } from '../results/claims/stated-wait.ts';

type EarlierCounts = UnansweredInputs & {
  readonly awaited: number;
  readonly hasFurtherResults?: true;
  readonly repeated?: number;
  readonly surplus?: number;
};

/** Only the services of those versions have `isUnobservable`. */
type EarlierService = Omit<DrilledService, 'inputs'> & {
  readonly isUnobservable: boolean;
  readonly repeatedResults?: readonly number[] | null;
  readonly inputs: {
    readonly isCertain: boolean;
    readonly isByCount?: true;
    readonly uncomparedTopics?: readonly string[];
    readonly failures: readonly EarlierCounts[];
  } | null;
};

export type StoredServiceDrill = Omit<ServiceDrill, 'criteria' | 'services'> & {
  readonly criteria: Omit<DrillCriteria, 'unchecked'> & Partial<DrillCriteria>;
  readonly services: readonly (DrilledService | EarlierService)[];
};

const isEarlier = (service: DrilledService | EarlierService): service is EarlierService => 'isUnobservable' in service;

function upgradeService(earlier: EarlierService, drill: StoredServiceDrill): DrilledService {
  const { isUnobservable: _isUnobservable, repeatedResults: _repeatedResults, inputs, ...service } = earlier;
  if (inputs === null) {
    const obstacle = service.obstacle ?? (service.writtenTopics.length === 0 ? 'noResults' : 'irregular');
    return { ...service, inputs, ...(service.readTopics.length > 0 && { obstacle }) };
  }
  const isCertain = inputs.isCertain && inputs.failures.some(({ count }) => count > 0);
  const hasDoubt =
    !isCertain && inputs.failures.some(({ count, awaited, surplus = 0 }) => count + awaited + surplus > 0);
  const isPartial = inputs.uncomparedTopics !== undefined;
  const doubtsSends = (failure: number): boolean =>
    drill.failures[failure]?.effects.some(
      ({ serviceId, rejected, mayHaveExpired }) =>
        serviceId === service.id && (rejected ?? mayHaveExpired) !== undefined,
    ) === true;
  // A further result could hide a missing one, so such a count did not remove a doubt about sends.
  const failures = inputs.failures.map(({ failure, count, awaited, places, hasFurtherResults }) => {
    return {
      failure,
      count,
      awaited: (hasFurtherResults || isPartial) && doubtsSends(failure) ? null : awaited,
      places,
    };
  });
  const basis =
    hasDoubt || isPartial
      ? ({ obstacle: 'irregular' } as const)
      : ({ evidence: inputs.isByCount ? 'byCount' : 'byKey' } as const);
  return { ...service, inputs: { isCertain, failures }, ...basis };
}

function upgradeEffect(effect: ServiceEffect, failure: number, service: EarlierService | undefined): ServiceEffect {
  const counts = service?.inputs?.failures.find((each) => each.failure === failure);
  const repeatedCount =
    service?.repeatedResults?.[failure] ?? (service?.inputs?.isByCount ? (counts?.repeated ?? 0) : null);
  return repeatedCount === null ? effect : { ...effect, repeatedResults: atLeast(repeatedCount) };
}

export function upgradeServiceDrill(drill: StoredServiceDrill): ServiceDrill {
  const { unchecked } = drill.criteria;
  const earlier = drill.services.filter(isEarlier);
  const services = drill.services.map((each) => (isEarlier(each) ? upgradeService(each, drill) : each));
  const failures = drill.failures.map((failure, index) => ({
    ...failure,
    effects: failure.effects.map((each) => ({
      ...upgradeEffect(
        each,
        index,
        earlier.find(({ id }) => id === each.serviceId),
      ),
      // Version 0.13 did not record the time of a repair.
      ...(unchecked === undefined && isLongPause({ pauseMs: each.waitedMs }) && { isPauseLong: true as const }),
    })),
  }));
  // That version also let every reader pass without a comparison.
  const readers = services.filter(({ readTopics }) => readTopics.length > 0).map(({ name }) => name);
  const acceptance =
    unchecked === undefined ? { unchecked: readers, isUncheckedImplied: true as const } : { unchecked };
  return { ...drill, criteria: { ...drill.criteria, ...acceptance }, services, failures };
}
