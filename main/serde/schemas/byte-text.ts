// Bytes in a JSON text: as hex, in which readers show them, or in the way of each format. Pure.

import { bytesOfBase64 } from '../../core/bytes.ts';

/** Null: the text does not begin with 0x, or is not pairs of digits. */
export function bytesOfHexText(text: string): Uint8Array<ArrayBuffer> | null {
  if (!/^0x(?:[0-9a-f]{2})*$/i.test(text)) return null;
  return Uint8Array.from(text.slice(2).match(/../g) ?? [], (pair) => parseInt(pair, 16));
}

/** Avro's own way is a character for each byte. Null: a character has no byte. */
export function bytesOfCharacters(text: string): Uint8Array<ArrayBuffer> | null {
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code > 0xff) return null;
    bytes[at] = code;
  }
  return bytes;
}

export function avroBytes(text: string): Uint8Array<ArrayBuffer> | null {
  return bytesOfHexText(text) ?? bytesOfCharacters(text);
}

/** Protobuf's own way is Base64, also the one for addresses. */
export function protobufBytes(text: string): Uint8Array<ArrayBuffer> | null {
  const hex = bytesOfHexText(text);
  if (hex !== null) return hex;
  try {
    return bytesOfBase64(text.replaceAll('-', '+').replaceAll('_', '/'));
  } catch {
    return null;
  }
}
