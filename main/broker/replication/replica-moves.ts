// Moves replicas between the log directories of this broker (KIP-113). A move has three states, and can be cancelled in
// any of them:
// - `copying`: the current log is copied in chunks to the future log in the target directory.
// - `assigning`: the copy has caught up, and the new directory is being reported to the controller (KIP-858).
// - `accepted`: the controller has stored the new directory. The remaining records are copied, and the future log
// replaces the current log.
//
// The last chunk and the swap happen in one synchronous step, so no append can be lost between them. The controller is
// informed before the swap, because recovery uses the metadata to finish a swap that a crash interrupted.

import { toLeaderEpoch, toOffset, type PartitionId, type TopicId } from '../../core/ids.ts';
import { assertDefined } from '../../core/assert.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import type { LogDirectories } from '../log/log-directories.ts';
import { LogError, UnexpectedAppendOffsetError } from '../log/log-error.ts';
import type { PartitionLog } from '../log/partition-log.ts';
import { DiskError, type Clock, type Timer } from '../../runtime/runtime.ts';
import type { ReplicationThrottle } from './contract.ts';
import type { Partition } from './partition.ts';

/**
 * Reports a replica's log directory to the controller, with retries. `onAccepted` is called once the controller has
 * stored the directory. It is not called if, before the report is sent, a newer report replaces it or the replica
 * leaves this broker.
 */
export type DirectoryAssignmentReporter = {
  assign(topicId: TopicId, partition: PartitionId, directoryId: string, onAccepted: () => void): void;
};

/** The maximum number of bytes that one move copies per event-loop iteration, unless a single batch is larger. */
const chunkBytesMax = 1024 * 1024;
/** The delay before a move tries again to copy a batch that could not be read or appended. */
const copyRetryMs = 5000;

type Move = {
  readonly partition: Partition;
  readonly future: PartitionLog;
  state: 'copying' | 'assigning' | 'accepted';
  isAligned: boolean;
  /** The offset at which copying last failed, or null. Repeated failures at one offset are reported only once. */
  failedOffset: number | null;
  timer: Timer | null;
};

export type ReplicaLogMoverOptions = {
  readonly clock: Clock;
  readonly logs: LogDirectories;
  readonly assignments: DirectoryAssignmentReporter;
  /** The throttle that enforces `replica.alter.log.dirs.io.max.bytes.per.second`, or null for no limit. */
  readonly throttle: Pick<ReplicationThrottle, 'record' | 'waitMs'> | null;
  readonly onDiskError: (error: DiskError) => void;
  /** Called when a move stalls at a corrupted batch. */
  readonly onMoveStalled: (partition: Partition, error: Error) => void;
};

export class ReplicaLogMover {
  readonly #options: ReplicaLogMoverOptions;
  readonly #moves = new Map<Partition, Move>();

  constructor(options: ReplicaLogMoverOptions) {
    this.#options = options;
  }

  get count(): number {
    return this.#moves.size;
  }

  futureOf(partition: Partition): PartitionLog | null {
    return this.#moves.get(partition)?.future ?? null;
  }

  begin(partition: Partition, future: PartitionLog): void {
    const move: Move = { partition, future, state: 'copying', isAligned: false, failedOffset: null, timer: null };
    this.#moves.set(partition, move);
    this.#scheduleStep(move);
  }

  /** Stops a move. The caller decides whether to delete the future log. */
  cancel(partition: Partition): void {
    const move = this.#moves.get(partition);
    if (move === undefined) return;
    move.timer?.cancel();
    this.#moves.delete(partition);
    if (move.state === 'copying') return;
    // The controller may already have recorded the target directory of the cancelled move. Report the original
    // directory again to correct that.
    const directory = this.#options.logs.directoryOf(partition.log);
    const { topicId, partition: index } = partition;
    if (directory !== null && !partition.isClosed) {
      this.#options.assignments.assign(topicId, index, directory.meta.directoryId, () => undefined);
    }
  }

  /**
   * Called when a replica's log is truncated. If the replica is being moved, its future log is truncated to match
   * before the next chunk is copied.
   */
  onTruncated(partition: Partition): void {
    const move = this.#moves.get(partition);
    if (move !== undefined) move.isAligned = false;
  }

