// Compares the bars of a drill's timeline with the requests on the simulated network.

import type { DrillRunRecord } from '../../../../main/contract/drill-views.ts';
import { buildDrillTimeline } from '../../../../main/results/runs/run-timeline.ts';
import type { Write } from './wire-witness.ts';
import type { Judge } from '../witnessed-drill.ts';

/** Covers rounding and a round trip. */
const toleranceMs = 60;

export function checkLanes(run: DrillRunRecord, writes: readonly Write[], judge: Judge): void {
  const { clusterLanes, clientLanes } = buildDrillTimeline(run);
  for (const { label: name, spans } of [...clusterLanes, ...clientLanes])
    for (const [index, { fromMs, label }] of spans.entries())
      judge('bars in order', fromMs >= (spans[index - 1]?.toMs ?? -Infinity), `${name}: ${label} at ${fromMs} ms`);

  for (const { label: client, spans } of clientLanes.filter(({ kind }) => kind === 'Producer')) {
    const own = writes
      .filter((each) => each.client === client)
      .map((each) => ({ ...each, sentMs: each.sentMs - run.originMs, endMs: each.endMs - run.originMs }));
    for (const { label, fromMs, toMs } of spans) {
      if (toMs === null || toMs - fromMs < 2 * toleranceMs) continue;
      const statement = `${client}: "${label}" from ${fromMs} to ${toMs} ms`;
      const middleMs = (fromMs + toMs) / 2;
      const awaitedId = /^still waits for broker (\d+)$/.exec(label)?.[1];
      if (awaitedId !== undefined) {
        const open = own.filter(
          (each) => each.brokerId === Number(awaitedId) && each.sentMs <= middleMs && each.endMs > middleMs,
        );
        const isReplaced = open.some(
          ({ partition, brokerId }) => findLeader(run, client, partition, middleMs) !== brokerId,
        );
        judge('former leader', isReplaced, statement);
      } else if (label === 'waits for the leader') {
        judge(
          label,
          own.some(({ sentMs, endMs }) => sentMs <= middleMs && endMs > middleMs),
          statement,
        );
      } else if (['no leader', 'too few in-sync replicas', 'paused'].includes(label)) {
        // A bar can join the pauses of several partitions, so only the time around its middle must be one partition's.
        const reachMs = Math.min(250, (toMs - fromMs) / 2 - toleranceMs);
        const served = own.filter(
          (each) => each.isAcknowledged && each.sentMs > middleMs - reachMs && each.endMs < middleMs + reachMs,
        );
        const isWaiting = own.some(({ partition }) => served.every((each) => each.partition !== partition));
        judge(label, isWaiting || own.length === 0, statement);
      }
    }
  }

  const sessionMs = run.snapshot.timeoutsMs?.['broker.session.timeout.ms'] ?? 0;
  for (const { label, fromMs, toMs } of clusterLanes.find(({ id }) => id === 'failover')?.spans ?? []) {
    if (!label.startsWith('session')) continue;
    const isFenced = run.events.some(
      ({ entry, atMs }) => entry.kind === 'broker.fenced' && atMs >= fromMs && atMs <= (toMs ?? 0) + 2 * sessionMs,
    );
    judge('session', label.includes(` ${sessionMs / 1000} s`) && isFenced, `"${label}" from ${fromMs} to ${toMs} ms`);
  }
}

/** Returns the last broker that the controller elected for a partition of the producer's topic. */
function findLeader(
  { events, samples }: DrillRunRecord,
  client: string,
  partition: number,
  nowMs: number,
): number | undefined {
  const topic = samples.at(-1)?.producers[client]?.topic ?? samples[0]?.producers[client]?.topic;
  const elections = events.flatMap(({ entry, atMs }) =>
    entry.kind === 'partition.leaderElected' && entry.topic === topic && entry.partition === partition && atMs <= nowMs
      ? entry
      : [],
  );
  return elections.at(-1)?.leader;
}
