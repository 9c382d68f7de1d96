// Builds Avro container files for tests.

import { crc32, deflateRawSync } from 'node:zlib';
import { ByteWriter } from '../schemas/byte-writer.ts';

export type AvroBlock = { readonly count: number; readonly bytes: Uint8Array };

const sync = Buffer.from('0123456789abcdef');

/** Encodes the arguments as Avro values: a number as a long, and a string or bytes with a length prefix. */
export function encodeAvroValues(...values: readonly (number | string | Uint8Array)[]): Uint8Array {
  const writer = new ByteWriter();
  for (const value of values) {
    const bytes = typeof value === 'number' ? null : Buffer.from(value);
    writer.zigzag(bytes?.length ?? Number(value));
    if (bytes !== null) writer.bytes(bytes);
  }
  return writer.toBytes();
}

/** Builds an Avro container file. Blocks are compressed only if the codec is `deflate` or `snappy`. */
export function buildAvroFile(schema: unknown, codec: string, blocks: readonly AvroBlock[]): Buffer {
  const header = encodeAvroValues(2, 'avro.schema', JSON.stringify(schema), 'avro.codec', codec, 0);
  const compress = codec === 'deflate' ? deflateRawSync : codec === 'snappy' ? snappyLiterals : null;
  const body = blocks.flatMap(({ count, bytes }) => [encodeAvroValues(count, compress?.(bytes) ?? bytes), sync]);
  return Buffer.concat([Buffer.from('Obj\x01'), header, sync, ...body]);
}

/** Encodes a Snappy block without compression, using one literal per byte, and appends Avro's checksum. */
function snappyLiterals(bytes: Uint8Array): Uint8Array {
  const writer = new ByteWriter();
  writer.varint(bytes.length);
  for (const byte of bytes) writer.bytes(Uint8Array.of(0, byte));
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32BE(crc32(bytes));
  writer.bytes(checksum);
  return writer.toBytes();
}
