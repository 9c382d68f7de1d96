// The metadata log on disk: a partition log plus the snapshots that replace its deleted prefix. The QuorumStateMachine
// reads the log through the ReadonlyMetadataLog interface.
//
// The latest snapshot and the log must together cover every offset from 0 to the log end, without gaps. Metadata
// records are deltas, so replaying across a gap would silently produce a wrong cluster state. After a crash, `open`
// restores this invariant by truncating at a gap or restarting the log at the snapshot. `open` fails if no snapshot
// covers the records before the log start. `trim` preserves the invariant by deleting only segments that a snapshot
// covers.

import { assert } from '../../core/assert.ts';
import { metadataTopicId, metadataTopicName, toLeaderEpoch, toOffset, toPartitionId } from '../../core/ids.ts';
import { defaultLogConfig } from '../log/log-config.ts';
import { LogDirectoryError } from '../log/log-error.ts';
import type { SharedLogResources } from '../log/log-environment.ts';
import { PartitionLog } from '../log/partition-log.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import type { Clock, Disk } from '../../runtime/runtime.ts';
import type { OffsetAndEpoch, RaftConfig } from './contract.ts';
import { readControlBatch } from './control-batches.ts';
import type { ReadonlyMetadataLog } from './quorum-types.ts';
import { snapshotTimestampMs, SnapshotStore } from './snapshots.ts';
import type { VoterHistory } from './voter-history.ts';
import { voterSetFromRecord } from './voter-set.ts';

const recoveryReadBytes = 1024 * 1024;

export type MetadataLogOptions = {
  readonly environment: SharedLogResources;
  readonly directory: string;
  readonly config: RaftConfig;
};

export class MetadataLog implements ReadonlyMetadataLog {
  readonly snapshots: SnapshotStore;
  readonly #log: PartitionLog;
  readonly #config: RaftConfig;
  readonly #clock: Clock;

  private constructor(log: PartitionLog, snapshots: SnapshotStore, options: MetadataLogOptions) {
    this.#log = log;
    this.snapshots = snapshots;
    this.#config = options.config;
    this.#clock = options.environment.clock;
  }

  static open(options: MetadataLogOptions): MetadataLog {
    const { environment, directory, config } = options;
    removeTornTopicId(environment.pool.disk, directory);
    const log = PartitionLog.open({
      environment,
      directory,
      topic: metadataTopicName,
      partition: toPartitionId(0),
      topicId: metadataTopicId,
      config: {
        ...defaultLogConfig,
        segmentBytes: config.segmentBytes,
        segmentMs: config.segmentMs,
        maxMessageBytes: config.batchBytesMax,
        // Disable normal retention. Segments may be deleted only once a snapshot covers them (see `trim`).
        retentionBytes: -1,
        retentionMs: -1,
      },
      // As in Kafka, the whole log is recovered at every start, even after a clean shutdown.
      recoveryPoint: toOffset(0),
      logStartOffset: toOffset(0),
      hadCleanShutdown: false,
      isReadWhileFollowing: true,
    });
    const opened = new MetadataLog(log, new SnapshotStore(environment.pool.disk, directory), options);
    opened.#truncateAtGap(environment);
    opened.#restartAtSnapshotIfInconsistent();
    opened.#requireSnapshotBeforeStart(directory);
    opened.flush();
    // Start the high watermark at the latest snapshot's end offset. A snapshot contains only committed records, whether
    // it was taken locally or fetched from the leader.
    log.updateHighWatermark(opened.latestSnapshotId?.offset ?? 0);
    return opened;
  }

  get startOffset(): number {
    return this.#log.logStartOffset;
  }

  get endOffset(): number {
    return this.#log.logEndOffset;
  }

  get sizeBytes(): number {
    return this.#log.sizeBytes;
  }

  get lastEpoch(): number {
    const latest = this.snapshots.latest;
    if (latest !== null && latest.offset === this.endOffset) return latest.epoch;
    return this.#log.latestEpoch ?? 0;
  }

  get latestSnapshotId(): OffsetAndEpoch | null {
    return this.snapshots.latest;
  }

  get earliestSnapshotId(): OffsetAndEpoch | null {
    return this.snapshots.earliest;
  }

