// Packs a partition's frequently changing numbers into an array. With 10,000 partitions under load, sending full views
// would be too expensive. The engine and the page both use this file, so they agree on the order of the numbers. Pure.

import type { PackedPartitionMetrics, PartitionView } from './views.ts';

const partitionMetricCount = 4;
const replicaMetricCount = 3;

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
export function applyPartitionMetrics(view: PartitionView, metrics: PackedPartitionMetrics): PartitionView {
  const at = (index: number): number | null => metrics[index] ?? null;
  // Cap the follower offsets for the sake of drill runs saved by earlier Highwater versions. In live data, the engine
  // has already capped them.
  return capInSyncFollowerOffsets({
    ...view,
    logStartOffset: at(0),
    highWatermark: at(1),
    logEndOffset: at(2),
    messagesInPerSecond: at(3),
    replicas: view.replicas.map((replica, index) => {
      const from = partitionMetricCount + index * replicaMetricCount;
      return { ...replica, logEndOffset: at(from), highWatermark: at(from + 1), sizeBytes: at(from + 2) };
    }),
  });
}

/**
 * Limits the offsets of the in-sync followers to those of the leader. Brokers report at different moments, so a
 * follower's report can be newer than its leader's, but a follower only has what it fetched from the leader. Replicas
 * outside the ISR keep their offsets, because a diverged log can really be longer.
 */
export function capInSyncFollowerOffsets(view: PartitionView): PartitionView {
  const cap = (offset: number | null, limit: number | null) =>
    offset === null ? null : Math.min(offset, limit ?? offset);
  const replicas = view.replicas.map((replica) => {
    if (replica.state !== 'in-sync') return replica;
    const logEndOffset = cap(replica.logEndOffset, view.logEndOffset);
    const highWatermark = cap(replica.highWatermark, view.highWatermark);
    const isSame = logEndOffset === replica.logEndOffset && highWatermark === replica.highWatermark;
    return isSame ? replica : { ...replica, logEndOffset, highWatermark };
  });
  return { ...view, replicas };
}
