// The overall state of the cluster. The engine reports whether it runs. Its health is computed from the same brokers
// and partitions as the matrix, so that the two always agree. Pure.

import { isUp } from '../../main/contract/broker-status.ts';
import type { ClusterView } from '../../main/contract/views.ts';
import type { ClusterModel } from './cluster-model.ts';
import { summarise } from './matrix-rows.ts';

/**
 * Unavailable: something can't be written, read or changed, for lack of a leader or of in-sync replicas. Unreachable: no broker of an
 * external cluster answers, and everything on the page is the last known state.
 */
export type ClusterStanding = ClusterView['state'] | 'unavailable' | 'unreachable';

export function clusterStanding(model: ClusterModel): ClusterStanding {
  const { state } = model.facts;
  if (isUnreachable(model)) return 'unreachable';
  if (state !== 'ready' && state !== 'degraded') return state;
  if (lacksController(model.facts)) return 'unavailable';
  let isWhole = model.brokers.every(isUp);
  for (const partitions of model.partitions.values()) {
    const { offline, refusing, underReplicated } = summarise(partitions);
    if (offline + refusing > 0) return 'unavailable';
    isWhole &&= underReplicated === 0;
  }
  return isWhole ? state : 'degraded';
}

/** Of a cluster elsewhere we may not be allowed to know who leads it. */
export function lacksController({ quorum, external }: Pick<ClusterView, 'quorum' | 'external'>): boolean {
  return external === null ? quorum.leaderId === null : external.isControllerSilent === true;
}

export function isUnreachable({ facts, brokers }: Pick<ClusterModel, 'facts' | 'brokers'>): boolean {
  if (facts.external === null || brokers.length === 0) return false;
  return brokers.every(({ process }) => process === 'unreachable' || process === 'absent');
}
