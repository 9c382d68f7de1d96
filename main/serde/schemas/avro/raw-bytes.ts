// Confluent's serializers write a value whose whole schema is `bytes` as it is, without the length that Avro puts
// before it. These functions convert between that form and Avro's. Pure.

import { ByteReader } from '../byte-reader.ts';
import { ByteWriter } from '../byte-writer.ts';

export function addLengthPrefix(raw: Uint8Array): Uint8Array<ArrayBuffer> {
  const out = new ByteWriter();
  out.zigzag(raw.length);
  out.bytes(raw);
  return out.written();
}

export function stripLengthPrefix(encoded: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
  const reader = new ByteReader(encoded);
  reader.zigzag('a length');
  return encoded.slice(reader.at);
}
