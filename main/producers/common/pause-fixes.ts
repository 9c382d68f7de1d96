// Finds the services of a run that kept waiting for a replaced leader, each with the advice for its conditions.

import type { ClientResult, Episode, StoredResult } from '../../contract/episode-views.ts';
import type { FailureRun } from '../../contract/failure-runs.ts';
import { findLibrarySettings } from '../../cluster/common/client-settings.ts';
import { listServiceWrites, nameWriter } from '../../contract/service-views.ts';
import type { Interval } from '../../core/interval.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { isLongPause, longPauseMsMin } from '../../results/claims/stated-wait.ts';
import { durationOf } from '../../results/episodes/periods.ts';
import { isRecorded, nameRowService, type RecordedRun } from '../../results/runs/run-differences.ts';
import { recognizeLibrary } from './library-table.ts';
import { advisePause, type PauseAdvice, type PauseConditions } from './pause-advice.ts';

export type PauseFix = {
  readonly service: string;
  /** The name of the producer or the group in the result. */
  readonly client: string;
  readonly activity: PauseConditions['activity'];
  /** The ids of the clients to which the advice applies. A client without an id is left out. */
  readonly clientIds: readonly string[];
  /** The library's title, as on Producers. Null if it is unknown, or if those clients use several. */
  readonly library: string | null;
  readonly waitedMs: Interval;
  /** Whether the wait is amber. */
  readonly isLong: boolean;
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

type Snapshot = RecordedRun['recording']['snapshot'];

const listWrites = (row: ClientResult, snapshot: Snapshot) =>
  row.role === 'group' ? [] : listServiceWrites(snapshot).filter((each) => nameWriter(each) === row.name);

/** Identifies the producers or the consumers behind a row. A service can use a different library for each of them. */
function identifyClients(row: ClientResult, serviceName: string, snapshot: Snapshot) {
  const service = snapshot.services?.find(({ name }) => name === serviceName);
  const group = snapshot.groups.find(({ groupId }) => row.role === 'group' && groupId === row.name);
  const own: readonly { clientId: string; software?: string }[] = group?.members ?? listWrites(row, snapshot);
  const assignors = group?.assignor === undefined ? [] : [group.assignor];
  const clients = own.map(({ clientId, software: reported }) => {
    // Some libraries report their name only on their first connection.
    const software = reported ?? service?.clients.find((each) => each.clientId === clientId)?.software?.name;
    const title = recognizeLibrary({ clientId, software }).title ?? software;
    return { software, library: title ?? findLibrarySettings({ clientId, assignors }).title };
  });
  // The advice for one library must not reach a client that uses another.
  const shared = new Set(clients.map(({ library }) => library)).size === 1 ? clients[0] : undefined;
  return {
    clientIds: [...new Set(own.map(({ clientId }) => clientId))].filter((id) => id !== ''),
    software: shared?.software,
    library: shared?.library ?? null,
    program: service?.program,
  };
}

function readConditions(row: ClientResult, snapshot: Snapshot) {
  const writes = listWrites(row, snapshot);
  const used = [
    ...writes.flatMap(({ topic, partitions }) => partitions.map((partition) => `${topic}-${partition}`)),
    ...snapshot.groups
      .filter(({ groupId }) => row.role === 'group' && groupId === row.name)
      .flatMap(({ partitions }) => partitions.map(({ topic, partition }) => `${topic}-${partition}`)),
  ];
  const leaders = snapshot.partitions.filter(({ topic, partition }) => used.includes(`${topic}-${partition}`));
  return {
    leaderIds: new Set(leaders.map(({ leader }) => leader)),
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
      const { snapshot } = run.recording;
      const { leaderIds, ...conditions } = readConditions(row, snapshot);
      if (!leaderIds.has(oldLeader.id)) return [];
      const circumstances = { hasSeveralLeaders: leaderIds.size > 1, isLeaderFrozen: oldLeader.isFrozen };
      const { clientIds, ...identity } = identifyClients(row, service, snapshot);
      const statedChanges = (run.repeats?.statedChanges ?? [])
        .filter((each) => each.service === service && each.activity === activity)
        .map(({ change }) => change);
      const advice = advisePause({ activity, statedChanges, ...identity, ...conditions, ...circumstances });
      const wait = { waitedMs, isLong: isLongPause(row), oldLeaderId: oldLeader.id };
      return [{ service, client: row.name, activity, clientIds, library: identity.library, ...wait, advice }];
    });
  return fixes.sort((one, other) => findLikelyMs(other.waitedMs) - findLikelyMs(one.waitedMs));
}
