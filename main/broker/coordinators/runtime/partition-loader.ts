// Replays a whole coordinator partition into a state machine, in time slices that all loading partitions share, so
// that they do not block the broker. Records without a key or of an unknown type are skipped. Any other record that
// cannot be decoded fails the load, because skipping it could lose commits. The loader does not verify batch checksums.

import { toOffset, type Offset, type PartitionId } from '../../../core/ids.ts';
import type { CoordinatorRecordCodec, AnyCoordinatorRecord } from '../../../wire/protocol/coordinator-record-frame.ts';
import { readEndTransactionMarker } from '../../../wire/records/control-records.ts';
import { iterateBatches, type RecordBatch } from '../../../wire/records/record-batch.ts';
import { RecordCursor } from '../../../wire/records/record.ts';
import type { CoordinatorPartitionAccess } from '../../replication/contract.ts';
import type { Clock } from '../../../runtime/runtime.ts';
import { runInTimeSlices, stepsWhile } from '../../../runtime/time-slices.ts';
import type { StateMachine } from './state-machine.ts';

const recordsPerStep = 200;

export type PartitionLoaderOptions<R extends AnyCoordinatorRecord> = {
  readonly host: CoordinatorPartitionAccess;
  readonly clock: Clock;
  readonly topic: string;
  readonly partition: PartitionId;
  readonly family: CoordinatorRecordCodec<R>;
  readonly machine: StateMachine<R>;
  /** The number of bytes to read in one event-loop iteration. A batch larger than this is still read whole. */
  readonly loadBytes: number;
  /** Checked before each chunk is read. Return false to cancel the load. */
  readonly shouldContinue: () => boolean;
  readonly onLoaded: (result: {
    readonly endOffset: Offset;
    readonly recordCount: number;
    readonly newestWallMs: number;
  }) => void;
  readonly onFailed: (error: unknown) => void;
};

export class PartitionLoader<R extends AnyCoordinatorRecord> {
  readonly #options: PartitionLoaderOptions<R>;
  #position = toOffset(0);
  #recordCount = 0;
  #newestWallMs = -Infinity;

  constructor(options: PartitionLoaderOptions<R>) {
    this.#options = options;
  }

  /** Starts loading the partition in the background. Nothing is read before this method returns. */
  start(): void {
    const { host, topic, partition, clock } = this.#options;
    clock.soon(() =>
      this.#guarded(() => {
        const { logStartOffset } = host.read(topic, partition, toOffset(Number.MAX_SAFE_INTEGER), 0);
        this.#position = logStartOffset;
        this.#readChunk();
      }),
    );
  }

  #guarded(step: () => void): void {
    if (!this.#options.shouldContinue()) return;
    try {
      step();
    } catch (error) {
      this.#options.onFailed(error);
    }
  }

  #readChunk(): void {
    const { clock, shouldContinue } = this.#options;
    runInTimeSlices(clock, stepsWhile(shouldContinue, this.#replayChunk()))?.catch((error: unknown) => {
      if (shouldContinue()) this.#options.onFailed(error);
    });
  }

  *#replayChunk(): Generator {
    const { host, topic, partition, clock, loadBytes } = this.#options;
    const { records } = host.read(topic, partition, this.#position, loadBytes);
    let stepEnd = this.#recordCount + recordsPerStep;
    for (const buffer of records) {
      for (const batch of iterateBatches(buffer)) {
        this.#replayBatch(batch);
        if (this.#recordCount < stepEnd) continue;
        stepEnd = this.#recordCount + recordsPerStep;
        yield;
      }
    }
    // A transaction marker may have been appended between two slices.
    const { logEndOffset } = host.read(topic, partition, toOffset(Number.MAX_SAFE_INTEGER), 0);
    if (records.length > 0 && this.#position < logEndOffset) {
      clock.soon(() => this.#guarded(() => this.#readChunk()));
      return;
    }
    this.#options.onLoaded({
      endOffset: logEndOffset,
      recordCount: this.#recordCount,
      newestWallMs: this.#newestWallMs,
    });
  }

  #replayBatch(batch: RecordBatch): void {
    const { machine, family } = this.#options;
    const nextOffset = toOffset(batch.nextOffset);
    if (batch.isControl) {
      const marker = readEndTransactionMarker(batch);
      if (marker !== null) machine.replayEndTransactionMarker(batch.producerId, marker.type, batch.baseOffset);
      this.#position = nextOffset;
      return;
    }
    this.#newestWallMs = Math.max(this.#newestWallMs, batch.maxTimestamp);
    const producerId = batch.isTransactional ? batch.producerId : -1;
    const cursor = new RecordCursor(batch);
    while (cursor.next()) {
      this.#recordCount++;
      // Skip records below the requested offset. A read returns whole batches, so its first batch may contain such
      // records.
      if (cursor.offset < this.#position) continue;
      const key = cursor.key();
      if (key === null) continue;
      const record = family.decode(key, cursor.value());
      if (record !== null) machine.replay(record, cursor.offset, producerId);
    }
    this.#position = nextOffset;
  }
}
