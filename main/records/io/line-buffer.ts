// A growing buffer for lines of output, which is filled mostly with bytes from record batches. The module does no I/O.

import { bytesPerCodeUnitMax, JsonSink } from '../../serde/schemas/json-sink.ts';
import type { RecordCursor } from '../../wire/records/record.ts';

export class LineBuffer extends JsonSink {
  #buffer: Buffer = Buffer.alloc(0);

  /** The same memory as `bytes`, with the methods of a Buffer. */
  get #bytes(): Buffer {
    if (this.#buffer.length !== this.bytes.length) this.#buffer = Buffer.from(this.bytes.buffer);
    return this.#buffer;
  }

  /** Returns all that was written. `latin1` gives a byte string. */
  override toString(encoding: 'utf8' | 'latin1' = 'utf8'): string {
    return this.#bytes.toString(encoding, 0, this.length);
  }

  /** Writes a string that has one character per byte. */
  writeByteString(text: string): void {
    this.reserve(text.length);
    this.length += this.#bytes.write(text, this.length, text.length, 'latin1');
  }

  writeText(text: string): void {
    this.reserve(text.length * bytesPerCodeUnitMax);
    this.length += this.#bytes.write(text, this.length);
  }

  writeBytes(bytes: Uint8Array): void {
    this.reserve(bytes.length);
    this.bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  /** Writes the value of the cursor's record, or nothing if it is null. */
  writeValue({ recordView, valueAt, valueLength }: RecordCursor): void {
    // This view costs half as much to create as a Buffer.
    if (valueLength > 0)
      this.writeBytes(new Uint8Array(recordView.buffer, recordView.byteOffset + valueAt, valueLength));
  }

  /** Copies the ranges to a new buffer, in the given order. */
  gather(ranges: readonly { readonly from: number; readonly to: number }[]): Buffer {
    const gathered = Buffer.allocUnsafe(ranges.reduce((sum, { from, to }) => sum + to - from, 0));
    let [written, from, to] = [0, 0, 0];
    for (const range of ranges) {
      if (range.from !== to) {
        written += this.#bytes.copy(gathered, written, from, to);
        ({ from } = range);
      }
      ({ to } = range);
    }
    this.#bytes.copy(gathered, written, from, to);
    return gathered;
  }
}
