// Identifies a message's schema as Confluent's serializers do, either in a payload prefix or in a header. Pure.

import { parseHexText } from './byte-text.ts';
import { ByteWriter } from './byte-writer.ts';

/**
 * Prefixes a payload with Confluent's framing: a zero byte, the schema id and, for Protobuf, the message indexes.
 * `messageIndexes` starts with the outermost message, and is null for other formats.
 */
export function addConfluentFraming(
  id: number,
  messageIndexes: readonly number[] | null,
  payload: Uint8Array,
): Uint8Array<ArrayBuffer> {
  const out = new ByteWriter();
  out.byte(0);
  for (const shift of [24, 16, 8, 0]) out.byte((id >>> shift) & 0xff);
  writeMessageIndexes(out, messageIndexes);
  out.bytes(payload);
  return out.written();
}

export type SchemaHeaderName = '__key_schema_id' | '__value_schema_id';

/** Builds the value of a schema header, for clients that write the payload without framing. */
export function encodeSchemaHeader(guid: string, messageIndexes: readonly number[] | null): Uint8Array<ArrayBuffer> {
  const out = new ByteWriter();
  out.byte(1);
  out.bytes(parseHexText(`0x${guid.replaceAll('-', '')}`) ?? new Uint8Array());
  writeMessageIndexes(out, messageIndexes);
  return out.written();
}

/** Writes the count and the message indexes. The common case of the first message is abbreviated to a single 0. */
function writeMessageIndexes(out: ByteWriter, messageIndexes: readonly number[] | null): void {
  if (messageIndexes === null) return;
  if (messageIndexes.length === 1 && messageIndexes[0] === 0) return out.byte(0);
  out.zigzag(messageIndexes.length);
  for (const index of messageIndexes) out.zigzag(index);
}
