// Selects the figures of the latest result that a client's card shows, on the stage and in Services.

import type { ClientResult } from '../../contract/episode-views.ts';
import type { ClusterView } from '../../contract/views.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { formatInterval, type Interval } from '../../core/interval.ts';
import { formatCount } from '../../core/text/format.ts';
import { formatPause } from '../claims/claim-words.ts';
import { selectClientClaim, selectWait, warnsOfFailedSends } from '../claims/stated-wait.ts';

export type RecentEffects = {
  /** A phrase such as "paused ≈ 2.2 s". Absent if the client did not wait, or still does. */
  readonly wait?: string | undefined;
  /** A phrase such as "52 lost". */
  readonly loss?: string | undefined;
  /** The records that got an error and are not in the log. Null for a group. */
  readonly rejected: Interval | null;
  /** Whether the result warns that the producer may have given up on sends. */
  readonly areFailedSendsUnknown: boolean;
};

/** A card shows a client's figures for this long after the last of its periods. */
export const shownMs = 60_000;

/** Returns null if the latest failure did not affect the client, or was long ago. The demo needs no name. */
export function findRecentEffects(
  { results, monotonicMs }: Pick<ClusterView, 'results' | 'monotonicMs'>,
  role: ClientResult['role'],
  name?: string,
): RecentEffects | null {
  const result = results?.at(-1);
  const client = result?.clients.find((each) => each.role === role && (name === undefined || each.name === name));
  if (result === undefined || client === undefined) return null;
  const { periods = [], pauseMs, lost, rejected } = client;
  const { episode, claims = [] } = result;
  const lastMs = Math.max(findLikelyMs(pauseMs), ...periods.map(({ fromMs, toMs }) => toMs ?? fromMs));
  if (monotonicMs > episode.startMs + lastMs + shownMs) return null;
  const { bounds, coverage } = selectWait(client, claims);
  const hasWaited = findLikelyMs(bounds) > 0 && coverage !== 'inProgress';
  return {
    wait: hasWaited ? `paused ${formatPause(bounds)}` : undefined,
    loss: lost !== null && lost.least > 0 ? `${formatInterval(lost, formatCount)} lost` : undefined,
    rejected,
    areFailedSendsUnknown: warnsOfFailedSends(selectClientClaim(client, claims, 'failed')),
  };
}
