// The certificate authorities that this machine trusts: Node's bundled list, plus the system store and
// `NODE_EXTRA_CA_CERTS`, where companies add their own.

import { readExtraCaCertificates } from './extra-authorities.ts';
import { loadTlsModule } from './node-tls-context.ts';

/**
 * Returns the authorities as PEM. Files are read on every call, because the user may have just added a certificate. The
 * system store is read only once per process, because Node caches the result of `getCACertificates`.
 */
export function readTrustedCaCertificates(): string[] {
  const tls = loadTlsModule();
  return [...tls.rootCertificates, ...tls.getCACertificates('system'), ...readExtraCaCertificates()];
}
