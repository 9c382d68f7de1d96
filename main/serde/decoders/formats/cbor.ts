// Decodes CBOR (RFC 8949). The module does no I/O.

import { decode, type DecodeOptions } from 'cborg';
import { formatEpochNanoseconds, parseDateTime } from '../../schemas/date-times.ts';
import { decodeTwosComplement } from '../../schemas/decimals.ts';
import { DecimalValue, TimeValue } from '../../schemas/typed-values.ts';
import { decodeMessagePackOrCbor } from './library-values.ts';

/** Supplies a decoder for every tag number, because the CBOR library rejects a tag that has none. */
const tags: NonNullable<DecodeOptions['tags']> = new Proxy(
  {},
  {
    get: (_, tag) => (content: () => unknown) => {
      const value = content();
      return readTagged(String(tag), value) ?? new Map([[`tag ${String(tag)}`, value]]);
    },
  },
);

/** Decodes one CBOR value. Throws SchemaDecodeError if the bytes are invalid. */
export function readCbor(bytes: Uint8Array): unknown {
  return decodeMessagePackOrCbor('CBOR', () => decode(bytes, { useMaps: true, rejectDuplicateMapKeys: true, tags }));
}

/**
 * Converts the content of a known CBOR tag, such as a date or a big integer. Returns null for an unknown tag or for
 * content that is invalid for the tag.
 */
function readTagged(tag: string, value: unknown): unknown {
  switch (tag) {
    case '0':
    case '1004':
      return typeof value === 'string' && parseDateTime(value) !== null ? new TimeValue(value) : null;
    case '1': {
      const text = Number.isFinite(value)
        ? formatEpochNanoseconds(BigInt(Math.round(Number(value) * 1e6)) * 1000n)
        : null;
      return text === null ? null : new TimeValue(text);
    }
    case '2':
    case '3': {
      const size = value instanceof Uint8Array ? decodeTwosComplement(Uint8Array.from([0, ...value])) : null;
      return size === null || tag === '2' ? size : -1n - size;
    }
    case '4': {
      const [exponent, mantissa]: readonly unknown[] = Array.isArray(value) ? value : [];
      const isWhole = typeof mantissa === 'bigint' || (typeof mantissa === 'number' && Number.isInteger(mantissa));
      return isWhole ? DecimalValue.of(BigInt(mantissa), -Number(exponent)) : null;
    }
    // The self-description tag only marks the bytes as CBOR.
    case '55799':
      return value;
    default:
      return null;
  }
}
