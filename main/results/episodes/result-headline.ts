// Selects the claims that a live result states, and puts the worst one in its headline.

import type { Claim, ClaimMeasure } from '../../contract/claims.ts';
import type { Episode, EpisodeResult } from '../../contract/episode-views.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { capitalize } from '../../core/text/format.ts';
import { isUnknown } from '../../core/interval.ts';
import {
  describeClaim,
  formatStatedPause,
  isOngoing,
  noLossYetText,
  toStatedDuration,
  type LiveClaim,
} from '../claims/claim-words.ts';
import { isUnmeasuredStay, isWait, longPauseMsMin } from '../claims/stated-wait.ts';
import { findTakeovers } from './episode-words.ts';

type Rank = (claim: LiveClaim, episode: Episode) => boolean;

const durationMeasures: readonly ClaimMeasure[] = ['offlineMs', 'readsWaitedMs', 'writesWaitedMs', 'leaderUnusableMs'];

/** Whether a service is gone, or had not resumed when the result stopped following it. */
export const isUnrecovered = (claim: Claim): boolean =>
  claim.measure === 'exits' ? claim.coverage !== 'complete' : isWait(claim) && claim.coverage === 'notRecovered';

const isCertain = ({ bounds }: LiveClaim): boolean => bounds.least > 0;
const isPossible = ({ bounds }: LiveClaim): boolean => (bounds.most ?? 0) > 0;
const isTotal = ({ subject }: LiveClaim): boolean => subject.kind === 'producers';
const isUsed = ({ subject }: LiveClaim): boolean => subject.kind === 'partitions' && subject.areUsed;

/** A producer that fell silent without an error may simply have finished. */
const hasStopped: Rank = ({ coverage, cause }, { endMs }) =>
  coverage === 'notResumed' && cause?.kind === 'error' && endMs !== null;

/**
 * The claims that are worth a sentence, from the worst to the mildest. A fact about the clients comes before a
 * possibility. If no producer is known to have paused, the result states how long their partitions were unavailable.
 */
const ranks: readonly (readonly [LiveClaim['measure'] | 'wait', Rank])[] = [
  ['lost', isCertain],
  ['exits', isUnrecovered],
  ['wait', isUnrecovered],
  ['offlineMs', (claim) => isOngoing(claim) && claim.subject.kind === 'quorum'],
  ['offlineMs', (claim) => isOngoing(claim) && isUsed(claim)],
  ['duplicated', isCertain],
  ['rejected', isCertain],
  // A change of leaders fails the writes that wait for their followers as a matter of course.
  ['failedButWritten', (claim, episode) => isCertain(claim) && findTakeovers(episode).length === 0],
  ['wait', hasStopped],
  ['wait', (claim) => findLikelyMs(claim.bounds) > 0 && !isOngoing(claim)],
  ['offlineMs', isUsed],
  ['lost', isPossible],
  ['duplicated', isPossible],
  ['rejected', isPossible],
  ['offlineMs', ({ subject }) => subject.kind === 'partitions'],
  ['offlineMs', isCertain],
];

/** A wait counts with the figure that its row shows, unless that is only an upper bound. */
function weigh(claim: LiveClaim): number {
  const { sign, valueMs } = toStatedDuration(claim.bounds);
  return isWait(claim) && sign === '≈' ? valueMs : findLikelyMs(claim.bounds);
}

/** Within a rank, a client comes before the total of all producers, and then the larger figure comes first. */
export function rankClaims(claims: readonly LiveClaim[], episode: Episode): readonly LiveClaim[] {
  const sorted = claims.toSorted(
    (one, other) => Number(isTotal(one)) - Number(isTotal(other)) || weigh(other) - weigh(one),
  );
  const waits = sorted.filter((each) => isWait(each) || isUnmeasuredStay(each, claims));
  const ranked = ranks.flatMap(([measure, applies]) =>
    (measure === 'wait' ? waits : sorted.filter((each) => each.measure === measure)).filter((each) =>
      applies(each, episode),
    ),
  );
  return [...new Set(ranked)];
}

export const haveSameFigure = (one: LiveClaim, other: LiveClaim): boolean =>
  one.measure === other.measure && one.bounds.least === other.bounds.least && one.bounds.most === other.bounds.most;

/** A count can still grow until the cluster has recovered. */
export function describeSoFar(claim: LiveClaim, { endMs }: Episode): string {
  const isCount = (claim.measure === 'lost' || claim.measure === 'duplicated') && !isUnknown(claim.bounds);
  if (!isCount || endMs !== null) return describeClaim(claim);
  if (claim.bounds.most === 0) return `${noLossYetText} so far`;
  return describeClaim(claim).replace(/(, or given up on them)?$/, ' so far$1');
}

/** `lost` is the total of all producers, and `cause` completes the clause "after …". */
export function writeHeadline(
  ranked: readonly LiveClaim[],
  lost: LiveClaim,
  episode: Episode,
  cause: string,
): Pick<EpisodeResult, 'summary' | 'lossNote' | 'isUneventful' | 'statedMs'> {
  const [worst = lost] = ranked;
  const summary = `${capitalize(describeSoFar(worst, episode))} after ${cause}.`;
  if (worst.bounds.most === 0 && worst === lost)
    return {
      summary: episode.endMs === null ? `${capitalize(noLossYetText)} since ${cause}.` : summary,
      isUneventful: true,
    };
  if (haveSameFigure(worst, lost)) return { summary };
  const total = describeSoFar(lost, episode);
  const lossNote = worst.measure === 'lost' ? `In all, ${total}.` : `${capitalize(total)}.`;
  const statesDuration =
    durationMeasures.includes(worst.measure) && findLikelyMs(worst.bounds) > 0 && !isOngoing(worst);
  return { summary, lossNote, ...(statesDuration && { statedMs: toStatedDuration(worst.bounds).valueMs }) };
}

/** Returns the longest pause if it needs attention, and the headline is about something else, which must not hide it. */
export function findNotedPause(ranked: readonly LiveClaim[]): LiveClaim | undefined {
  const pause = ranked.find(
    (claim) => isWait(claim) && !isOngoing(claim) && findLikelyMs(claim.bounds) >= longPauseMsMin,
  );
  return pause === ranked[0] ? undefined : pause;
}

/** One client's upper bound reads like the worst case. Returns a warning if it does not hold for the other clients. */
export function warnOfLongerWaits(stated: LiveClaim | undefined, claims: readonly LiveClaim[]): string | undefined {
  if (stated === undefined || !isWait(stated)) return undefined;
  const { sign, valueMs } = toStatedDuration(stated.bounds);
  const mayBeLonger = (each: LiveClaim): boolean =>
    each.measure === stated.measure && each.subject !== stated.subject && (each.bounds.most ?? Infinity) > valueMs;
  if (sign !== '≤' || !claims.some(mayBeLonger)) return undefined;
  return `Other ${stated.measure === 'writesWaitedMs' ? 'producers' : 'groups'} may have waited longer.`;
}

/** The note names no client, because the summary may be about another process with the same client id. */
export function writePauseNote(ranked: readonly LiveClaim[]): string | undefined {
  const pause = findNotedPause(ranked);
  if (pause?.measure === 'readsWaitedMs') return `${capitalize(describeClaim(pause))}.`;
  return pause && `A producer paused for ${formatStatedPause(pause.bounds)}.`;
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
  return [...claims.filter(({ measure }) => measure === 'exits'), ...others, ...totals].map(
    (claim) => `${capitalize(describeSoFar(claim, episode))}.`,
  );
}
