// Computes the periods in which clients could not write, read or produce results.

import type { ProducerWait } from '../../contract/drill-causes.ts';
import type { ClientOutage } from '../../contract/drill-views.ts';
import { pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import type { SentRecord } from '../clients/paced-producer.ts';
import type { ProducerWaitTracker } from '../clients/producer/wait-tracker.ts';
import { clipPeriods } from '../../results/episodes/periods.ts';
import type { DrillPlan } from '../planning/drill-plan.ts';
import type { DrillVerdictInput } from './evidence.ts';
import { lacksReplicas, listStates } from './partition-states.ts';
import { lengthOf, splitAtProgress, type FinishedPeriod, type PauseMeters } from '../clients/pause-meter.ts';
import { clientDisruptionActions, clientFailureActions } from '../../contract/drill-steps.ts';

export type PartitionPeriod = Pick<ClientOutage, 'partition' | 'fromMs' | 'toMs'>;

/**
 * Returns the client outages in chronological order. They are clipped to start no earlier than the first fault
 * (`brokenMs`), which cannot have caused anything before it.
 */
export function findClientOutages(evidence: DrillVerdictInput, brokenMs: number): ClientOutage[] {
  const { clients, originMs, startedWallMs = 0, prefix } = evidence;
  const gaps: ClientOutage[] = [];
  for (const { plan, sentRecords, waits } of clients.producers.values()) {
    const own = findWriteOutages(plan.name, prefix + plan.topic, sentRecords, originMs, waits);
    gaps.push(...own.map((gap) => endRefusalsAtRecovery(gap, evidence)));
  }
  for (const { client, kind, topic, pauses } of listReaders(evidence)) {
    for (const [partition, meter] of pauses.byPartition) {
      for (const pause of meter.listPauses(pauses.active))
        gaps.push({ client, kind, partition: `${topic}-${partition}`, ...toRunTime(pause, originMs) });
    }
  }
  for (const [client, program] of clients.programs) {
    for (const { partition, fromMs, toMs } of program.resultTimer.pauses() ?? []) {
      const period = { fromMs: Math.round(fromMs - startedWallMs), toMs: Math.round(toMs - startedWallMs) };
      gaps.push({ client, kind: 'results', partition, ...period });
    }
  }
  return gaps.sort((a, b) => a.fromMs - b.fromMs).flatMap((gap) => clipOutage(brokenMs, gap));
}

/** Once a partition has enough in-sync replicas again, a refused producer waits only for its backoff to end. */
function endRefusalsAtRecovery(gap: ClientOutage, evidence: DrillVerdictInput): ClientOutage {
  if (gap.waits?.some(({ reason }) => reason === 'refused') !== true) return gap;
  const states = listStates(gap.partition, gap, evidence);
  const recoveriesMs = states.flatMap(({ state, fromMs }, index) => {
    const previous = states[index - 1]?.state;
    const hasRecovered =
      previous !== undefined && lacksReplicas(previous) && !lacksReplicas(state) && state.leader >= 0;
    return hasRecovered ? Math.round(fromMs) : [];
  });
  const waits = gap.waits.flatMap((wait): ProducerWait[] => {
    const atMs = recoveriesMs.find((each) => each > wait.fromMs && each < wait.toMs);
    if (wait.reason !== 'refused' || atMs === undefined) return [wait];
    return [
      { ...wait, toMs: atMs },
      { ...wait, reason: 'backoff', fromMs: atMs },
    ];
  });
  return { ...gap, waits };
}

export type Reader = Pick<ClientOutage, 'client' | 'kind'> & { readonly topic: string; readonly pauses: PauseMeters };

/** Returns the drill's groups and copiers, each with the topic that it reads. */
export function listReaders({ clients, prefix }: DrillVerdictInput): readonly Reader[] {
  const readers: Reader[] = [];
  for (const [client, { plan, pauses }] of clients.groups)
    readers.push({ client, kind: 'reads', topic: prefix + plan.topic, pauses });
  for (const [client, { plan, progress }] of clients.copiers)
    readers.push({ client, kind: 'results', topic: prefix + plan.from, pauses: progress.pauses });
  return readers;
}

function toRunTime({ fromMs, toMs }: FinishedPeriod, originMs: number): FinishedPeriod {
  return { fromMs: Math.round(fromMs - originMs), toMs: Math.round(toMs - originMs) };
}

type PlannedAndRecordedSteps = Pick<DrillVerdictInput, 'steps'> & { readonly plan: Pick<DrillPlan, 'steps'> };

function listStepsWith(
  actions: ReadonlySet<string>,
  { steps, plan }: PlannedAndRecordedSteps,
): DrillVerdictInput['steps'] {
  return steps.filter(
    ({ index, position = index, isCleanUp }) => !isCleanUp && actions.has(plan.steps[position]?.action.kind ?? ''),
  );
}

/** Returns the steps that can pause a client while the cluster is healthy, such as a consumer's crash or restart. */
export function listClientDisruptions(run: PlannedAndRecordedSteps): DrillVerdictInput['steps'] {
  return listStepsWith(clientDisruptionActions, run);
}

/** Returns the start time of the first step that injects a fault or makes a client fail, or 0 if there is none. */
export function firstFaultAtMs(run: PlannedAndRecordedSteps): number {
  const clientFailures = listStepsWith(clientFailureActions, run);
  return run.steps.find((step) => step.kind === 'fault' || clientFailures.includes(step))?.startMs ?? 0;
}

/** Returns the time from which pauses count. A quota or a config can harm a producer before the first fault does. */
export function findFirstHarmMs(evidence: DrillVerdictInput): number {
  const { plan, steps, clients, originMs } = evidence;
  const hasChange = steps.some(({ index, position = index }) =>
    ['quota', 'config'].includes(plan.steps[position]?.action.kind ?? ''),
  );
  const timesMs = (hasChange ? [...clients.producers.values()] : []).flatMap(({ throttles, sentRecords }) => [
    throttles[0]?.fromMs ?? Infinity,
    sentRecords.find(({ failureReason }) => failureReason === 'rejected')?.sentMs ?? Infinity,
  ]);
  return Math.min(firstFaultAtMs(evidence), ...timesMs.map((atMs) => atMs - originMs));
}

/** Returns the part of an outage that lies after `atMs`, or an empty list if that part is too short to report. */
export function clipOutage(atMs: number, gap: ClientOutage): readonly ClientOutage[] {
  if (gap.fromMs >= atMs) return [gap];
  const isTooShort = gap.kind === 'writes' ? gap.toMs <= atMs : gap.toMs - atMs < stallMsMin;
  return isTooShort ? [] : [{ ...gap, fromMs: Math.floor(atMs) }];
}

/** Returns a producer's pauses on each partition, and the periods in which its writes were slow. */
export function findWriteOutages(
  client: string,
  topic: string,
  sentRecords: readonly SentRecord[],
  originMs: number,
  waitTracker?: ProducerWaitTracker,
): ClientOutage[] {
  const outages: ClientOutage[] = [];
  for (const [partition, records] of Map.groupBy(sentRecords, (record) => record.partition)) {
    const progressMs = listAcknowledgementTimes(records);
    const batchWaits = waitTracker?.waitsOf(partition).map((wait) => ({ ...wait, ...toRunTime(wait, originMs) }));
    for (const part of mergeRecordWaits(records).flatMap((wait) => separatePauses(wait, progressMs))) {
      const period = toRunTime(part, originMs);
      const waits = batchWaits && clipPeriods(batchWaits, period);
      outages.push({
        client,
        kind: 'writes',
        partition: `${topic}-${partition}`,
        ...period,
        isSlow: part.isSlow,
        ...(waits && { waits }),
      });
    }
  }
  return outages;
}

/** Returns the times in ascending order. */
export function listAcknowledgementTimes(records: readonly SentRecord[]): readonly number[] {
  const timesMs = records.flatMap(({ outcome, endMs }) => (outcome === 'acknowledged' ? (endMs ?? []) : []));
  return timesMs.sort((one, other) => one - other);
}

/**
 * Returns the periods in which a partition's records failed or waited too long. Consecutive failures form one period,
 * even if each record was rejected immediately.
 */
function mergeRecordWaits(records: readonly SentRecord[]): readonly FinishedPeriod[] {
  const waits: { fromMs: number; toMs: number }[] = [];
  let hasPreviousFailed = false;
  for (const { sentMs, endMs, outcome } of records) {
    if (endMs === null) continue;
    const hasFailed = outcome === 'failed';
    if (hasFailed || endMs - sentMs >= pauseMsMin) {
      // The records are in send order, so only the most recent period can be extended.
      const last = waits.at(-1);
      if (last !== undefined && (sentMs <= last.toMs || hasPreviousFailed)) last.toMs = Math.max(last.toMs, endMs);
      else waits.push({ fromMs: sentMs, toMs: endMs });
    }
    hasPreviousFailed = hasFailed;
  }
  return waits;
}

type WritePeriod = FinishedPeriod & { readonly isSlow: boolean };

/**
 * Separates a pause from the backlog that follows it. Late acknowledgements always have silences between them, so a
 * silence counts as a pause only if it is at least half of the wait. Otherwise the writes were slow throughout.
 */
function separatePauses(wait: FinishedPeriod, progressMs: readonly number[]): readonly WritePeriod[] {
  const silences = splitAtProgress(wait, progressMs);
  if (silences.length === 1) return [{ ...wait, isSlow: false }];
  const longest = silences.reduce((best, each) => (lengthOf(each) > lengthOf(best) ? each : best));
  if (lengthOf(longest) < Math.max(pauseMsMin, lengthOf(wait) / 2)) return [{ ...wait, isSlow: true }];

  const separateRest = (fromMs: number, toMs: number): readonly WritePeriod[] =>
    toMs - fromMs < pauseMsMin ? [] : separatePauses({ fromMs, toMs }, progressMs);
  return [
    ...separateRest(wait.fromMs, longest.fromMs),
    { ...longest, isSlow: false },
    ...separateRest(longest.toMs, wait.toMs),
  ];
}
