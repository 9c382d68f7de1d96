// The results of failures as the data directory stores them, and as `highwater status --json` prints them.

import { isExact, type Interval } from '../core/interval.ts';
import type { ClientResult, PublicClientResult, PublicResult, StoredResult } from './episode-views.ts';
import type { ClusterView } from './views.ts';
import { toPublicPause } from './waits.ts';

/** The number of final results that a cluster keeps. */
export const resultsMax = 10;

/** Returns the results of earlier launches and of this one, oldest first. */
export function listResults({
  earlierResults = [],
  results = [],
}: Pick<ClusterView, 'earlierResults' | 'results'>): readonly StoredResult[] {
  const all = [...earlierResults, ...results.map(({ episode: _episode, totals: _totals, ...result }) => result)];
  return all.slice(Math.max(0, all.filter(({ isFinal }) => isFinal).length - resultsMax));
}

export const toPublicResult = ({ byClientId, ...result }: StoredResult): PublicResult => ({
  ...result,
  ...byClientId,
  clients: (byClientId ?? result).clients.map(toPublicRow),
  services: result.clients.map(({ service, ...row }) =>
    service === undefined ? toPublicRow(row) : { ...toPublicRow(row), name: service, groupId: row.name },
  ),
});

export function toPublicRow({
  pauseMs,
  rejected,
  lost,
  duplicated,
  lostByTopic: _lostByTopic,
  ...row
}: ClientResult): PublicClientResult {
  const isMaximum = (count: Interval | null): boolean => count !== null && count.most !== null && !isExact(count);
  return {
    ...row,
    ...toPublicPause(pauseMs),
    ...(row.role === 'group' ? { readsWaitedMs: pauseMs } : { writesWaitedMs: pauseMs }),
    rejected: rejected?.most ?? null,
    isRejectedMaximum: isMaximum(rejected),
    lost: lost?.most ?? null,
    isLostMaximum: isMaximum(lost),
    duplicated: duplicated?.most ?? null,
    isDuplicatedMaximum: isMaximum(duplicated),
    intervals: { pauseMs, rejected, lost, duplicated },
  };
}
