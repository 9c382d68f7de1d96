// Computes the progress of replica reassignments: the number of partitions and the fraction of bytes copied.

import { findMoveObstacle } from '../../../main/contract/partition-health.ts';
import type { PartitionView } from '../../../main/contract/views.ts';
import { partitionName } from '../../../main/core/ids.ts';
import { formatPercent } from '../../text/format.ts';
import { describeSplitCount } from '../../state/hidden-topics.ts';

export type ReassignmentProgress = {
  readonly partitions: number;
  /** Fraction copied, from 0 to 1. Null if there is nothing to copy or the leaders' log sizes are unknown. */
  readonly share: number | null;
  /** A sentence about the first reassignment that cannot finish. Absent if all of them can. */
  readonly obstacle?: string;
};

/** Returns the combined progress of the partitions that are being reassigned. */
export function computeReassignmentProgress(partitions: Iterable<PartitionView>): ReassignmentProgress {
  let count = 0;
  let done = 0;
  let all = 0;
  let obstacle: string | undefined;
  for (const each of partitions) {
    const { topic, partition, leader, replicas, move } = each;
    if (move === undefined) continue;
    const reason = findMoveObstacle(each);
    if (reason !== null) obstacle ??= `The move of ${partitionName(topic, partition)} cannot finish while ${reason}.`;
    count += 1;
    const sizeOn = (id: number): number => replicas.find((replica) => replica.brokerId === id)?.sizeBytes ?? 0;
    const leaderBytes = sizeOn(leader);
    for (const id of move.adding) {
      all += leaderBytes;
      done += Math.min(leaderBytes, sizeOn(id));
    }
  }
  return { partitions: count, share: all === 0 ? null : done / all, ...(obstacle && { obstacle }) };
}

/** Formats the progress, for example “3 partitions moving, 62 %”. */
export function describeReassignmentProgress({ partitions, share }: ReassignmentProgress, hidden = 0): string {
  const subject = describeSplitCount({ shown: partitions - hidden, hidden }, 'partition');
  return `${subject} moving${share === null ? '' : `, ${formatPercent(share)}`}`;
}
