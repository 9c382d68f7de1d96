// Describes the result of an episode of a live cluster, which may still be in progress: its causes, its takeovers and
// its cost.

import type { Episode, EpisodeResult } from '../../contract/episode-views.ts';
import { comparedBytesMax, receiptsMax, type HarmCounts } from '../../contract/producer-views.ts';
import type { ClusterView } from '../../contract/views.ts';
import { capitalize, formatCount, formatDuration, formatList, plural } from '../../core/format.ts';
import { exactly, largestInterval, upTo, type Interval } from '../../core/interval.ts';
import { createNodeNamer } from '../../core/nodes.ts';
import { demoClientId, maxObservedProducers } from '../../core/own-clients.ts';
import { findTakeovers, formatBrokers, findUncleanReturns } from './episode-words.ts';
import { joinCauses, listCauses } from './failure-causes.ts';
import { describeGaps } from './gap-sentences.ts';
import {
  formatClients,
  formatPause,
  isOffline,
  listOutcomes,
  writeHeadline,
  type ResultFacts,
} from './result-outcomes.ts';

export type ResultLimit = HarmCounts['limits'][number] | 'producers';

export type ResultDetails = {
  /** Whether nothing failed, but a reassignment removed a leader. */
  readonly isReassignment: boolean;
  readonly wasSuspended: boolean;
  /** Kafka's names for the errors that producers got. */
  readonly errors: readonly string[];
  readonly limits: readonly ResultLimit[];
};

type OpenBlocks = {
  /** How long each producer that is still blocked has been, by client id. It includes the workload. */
  readonly blocks: ReadonlyMap<string, Interval>;
  /** Whether a blocked producer still writes to other partitions. */
  readonly isPartial: boolean;
  readonly hasDemo: boolean;
};

const limitTexts: Readonly<Record<ResultLimit, string>> = {
  producers: `More than ${formatCount(maxObservedProducers)} pairs of client id and topic were active, and the others are not counted.`,
  bytes: `Only the first ${comparedBytesMax / 1024 / 1024} MiB of the logs after the failure were checked for duplicates.`,
  receipts: `Only the latest ${formatCount(receiptsMax)} writes were compared with the logs.`,
};
const topicsNamedMax = 3;

/**
 * Returns the clients that an episode still blocks. A client can stay blocked after the cluster has recovered, but a
 * block that began later belongs to no episode. `ageMs` is the time since the sample, and is added to the durations.
 */
export function findOpenBlocks(
  { endMs }: Episode,
  { producers = [], workload, monotonicMs }: Pick<ClusterView, 'producers' | 'workload' | 'monotonicMs'>,
  ageMs = 0,
): OpenBlocks {
  const isOpen = (ms: number): boolean => ms > 0 && monotonicMs - ms <= (endMs ?? Infinity);
  const blocked = producers.filter(({ blockedMs }) => isOpen(blockedMs)).sort((a, b) => a.blockedMs - b.blockedMs);
  const blocks = new Map(
    blocked.map((each) => [
      each.clientId,
      (each.isBlockAssumed || each.acks === 0 ? upTo : exactly)(each.blockedMs + ageMs),
    ]),
  );
  const workloadMs = workload.unavailableForMs ?? 0;
  if (isOpen(workloadMs)) blocks.set(demoClientId, exactly(workloadMs + ageMs));
  return {
    blocks,
    hasDemo: isOpen(workloadMs),
    isPartial: blocked.some(({ recordsPerSecond }) => (recordsPerSecond ?? 0) > 0),
  };
}

/** Describes the writes that are still blocked, or returns ''. It is not part of a result, because it keeps changing. */
export function describeOpenBlocks({ blocks, isPartial, hasDemo }: OpenBlocks): string {
  if (blocks.size === 0) return '';
  const clients = [...blocks.keys()].map(
    (name) => ({ name, role: hasDemo && name === demoClientId ? 'workload' : 'producer' }) as const,
  );
  const durationMs = largestInterval([...blocks.values()]);
  const verb = durationMs.least > 0 ? 'have' : 'may have';
  return `${isPartial ? 'Some writes' : 'Writes'} from ${formatClients(clients)} ${verb} been paused for ${formatPause(durationMs)}.`;
}

