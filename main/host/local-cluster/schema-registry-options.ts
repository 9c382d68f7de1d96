// Builds the options of a cluster's schema registry: its address, brokers, authentication and certificates.

import type { SchemaRegistryOptions, SecuredRegistryListener } from '../../cluster/registry/server/schema-registry.ts';
import { requiresLogin } from '../../cluster/security/secured-access.ts';
import { defaultClientCertificateName, type TlsDirectory } from '../../cluster/security/tls-material.ts';
import type { Topology } from '../../cluster/supervisor/topology.ts';
import type { Runtime } from '../../runtime/runtime.ts';

export function buildSchemaRegistryOptions(
  runtime: Pick<Runtime, 'network' | 'disk'>,
  topology: Topology,
  files: TlsDirectory,
): Omit<SchemaRegistryOptions, 'runtime'> {
  const { host, brokers, secured, schemaRegistryPort: port = 0 } = topology;
  return {
    bootstrap: brokers.map((broker) => ({ host, port: broker.port })),
    host,
    advertisedHost: topology.advertise,
    port: secured?.isOnlyWay === true ? null : port,
    isOwnerOnly: requiresLogin(secured),
    secured: securedAddress(runtime, topology, files),
  };
}

function securedAddress(
  { network, disk }: Pick<Runtime, 'network' | 'disk'>,
  { host, brokers, secured, securedSchemaRegistryPort: port }: Topology,
  files: TlsDirectory,
): SecuredRegistryListener | null {
  if (secured === undefined || port === undefined) return null;
  const read = (path: string): string => Buffer.from(disk.readFile(path)).toString('utf8');
  const tls = secured.tls && { own: read(files.brokerFile), authority: read(files.authorityFile) };
  const listeners = brokers.flatMap(({ securedPort }) =>
    securedPort === undefined ? [] : [{ host, port: securedPort }],
  );
  return {
    port,
    // The broker's PEM file contains both the key and the certificate chain.
    tls: tls
      ? { key: tls.own, cert: tls.own, ca: tls.authority, requestCert: secured.tls?.clientAuth === 'required' }
      : null,
    logins:
      secured.users === undefined
        ? null
        : {
            brokers: listeners,
            tls: tls ? clientTls(network, tls.authority, read(files.clientFile(defaultClientCertificateName))) : null,
          },
  };
}

function clientTls(network: Runtime['network'], trusted: string, identityPem: string) {
  return network.clientTlsContext({
    trusted,
    identity: { certificateChain: identityPem, privateKey: identityPem, keyPassword: null },
    checksHost: false,
    oldestVersion: 'TLSv1.2',
    newestVersion: 'TLSv1.3',
    ciphers: null,
  });
}
