// Gathers the evidence about one episode, and builds its result.

import type { Episode, FailureResultView, Period } from '../../contract/episode-views.ts';
import type { ProducerAccount, Wait, WritePath } from '../../contract/producer-views.ts';
import type { JournalEvent } from '../../contract/views.ts';
import { findPauses, seenWait } from '../../contract/waits.ts';
import { groupBy } from '../../core/group-by.ts';
import { partitionName } from '../../core/ids.ts';
import { none, sumIntervals, unknown } from '../../core/interval.ts';
import { demoClientId, isBuiltInProducerClientId, isDrillOrLabResource } from '../../core/own-clients.ts';
import { aftermathMs } from '../../core/pauses.ts';
import { ClientPaths } from './client-paths.ts';
import { buildWriterRow, compareHarm, listGroupRows, toOpenPause, type WriterEvidence } from './client-results.ts';
import { isRepeatable } from './repeatable-failures.ts';
import { nodesOf, userTopicsOf, type ClusterState, type EpisodeJournal } from './episode-journal.ts';
import { describeEpisodeResult, findOpenBlocks } from './episode-result.ts';
import type { GroupStalls } from './group-stalls.ts';
import { keepMeasured, overlapsAny, type Suspensions } from './suspensions.ts';

type ResultSources = {
  readonly journal: EpisodeJournal;
  readonly account: ProducerAccount;
  readonly stalls: GroupStalls;
  readonly suspensions: Suspensions;
  readonly drillSteps: readonly JournalEvent[];
  readonly state: ClusterState;
  readonly nowMs: number;
  /** The start of the next episode, or Infinity. */
  readonly nextEpisodeMs: number;
};

/** A failure that follows a drill's step within this time was caused by it. */
const stepEffectMs = 2000;
/** A write that was already in flight can have waited this long before the failure. Any earlier wait has another cause. */
const leadMs = 1000;
/** If no broker saw this much of a pause, the producer may have given up on the records from that time. */
const unseenMsMax = 1400;

/**
 * Returns null if the user caused none of the episode's failures, none of the user's records were at risk, and no
 * reassignment held up a producer.
 */