export function describeEpisodeResult(
  facts: ResultFacts,
  { isReassignment, wasSuspended, errors, limits }: ResultDetails,
): EpisodeResult {
  const { episode, lost, clients } = facts;
  const causes = listCauses(episode.failures, createNodeNamer(episode.controllerIds));
  const otherCause = isReassignment ? 'a reassignment removed a leader' : 'a leader changed';
  const uncleanElections = episode.elections.filter(({ isUnclean }) => isUnclean);
  const returns = findUncleanReturns(episode);
  const unclean = uncleanElections.length > returns.length ? ', with an unclean election' : '';
  const retried = clients.reduce((sum, each) => sum + (each.retried ?? 0), 0);
  const sentences = [
    ...(causes.length > 0 ? causes : [otherCause]).map((cause) => `${capitalize(cause)}.`),
    ...describeTakeover(episode),
    ...(unclean === '' ? [] : ['A replica that was out of sync became a leader.']),
    ...(returns.length > 0 ? ['The last leader was elected again after an unclean shutdown.'] : []),
    ...(errors.length > 0 ? [`Producers got ${formatList(errors)}.`] : []),
    ...(retried > 0 ? [`${plural(retried, 'write')} succeeded in a retry after an error.`] : []),
    ...describeGaps(clients),
    ...listOutcomes(facts),
  ];
  const caveats = [
    wasSuspended ? 'The computer slept or Highwater was suspended, which ended the measurement of pauses.' : '',
    lost.most === null && isOffline(episode) ? 'Losses can be counted once every partition is online.' : '',
    facts.hasUnacknowledgedWrites ? 'With acks=0, no broker knows about a record that did not reach it.' : '',
    lost.most !== null && lost.most > lost.least ? 'Some acknowledgements may not have reached their clients.' : '',
    ...limits.map((limit) => limitTexts[limit]),
    clients.some(({ role, pauseMs }) => role === 'producer' && pauseMs.most !== 0)
      ? 'A producer’s pause is a gap between its acknowledgements. Inside the client, a record may have waited longer or expired.'
      : '',
  ];
  const headline = writeHeadline(facts, (joinCauses(causes) || otherCause) + unclean);
  return {
    ...headline,
    sentences,
    caveat: caveats.filter((text) => text !== '').join(' '),
    hasLoss: lost.least > 0,
    mayHaveLoss: lost.least === 0 && (lost.most === null ? !isOffline(episode) : lost.most > 0),
  };
}

function describeTakeover(episode: Episode): readonly string[] {
  const hasFailedSince = ({ leader, decidedAtMs }: Episode['elections'][number]): boolean =>
    episode.failures.some(
      (each) =>
        each.brokerId === leader && each.kind !== 'fault' && each.atMs > decidedAtMs && each.repairedAtMs === null,
    );
  const sentences: string[] = [];
  for (const { fromMs, toMs } of episode.quorumLosses?.slice(-1) ?? [])
    if (toMs !== null) sentences.push(`The quorum was lost for ${formatDuration(toMs - fromMs)}.`);
  const takeovers = findTakeovers(episode);
  if (takeovers.length > 0) {
    const topics = [...new Set(takeovers.map(({ of }) => of.slice(0, of.lastIndexOf('-'))))].sort();
    const count = plural(new Set(takeovers.map(({ of }) => of)).size, 'partition');
    const partitions = `${count} of ${topics.length <= topicsNamedMax ? formatList(topics) : plural(topics.length, 'topic')}`;
    const leaders = takeovers.map(({ leader }) => leader);
    const failed = takeovers.filter(hasFailedSince).map(({ leader }) => leader);
    const since = failed.length === 0 ? '' : `, but then ${formatBrokers(failed)} failed too`;
    sentences.push(`${capitalize(formatBrokers(leaders))} took over ${partitions}${since}.`);
  }
  const controller = episode.elections.findLast(({ of }) => of === 'quorum');
  const isActive =
    controller !== undefined && !hasFailedSince(controller) && episode.quorumLosses?.at(-1)?.toMs !== null;
  if (isActive && controller.leader !== controller.previousLeader)
    sentences.push(
      `${capitalize(createNodeNamer(episode.controllerIds)(controller.leader))} became the ${episode.controllerIds ? 'active ' : ''}controller.`,
    );
  return sentences;
}
