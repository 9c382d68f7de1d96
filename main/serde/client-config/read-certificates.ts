// Reads the trusted authorities and the client certificate from a client configuration, as PEM text or file paths.
// The module does no I/O.

import { normalizePemText } from './pem.ts';

/**
 * Looks up a setting under several alternative names, and returns the first non-empty value. Returns null if there is
 * none, or if the value is an unresolved placeholder such as `${PASSWORD}`.
 */
export type SettingLookup = (...names: readonly string[]) => string | null;

/** A PEM, PKCS #12 or JKS file. `keyPath` is set when the private key is in a separate file. */
export type CertificateStoreFile = {
  readonly path: string;
  readonly password: string | null;
  readonly keyPassword: string | null;
  readonly keyPath: string | null;
};

export type ConfiguredCertificates = {
  /** The trusted authorities as inline PEM text. `certificate` and `privateKey` are inline PEM too. */
  readonly authority: string | null;
  readonly certificate: string | null;
  readonly privateKey: string | null;
  /** Files to load the certificates and key from, as an alternative to inline PEM. */
  readonly trustStore: CertificateStoreFile | null;
  readonly keyStore: CertificateStoreFile | null;
};

/**
 * Reads the TLS certificate settings of a client configuration. With the prefix `schema.registry.`, it reads the
 * registry's settings instead of the brokers'.
 */
export function readCertificates(valueOf: SettingLookup, prefix: '' | 'schema.registry.' = ''): ConfiguredCertificates {
  const value: SettingLookup = (...names) => valueOf(...names.map((name) => `${prefix}${name}`));
  const pem: SettingLookup = (...names) => normalizePemText(value(...names) ?? '');
  const store = (location: string | null, kind: 'truststore' | 'keystore'): CertificateStoreFile | null => {
    if (location === null) return null;
    // Strip the `file:` or `classpath:` prefix of a Spring resource URL.
    const path = location.replace(/^(?:file:(?:\/\/)?(?:\/(?=[A-Za-z]:))?|classpath:\/?)/, '');
    const password = value(`ssl.${kind}.password`);
    return kind === 'truststore'
      ? { path, password, keyPassword: null, keyPath: null }
      : { path, password, keyPassword: value('ssl.key.password'), keyPath: value('ssl.key.location') };
  };
  return {
    authority: pem('ssl.truststore.certificates', 'ssl.ca.pem'),
    certificate: pem('ssl.keystore.certificate.chain', 'ssl.certificate.pem'),
    privateKey: pem('ssl.keystore.key', 'ssl.key.pem'),
    trustStore: store(value('ssl.truststore.location', 'ssl.ca.location'), 'truststore'),
    keyStore: store(value('ssl.keystore.location', 'ssl.certificate.location'), 'keystore'),
  };
}
