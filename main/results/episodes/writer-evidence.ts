// Gathers the observations about each producer whose path an episode touched.

import type { Episode, Period } from '../../contract/episode-views.ts';
import type { HarmCounts, ProducerCosts, Wait, WriteGap, WritePath } from '../../contract/producer-views.ts';
import { seenWait } from '../../contract/waits.ts';
import { groupBy } from '../../core/group-by.ts';
import { partitionName } from '../../core/ids.ts';
import { atLeast, type Interval } from '../../core/interval.ts';
import { demoClientId } from '../../core/own-clients.ts';
import { merge } from '../../core/merge.ts';
import { isExperimentTopic, ownerOf, type Ownership } from '../../contract/ownership.ts';
import { toOpenPause, type WriterEvidence } from './client-results.ts';
import type { ClusterState, EpisodeJournal } from './episode-journal.ts';
import { findOpenBlocks } from './episode-result.ts';
import type { EpisodeScope, ResultSources } from './episode-scope.ts';
import { findProducerPauses } from './producer-pauses.ts';
import { keepMeasured, overlapsAny } from './suspensions.ts';

const groupByClient = <Item extends { readonly clientId: string }>(items: readonly Item[]) =>
  groupBy(items, ({ clientId }) => clientId);

/** Omits the writes of drills and labs, whose producers can have the same client ids as the user's. */
const onUserTopics = <Item extends { readonly topic: string }>(facts: Ownership, items: readonly Item[] = []) =>
  items.filter(({ topic }) => !isExperimentTopic(facts, topic));

export function gatherWriterEvidence(
  scope: EpisodeScope,
  { journal, state }: ResultSources,
  costs: ProducerCosts,
  clientHarms: HarmCounts['clients'],
): readonly WriterEvidence[] {
  const { episode, paths, unmeasured } = scope;
  const { workload, monotonicMs } = state.facts;
  const producers = onUserTopics(state.facts, state.facts.producers);
  const writers = groupByClient(
    scope.baselines.flatMap((each) => onUserTopics(state.facts, [...each.writers.values()])),
  );
  const rejections = groupByClient(
    onUserTopics(state.facts, costs.rejections).filter((each) => paths.affectsWrites(each)),
  );
  const gaps = groupByClient(selectGaps(scope, onUserTopics(state.facts, costs.gaps)));
  const harms = groupByClient(clientHarms);
  const blocks = findBlocksOnPaths(scope, state);
  const offline = new Set(episode.outages.filter(({ toMs }) => toMs === null).map(({ partition }) => partition));
  const hidesWaits = (path: WritePath): boolean =>
    offline.has(partitionName(path.topic, path.partition)) || paths.hasSlowLink(path);

  const observedIds = [writers, rejections, gaps, blocks, harms].flatMap((each) => [...each.keys()]);
  return [...new Set([demoClientId, ...observedIds])].map((clientId): WriterEvidence => {
    const written = writers.get(clientId) ?? [];
    const blockedMs = blocks.get(clientId);
    const usesAcksZero = producers.some((each) => each.clientId === clientId && each.acks === 0);
    const hasAffectedAcksZero = written.some((each) => each.acks === 0 && paths.affectsWrites(each));
    const evidence = merge(findProducerPauses(gaps.get(clientId) ?? [], episode.startMs, unmeasured), {
      clientId,
      isBlocked: blockedMs !== undefined,
      open: blockedMs === undefined ? [] : keepMeasured([toOpenPause(blockedMs, monotonicMs)], unmeasured),
      awaitsResponses: written.length === 0 || written.some(({ acks }) => acks !== 0),
      isHidden: written.some(hidesWaits),
      rejections: rejections.get(clientId) ?? [],
      harms: harms.get(clientId) ?? [],
      hasUnacknowledgedWrites: hasAffectedAcksZero || (usesAcksZero && rejections.has(clientId)),
    });
    if (ownerOf(state.facts, 'client', clientId) !== 'demo') return evidence;
    const pauses = [...listWorkloadPauses(episode, journal, unmeasured), ...listStoppedPauses(scope, journal)];
    return {
      ...evidence,
      isDemo: true,
      ...observeWorkload(pauses, scope.before, scope.after, paths.affectsWorkload(workload.topic)),
    };
  });
}

/** A gap that begins after the episode still belongs to it if the producer had to find a new leader. */
function selectGaps({ episode, paths, toMs, nextMs }: EpisodeScope, gaps: readonly WriteGap[]): readonly WriteGap[] {
  const moved = new Set(episode.elections.map(({ of }) => of));
  return gaps.filter((each) => {
    const { gap, topic, partition } = each;
    const isOfNextFailure = gap.obstacle !== null && gap.obstacle.atMs > nextMs;
    const followsMove = gap.obstacle !== null && gap.toMs <= nextMs && moved.has(partitionName(topic, partition));
    return !isOfNextFailure && (gap.fromMs <= toMs || followsMove) && paths.affectsWrites(each);
  });
}

function findBlocksOnPaths({ episode, paths }: EpisodeScope, { facts }: ClusterState): ReadonlyMap<string, Interval> {
  const producers = onUserTopics(facts, facts.producers).filter(({ clientId, topic, partitions }) =>
    partitions.some((partition) => paths.affectsWrites({ clientId, topic, partition })),
  );
  const isWorkloadAffected = paths.affectsWorkload(facts.workload.topic);
  const workload = isWorkloadAffected ? facts.workload : { ...facts.workload, unavailableForMs: null };
  return findOpenBlocks(episode, { monotonicMs: facts.monotonicMs, workload, producers }).blocks;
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

/** A workload that was stopped during a pause did not see the end of that pause. */
function listStoppedPauses({ fromMs, toMs, unmeasured }: EpisodeScope, { events }: EpisodeJournal): readonly Wait[] {
  const all = events.flatMap(({ entry, monotonicMs }) =>
    entry.kind === 'client.stopped'
      ? { fromMs: monotonicMs - entry.unavailableMs, toMs: monotonicMs, durationMs: atLeast(entry.unavailableMs) }
      : [],
  );
  return keepMeasured(all, unmeasured).filter((pause) => pause.toMs > fromMs && pause.fromMs <= toMs);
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
