// The overall status of the cluster. The engine reports whether it is running. Its health is computed from the same
// brokers and partitions as the partition matrix, so that the two always agree.

import { isBrokerUp } from '../../main/contract/broker-status.ts';
import type { ClusterView } from '../../main/contract/views.ts';
import type { ClusterModel } from './cluster-model.ts';
import { summarizePartitions } from './matrix-rows.ts';

/**
 * `unavailable`: some reads, writes or metadata changes fail because a leader or in-sync replicas are missing.
 * `unreachable`: no broker of an external cluster responds, and the page shows the last known state.
 */
export type ClusterStatus = ClusterView['state'] | 'unavailable' | 'unreachable';

export function clusterStatus(model: ClusterModel): ClusterStatus {
  const { state } = model.facts;
  if (isUnreachable(model)) return 'unreachable';
  if (state !== 'ready' && state !== 'degraded') return state;
  if (lacksController(model.facts)) return 'unavailable';
  let isHealthy = model.brokers.every(isBrokerUp);
  for (const partitions of model.partitions.values()) {
    const { offline, refusing, underReplicated } = summarizePartitions(partitions);
    if (offline + refusing > 0) return 'unavailable';
    isHealthy &&= underReplicated === 0;
  }
  return isHealthy ? state : 'degraded';
}

/**
 * An external cluster may not permit describing its quorum, so an unknown leader does not imply a missing controller.
 */
export function lacksController({ quorum, external }: Pick<ClusterView, 'quorum' | 'external'>): boolean {
  return external === null ? quorum.leaderId === null : external.isControllerSilent === true;
}

export function isUnreachable({ facts, brokers }: Pick<ClusterModel, 'facts' | 'brokers'>): boolean {
  if (facts.external === null || brokers.length === 0) return false;
  return brokers.every(({ process }) => process === 'unreachable' || process === 'absent');
}
