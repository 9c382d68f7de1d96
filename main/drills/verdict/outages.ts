// Computes the periods in which clients could not write, read or produce results.

import type { ClientOutage } from '../../contract/drill-views.ts';
import { aftermathMs, pauseMsMin, stallMsMin } from '../../core/pauses.ts';
import type { SentRecord } from '../../clients/paced-producer.ts';
import type { ProducerWaitTracker } from '../../clients/producer/wait-tracker.ts';
import { clipPeriods } from '../../results/episodes/periods.ts';
import type { DrillPlan } from '../drill-plan.ts';
import type { DrillVerdictInput } from './evidence.ts';

export type PartitionPeriod = Pick<ClientOutage, 'partition' | 'fromMs' | 'toMs'>;

/**
 * Returns the client outages in chronological order. They are clipped to start no earlier than the first fault
 * (`brokenMs`), which cannot have caused anything before it.
 */
export function findClientOutages(
  { clients, originMs, startedWallMs = 0, prefix }: DrillVerdictInput,
  brokenMs: number,
  offlinePeriods: readonly PartitionPeriod[],
): ClientOutage[] {
  const gaps: ClientOutage[] = [];
  for (const { plan, sentRecords, waits } of clients.producers.values()) {
    gaps.push(...findWriteOutages(plan.name, prefix + plan.topic, sentRecords, originMs, waits));
  }
  for (const [client, { plan, gaps: backlogs }] of clients.groups) {
    const topic = prefix + plan.topic;
    const unread = backlogs.map(({ partition, fromMs, toMs }) => {
      return { partition, fromMs: Math.round(fromMs - originMs), toMs: Math.round(toMs - originMs) };
    });
    const offline = offlinePeriods.filter(({ partition }) => partition.replace(/-\d+$/, '') === topic);
    const reads = clients.history.flatMap((event) =>
      event.type === 'read' && event.group === prefix + client && event.records.length > 0
        ? { partition: `${topic}-${event.partition}`, atMs: event.atMs - originMs }
        : [],
    );
    gaps.push(...findReadOutages(client, unread, offline, reads));
  }
  for (const [client, program] of clients.programs) {
    for (const { partition, fromMs, toMs } of program.resultTimer.pauses() ?? []) {
      const period = { fromMs: Math.round(fromMs - startedWallMs), toMs: Math.round(toMs - startedWallMs) };
      gaps.push({ client, kind: 'results', partition, ...period });
    }
  }
  return gaps.sort((a, b) => a.fromMs - b.fromMs).flatMap((gap) => clipOutage(brokenMs, gap));
}

const clientFailureActions: ReadonlySet<string> = new Set([
  'crashMember',
  'stopMember',
  'hangMember',
  'crashCopier',
  'freezeCopier',
  'poison',
  'disturb',
  'killProgram',
  'resetOffsets',
  'recreateTopic',
  'addPartitions',
]);

type PlannedAndRecordedSteps = Pick<DrillVerdictInput, 'steps'> & { readonly plan: Pick<DrillPlan, 'steps'> };

/** Returns the steps that make a client fail, such as a consumer crash. */
export function listClientFailures({ steps, plan }: PlannedAndRecordedSteps): DrillVerdictInput['steps'] {
  return steps.filter(
    ({ index, position = index, isCleanUp }) =>
      !isCleanUp && clientFailureActions.has(plan.steps[position]?.action.kind ?? ''),
  );
}

/** Returns the start time of the first step that injects a fault or makes a client fail, or 0 if there is none. */
export function firstFaultAtMs(run: PlannedAndRecordedSteps): number {
  const clientFailures = listClientFailures(run);
  return run.steps.find((step) => step.kind === 'fault' || clientFailures.includes(step))?.startMs ?? 0;
}

/** Returns the part of an outage that lies after `atMs`, or an empty list if that part is too short to report. */
export function clipOutage(atMs: number, gap: ClientOutage): readonly ClientOutage[] {
  if (gap.fromMs >= atMs) return [gap];
  const isTooShort = gap.kind === 'writes' ? gap.toMs <= atMs : gap.toMs - atMs < stallMsMin;
  return isTooShort ? [] : [{ ...gap, fromMs: Math.floor(atMs) }];
}

