// Backend for the pages that show a partition's segments, indexes and batches. It reads the files in the brokers' log
// directories directly and never modifies them, so the pages show exactly what is on disk.

import { errorMessage } from '../../core/error-message.ts';
import {
  batchBytesShownMax,
  maxRecordsShownPerBatch,
  type SegmentEndpointOutputs,
  type StoredRecordView,
} from '../../contract/endpoints/segments.ts';
import { RecordCursor } from '../../wire/records/record.ts';
import type { RecordBatch } from '../../wire/records/record-batch.ts';
import { assertDefined } from '../../core/assert.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { describeBatchFields, previewBytesAsText, describeRecordFields } from './batch-fields.ts';
import { previewCompaction } from './compaction-preview.ts';
import { LogLookupReader, type LogQuery } from './log-lookup.ts';
import { PartitionFiles } from './partition-files.ts';
import { readBatch, readBatches, toBatchView } from './segment-batches.ts';

export type ReplicaLocation = { readonly topic: string; readonly partition: number; readonly brokerId: number };
type SegmentLocation = ReplicaLocation & { readonly baseOffset: number };
type BatchLocation = SegmentLocation & { readonly position: number };

export class InspectionError extends Error {
  override readonly name = 'InspectionError';
  readonly code: string;
  readonly advice: string | null;
  constructor(code: string, message: string, advice: string | null, cause?: unknown) {
    super(message, { cause });
    this.code = code;
    this.advice = advice;
  }
}

export class SegmentInspector {
  readonly #disk: Disk;
  readonly #logDirsOf: (brokerId: number) => readonly string[];

  constructor(disk: Disk, logDirsOf: (brokerId: number) => readonly string[]) {
    this.#disk = disk;
    this.#logDirsOf = logDirsOf;
  }

  replica({
    topic,
    partition,
    brokerId,
  }: ReplicaLocation): SegmentEndpointOutputs['partition.replicas']['replicas'][number] {
    const files = this.#filesOf(brokerId, topic, partition);
    const emptyReplica = {
      brokerId,
      directory: files.directory,
      files: [],
      logBytes: 0,
      segmentCount: 0,
      epochs: [],
      checkpoints: { logStartOffset: null, recoveryPoint: null, highWatermark: null },
    };
    if (!files.exists) return { ...emptyReplica, problem: 'This replica has no directory yet.' };
    try {
      return files.describe(brokerId);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      return { ...emptyReplica, problem: error.message };
    }
  }

  segments(location: ReplicaLocation): SegmentEndpointOutputs['partition.segments'] {
    const files = this.#files(location);
    return this.#translateDiskErrors(() => ({ directory: files.directory, segments: files.segments() }));
  }

  async compaction(location: ReplicaLocation): Promise<SegmentEndpointOutputs['partition.compaction']> {
    const files = this.#files(location);
    return this.#translateDiskErrors(() => previewCompaction(this.#disk, files, files.cleanerCheckpointOffset()));
  }

  batches(location: SegmentLocation, position: number, limit: number): SegmentEndpointOutputs['segment.batches'] {
    const path = this.#files(location).path(location.baseOffset, 'log');
    return this.#translateDiskErrors(() => readBatches(this.#disk, path, position, limit));
  }

