// Words the failure of an operator's change whose outcome is unknown.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { DrillAction } from '../planning/drill-plan.ts';

const controllerActions: ReadonlySet<DrillAction['kind']> = new Set([
  'elect',
  'config',
  'quota',
  'reassign',
  'addPartitions',
  'recreateTopic',
]);
const unansweredCodes: ReadonlySet<string> = new Set([
  'REQUEST_TIMED_OUT',
  'CLUSTER_UNREACHABLE',
  'CONTROLLER_UNREACHABLE',
]);

/**
 * A controller without a quorum keeps a change in its log, and can commit it long after the step gave up. A step makes
 * several attempts, so the last one's error is no evidence that the change was not applied.
 */
export function noteUnknownOutcome({ kind }: DrillAction, error: unknown): unknown {
  if (!controllerActions.has(kind) || !(error instanceof ClusterError) || !unansweredCodes.has(error.code))
    return error;
  const reason = error.code === 'REQUEST_TIMED_OUT' ? 'the request timed out' : error.message;
  return new ClusterError(error.code, `${reason}; the change may still be applied`, error.advice, error);
}
