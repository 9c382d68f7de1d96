// Converts a decoded value to the `DecodeResult` form that the message list and filters use. The module does no I/O.

import { encodeHex } from '../../core/encoding/bytes.ts';
import { SchemaDecodeError } from '../schemas/byte-reader.ts';
import { InvalidSchema } from '../schemas/invalid-schema.ts';
import { printDecodedValue } from '../schemas/value-json.ts';
import type { DecodeResult } from './decoders.ts';

export type DecodedValue = {
  readonly value: unknown;
  readonly format: string;
  readonly note: string | null;
  readonly flaw?: string | undefined;
  readonly typed?: () => unknown;
  readonly exact?: () => unknown;
};

/**
 * Decodes bytes with `read`. If it throws SchemaDecodeError or InvalidSchema, returns the bytes as hex with the reason.
 */
export function decodeOrFallBackToHex(
  bytes: Uint8Array,
  isCut: boolean | undefined,
  read: () => DecodedValue,
): DecodeResult {
  try {
    return new LazyDecoded(read());
  } catch (error) {
    if (!(error instanceof SchemaDecodeError || error instanceof InvalidSchema)) throw error;
    const problem = isCut ? `only its first ${bytes.length} bytes are loaded` : error.message;
    return { text: encodeHex(bytes), kind: 'hex', problem };
  }
}

/**
 * A decoded value that is serialized only when `text` is read, because filter expressions need only the value. `text`
 * is a getter on the instance rather than the prototype, so that an object spread includes it. All instances share one
 * getter function, because creating one per instance doubled the time of a search.
 */
class LazyDecoded implements DecodeResult {
  declare readonly text: string;
  readonly kind = 'json';
  readonly problem = null;
  readonly format: string;
  readonly note: string | null;
  readonly flaw: string | undefined;
  readonly value: unknown;
  readonly typed: (() => string) | undefined;
  readonly exactText: (() => string) | undefined;
  #printed: string | undefined;

  constructor({ value, format, note, flaw, typed, exact }: DecodedValue) {
    this.format = format;
    this.note = note;
    this.flaw = flaw;
    this.value = value;
    this.typed = typed && (() => printDecodedValue(typed()));
    this.exactText = exact && (() => printDecodedValue(exact()));
    Object.defineProperty(this, 'text', lazyText);
  }

  print(): string {
    return (this.#printed ??= printDecodedValue(this.value));
  }
}

const lazyText = {
  enumerable: true,
  get(this: LazyDecoded): string {
    return this.print();
  },
};
