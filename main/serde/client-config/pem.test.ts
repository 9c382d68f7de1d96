import { createPrivateKey, generateKeyPairSync } from 'node:crypto';
import { expect, test } from 'vitest';
import { fileToPem } from './pem.ts';

test('an encrypted PKCS #8 key in DER format is converted to an encrypted PEM key, not to a certificate', () => {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const der = privateKey.export({ type: 'pkcs8', format: 'der', cipher: 'aes-256-cbc', passphrase: 'secret' });
  const pem = fileToPem(der) ?? '';
  expect(pem).toContain('BEGIN ENCRYPTED PRIVATE KEY');
  expect(createPrivateKey({ key: pem, passphrase: 'secret' }).equals(privateKey)).toBe(true);
});
