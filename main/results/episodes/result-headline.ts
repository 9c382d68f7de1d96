// Selects the claims that a live result states, and puts the worst one in its headline.

import type { Episode, EpisodeResult } from '../../contract/episode-views.ts';
import { capitalize } from '../../core/format.ts';
import { isUnknown } from '../../core/interval.ts';
import { describeClaim, formatPause, noLossYetText, type LiveClaim } from '../claims/claim-words.ts';
import { findTakeovers } from './episode-words.ts';

type Rank = (claim: LiveClaim, episode: Episode) => boolean;

const durationMeasures: readonly LiveClaim['measure'][] = ['offlineMs', 'readsUnavailableMs', 'writesUnavailableMs'];

const isCertain = ({ bounds }: LiveClaim): boolean => bounds.least > 0;
const isPossible = ({ bounds }: LiveClaim): boolean => (bounds.most ?? 0) > 0;
const isTotal = ({ subject }: LiveClaim): boolean => subject.kind === 'producers';
const isUsed = ({ subject }: LiveClaim): boolean => subject.kind === 'partitions' && subject.areUsed;
const isOngoing = ({ coverage }: LiveClaim): boolean => coverage === 'inProgress';

/** A producer that fell silent without an error may simply have finished. */
const hasStopped: Rank = ({ coverage, cause }, { endMs }) =>
  coverage === 'notResumed' && cause?.kind === 'error' && endMs !== null;

/**
 * The claims that are worth a sentence, from the worst to the mildest. A fact about the clients comes before a
 * possibility. If no producer is known to have paused, the result states how long their partitions were unavailable.
 */
const ranks: readonly (readonly [LiveClaim['measure'], Rank])[] = [
  ['lost', isCertain],
  ['offlineMs', (claim) => isOngoing(claim) && claim.subject.kind === 'quorum'],
  ['offlineMs', (claim) => isOngoing(claim) && isUsed(claim)],
  ['duplicated', isCertain],
  ['rejected', isCertain],
  // A change of leaders fails the writes that wait for their followers as a matter of course.
  ['failedButWritten', (claim, episode) => isCertain(claim) && findTakeovers(episode).length === 0],
  ['writesUnavailableMs', hasStopped],
  ['writesUnavailableMs', (claim) => isCertain(claim) && !isOngoing(claim)],
  ['offlineMs', isUsed],
  ['lost', isPossible],
  ['duplicated', isPossible],
  ['rejected', isPossible],
  ['readsUnavailableMs', isCertain],
  ['offlineMs', ({ subject }) => subject.kind === 'partitions'],
  ['offlineMs', isCertain],
];

/** Within a rank, a client comes before the total of all producers, and then the larger figure comes first. */
export function rankClaims(claims: readonly LiveClaim[], episode: Episode): readonly LiveClaim[] {
  const sorted = claims.toSorted(
    (one, other) => Number(isTotal(one)) - Number(isTotal(other)) || other.bounds.least - one.bounds.least,
  );
  const ranked = ranks.flatMap(([measure, applies]) =>
    sorted.filter((each) => each.measure === measure && applies(each, episode)),
  );
  return [...new Set(ranked)];
}

const haveSameFigure = (one: LiveClaim, other: LiveClaim): boolean =>
  one.measure === other.measure && one.bounds.least === other.bounds.least && one.bounds.most === other.bounds.most;

/** A count can still grow until the cluster has recovered. */
function describe(claim: LiveClaim, { endMs }: Episode): string {
  const isCount = (claim.measure === 'lost' || claim.measure === 'duplicated') && !isUnknown(claim.bounds);
  if (!isCount || endMs !== null) return describeClaim(claim);
  return `${claim.bounds.most === 0 ? noLossYetText : describeClaim(claim)} so far`;
}

/** `lost` is the total of all producers, and `cause` completes the clause "after …". */
export function writeHeadline(
  ranked: readonly LiveClaim[],
  lost: LiveClaim,
  episode: Episode,
  cause: string,
): Pick<EpisodeResult, 'summary' | 'lossNote' | 'isUneventful' | 'statedMs'> {
  const [worst = lost] = ranked;
  const summary = `${capitalize(describe(worst, episode))} after ${cause}.`;
  if (worst.bounds.most === 0 && worst === lost)
    return {
      summary: episode.endMs === null ? `${capitalize(noLossYetText)} since ${cause}.` : summary,
      isUneventful: true,
    };
  if (haveSameFigure(worst, lost)) return { summary };
  const total = describe(lost, episode);
  const lossNote = worst.measure === 'lost' ? `In all, ${total}.` : `${capitalize(total)}.`;
  const statesDuration = durationMeasures.includes(worst.measure) && isCertain(worst) && !isOngoing(worst);
  return { summary, lossNote, ...(statesDuration && { statedMs: worst.bounds.least }) };
}

/** A pause of this length can outlast a delivery timeout, so a few duplicates in the headline must not hide it. */
const notedPauseMsMin = 10_000;

/** The note names no client, because the headline may be about another process with the same client id. */
export function writePauseNote(ranked: readonly LiveClaim[]): Pick<EpisodeResult, 'pauseNote'> {
  const pause = ranked.find(
    ({ measure, bounds }) => measure === 'writesUnavailableMs' && bounds.least >= notedPauseMsMin,
  );
  return pause === undefined || pause === ranked[0]
    ? {}
    : { pauseNote: `A producer paused for ${formatPause(pause.bounds)}.` };
}

const sentencesPerMeasureMax = 3;

/** Returns a sentence for the worst claims of each measure, and ends with the totals of duplicated and lost records. */
export function listOutcomes(
  ranked: readonly LiveClaim[],
  claims: readonly LiveClaim[],
  episode: Episode,
): readonly string[] {
  const others = [...durationMeasures, 'failedButWritten', 'rejected'].flatMap((measure) =>
    ranked.filter((each) => each.measure === measure).slice(0, sentencesPerMeasureMax),
  );
  const totals = (['duplicated', 'lost'] as const)
    .flatMap((measure) => claims.filter((each) => each.measure === measure && isTotal(each)))
    .filter(({ measure, bounds }) => measure === 'lost' || bounds.most !== 0)
    .map((total) => ranked.find((each) => isCertain(each) && haveSameFigure(each, total)) ?? total);
  return [...others, ...totals].map((claim) => `${capitalize(describe(claim, episode))}.`);
}
