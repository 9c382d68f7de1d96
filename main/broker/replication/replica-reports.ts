// Tracks the replicas that changed or were removed since the last telemetry report.

import type { ReplicaReport } from '../contract.ts';
import type { Partition } from './partition.ts';

export type ReplicaChangeReport = { readonly changed: readonly ReplicaReport[]; readonly removed: readonly string[] };

export class ReplicaChangeTracker {
  /** The partitions that changed since the last report. */
  private readonly changed = new Set<Partition>();
  private readonly lastReports = new WeakMap<Partition, ReplicaReport>();
  private onFirstChange: (() => void) | null = null;
  private readonly removedNames = new Set<string>();

  /** Calls `listener` when the set of changed replicas becomes non-empty. */
  watch(listener: () => void): void {
    this.onFirstChange = listener;
  }

  add(partition: Partition): void {
    const isFirst = this.changed.size === 0;
    this.changed.add(partition);
    if (isFirst) this.onFirstChange?.();
  }

  /** Adds the partition if its log's start offset or size differs from the last report. */
  addIfLogChanged(partition: Partition): void {
    const last = this.lastReports.get(partition);
    const { log } = partition;
    if (last?.logStartOffset !== log.logStartOffset || last.sizeBytes !== log.sizeBytes) this.add(partition);
  }

  delete(partition: Partition): void {
    this.changed.delete(partition);
  }

  markRemoved(name: string): void {
    this.removedNames.add(name);
  }

  take(max: number): ReplicaChangeReport {
    const changed: ReplicaReport[] = [];
    for (const partition of this.changed) {
      if (changed.length >= max) break;
      this.changed.delete(partition);
      if (partition.isClosed) continue;
      this.removedNames.delete(partition.name);
      const report = reportOf(partition);
      this.lastReports.set(partition, report);
      changed.push(report);
    }
    const removed = [...this.removedNames];
    this.removedNames.clear();
    return { changed, removed };
  }
}

function reportOf(replica: Partition): ReplicaReport {
  const { topic, topicId, partition, role, leaderEpoch, log } = replica;
  return {
    topic,
    topicId,
    partition,
    role: role.kind === 'unassigned' ? 'offline' : role.kind,
    leaderEpoch,
    logStartOffset: log.logStartOffset,
    logEndOffset: log.logEndOffset,
    highWatermark: log.highWatermark,
    sizeBytes: log.sizeBytes,
    inSyncReplicas: role.kind === 'leader' ? role.inSync.inSync : null,
    ...(role.kind === 'leader' ? { inSyncMin: replica.effectiveMinIsr(role) } : {}),
  };
}
