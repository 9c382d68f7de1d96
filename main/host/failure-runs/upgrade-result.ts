// Brings a stored result to today's form. Every result that is read from a disk passes through here.

import type { Claim, ClaimMeasure } from '../../contract/claims.ts';
import type { ClientResult, StoredResult } from '../../contract/episode-views.ts';
import type { Wait } from '../../contract/waits.ts';

/** Highwater 0.12.0 stored a wait beside a wider pause, and earlier versions only the pause. */
export type StoredRow = ClientResult & {
  readonly writesWaitedMs?: Wait | undefined;
  readonly readsWaitedMs?: Wait | undefined;
};

const waitMeasures: Partial<Record<ClaimMeasure, ClaimMeasure>> = {
  writesUnavailableMs: 'writesWaitedMs',
  readsUnavailableMs: 'readsWaitedMs',
};

const upgradeRow = ({ writesWaitedMs, readsWaitedMs, ...row }: StoredRow): ClientResult => ({
  ...row,
  pauseMs: writesWaitedMs ?? readsWaitedMs ?? row.pauseMs,
});

function upgradeClaims(claims: readonly Claim[]): readonly Claim[] {
  return claims.flatMap((claim) => {
    const measure = waitMeasures[claim.measure];
    if (measure === undefined) return claim;
    return claims.some((each) => each.measure === measure) ? [] : { ...claim, measure };
  });
}

export function upgradeResult({ clients, claims, byClientId, ...result }: StoredResult): StoredResult {
  return {
    ...result,
    clients: clients.map(upgradeRow),
    ...(claims && { claims: upgradeClaims(claims) }),
    ...(byClientId && {
      byClientId: { clients: byClientId.clients.map(upgradeRow), claims: upgradeClaims(byClientId.claims) },
    }),
  };
}
