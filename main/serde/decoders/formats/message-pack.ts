// Decodes MessagePack. The module does no I/O.

import { decode, decodeTimestampToTimeSpec, EXT_TIMESTAMP, type DecoderOptions } from '@msgpack/msgpack';
import { SchemaDecodeError } from '../../schemas/byte-reader.ts';
import { formatEpochNanoseconds } from '../../schemas/date-times.ts';
import { TimeValue } from '../../schemas/typed-values.ts';
import { decodeMessagePackOrCbor } from './library-values.ts';

const options: DecoderOptions = {
  useBigInt64: true,
  // The conversion limits the depth for both formats, and allows more than the library's default.
  maxDepth: Number.MAX_SAFE_INTEGER,
  extensionCodec: { tryToEncode: () => null, decode: readExtension },
};

/** Decodes one MessagePack value. Throws SchemaDecodeError if the bytes are invalid. */
export function readMessagePack(bytes: Uint8Array): unknown {
  if (!isMessagePack(bytes)) throw new SchemaDecodeError('not MessagePack: the bytes are not exactly one value');
  // The library returns maps as plain objects, which would reorder numeric keys and merge 1 with "1". Store the real
  // keys in this array, and give the library the stand-in names `#0`, `#1` and so on.
  const keys: unknown[] = [];
  const mapKeyConverter = (key: unknown): string => `#${keys.push(key) - 1}`;
  return decodeMessagePackOrCbor(
    'MessagePack',
    () => decode(bytes, { ...options, mapKeyConverter }),
    (property) => keys[Number(String(property).slice(1))],
  );
}

function readExtension(data: Uint8Array, type: number): unknown {
  const time = type === EXT_TIMESTAMP ? decodeTimestampToTimeSpec(data) : null;
  const text = time && formatEpochNanoseconds(BigInt(time.sec) * 1_000_000_000n + BigInt(time.nsec));
  return text === null ? new Map([[`extension ${type}`, data]]) : new TimeValue(text);
}

/**
 * Sizes for the MessagePack type bytes 0xc0 to 0xdf. After its type byte, a value has a length field of `lengthBytes`
 * bytes, then `fixedBytes` bytes (8 for a double), then any variable-length data.
 */
const lengthBytes = [0, 0, 0, 0, 1, 2, 4, 1, 2, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 4, 2, 4, 2, 4];
const fixedBytes = [0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, 2, 3, 5, 9, 17, 0, 0, 0, 0, 0, 0, 0];

/**
 * Whether the bytes hold exactly one MessagePack value, judging by its declared lengths. Check this before decoding:
 * the library allocates each array at its declared length, so a small record could exhaust the memory.
 */
export function isMessagePack(bytes: Uint8Array): boolean {
  let [at, pending] = [0, 1];
  for (; pending > 0 && pending <= bytes.length - at; pending--) {
    const first = bytes[at++] ?? 0;
    if (first < 0x80 || first >= 0xe0) continue;
    if (first < 0xa0) pending += (first & 0x0f) * (first < 0x90 ? 2 : 1);
    else if (first < 0xc0) at += first & 0x1f;
    else {
      let length = 0;
      for (let count = lengthBytes[first - 0xc0] ?? 0; count > 0; count--) length = length * 256 + (bytes[at++] ?? 0);
      if (first >= 0xdc) pending += length * (first < 0xde ? 1 : 2);
      else at += length + (fixedBytes[first - 0xc0] ?? 0);
    }
  }
  return pending === 0 && at === bytes.length;
}
