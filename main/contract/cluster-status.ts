// Decides the status of a cluster. The header, the list of clusters, the tray, `status` and MCP all show this decision.

import { isBrokerUp } from './broker-status.ts';
import { coverageOf, describeRejectedLogin, visibleTopicsPhrase, worstCoverage, type Coverage } from './coverage.ts';
import { conditionOf, type PartitionCondition } from './partition-health.ts';
import type { BrokerView, ClusterView } from './views.ts';

/**
 * The states of `ClusterView`, which cover only the processes or the connection, and these:
 * - `visiblyReady`: nothing is wrong, but ACLs may hide topics from the login.
 * - `unavailable`: the controller or a leader is missing, or a partition has too few in-sync replicas for acks=all.
 * - `loginRejected`: a broker rejects the login, so the offsets and groups that it reports are old.
 * - `unreachable`: no broker of an external cluster responds.
 * - `routeDown`: the connection's tunnel, proxy or port forwards are down.
 * - `unknown`: the last poll failed for another reason.
 */
export type ClusterStatus =
  | ClusterView['state']
  | 'visiblyReady'
  | 'unavailable'
  | 'loginRejected'
  | 'unreachable'
  | 'routeDown'
  | 'unknown';

export type ClusterReading = {
  readonly facts: Pick<ClusterView, 'state' | 'quorum' | 'external'>;
  readonly brokers: readonly BrokerView[];
  /** The conditions that occur among the partitions. */
  readonly conditions: ReadonlySet<PartitionCondition>;
};

export function judgeCluster({ facts, brokers, conditions }: ClusterReading): ClusterStatus {
  const { state, external } = facts;
  if (external?.isRouteDown === true) return 'routeDown';
  if (isUnreachable({ facts, brokers })) return 'unreachable';
  if (state !== 'ready' && state !== 'degraded') return state;
  const coverage = coverageOf(facts, 'topics');
  const isLoginRejected = (external?.brokersRejectingLogin ?? []).length > 0;
  if (coverage === 'old') return isLoginRejected ? 'loginRejected' : 'unknown';
  if (lacksController(facts) || conditions.has('offline') || conditions.has('below-minimum')) return 'unavailable';
  if (isLoginRejected) return 'loginRejected';
  if (state === 'degraded' || !brokers.every(isBrokerUp) || conditions.has('under-replicated')) return 'degraded';
  return coverage === 'partial' ? 'visiblyReady' : 'ready';
}

/**
 * Whether the cluster is known to have no active controller. For an external cluster, an unknown quorum leader is not
 * enough, because the user may lack permission to describe the quorum.
 */
export function lacksController({ quorum, external }: Pick<ClusterView, 'quorum' | 'external'>): boolean {
  return external === null ? quorum.leaderId === null : external.isControllerSilent === true;
}

export function isUnreachable({ facts, brokers }: Pick<ClusterReading, 'facts' | 'brokers'>): boolean {
  if (facts.external === null || brokers.length === 0) return false;
  if (facts.external.isRouteDown === true) return true;
  return brokers.every(({ process }) => process === 'unreachable' || process === 'absent');
}

/** Maps each status to one of the five states that scripts and the tray know. */
export const reportedStates: Readonly<Record<ClusterStatus, ClusterView['state']>> = {
  starting: 'starting',
  ready: 'ready',
  visiblyReady: 'ready',
  degraded: 'degraded',
  unavailable: 'degraded',
  loginRejected: 'degraded',
  unreachable: 'degraded',
  routeDown: 'degraded',
  unknown: 'degraded',
  stopping: 'stopping',
  failed: 'failed',
};

type StatusReport = {
  readonly state: ClusterView['state'];
  readonly coverage: Coverage;
  /** The reasons for the state, and the limits of the reading. */
  readonly notes: readonly string[];
};

/** Returns the status as `status` and MCP print it. */
export function reportClusterStatus(view: ClusterView): StatusReport {
  const conditions = new Set(view.partitions.map(conditionOf));
  const status = judgeCluster({ facts: view, brokers: view.brokers, conditions });
  const rejecting = view.external?.brokersRejectingLogin ?? [];
  const coverage = coverageOf(view, 'topics');
  const down = [...view.brokers, ...(view.controllers ?? [])].filter((node) => !isBrokerUp(node));
  const notes = [
    view.problem,
    ...down.map(
      ({ id, isDedicatedController }) => `${isDedicatedController ? 'controller' : 'broker'} ${id} is not up`,
    ),
    lacksController(view) && 'no controller is active',
    conditions.has('offline') && 'at least one partition is offline',
    conditions.has('below-minimum') && 'at least one partition refuses writes with acks=all',
    conditions.has('under-replicated') && 'at least one partition is under-replicated',
    rejecting.length > 0 && describeRejectedLogin(rejecting),
    coverage === 'partial' && `this covers only ${visibleTopicsPhrase}`,
  ];
  return {
    state: reportedStates[status],
    coverage: worstCoverage(coverage, rejecting.length > 0 ? 'partial' : 'complete'),
    notes: notes.filter((note) => typeof note === 'string'),
  };
}
