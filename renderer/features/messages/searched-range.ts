// Describes which part of a topic was searched, so that an empty result is not mistaken for a search of the whole
// topic.

import type { PartitionBounds, PartitionOffset } from '../../../main/contract/endpoints/messages.ts';
import { formatCount } from '../../text/format.ts';

export function describeSearchedRange(
  started: readonly PartitionOffset[],
  positions: readonly PartitionOffset[],
  bounds: readonly PartitionBounds[],
): string {
  const from = new Map(started.map(({ partition, offset }) => [partition, offset]));
  const to = new Map(positions.map(({ partition, offset }) => [partition, offset]));
  const [only] = bounds;
  if (only !== undefined && bounds.length === 1) {
    const begin = from.get(only.partition) ?? only.logStartOffset;
    const end = Math.max(begin, to.get(only.partition) ?? begin);
    return `offsets ${formatCount(begin)} to ${formatCount(end)} of ${formatCount(only.logStartOffset)} to ${formatCount(only.endOffset)}`;
  }
  let covered = 0;
  let before = 0;
  let after = 0;
  for (const { partition, logStartOffset, endOffset } of bounds) {
    const begin = from.get(partition) ?? logStartOffset;
    const end = Math.max(begin, to.get(partition) ?? begin);
    covered += end - begin;
    before += Math.max(0, begin - logStartOffset);
    after += Math.max(0, endOffset - end);
  }
  const missing = [
    ...(before > 0 ? [`${formatCount(before)} older`] : []),
    ...(after > 0 ? [`${formatCount(after)} newer`] : []),
  ];
  return `${formatCount(covered)} of ${formatCount(covered + before + after)} offsets${missing.length > 0 ? `, excluding ${missing.join(' and ')}` : ''}`;
}
