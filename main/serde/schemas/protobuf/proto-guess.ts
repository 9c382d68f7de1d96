// Decodes Protobuf without a schema. Fields are listed by number, and length-delimited values are tried as text, then
// as a message, and otherwise shown as hex. The module does no I/O.

import { fieldNumberMax } from './proto-file.ts';
import { decodeUtf8 } from '../../../core/encoding/bytes.ts';
import { ByteReader, toNumberIfSafe, formatPrefixedHex, SchemaDecodeError } from '../byte-reader.ts';
import type { DecodedObject } from '../value-json.ts';

const depthMax = 100;
/** The wire types of the two tags that enclose a proto2 group. */
export const proto2GroupWireTypes = { start: 3, end: 4 } as const;

type Tag = readonly [number: number, wire: number];

export function decodeProtobufWithoutSchema(bytes: Uint8Array, from: number): unknown {
  return readFields(new ByteReader(bytes, from), 0);
}

/**
 * Reads fields up to the end of the input. Inside a proto2 group, `group` is the group's field number, and reading
 * stops at its end tag.
 */
function readFields(reader: ByteReader, depth: number, group: number | null = null): DecodedObject {
  const result: DecodedObject = new Map();
  while (group !== null || reader.remaining > 0) {
    const [number, wire] = readTag(reader);
    if (wire === proto2GroupWireTypes.end && number === group) break;
    const value = readUnknownField(reader, [number, wire], depth);
    const known = result.get(`${number}`);
    result.set(`${number}`, known === undefined ? value : [...asList(known), value]);
  }
  return result;
}

export function readUnknownField(reader: ByteReader, [number, wire]: Tag, depth = 0): unknown {
  switch (wire) {
    case proto2GroupWireTypes.start:
      if (depth >= depthMax) reader.fail('groups are nested too deeply');
      return readFields(reader, depth + 1, number);
    case 0:
      return toNumberIfSafe(BigInt.asIntN(64, reader.varint('a varint')));
    case 1:
      return toNumberIfSafe(reader.fixed64());
    case 5:
      return reader.fixed32();
    case 2:
      return guess(readLengthDelimited(reader), depth);
    default:
      return reader.fail(`wire type ${wire} is invalid: these bytes are not Protobuf`);
  }
}

function guess(bytes: Uint8Array, depth: number): unknown {
  const text = decodeUtf8(bytes);
  if (text !== null && !/[\u0000-\u0008\u000e-\u001f]/.test(text)) return text;
  if (depth >= depthMax) return formatPrefixedHex(bytes);
  try {
    return readFields(new ByteReader(bytes), depth + 1);
  } catch (error) {
    if (!(error instanceof SchemaDecodeError)) throw error;
    return formatPrefixedHex(bytes);
  }
}

export function readLengthDelimited(reader: ByteReader): Uint8Array {
  return reader.take(Number(reader.varint('a length')), 'a field');
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : value === undefined ? [] : [value];
}

export function readTag(reader: ByteReader): Tag {
  const short = reader.shortVarint();
  if (short >= 8) return [short >> 3, short & 7];
  const tag = short >= 0 ? BigInt(short) : reader.varint('a tag');
  const number = Number(tag >> 3n);
  if (number < 1 || number > fieldNumberMax)
    reader.fail(`field number ${number} is invalid: these bytes are not a message of this type`);
  return [number, Number(tag & 7n)];
}
