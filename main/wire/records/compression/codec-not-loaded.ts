import type { CompressionType } from '../compression-type.ts';

/**
 * Thrown if zstd is used before its WebAssembly build has loaded. This happens only on Node versions without built-in
 * zstd. Retry after `await loadCompressionCodec(error.codec)`.
 */
export class CodecNotLoadedError extends Error {
  override readonly name = 'CodecNotLoadedError';
  readonly codec: CompressionType;
  constructor(codec: CompressionType) {
    super(`${codec} is not loaded yet`);
    this.codec = codec;
  }
}
