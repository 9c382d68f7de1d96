// Finds the part of a producer's pause in which the leader can only have waited for a replica that was being copied under
// a throttle. As in Kafka, the high watermark also waits for a replica outside the ISR that was recently caught up.

import type { ClientOutage } from '../../contract/drill-views.ts';
import type { PartitionView } from '../../contract/views.ts';
import { formatCount } from '../../core/text/format.ts';
import { clipPeriods, subtractPeriods } from '../../results/episodes/periods.ts';
import { withFacts, type CauseSentence } from './cause-sentence.ts';
import type { Findings } from './findings.ts';
import { lacksReplicas, listStaleAddresses, listStates } from './partition-states.ts';
import { explainPart, lacksQuorum, listThrottles, sumWithin } from './pause-causes.ts';
import { listMovedPartitions, listPerformedChanges, type PerformedChange } from './performed-changes.ts';
import { listStrongFailures } from './suspected-failures.ts';

type ThrottledWait = { readonly change: PerformedChange; readonly bytesPerSecond: number; readonly waitedMs: number };

const isCopying = ({ move, inSyncReplicas }: PartitionView): boolean =>
  move?.adding.some((id) => !inSyncReplicas.includes(id)) === true;

export function findThrottledWait(gap: ClientOutage, findings: Findings): ThrottledWait | null {
  if (gap.kind !== 'writes' || findings.clients.producers.get(gap.client)?.plan.settings.acks !== 'all') return null;
  const change = listPerformedChanges(findings).findLast(
    ({ action, atMs }) =>
      action.kind === 'reassign' && atMs < gap.toMs && listMovedPartitions(action, findings).includes(gap.partition),
  );
  const bytesPerSecond = change?.action.kind === 'reassign' ? change.action.bytesPerSecond : null;
  if (change === undefined || bytesPerSecond === null || lacksQuorum(findings.episodes, gap)) return null;
  const listObstacles = ({ inSyncReplicas }: PartitionView) => [
    ...listStaleAddresses(gap, findings),
    ...listThrottles(gap.client, findings),
    ...listStrongFailures(findings)
      .filter(({ brokerId }) => brokerId === null || inSyncReplicas.includes(brokerId))
      .map(({ atMs, repairedAtMs }) => ({ fromMs: atMs, toMs: repairedAtMs })),
  ];
  const periods = listStates(gap.partition, gap, findings)
    .filter(({ state }) => state.leader >= 0 && isCopying(state) && !lacksReplicas(state))
    .flatMap((period) => subtractPeriods(period, listObstacles(period.state)));
  const waitedMs = sumWithin(clipPeriods(periods, { fromMs: change.atMs, toMs: gap.toMs }), gap);
  return waitedMs > 0 ? { change, bytesPerSecond, waitedMs } : null;
}

export function explainThrottledMove(gap: ClientOutage, findings: Findings): CauseSentence {
  const wait = findThrottledWait(gap, findings);
  if (wait === null) return false;
  const clause = `with acks=all, the leader of ${gap.partition} waited for a new replica, whose copy was throttled to ${formatCount(wait.bytesPerSecond)} bytes/s`;
  return withFacts(explainPart(clause, wait.waitedMs, gap), { mechanism: 'throttledMove', names: 'step' });
}
