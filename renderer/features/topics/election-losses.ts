// How many records an unclean election may lose, in words. Pure.

import type { ElectionLoss } from '../../../main/contract/endpoints/topics.ts';
import { plural } from '../../text/format.ts';

/** Null: nobody can say. */
export function lossOf({ logEndOffset, lastEndOffset }: ElectionLoss): number | null {
  return logEndOffset === null || lastEndOffset === null ? null : Math.max(0, lastEndOffset - logEndOffset);
}

export function lossWords(loss: ElectionLoss): string {
  if (loss.brokerId === null) return '';
  const lost = lossOf(loss);
  return lost === null ? 'not known' : lost === 0 ? 'nothing' : plural(lost, 'record');
}

/** “Up to 26,000 records may be lost” */
export function totalLoss(losses: readonly ElectionLoss[]): string {
  const known = losses.reduce((sum, loss) => sum + (lossOf(loss) ?? 0), 0);
  const isWhole = losses.every((loss) => lossOf(loss) !== null);
  if (isWhole) return known === 0 ? 'No loss is expected' : `Up to ${plural(known, 'record')} may be lost`;
  return known === 0
    ? 'Nobody can say how many records may be lost'
    : `At least ${plural(known, 'record')} may be lost`;
}
