// Replaces node:zlib with gzip in JavaScript.

import * as fflate from 'fflate';

export const constants = { Z_DEFAULT_COMPRESSION: -1 };
const defaultLevel = 6;

export function gzipSync(source: Uint8Array, { level }: { readonly level: number }): Buffer {
  // Without `mtime`, the header would hold the machine's time.
  return Buffer.from(fflate.gzipSync(source, { level: (level < 0 ? defaultLevel : level) as 6, mtime: 0 }));
}

export const gunzipSync = (source: Uint8Array): Buffer => Buffer.from(fflate.gunzipSync(source));

export function crc32(): never {
  throw new Error('the simulation has no records in the formats from before Kafka 0.11');
}

function refuseZstd(): never {
  throw new Error('zstd is not available in the simulation');
}

export { refuseZstd as zstdCompressSync, refuseZstd as zstdDecompressSync };
