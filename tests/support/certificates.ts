// Test certificates, generated once per process: two CAs, broker certificates and client certificates.

import {
  createCertificateAuthority,
  issueCertificate,
  type CertificateWithKey,
} from '../../main/cluster/security/certificates.ts';

const dayMs = 86_400_000;

export type TestCertificates = {
  readonly authority: CertificateWithKey;
  readonly broker: CertificateWithKey;
  readonly expiredBroker: CertificateWithKey;
  readonly client: CertificateWithKey;
  /** A client certificate issued by a different CA. */
  readonly untrustedClient: CertificateWithKey;
};

let cached: Promise<TestCertificates> | null = null;

export function getTestCertificates(): Promise<TestCertificates> {
  cached ??= createCertificates();
  return cached;
}

async function createCertificates(): Promise<TestCertificates> {
  const startsMs = Date.now() - dayMs;
  const valid = { startsMs, endsMs: startsMs + 30 * dayMs };
  const authority = await createCertificateAuthority('CN=Test authority', valid);
  const other = await createCertificateAuthority('CN=Other authority', valid);
  const ofBroker = { subject: 'CN=broker', hosts: ['localhost', '127.0.0.1'] };
  const ofClient = { subject: 'CN=alice,OU=Ops,O=Acme', hosts: [] };
  return {
    authority,
    broker: await issueCertificate(authority, { ...ofBroker, ...valid }),
    expiredBroker: await issueCertificate(authority, {
      ...ofBroker,
      startsMs: startsMs - 30 * dayMs,
      endsMs: startsMs,
    }),
    client: await issueCertificate(authority, { ...ofClient, ...valid }),
    untrustedClient: await issueCertificate(other, { ...ofClient, ...valid }),
  };
}
