// Finds the claims behind the row of a client.

import type { Claim, ClaimMeasure } from '../../contract/claims.ts';
import type { ClientResult } from '../../contract/episode-views.ts';
import { findLikelyMs } from '../../contract/waits.ts';

/** From this length on, a pause needs attention. KafkaJS can give up on a send soon afterwards. */
export const longPauseMsMin = 5000;
/** The periods of a client can leave out this much of its pause, which may have been idle time. */
const periodToleranceMs = 1000;

/**
 * Whether a pause is amber, which it is if more than `longPauseMsMin` of it came after the repair of its failure. Any
 * client can be expected to wait while a failure lasts. Without a known repair, the whole pause counts.
 */
export function isLongPause(row: Pick<ClientResult, 'pauseMs' | 'pauseStartMs' | 'repairMs' | 'periods'>): boolean {
  const { pauseMs, pauseStartMs = 0, repairMs = pauseStartMs, periods = [] } = row;
  const likelyMs = findLikelyMs(pauseMs);
  // An estimated pause can come from another gap than `pauseStartMs`. Periods that cover it show when it ended.
  const firstMs = Math.min(...periods.map(({ fromMs }) => fromMs));
  const lastMs = Math.max(...periods.map(({ toMs }) => toMs ?? Infinity));
  const endMs = lastMs - firstMs >= likelyMs - periodToleranceMs ? lastMs : Infinity;
  const lateMs = likelyMs - Math.max(0, repairMs - pauseStartMs);
  return Math.min(lateMs, endMs - (row.repairMs ?? -Infinity)) > longPauseMsMin;
}

export const isWait = ({ measure }: Pick<Claim, 'measure'>): boolean =>
  measure === 'writesWaitedMs' || measure === 'readsWaitedMs';

/**
 * Whether a request of a producer was waiting at a silent leader, for a time that no broker could measure. The time in
 * which it had no usable leader is then the only figure that shows how serious the failure was.
 */
export function isUnmeasuredStay({ subject, measure, bounds, cause }: Claim, claims: readonly Claim[]): boolean {
  if (measure !== 'leaderUnusableMs' || cause?.kind !== 'heldRequest' || subject.kind !== 'producer') return false;
  const wait = selectClientClaim({ role: subject.kind, name: subject.name }, claims, 'writesWaitedMs')?.bounds;
  return wait !== undefined && 2 * findLikelyMs(wait) < bounds.least && 2 * (wait.most ?? Infinity) > bounds.least;
}

export function selectClientClaim(
  { role, name }: Pick<ClientResult, 'role' | 'name'>,
  claims: readonly Claim[],
  measure: ClaimMeasure,
): Claim | undefined {
  return claims.find(
    ({ subject, measure: own }) =>
      own === measure &&
      (role === 'workload' ? subject.kind === 'demo' : subject.kind === role && subject.name === name),
  );
}

/** Whether a claim warns of failed sends. Without a sign of them, their count is merely unknown. */
export const warnsOfFailedSends = (claim: Claim | undefined): boolean => claim?.coverage === 'noResponse';

/** Whether a producer waited long enough for a send to expire, with or without a sign of that. */
export const mayHaveFailedSends = (claim: Claim): boolean =>
  warnsOfFailedSends(claim) || claim.coverage === 'unseenTimeout';

/** The effects of a drill on the user's clients have no claims, so their rows supply the wait. */
export function selectWait(
  client: ClientResult,
  claims: readonly Claim[] = [],
): Pick<Claim, 'measure' | 'bounds' | 'coverage'> {
  const measure = client.role === 'group' ? 'readsWaitedMs' : 'writesWaitedMs';
  const bounds = client.pauseMs;
  const coverage = bounds.most === null ? 'notObserved' : 'complete';
  return selectClientClaim(client, claims, measure) ?? { measure, bounds, coverage };
}
