import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeTextFile } from '../../serde/file-text.ts';
import { createCertificateAuthority } from '../security/certificates.ts';
import { certificatesToPem, privateKeyToPem } from './user-certificates.ts';

const fixture = (name: string): Uint8Array => readFileSync(new URL(`fixtures/${name}`, import.meta.url));
const subject = (pem: string): string => new X509Certificate(pem).subject;

test.each(['ca.der', 'ca-indented.pem', 'ca-oneline.pem', 'ca-escaped.pem'])(
  'a certificate is read from %s',
  (name) => {
    const pem = certificatesToPem(fixture(name), name);
    expect(subject(pem)).toBe('CN=Highwater authority');
    // The result is the same for pasted text, and for the Base64 form that Kubernetes secrets use.
    if (!name.endsWith('.der')) expect(certificatesToPem(decodeTextFile(fixture(name)), 'it')).toBe(pem);
    expect(certificatesToPem(Buffer.from(pem).toString('base64'), 'it')).toBe(pem);
  },
);

test('a certificate chain stays in order, and a private key is read from PEM or DER', async () => {
  const authority = await createCertificateAuthority('CN=a', { startsMs: 0, endsMs: 1e12 });
  const other = certificatesToPem(fixture('ca.der'), 'it');
  const chain = certificatesToPem(`Bag Attributes\n  x: 1\n${authority.certificate}\n${other}`, 'it');
  expect(chain.match(/-----BEGIN/g)).toHaveLength(2);
  expect(subject(chain)).toBe('CN=a');
  const key = privateKeyToPem(authority.privateKey, 'it');
  const der = Buffer.from(key.replaceAll(/-----.*-----|\s/g, ''), 'base64');
  expect(privateKeyToPem(der, 'key.der')).toBe(key);
  expect(() => certificatesToPem(key, 'ca.pem')).toThrow('no certificate can be read in ca.pem');
});

test('input without a valid certificate or key is rejected', () => {
  const pem = certificatesToPem(fixture('ca.der'), 'it');
  const cut = pem.replace(/(.{64}\n){2}/, '');
  for (const text of ['', 'hello', '-----BEGIN CERTIFICATE-----', cut]) {
    expect(() => certificatesToPem(text, 'the authority')).toThrow('no certificate can be read in the authority');
  }
  expect(() => privateKeyToPem(pem, 'key.pem')).toThrow('no private key can be read in key.pem');
});
