// The TLS configuration of a listener, and the mapping from client certificates to principals.

import type { TlsContext, TlsPeer } from '../../../runtime/tls.ts';
import { anonymousPrincipal } from '../handler.ts';
import { readCertificateSubject } from './distinguished-name.ts';

export type ListenerTls = {
  readonly context: TlsContext;
  /** Throws if the certificate cannot be parsed or no mapping rule matches. The connection is then closed. */
  principalOf(peer: TlsPeer | null): string;
};

/** `nameOf` maps a distinguished name to a user name, using the mapping rules. */
export function createCertificatePrincipalMapper(
  nameOf: (distinguishedName: string) => string,
): ListenerTls['principalOf'] {
  return (peer) => {
    const certificate = peer?.certificate ?? null;
    return certificate === null ? anonymousPrincipal : `User:${nameOf(readCertificateSubject(certificate))}`;
  };
}
