// Decompresses a gzip file, which may consist of several members, as `cat a.gz b.gz` and many log shippers write it.

import { Gunzip } from 'fflate';
import type { ByteQueue } from './byte-queue.ts';
import { crc32 } from '../../core/encoding/crc32.ts';
import { inflate, inputPieceBytes } from './inflate.ts';
import { UnreadableFile } from './unreadable-file.ts';

const damagedGzip = 'This gzip file is damaged or incomplete.';
const trailerBytes = 8;
/** A member's header has an extra field of at most 64 KB, a file name and a comment. */
const headerBytesMax = 80 * 1024;

/**
 * Decompresses the stream that `open` returns. Throws UnreadableFile.
 *
 * The platform's decompressor is faster than fflate, but browsers and Node.js reject anything after the
 * first member. If it fails, the file is therefore read again with fflate, and the output continues where it stopped.
 */
export async function* gunzip(open: () => ByteQueue): AsyncGenerator<Uint8Array> {
  let yieldedBytes = 0;
  try {
    for await (const chunk of inflate(open(), 'gzip', damagedGzip)) {
      yieldedBytes += chunk.length;
      yield chunk;
    }
    return;
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
  }
  for await (const chunk of gunzipMembers(open())) {
    if (chunk.length > yieldedBytes) yield chunk.subarray(yieldedBytes);
    yieldedBytes = Math.max(0, yieldedBytes - chunk.length);
  }
}

/** Decompresses every member, and verifies the checksums, which fflate ignores. */
async function* gunzipMembers(input: ByteQueue): AsyncGenerator<Uint8Array> {
  const output: Uint8Array[] = [];
  let [checksum, readBytes, readBytesAtOutput] = [0, 0, 0];
  /** The latest input. A member's end is known only after the next header, so its trailer may be in an earlier piece. */
  let recent = new Uint8Array();
  const verifyMember = (endOffset: number): void => {
    const at = recent.length - (readBytes - endOffset) - trailerBytes;
    if (new DataView(recent.buffer).getUint32(at, true) !== checksum) throw new Error('wrong checksum');
    checksum = 0;
  };
  const stream = new Gunzip((chunk) => {
    checksum = crc32(chunk, checksum);
    readBytesAtOutput = readBytes;
    output.push(chunk);
  });
  stream.onmember = verifyMember;
  for (let isLast = false; !isLast;) {
    const piece = await input.read(inputPieceBytes);
    isLast = await input.isAtEnd();
    const kept = recent.subarray(-(headerBytesMax + 2 * inputPieceBytes));
    recent = new Uint8Array(kept.length + piece.length);
    recent.set(kept);
    recent.set(piece, kept.length);
    readBytes += piece.length;
    try {
      stream.push(piece, isLast);
      if (readBytes - readBytesAtOutput > headerBytesMax) throw new Error('header too long');
      if (isLast) verifyMember(readBytes);
    } catch (cause) {
      throw new UnreadableFile(damagedGzip, { cause });
    }
    yield* output.splice(0);
  }
}