  endOffsetForEpoch(epoch: number): OffsetAndEpoch {
    const found = this.#log.endOffsetForEpoch(epoch);
    if (found === null) return { offset: this.endOffset, epoch: this.lastEpoch };
    const { epoch: foundEpoch, endOffset: offset } = found;
    const earliest = this.snapshots.earliest;
    // For an epoch older than the whole log, `found` just repeats the requested epoch, which may never have existed. If
    // the log starts where the earliest snapshot ends, return the snapshot's offset and epoch instead.
    if (earliest !== null && offset === earliest.offset && foundEpoch === epoch) return earliest;
    return { offset, epoch: foundEpoch };
  }

  /** Appends one batch without syncing it and returns its last offset. */
  appendAsLeader(batch: Buffer, epoch: number): number {
    const result = this.#log.appendAsLeader(batch, { leaderEpoch: toLeaderEpoch(epoch), origin: 'raft' });
    return result.lastOffset;
  }

  appendAsFollower(records: Buffer): void {
    this.#log.appendAsFollower(records);
  }

  /** Reads whole batches from `offset` on. The first batch is returned even if it exceeds `bytesMax`. */
  read(offset: number, bytesMax: number): Buffer {
    if (offset >= this.endOffset) return Buffer.alloc(0);
    const { records } = this.#log.read(offset, bytesMax, 'log-end', true);
    const [first] = records;
    return records.length === 1 && first !== undefined ? first : Buffer.concat(records);
  }

  truncateTo(offset: number): void {
    this.#log.truncateTo(offset);
  }

  updateHighWatermark(offset: number): void {
    this.#log.updateHighWatermark(offset);
  }

  flush(): void {
    this.#log.flush();
  }

  sync(): Promise<void> {
    return this.#log.sync();
  }

  close(): void {
    this.#log.close();
  }

  /** Validates a fully downloaded snapshot, then discards the log and restarts it at the snapshot's end offset. */
  installSnapshot(id: OffsetAndEpoch): void {
    this.snapshots.finishFetched(id);
    this.#startAt(id);
  }

  /**
   * Applies `metadata.max.retention.bytes` and `metadata.max.retention.ms`. Deletes old snapshots, and the segments
   * that the oldest remaining snapshot covers. The latest snapshot is always kept. Returns true if anything was
   * deleted.
   */
  trim(): boolean {
    let isChanged = false;
    for (;;) {
      const [oldest, next] = this.snapshots.ids;
      if (oldest === undefined || next === undefined || !this.#isPastRetention(oldest)) return isChanged;
      if (next.offset > this.startOffset) {
        this.#log.incrementLogStartOffset(next.offset);
        this.#log.deleteOldSegments(this.#clock.wallMs());
      }
      this.snapshots.removeBefore(next);
      isChanged = true;
    }
  }

  /** Rebuilds `history` from the kraft.version and voters records in the latest snapshot and the log after it. */
  loadVoters(history: VoterHistory, listenerName: string): void {
    history.clear();
    const latest = this.latestSnapshotId;
    if (latest !== null) {
      // Add the snapshot's voters at the snapshot's last offset, one below its exclusive end offset. For the bootstrap
      // checkpoint, whose end offset is 0, that gives -1.
      replayVoterRecords(this.snapshots.readAll(latest), history, listenerName, latest.offset - 1);
    }
    let offset = Math.max(this.startOffset, latest?.offset ?? 0);
    while (offset < this.endOffset) {
      const bytes = this.read(offset, recoveryReadBytes);
      offset = Math.max(offset + 1, replayVoterRecords(bytes, history, listenerName));
    }
  }

  #isPastRetention(oldest: OffsetAndEpoch): boolean {
    const { retentionBytes, retentionMs } = this.#config;
    if (retentionBytes >= 0) {
      let bytes = this.sizeBytes;
      for (const id of this.snapshots.ids) bytes += this.snapshots.sizeBytes(id);
      if (bytes > retentionBytes) return true;
    }
    if (retentionMs < 0) return false;
    return this.#clock.wallMs() - snapshotTimestampMs(this.snapshots.readAll(oldest)) > retentionMs;
  }

  /**
   * Discards the log and restarts it at the latest snapshot if the two are inconsistent.
   *
   * This can happen if a power loss undoes the deletion of the old log after a snapshot was installed. The old log may
   * end before the snapshot, or hold records that were never committed. The snapshot takes precedence, because it
   * contains only committed records.
   */
  #restartAtSnapshotIfInconsistent(): void {
    const latest = this.latestSnapshotId;
    if (latest !== null && this.#isInconsistentWith(latest)) this.#startAt(latest);
  }

