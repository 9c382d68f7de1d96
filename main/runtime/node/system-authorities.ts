// The certificate authorities that this machine trusts: Node's bundled list, plus the system store and
// `NODE_EXTRA_CA_CERTS`, where companies add their own.

import { existsSync, readFileSync } from 'node:fs';
import { readExtraCaCertificates } from './extra-authorities.ts';
import { loadTlsModule } from './node-tls-context.ts';

/**
 * Standard CA bundle paths, as used by OpenSSL and Go. They are the fallback for Node versions that cannot read the
 * system certificate store.
 */
const caBundlePaths = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

/**
 * Returns the authorities as PEM. Files are read on every call, because the user may have just added a certificate. The
 * system store is read only once per process, because Node caches the result of `getCACertificates`.
 */
export function readTrustedCaCertificates(): string[] {
  const tls = loadTlsModule();
  // `getCACertificates` exists since Node.js 22.15. It can also read the macOS keychain and the Windows certificate
  // store.
  const { getCACertificates } = tls as { getCACertificates?: (type: 'system') => string[] };
  return [...tls.rootCertificates, ...(getCACertificates?.('system') ?? readCaBundle()), ...readExtraCaCertificates()];
}

function readCaBundle(): string[] {
  const file = [process.env['SSL_CERT_FILE'] ?? '', ...caBundlePaths].find((path) => path !== '' && existsSync(path));
  return file === undefined ? [] : [readFileSync(file, 'utf8')];
}
