// The entry point for compression: synchronous, whole-buffer functions with a limit on the decompressed size.

import { errorMessage } from '../../../core/error-message.ts';
import { ErrorCode } from '../../protocol/errors.ts';
import type { CompressionType } from '../compression-type.ts';
import { createInvalidRecordError, RecordsError } from '../errors.ts';
import { gunzip, gzip } from './gzip.ts';
import { lz4Compress, lz4Decompress } from './lz4.ts';
import { OutputTooLargeError } from './output-too-large.ts';
import { snappyCompress, snappyDecompress } from './snappy.ts';
import { zstdCompress, zstdDecompress } from './zstd.ts';

/** The default limit on the decompressed size of one batch. */
export const decompressedBytesMax = 128 * 1024 * 1024;

export type DecompressOptions = {
  readonly outputBytesMax?: number;
  /** Skips the LZ4 header checksum, which message format 0 computed incorrectly. */
  readonly legacyLz4?: boolean;
};

/**
 * Decompresses a buffer, such as a batch's records. Throws RecordsError with INVALID_RECORD for a corrupt stream, or
 * MESSAGE_TOO_LARGE if the output exceeds the limit.
 *
 * Kafka differs: it returns UNKNOWN_SERVER_ERROR for a corrupt stream and does not limit a batch's decompressed size.
 */
export function decompress(type: CompressionType, source: Buffer, options: DecompressOptions = {}): Buffer {
  const outputBytesMax = options.outputBytesMax ?? decompressedBytesMax;
  try {
    switch (type) {
      case 'none':
        return source;
      case 'gzip':
        return gunzip(source, outputBytesMax);
      case 'snappy':
        return snappyDecompress(source, outputBytesMax);
      case 'lz4':
        return lz4Decompress(source, outputBytesMax, options.legacyLz4 ?? false);
      case 'zstd':
        return zstdDecompress(source, outputBytesMax);
    }
  } catch (cause) {
    if (isTooLarge(cause)) {
      throw new RecordsError(
        ErrorCode.MESSAGE_TOO_LARGE,
        `Record batch of ${source.length} bytes decompresses (${type}) to more than ${outputBytesMax} bytes`,
        [],
        cause,
      );
    }
    const detail = errorMessage(cause);
    throw createInvalidRecordError(`Failed to decompress record stream (${type}): ${detail}`, cause);
  }
}

/**
 * Compresses a batch's records. `level` corresponds to Kafka's `compression.<type>.level`, and affects only gzip and
 * zstd.
 */
export function compress(type: CompressionType, source: Buffer, level?: number): Buffer {
  switch (type) {
    case 'none':
      return source;
    case 'gzip':
      return gzip(source, level);
    case 'snappy':
      return snappyCompress(source);
    case 'lz4':
      return lz4Compress(source);
    case 'zstd':
      return zstdCompress(source, level);
  }
}

function isTooLarge(error: unknown): boolean {
  if (error instanceof OutputTooLargeError) return true;
  // The error code that node:zlib uses when maxOutputLength is exceeded.
  return error instanceof Error && 'code' in error && error.code === 'ERR_BUFFER_TOO_LARGE';
}
