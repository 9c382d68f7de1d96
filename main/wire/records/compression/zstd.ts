// zstd through node:zlib. Frame headers are parsed here first, so that the maximum output size is known before
// allocating.

import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { OutputTooLargeError } from './output-too-large.ts';

const frameMagic = 0xfd2fb528;
const blockBytesMax = 128 * 1024;
/** Kafka's default for compression.zstd.level. */
const defaultLevel = 3;

export function zstdDecompress(source: Buffer, outputBytesMax: number): Buffer {
  const outputs: Buffer[] = [];
  let total = 0;
  for (let at = 0; at < source.length;) {
    const frame = measureFrame(source, at);
    if (frame.outputBytesMax > 0) {
      const remainingBytes = outputBytesMax - total;
      if (frame.declaredBytes !== null && frame.declaredBytes > remainingBytes)
        throw new OutputTooLargeError(outputBytesMax);
      const bytes = source.subarray(at, frame.endPosition);
      const output = decompressFrame(
        bytes,
        Math.min(frame.outputBytesMax, remainingBytes),
        frame.outputBytesMax > remainingBytes,
      );
      total += output.length;
      outputs.push(output);
    }
    at = frame.endPosition;
  }
  const firstOutput = outputs[0];
  return outputs.length === 1 && firstOutput !== undefined ? firstOutput : Buffer.concat(outputs, total);
}

function decompressFrame(frame: Buffer, outputBytesMax: number, isTight: boolean): Buffer {
  try {
    return zstdDecompressSync(frame, { maxOutputLength: outputBytesMax });
  } catch (error) {
    // Decompression can fail because the frame is corrupt or because the output buffer is too small. If the caller's
    // limit is below the frame's maximum possible size (`isTight`), assume that the buffer was too small.
    if (isTight) throw new OutputTooLargeError(outputBytesMax);
    throw error;
  }
}

export function zstdCompress(source: Buffer, level = defaultLevel): Buffer {
  return zstdCompressSync(source, { params: { [constants.ZSTD_c_compressionLevel]: level } });
}

type FrameMeasure = {
  readonly endPosition: number;
  readonly outputBytesMax: number;
  readonly declaredBytes: number | null;
};

/** Finds the end and the maximum output size of the frame at `start`, using only its headers. */
function measureFrame(source: Buffer, start: number): FrameMeasure {
  const magic = readLittleEndian(source, start, 4);
  if (magic >= 0x184d2a50 && magic <= 0x184d2a5f) {
    const endPosition = start + 8 + readLittleEndian(source, start + 4, 4);
    if (endPosition > source.length) throw new Error('truncated inside a skippable frame');
    return { endPosition, outputBytesMax: 0, declaredBytes: null };
  }
  if (magic !== frameMagic) throw new Error('not a zstd frame');
  const descriptor = readLittleEndian(source, start + 4, 1);
  const isSingleSegment = (descriptor & 0x20) !== 0;
  const dictionaryBytes = [0, 1, 2, 4][descriptor & 3] ?? 0;
  const sizeBytes = [isSingleSegment ? 1 : 0, 2, 4, 8][descriptor >>> 6] ?? 0;
  let at = start + 5 + (isSingleSegment ? 0 : 1) + dictionaryBytes;
  const declared = sizeBytes === 0 ? null : readLittleEndian(source, at, sizeBytes) + (sizeBytes === 2 ? 256 : 0);
  at += sizeBytes;
  let bound = 0;
  for (let isLast = false; !isLast;) {
    const header = readLittleEndian(source, at, 3);
    const size = header >>> 3;
    const kind = (header >>> 1) & 3;
    if (kind === 3) throw new Error('reserved block type');
    isLast = (header & 1) === 1;
    bound += kind === 2 ? blockBytesMax : size;
    at += 3 + (kind === 1 ? 1 : size);
    if (at > source.length) throw new Error('truncated inside a block');
  }
  if ((descriptor & 0x04) !== 0) at += 4;
  if (at > source.length) throw new Error('truncated inside a checksum');
  if (declared !== null && declared > bound) throw new Error('declares more than its blocks can hold');
  // Report at least one byte even for an empty frame, because the caller treats `outputBytesMax: 0` as a skippable
  // frame.
  return { endPosition: at, outputBytesMax: Math.max(1, declared ?? bound), declaredBytes: declared };
}

function readLittleEndian(source: Buffer, at: number, bytes: number): number {
  if (at + bytes > source.length) throw new Error('stream ended prematurely');
  let value = 0;
  for (let index = bytes - 1; index >= 0; index--) value = value * 256 + (source[at + index] ?? 0);
  return value;
}
