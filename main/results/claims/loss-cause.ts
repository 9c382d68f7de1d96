// Names the kind of event by which acknowledged records left the logs.

import type { ClaimCause } from '../../contract/claims.ts';
import type { Episode } from '../../contract/episode-views.ts';

export const hasLostStorage = ({ failures }: Episode): boolean =>
  failures.some(({ kind }) => kind === 'powerLost' || kind === 'wiped');

/** Returns null if the episodes allow several explanations, or none. */
export function findLossCause(episodes: readonly Episode[], waitsForReplicas: boolean): ClaimCause | null {
  const isStorageLost = episodes.some(hasLostStorage);
  const isUnclean = episodes.some(({ uncleanElections }) => (uncleanElections ?? 0) > 0);
  if (!waitsForReplicas) return isStorageLost || isUnclean ? null : { kind: 'unreplicated' };
  if (isStorageLost) return { kind: 'lostStorage' };
  return isUnclean ? { kind: 'uncleanElection' } : null;
}
