// The compression types and their ids in the batch attributes.

import { ErrorCode } from '../protocol/errors.ts';
import { RecordsError } from './errors.ts';

export type CompressionType = 'none' | 'gzip' | 'snappy' | 'lz4' | 'zstd';

const types: readonly CompressionType[] = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];

/**
 * Returns the compression type for an id. Throws RecordsError UNSUPPORTED_COMPRESSION_TYPE for ids 5 to 7, which fit in
 * the attribute bits but are undefined.
 */
export function compressionTypeFromId(id: number): CompressionType {
  const type = types[id];
  if (type === undefined) {
    throw new RecordsError(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, `Unknown compression type id: ${id}`);
  }
  return type;
}

export function compressionIdOf(type: CompressionType): number {
  return types.indexOf(type);
}
