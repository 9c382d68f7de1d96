// Computes the results of each producer and consumer group for a run's verdict.

import type { ClientOutage, GroupVerdict, LostRecord, ProducerVerdict } from '../../contract/drill-views.ts';
import type { Episode } from '../../contract/episode-views.ts';
import type { PacedProducer } from '../clients/paced-producer.ts';
import type { FinalLog, HistoryEvent } from '../guarantees/history.ts';
import { findLongestPauseMs } from '../../results/episodes/episodes.ts';
import { listDeletedRecords, type UnverifiedRecords } from './deleted-records.ts';
import type { DrillVerdictInput } from './evidence.ts';
import type { OffsetsByRecord } from './ledger.ts';

/** A group's backlog counts as drained when its lag has fallen to this fraction of the peak lag. */
const drainedShare = 0.02;

export function computeProducerVerdict(
  producer: PacedProducer,
  { logs, clients, prefix, originMs, isSimulated = false }: DrillVerdictInput,
  read: {
    stored: OffsetsByRecord;
    unverified: UnverifiedRecords | undefined;
    isRead: boolean;
    episodes: readonly Episode[];
    gaps: readonly ClientOutage[];
    lostRecords: LostRecord[];
  },
): ProducerVerdict {
  const { name, settings, preset, topic } = producer.plan;
  const latencies: number[] = [];
  const lostAtMs: number[] = [];
  const counts = { acknowledged: 0, failed: 0, failedButWritten: 0, lost: 0, duplicated: 0 };
  for (const sending of producer.sentRecords) {
    const copies = read.stored.get(`${name}#${sending.number}`)?.length ?? 0;
    counts.duplicated += Math.max(0, copies - 1);
    if (sending.outcome === 'acknowledged') {
      counts.acknowledged += 1;
      if (!isSimulated) latencies.push((sending.endMs ?? 0) - sending.sentMs);
      if (copies > 0 || !read.isRead || read.unverified?.lost.has(sending.number) === true) continue;
      counts.lost += 1;
      const { number, partition, offset } = sending;
      const acknowledgedAtMs = Math.round((sending.endMs ?? 0) - originMs);
      lostAtMs.push(acknowledgedAtMs);
      read.lostRecords.push({ producer: name, number, topic: prefix + topic, partition, offset, acknowledgedAtMs });
    } else if (sending.outcome !== 'abandoned') {
      counts.failed += 1;
      if (copies > 0) counts.failedButWritten += 1;
    }
  }
  latencies.sort((a, b) => a - b);
  const at = (share: number) => latencies[Math.min(latencies.length - 1, Math.floor(latencies.length * share))] ?? null;
  const expired = new Set<string>(producer.expiredTimeouts);
  const shortenedTimeouts = (producer.plan.shortenedTimeouts ?? []).filter(({ setting }) => expired.has(setting));
  const unverified = new Set(Object.values(read.unverified ?? {}).flatMap((numbers) => [...numbers])).size;
  const unavailableMs = findLongestPauseMs(read.episodes, 'writes', name) ?? 0;
  const longestGap = read.gaps.find(
    ({ client, kind, fromMs, toMs }) => client === name && kind === 'writes' && toMs - fromMs === unavailableMs,
  );
  return {
    producer: name,
    preset,
    acks: String(settings.acks),
    sent: producer.sentRecords.length,
    ...counts,
    ...(counts.lost === 0 ? {} : { lostByTime: countByTime(lostAtMs) }),
    ...(counts.duplicated === 0
      ? {}
      : { duplicatedByTime: countByTime(listDuplicateTimes(producer, read.stored, originMs)) }),
    reordered: reorderedOf(name, logs, clients.history),
    latencyP50Ms: roundToTenth(at(0.5)),
    latencyP99Ms: roundToTenth(at(0.99)),
    latencyMaxMs: roundToTenth(latencies.at(-1) ?? null),
    unavailableMs,
    isSlow: longestGap?.isSlow === true,
    ...(unverified === 0 ? {} : { unverified }),
    ...(shortenedTimeouts.length === 0 ? {} : { shortenedTimeouts }),
  };
}

