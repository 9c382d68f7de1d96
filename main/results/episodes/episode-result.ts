// Describes the result of an episode of a live cluster, which may still be in progress: its causes, its takeovers and
// its cost.

import type { BlindSpot } from '../../contract/claims.ts';
import type { ClientResult, Episode, EpisodeResult } from '../../contract/episode-views.ts';
import { comparedBytesMax, receiptsMax, type HarmCounts } from '../../contract/producer-views.ts';
import { assertDefined } from '../../core/assert.ts';
import { capitalize, formatCount, formatList, plural } from '../../core/text/format.ts';
import { createNodeNamer } from '../../core/nodes.ts';
import { maxObservedProducers } from '../../core/clients/own-clients.ts';
import { blindSpotTexts, describeClaim, type LiveClaim } from '../claims/claim-words.ts';
import type { EpisodeEvidence } from './episode-evidence.ts';
import {
  findDeposition,
  findTakeovers,
  formatBrokers,
  findUncleanReturns,
  isFirstTerm,
  isReturn,
} from './episode-words.ts';
import { joinCauses, listCauses } from './failure-causes.ts';
import { describeGaps } from './gap-sentences.ts';
import { describeUnanswered, findUnanswered, writeConclusion } from './result-conclusion.ts';
import {
  findNotedPause,
  listOutcomes,
  rankClaims,
  warnOfLongerWaits,
  writeHeadline,
  writePauseNote,
} from './result-headline.ts';

type ResultLimit = HarmCounts['limits'][number] | 'producers';

const limitTexts: Readonly<Record<ResultLimit, string>> = {
  producers: `More than ${formatCount(maxObservedProducers)} pairs of client id and topic were active, and the others are not counted.`,
  bytes: `Only the first ${comparedBytesMax / 1024 / 1024} MiB of the logs after the failure were checked for duplicates.`,
  receipts: `Only the latest ${formatCount(receiptsMax)} writes were compared with the logs.`,
};
const topicsNamedMax = 3;

/** The other blind spots are explained only beside their figures. */
const caveatBlindSpots: readonly BlindSpot[] = [
  'acksZero',
  'noResponse',
  'sharedIdentity',
  'unresolvedConnection',
  'anonymousFetch',
];

export const selectTotal = (claims: readonly LiveClaim[], measure: 'lost' | 'duplicated'): LiveClaim =>
  assertDefined(
    claims.find((claim) => claim.subject.kind === 'producers' && claim.measure === measure),
    'a result’s total',
  );

/** `isReassignment` is set if nothing failed, but a reassignment removed a leader. */
export function describeEpisodeResult(
  evidence: EpisodeEvidence,
  claims: readonly LiveClaim[],
  clients: readonly ClientResult[],
  isReassignment: boolean,
): EpisodeResult {
  const { episode, writers } = evidence;
  const lost = selectTotal(claims, 'lost');
  const errors = [...new Set(writers.flatMap(({ rejections }) => rejections.map(({ error }) => error)))];
  const retried = clients.reduce((sum, each) => sum + (each.retried ?? 0), 0);
  const { sentences: outcomes, ...words } = describeClaims(episode, claims, clients, isReassignment);
  return {
    ...words,
    sentences: [
      ...listFailureClauses(episode, isReassignment).map((cause) => `${capitalize(cause)}.`),
      ...describeTakeover(episode),
      ...(hasStaleLeader(episode) ? ['A replica that was out of sync became a leader.'] : []),
      ...(findUncleanReturns(episode).length > 0
        ? ['The last leader was elected again after an unclean shutdown.']
        : []),
      ...(errors.length > 0 ? [`Producers got ${formatList(errors)}.`] : []),
      ...(retried > 0 ? [`${plural(retried, 'write')} succeeded in a retry after an error.`] : []),
      ...describeGaps(clients),
      ...outcomes,
    ],
    caveat: listCaveats(evidence, claims).join(' '),
    hasLoss: lost.bounds.least > 0,
    mayHaveLoss: lost.bounds.least === 0 && lost.bounds.most !== 0 && lost.coverage !== 'inProgress',
  };
}

