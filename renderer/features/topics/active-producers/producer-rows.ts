// Builds the rows of the Producers screen. The request monitor has details about the clients that write while the
// screen is open, and the history adds those that wrote earlier.

import type { ClientView, ProducerActivityView } from '../../../../main/contract/request-views.ts';
import { isHighwaterClientId } from '../../../../main/core/clients/own-clients.ts';
import type { ClusterWideState } from '../../../state/cluster-model.ts';
import { sumKnownRates } from '../../../state/rate-sum.ts';
import { idleMsMin, type ProducerWrites } from './producer-totals.ts';

export type ProducerRow = ProducerActivityView &
  Pick<ClientView, 'key' | 'clientId' | 'software'> & {
    /** Whether the row comes from the request monitor, so that `key` identifies the client there. */
    readonly isMonitored: boolean;
    readonly isIdle: boolean;
    /** The records that were rejected and have not been accepted since. Null if several programs share the client id. */
    readonly rejectedRecords: number | null;
    /** Set if some of the rejected records may have been accepted in a retry. */
    readonly isRejectedMaximum?: true;
  };

export function buildProducerRows(
  clients: readonly ClientView[],
  writes: readonly ProducerWrites[],
  { wallMs, monotonicMs }: Pick<ClusterWideState, 'wallMs' | 'monotonicMs'>,
): readonly ProducerRow[] {
  const history = Map.groupBy(writes, ({ clientId }) => clientId);
  const monitored = Map.groupBy(
    clients.flatMap((each) =>
      each.producer ? [{ ...each, ...each.producer, isMonitored: true, isIdle: each.connections.length === 0 }] : [],
    ),
    ({ clientId }) => clientId ?? '',
  );
  return [...new Set([...monitored.keys(), ...history.keys()])].flatMap((clientId): readonly ProducerRow[] => {
    const [seen = [], earlier = []] = [monitored.get(clientId), history.get(clientId)];
    const [only] = seen;
    // The history has only client ids, so it cannot be attributed to one of several programs with the same id.
    if (seen.length > 1) return seen.map((each) => ({ ...each, rejectedRecords: null }));
    const topics = [...new Set([...(only?.topics ?? []), ...earlier.map(({ topic }) => topic)])];
    const failedRequests = earlier.reduce((sum, each) => sum + each.failedRequests, 0);
    const rejectedRecords = earlier.reduce((sum, each) => sum + each.rejectedRecords, 0);
    const isUnconfirmed = earlier.some(({ unconfirmedRecords = 0 }) => unconfirmedRecords > 0);
    const rejections = { rejectedRecords, ...(isUnconfirmed && { isRejectedMaximum: true as const }) };
    const errors = earlier.flatMap((each) => each.lastError ?? []).sort((one, other) => other.atMs - one.atMs);
    const lastError = only?.lastError ?? errors[0]?.name ?? null;
    if (only)
      return [
        { ...only, topics, lastError, ...rejections, failedRequests: Math.max(failedRequests, only.failedRequests) },
      ];
    const lastSentMs = Math.max(...earlier.map((each) => each.lastSentMs));
    const { perSecond, isPartial } = sumKnownRates(earlier.map((each) => each.perSecond));
    // Highwater's helpers also write to internal topics, such as the registry's, which is no activity of the user.
    if (isHighwaterClientId(clientId) && topics.every((topic) => topic.startsWith('_'))) return [];
    return [
      {
        key: `history ${clientId}`,
        clientId,
        software: null,
        isMonitored: false,
        isIdle: monotonicMs - lastSentMs >= idleMsMin,
        acks: [...new Set(earlier.map(({ acks }) => acks))],
        topics,
        delivery: null,
        recordsPerSecond: perSecond,
        isRateLowerBound: isPartial && perSecond !== null,
        lastSentWallMs: wallMs - (monotonicMs - lastSentMs),
        failedRequests,
        ...rejections,
        lastError,
      },
    ];
  });
}
