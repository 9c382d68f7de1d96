// Decodes text from a pipe as it arrives, with the encoding that a file of the same bytes would get.

import { guessEncodingOfInvalidText, type TextChunk } from '../../../main/serde/import/decode-file.ts';

export class PipeDecoder {
  /** Whether the input is UTF-8 with invalid bytes, which are decoded as U+FFFD. */
  isDamaged = false;
  readonly #mayGuess: boolean;
  readonly #note: (text: string) => void;
  readonly #strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  readonly #lenient = new TextDecoder('utf-8');
  #windows1252: InstanceType<typeof TextDecoder> | null = null;
  #hasNonAscii = false;
  /** The bytes of an unfinished character that follow pure ASCII. They may turn out to be Windows-1252. */
  #held: Uint8Array = new Uint8Array();

  constructor(mayGuess: boolean, note: (text: string) => void) {
    this.#mayGuess = mayGuess;
    this.#note = note;
  }

  async *decodeAll(input: AsyncIterable<Uint8Array>): AsyncGenerator<TextChunk> {
    let readBytes = 0;
    for await (const bytes of input)
      yield { text: this.#decode(bytes, true), readBytes: (readBytes += bytes.length), isLast: false };
    yield { text: this.#decode(new Uint8Array(), false), readBytes, isLast: true };
  }

  #decode(bytes: Uint8Array, stream: boolean): string {
    if (this.#windows1252 !== null) return this.#windows1252.decode(bytes);
    if (this.isDamaged) return this.#lenient.decode(bytes, { stream });
    const block = this.#held.length === 0 ? bytes : Buffer.concat([this.#held, bytes]);
    try {
      const text = this.#strict.decode(bytes, { stream });
      this.#hasNonAscii ||= text.length !== block.length && /[^\0-\u007f]/.test(text);
      this.#held = block.subarray(this.#hasNonAscii ? block.length : text.length);
    } catch {
      // ASCII is the same in both encodings, so the rows that were already written stay right.
      if (this.#mayGuess && guessEncodingOfInvalidText(block, this.#hasNonAscii) === 'windows-1252') {
        this.#note('the input is read as Windows-1252 (Western) and converted to UTF-8. --encoding names another one.');
        this.#windows1252 = new TextDecoder('windows-1252');
        return this.#windows1252.decode(block);
      }
      this.isDamaged = true;
    }
    return this.#lenient.decode(bytes, { stream });
  }
}
