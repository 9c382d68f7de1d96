// A cluster that is made for one drill or probe and gone afterwards, as whoever hosts clusters gives it.

import type { DrillPlan } from './drill-plan.ts';
import type { DrillWorld } from '../drill-world.ts';

export type ClusterNeeds = Pick<DrillPlan, 'brokers' | 'profile' | 'configs' | 'schemaRegistry'>;

export type FreshCluster = {
  readonly world: DrillWorld;
  close(): Promise<void>;
};

/** Throws ClusterError when it can't be started. */
export type OpenFreshCluster = (needs: ClusterNeeds) => Promise<FreshCluster>;
