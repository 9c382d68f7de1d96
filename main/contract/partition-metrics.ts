// Packs a partition's frequently changing numbers into an array. With 10,000 partitions under load, sending full views
// would be too expensive. The engine and the page both use this file, so they agree on the order of the numbers. Pure.

import type { PackedPartitionMetrics, PartitionView } from './views.ts';

const ownFigures = 4;
const replicaFigures = 3;

export function packPartitionMetrics(view: PartitionView): PackedPartitionMetrics {
  return [
    view.logStartOffset,
    view.highWatermark,
    view.logEndOffset,
    view.messagesInPerSecond === null ? null : Math.round(view.messagesInPerSecond * 10) / 10,
    ...view.replicas.flatMap((replica) => [replica.logEndOffset, replica.highWatermark, replica.sizeBytes]),
  ];
}

/** Returns a copy of the view with updated numbers. The leader and ISR are unchanged. */
export function applyPartitionMetrics(view: PartitionView, figures: PackedPartitionMetrics): PartitionView {
  const at = (index: number): number | null => figures[index] ?? null;
  return {
    ...view,
    logStartOffset: at(0),
    highWatermark: at(1),
    logEndOffset: at(2),
    messagesInPerSecond: at(3),
    replicas: view.replicas.map((replica, index) => {
      const from = ownFigures + index * replicaFigures;
      return { ...replica, logEndOffset: at(from), highWatermark: at(from + 1), sizeBytes: at(from + 2) };
    }),
  };
}
