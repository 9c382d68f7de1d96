// Finds the periods in which a producer had no usable leader for a partition. Such a period begins when the leader fails.
// It lasts while the partition is offline, and after that while the former leader is silent and the producer has neither
// closed its connection to it nor reached the new leader.

import type { Episode, EpisodeFailure, PartitionOutage, Period } from '../../contract/episode-views.ts';
import {
  activeProducerMs,
  type ProducerInstance,
  type WriteGap,
  type WritePath,
  type WriteVisit,
} from '../../contract/producer-views.ts';
import { partitionName } from '../../core/ids.ts';
import { pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import { endOf, isWithin, periodBetween, subtractPeriods } from './periods.ts';

export type LeaderWait = Period & {
  readonly outage: PartitionOutage;
  /** The time until which the producer was certainly running, and had not learned of a new leader. */
  readonly provenUntilMs: number;
  /** Whether one of its requests was waiting at the former leader when that could read again. */
  readonly hadQueuedRequest: boolean;
};

/** A broker that can be reached again reads the requests that waited in its sockets within this time of each other. */
const queuedSpreadMs = 100;
/** The first request after a repair was waiting in a socket only if it is read within this time. */
const readMsMax = 500;

export const groupByPartition = <Item extends WritePath>(
  items: readonly Item[],
): ReadonlyMap<string, readonly Item[]> =>
  Map.groupBy(items, ({ topic, partition }) => partitionName(topic, partition));

/** `allVisits` are those of every producer. They show when a silent broker began to read again. */
export function findLeaderWaits(
  {
    visits,
    gaps,
    instances,
  }: {
    readonly visits: readonly WriteVisit[];
    readonly gaps: readonly WriteGap[];
    readonly instances: readonly ProducerInstance[];
  },
  episode: Episode,
  allVisits: readonly WriteVisit[],
): readonly LeaderWait[] {
  const byPartition = groupByPartition(visits);
  const gapsByPartition = groupByPartition(gaps.filter(({ scope }) => scope === 'partition'));
  const wakes = new Map<EpisodeFailure, number>();
  return episode.outages.flatMap((outage) => {
    const silence = findSilence(outage, episode);
    if (silence !== undefined && !wakes.has(silence)) wakes.set(silence, findWakeMs(silence, allVisits));
    const byInstance = Map.groupBy(byPartition.get(outage.partition) ?? [], ({ instance }) => instance);
    return [...byInstance].flatMap(([number, own]): readonly LeaderWait[] => {
      const instance = instances.find((each) => each.instance === number && each.topic === own[0]?.topic);
      const earlier = own.filter(({ firstMs }) => firstMs <= outage.fromMs);
      if (instance === undefined || earlier.length === 0 || (instance.exitedMs ?? Infinity) < outage.fromMs) return [];
      // The service to which it may belong has the same wait, which must not count as that of another producer.
      if (instance.mayBelongToService) return [];
      const ownGaps = (gapsByPartition.get(outage.partition) ?? []).filter((each) => each.instance === number);
      // The process may have reached the new leader on a connection that was not attributed to it.
      const stay = instance.isIncomplete
        ? undefined
        : silence && measureStay(own, outage, silence, wakes.get(silence) ?? -Infinity);
      return findUnserved(outage, own, ownGaps).map(({ fromMs, toMs }) => {
        const rest = toMs === outage.toMs ? stay : undefined;
        const seenUntilMs = toMs === null ? fromMs : Math.min(toMs, instance.lastSeenMs);
        return {
          ...periodBetween(fromMs, Math.max(toMs ?? Infinity, rest?.untilMs ?? -Infinity)),
          outage,
          provenUntilMs: Math.max(fromMs, seenUntilMs, rest?.isProven ? rest.untilMs : -Infinity),
          hadQueuedRequest: rest?.hadQueuedRequest ?? false,
        };
      });
    });
  });
}

/**
 * Returns the parts of an outage in which no write of a process was acknowledged. A leader that the controller has fenced
 * for a slow disk or a cut link can keep acknowledging writes, although its partition is offline in the metadata.
 */
function findUnserved(outage: PartitionOutage, visits: readonly WriteVisit[], gaps: readonly WriteGap[]): Period[] {
  const inner = periodBetween(outage.fromMs + pauseMsMin, endOf(outage) - pauseMsMin);
  // The first request of a visit may have waited, so the visit is served only from the end of the gap in which it began.
  const served = visits
    .map(({ firstMs, servedMs }) => {
      const wait = gaps.find(({ gap: { certain } }) => certain.fromMs < firstMs && firstMs < certain.toMs);
      return { fromMs: Math.min(wait?.gap.certain.toMs ?? firstMs, servedMs), toMs: servedMs };
    })
    .filter(({ fromMs, toMs }) => fromMs < endOf(inner) && toMs > inner.fromMs);
  // A late acknowledgement shows as the end of one gap, and the start of the next.
  const late = gaps
    .flatMap(({ gap: { fromMs, toMs, certain, hasEnded } }) =>
      [fromMs, certain.fromMs, certain.toMs, toMs].filter((atMs) => hasEnded || atMs < toMs),
    )
    .filter((atMs) => isWithin(atMs, inner))
    .map((atMs) => ({ fromMs: atMs, toMs: atMs + 1 }));
  const whole = { fromMs: outage.fromMs, toMs: outage.toMs };
  if (served.length + late.length === 0) return [whole];
  return subtractPeriods(whole, [...served, ...late]).filter((each) => endOf(each) - each.fromMs >= stallMsMin);
}

/** Returns the failure that left a partition's leader running, but unable to respond. */
function findSilence({ previousLeader, fromMs }: PartitionOutage, { failures }: Episode): EpisodeFailure | undefined {
  return failures.find(
    (each) =>
      each.brokerId === previousLeader &&
      each.atMs <= fromMs &&
      (each.repairedAtMs ?? Infinity) > fromMs &&
      (each.kind === 'frozen' || each.kind === 'unresponsive' || isCutFromClients(each)),
  );
}

const isCutFromClients = (failure: EpisodeFailure): boolean =>
  failure.kind === 'fault' &&
  failure.fault.kind === 'cut' &&
  (failure.fault.peer === 'clients' || failure.fault.peer === 'everyone');

/** Returns when a silent broker read the first request that had waited for it, or −Infinity if there was none. */
function findWakeMs({ brokerId, atMs, repairedAtMs }: EpisodeFailure, visits: readonly WriteVisit[]): number {
  const wakeMs = visits
    .filter((each) => each.brokerId === brokerId && each.firstMs > atMs + pauseMsMin)
    .reduce((earliest, { firstMs }) => Math.min(earliest, firstMs), Infinity);
  return wakeMs <= (repairedAtMs ?? -Infinity) + readMsMax ? wakeMs : -Infinity;
}

/** Measures how long a process stayed with a silent leader. Returns undefined if it was not writing to that leader. */
function measureStay(visits: readonly WriteVisit[], outage: PartitionOutage, silence: EpisodeFailure, wakeMs: number) {
  const { fromMs } = outage;
  const atFormer = visits.filter(({ brokerId }) => brokerId === silence.brokerId);
  const closed = new Map(
    atFormer.flatMap(({ connection, closedMs }) => (closedMs === null ? [] : [[connection, closedMs]])),
  );
  const closedMsOf = (connection: number): number => closed.get(connection) ?? Infinity;
  const used = atFormer.filter(({ firstMs, lastMs }) => firstMs <= fromMs && lastMs >= fromMs - activeProducerMs);
  const connections = [...new Set(used.map(({ connection }) => connection))].filter((id) => closedMsOf(id) > fromMs);
  if (connections.length === 0) return undefined;

  // Processes that cannot be distinguished have one connection each, so the last of them to arrive ends the stay.
  const arrivals = visits.filter(({ brokerId, firstMs }) => brokerId !== silence.brokerId && firstMs > fromMs);
  const arrivalsMs = [...Map.groupBy(arrivals, ({ connection }) => connection).values()]
    .map((each) => Math.min(...each.map(({ firstMs }) => firstMs)))
    .sort((one, other) => one - other);
  const reachedMs = arrivalsMs[connections.length - 1] ?? Infinity;
  const late = atFormer.filter(
    ({ connection, firstMs }) => connections.includes(connection) && firstMs > fromMs + pauseMsMin,
  );
  const endsMs = [silence.repairedAtMs ?? Infinity, Math.max(...connections.map(closedMsOf))];
  const releasedMs = Math.min(...endsMs, ...late.map(({ firstMs }) => firstMs));
  // Without a request at the former leader, the producer may have known the new one, and have had nothing to send.
  const strays = late.filter(({ isAtLeader }) => !isAtLeader);
  const untilMs = Math.min(reachedMs, releasedMs);
  return {
    untilMs,
    isProven: strays.some(({ presentMs }) => reachedMs <= releasedMs + readMsMax || presentMs >= untilMs),
    hadQueuedRequest: late.some(({ firstMs }) => firstMs <= wakeMs + queuedSpreadMs),
  };
}
