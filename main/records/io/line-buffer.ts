// A growing buffer for lines of output, which is filled mostly with bytes from record batches. The module does no I/O.

import type { RecordCursor } from '../../wire/records/record.ts';

const initialBytes = 65_536;
/** UTF-8 needs at most this many bytes for one UTF-16 code unit. */
const bytesPerCodeUnitMax = 3;

export class LineBuffer {
  /** The number of bytes written so far. Set it to zero to reuse the buffer. */
  length = 0;
  #bytes = Buffer.allocUnsafeSlow(initialBytes);

  writeByte(byte: number): void {
    this.#reserve(1);
    this.#bytes[this.length++] = byte;
  }

  /** Writes a string that has one character per byte. */
  writeByteString(text: string): void {
    this.#reserve(text.length);
    this.length += this.#bytes.write(text, this.length, text.length, 'latin1');
  }

  writeText(text: string): void {
    this.#reserve(text.length * bytesPerCodeUnitMax);
    this.length += this.#bytes.write(text, this.length);
  }

  writeBytes(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.length);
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

  #reserve(bytes: number): void {
    if (this.length + bytes <= this.#bytes.length) return;
    const grown = Buffer.allocUnsafeSlow(Math.max(2 * this.#bytes.length, this.length + bytes));
    this.#bytes.copy(grown, 0, 0, this.length);
    this.#bytes = grown;
  }
}