export function buildFailureResult(
  episode: Episode,
  sources: ResultSources,
  isFinal: boolean,
): FailureResultView | null {
  const { journal, account, stalls, drillSteps, state, nowMs } = sources;
  // The times of an episode are rounded to milliseconds.
  const [fromMs, toMs] = [episode.startMs - 1, (episode.endMs ?? Infinity) + 1];
  const first = journal.baselines.findLastIndex(({ failureMs }) => failureMs <= fromMs + 2);
  const baselines = journal.baselines.slice(Math.max(0, first)).filter(({ failureMs }) => failureMs <= toMs);
  const [before] = baselines;
  if (before === undefined) return null;
  const next = journal.baselines.find(({ failureMs }) => failureMs > toMs);
  const nextMs = Math.min(next?.failureMs ?? Infinity, sources.nextEpisodeMs) - 2;
  const harm = account.ledger.findHarm({
    // An episode without a failure starts at the controller's event, which the takeover can precede.
    fromMs: episode.failures.length === 0 ? fromMs - leadMs : fromMs,
    toMs: nextMs,
    nowMs,
    topics: new Set([...userTopicsOf(state)].filter((topic) => !isDrillOrLabResource(topic))),
    mayLoseCommitted:
      episode.uncleanElections !== 0 || episode.failures.some(({ kind }) => kind === 'powerLost' || kind === 'wiped'),
    isLast: isFinal,
  });
  const isManual = episode.failures.some(
    (failure) =>
      isRepeatable(failure) &&
      failure.isStartObserved &&
      // The shutdown of a broker that is being removed is no failure.
      (failure.kind !== 'stopped' || nodesOf(state).some(({ id }) => id === failure.brokerId)) &&
      !isDuringDrill(drillSteps, failure.atMs),
  );
  const isReassignment =
    episode.failures.length === 0 && hasRemovedLeader(episode, state) && !isDuringDrill(drillSteps, episode.startMs);
  const harms = harm.clients.filter(
    ({ clientId }) => clientId === demoClientId || !isBuiltInProducerClientId(clientId),
  );
  // A drill reports on its own records.
  const isDrill = episode.failures.some(({ atMs }) => isDuringDrill(drillSteps, atMs));
  const isAtRisk = isDrill ? harms.some(({ lost }) => lost.least > 0) : (harm.lost.most ?? harm.lost.least) > 0;
  if (!isManual && !isReassignment && !isAtRisk) return null;

  const unmeasured = sources.suspensions.findUnmeasured(episode, nextMs);
  const measured = episode.outages.some((each) => overlapsAny(each, unmeasured))
    ? { ...episode, offlineMs: null }
    : episode;
  const paths = new ClientPaths(episode, before, state);
  // A client learns of a change only with its next request, so errors can follow the recovery.
  const costs = account.findCosts(fromMs, Math.min(toMs + aftermathMs, nextMs));
  const rejections = groupBy(
    costs.rejections.filter((each) => paths.affectsWrites(each)),
    ({ clientId }) => clientId,
  );
  // So can a pause, if the client had to find a new leader.
  const moved = new Set(episode.elections.map(({ of }) => of));
  const isOwn = (pause: Wait, { topic, partition }: WritePath): boolean =>
    pause.toMs > fromMs &&
    (pause.fromMs <= toMs || (pause.toMs <= nextMs && moved.has(partitionName(topic, partition))));
  const blocksByPath = groupBy(
    costs.blocks.filter((each) => paths.affectsWrites(each)),
    (each) => `${each.topic} ${each.partition} ${each.clientId}`,
  );
  const allPauses = [...blocksByPath.values()].flatMap((blocks) =>
    findPauses(
      blocks.flatMap(({ waits }) => keepMeasured(waits, unmeasured)),
      fromMs - leadMs,
    ).flatMap((pause) => {
      const [path] = blocks;
      return path !== undefined && isOwn(pause, path) ? { ...pause, clientId: path.clientId } : [];
    }),
  );
  const pauses = groupBy(allPauses, ({ clientId }) => clientId);
  const { workload, producers = [], monotonicMs } = state.facts;
  const isWorkloadAffected = paths.affectsWorkload(workload.topic);
  const { blocks } = findOpenBlocks(episode, {
    monotonicMs,
    workload: isWorkloadAffected ? workload : { ...workload, unavailableForMs: null },
    producers: producers.filter((each) =>
      each.partitions.some((partition) => paths.affectsWrites({ ...each, partition })),
    ),
  });
  const writers = groupBy(
    baselines.flatMap((each) => [...each.writers.values()]),
    ({ clientId }) => clientId,
  );
  const offline = new Set(episode.outages.flatMap(({ partition, toMs: endMs }) => (endMs === null ? partition : [])));
  const harmsOf = groupBy(harms, ({ clientId }) => clientId);
  const clientIds = new Set([
    demoClientId,
    ...[writers, rejections, pauses, blocks, harmsOf].flatMap((each) => [...each.keys()]),
  ]);
  const evidence = [...clientIds].map((clientId): WriterEvidence => {
    const [own, durationMs] = [writers.get(clientId) ?? [], blocks.get(clientId)];
    return {
      clientId,
      pauses: pauses.get(clientId) ?? [],
      open: keepMeasured(durationMs ? [toOpenPause(durationMs, monotonicMs)] : [], unmeasured),
      awaitsResponses: own.length === 0 || own.some(({ acks }) => acks !== 0),
      isHidden: own.some(({ topic, partition }) => offline.has(partitionName(topic, partition))),
      rejections: rejections.get(clientId) ?? [],
      harms: harmsOf.get(clientId) ?? [],
      hasUnacknowledgedWrites:
        own.some((each) => each.acks === 0 && paths.affectsWrites(each)) ||
        (rejections.has(clientId) && producers.some((each) => each.clientId === clientId && each.acks === 0)),
      ...(clientId === demoClientId &&
        observeWorkload(listWorkloadPauses(episode, journal, unmeasured), before, next ?? state, isWorkloadAffected)),
    };
  });
  const writerRows = evidence.flatMap((each) => buildWriterRow(episode, each) ?? []);
  if (!isManual && !isAtRisk && writerRows.length === 0) return null;
  const groups = before.groups.filter((group) => paths.affectsGroup(group));
  const clients = [
    ...writerRows,
    ...listGroupRows(measured, groups, stalls.findLongest(fromMs, toMs, unmeasured), nowMs),
  ].sort(compareHarm);
  const hasUnacknowledgedWrites = evidence.some((each) => each.hasUnacknowledgedWrites);
  const allRejections = [...rejections.values()].flat();
  const totals = {
    lost: sumIntervals([harm.lost, hasUnacknowledgedWrites || !costs.isComplete ? unknown : none]),
    duplicated: sumIntervals([harm.duplicated, costs.isComplete ? none : unknown]),
  };
  const result = describeEpisodeResult(
    {
      episode: measured,
      clients,
      ...totals,
      storedWithError: harms.reduce((sum, each) => sum + each.storedWithError, 0),
      hasUnacknowledgedWrites,
      // A producer that retries until its delivery timeout also drops records that it has never sent.
      mayHaveTimedOut:
        allRejections.some(({ unconfirmed }) => unconfirmed > 0) ||
        allPauses.some(({ unseenMs }) => unseenMs > unseenMsMax),
      isBlocked: blocks.size > 0,
    },
    {
      isReassignment,
      wasSuspended: unmeasured.length > 0,
      errors: [...new Set(allRejections.map(({ error }) => error))],
      limits: [...harm.limits, ...(costs.isComplete ? [] : (['producers'] as const))],
    },
  );
  const startWallMs = Math.round(before.facts.wallMs + episode.startMs - before.facts.monotonicMs);
  return { ...result, episode, startWallMs, clients, totals, isFinal };
}

