// Computes and formats how many records an unclean election may lose.

import type { UncleanElectionPrediction } from '../../../main/contract/endpoints/topics.ts';
import { plural } from '../../text/format.ts';

/** Returns the number of records that may be lost, or null if either offset is unknown. */
export function countRecordsAtRisk({ logEndOffset, lastEndOffset }: UncleanElectionPrediction): number | null {
  return logEndOffset === null || lastEndOffset === null ? null : Math.max(0, lastEndOffset - logEndOffset);
}

export function formatRecordsAtRisk(loss: UncleanElectionPrediction): string {
  if (loss.brokerId === null) return '';
  const lost = countRecordsAtRisk(loss);
  return lost === null ? 'unknown' : lost === 0 ? 'nothing' : plural(lost, 'record');
}

/** Summarizes the losses, for example “About 26,000 records may be lost”. */
export function describeTotalRecordsAtRisk(losses: readonly UncleanElectionPrediction[]): string {
  const known = losses.reduce((sum, loss) => sum + (countRecordsAtRisk(loss) ?? 0), 0);
  const isWhole = losses.every((loss) => countRecordsAtRisk(loss) !== null);
  if (isWhole) return known === 0 ? 'No loss is expected' : `About ${plural(known, 'record')} may be lost`;
  return known === 0 ? 'An unknown number of records may be lost' : `At least ${plural(known, 'record')} may be lost`;
}
