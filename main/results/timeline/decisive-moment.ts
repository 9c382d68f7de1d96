// Chooses the frame on which the replay of a run opens: the one that shows what the verdict is about.

import {
  type DrillReplayData,
  type DrillRunRecord,
  type DrillSample,
  type DrillVerdict,
  isWaitStep,
} from '../../contract/drill-views.ts';
import type { Period } from '../../contract/episode-views.ts';
import { findLongestRepairWait } from '../episodes/episode-words.ts';
import { findEpisodes } from '../episodes/episodes.ts';
import { toClusterSamples } from '../episodes/recorded-run.ts';
import { computeLinkLoads, summarizeLinkLoads } from './link-load.ts';
import { findClientTopic, findHarmSoFar, listRunHarms } from './replayed-harms.ts';

export type DecisiveMoment = { readonly atMs: number; readonly topic: string };

/**
 * In order of preference: the loss of acknowledged records, the largest skew between limited brokers, the end of a wait
 * for a repair, the takeover after the longest outage, an election, a shrinking ISR, the clients' worst moment, and the
 * first action. The topic is that of the client which suffered most.
 */
export function findDecisiveMoment(run: DrillReplayData & Partial<Pick<DrillRunRecord, 'steps'>>): DecisiveMoment {
  const { originMs, elapsedMs, topics, verdict, steps = [] } = run;
  const harm = listRunHarms(run).find(({ client }) => client !== null);
  const harmedTopic = findClientTopic(run, harm?.client ?? '');
  const firstTopic = harmedTopic ?? topics[0] ?? '';
  const at = (atMs: number, topic = firstTopic): DecisiveMoment => ({
    atMs: Math.max(0, Math.min(Math.ceil(atMs), Math.floor(elapsedMs))),
    topic,
  });
  const losers = (verdict?.producers ?? []).filter(({ lost }) => lost > 0);
  if (losers.length > 0)
    return at(Math.max(...losers.map(({ producer }) => findLossMs(run, producer))), verdict?.lostRecords[0]?.topic);
  // Skipped records are counted only when the logs are read back.
  if (harm?.measure === 'skipped') return at(elapsedMs);
  const topicOf = (partition: string): string => partition.slice(0, partition.lastIndexOf('-'));
  const rewinds = verdict?.watch?.rewinds ?? [];
  const rewind = rewinds.find(({ partition }) => topics.includes(topicOf(partition)));
  if (rewind) return at(rewind.atMs, topicOf(rewind.partition));
  if (rewinds[0]) return at(rewinds[0].atMs);
  // A run that limits the brokers' bandwidth is about their skew, which is over when the lag peaks.
  const skewMs = findSkewMs(run.samples);
  if (skewMs !== null) return at(skewMs);

  const episodes = findEpisodes({
    events: run.events.map((event) => ({ ...event, monotonicMs: originMs + event.atMs })),
    samples: toClusterSamples(run.snapshot, run.deltas),
    topics: new Set(topics),
    originMs,
    nowMs: elapsedMs,
    isPolled: run.snapshot.external !== null,
  });
  const endOf = ({ toMs }: Period): number => toMs ?? elapsedMs;
  const outages = episodes
    .flatMap((episode) => episode.outages)
    .sort((one, other) => endOf(other) - other.fromMs - (endOf(one) - one.fromMs));
  const outage = outages.find(({ partition }) => topicOf(partition) === firstTopic) ?? outages[0];
  const topic = harmedTopic ?? (outage && topicOf(outage.partition));
  const wait = findLongestRepairWait(episodes) ?? episodes.flatMap(({ quorumLosses }) => quorumLosses ?? [])[0];
  if (wait) return at(endOf(wait) - 1, topic);
  if (outage) {
    // The partitions of one broker get their new leaders within moments of each other. Show all of them.
    const together = outages.filter((each) => Math.abs(endOf(each) - endOf(outage)) <= takeoverMsMax);
    return at(Math.max(...together.map(endOf)), topic);
  }
  const [election] = episodes.flatMap(({ elections }) => elections);
  if (election) return at(election.decidedAtMs + (election.metadataMs ?? 0));
  const shrink = run.events.find(({ entry }) => entry.kind === 'partition.isrShrunk' && topics.includes(entry.topic));
  if (shrink) return at(shrink.atMs);
  const counted = findHarmSoFar(run.samples, run.samples.at(-1), harm?.client ?? '');
  if (counted) return at(counted.atMs);

  const action = steps.find(({ kind }) => kind === 'fault') ?? steps.find((step) => !isWaitStep(step));
  let worst = { atMs: action?.endMs ?? episodes[0]?.startMs ?? 0, backlog: 0 };
  for (const { atMs, producers, groups } of run.samples) {
    const backlog = Math.max(
      ...Object.values(groups).map(({ lag }) => lag ?? 0),
      ...Object.values(producers).map(({ pending }) => pending ?? 0),
    );
    if (atMs >= (action?.startMs ?? 0) && backlog > worst.backlog) worst = { atMs, backlog };
  }
  return at(worst.atMs);
}

const takeoverMsMax = 200;

/** Returns the time at which the brokers' bandwidth use differed most, or null if it never differed. */
function findSkewMs(samples: readonly DrillSample[]): number | null {
  const summary = summarizeLinkLoads(samples);
  if (summary === null || summary.busiestLinkShare === summary.idlestLinkShare) return null;
  const index = computeLinkLoads(samples).findIndex(
    (loads) =>
      Math.max(...loads.values()) === summary.busiestLinkShare &&
      Math.min(...loads.values()) === summary.idlestLinkShare,
  );
  const atMs = samples[index]?.atMs;
  return atMs === undefined ? null : Math.ceil(atMs);
}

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
