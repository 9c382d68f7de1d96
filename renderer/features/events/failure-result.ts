// Finds the latest failure that was made by hand, and gathers the evidence for its result card.

import type { Episode } from '../../../main/contract/episode-views.ts';
import { type JournalEvent, maxRetainedJournalEvents } from '../../../main/contract/views.ts';
import { controllerIdsOf } from '../../../main/core/nodes.ts';
import { type EpisodeSetting, isRepeatable } from '../../../main/rehearsal/timeline/episodes/episode-drill.ts';
import { describeEpisodeResult, type EpisodeResult } from '../../../main/rehearsal/timeline/episodes/episode-result.ts';
import { listClusterNodes, type ClusterModel } from '../../state/cluster-model.ts';
import type { FailureRecorder } from '../../state/failure-recorder.ts';
import { findLiveEpisodes } from '../stage/cluster-episodes.ts';

export type FailureResult = EpisodeResult & {
  readonly episode: Episode;
  /** The time of the episode's latest failure. A dismissed card returns when this changes. */
  readonly latestMs: number;
  /** The cluster before the failure, or null if the page was not open then. */
  readonly before: ClusterModel | null;
};

/** A failure that follows a drill's step within this time was caused by it. */
const stepEffectMs = 2000;

/** `ageMs` is the time since the sample, which is added to the blocks that are still open. */
export function findFailureResult(model: ClusterModel, recorder: FailureRecorder, ageMs = 0): FailureResult | null {
  const { events, facts } = model;
  if (facts.external !== null || facts.state === 'starting' || facts.state === 'stopping') return null;
  const episode = findLiveEpisodes(model).findLast(({ failures }) =>
    failures.some(
      (failure) =>
        isRepeatable(failure) &&
        failure.isStartObserved &&
        listClusterNodes(model).some(({ id }) => id === failure.brokerId) &&
        !isDuringDrill(events, failure.atMs),
    ),
  );
  if (episode === undefined) return null;
  const before = recorder.before(episode.startMs);
  const { running, unavailableForMs } = facts.workload;
  const hasWorkload = running && before?.facts.workload.running === true;
  const [earlier, producers] = [before?.facts.producers, facts.producers ?? []];
  // A full journal still has every event in its newer half.
  const completeFromMs = events.length < maxRetainedJournalEvents ? 0 : events[events.length >> 1]?.monotonicMs;
  // A client can stay blocked after the cluster has recovered. A block that began later belongs to no episode.
  const isOpen = (ms: number): boolean => ms > 0 && facts.monotonicMs - ms <= (episode.endMs ?? Infinity);
  const blocked = producers.filter(({ blockedMs }) => isOpen(blockedMs)).sort((a, b) => a.blockedMs - b.blockedMs);
  const result = describeEpisodeResult(episode, {
    hasWorkload,
    workloadBlockedMs: unavailableForMs !== null && isOpen(unavailableForMs) ? unavailableForMs + ageMs : 0,
    openBlocks: new Map(blocked.map(({ clientId, blockedMs }) => [clientId, blockedMs + ageMs])),
    isPartlyBlocked: blocked.some(({ recordsPerSecond }) => (recordsPerSecond ?? 0) > 0),
    blocks: recorder.longestBlocks(episode.startMs, episode.endMs ?? Infinity),
    acks:
      earlier === undefined
        ? []
        : [...earlier, ...producers, ...(hasWorkload ? [{ acks: -1 }] : [])].map(({ acks }) => acks),
    isJournalComplete: (completeFromMs ?? 0) <= episode.startMs,
    missingRecords: before && countMissingRecords(episode, before, events),
  });
  return { ...result, episode, before, latestMs: episode.failures.at(-1)?.atMs ?? 0 };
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

/** Compares the log end of each new leader with the partition's high watermark from before the failure. */
function countMissingRecords({ startMs, endMs }: Episode, before: ClusterModel, events: readonly JournalEvent[]) {
  const missing = new Map<object, number>();
  for (const { entry, monotonicMs } of events) {
    if (entry.kind !== 'replica.leading' || monotonicMs < startMs || monotonicMs > (endMs ?? Infinity)) continue;
    const view = before.partitions.get(entry.topic)?.[entry.partition];
    // An epoch that has not increased belongs to a topic that was created again.
    if (view === undefined || entry.leaderEpoch <= view.leaderEpoch) continue;
    missing.set(view, Math.max(missing.get(view) ?? 0, (view.highWatermark ?? 0) - entry.logEndOffset));
  }
  return [...missing.values()].reduce((sum, count) => sum + count, 0);
}

/**
 * Returns the topic on which the episode matters most, or undefined if no affected topic was being written to. A topic
 * with a producer that can lose records comes first, then one with any of the user's producers, then the busiest.
 */
export function findAffectedTopic(
  { outages, elections }: Episode,
  { partitions, facts }: ClusterModel,
): string | undefined {
  const names = [...outages.map(({ partition }) => partition), ...elections.map(({ of }) => of)];
  const ranked = [...new Set(names.map((name) => name.slice(0, name.lastIndexOf('-'))))].map((topic) => {
    const writers = (facts.producers ?? []).filter((each) => each.topic === topic && (each.recordsPerSecond ?? 0) > 0);
    const rate = (partitions.get(topic) ?? []).reduce((sum, each) => sum + (each.messagesInPerSecond ?? 0), 0);
    return { topic, rate, rank: Number(writers.length > 0) + Number(writers.some(({ acks }) => acks !== -1)) };
  });
  return ranked.filter(({ rate }) => rate > 0).sort((a, b) => b.rank - a.rank || b.rate - a.rate)[0]?.topic;
}

/** Returns the topic that a replay or a drill of the episode is about, and the cluster around it. */
export function findEpisodeSetting({ episode, before }: FailureResult, model: ClusterModel): EpisodeSetting {
  const { brokers, facts, partitions, topics } = before ?? model;
  const affected = episode.outages.map(({ partition }) => partition.slice(0, partition.lastIndexOf('-')));
  const names = [
    findAffectedTopic(episode, before ?? model),
    ...(facts.workload.running ? [facts.workload.topic] : []),
    ...affected,
  ];
  const view =
    names.map((name) => topics.find(({ topic }) => topic === name)).find(Boolean) ??
    topics.find(({ internal }) => !internal);
  const election = episode.elections.find(({ of }) => of === 'quorum');
  return {
    brokerIds: brokers.map(({ id }) => id),
    dedicatedIds: controllerIdsOf(facts),
    controllerId: election?.previousLeader ?? facts.quorum.leaderId,
    profile: facts.profile ?? 'laptop',
    topic: view?.topic ?? 'orders',
    partitionCount: view?.partitionCount ?? 3,
    replicationFactor: view?.replicationFactor ?? Math.min(3, brokers.length),
    acks: facts.producers?.filter(({ topic }) => topic === view?.topic).map(({ acks }) => acks) ?? [],
    inSyncMin: partitions.get(view?.topic ?? '')?.[0]?.inSyncMin,
  };
}
