// How a message names its schema, as Confluent's serializers write it: in front of the bytes, or in a header beside them. Pure.

import { bytesOfHexText } from './byte-text.ts';
import { ByteWriter } from './byte-writer.ts';

/** `places`: of a Protobuf message in its file, from outside to inside; null for other formats. */
export function framed(id: number, places: readonly number[] | null, payload: Uint8Array): Uint8Array<ArrayBuffer> {
  const out = new ByteWriter();
  out.byte(0);
  for (const shift of [24, 16, 8, 0]) out.byte((id >>> shift) & 0xff);
  writePlaces(out, places);
  out.bytes(payload);
  return out.written();
}

export type HeaderName = '__key_schema_id' | '__value_schema_id';

/** The value of that header, for clients that keep the bytes bare. */
export function schemaHeader(guid: string, places: readonly number[] | null): Uint8Array<ArrayBuffer> {
  const out = new ByteWriter();
  out.byte(1);
  out.bytes(bytesOfHexText(`0x${guid.replaceAll('-', '')}`) ?? new Uint8Array());
  writePlaces(out, places);
  return out.written();
}

/** How many and which, but a single 0 for the first message, which is what most files have. */
function writePlaces(out: ByteWriter, places: readonly number[] | null): void {
  if (places === null) return;
  if (places.length === 1 && places[0] === 0) return out.byte(0);
  out.zigzag(places.length);
  for (const place of places) out.zigzag(place);
}
