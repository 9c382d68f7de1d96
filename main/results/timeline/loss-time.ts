// Finds the moment of a replay from which a producer's records count as lost.

import type { DrillReplayData, DrillVerdict } from '../../contract/drill-views.ts';

/** The longest time by which a sampled log end offset is expected to trail the log. */
export const sampleAgeMsMax = 250;

/**
 * Estimates when a producer's records were lost, based on its first lost record. Returns the time at which a replica
 * that lacked the record became leader. Falls back to the end of the run.
 */
export function findLossMs({ verdict, events, elapsedMs }: DrillReplayData, producer: string): number {
  const record = verdict?.lostRecords.find((each) => each.producer === producer);
  const takeovers = events.filter(
    ({ entry, atMs }) =>
      entry.kind === 'replica.leading' &&
      record !== undefined &&
      atMs >= record.acknowledgedAtMs &&
      entry.topic === record.topic &&
      entry.partition === record.partition &&
      entry.logEndOffset <= (record.offset ?? Infinity),
  );
  // A new leader that is also the controller can record its takeover just before the election.
  const takeoversMs = takeovers.map(({ atMs, entry: leading }) => {
    const election = events.find(
      ({ entry }) =>
        entry.kind === 'partition.leaderElected' &&
        leading.kind === 'replica.leading' &&
        entry.topic === leading.topic &&
        entry.partition === leading.partition &&
        entry.leaderEpoch === leading.leaderEpoch,
    );
    return Math.max(atMs, election?.atMs ?? 0);
  });
  const polledMs = record === undefined ? [] : findPolledTakeoversMs(events, record);
  return Math.min(Math.floor(elapsedMs), ...takeoversMs, ...polledMs);
}

/**
 * Polls do not show a new leader's log end. Returns the elections after the record whose winner was outside the ISR of
 * the previous poll, or else all elections after the record.
 */
function findPolledTakeoversMs(
  events: DrillReplayData['events'],
  record: DrillVerdict['lostRecords'][number],
): number[] {
  const elections: { readonly atMs: number; readonly isFromOutside: boolean }[] = [];
  let inSync: readonly number[] | null = null;
  for (const { source, entry, atMs } of events) {
    if (source !== 'observer' || !('inSyncReplicas' in entry)) continue;
    if (entry.topic !== record.topic || entry.partition !== record.partition) continue;
    if (entry.kind === 'partition.leaderElected' && entry.leader >= 0 && atMs >= record.acknowledgedAtMs)
      elections.push({ atMs, isFromOutside: inSync?.includes(entry.leader) === false });
    inSync = entry.inSyncReplicas;
  }
  const suspects = elections.filter(({ isFromOutside }) => isFromOutside);
  return (suspects.length > 0 ? suspects : elections).map(({ atMs }) => atMs);
}
