// The interface of a temporary cluster that the host creates for one drill or probe.

import type { DrillPlan } from './drill-plan.ts';
import type { DrillEnvironment } from '../drill-environment.ts';

export type ClusterRequirements = Pick<DrillPlan, 'brokers' | 'profile' | 'configs' | 'schemaRegistry' | 'port'>;

export type TemporaryCluster = {
  readonly world: DrillEnvironment;
  close(): Promise<void>;
};

/** Starts a temporary cluster. Throws ClusterError if it cannot be started. */
export type TemporaryClusterFactory = (needs: ClusterRequirements) => Promise<TemporaryCluster>;
