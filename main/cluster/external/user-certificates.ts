// Normalizes user-supplied certificates and keys to PEM and validates them before any handshake, so that an unreadable
// file is not reported as a broker problem.

import { createPrivateKey, X509Certificate } from 'node:crypto';
import { fileToPem, normalizePemText } from '../../serde/client-config/pem.ts';
import { ClusterError } from '../cluster-error.ts';

const certificatePattern = /-----BEGIN (?:X509 |TRUSTED )?CERTIFICATE-----[\s\S]*?-----END [A-Z0-9 ]+-----\n/g;

/** Pasted text, or the bytes of a file. */
type CertificateInput = string | Uint8Array;
const pemOf = (given: CertificateInput): string | null =>
  typeof given === 'string' ? normalizePemText(given) : fileToPem(given);

/**
 * Returns the certificates as PEM, or throws ClusterError. `sourceName` names the field or file in the error message.
 */
export function certificatesToPem(given: CertificateInput, sourceName: string): string {
  const pem = pemOf(given) ?? '';
  const found = pem.match(certificatePattern) ?? [];
  for (const each of found) {
    try {
      void new X509Certificate(each);
    } catch (error) {
      throw unreadablePemError('certificate', sourceName, error);
    }
  }
  if (found.length === 0) throw unreadablePemError('certificate', sourceName);
  return pem;
}

/** Returns the private key as PEM, or throws ClusterError. */
export function privateKeyToPem(given: CertificateInput, sourceName: string): string {
  const pem = pemOf(given);
  try {
    if (pem !== null) return (void createPrivateKey(pem), pem);
  } catch (error) {
    throw unreadablePemError('private key', sourceName, error);
  }
  throw unreadablePemError('private key', sourceName);
}

function unreadablePemError(kind: 'certificate' | 'private key', sourceName: string, cause?: unknown): ClusterError {
  const isEncrypted = kind === 'private key' && /passphrase|interrupted or cancelled/i.test(String(cause));
  return new ClusterError(
    kind === 'certificate' ? 'BAD_CERTIFICATE' : 'BAD_PRIVATE_KEY',
    isEncrypted ? `the private key in ${sourceName} is encrypted` : `no ${kind} can be read in ${sourceName}`,
    isEncrypted
      ? 'decrypt it first: openssl pkey -in key.pem -out plain-key.pem'
      : `provide the ${kind} as PEM or DER; openssl can convert other forms, such as PKCS #12 and Java key stores`,
    cause,
  );
}
