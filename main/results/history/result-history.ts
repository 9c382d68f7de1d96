// Turns the rows of a failure's result into histories.

import type { Claim } from '../../contract/claims.ts';
import type { ClientHistory, HistoryPeriod } from '../../contract/client-history.ts';
import type { ClientResult, Episode, StoredResult } from '../../contract/episode-views.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { aftermathMs, resumeMsMax } from '../../core/clients/pauses.ts';
import { formatInterval, isUnknown, mayBePositive } from '../../core/interval.ts';
import { formatCount } from '../../core/text/format.ts';
import { selectClientClaim, warnsOfFailedSends } from '../claims/stated-wait.ts';
import { isWait, shiftHistories } from './client-history.ts';
import { shownMs } from '../words/recent-effects.ts';

/** Returns the histories on the monotonic clock of the episode. */
export function listResultHistories(
  { clients, claims = [], isFinal }: Pick<StoredResult, 'clients' | 'claims' | 'isFinal'>,
  { startMs, endMs }: Pick<Episode, 'startMs' | 'endMs'>,
): ClientHistory[] {
  const histories = shiftHistories(
    clients.map((client) => toHistory(client, claims)),
    startMs,
  );
  if (!isFinal || endMs === null) return histories;
  // A final result never changes, so a wait that it left open is known only until the result became final.
  const followedMs = claims.some(({ coverage }) => coverage === 'notRecovered') ? resumeMsMax : aftermathMs;
  const close = (period: HistoryPeriod): HistoryPeriod =>
    isWait(period) && period.toMs === null ? { ...period, toMs: Math.max(period.fromMs, endMs + followedMs) } : period;
  return histories.map((history) => ({ ...history, periods: history.periods.map(close) }));
}

function toHistory(client: ClientResult, claims: readonly Claim[]): ClientHistory {
  const { role, name, periods = [], pauseMs: waitedMs } = client;
  const hasWaited = findLikelyMs(waitedMs) > 0;
  const parts = periods.map(({ kind, mayBeIdle, ...period }): HistoryPeriod => {
    if (kind === 'losing') return { ...period, state: 'losing' };
    const state = hasWaited && !mayBeIdle ? 'paused' : 'obstructed';
    // A consumer can keep processing the records that it has fetched, so its bar states what the brokers saw.
    const isUnexplainedRead = role === 'group' && state === 'paused' && kind === 'notBack';
    return { ...period, state, cause: isUnexplainedRead ? 'noRecords' : kind };
  });
  return { role, name, waitedMs, periods: [...parts, ...listLosses(client), ...listFailedSends(client, claims)] };
}

/** A card warns for a while after the wait in which the producer may have given up on records. */
function listFailedSends(client: ClientResult, claims: readonly Claim[]): HistoryPeriod[] {
  if (!warnsOfFailedSends(selectClientClaim(client, claims, 'failed'))) return [];
  const fromMs = Math.max(0, ...(client.periods ?? []).map((each) => each.toMs ?? each.fromMs));
  return [{ state: 'affected', fromMs, toMs: fromMs + shownMs, words: { text: 'sends may have failed' } }];
}

/** The count applies from the last acknowledgement of a lost record, or from the failure if that came later. */
function listLosses({ lost, periods = [] }: ClientResult): HistoryPeriod[] {
  if (lost === null || !mayBePositive(lost)) return [];
  const fromMs = Math.max(0, ...periods.flatMap(({ kind, toMs }) => (kind === 'losing' ? (toMs ?? []) : [])));
  const words = {
    text: isUnknown(lost) ? 'Losses unknown' : `${formatInterval(lost, formatCount)} lost`,
    tip: 'Records that were acknowledged, and are not in the log',
  };
  const state = lost.least > 0 ? ({ state: 'lost', lostCount: lost.least } as const) : ({ state: 'affected' } as const);
  return [{ fromMs, toMs: null, words, ...state }];
}
