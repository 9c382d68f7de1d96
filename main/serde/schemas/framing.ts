// Writes the schema id of a message as Confluent's serializers do, either as a payload prefix or as a record header.
// The module does no I/O.

import { parseHexText } from './byte-text.ts';
import { ByteWriter } from './byte-writer.ts';

/** Shared by all calls, because allocating a writer would take longer than framing a record. */
const prefixWriter = new ByteWriter();

/**
 * Prefixes a payload with Confluent's framing: a zero byte, the schema id and, for Protobuf, the message indexes.
 * `messageIndexes` starts with the outermost message, and is null for other formats.
 */
export function addConfluentFraming(
  id: number,
  messageIndexes: readonly number[] | null,
  payload: Uint8Array,
): Uint8Array<ArrayBuffer> {
  const out = prefixWriter;
  out.truncate(0);
  out.byte(0);
  for (let shift = 24; shift >= 0; shift -= 8) out.byte((id >>> shift) & 0xff);
  writeMessageIndexes(out, messageIndexes);
  return out.toPooledBytes(payload);
}

export type SchemaHeaderName = '__key_schema_id' | '__value_schema_id';

/**
 * Builds the value of the `__key_schema_id` or `__value_schema_id` header. The header identifies the schema by GUID, so
 * the payload needs no prefix.
 */
export function encodeSchemaHeader(guid: string, messageIndexes: readonly number[] | null): Uint8Array<ArrayBuffer> {
  const out = new ByteWriter();
  out.byte(1);
  out.bytes(parseHexText(`0x${guid.replaceAll('-', '')}`) ?? new Uint8Array());
  writeMessageIndexes(out, messageIndexes);
  return out.toBytes();
}

/**
 * Writes the number of Protobuf message indexes and then the indexes. The common case [0], the file's first message, is
 * written as a single zero byte.
 */
function writeMessageIndexes(out: ByteWriter, messageIndexes: readonly number[] | null): void {
  if (messageIndexes === null) return;
  if (messageIndexes.length === 1 && messageIndexes[0] === 0) return out.byte(0);
  out.zigzag(messageIndexes.length);
  for (const index of messageIndexes) out.zigzag(index);
}
