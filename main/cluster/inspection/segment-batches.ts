// Reads batches of a `.log` file by position. It never loads the whole file at once, because a segment may be a
// gigabyte.

import type { BatchView } from '../../contract/endpoints/segments.ts';
import {
  headerSizeUpToMagic,
  logOverheadBytes,
  RecordBatch,
  recordBatchOverheadBytes,
} from '../../wire/records/record-batch.ts';
import type { Disk, File } from '../../runtime/runtime.ts';
import { readBytes, withOpenFile } from './read-file.ts';

/**
 * The maximum number of bytes whose CRCs `readBatches` verifies in one call. Later batches are listed without a CRC
 * result.
 */
const checkedBytesMax = 16 * 1_048_576;
const batchBytesMax = 128 * 1_048_576;

export type RecordBatchPage = {
  readonly batches: readonly BatchView[];
  readonly nextPosition: number | null;
  readonly problem: string | null;
};

export function readBatches(disk: Disk, path: string, position: number, limit: number): RecordBatchPage {
  return withOpenFile(disk, path, (file) => {
    const fileBytes = file.size();
    const batches: BatchView[] = [];
    let at = position;
    let checkedBytes = 0;
    while (batches.length < limit && at < fileBytes) {
      const header = headerAt(file, at, fileBytes);
      if (typeof header === 'string') return { batches, nextPosition: null, problem: header };
      const size = header.sizeInBytes;
      checkedBytes += size;
      const fullBatch = checkedBytes <= checkedBytesMax ? new RecordBatch(readBytes(file, at, size)) : null;
      batches.push(toBatchView(fullBatch ?? header, at, fullBatch === null ? null : fullBatch.isValid));
      at += size;
    }
    return { batches, nextPosition: at < fileBytes ? at : null, problem: null };
  });
}

/** Yields the batch headers from the file position `from` on. An unreadable batch yields a message and ends the walk. */
export function* walkBatchHeaders(
  disk: Disk,
  path: string,
  from: number,
): Generator<{ readonly header: RecordBatch | string; readonly position: number }> {
  const file = disk.open(path, 'read');
  try {
    const fileBytes = file.size();
    for (let position = from; position < fileBytes;) {
      const header = headerAt(file, position, fileBytes);
      yield { header, position };
      if (typeof header === 'string') return;
      position += header.sizeInBytes;
    }
  } finally {
    file.close();
  }
}

/** Returns the position of the first batch, from the file position `from` on, whose last offset is at least `offset`. */
export function scanForOffset(disk: Disk, path: string, from: number, offset: number): number | null {
  for (const { header, position } of walkBatchHeaders(disk, path, from)) {
    if (typeof header !== 'string' && header.lastOffset >= offset) return position;
  }
  return null;
}

/** Returns the batch at a position, or a message that explains why there is none. */
export function readBatch(disk: Disk, path: string, position: number): RecordBatch | string {
  return withOpenFile(disk, path, (file) => {
    const header = headerAt(file, position, file.size());
    if (typeof header === 'string') return header;
    return new RecordBatch(readBytes(file, position, header.sizeInBytes));
  });
}

export function toBatchView(batch: RecordBatch, position: number, crcHolds: boolean | null): BatchView {
  return {
    position,
    bytes: batch.sizeInBytes,
    magic: batch.magic,
    baseOffset: batch.baseOffset,
    lastOffset: batch.lastOffset,
    recordCount: batch.recordCount ?? 1,
    leaderEpoch: batch.partitionLeaderEpoch,
    compression: compressionNameOf(batch),
    timestampType: batch.timestampType,
    baseTimestamp: batch.baseTimestamp,
    maxTimestamp: batch.maxTimestamp,
    producerId: batch.producerId,
    producerEpoch: batch.producerEpoch,
    baseSequence: batch.baseSequence,
    isTransactional: batch.isTransactional,
    isControl: batch.isControl,
    crcHolds,
  };
}

export function compressionNameOf(batch: RecordBatch): string {
  try {
    return batch.compression;
  } catch {
    return `unknown (${batch.compressionId})`;
  }
}

/**
 * Reads the header of the batch at `position`, or returns an error message if the header is invalid or the batch is cut
 * off. The caller must not access the returned batch's records, because they may not have been read.
 */
function headerAt(file: File, position: number, fileBytes: number): RecordBatch | string {
  const remaining = fileBytes - position;
  if (remaining < headerSizeUpToMagic) return `${remaining} bytes at ${position} are too few for a batch`;
  const bytes = readBytes(file, position, Math.min(remaining, recordBatchOverheadBytes));
  const magic = bytes.readInt8(16);
  const size = bytes.readInt32BE(8) + logOverheadBytes;
  if (magic < 0 || magic > 2 || size < headerSizeUpToMagic || size > batchBytesMax)
    return `no batch begins at ${position}: size ${size}, magic ${magic}`;
  if (size > remaining) return `the batch at ${position} ends ${size - remaining} bytes past the end of the file`;
  if (magic === 2 && bytes.length < recordBatchOverheadBytes) return `the batch at ${position} is truncated`;
  return new RecordBatch(magic === 2 ? bytes : readBytes(file, position, size));
}
