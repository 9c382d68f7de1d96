// Converts BER to DER, because the key store parsers read only DER. Bouncy Castle (used by KeyStore Explorer) and
// Firefox write key stores in BER. Unlike DER, BER allows elements of indefinite length and octet strings that are
// split into parts.

import { DerError, parseDerElements, type DerElement } from '../der.ts';

const constructed = 0x20;
const octets = 0x04;
const indefiniteLength = 0x80;
/** The nesting limit. Real key stores are nested about a dozen levels deep. */
const depthMax = 50;

type ReadResult = { readonly der: Buffer; readonly end: number };

/**
 * Converts a sequence of BER elements to a form that `parseDerElements` can read. The result is not strict DER, because
 * lengths may not be minimally encoded. Throws DerError.
 */
export function berToDer(ber: Buffer): Buffer {
  return readElements(ber, 0, ber.length, 0).der;
}

/** Returns the bytes of an octet string. If BER has split the string into parts, they are joined. */
export function readOctetString({ tag, content }: Pick<DerElement, 'tag' | 'content'>): Buffer {
  return (tag & constructed) === 0 ? content : Buffer.concat(parseDerElements(content).map(readOctetString));
}

/** Reads consecutive BER elements from `start` to `end`. If `end` is null, reads until the end-of-contents marker. */
function readElements(ber: Buffer, start: number, end: number | null, depth: number): ReadResult {
  if (depth > depthMax) throw new DerError('elements are nested too deeply');
  const found: Buffer[] = [];
  let at = start;
  while (end === null || at < end) {
    if (at + 2 > ber.length) throw new DerError('the data ends inside an element');
    if (end === null && ber.readUInt16BE(at) === 0) return { der: Buffer.concat(found), end: at + 2 };
    const next = readElement(ber, at, depth);
    found.push(next.der);
    at = next.end;
  }
  return { der: Buffer.concat(found), end: at };
}

function readElement(ber: Buffer, at: number, depth: number): ReadResult {
  const tag = ber.readUInt8(at);
  if (ber[at + 1] !== indefiniteLength) {
    const [first] = parseDerElements(ber.subarray(at), 1);
    if (first === undefined) throw new DerError('an element is missing');
    const end = at + first.whole.length;
    if ((tag & constructed) === 0) return { der: first.whole, end };
    return { der: encodeElement(tag, readElements(first.content, 0, first.content.length, depth + 1).der), end };
  }
  const { der, end } = readElements(ber, at + 2, null, depth + 1);
  return { der: encodeElement(tag, der), end };
}

function encodeElement(tag: number, content: Buffer): Buffer {
  if (tag === (octets | constructed)) return encodeElement(octets, readOctetString({ tag, content }));
  const { length } = content;
  if (length < indefiniteLength) return Buffer.concat([Buffer.of(tag, length), content]);
  const header = Buffer.of(tag, indefiniteLength | 4, 0, 0, 0, 0);
  header.writeUInt32BE(length, 2);
  return Buffer.concat([header, content]);
}
