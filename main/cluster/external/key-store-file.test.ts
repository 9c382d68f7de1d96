import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createCertificateAuthority } from '../security/certificates.ts';
import { convertKeyStoreToPem } from './key-store-file.ts';

const stores = new URL('../../wire/net/tls/key-stores/fixtures/', import.meta.url);
const store = (name: string): Uint8Array => readFileSync(new URL(name, stores));
const subject = (pem: string | null): string => new X509Certificate(pem ?? '').subject;

test.each([
  ['broker.jks', 'other1'],
  ['broker.p12', null],
])('the key store %s yields a certificate and its private key', (name, keyPassword) => {
  const { chain, privateKey } = convertKeyStoreToPem(store(name), null, { password: 'secret', keyPassword });
  expect(subject(chain)).toBe('CN=broker');
  expect(privateKey).toMatch(/^-----BEGIN PRIVATE KEY-----/);
});

test.each(['trust.jks', 'trust.p12'])('the trust store %s yields its trusted certificates', (name) => {
  const opened = convertKeyStoreToPem(store(name), null, { password: 'secret', keyPassword: null });
  expect(subject(opened.trusted)).toBe('CN=Test authority');
  expect(opened).toMatchObject({ chain: null, privateKey: null });
});

test('a PEM certificate can be combined with a separate key file', async () => {
  const { certificate, privateKey } = await createCertificateAuthority('CN=a', { startsMs: 0, endsMs: 1e12 });
  const noPasswords = { password: null, keyPassword: null };
  expect(convertKeyStoreToPem(Buffer.from(certificate), null, noPasswords)).toMatchObject({
    chain: null,
    privateKey: null,
  });
  const opened = convertKeyStoreToPem(Buffer.from(certificate), Buffer.from(privateKey), noPasswords);
  expect(subject(opened.chain)).toBe('CN=a');
  expect(opened.privateKey).toMatch(/^-----BEGIN PRIVATE KEY-----/);
});

test('a wrong or missing password gives a readable error', () => {
  const open = (password: string | null) => () =>
    convertKeyStoreToPem(store('broker.p12'), null, { password, keyPassword: null });
  expect(open('guessed')).toThrow(/password was incorrect/);
  expect(open(null)).not.toThrow(/undefined/);
});
