// Follows where frames begin in a stream of bytes, and reads how a request begins. Nothing is kept.

import { int16At, int32At, uint32At } from '../../core/big-endian.ts';

const prefixBytes = 4;
/** Length, API key, API version, correlation id, length of the client id. */
const bytesBeforeClientId = 14;

/** What every request says first of itself. */
export type RequestStart = {
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | null;
};

export class FrameBorders {
  /** Bytes until the next frame begins. */
  #left = 0;
  /** A length that came in parts. */
  #length = 0;
  #lengthBytes = 0;

  /** Goes on to the end of the chunk, or to the first frame that `stopsAt` wants; returns where it stands then. */
  pass(chunk: Buffer, stopsAt: ((from: number) => boolean) | null): number {
    let at = this.#left;
    while (at < chunk.length) {
      if (this.#lengthBytes === 0) {
        if (stopsAt?.(at) === true) {
          this.#left = 0;
          return at;
        }
        if (at + prefixBytes <= chunk.length) {
          at += prefixBytes + uint32At(chunk, at);
          continue;
        }
      }
      this.#length = this.#length * 256 + chunk.readUInt8(at++);
      if (++this.#lengthBytes < prefixBytes) continue;
      at += this.#length;
      this.#length = 0;
      this.#lengthBytes = 0;
    }
    this.#left = at - chunk.length;
    return chunk.length;
  }
}

/** Of the frame that begins there. `more`: too little of it is there; null: it is no request. */
export function requestStartAt(bytes: Buffer, from: number): RequestStart | 'more' | null {
  const there = bytes.length - from;
  if (there < prefixBytes) return 'more';
  const frameBytes = prefixBytes + uint32At(bytes, from);
  if (frameBytes < bytesBeforeClientId) return null;
  if (there < bytesBeforeClientId) return 'more';
  const length = int16At(bytes, from + bytesBeforeClientId - 2);
  const start = from + bytesBeforeClientId;
  if (frameBytes < bytesBeforeClientId + length) return null;
  if (there < bytesBeforeClientId + length) return 'more';
  return {
    apiKey: int16At(bytes, from + 4),
    apiVersion: int16At(bytes, from + 6),
    correlationId: int32At(bytes, from + 8),
    clientId: length < 0 ? null : bytes.toString('utf8', start, start + length),
  };
}
