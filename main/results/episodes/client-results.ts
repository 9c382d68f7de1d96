// Builds the rows of a result: the pause, the errors, the losses and the duplicates of each client that an episode affected.

import type { ClientResult, Episode } from '../../contract/episode-views.ts';
import type { HarmCounts, Wait, WriteRejection } from '../../contract/producer-views.ts';
import type { GroupView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import {
  atLeast,
  between,
  exactly,
  largestInterval,
  mayBePositive,
  none,
  sumIntervals,
  unknown,
  type Interval,
} from '../../core/interval.ts';
import type { GroupStall } from '../../core/pauses.ts';
import type { ClientPaths } from './client-paths.ts';
import type { ProducerPauses } from './producer-pauses.ts';

/** The evidence about one client id's writes during an episode. */
export type WriterEvidence = ProducerPauses & {
  readonly clientId: string;
  readonly isDemo?: true;
  readonly isBlocked: boolean;
  /** The measured parts of a block that has not ended. */
  readonly open: readonly Wait[];
  /** Whether the client writes to an offline partition or over a slow link, where no broker sees a write wait. */
  readonly isHidden: boolean;
  readonly rejections: readonly WriteRejection[];
  readonly harms: HarmCounts['clients'];
  /** Whether the episode touched the path of writes with acks=0, of which no broker knows unless they arrive. */
  readonly hasUnacknowledgedWrites: boolean;
  /** False if the client uses only acks=0. Its records can then be late although none of its sends has waited. */
  readonly awaitsResponses: boolean;
  /** The workload's own count of its failed records. Null if it was restarted, which resets its counters. */
  readonly failedRecords?: number | null;
};

/** The figures of a pause that has not ended are rounded, so that the result is not published again for every sample. */
export function toOpenPause({ least, most }: Interval, atMs: number): Wait {
  const fromMs = Math.round((atMs - (most ?? least)) / 100) * 100;
  const durationMs =
    least > 0
      ? atLeast(least < 1000 ? least : least - (least % 1000))
      : between(0, Math.ceil((most ?? 0) / 1000) * 1000);
  return { fromMs, toMs: atMs, durationMs };
}

const startOf = (pause: { readonly fromMs: number } | undefined, { startMs }: Episode) =>
  pause === undefined ? {} : { pauseStartMs: Math.round(pause.fromMs - startMs) || 0 };

/** Returns null if the episode cost the client nothing. */
export function buildWriterRow(episode: Episode, evidence: WriterEvidence): ClientResult | null {
  const { clientId, open, rejections, harms, failedRecords } = evidence;
  const sum = (name: 'requests' | 'final' | 'unconfirmed' | 'retried'): number =>
    rejections.reduce((total, each) => total + each[name], 0);
  const pauses = [...evidence.pauses, ...open];
  const [longest] = pauses.toSorted((one, other) => other.toMs - other.fromMs - (one.toMs - one.fromMs));
  const measuredMs = largestInterval(pauses.map(({ durationMs }) => durationMs));
  const isUnknown = longest === undefined && evidence.isHidden;
  const isUnbounded = isUnknown || harms.some((each) => each.hasIgnoredAcknowledgements);
  const storedRecords = harms.reduce((total, each) => total + each.storedOnlyWithError, 0);
  // The workload resends records after a sequence error, and also fails a batch when it is stopped.
  const rejectedMax = Math.max(
    0,
    Math.min(sum('final') + sum('unconfirmed'), failedRecords === undefined ? Infinity : (failedRecords ?? 0)) -
      storedRecords,
  );
  const lost = sumIntervals([...harms.map((each) => each.lost), evidence.hasUnacknowledgedWrites ? unknown : none]);
  const isWorkload = evidence.isDemo === true;
  const row = {
    name: isWorkload ? 'Workload' : clientId,
    role: isWorkload ? 'workload' : 'producer',
    pauseMs: between(evidence.awaitsResponses ? measuredMs.least : 0, isUnbounded ? null : measuredMs.most),
    ...startOf(longest, episode),
    ...evidence.observations,
    failed: failedRecords === undefined ? sum('requests') : failedRecords,
    rejected: between(Math.max(0, Math.min(rejectedMax, sum('final') - storedRecords)), rejectedMax),
    retried: isWorkload ? null : sum('retried'),
    lost,
    lostByTopic: harms.flatMap((each) => (mayBePositive(each.lost) ? { topic: each.topic, lost: each.lost } : [])),
    duplicated: sumIntervals(harms.map((each) => each.duplicated)),
  } as const;
  const hasCost = [row.pauseMs, row.rejected, row.lost, row.duplicated].some(mayBePositive);
  const hasTroubledRequests = [row.failed, row.retried, row.slowestRequestMs].some((figure) => (figure ?? 0) > 0);
  return hasCost || hasTroubledRequests ? row : null;
}

/** `groups` are those whose path the episode touched, and `stalls` has the longest stall of each. */
export function listGroupRows(
  episode: Episode,
  groups: readonly GroupView[],
  stalls: ReadonlyMap<string, GroupStall>,
  paths: ClientPaths,
  nowMs: number,
): readonly ClientResult[] {
  const isPlanned = episode.failures.every(({ kind }) => kind === 'stopped');
  return groups.flatMap(({ groupId, members, partitions }): ClientResult[] => {
    if (members.length === 0) return [];
    const row = {
      name: groupId,
      role: 'group',
      failed: null,
      rejected: null,
      retried: null,
      lost: null,
      duplicated: null,
    } as const;
    const stall = stalls.get(groupId);
    if (stall !== undefined) {
      const ms = Math.round(stall.untilMs - stall.fromMs);
      // A response does not prove that the stall is over. The consumer may have given up on its request, or discard the
      // records of a former leader, and a Fetch request does not name its group.
      const pauseMs = stall.hasResumed ? atLeast(ms) : toOpenPause(exactly(ms), nowMs).durationMs;
      return [{ ...row, pauseMs, ...startOf(stall, episode) }];
    }
    const read = new Set(partitions.map(({ topic, partition }) => partitionName(topic, partition)));
    // The state of the cluster does not prove a pause. It only shows that one may have gone unobserved.
    const wasOffline = episode.outages.some(({ partition }) => read.has(partition));
    const hasFailedOver = !isPlanned && episode.elections.some(({ of }) => read.has(of));
    const hasSlowLink = partitions.some((each) => paths.hasSlowLink(each));
    return wasOffline || hasFailedOver || hasSlowLink ? [{ ...row, pauseMs: unknown }] : [];
  });
}

/** The card has room for only the first rows: losses, duplicates, rejections, possible losses, pauses, then failures. */
export function compareHarm(one: ClientResult, other: ClientResult): number {
  const rank = ({ role, lost, duplicated, rejected, pauseMs, failed }: ClientResult): readonly number[] => [
    lost?.least ?? 0,
    duplicated?.least ?? 0,
    rejected?.most ?? 0,
    Number(mayBePositive(lost ?? none)),
    // Every group of an offline partition has the same lower bound, so such rows must not displace a measured pause.
    role === 'group' && pauseMs.most === null ? -1 : pauseMs.least,
    pauseMs.most ?? pauseMs.least,
    failed ?? 0,
  ];
  const [first, second] = [rank(one), rank(other)];
  return second.map((value, index) => value - (first[index] ?? 0)).find((difference) => difference !== 0) ?? 0;
}