function listWorkloadPauses(
  { clients, startMs, endMs }: Episode,
  { events }: EpisodeJournal,
  unmeasured: readonly Period[],
): readonly Wait[] {
  const longest = clients.flatMap(({ activity, longestPause, pauseMs }) =>
    activity === 'writes' && longestPause && pauseMs
      ? seenWait(longestPause.fromMs, longestPause.fromMs + pauseMs)
      : [],
  );
  if (!longest.some((each) => overlapsAny(each, unmeasured))) return longest;
  // An episode has only the longest pause, so a suspension displaces the one that the failure caused.
  const all = events.flatMap(({ entry, monotonicMs }) =>
    entry.kind === 'client.recovered'
      ? seenWait(Math.round(monotonicMs) - entry.unavailableMs, Math.round(monotonicMs))
      : [],
  );
  return keepMeasured(all, unmeasured).filter(({ fromMs, toMs }) => toMs > startMs && fromMs <= (endMs ?? Infinity));
}

/** The workload measures its own pauses and failures. Its records also count if it was started or stopped meanwhile. */
function observeWorkload(
  pauses: readonly Wait[],
  { facts: { workload: before } }: ClusterState,
  { facts: { workload: after } }: ClusterState,
  isAffected: boolean,
): Pick<WriterEvidence, 'pauses' | 'failedRecords'> {
  if (!isAffected) return { pauses: [], failedRecords: 0 };
  return { pauses, failedRecords: after.sent < before.sent ? null : Math.max(0, after.failed - before.failed) };
}

/** Whether a previous leader of one of the user's partitions has been removed from it since. */
function hasRemovedLeader({ elections }: Episode, { partitions }: ClusterState): boolean {
  return elections.some(({ of, previousLeader }) => {
    const dash = of.lastIndexOf('-');
    const view = isDrillOrLabResource(of) ? undefined : partitions.get(of.slice(0, dash))?.[Number(of.slice(dash + 1))];
    return (previousLeader ?? -1) >= 0 && view?.replicas.every(({ brokerId }) => brokerId !== previousLeader) === true;
  });
}

function isDuringDrill(events: readonly JournalEvent[], atMs: number): boolean {
  const steps = events.flatMap(({ entry, monotonicMs }) =>
    entry.kind === 'drill.step' ? [{ ...entry, monotonicMs }] : [],
  );
  const index = steps.findLastIndex(({ monotonicMs }) => monotonicMs <= atMs + 1);
  const [previous, next] = [steps[index], steps[index + 1]];
  if (previous === undefined) return false;
  return atMs - previous.monotonicMs < stepEffectMs || (next?.drill === previous.drill && next.step > previous.step);
}
