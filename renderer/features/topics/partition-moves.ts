// Replicas on their way to other brokers: how many partitions, and how much of what is copied has arrived. Pure.

import type { PartitionView } from '../../../main/contract/views.ts';
import { formatPercent, plural } from '../../text/format.ts';

export type MoveProgress = {
  readonly partitions: number;
  /** 0 to 1; null: nothing is copied, or nobody says how much there is. */
  readonly share: number | null;
};

/** Of those of them that move. */
export function moveProgress(partitions: Iterable<PartitionView>): MoveProgress {
  let count = 0;
  let done = 0;
  let all = 0;
  for (const { leader, replicas, move } of partitions) {
    if (move === undefined) continue;
    count += 1;
    const sizeOn = (id: number): number => replicas.find((replica) => replica.brokerId === id)?.sizeBytes ?? 0;
    const whole = sizeOn(leader);
    for (const id of move.adding) {
      all += whole;
      done += Math.min(whole, sizeOn(id));
    }
  }
  return { partitions: count, share: all === 0 ? null : done / all };
}

/** “3 partitions moving, 62 %” */
export function moveText({ partitions, share }: MoveProgress): string {
  return `${plural(partitions, 'partition')} moving${share === null ? '' : `, ${formatPercent(share)}`}`;
}
