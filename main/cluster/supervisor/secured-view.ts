import type { SecuredListenerView } from '../../contract/views.ts';
import { effectiveClientAuth, securityProtocolOf, usesGeneratedCertificates } from '../security/secured-access.ts';
import { defaultClientCertificateName, type TlsDirectory } from '../security/tls-material.ts';
import { securedBootstrapServers, type Topology } from './topology.ts';

/**
 * Describes the secured listener, or returns null if there is none. `certificateEndsMs` is the expiry of the generated
 * broker certificate.
 */
export function buildSecuredListenerView(
  topology: Topology,
  tlsDirectory: TlsDirectory,
  certificateEndsMs: number | null,
): SecuredListenerView | null {
  const { secured, configs } = topology;
  const bootstrap = securedBootstrapServers(topology);
  if (secured === undefined || bootstrap === null) return null;
  const files = {
    authority: tlsDirectory.authorityFile,
    client: tlsDirectory.clientFile(defaultClientCertificateName),
  };
  const { users = {}, tls, betweenNodes } = secured;
  return {
    bootstrap,
    protocol: securityProtocolOf(secured),
    isBetweenNodes: betweenNodes !== undefined,
    ...(secured.isOnlyWay === true ? { isOnlyWay: true } : {}),
    users: Object.keys(users),
    tls:
      tls === undefined
        ? null
        : {
            clientAuth: effectiveClientAuth(secured, configs),
            files: usesGeneratedCertificates(secured, configs) ? files : null,
            certificateEndsMs,
          },
  };
}
