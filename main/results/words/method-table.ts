// Builds the table of _How this was measured_, which has the bounds of each client's wait and the evidence for them.

import type { Claim } from '../../contract/claims.ts';
import type { ClientResult } from '../../contract/episode-views.ts';
import { pauseMsMin } from '../../core/clients/pauses.ts';
import { formatInterval, isUnknown, type Interval } from '../../core/interval.ts';
import { formatDuration } from '../../core/text/format.ts';
import { blindSpotTexts } from '../claims/claim-words.ts';
import { selectClientClaim } from '../claims/stated-wait.ts';
import { formatTarget } from '../episodes/gap-sentences.ts';
import type { MethodTable } from './result-card.ts';

const basisTexts = {
  timestamps: 'Timestamps of its records',
  rhythm: 'Its usual interval',
  requests: 'Failed or held requests',
} as const;

const measures = ['writesWaitedMs', 'readsWaitedMs', 'lost', 'failed'] as const;

export const nameClient = ({ role, name, service }: ClientResult): string =>
  role === 'workload' ? 'Demo' : (service ?? name) || 'No client id';

function formatBounds(bounds: Interval | undefined): string {
  if (bounds === undefined) return '';
  if (bounds.most === 0) return 'none';
  return isUnknown(bounds) ? 'unknown' : formatInterval(bounds, formatDuration);
}

function describeBasis(client: ClientResult): string {
  if (isUnknown(client.pauseMs) && client.waitBasis === undefined) return '';
  if (client.role === 'group') return 'Fetch responses';
  return client.waitBasis === undefined ? 'Gaps between acknowledgements' : basisTexts[client.waitBasis];
}

function describeGap(client: ClientResult): string {
  const { gap, silence } = client;
  if (silence !== undefined) return `not ended on ${formatTarget(silence)}`;
  // A row has only one gap, and a shorter one than the wait is that of another partition.
  if (gap === undefined || gap.durationMs + pauseMsMin < client.pauseMs.least) return '';
  return `${formatDuration(gap.durationMs)} on ${formatTarget(gap)}`;
}

/** Returns undefined if there is no client. A column is left out if all its cells are empty. */
export function buildMethodTable(
  clients: readonly ClientResult[],
  claims: readonly Claim[] = [],
): MethodTable | undefined {
  if (clients.length === 0) return undefined;
  const listBlindSpots = (client: ClientResult): string[] =>
    measures.flatMap((measure) => {
      const coverage = selectClientClaim(client, claims, measure)?.coverage ?? 'complete';
      return coverage === 'complete' ? [] : blindSpotTexts[coverage];
    });
  const columns = Object.entries<(client: ClientResult) => string>({
    Service: (client) => `${nameClient(client)} (${client.role === 'group' ? 'reads' : 'writes'})`,
    Waited: (client) => formatBounds(client.pauseMs),
    Evidence: describeBasis,
    'No acknowledgement': describeGap,
    'No usable leader': (client) => formatBounds(selectClientClaim(client, claims, 'leaderUnusableMs')?.bounds),
    'Blind spots': (client) => [...new Set(listBlindSpots(client))].join(' '),
  }).filter(([, describe]) => clients.some((client) => describe(client) !== ''));
  // The writes and the reads of one service are adjacent.
  const names = clients.map(nameClient);
  const sorted = clients.toSorted((one, other) => names.indexOf(nameClient(one)) - names.indexOf(nameClient(other)));
  return {
    columns: columns.map(([label]) => label),
    rows: sorted.map((client) => columns.map(([, describe]) => describe(client))),
  };
}
