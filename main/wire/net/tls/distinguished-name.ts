// Formats a certificate's subject as Java's X500Principal.getName() does (RFC 2253), because ACLs and principal mapping
// rules match on that form. The parts are written in the reverse of their order in the certificate. An attribute that
// has no keyword in the RFC is written as an object identifier with a hex value.

import { DerError, parseDerElements, decodeObjectIdentifier, type DerElement } from './der.ts';

/**
 * The attribute keywords of RFC 2253, by object identifier. Java's getName() uses no other keywords, not even
 * emailAddress.
 */
const keywords: Readonly<Record<string, string>> = {
  '2.5.4.3': 'CN',
  '2.5.4.6': 'C',
  '2.5.4.7': 'L',
  '2.5.4.8': 'ST',
  '2.5.4.9': 'STREET',
  '2.5.4.10': 'O',
  '2.5.4.11': 'OU',
  '0.9.2342.19200300.100.1.1': 'UID',
  '0.9.2342.19200300.100.1.25': 'DC',
};

/**
 * The DER tags of the string types: UTF8String, PrintableString, T61String, IA5String, GeneralString and BMPString. All
 * of them are decoded as UTF-8, as in Java 21. Java 25 does that only for UTF8String.
 */
const textTags: readonly number[] = [0x0c, 0x13, 0x14, 0x16, 0x1b, 0x1e];

const explicitVersionTag = 0xa0;

/** Returns the subject of a DER-encoded X.509 certificate. Throws DerError. */
export function readCertificateSubject(certificate: Uint8Array): string {
  const [root] = parseDerElements(Buffer.from(certificate));
  const [toBeSigned] = parseDerElements(root?.content);
  const fields = parseDerElements(toBeSigned?.content);
  // The first fields are: version (optional), serialNumber, signature, issuer, validity, subject.
  const subject = fields[fields[0]?.tag === explicitVersionTag ? 5 : 4];
  return parseDerElements(subject?.content)
    .map((set) => parseDerElements(set.content).map(formatAttribute).join('+'))
    .reverse()
    .join(',');
}

function formatAttribute(sequence: DerElement): string {
  const [type, value] = parseDerElements(sequence.content);
  if (type === undefined || value === undefined) throw new DerError('a name without its value');
  const oid = decodeObjectIdentifier(type.content);
  const keyword = keywords[oid];
  const isText = keyword !== undefined && textTags.includes(value.tag);
  return `${keyword ?? oid}=${isText ? escaped(value.content.toString('utf8')) : `#${value.whole.toString('hex')}`}`;
}

/** Escapes special characters, NUL, and leading or trailing spaces. */
function escaped(text: string): string {
  const inner = text.replaceAll(/[,=+<>#;"\\]/g, String.raw`\$&`).replaceAll('\0', String.raw`\00`);
  const escapeEach = (spaces: string): string => spaces.replaceAll(/./gs, String.raw`\$&`);
  return inner.replace(/^[ \r]+/, escapeEach).replace(/(?<=[^ \r])[ \r]+$/, escapeEach);
}
