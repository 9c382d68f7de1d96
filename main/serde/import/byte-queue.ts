// Lets a caller read any number of bytes from a stream of chunks. It buffers only the chunks needed for the current
// read.

export class ByteQueue {
  readonly #source: AsyncIterator<Uint8Array>;
  #bytes: Uint8Array = new Uint8Array();

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#source = source[Symbol.asyncIterator]();
  }

  /** Returns the next `length` bytes without consuming them, or fewer at the end of the stream. */
  async peek(length: number): Promise<Uint8Array> {
    const chunks = this.#bytes.length === 0 ? [] : [this.#bytes];
    for (let bufferedBytes = this.#bytes.length; bufferedBytes < length;) {
      const next = await this.#source.next();
      if (next.done === true) break;
      chunks.push(next.value);
      bufferedBytes += next.value.length;
    }
    this.#bytes = concatenate(chunks);
    return this.#bytes.subarray(0, length);
  }

  /** Consumes the next `length` bytes, or fewer at the end of the stream. */
  async read(length: number): Promise<Uint8Array> {
    const bytes = await this.peek(length);
    this.#bytes = this.#bytes.subarray(bytes.length);
    return bytes;
  }

  async isAtEnd(): Promise<boolean> {
    return (await this.peek(1)).length === 0;
  }
}

function concatenate(chunks: readonly Uint8Array[]): Uint8Array {
  const [first] = chunks;
  if (first !== undefined && chunks.length === 1) return first;
  const all = new Uint8Array(chunks.reduce((sum, chunk) => sum + chunk.length, 0));
  let at = 0;
  for (const chunk of chunks) {
    all.set(chunk, at);
    at += chunk.length;
  }
  return all;
}
