// Brings a saved drill of the user's services from Highwater 0.13 to the present form, with the verdicts that it had.

import type { DrillCriteria, ServiceDrill } from '../contract/service-drill.ts';
import { isLongPause } from '../results/claims/stated-wait.ts';

export type StoredServiceDrill = Omit<ServiceDrill, 'criteria'> & {
  readonly criteria: Omit<DrillCriteria, 'unchecked'> & Partial<DrillCriteria>;
};

export function upgradeServiceDrill(drill: StoredServiceDrill): ServiceDrill {
  const { unchecked } = drill.criteria;
  if (unchecked !== undefined) return { ...drill, criteria: { ...drill.criteria, unchecked } };
  // That version let every reader pass without a comparison, and did not record the time of a repair.
  const readers = drill.services.filter(({ readTopics }) => readTopics.length > 0).map(({ name }) => name);
  const failures = drill.failures.map((failure) => ({
    ...failure,
    effects: failure.effects.map((each) =>
      isLongPause({ pauseMs: each.waitedMs }) ? { ...each, isPauseLong: true as const } : each,
    ),
  }));
  return { ...drill, criteria: { ...drill.criteria, unchecked: readers, isUncheckedImplied: true }, failures };
}