  close(): void {
    for (const { timer } of this.#moves.values()) timer?.cancel();
    this.#moves.clear();
  }

  #scheduleStep(move: Move, delayMs = 0): void {
    const { clock } = this.#options;
    move.timer?.cancel();
    const run = (): void => {
      move.timer = null;
      this.#run(move);
    };
    move.timer = delayMs === 0 ? clock.soon(run) : clock.at(clock.monotonicMs() + delayMs, run);
  }

  #run(move: Move): void {
    if (this.#moves.get(move.partition) !== move) return;
    const waitMs = this.#options.throttle?.waitMs() ?? 0;
    if (waitMs > 0) return this.#scheduleStep(move, waitMs);
    try {
      this.#step(move);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      this.#options.onDiskError(error);
    }
  }

  #step(move: Move): void {
    const { partition, future } = move;
    const { log } = partition;
    // Retention or DeleteRecords may have removed the next records to copy. The future log then restarts at the current
    // log's start offset.
    if (!move.isAligned || future.logEndOffset < log.logStartOffset) truncateFutureLog(future, log);
    move.isAligned = true;
    try {
      this.#copy(future, log);
    } catch (error) {
      if (!isCorruptionError(error)) throw error;
      // The copy hit a corrupted batch. The current log keeps serving requests, and the move is retried. It can
      // continue once retention or DeleteRecords removes that batch.
      if (move.failedOffset !== future.logEndOffset) this.#options.onMoveStalled(partition, error);
      move.failedOffset = future.logEndOffset;
      return this.#scheduleStep(move, copyRetryMs);
    }
    if (future.logEndOffset < log.logEndOffset) return this.#scheduleStep(move);
    if (move.state === 'accepted') return this.#finish(move);
    if (move.state === 'assigning') return;
    move.state = 'assigning';
    const directory = assertDefined(this.#options.logs.directoryOf(future), `directory of future log ${future.name}`);
    this.#options.assignments.assign(partition.topicId, partition.partition, directory.meta.directoryId, () => {
      if (move.state !== 'assigning') return;
      move.state = 'accepted';
      this.#scheduleStep(move);
    });
  }

  #copy(future: PartitionLog, log: PartitionLog): void {
    if (future.logEndOffset < log.logEndOffset) {
      const { records } = log.read(future.logEndOffset, chunkBytesMax, 'log-end', true);
      for (const each of records) {
        future.appendAsFollower(each);
        this.#options.throttle?.record(each.length);
      }
    }
    future.updateHighWatermark(log.highWatermark);
    if (log.logStartOffset > future.logStartOffset && log.logStartOffset <= future.highWatermark) {
      future.incrementLogStartOffset(log.logStartOffset);
    }
  }

  #finish({ partition, future }: Move): void {
    this.#moves.delete(partition);
    const { epochEntries } = partition.log;
    const log = this.#options.logs.replaceByFuture(partition.log, future);
    // Copy the leader epochs that have no records yet, because copying batches does not transfer them. Without them, a
    // leader would reject any fetch that reports one of these epochs as its last fetched epoch.
    for (const { epoch, startOffset } of epochEntries) {
      if (epoch > (log.latestEpoch ?? -1)) log.assignEpoch(toLeaderEpoch(epoch), toOffset(startOffset));
    }
    partition.replaceLog(log);
  }
}

function isCorruptionError(error: unknown): error is Error {
  return error instanceof LogError || error instanceof RecordsError || error instanceof UnexpectedAppendOffsetError;
}

/** Truncates the future log where it diverges from the current log, by comparing leader epochs as a follower does. */
function truncateFutureLog(future: PartitionLog, log: PartitionLog): void {
  for (;;) {
    const epoch = future.latestEpoch;
    const known = epoch === null ? null : log.endOffsetForEpoch(epoch);
    const isCopy = known !== null && future.logEndOffset > log.logStartOffset;
    if (epoch === null || !isCopy || future.logStartOffset > log.logEndOffset) {
      if (future.logEndOffset !== log.logStartOffset) future.truncateFullyAndStartAt(log.logStartOffset);
      return;
    }
    const futureEnd = future.endOffsetForEpoch(known.epoch);
    const end = Math.min(known.endOffset, futureEnd?.endOffset ?? future.logStartOffset);
    if (!future.truncateTo(end) && future.latestEpoch === epoch) return;
  }
}
