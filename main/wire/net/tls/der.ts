// A minimal reader for DER, the tag-length-value encoding of certificates and key stores.

/** The input is not valid DER or does not have the expected structure. */
export class DerError extends Error {
  override readonly name = 'DerError';
}

export type DerElement = { readonly tag: number; readonly content: Buffer; readonly whole: Buffer };

/** Parses up to `countMax` consecutive elements. Throws DerError. */
export function parseDerElements(content: Buffer | undefined, countMax = Infinity): DerElement[] {
  const found: DerElement[] = [];
  if (content === undefined) throw new DerError('an element is missing');
  let at = 0;
  while (at < content.length && found.length < countMax) {
    const first = content[at + 1] ?? 0;
    const lengthBytes = first < 0x80 ? 0 : first & 0x7f;
    const begin = at + 2 + lengthBytes;
    const length = lengthBytes === 0 ? first : lengthBytes <= 4 ? readLength(content, at + 2, lengthBytes) : Infinity;
    if (begin + length > content.length) throw new DerError('the data ends inside an element');
    const end = begin + length;
    found.push({ tag: content[at] ?? 0, content: content.subarray(begin, end), whole: content.subarray(at, end) });
    at = end;
  }
  return found;
}

function readLength(content: Buffer, at: number, count: number): number {
  return at + count > content.length ? Infinity : content.readUIntBE(at, count);
}

/** Decodes an object identifier into dotted form, such as `1.2.840.113549.1.7.1`. */
export function decodeObjectIdentifier(content: Buffer): string {
  const arcs: number[] = [];
  let arc = 0;
  for (const byte of content) {
    arc = arc * 128 + (byte & 0x7f);
    if (byte >= 0x80) continue;
    // The first encoded number holds the first two components of the identifier, as 40 × first + second.
    if (arcs.length === 0) arcs.push(Math.min(Math.floor(arc / 40), 2), arc - 40 * Math.min(Math.floor(arc / 40), 2));
    else arcs.push(arc);
    arc = 0;
  }
  return arcs.join('.');
}
