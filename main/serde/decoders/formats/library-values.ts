// Converts the output of the MessagePack and CBOR libraries to the value types that Highwater's decoders use. The
// module does no I/O.

import { errorMessage } from '../../../core/error-message.ts';
import { formatPrefixedHex, SchemaDecodeError, toNumberIfSafe } from '../../schemas/byte-reader.ts';
import { DecimalValue, TimeValue } from '../../schemas/typed-values.ts';
import { printDecodedValue } from '../../schemas/value-json.ts';

const depthMax = 200;

/**
 * Calls `read`, which runs a library's decoder, and converts the result. For a library that returns maps as plain
 * objects, `keyOf` converts a property name back to the original map key. Throws SchemaDecodeError if `read` fails.
 */
export function decodeMessagePackOrCbor(
  format: string,
  read: () => unknown,
  keyOf = (property: unknown) => property,
): unknown {
  const convert = (value: unknown, depth: number): unknown => {
    if (depth > depthMax) throw new Error('the value is nested too deeply');
    if (typeof value === 'bigint') return toNumberIfSafe(value);
    if (typeof value !== 'object' || value === null) return value ?? null;
    if (value instanceof DecimalValue || value instanceof TimeValue) return value;
    if (value instanceof Uint8Array) return formatPrefixedHex(value);
    if (Array.isArray(value)) return value.map((item) => convert(item, depth + 1));
    const isMap = value instanceof Map;
    const entries: Iterable<readonly [unknown, unknown]> = isMap ? value : Object.entries(value);
    return mapWithUniqueNames(
      Array.from(entries, ([key, each]) => [
        keyText(convert(isMap ? key : keyOf(key), depth + 1)),
        convert(each, depth + 1),
      ]),
    );
  };
  try {
    return convert(read(), 0);
  } catch (error) {
    throw new SchemaDecodeError(`not ${format}: ${errorMessage(error).replace(/^CBOR decode error: /, '')}`, {
      cause: error,
    });
  }
}

/** Converts a map key to text. MessagePack and CBOR allow keys of any type. */
function keyText(key: unknown): string {
  return typeof key === 'string' ? key : printDecodedValue(key);
}

/**
 * Builds a Map without losing entries whose keys have the same text, such as 1 and "1". Later duplicates are numbered:
 * `1`, `1 (2)`.
 */
function mapWithUniqueNames(entries: readonly (readonly [string, unknown])[]): Map<string, unknown> {
  const byName = new Map(entries);
  if (byName.size === entries.length) return byName;
  const unique = new Map<string, unknown>();
  const lastNumbers = new Map<string, number>();
  for (const [name, value] of entries) {
    let number = (lastNumbers.get(name) ?? 0) + 1;
    while (number > 1 && byName.has(`${name} (${number})`)) number += 1;
    lastNumbers.set(name, number);
    unique.set(number === 1 ? name : `${name} (${number})`, value);
  }
  return unique;
}
