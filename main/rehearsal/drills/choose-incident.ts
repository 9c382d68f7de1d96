// Which incident of the library it is to be: the seed's choice, so that a colleague can be given the same. Pure.

import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { DrillPlan } from './drill-plan.ts';

/** `level` null: any. Throws ClusterError when there is none. */
export function chooseIncident(plans: readonly DrillPlan[], level: string | null, seed: number): DrillPlan {
  const fitting = plans.filter((plan) => plan.incident !== null && (level === null || plan.level === level));
  const chosen = fitting[seededRandom(seed, 'incident').below(Math.max(1, fitting.length))];
  if (chosen === undefined) {
    throw new ClusterError('NO_INCIDENT', `there is no incident${level === null ? '' : ` of level ${level}`}`);
  }
  return chosen;
}
