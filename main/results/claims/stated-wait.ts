// Chooses the one duration that a result states for a client, so that its headline, table, cards and events agree.

import type { Claim, ClaimMeasure } from '../../contract/claims.ts';
import type { ClientResult } from '../../contract/episode-views.ts';
import { isUnknown, type Interval } from '../../core/interval.ts';
import { announcedPauseMsMin } from '../../core/clients/pauses.ts';
import { toStatedDuration } from './claim-words.ts';

/** From this length on, a pause needs attention. KafkaJS can give up on a send soon afterwards. */
export const longPauseMsMin = 5000;
const muchLongerFactor = 1.5;

const replacedMeasures: Partial<Record<ClaimMeasure, ClaimMeasure>> = {
  writesUnavailableMs: 'writesWaitedMs',
  readsUnavailableMs: 'readsWaitedMs',
};

/** Removes the pauses for which there is a wait. They remain for the JSON, and in the results of earlier versions. */
export function dropReplacedPauses<Each extends Claim>(claims: readonly Each[]): readonly Each[] {
  const keyOf = ({ subject }: Claim, measure: ClaimMeasure | undefined): string =>
    `${measure} ${subject.kind} ${'name' in subject ? subject.name : ''}`;
  const present = new Set(claims.map((each) => keyOf(each, each.measure)));
  return claims.filter((each) => !present.has(keyOf(each, replacedMeasures[each.measure])));
}

export const isWritePause = ({ measure }: Pick<Claim, 'measure'>): boolean =>
  measure === 'writesWaitedMs' || measure === 'writesUnavailableMs';

export const isReadPause = ({ measure }: Pick<Claim, 'measure'>): boolean =>
  measure === 'readsWaitedMs' || measure === 'readsUnavailableMs';

/** Whether the period without a usable leader describes a producer better than its pause does. */
export function outweighsPause({ bounds }: Pick<Claim, 'bounds'>, { bounds: pause }: Pick<Claim, 'bounds'>): boolean {
  if (isUnknown(pause)) return bounds.least > 0;
  // An upper bound of the period adds nothing to a pause that has one of its own.
  const periodMs = pause.most === null ? toStatedDuration(bounds).valueMs : bounds.least;
  // A producer whose records are known to have waited for less was idle for the rest of the period.
  if (pause.most !== null && pause.most + announcedPauseMsMin <= periodMs) return false;
  return periodMs >= muchLongerFactor * pause.least + announcedPauseMsMin;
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

/** The results of earlier versions have only the pause. */
export const selectWait = ({ writesWaitedMs, readsWaitedMs, pauseMs }: ClientResult): Interval =>
  writesWaitedMs ?? readsWaitedMs ?? pauseMs;

/** The results of earlier versions and the effects of drills have no claims, so their rows supply the pause. */
export function selectStatedWait(
  client: ClientResult,
  claims: readonly Claim[] = [],
): Pick<Claim, 'measure' | 'bounds' | 'coverage'> {
  const isGroup = client.role === 'group';
  const waited = isGroup ? client.readsWaitedMs : client.writesWaitedMs;
  const bounds = waited ?? client.pauseMs;
  const measures = isGroup
    ? (['readsWaitedMs', 'readsUnavailableMs'] as const)
    : (['writesWaitedMs', 'writesUnavailableMs'] as const);
  const measure = measures[waited === undefined ? 1 : 0];
  const coverage = bounds.most === null ? 'notObserved' : 'complete';
  const pause = selectClientClaim(client, claims, measure) ?? ({ measure, bounds, coverage } as const);
  const unusable = selectClientClaim(client, claims, 'leaderUnusableMs');
  return unusable !== undefined && outweighsPause(unusable, pause) ? unusable : pause;
}
