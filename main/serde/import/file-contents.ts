// Opens an import file as a stream of text bytes. It decompresses gzip, converts an Avro container file to JSON Lines,
// and rejects other binary formats. Formats are recognized by their content, not by the file name.

import { convertAvroToJsonLines } from './avro-container.ts';
import { ByteQueue } from './byte-queue.ts';
import { gunzip } from './gunzip.ts';
import { rejectBinaryFile, binaryCheckSampleSize, hasMagicBytes, UnreadableFile } from './unreadable-file.ts';
import { avroMagic } from '../schemas/avro/container-format.ts';

export type ImportFilePackaging = { readonly isGzip: boolean; readonly isAvro: boolean };

/** The part of a Blob's interface that an import needs. */
export type FileBytes = {
  readonly size: number;
  slice(start: number, end: number): Pick<Blob, 'arrayBuffer'>;
};

export type OpenedImportFile = {
  readonly packaging: ImportFilePackaging;
  readonly bytes: ByteQueue;
  /** Returns how many bytes of the original, possibly compressed, file have been read. */
  readonly readBytes: () => number;
};

const gzipMagic = '\x1f\x8b';
const sliceBytes = 1_048_576;
/**
 * A gzip or Avro file may expand to `factor` times its size, or to `bytes` if that is more. Real data rarely compresses
 * by more than a factor of 50.
 */
const expansionLimit = { bytes: 256 * 1_048_576, factor: 200 };

/** Opens a file as a stream of text bytes. Both this function and reading from the stream can throw UnreadableFile. */
export async function openFileContents(blob: FileBytes, isUtf16 = false): Promise<OpenedImportFile> {
  let readBytes = 0;
  async function* slices(): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < blob.size; at += sliceBytes) {
      const end = Math.min(at + sliceBytes, blob.size);
      readBytes = Math.max(readBytes, end);
      yield new Uint8Array(await blob.slice(at, end).arrayBuffer());
    }
  }
  const open = (): ByteQueue => new ByteQueue(slices());
  const bytesMax = Math.max(expansionLimit.bytes, blob.size * expansionLimit.factor);
  let bytes = open();
  const isGzip = hasMagicBytes(await bytes.peek(gzipMagic.length), gzipMagic);
  if (isGzip) bytes = new ByteQueue(limitBytes(gunzip(open), bytesMax));
  const isAvro = hasMagicBytes(await bytes.peek(avroMagic.length), avroMagic);
  if (isAvro) bytes = new ByteQueue(limitBytes(convertAvroToJsonLines(bytes), bytesMax));
  else rejectBinaryFile(await bytes.peek(binaryCheckSampleSize), isUtf16);
  return { packaging: { isGzip, isAvro }, bytes, readBytes: () => readBytes };
}

async function* limitBytes(chunks: AsyncIterable<Uint8Array>, bytesMax: number): AsyncGenerator<Uint8Array> {
  let total = 0;
  for await (const chunk of chunks) {
    total += chunk.length;
    if (total > bytesMax) {
      throw new UnreadableFile(
        `This file expands to more than ${expansionLimit.factor} times its size, which is the limit. ` +
          'If that is intended, import it as uncompressed text.',
      );
    }
    yield chunk;
  }
}
