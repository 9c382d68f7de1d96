// Table cells for a group's time behind and time until deletion.

import type { PartitionLagTimes } from '../../../main/contract/lag-views.ts';
import { formatDuration } from '../../../main/rehearsal/timeline/format.ts';
import { cell } from './view-gaps.ts';

export const durationCell = (ms: number | null = null): string => cell(ms === null ? null : formatDuration(ms));

export function expiryCell({ expiresInMs = null, hasSizeLimit = false }: Partial<PartitionLagTimes>): string {
  if (expiresInMs === 'never') return hasSizeLimit ? 'by size only' : 'never';
  if (expiresInMs === 0) return 'any time now';
  return `${hasSizeLimit ? '≤ ' : ''}${durationCell(expiresInMs)}`;
}
