// Decides whether a change of a producer's settings would have prevented its loss.

import type { StoredResult } from '../../contract/episode-views.ts';
import { tourClientId } from '../../contract/tour.ts';
import { explainLoss } from './loss-cause.ts';

/**
 * Returns the cause of the greatest loss that acks=all would have prevented, and the query that opens its fix in
 * Producers. No setting of a producer helps if the last copy of its records was lost, or after an unclean election.
 */
export function findLossFix({
  clients,
  claims = [],
}: Pick<StoredResult, 'clients' | 'claims'>): { cause: string; query: Record<string, string> } | null {
  for (const loser of clients.filter(({ role, lost }) => role === 'producer' && (lost?.least ?? 0) > 0)) {
    const claim = claims.find(
      ({ subject, measure }) => measure === 'lost' && subject.kind === 'producer' && subject.name === loser.name,
    );
    // The tour applies its own fix, and its producer is not listed among the user's.
    if (claim?.cause?.kind !== 'unreplicated' || loser.name === tourClientId) continue;
    const [worst] = loser.lostByTopic?.toSorted((one, other) => other.lost.least - one.lost.least) ?? [];
    // The headline is about the first client, so another client's cause must not follow it.
    const cause = loser === clients[0] ? explainLoss(claim) : null;
    return { cause: cause ?? '', query: { producer: loser.name, topic: worst?.topic ?? '' } };
  }
  return null;
}
