// Whom a client trusts and what it shows, as its configuration says it: PEM texts, or the files that hold them. Pure.

import { pemOfText } from './pem.ts';

/** The first of these settings that has a value. */
export type ValueOf = (...names: readonly string[]) => string | null;

/** PEM, PKCS #12 or JKS; `keyPath` where the key lies in a file of its own. */
export type StoreFile = {
  readonly path: string;
  readonly password: string | null;
  readonly keyPassword: string | null;
  readonly keyPath: string | null;
};

export type ConfiguredCertificates = {
  /** PEM texts. */
  readonly authority: string | null;
  readonly certificate: string | null;
  readonly privateKey: string | null;
  /** Files that hold them instead. */
  readonly trustStore: StoreFile | null;
  readonly keyStore: StoreFile | null;
};

/** `prefix`: of settings that are not for the brokers. */
export function readCertificates(valueOf: ValueOf, prefix: '' | 'schema.registry.' = ''): ConfiguredCertificates {
  const value: ValueOf = (...names) => valueOf(...names.map((name) => `${prefix}${name}`));
  const pem: ValueOf = (...names) => pemOfText(value(...names) ?? '');
  const store = (path: string | null, kind: 'truststore' | 'keystore'): StoreFile | null => {
    if (path === null) return null;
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