  async picture(query: ReplicaLocation & LogQuery): Promise<SegmentEndpointOutputs['partition.picture']> {
    const reader = new LogLookupReader(this.#disk, this.#files(query));
    return this.#translateDiskErrors(() => reader.read(query));
  }

  async batch(location: BatchLocation): Promise<SegmentEndpointOutputs['segment.batch']> {
    const batch = await this.#batchAt(location);
    const size = batch.sizeInBytes;
    const listed = listRecords(batch);
    return {
      batch: toBatchView(batch, location.position, batch.isValid),
      bytes: batch.bytes.subarray(0, batchBytesShownMax).toString('base64'),
      fields: describeBatchFields(batch),
      records: batch.isCompressed ? listed.bytes.subarray(0, batchBytesShownMax).toString('base64') : null,
      uncompressedBytes: batch.isCompressed ? listed.bytes.length + (batch.recordsPosition - batch.position) : size,
      list: listed.list,
      listedAll: listed.all,
      problem: listed.problem,
    };
  }

  async record(location: BatchLocation, index: number): Promise<SegmentEndpointOutputs['segment.record']> {
    const batch = await this.#batchAt(location);
    const { list, bytes } = listRecords(batch);
    const record = list[index];
    if (record === undefined) {
      throw new InspectionError('NO_RECORD', `the batch at ${location.position} has no record ${index} to show`, null);
    }
    return { fields: describeRecordFields(bytes, record.from, batch.baseOffset, batch.baseTimestamp) };
  }

  async #batchAt(location: BatchLocation): Promise<RecordBatch> {
    const path = this.#files(location).path(location.baseOffset, 'log');
    const batch = this.#translateDiskErrors(() => readBatch(this.#disk, path, location.position));
    if (typeof batch === 'string') throw new InspectionError('NO_BATCH', batch, 'load the batches again');
    return batch;
  }

  /**
   * Finds the replica's files in the broker's log directories. If no directory has the replica, the result has `exists:
   * false`.
   */
  #filesOf(brokerId: number, topic: string, partition: number): PartitionFiles {
    const candidates = this.#logDirsOf(brokerId).map(
      (logDir) => new PartitionFiles(this.#disk, logDir, topic, partition),
    );
    return assertDefined(
      candidates.find((files) => files.exists) ?? candidates[0],
      `log directory of broker ${brokerId}`,
    );
  }

  #files({ topic, partition, brokerId }: ReplicaLocation): PartitionFiles {
    // Validate the topic name, because it becomes part of a path. Kafka's rule for topic names excludes path traversal.
    if (!/^[a-zA-Z0-9._-]{1,249}$/.test(topic) || topic === '.' || topic === '..') {
      throw new InspectionError('INVALID_TOPIC_EXCEPTION', `${topic} is not a valid topic name`, null);
    }
    const files = this.#filesOf(brokerId, topic, partition);
    if (!files.exists) {
      throw new InspectionError(
        'NO_REPLICA',
        `broker ${brokerId} has no directory for ${topic}-${partition}`,
        'it may have been deleted or moved',
      );
    }
    return files;
  }

  #translateDiskErrors<Result>(read: () => Result): Result {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      const advice = error.code === 'not-found' ? 'the broker may have just deleted it: reload the page' : null;
      throw new InspectionError('DISK_ERROR', error.message, advice, error);
    }
  }
}

/**
 * Lists up to `maxRecordsShownPerBatch` records of a batch with their byte positions. The positions refer to the
 * returned `bytes`, which are the decompressed records if the batch is compressed.
 */
function listRecords(batch: RecordBatch): {
  readonly list: readonly StoredRecordView[];
  readonly bytes: Buffer;
  readonly all: boolean;
  readonly problem: string | null;
} {
  const list: StoredRecordView[] = [];
  let bytes = batch.bytes;
  if (batch.isLegacy) {
    return { list, bytes, all: false, problem: `Records of message format ${batch.magic} are not decoded here.` };
  }
  try {
    const cursor = new RecordCursor(batch);
    bytes = cursor.recordBytes;
    while (cursor.next()) {
      if (list.length >= maxRecordsShownPerBatch) return { list, bytes, all: false, problem: null };
      const key = cursor.key();
      const value = cursor.value();
      list.push({
        index: list.length,
        offset: cursor.offset,
        timestamp: cursor.timestamp,
        from: cursor.position,
        to: cursor.endPosition,
        key: key === null ? null : previewBytesAsText(key),
        value: value === null ? null : previewBytesAsText(value),
        keyBytes: key?.length ?? null,
        valueBytes: value?.length ?? null,
        headerCount: cursor.headerCount,
      });
    }
    return { list, bytes, all: true, problem: null };
  } catch (error) {
    // Return the records that were read before the error, because users open this page to inspect corrupted data.
    return { list, bytes, all: false, problem: errorMessage(error) };
  }
}