/**
 * Returns the periods in which a group left a partition's backlog unread, or in which the partition was offline. An
 * offline partition accepts no writes and so builds no backlog, but it cannot be read either.
 *
 * A backlog that appears soon after the partition's return continues the outage, unless the group read in between.
 */
export function findReadOutages(
  client: string,
  unreadBacklogs: readonly PartitionPeriod[],
  offlinePeriods: readonly PartitionPeriod[],
  reads: readonly { readonly partition: string; readonly atMs: number }[],
): ClientOutage[] {
  const outages: { partition: string; fromMs: number; toMs: number; isOffline: boolean }[] = [];
  for (const period of [...unreadBacklogs, ...offlinePeriods].sort((one, other) => one.fromMs - other.fromMs)) {
    const { partition, fromMs, toMs } = period;
    const isOffline = offlinePeriods.includes(period);
    const last = outages.findLast((each) => each.partition === partition);
    const isContinued =
      last !== undefined &&
      (fromMs < last.toMs ||
        (last.isOffline &&
          !isOffline &&
          fromMs - last.toMs <= aftermathMs &&
          !reads.some((read) => read.partition === partition && read.atMs >= last.toMs && read.atMs <= fromMs + 1)));
    if (!isContinued) outages.push({ partition, fromMs, toMs, isOffline });
    else if (toMs > last.toMs) Object.assign(last, { toMs, isOffline });
  }
  return outages
    .filter(({ fromMs, toMs }) => toMs - fromMs >= stallMsMin)
    .map(({ partition, fromMs, toMs }) => ({ client, kind: 'reads', partition, fromMs, toMs }));
}

/**
 * Returns the write outages of each partition: the merged periods in which records waited too long or failed.
 * Consecutive failures form one outage, even if each record was rejected immediately.
 */
export function findWriteOutages(
  client: string,
  topic: string,
  sentRecords: readonly SentRecord[],
  originMs: number,
  waits?: ProducerWaitTracker,
): ClientOutage[] {
  const byPartition = new Map<number, { fromMs: number; toMs: number; isFailing: boolean; ends: number[] }[]>();
  for (const { sentMs, endMs, outcome, partition } of sentRecords) {
    if (endMs === null) continue;
    const spans = byPartition.get(partition) ?? [];
    byPartition.set(partition, spans);
    const last = spans.at(-1);
    const isFailing = outcome === 'failed';
    if (!isFailing && endMs - sentMs < pauseMsMin) {
      if (last !== undefined) last.isFailing = false;
      continue;
    }
    // The records are in send order, so only the most recent outage can be extended.
    if (last !== undefined && (sentMs <= last.toMs || last.isFailing)) {
      last.toMs = Math.max(last.toMs, endMs);
      last.isFailing = isFailing;
    } else spans.push({ fromMs: sentMs, toMs: endMs, isFailing, ends: [] });
    if (!isFailing) spans.at(-1)?.ends.push(endMs);
  }
  const toRunTime = ({ fromMs, toMs }: { readonly fromMs: number; readonly toMs: number }) => ({
    fromMs: Math.round(fromMs - originMs),
    toMs: Math.round(toMs - originMs),
  });
  return [...byPartition].flatMap(([partition, spans]) => {
    const allWaits = waits?.waitsOf(partition).map((wait) => ({ ...wait, ...toRunTime(wait) }));
    return spans.map((span): ClientOutage => {
      const period = toRunTime(span);
      const own =
        allWaits && clipPeriods(allWaits, period).map((wait) => ({ ...wait, toMs: wait.toMs ?? period.toMs }));
      const isSlow = findLongestSilenceMs(span.fromMs, [...span.ends, span.toMs]) < (span.toMs - span.fromMs) / 2;
      return {
        client,
        kind: 'writes',
        partition: `${topic}-${partition}`,
        ...period,
        isSlow,
        ...(own && { waits: own }),
      };
    });
  });
}

/** Returns the longest time without an acknowledgement. Writes count as blocked if it is most of their outage. */
function findLongestSilenceMs(fromMs: number, acknowledgedMs: readonly number[]): number {
  const times = [fromMs, ...acknowledgedMs].sort((one, other) => one - other);
  return times.reduce((longestMs, atMs, index) => Math.max(longestMs, atMs - (times[index - 1] ?? atMs)), 0);
}
