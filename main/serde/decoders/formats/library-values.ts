// Converts what the MessagePack and CBOR libraries return to the values of Highwater's decoders. Pure.

import { errorMessage } from '../../../core/error-message.ts';
import { hexText, SchemaProblem, toNumberIfSafe } from '../../schemas/byte-reader.ts';
import { DecimalValue, TimeValue } from '../../schemas/typed-values.ts';
import { jsonOfValue } from '../../schemas/value-json.ts';

const depthMax = 200;

/**
 * Calls a library's decoder in `read` and converts its result. `keyOf` converts a map key to a member name. Throws
 * SchemaProblem if `read` fails.
 */
export function decodeWithLibrary(
  format: string,
  read: () => unknown,
  keyOf: (key: unknown) => string = keyText,
): unknown {
  const convert = (value: unknown, depth: number): unknown => {
    if (depth > depthMax) throw new Error('the value is nested too deeply');
    if (typeof value === 'bigint') return toNumberIfSafe(value);
    if (typeof value !== 'object' || value === null) return value ?? null;
    if (value instanceof DecimalValue || value instanceof TimeValue) return value;
    if (value instanceof Uint8Array) return hexText(value);
    if (Array.isArray(value)) return value.map((item) => convert(item, depth + 1));
    const isMap = value instanceof Map;
    const entries: Iterable<readonly [unknown, unknown]> = isMap ? value : Object.entries(value);
    const nameOf = (key: unknown): string => (isMap ? keyText(convert(key, depth + 1)) : keyOf(key));
    return new Map(Array.from(entries, ([key, each]) => [nameOf(key), convert(each, depth + 1)]));
  };
  try {
    return convert(read(), 0);
  } catch (error) {
    throw new SchemaProblem(`not ${format}: ${errorMessage(error).replace(/^CBOR decode error: /, '')}`, {
      cause: error,
    });
  }
}

/** Converts a map key to text. MessagePack and CBOR allow keys of any type. */
export function keyText(key: unknown): string {
  if (key instanceof Uint8Array) return hexText(key);
  return typeof key === 'string' ? key : jsonOfValue(key);
}