/**
 * Returns the time by which each duplicate had been written: the first acknowledgement of its offset or a later one.
 * The record's own acknowledgement is no evidence, because a delayed request can write the duplicate after it.
 */
function listDuplicateTimes({ plan, sentRecords }: PacedProducer, stored: OffsetsByRecord, originMs: number): number[] {
  const offsetsOf = (number: number) => stored.get(`${plan.name}#${number}`) ?? [];
  const timesMs: number[] = [];
  for (const records of Map.groupBy(sentRecords, ({ partition }) => partition).values()) {
    const pending = records.flatMap(({ number }) => offsetsOf(number).slice(1)).sort((one, other) => other - one);
    const inResponseOrder = records.toSorted((one, other) => (one.endMs ?? 0) - (other.endMs ?? 0));
    for (const { number, offset, endMs } of inResponseOrder) {
      // The offset of a lost record belongs to a log that was truncated.
      if (offset === null || endMs === null || !offsetsOf(number).includes(offset)) continue;
      while ((pending.at(-1) ?? Infinity) <= offset) {
        pending.pop();
        timesMs.push(Math.round(endMs - originMs));
      }
    }
  }
  return timesMs;
}

const lossPointsMax = 200;

/** Returns the running count at each time, or at evenly spaced ones that include the last if there are too many. */
function countByTime(timesMs: readonly number[]): NonNullable<ProducerVerdict['lostByTime']> {
  const points = [...new Map(timesMs.toSorted((one, other) => one - other).map((atMs, index) => [atMs, index + 1]))];
  const stride = Math.ceil(points.length / lossPointsMax);
  return points.filter((_, index) => (points.length - 1 - index) % stride === 0);
}

/**
 * Counts the producer's records that were written out of order within a partition. Only the first copy of a duplicated
 * record is considered.
 */
function reorderedOf(producer: string, logs: readonly FinalLog[], history: readonly HistoryEvent[]): number {
  let count = 0;
  for (const log of logs) {
    let newest = -1;
    const seen = new Set<number>();
    for (const record of [...listDeletedRecords(log, history), ...log.records]) {
      if (record.producer !== producer || seen.has(record.number)) continue;
      seen.add(record.number);
      if (record.number < newest) count += 1;
      newest = Math.max(newest, record.number);
    }
  }
  return count;
}

export function computeGroupVerdicts(
  { clients, samples, prefix }: DrillVerdictInput,
  episodes: readonly Episode[],
  brokenMs: number,
): GroupVerdict[] {
  return [...clients.groups].map(([name, group]) => {
    let maxLag = 0;
    let maxLagAtMs: number | null = null;
    for (const sample of samples) {
      const lag = sample.groups[name]?.lag ?? 0;
      if (lag <= maxLag || sample.atMs < brokenMs) continue;
      maxLag = lag;
      maxLagAtMs = sample.atMs;
    }
    const drained = samples.find(
      (sample) => sample.atMs > (maxLagAtMs ?? Infinity) && (sample.groups[name]?.lag ?? 0) <= maxLag * drainedShare,
    );
    return {
      group: name,
      groupId: prefix + name,
      assignor: group.plan.assignor,
      consumed: group.consumed,
      deliveredAgain: group.redeliveredCount,
      maxLag,
      maxLagAtMs,
      drainMs: drained === undefined || maxLagAtMs === null ? null : drained.atMs - maxLagAtMs,
      unavailableMs: findLongestPauseMs(episodes, 'reads', name) ?? 0,
      rebalances: group.rebalances,
      partitionsMoved: group.partitionsMoved,
      unownedMs: Math.round(group.unownedMs),
    };
  });
}

function roundToTenth(value: number | null): number | null {
  return value === null ? null : Math.round(value * 10) / 10;
}
