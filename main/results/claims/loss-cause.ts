// Names the kind of event by which acknowledged records left the logs.

import type { Claim, ClaimCause } from '../../contract/claims.ts';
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

/** Returns a sentence with the cause of a producer's loss, or null if that is unknown. */
export function explainLoss({ cause, coverage }: Pick<Claim, 'cause' | 'coverage'>): string | null {
  if (coverage === 'acksZero') return 'With acks=0, the producer never learns of a failed write.';
  if (cause?.kind === 'unreplicated') return 'With acks=1, no follower had those records.';
  if (cause?.kind === 'lostStorage') return 'Their last copy was on the storage that was lost.';
  return cause?.kind === 'uncleanElection' ? 'A replica that lacked them became the leader.' : null;
}