  #isInconsistentWith({ offset, epoch }: OffsetAndEpoch): boolean {
    if (this.endOffset < offset) return true;
    const { latestEpoch } = this.#log;
    if (latestEpoch === null) return this.startOffset !== offset;
    if (latestEpoch < epoch) return true;
    if (this.startOffset >= offset) return false;
    const end = this.#log.endOffsetForEpoch(epoch);
    return end === null || end.epoch !== epoch || end.endOffset < offset;
  }

  /** A snapshot must cover every deleted segment. Otherwise the cluster state cannot be rebuilt. */
  #requireSnapshotBeforeStart(directory: string): void {
    const snapshotEnd = this.latestSnapshotId?.offset ?? 0;
    if (this.startOffset <= snapshotEnd) return;
    const snapshotText = snapshotEnd === 0 ? 'there is no snapshot' : `the newest snapshot ends at ${snapshotEnd}`;
    throw new LogDirectoryError(
      `${directory}: the metadata log begins at offset ${this.startOffset} and ${snapshotText}: files are missing. ` +
        `Restore them. If other controllers are running, you can instead delete the directory, and the node will fetch the log again.`,
    );
  }

  /**
   * Truncates the log at the first gap in its offsets. The metadata log is never compacted, so a gap means that a
   * segment is missing or belongs to another log. The records after the gap cannot be replayed without the missing
   * ones. A follower fetches them again from the leader.
   */
  #truncateAtGap({ journal }: SharedLogResources): void {
    const { sizeBytes, endOffset } = this;
    let offset = this.startOffset;
    while (offset < this.endOffset) {
      const before = offset;
      for (const batch of iterateBatches(this.read(offset, recoveryReadBytes))) {
        if (batch.baseOffset > offset || batch.lastOffset < offset) break;
        offset = batch.nextOffset;
      }
      if (offset > before) continue;
      this.#log.truncateTo(offset);
      journal?.record({
        kind: 'log.recovered',
        topic: metadataTopicName,
        partition: 0,
        truncatedBytes: sizeBytes - this.sizeBytes,
        detail: `truncated at a gap at offset ${offset}; the log ended at ${endOffset}`,
      });
      return;
    }
  }

  #startAt(id: OffsetAndEpoch): void {
    this.#log.truncateFullyAndStartAt(id.offset);
    this.flush();
    this.#log.updateHighWatermark(id.offset);
    this.snapshots.removeBefore(id);
    assert(this.endOffset === id.offset, `the log must continue at ${id.offset}, not at ${this.endOffset}`);
  }
}

/**
 * Adds the kraft.version and voters records in `bytes` to `history`. If `offset` is given, it is used in place of the
 * records' own offsets. Returns the end offset of the last batch.
 */
export function replayVoterRecords(
  bytes: Buffer,
  history: VoterHistory,
  listenerName: string,
  offset?: number,
): number {
  let nextOffset = 0;
  for (const batch of iterateBatches(bytes)) {
    nextOffset = batch.nextOffset;
    if (!batch.isControl) continue;
    const { kraftVersion, voters } = readControlBatch(batch);
    if (kraftVersion !== null) history.addKraftVersion(offset ?? kraftVersion.offset, kraftVersion.value);
    if (voters === null) continue;
    history.addVoters(offset ?? voters.offset, voterSetFromRecord(voters.value, listenerName));
  }
  return nextOffset;
}

/**
 * Removes partition.metadata if it cannot be parsed, for example after a power loss. The file can be recreated, because
 * the metadata topic id is a constant. Throws if the file holds a valid but different topic id.
 */
function removeTornTopicId(disk: Disk, directory: string): void {
  const path = `${directory}/partition.metadata`;
  if (!disk.exists(path)) return;
  const text = Buffer.from(disk.readFile(path)).toString('utf8');
  const id = /^version: 0\s+topic_id: ([A-Za-z0-9_-]{22})\s*$/.exec(text)?.[1];
  if (id === metadataTopicId) return;
  if (id === undefined) return disk.remove(path);
  throw new LogDirectoryError(
    `${path} names topic id ${id} instead of ${metadataTopicId}: the file is damaged or belongs to another topic. ` +
      `Delete it, unless another topic's files were copied into this directory.`,
  );
}
