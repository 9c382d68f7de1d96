// Turns the result of a reader into what the message list and filters use. Pure.

import { hexOf } from '../../core/bytes.ts';
import { SchemaProblem } from '../schemas/byte-reader.ts';
import { InvalidSchema } from '../schemas/invalid-schema.ts';
import { jsonOfValue } from '../schemas/value-json.ts';
import type { Decoded } from './decoders.ts';

export type DecodedValue = { readonly value: unknown; readonly note: string | null; readonly typed?: () => unknown };

/** Shows the bytes as hex with the reason if `read` cannot decode them. */
export function attempt(bytes: Uint8Array, isCut: boolean | undefined, read: () => DecodedValue): Decoded {
  try {
    const { value, note, typed } = read();
    return {
      // Printing costs more than decoding, and an expression needs only the value.
      get text() {
        return jsonOfValue(value);
      },
      kind: 'json',
      problem: null,
      note,
      value,
      typed: typed && (() => jsonOfValue(typed())),
    };
  } catch (error) {
    if (!(error instanceof SchemaProblem || error instanceof InvalidSchema)) throw error;
    const problem = isCut ? `only its first ${bytes.length} bytes are loaded` : error.message;
    return { text: hexOf(bytes), kind: 'hex', problem };
  }
}
