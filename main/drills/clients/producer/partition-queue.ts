// The batches of one partition in send order, and the idempotent producer's sequence state for that partition.

import type { CompressionType } from '../../../wire/records/compression-type.ts';
import type { NewRecord } from '../../../wire/records/batch-builder.ts';
import { noSequence, ProducerBatch, type SendCallback } from './producer-batch.ts';

/** A broker recognizes a retry only among this many latest batches of a producer and partition. */
const rememberedBatchCount = 5;

export class PartitionQueue {
  readonly topic: string;
  readonly partition: number;
  /** The batches that are waiting to be sent. Batches to be retried come first. */
  readonly waiting: ProducerBatch[] = [];
  /** Batches that have a sequence but no final outcome, whether in flight or awaiting a retry. Sorted by sequence. */
  readonly unacknowledged: ProducerBatch[] = [];
  /** The batches whose requests have no response yet, including expired ones, each with its broker. Oldest first. */
  readonly inFlight = new Map<ProducerBatch, number>();
  /** Whether the last retry was caused by too few in-sync replicas, and no batch has been acknowledged since. */
  isRefused = false;
  producerId = -1;
  producerEpoch = -1;
  nextSequence = 0;
  /**
   * True if it is unknown which sequence the broker expects next. The partition then waits until none of its batches is
   * in flight, and continues with a new producer epoch.
   */
  needsNewEpoch = false;
  /** The batches that followed a failed batch that the broker may have appended. Null if there is no such failure. */
  #batchesAfterFailure: readonly ProducerBatch[] | null = null;
  /** The latest batches that were given a sequence, oldest first. */
  #latest: ProducerBatch[] = [];

  constructor(topic: string, partition: number) {
    this.topic = topic;
    this.partition = partition;
  }

  /**
   * Appends a record to the last batch, or to a new one if that batch is full or was already sent. Returns the number
   * of bytes added.
   */
  append(record: NewRecord, settled: SendCallback | null, nowMs: number, limits: BatchLimits): number {
    const last = this.waiting.at(-1);
    const before = last?.sizeInBytes ?? 0;
    if (last?.isOpen && before * limits.ratio + limits.recordBytes <= limits.batchSize) {
      last.append(record, settled);
      return last.sizeInBytes - before;
    }
    const batch = new ProducerBatch(this.topic, this.partition, limits.compression, nowMs);
    batch.append(record, settled);
    this.waiting.push(batch);
    return batch.sizeInBytes;
  }

  get inFlightCount(): number {
    return this.inFlight.size;
  }

  /** The broker that has the oldest request in flight, or −1 if there is none. */
  get inFlightNode(): number {
    return this.inFlight.values().next().value ?? -1;
  }

  /** Whether it is unknown if the broker has the sequence numbers of a failed batch. */
  get hasUnresolvedSequence(): boolean {
    return this.#batchesAfterFailure !== null;
  }

  /**
   * Notes that a batch has failed permanently. Call it before `remove`.
   *
   * If the broker may have appended the batch, it may also have appended the later ones. These are retried with their
   * own sequence numbers, as in Kafka's producer, because the broker would not recognize them under a new epoch and
   * would append them again. The epoch changes only if the broker rejects their sequence, or if they all fail.
   */
  onFailed(batch: ProducerBatch): void {
    if (batch.baseSequence === noSequence) return;
    const later = this.unacknowledged.slice(this.unacknowledged.indexOf(batch) + 1);
    if (batch.mayBeWritten) this.#batchesAfterFailure = later;
    else this.needsNewEpoch = true;
  }

  /** The acknowledgement of a later batch proves that a failed batch left no gap in the sequence numbers. */
  onAcknowledged(batch: ProducerBatch): void {
    if (this.#batchesAfterFailure?.includes(batch)) this.#batchesAfterFailure = null;
  }

  /** Returns the next batch that may be sent without breaking the order, or null. */
  next(isIdempotent: boolean): ProducerBatch | null {
    const batch = this.waiting[0];
    if (batch === undefined) return null;
    if (!isIdempotent) return batch;
    if (this.needsNewEpoch && this.inFlightCount > 0) return null;
    if (batch.baseSequence !== noSequence && this.unacknowledged[0] !== batch) return null;
    if (batch.baseSequence === noSequence && this.hasUnresolvedSequence && this.unacknowledged.length > 0) return null;
    return this.isHeldByOldBatch ? null : batch;
  }

  /**
   * Whether the next batch would push an unacknowledged one out of the broker's memory. That can happen after a leader
   * change, while older batches are still in flight to the former leader. Their retries would be rejected, and then
   * written under a new epoch. Java's producer has no such guard, so a drill's result states when this one has acted.
   */
  get isHeldByOldBatch(): boolean {
    const isWindowFull = this.#latest.length === rememberedBatchCount && this.#latest[0]?.isSettled === false;
    return this.waiting[0]?.baseSequence === noSequence && isWindowFull && !this.needsNewEpoch;
  }

  assignSequence(batch: ProducerBatch): void {
    if (batch.baseSequence !== noSequence) return;
    batch.setSequence(this.producerId, this.producerEpoch, this.nextSequence);
    // Sequences wrap to 0 after 2^31−1.
    this.nextSequence = (this.nextSequence + batch.recordCount) % 0x80000000;
    this.unacknowledged.push(batch);
    if (this.#latest.push(batch) > rememberedBatchCount) this.#latest.shift();
  }

  /**
   * Switches to the given producer id and epoch, and restarts at sequence 0. Waiting batches get new sequences when
   * they are sent.
   */
  startEpoch(producerId: number, producerEpoch: number): void {
    this.producerId = producerId;
    this.producerEpoch = producerEpoch;
    this.nextSequence = 0;
    this.needsNewEpoch = false;
    this.#batchesAfterFailure = null;
    this.unacknowledged.length = 0;
    this.#latest = [];
    for (const batch of this.waiting) batch.baseSequence = noSequence;
  }

  /** Requeues a batch in sequence order, or at the front if it has no sequence, as Kafka's producer does. */
  requeue(batch: ProducerBatch): void {
    if (batch.baseSequence === noSequence) {
      this.waiting.unshift(batch);
      return;
    }
    const position = this.unacknowledged.indexOf(batch);
    const at = this.waiting.findIndex((each) => {
      const other = this.unacknowledged.indexOf(each);
      return other < 0 || other > position;
    });
    this.waiting.splice(at < 0 ? this.waiting.length : at, 0, batch);
  }

  /** Requeues the parts of a batch in its place. */
  replace(batch: ProducerBatch, parts: readonly ProducerBatch[]): void {
    this.requeue(batch);
    for (const list of [this.waiting, this.unacknowledged, this.#latest])
      if (list.includes(batch)) list.splice(list.indexOf(batch), 1, ...parts);
    this.#latest = this.#latest.slice(-rememberedBatchCount);
  }

  /** Removes a batch that was acknowledged or has failed. */
  remove(batch: ProducerBatch): void {
    const at = this.unacknowledged.indexOf(batch);
    if (at >= 0) this.unacknowledged.splice(at, 1);
    const waitingAt = this.waiting.indexOf(batch);
    if (waitingAt >= 0) this.waiting.splice(waitingAt, 1);
  }
}

export type BatchLimits = {
  readonly batchSize: number;
  readonly compression: CompressionType;
  /** The estimated compression ratio (compressed size / uncompressed size). */
  readonly ratio: number;
  /** An upper bound on the size of the record being appended. */
  readonly recordBytes: number;
};
