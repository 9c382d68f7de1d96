// Combines the views of the processes that write to one topic, into one row for each client id or for each service.

import type { ProducerView } from '../../contract/views.ts';

/** The writes of one process, or of all connections without a known process, with one client id to one topic. */
export type ProcessWrites = {
  readonly view: ProducerView;
  readonly isConnected: boolean;
  readonly seenMs: number;
};

/** Returns the rows, sorted by their names. */
export function mergeProducerViews(
  all: readonly ProcessWrites[],
  nameOf: (view: ProducerView) => string,
): ProducerView[] {
  return [...Map.groupBy(all, ({ view }) => `${view.topic} ${nameOf(view)}`).values()]
    .flatMap(merge)
    .sort((one, other) => nameOf(one).localeCompare(nameOf(other), 'en'));
}

function merge(processes: readonly ProcessWrites[]): ProducerView | [] {
  const newestFirst = processes.toSorted((one, other) => other.seenMs - one.seenMs);
  const views = newestFirst.map(({ view }) => view);
  const [latest] = views;
  if (latest === undefined || views.length === 1) return latest ?? [];
  const { averagePerSecond: _average, isBlockAssumed: _isAssumed, isFinishedCommand: _isFinished, ...rest } = latest;
  const sum = (select: (view: ProducerView) => number | null | undefined): number =>
    views.reduce((total, view) => total + (select(view) ?? 0), 0);
  const connected = newestFirst.filter(({ isConnected }) => isConnected).map(({ view }) => view);
  const rate = sum(({ recordsPerSecond }) => recordsPerSecond);
  const isRateUnknown = rate === 0 && views.some(({ recordsPerSecond }) => recordsPerSecond === null);
  const averagePerSecond = rate === 0 ? sum((view) => view.averagePerSecond) : 0;
  // A proven block takes precedence over an assumed one, as it does among the partitions of one process.
  const [blocked] = views
    .filter(({ blockedMs }) => blockedMs > 0)
    .sort(
      (one, other) =>
        Number(one.isBlockAssumed ?? false) - Number(other.isBlockAssumed ?? false) || other.blockedMs - one.blockedMs,
    );
  const hasMixedAcks =
    connected.some((view) => view.hasMixedAcks) || new Set(connected.map(({ acks }) => acks)).size > 1;
  const unconfirmedRecords = sum((view) => view.unconfirmedRecords);
  const transactionPartitions = [...new Set(views.flatMap((view) => view.transactionPartitions ?? []))];
  const stale = views.flatMap((view) => view.staleLeaders ?? []);
  const staleLeaders = [...new Map(stale.map((each) => [each.partition, each])).values()];
  return {
    ...rest,
    ...(hasMixedAcks && { hasMixedAcks }),
    recordsPerSecond: isRateUnknown ? null : rate,
    ...(averagePerSecond > 0 && { averagePerSecond }),
    failedRequests: sum(({ failedRequests }) => failedRequests),
    rejectedRecords: sum(({ rejectedRecords }) => rejectedRecords),
    ...(unconfirmedRecords > 0 && { unconfirmedRecords }),
    lastError: views.find(({ lastError }) => lastError !== null)?.lastError ?? null,
    blockedMs: blocked?.blockedMs ?? 0,
    ...(blocked?.isBlockAssumed && { isBlockAssumed: true }),
    partitions: [...new Set(views.flatMap(({ partitions }) => partitions))].sort((one, other) => one - other),
    ...(transactionPartitions.length > 0 && { transactionPartitions }),
    ...(staleLeaders.length > 0 && { staleLeaders }),
  };
}
