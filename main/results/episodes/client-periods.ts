// Divides each client's pauses by their causes. A specific cause needs a broker that saw it, and the rest is `notBack`.

import type { ClientPeriod, Episode, Period } from '../../contract/episode-views.ts';
import type { Gap, WriteVisit } from '../../contract/producer-views.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { findOnsetMs, lengthOf } from '../../contract/write-gaps.ts';
import { partitionName } from '../../core/ids.ts';
import { pauseMsMin } from '../../core/clients/pauses.ts';
import type { EpisodeEvidence, ReaderEvidence, WriterEvidence } from './episode-evidence.ts';
import { groupByPartition } from './leader-waits.ts';
import { clipPeriods, durationOf, endOf, mergePeriods, periodBetween, subtractPeriods } from './periods.ts';
import { findEarliestStartMs } from './producer-pauses.ts';
import { listProvenWaits } from './read-claims.ts';
import { measureWriteWaits } from './write-waits.ts';
import { waitCauses } from '../../contract/client-history.ts';

/** Only the longest periods of a client are stored. */
const periodsMax = 100;

/** The time from the failure of a partition's leader until another one could be used. */
type Failover = Period & { readonly formerLeader: number | null };
export type Failovers = ReadonlyMap<string, readonly Failover[]>;

/** A leader that the controller has replaced for its silence was not usable, even if clients could still reach it. */
export function findFailovers({ outages, elections }: Pick<Episode, 'outages' | 'elections'>): Failovers {
  const all = [
    ...outages.map(({ partition, fromMs, toMs, previousLeader }) => ({
      partition,
      fromMs,
      toMs,
      formerLeader: previousLeader,
    })),
    ...elections.flatMap(({ of, trigger, faultAtMs, decidedAtMs, metadataMs, previousLeader, leader }) => {
      if (trigger !== 'sessionTimeout' || faultAtMs === null || leader === previousLeader) return [];
      return { partition: of, fromMs: faultAtMs, toMs: decidedAtMs + (metadataMs ?? 0), formerLeader: previousLeader };
    }),
  ];
  return Map.groupBy(all, ({ partition }) => partition);
}

const label = (kind: ClientPeriod['kind'], periods: readonly Period[], bounds: Period): ClientPeriod[] =>
  clipPeriods(periods, bounds).map(({ fromMs, toMs }) => ({ kind, fromMs, toMs }));

/** Labels the failovers within a pause. A moment before the first of them is only the time between two requests. */
function divideAtFailovers(pause: Period, failovers: readonly Failover[]): ClientPeriod[] {
  const noLeader = label('noLeader', mergePeriods(failovers), pause);
  const failureMs = noLeader[0]?.fromMs ?? Infinity;
  const fromMs = failureMs - pause.fromMs < pauseMsMin ? failureMs : pause.fromMs;
  return [...noLeader, { kind: 'notBack', fromMs, toMs: pause.toMs }];
}

/** Returns the periods after a failover in which the former leader was seen to get the writes for its partition. */
function listFormerLeaders(pause: Period, failovers: readonly Failover[], visits: readonly WriteVisit[]) {
  return failovers.flatMap(({ toMs, formerLeader: brokerId }): ClientPeriod[] => {
    if (toMs === null || brokerId === null) return [];
    const own = visits.filter((each) => each.brokerId === brokerId);
    const strays = own.filter(({ isAtLeader, lastMs }) => !isAtLeader && lastMs > toMs);
    // A request on a connection from before the failover may have waited in it, and shows that the client stayed.
    const isOld = (connection: number): boolean =>
      own.some((each) => each.connection === connection && each.firstMs < toMs);
    const periods = strays.map(({ connection, firstMs, lastMs }) => ({
      fromMs: isOld(connection) ? toMs : Math.max(toMs, firstMs),
      toMs: lastMs,
    }));
    return label('formerLeader', periods, pause).map((period) => ({ ...period, brokerId }));
  });
}

/** Returns the periods in which a broker that led the partition held the client's requests, or responded with errors. */
function listTroubles(pause: Period, { requests, lastError }: Gap, visits: readonly WriteVisit[]): ClientPeriod[] {
  if (requests === null) return [];
  const untilMs = (atMs: number): number | null => (pause.toMs === null && atMs >= requests.toMs ? null : atMs);
  const troubled = { fromMs: requests.fromMs, toMs: untilMs(requests.toMs) };
  const atLeader = visits.flatMap(({ isAtLeader, firstMs, lastMs }) =>
    isAtLeader ? { fromMs: firstMs, toMs: untilMs(lastMs) } : [],
  );
  // Only the partitions whose leaders changed have visits.
  const periods = visits.length === 0 ? [troubled] : clipPeriods(atLeader, troubled);
  const kind = lastError?.startsWith('NOT_ENOUGH_REPLICAS') ? 'notEnoughReplicas' : 'waiting';
  return label(kind, periods, pause).filter((each) => durationOf(each, Infinity) >= pauseMsMin);
}

/** Whether the producer's rhythm shows that it waited for the whole gap, and not only while its requests did. */
const exceedsRest = ({ hasEnded, obstacle, certain, restMsMax }: Gap): boolean =>
  hasEnded && obstacle?.wasWriting === true && lengthOf(certain) - (restMsMax ?? Infinity) >= pauseMsMin;

