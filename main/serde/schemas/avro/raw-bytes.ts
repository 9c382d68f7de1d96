// When a value's whole Avro schema is `bytes`, Confluent's serializers write the raw bytes without Avro's length
// prefix. These functions add and remove that prefix. The module does no I/O.

import { ByteReader } from '../byte-reader.ts';
import { ByteWriter } from '../byte-writer.ts';

export function addLengthPrefix(raw: Uint8Array): Uint8Array<ArrayBuffer> {
  const out = new ByteWriter();
  out.zigzag(raw.length);
  out.bytes(raw);
  return out.toBytes();
}

export function stripLengthPrefix(encoded: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
  const reader = new ByteReader(encoded);
  reader.zigzag('a length');
  return encoded.slice(reader.at);
}
