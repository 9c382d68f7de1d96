// Narrows a result to one service or client id on one topic, and describes its failure so that it can be repeated.

import type { Claim } from '../../contract/claims.ts';
import type { Episode, EpisodeFailure } from '../../contract/episode-views.ts';
import type { FailureRecording } from '../../contract/failure-runs.ts';
import type {
  FailureCost,
  FailureRecipe,
  LeaderFailure,
  StoredProducer,
  Writer,
} from '../../contract/producer-losses.ts';
import { nameWriter } from '../../contract/service-views.ts';
import { assertDefined } from '../../core/assert.ts';
import { namesOnlyFirstConnection } from '../../core/clients/client-libraries.ts';
import { createNodeNamer } from '../../core/nodes.ts';
import { topicOf } from '../claims/partition-subject.ts';
import type { BuiltResult } from './build-result.ts';
import { makeEpisodeClaims } from './episode-claims.ts';
import type { EpisodeEvidence, WriterEvidence } from './episode-evidence.ts';
import { joinCauses, listCauses } from './failure-causes.ts';

const repeatedFailuresMax = 4;
/** The user may have left a broker down for hours. This still outlasts a failover with Kafka's default timeouts. */
const repeatedGapMsMax = 60_000;

export function selectWriter({ writers }: EpisodeEvidence, selected: Writer): WriterEvidence | null {
  const { topic } = selected;
  const writer = writers.find(({ subject }) => subject.kind === 'producer' && subject.name === nameWriter(selected));
  if (writer === undefined) return null;
  const onTopic = <Item extends { readonly topic: string }>(items: readonly Item[]): Item[] =>
    items.filter((each) => each.topic === topic);
  const [instances, harms] = [onTopic(writer.instances), onTopic(writer.harms)];
  if (instances.length + harms.length === 0) return null;
  const acks = instances.flatMap((each) => each.acks);
  const leaderWaits = writer.leaderWaits.filter(({ outage }) => topicOf(outage.partition) === topic);
  return {
    ...writer,
    instances,
    harms,
    acks,
    leaderWaits,
    gaps: onTopic(writer.gaps),
    rejections: onTopic(writer.rejections),
  };
}

/** Keeps the waits of the processes with one library and one set of settings. The counts of records are not divided. */
export function selectProcesses(writer: WriterEvidence, producer: StoredProducer): WriterEvidence {
  const own = producer.software ?? undefined;
  const instances = writer.instances.filter(
    ({ identity, software, acks }) =>
      (software === own || (software === undefined && namesOnlyFirstConnection(own ?? ''))) &&
      acks.includes(producer.acks) &&
      (identity.kind === 'producerId') === producer.isIdempotent,
  );
  if (instances.length === writer.instances.length) return writer;
  const gaps = writer.gaps.filter((gap) => instances.some(({ instance }) => instance === gap.instance));
  return { ...writer, instances, gaps, rejections: [], isHidden: writer.isHidden || instances.length === 0 };
}

export function findWriterCost(
  { result, evidence }: BuiltResult,
  all: WriterEvidence,
  producer: StoredProducer,
): FailureCost {
  const writer = selectProcesses(all, producer);
  const { failures, controllerIds, startMs } = result.episode;
  const claims = makeEpisodeClaims({ ...evidence, writers: [writer], readers: [], exits: [] });
  const find = (measure: Claim['measure']): Claim | undefined =>
    claims.find((each) => each.subject === writer.subject && each.measure === measure);
  const select = (measure: Claim['measure']): Claim => assertDefined(find(measure), measure);
  const leaderUnusable = find('leaderUnusableMs');
  const repairMs = Math.max(...failures.map(({ repairedAtMs }) => repairedAtMs ?? Infinity));
  return {
    startWallMs: result.startWallMs,
    failure: joinCauses(listCauses(failures, createNodeNamer(controllerIds))) || 'a leader changed',
    durationMs: Number.isFinite(repairMs) ? repairMs - startMs : null,
    lost: select('lost'),
    duplicated: select('duplicated'),
    pause: select('writesWaitedMs'),
    ...(leaderUnusable !== undefined && leaderUnusable.bounds.most !== 0 && { leaderUnusable }),
    isIdShared: writer !== all,
    isFinal: result.isFinal,
  };
}

/** Returns null unless the episode consists of kills, stops, freezes and cuts of one leader of the topic. */
export function findFailureRecipe(episode: Episode, topic: string): FailureRecipe | null {
  const observed = episode.failures.filter(({ kind }) => kind !== 'client');
  const brokerId = observed[0]?.brokerId ?? null;
  const failures = observed.flatMap((each) => (each.brokerId === brokerId ? (toLeaderFailure(each) ?? []) : []));
  if (brokerId === null || failures.length < observed.length || failures.length > repeatedFailuresMax) return null;
  const names = [
    ...episode.elections.flatMap(({ of, previousLeader }) => (previousLeader === brokerId ? of : [])),
    ...episode.outages.flatMap(({ partition, previousLeader }) => (previousLeader === brokerId ? partition : [])),
  ];
  const partitions = [...new Set(names)]
    .filter((name) => name !== 'quorum' && topicOf(name) === topic)
    .map((name) => Number(name.slice(topic.length + 1)));
  return partitions.length === 0 ? null : { brokerId, partitions, failures: shortenGaps(failures) };
}

/** Returns the recipe for the first of a recording's topics in which the failing broker led a partition. */
export function findRunRecipe({
  episode,
  topics,
}: Pick<FailureRecording, 'episode' | 'topics'>): (FailureRecipe & { readonly topic: string }) | null {
  for (const topic of topics) {
    const recipe = episode && findFailureRecipe(episode, topic);
    if (recipe) return { ...recipe, topic };
  }
  return null;
}

function toLeaderFailure(failure: EpisodeFailure): LeaderFailure | null {
  const { kind, atMs, repairedAtMs, isStartObserved } = failure;
  if (!isStartObserved) return null;
  const period = { fromMs: atMs, toMs: repairedAtMs ?? Infinity };
  if (kind === 'killed' || kind === 'stopped' || kind === 'frozen') return { kind, ...period };
  if (kind !== 'fault' || failure.fault.kind !== 'cut') return null;
  return { kind: 'cut', peer: failure.fault.peer, direction: failure.fault.direction, ...period };
}

/** Counts the times from the first failure, and limits each wait between two of them. */
function shortenGaps(failures: readonly LeaderFailure[]): LeaderFailure[] {
  const times = [...new Set(failures.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))].sort((one, other) => one - other);
  const gaps = times.map((atMs, index) => Math.min(repeatedGapMsMax, atMs - (times[index - 1] ?? atMs)));
  const shorten = (atMs: number): number =>
    Math.round(gaps.slice(0, times.indexOf(atMs) + 1).reduce((sum, gapMs) => sum + gapMs, 0));
  return failures.map((each) => ({ ...each, fromMs: shorten(each.fromMs), toMs: shorten(each.toMs) }));
}
