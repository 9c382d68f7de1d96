// Scans a `.log` file, which is a sequence of batches. Callers read only headers where possible, and whole batches
// where they need records or checksums.

import { RecordBatch, sizeOfCompleteBatch } from '../../wire/records/record-batch.ts';
import type { PooledFile, ReadableFile } from './file-pool.ts';

/** The size of the largest batch header of any message format version. */
const headerBytes = 61;
const overheadBytes = 12;
const headerChunkBytes = 4096;
/**
 * When batches average less than this size, a header scan reads large sequential chunks instead of seeking to each
 * header.
 */
const seekThresholdBytes = 8192;
const wholeChunkBytes = 256 * 1024;

/**
 * Calls `visit` with the header and file position of each complete batch in the byte range [start, end). `visit` may
 * read only the batch's header fields. The scan stops at a partial batch, at a malformed header, or when `visit`
 * returns false. Returns the position at which the scan stopped, which is `end` if every batch was visited.
 */
export function forEachBatchHeader(
  log: PooledFile,
  start: number,
  end: number,
  visit: (header: RecordBatch, position: number) => boolean | void,
): number {
  let chunk = Buffer.allocUnsafe(Math.min(headerChunkBytes, Math.max(headerBytes, end - start))).fill(0);
  let readBytes = chunk.length;
  let headers = 0;
  const header = new RecordBatch(chunk);
  let chunkStart = 0;
  let chunkLength = 0;
  let position = start;
  while (end - position >= overheadBytes + 14) {
    const needed = Math.min(headerBytes, end - position);
    if (position < chunkStart || position + needed > chunkStart + chunkLength) {
      readBytes =
        headers > 1 && headers * seekThresholdBytes >= readBytes
          ? Math.min(readBytes * 4, wholeChunkBytes)
          : headerChunkBytes;
      if (readBytes > chunk.length) chunk = Buffer.allocUnsafe(Math.min(readBytes, end - position));
      headers = 0;
      chunkStart = position;
      chunkLength = log.get().read(chunk, 0, Math.min(readBytes, chunk.length, end - position), position);
      if (chunkLength < needed) return position;
    }
    headers++;
    header.moveTo(chunk, position - chunkStart);
    const size = header.sizeInBytes;
    if (!isHeaderPlausible(header) || position + size > end) return position;
    if (visit(header, position) === false) return position;
    position += size;
  }
  return position;
}

/**
 * Whether the header's magic byte and size are plausible. Further validation needs the checksum, and so the whole
 * batch.
 */
export function isHeaderPlausible(header: RecordBatch): boolean {
  const { magic } = header;
  if (magic < 0 || magic > 2) return false;
  return header.sizeInBytes >= (magic === 2 ? headerBytes : overheadBytes + 14);
}

/**
 * Visits each complete batch in the byte range [start, end), until `visit` returns false. A batch's bytes are valid
 * only during its visit. Returns the end of the last visited batch. Throws RecordsError on malformed bytes.
 */
export function forEachStoredBatch(
  log: PooledFile,
  start: number,
  end: number,
  visit: (batch: RecordBatch, position: number) => boolean | void,
): number {
  let chunk = Buffer.allocUnsafe(Math.min(wholeChunkBytes, Math.max(0, end - start)));
  const batch = new RecordBatch(chunk);
  let position = start;
  while (position < end) {
    const length = log.get().read(chunk, 0, Math.min(chunk.length, end - position), position);
    let at = 0;
    for (;;) {
      const size = sizeOfCompleteBatch(chunk, at, length);
      if (size === 0) break;
      batch.moveTo(chunk, at);
      const shouldContinue = visit(batch, position + at);
      at += size;
      if (shouldContinue === false) return position + at;
    }
    position += at;
    if (at > 0) continue;
    const size = batchSizeOf(chunk, length);
    if (size === 0 || size > end - position || size <= chunk.length) return position;
    chunk = Buffer.allocUnsafe(size);
  }
  return position;
}

/** Reads `length` bytes at `position`, or fewer at the end of the file. */
export function readFileRange(file: ReadableFile, position: number, length: number): Buffer {
  const buffer = Buffer.allocUnsafe(length);
  const read = file.read(buffer, 0, length, position);
  return read === length ? buffer : buffer.subarray(0, read);
}

function batchSizeOf(chunk: Buffer, length: number): number {
  return length < overheadBytes ? 0 : chunk.readInt32BE(8) + overheadBytes;
}
