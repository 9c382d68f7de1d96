// Holds the pauses of every verdict against the clients' own records. A violation is a bug in Highwater, and must not
// reach the user as a statement about Kafka. It fails the run instead of throwing, so that the run is still saved.
//
// - A paused client made no progress on that partition.
// - A client that had work and made no progress has a row in the result.

import { listTimesWithin, overlapOf, type FinishedPeriod } from '../clients/pause-meter.ts';
import type { ClientOutage, DrillSample } from '../../contract/drill-views.ts';
import type { Episode } from '../../contract/episode-views.ts';
import { announcedPauseMsMin } from '../../core/clients/pauses.ts';
import { findLongestPauseMs } from '../../results/episodes/episodes.ts';
import type { DrillVerdictInput } from './evidence.ts';
import { listAcknowledgementTimes, listReaders, type Reader } from './outages.ts';

/** A verdict rounds its times to whole milliseconds. */
const roundingMs = 1;
/** A lag that consists of transaction markers disappears without a processed record, but does not last this long. */
const standstillSamples = 20;

/** A client's own account of its work. The times are on the monotonic clock. */
type ClientAccount = Pick<ClientOutage, 'client' | 'kind'> & {
  readonly progressMs: ReadonlyMap<string, readonly number[]>;
  /** Periods in which the client certainly had work that it did not finish. */
  readonly standstills: readonly FinishedPeriod[];
};

/** Returns the first violation, or null. `brokenMs` is the time of the first fault, before which no pause is reported. */
export function findPauseViolation(
  evidence: DrillVerdictInput,
  gaps: readonly ClientOutage[],
  episodes: readonly Episode[],
  brokenMs: number,
): string | null {
  const { originMs } = evidence;
  const accounts = [
    ...listProducerAccounts(evidence),
    ...listReaders(evidence).map((reader) => toReaderAccount(reader, evidence)),
  ];
  for (const { client, kind, progressMs, standstills } of accounts) {
    const ownGaps = gaps
      .filter((gap) => gap.client === client && gap.kind === kind)
      .map((gap) => ({ ...gap, fromMs: originMs + gap.fromMs + roundingMs, toMs: originMs + gap.toMs - roundingMs }));
    for (const gap of ownGaps.filter(({ isSlow }) => isSlow !== true)) {
      const progress = listTimesWithin(progressMs.get(gap.partition) ?? [], gap);
      if (progress.length > 0) return `${client} made progress on ${gap.partition} during its pause`;
    }
    const hasRow = (findLongestPauseMs(episodes, kind, client) ?? 0) > 0;
    for (const standstill of standstills.filter(({ fromMs }) => fromMs >= originMs + brokenMs)) {
      const isReported = hasRow && ownGaps.some((gap) => overlapOf(gap, standstill) > 0);
      if (!isReported) return `${client} had work and made no progress, but has no pause`;
    }
  }
  return null;
}

function listProducerAccounts({ clients, prefix }: DrillVerdictInput): ClientAccount[] {
  return [...clients.producers].map(([client, { plan, sentRecords }]) => {
    const byPartition = Map.groupBy(sentRecords, ({ partition }) => `${prefix}${plan.topic}-${partition}`);
    const progressMs = new Map([...byPartition].map(([name, records]) => [name, listAcknowledgementTimes(records)]));
    const standstills = sentRecords.flatMap(({ sentMs, endMs }) =>
      endMs !== null && endMs - sentMs >= announcedPauseMsMin ? { fromMs: sentMs, toMs: endMs } : [],
    );
    return { client, kind: 'writes', progressMs, standstills };
  });
}

function toReaderAccount(
  { client, kind, topic, pauses }: Reader,
  { samples, originMs }: DrillVerdictInput,
): ClientAccount {
  const meters = [...pauses.byPartition];
  const progressMs = new Map(meters.map(([partition, meter]) => [`${topic}-${partition}`, meter.progressMs]));
  const standstills = findSampledStandstills(client, samples)
    .map(({ fromMs, toMs }) => ({ fromMs: originMs + fromMs, toMs: originMs + toMs }))
    .filter(({ fromMs, toMs }) => fromMs >= pauses.active.fromMs && toMs <= pauses.active.toMs)
    .filter((period) => meters.every(([, meter]) => meter.isIdleFor(announcedPauseMsMin, period)));
  return { client, kind, progressMs, standstills };
}

/** Returns the periods in which a group or copier processed nothing, and had a lag that never fell. */
function findSampledStandstills(client: string, samples: readonly DrillSample[]): FinishedPeriod[] {
  const standstills: FinishedPeriod[] = [];
  let streak: { readonly atMs: number; readonly processed: number; readonly lag: number }[] = [];
  for (const { atMs, groups, copiers } of samples) {
    const processed = groups[client]?.consumed ?? copiers?.[client]?.copied ?? 0;
    const lag = groups[client]?.lag ?? copiers?.[client]?.lag ?? 0;
    const previous = streak.at(-1);
    if (previous !== undefined && (processed !== previous.processed || lag < previous.lag)) streak = [];
    if (lag > 0) streak.push({ atMs, processed, lag });
    const [first] = streak;
    if (first === undefined || streak.length < standstillSamples) continue;
    standstills.push({ fromMs: first.atMs, toMs: atMs });
    streak = [];
  }
  return standstills;
}
