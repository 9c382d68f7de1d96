import type { CompressionType } from '../compression-type.ts';

/** Thrown for zstd on Node versions without built-in support. Retry after `await prepareCompression(error.codec)`. */
export class CodecNotLoaded extends Error {
  override readonly name = 'CodecNotLoaded';
  readonly codec: CompressionType;
  constructor(codec: CompressionType) {
    super(`${codec} is not loaded yet`);
    this.codec = codec;
  }
}
