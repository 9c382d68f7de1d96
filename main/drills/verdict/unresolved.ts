// Finds the outages that were still in progress after a drill's last step. Their end shows only when the drill cleaned
// up or stopped its clients, so it must not read as Kafka's recovery.

import type { ClientOutage } from '../../contract/drill-views.ts';
import { aftermathMs, pauseMsMin } from '../../core/pauses.ts';
import type { DrillVerdictInput } from './evidence.ts';
import type { PartitionPeriod } from './outages.ts';

/** Writes that resumed earlier than this before the end, and are still late, have been blocked again. */
const resumedMsMax = 1000;

/** Returns how long each had lasted by then, by the name of its measure. */
export function findUnresolvedOutages(
  { steps, stepsEndMs, clients, originMs, samples }: DrillVerdictInput,
  gaps: readonly ClientOutage[],
  offline: readonly PartitionPeriod[],
): Record<string, number> {
  const found: Record<string, number> = {};
  if (stepsEndMs === undefined) return found;
  // Without a clean-up, a client that recovers a moment later has done so by itself.
  const recoveredByMs = steps.at(-1)?.isCleanUp ? Math.floor(stepsEndMs) : stepsEndMs + aftermathMs;
  const add = (measure: string, fromMs: number, toMs: number): void => {
    if (toMs >= recoveredByMs && stepsEndMs - fromMs >= pauseMsMin)
      found[measure] = Math.max(found[measure] ?? 0, Math.round(stepsEndMs - fromMs));
  };
  for (const { fromMs, toMs } of offline) add('offlineMs', fromMs, toMs);
  // A producer whose writes had resumed needs a moment for the rest of its backlog.
  const hadResumed = ({ client, kind, partition, fromMs, toMs, isSlow }: ClientOutage): boolean =>
    kind === 'writes' &&
    isSlow !== true &&
    toMs >= recoveredByMs &&
    toMs < stepsEndMs + aftermathMs &&
    (clients.producers.get(client)?.sentRecords ?? []).some(
      (each) =>
        each.outcome === 'acknowledged' &&
        partition.endsWith(`-${each.partition}`) &&
        each.sentMs - originMs >= fromMs &&
        (each.endMs ?? 0) - originMs >= stepsEndMs - resumedMsMax &&
        (each.endMs ?? Infinity) - originMs <= stepsEndMs,
    );
  for (const gap of gaps) if (!hadResumed(gap)) add(`${gap.kind}UnavailableMs.${gap.client}`, gap.fromMs, gap.toMs);
  for (const [name, { sentRecords }] of clients.producers) {
    // Rejections end when the producer stops sending.
    for (const last of new Map(sentRecords.map((each) => [each.partition, each])).values()) {
      if (last.outcome !== 'failed' || last.sentMs - originMs < stepsEndMs - aftermathMs) continue;
      const gap = gaps.findLast(({ client, partition }) => client === name && partition.endsWith(`-${last.partition}`));
      if (gap !== undefined) add(`writesUnavailableMs.${name}`, gap.fromMs, Infinity);
    }
  }
  for (const [name, { observations }] of clients.groups)
    for (const { fromMs, toMs } of observations.coordinatorWaits)
      add(`commitsUnavailableMs.${name}`, fromMs - originMs, toMs - originMs);
  for (const [name, { plan }] of clients.groups) {
    // A backlog drains once the producers stop. It counts if it exceeds what they send in two seconds.
    const rate = [...clients.producers.values()].reduce(
      (sum, each) => sum + (each.plan.topic === plan.topic ? each.plan.rate : 0),
      0,
    );
    const caughtUp = samples.findLast(({ atMs, groups }) => atMs <= stepsEndMs && (groups[name]?.lag ?? 0) <= 2 * rate);
    if (rate > 0 && caughtUp !== undefined) add(`drainMs.${name}`, caughtUp.atMs, Infinity);
  }
  return found;
}
