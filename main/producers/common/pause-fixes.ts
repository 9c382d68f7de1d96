// Finds the services of a run that kept waiting for a replaced leader, each with the advice for its conditions.

import type { ClientResult, Episode, StoredResult } from '../../contract/episode-views.ts';
import type { FailureRun } from '../../contract/failure-runs.ts';
import { listServiceWrites, nameWriter } from '../../contract/service-views.ts';
import type { Interval } from '../../core/interval.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { longPauseMsMin } from '../../results/claims/stated-wait.ts';
import { durationOf } from '../../results/episodes/periods.ts';
import { isRecorded, nameRowService, type RecordedRun } from '../../results/runs/run-differences.ts';
import { advisePause, type PauseAdvice, type PauseConditions } from './pause-advice.ts';

export type PauseFix = {
  readonly service: string;
  /** The name of the producer or the group in the result. */
  readonly client: string;
  readonly activity: PauseConditions['activity'];
  readonly waitedMs: Interval;
  readonly oldLeaderId: number;
  readonly advice: PauseAdvice;
};

/** Returns the broker that was replaced as a leader while it was frozen or cut off. A dead one refuses its clients at once. */
function findSilentLeader(episode: Episode) {
  const failure = episode.failures.find(
    (each) =>
      (each.kind === 'frozen' || (each.kind === 'fault' && each.fault.kind === 'cut')) &&
      episode.elections.some(({ of, previousLeader }) => of !== 'quorum' && previousLeader === each.brokerId),
  );
  if (failure === undefined || failure.brokerId === null) return null;
  return { id: failure.brokerId, isFrozen: failure.kind === 'frozen' };
}

/** Whether most of a long wait came after the failover. Brokers see at which leader a producer waits, but not a group. */
function waitedAfterFailover({ periods = [] }: ClientResult, waitedMs: number): boolean {
  const lateMs = periods
    .filter(({ kind, mayBeIdle }) => !mayBeIdle && (kind === 'formerLeader' || kind === 'notBack'))
    .reduce((sum, period) => sum + durationOf(period, period.fromMs + waitedMs), 0);
  return waitedMs >= longPauseMsMin && lateMs >= waitedMs / 2;
}

function readConditions(row: ClientResult, service: string, { recording: { snapshot } }: RecordedRun) {
  const writes =
    row.role === 'group' ? [] : listServiceWrites(snapshot).filter((each) => nameWriter(each) === row.name);
  const used = [
    ...writes.flatMap(({ topic, partitions }) => partitions.map((partition) => `${topic}-${partition}`)),
    ...snapshot.groups
      .filter(({ groupId }) => row.role === 'group' && groupId === row.name)
      .flatMap(({ partitions }) => partitions.map(({ topic, partition }) => `${topic}-${partition}`)),
  ];
  const leaders = snapshot.partitions.filter(({ topic, partition }) => used.includes(`${topic}-${partition}`));
  const clients = snapshot.services?.find(({ name }) => name === service)?.clients ?? [];
  const libraries = new Set(
    writes.length > 0 ? writes.map(({ software }) => software) : clients.map(({ software }) => software?.name),
  );
  return {
    leaderIds: new Set(leaders.map(({ leader }) => leader)),
    // The advice for one library must not reach a client that uses another.
    software: libraries.size === 1 ? [...libraries][0] : undefined,
    acks: writes.find(({ acks }) => acks !== -1)?.acks ?? -1,
    isIdempotent: writes.length > 0 && writes.every(({ isIdempotent }) => isIdempotent === true),
    timeoutMs: Math.max(...writes.map(({ timeoutMs }) => timeoutMs ?? Infinity)),
  };
}

/** Whether a result has a wait that `listPauseFixes` may explain. It needs no recording. */
export const hasWaitForOldLeader = ({ clients }: Pick<StoredResult, 'clients'>, episode: Episode): boolean =>
  findSilentLeader(episode) !== null &&
  clients.some((row) => row.role !== 'workload' && waitedAfterFailover(row, findLikelyMs(row.pauseMs)));

/** The longest wait comes first. */
export function listPauseFixes(run: FailureRun): readonly PauseFix[] {
  const oldLeader = isRecorded(run) && run.result.isFinal ? findSilentLeader(run.recording.episode) : null;
  if (oldLeader === null || !isRecorded(run)) return [];
  const fixes = run.result.clients
    .filter((row) => row.role !== 'workload')
    .flatMap((row): PauseFix[] => {
      const waitedMs = row.pauseMs;
      if (!waitedAfterFailover(row, findLikelyMs(waitedMs))) return [];
      const service = nameRowService(run, row);
      const activity = row.role === 'group' ? 'reads' : 'writes';
      const { leaderIds, ...conditions } = readConditions(row, service, run);
      if (!leaderIds.has(oldLeader.id)) return [];
      const circumstances = { hasSeveralLeaders: leaderIds.size > 1, isLeaderFrozen: oldLeader.isFrozen };
      const advice = advisePause({ activity, ...conditions, ...circumstances });
      return [{ service, client: row.name, activity, waitedMs, oldLeaderId: oldLeader.id, advice }];
    });
  return fixes.sort((one, other) => findLikelyMs(other.waitedMs) - findLikelyMs(one.waitedMs));
}
