// Completes a result that was still in progress when its cluster was stopped.

import type { Claim } from '../../contract/claims.ts';
import type { ClientResult, Episode, StoredResult } from '../../contract/episode-views.ts';
import type { ClusterView } from '../../contract/views.ts';
import { atLeast, type Interval } from '../../core/interval.ts';
import { isLiveClaim, type LiveClaim } from '../claims/claim-words.ts';
import { describeClaims } from './episode-result.ts';

const interruptedCaveat = 'The cluster was stopped before this result was complete.';

/** The Overview mentions an interrupted result for this long after its failure. */
const mentionedMs = 15 * 60_000;

/** Returns a note about a failure whose result the user has not seen, because the previous launch ended during it. */
export function describeInterruptedResult({
  earlierResults,
  wallMs,
}: Pick<ClusterView, 'earlierResults' | 'wallMs'>): string {
  const result = earlierResults?.at(-1);
  if (!result?.caveat.startsWith(interruptedCaveat) || wallMs - result.startWallMs > mentionedMs) return '';
  return `The previous launch ended during a failure. ${result.summary}`;
}

/** Unless the result already had its counts, the last writes were not compared with the logs, so those become lower bounds. */
function interruptClaim(claim: LiveClaim, hasCounts: boolean): LiveClaim {
  const { measure, bounds, coverage }: Claim = claim;
  if (coverage === 'inProgress') return { ...claim, coverage: 'interrupted' };
  const isCounted =
    coverage === 'complete' && (measure === 'lost' || measure === 'duplicated' || measure === 'fetchedAgain');
  return isCounted && !(hasCounts && measure !== 'fetchedAgain')
    ? { ...claim, bounds: atLeast(bounds.least), coverage: 'notObserved' }
    : claim;
}

function interruptRow(row: ClientResult, hasCounts: boolean): ClientResult {
  if (hasCounts && row.role !== 'group') return row;
  const widen = (counted: Interval | null): Interval | null => counted && atLeast(counted.least);
  return {
    ...row,
    lost: widen(row.lost),
    duplicated: widen(row.duplicated),
    ...(row.fetchedAgain && { fetchedAgain: atLeast(row.fetchedAgain.least) }),
    lostByTopic: row.lostByTopic?.map(({ topic, lost }) => ({ topic, lost: atLeast(lost.least) })),
  };
}

export function interrupt(result: StoredResult, episode: Episode): StoredResult {
  const { startWallMs, sentences, caveat, hasLoss, mayHaveLoss, byClientId } = result;
  const hasCounts = result.isCounted === true;
  const clients = result.clients.map((row) => interruptRow(row, hasCounts));
  const earlierClaims = result.claims?.filter(isLiveClaim) ?? [];
  const outdated = describeClaims(episode, earlierClaims, result.clients).sentences;
  const claims = earlierClaims.map((claim) => interruptClaim(claim, hasCounts));
  // The stop ends the episode, so no count is stated as one that can still grow.
  const words = describeClaims({ ...episode, endMs: episode.endMs ?? episode.startMs }, claims, clients);
  return {
    ...words,
    sentences: [...sentences.filter((each) => !outdated.includes(each)), ...words.sentences],
    caveat: `${interruptedCaveat} ${caveat}`.trim(),
    hasLoss,
    mayHaveLoss,
    startWallMs,
    claims,
    clients,
    ...(byClientId && {
      byClientId: {
        clients: byClientId.clients.map((row) => interruptRow(row, hasCounts)),
        claims: byClientId.claims.filter(isLiveClaim).map((claim) => interruptClaim(claim, hasCounts)),
      },
    }),
    isFinal: true,
  };
}