const hasStaleLeader = (episode: Episode): boolean =>
  episode.elections.filter(({ isUnclean }) => isUnclean).length > findUncleanReturns(episode).length;

function listFailureClauses(episode: Episode, isReassignment: boolean): readonly string[] {
  const causes = listCauses(episode.failures, createNodeNamer(episode.controllerIds));
  return causes.length > 0 ? causes : [isReassignment ? 'a reassignment removed a leader' : 'a leader changed'];
}

/** Returns every text of a result that states a claim. Its `sentences` are the last ones of the result. */
export function describeClaims(
  episode: Episode,
  claims: readonly LiveClaim[],
  clients: readonly ClientResult[],
  isReassignment = false,
): Omit<EpisodeResult, 'caveat' | 'hasLoss' | 'mayHaveLoss'> {
  const lost = selectTotal(claims, 'lost');
  const ranked = rankClaims(claims, episode);
  const outages = ranked.slice(1).filter(({ subject }) => subject.kind === 'partitions');
  const explanation = [...outages.map((each) => `${capitalize(describeClaim(each))}.`), ...describeTakeover(episode)];
  const unclean = hasStaleLeader(episode) ? ', with an unclean election' : '';
  const failure = joinCauses(listFailureClauses(episode, isReassignment)) + unclean;
  const unanswered = findUnanswered(claims);
  const notes = [
    writePauseNote(ranked),
    warnOfLongerWaits(findNotedPause(ranked) ?? ranked[0], claims),
    unanswered && `${capitalize(describeUnanswered(unanswered, claims))}.`,
  ];
  const pauseNote = notes.filter((note) => note !== undefined).join(' ');
  return {
    ...writeConclusion({ episode, claims, ranked, lost, clients, failure }),
    ...writeHeadline(ranked, lost, episode, failure),
    ...(pauseNote !== '' && { pauseNote }),
    sentences: listOutcomes(ranked, claims, episode),
    explanation: explanation.join(' '),
  };
}

function listCaveats(evidence: EpisodeEvidence, claims: readonly LiveClaim[]): readonly string[] {
  const { least, most } = selectTotal(claims, 'lost').bounds;
  const hasWritePause = claims.some(({ measure, bounds }) => measure === 'writesWaitedMs' && bounds.most !== 0);
  return [
    evidence.unmeasured.length > 0 && blindSpotTexts.suspended,
    most !== null && most > least && 'Some acknowledgements may not have reached their clients.',
    ...evidence.totals.limits.map((limit) => limitTexts[limit]),
    !evidence.areAllProducersObserved && limitTexts.producers,
    hasWritePause &&
      'A producer’s wait is a gap between its acknowledgements, narrowed by the timestamps of its records where those can be trusted. Inside the client, a record may have waited longer or expired.',
    claims.some(({ measure }) => measure === 'leaderUnusableMs') &&
      'A producer may have been idle while it had no usable leader.',
    claims.some(({ measure }) => measure === 'readsWaitedMs') &&
      'The brokers see only fetches. A group can keep processing records that it had already fetched.',
    ...caveatBlindSpots.map((each) => claims.some(({ coverage }) => coverage === each) && blindSpotTexts[each]),
  ].filter((text) => text !== false);
}

function describeTakeover(episode: Episode): readonly string[] {
  const hasFailedSince = ({ leader, decidedAtMs }: Episode['elections'][number]): boolean =>
    episode.failures.some(
      (each) =>
        each.brokerId === leader && each.kind !== 'fault' && each.atMs > decidedAtMs && each.repairedAtMs === null,
    );
  const sentences: string[] = [];
  // A controlled shutdown causes no outage, by which `isReturn` would recognize its broker's return.
  const [only, second] = episode.failures;
  const stoppedId = only?.kind === 'stopped' && second === undefined ? only.brokerId : null;
  const takeovers = findTakeovers(episode)
    .filter((each) => each.leader !== stoppedId && (!isReturn(each, episode) || isFirstTerm(each, episode)))
    // A broker also returns if the only successor that was elected in between was down, and so never led.
    .filter((each) => findDeposition(each, episode).previousLeader !== each.leader);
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
