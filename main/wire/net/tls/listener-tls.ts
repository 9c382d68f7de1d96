// The TLS configuration of a listener, and the mapping from client certificates to principals.

import type { TlsContext, TlsPeer } from '../../../runtime/tls.ts';
import { anonymousPrincipal } from '../handler.ts';
import { readCertificateSubject } from './distinguished-name.ts';

export type ListenerTls = {
  readonly context: TlsContext;
  /**
   * Returns the principal for a client's certificate, or the anonymous principal if there is no certificate. Throws if
   * the certificate cannot be parsed or no mapping rule matches.
   */
  principalOf(peer: TlsPeer | null): string;
};

/**
 * Returns a function that derives a client's principal from its certificate. `nameOf` applies the mapping rules, which
 * convert a distinguished name to a user name.
 */
export function createCertificatePrincipalMapper(
  nameOf: (distinguishedName: string) => string,
): ListenerTls['principalOf'] {
  return (peer) => {
    const certificate = peer?.certificate ?? null;
    return certificate === null ? anonymousPrincipal : `User:${nameOf(readCertificateSubject(certificate))}`;
  };
}
