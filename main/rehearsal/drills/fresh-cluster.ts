// Decides when a drill needs a temporary cluster, and declares how the host creates one for a drill or probe.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterView } from '../../contract/views.ts';
import type { DrillPlan } from './drill-plan.ts';
import type { DrillEnvironment } from '../drill-environment.ts';

export type ClusterRequirements = Pick<DrillPlan, 'brokers' | 'profile' | 'configs' | 'schemaRegistry' | 'port'>;

export type TemporaryCluster = {
  readonly world: DrillEnvironment;
  close(): Promise<void>;
};

/** Starts a temporary cluster. Throws ClusterError if it cannot be started. */
export type TemporaryClusterFactory = (needs: ClusterRequirements) => Promise<TemporaryCluster>;

/**
 * Whether the drill needs a temporary cluster. Throws ClusterError if the current cluster would be suitable, but too
 * many of its brokers are down.
 */
export function needsTemporaryCluster(plan: DrillPlan, { brokers, profile, schemaRegistryUrl }: ClusterView): boolean {
  const lacksRegistry = plan.registrars.length > 0 && !schemaRegistryUrl?.startsWith('http:');
  if (
    lacksRegistry ||
    (plan.profile === 'kafka' && profile === 'laptop') ||
    // A user's program needs its exact topic names, but drills add a prefix to topic names on the current cluster.
    plan.programs.length > 0 ||
    plan.port !== undefined ||
    Object.keys(plan.configs).length > 0 ||
    brokers.length < plan.brokers
  )
    return true;
  const running = brokers.filter((broker) => broker.process === 'running').length;
  if (running >= plan.brokers) return false;
  throw new ClusterError(
    'CLUSTER_TOO_SMALL',
    `this drill needs ${plan.brokers} running brokers, the cluster has ${running}`,
    'start the brokers that are down',
  );
}