/** A period needs evidence that the producer waited or had no usable leader. The rest of a gap may be idle time. */
export function listWriterPeriods(
  writer: WriterEvidence,
  { episode, unmeasured }: EpisodeEvidence,
  failovers: Failovers,
): readonly ClientPeriod[] {
  const visits = groupByPartition(writer.visits);
  const divide = (pause: Period, partition: string, gap?: Gap): ClientPeriod[] => {
    const [own, visited] = [failovers.get(partition) ?? [], visits.get(partition) ?? []];
    return [
      ...divideAtFailovers(pause, own),
      ...listFormerLeaders(pause, own, visited),
      ...(gap === undefined ? [] : listTroubles(pause, gap, visited)),
    ];
  };
  const earliestMs = findEarliestStartMs(episode);
  const waits = measureWriteWaits(writer, { episode, unmeasured });
  const ofGaps = waits
    .filter(({ bounds, cause }) => cause !== null && findLikelyMs(bounds) > 0)
    .flatMap(({ gap, bounds, topic, partition, stampedFromMs }) => {
      const { certain, requests, hasEnded, presentMs } = gap;
      const seenUntilMs = hasEnded ? certain.toMs : Math.min(presentMs, certain.toMs);
      // Without a rhythm, the producer may have been idle until its oldest record, even after the obstacle.
      const isStamped = stampedFromMs !== undefined && !exceedsRest(gap);
      const onsetMs = Math.min(isStamped ? stampedFromMs : findOnsetMs(gap), seenUntilMs - findLikelyMs(bounds));
      const fromMs = Math.max(certain.fromMs, earliestMs, onsetMs);
      const pause = { fromMs, toMs: !hasEnded && writer.isBlocked ? null : seenUntilMs };
      const isWhole = isStamped || pause.toMs === null || requests === null || exceedsRest(gap);
      return (isWhole ? [pause] : clipPeriods([pause], requests))
        .filter((each) => each.fromMs < endOf(each))
        .flatMap((each) => divide(each, partitionName(topic, partition), gap));
    });
  // A producer that is known to have had nothing to send did not wait for a leader.
  const listIdle = (name: string): Period[] =>
    waits.flatMap(({ idle, topic, partition }) => (idle && partitionName(topic, partition) === name ? idle : []));
  const isOneProcess = new Set(writer.instances.map(({ topic }) => topic)).size === writer.instances.length;
  const ofWaits = writer.leaderWaits.flatMap(({ fromMs, toMs, outage: { partition } }) =>
    subtractPeriods({ fromMs, toMs }, isOneProcess ? listIdle(partition) : []).flatMap((each) =>
      divide(each, partition),
    ),
  );
  const losing = mergePeriods(writer.harms.flatMap(({ lostPeriods = [] }) => lostPeriods));
  const losses = losing.map((period): ClientPeriod => ({ kind: 'losing', ...period }));
  return toLane([...markIdle(resolveOverlaps([...ofGaps, ...ofWaits], unmeasured), ofGaps), ...losses], episode);
}

/**
 * A group's periods are the waits behind its figure, and the outages of its partitions. An outage alone is no
 * wait, because a partition without a leader has nothing new to read.
 */
export function listReaderPeriods(
  reader: ReaderEvidence,
  evidence: EpisodeEvidence,
  failovers: Failovers,
): readonly ClientPeriod[] {
  const { episode, unmeasured } = evidence;
  const parts = listProvenWaits(reader, evidence).flatMap(({ partition, fromMs, toMs, isOpen }) => {
    const pause = periodBetween(fromMs, isOpen ? Infinity : toMs);
    const own = failovers.get(partition) ?? [];
    // The group has a reason to look for a new leader only if this partition got one.
    const hasMoved = own.some((each) => each.fromMs < toMs);
    return [
      ...label('noLeader', mergePeriods(own), pause),
      ...label('rebalance', reader.reads?.rebalances ?? [], pause),
      ...label(hasMoved ? 'notBack' : 'noRecords', [pause], pause),
    ];
  });
  const offline = reader.outages.map(({ fromMs, toMs }): ClientPeriod => ({ kind: 'noLeader', fromMs, toMs }));
  const periods = resolveOverlaps([...parts, ...offline], unmeasured);
  return toLane(markIdle(periods, parts), episode);
}

/** Marks the parts of the periods outside `waits`, in which the client may have had no records. */
function markIdle(periods: readonly ClientPeriod[], waits: readonly Period[]): ClientPeriod[] {
  return periods.flatMap((period) => [
    ...clipPeriods(mergePeriods(waits), period).map((part) => ({ ...period, ...part })),
    ...subtractPeriods(period, waits).map((part) => ({ ...part, mayBeIdle: true as const })),
  ]);
}

function resolveOverlaps(parts: readonly ClientPeriod[], unmeasured: readonly Period[]): ClientPeriod[] {
  const resolved: ClientPeriod[] = [];
  for (const kind of waitCauses) {
    const ofKind = parts.filter((each) => each.kind === kind);
    for (const [brokerId, own] of Map.groupBy(ofKind, (each) => each.brokerId)) {
      const free = mergePeriods(own).flatMap((period) => subtractPeriods(period, [...resolved, ...unmeasured]));
      resolved.push(...free.map((period) => ({ kind, ...period, ...(brokerId !== undefined && { brokerId }) })));
    }
  }
  return resolved;
}

/** Counts the periods in whole milliseconds from the start of the episode. */
function toLane(periods: readonly ClientPeriod[], { startMs }: Episode): readonly ClientPeriod[] {
  const toOffset = (atMs: number): number => Math.round(atMs - startMs) || 0;
  const rank = (period: Period): number => durationOf(period, Number.MAX_SAFE_INTEGER);
  return periods
    .map((each) => ({ ...each, ...periodBetween(toOffset(each.fromMs), toOffset(endOf(each))) }))
    .filter((each) => each.fromMs < endOf(each))
    .sort((one, other) => rank(other) - rank(one))
    .slice(0, periodsMax)
    .sort((one, other) => one.fromMs - other.fromMs);
}
