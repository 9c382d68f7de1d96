// Tests a listener's TLS settings at startup. Every error must name the setting and suggest a fix.

import { createPrivateKey } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { getTestCertificates, type TestCertificates } from '../../../tests/support/certificates.ts';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { readCertificateSubject } from '../../wire/net/tls/distinguished-name.ts';
import type { ListenerTls } from '../../wire/net/tls/listener-tls.ts';
import { nodeRuntime } from '../../runtime/node/node-runtime.ts';
import type { NodeListener } from './listener-config.ts';
import { StartupError } from '../startup-error.ts';
import { createListenerTlsContexts } from './tls-startup.ts';

const runtime = nodeRuntime();
let directory: string;
let certificates: TestCertificates;
let pem: Record<string, string>;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'highwater-tls-'));
  certificates = await getTestCertificates();
  pem = {
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.key': certificates.broker.privateKey,
    'ssl.keystore.certificate.chain': certificates.broker.certificate,
  };
});

afterAll(() => rmSync(directory, { recursive: true }));

const listener: NodeListener = { name: 'OUTSIDE', host: '127.0.0.1', port: 1, protocol: 'SSL' };

function start(
  properties: Record<string, string>,
  changes: Partial<NodeListener> = {},
  log: string[] = [],
): ListenerTls {
  const settings = new BrokerSettings({ 'node.id': '1', ...properties });
  return createListenerTlsContexts(settings, { ...listener, ...changes }, runtime, (text) => log.push(text)).server;
}

function writeTestFile(name: string, text: string): string {
  const path = join(directory, name);
  writeFileSync(path, text);
  return path;
}

function startupErrorOf(properties: Record<string, string>): string {
  try {
    start(properties);
  } catch (error) {
    if (error instanceof StartupError) return `${error.message}; ${error.advice}`;
    throw error;
  }
  return 'started';
}

/**
 * Returns the path of a test key store created with keytool. The stores' password is `secret`, and the key in
 * broker.jks has the password `other1`.
 */
const store = (name: string): string => join(import.meta.dirname, '../../wire/net/tls/key-stores/fixtures', name);

const encrypted = (key: string, cipher = 'aes-256-cbc'): string =>
  createPrivateKey(key).export({ type: 'pkcs8', format: 'pem', cipher, passphrase: 'secret' }).toString();

describe('starting a TLS listener', () => {
  it('succeeds with inline PEM, and reports when the certificate expires', () => {
    expect(start(pem).context.certificateEndsMs).toBeGreaterThan(Date.now());
  });

  it('succeeds with the key and certificate in one PEM file, preferring listener-specific settings', () => {
    const location = writeTestFile('both.pem', certificates.broker.privateKey + certificates.broker.certificate);
    start({ 'ssl.keystore.type': 'PEM', 'ssl.keystore.location': location });
    const listenerProperties = {
      'listener.name.outside.ssl.keystore.type': 'PEM',
      'listener.name.outside.ssl.keystore.location': location,
    };
    start({ ...listenerProperties, 'ssl.keystore.type': 'JKS' });
  });

  it('succeeds with an encrypted key and its password', () => {
    start({ ...pem, 'ssl.keystore.key': encrypted(certificates.broker.privateKey), 'ssl.key.password': 'secret' });
  });

  it.each([
    ['JKS, the default type', { 'ssl.keystore.location': store('broker.jks'), 'ssl.key.password': 'other1' }],
    ['PKCS12', { 'ssl.keystore.location': store('broker.p12'), 'ssl.keystore.type': 'PKCS12' }],
    ['PKCS12 under the type JKS', { 'ssl.keystore.location': store('broker.p12') }],
  ])('succeeds with a key store: %s', (_kind, settings) => {
    const { context } = start({
      ...settings,
      'ssl.keystore.password': 'secret',
      'ssl.truststore.location': store('trust.p12'),
      'ssl.truststore.password': 'secret',
    });
    expect(readCertificateSubject(context.certificate)).toBe('CN=broker');
    expect(context.isTrustedBy(context)).toBe(true);
  });

  it('succeeds with an expired certificate, and logs a warning', () => {
    const log: string[] = [];
    const { certificate, privateKey } = certificates.expiredBroker;
    start({ ...pem, 'ssl.keystore.key': privateKey, 'ssl.keystore.certificate.chain': certificate }, {}, log);
    expect(log).toEqual([expect.stringMatching(/certificate of listener OUTSIDE expired \d+ days ago/)]);
  });

  it('succeeds with Java’s cipher suite names', () => {
    const suites = [
      'TLS_AES_128_GCM_SHA256',
      'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256',
      'TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256',
      'TLS_DHE_RSA_WITH_AES_256_GCM_SHA384',
      'TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384',
      'TLS_RSA_WITH_AES_128_GCM_SHA256',
    ];
    for (const suite of suites) start({ ...pem, 'ssl.cipher.suites': suite });
  });
});

describe('starting a TLS listener with invalid settings', () => {
  it.each<[string, () => Record<string, string>, RegExp]>([
    ['without a key', () => ({}), /^ssl.keystore.location: is missing/],
    [
      'with an unsupported store type',
      () => ({ 'ssl.keystore.type': 'BCFKS', 'ssl.keystore.location': 'a', 'ssl.keystore.password': 'x' }),
      /^ssl.keystore.type: BCFKS is not supported, only PEM, PKCS12 and JKS; convert it: keytool -importkeystore/,
    ],
    [
      'with a store and no password',
      () => ({ 'ssl.keystore.location': store('broker.jks') }),
      /^ssl.keystore.password: SSL key store is specified, but key store password is not specified/,
    ],
    [
      'with the wrong password of a store',
      () => ({ 'ssl.keystore.location': store('broker.p12'), 'ssl.keystore.password': 'guess' }),
      /^ssl.keystore.location: keystore password was incorrect; see ssl.keystore.password/,
    ],
    [
      'with the wrong password of the key in it',
      () => ({ 'ssl.keystore.location': store('broker.jks'), 'ssl.keystore.password': 'secret' }),
      /^ssl.keystore.location: Cannot recover key; see ssl.key.password/,
    ],
    [
      'with a trust store as the key store',
      () => ({ 'ssl.keystore.location': store('trust.jks'), 'ssl.keystore.password': 'secret' }),
      /^ssl.keystore.location: contains no private key/,
    ],
    [
      'with a trust store that has no trusted certificate',
      () => ({ ...pem, 'ssl.truststore.location': store('trust.p12') }),
      /^ssl.truststore.location: contains no trusted certificate; .* needs ssl.truststore.password/,
    ],
    [
      'with a missing file',
      () => ({ 'ssl.keystore.type': 'PEM', 'ssl.keystore.location': join(directory, 'none.pem') }),
      /^ssl.keystore.location: .*none.pem.*; set it to a file that the broker can read/,
    ],
    [
      'with a file without a key',
      () => ({
        'ssl.keystore.type': 'PEM',
        'ssl.keystore.location': writeTestFile('only.pem', certificates.broker.certificate),
      }),
      /^ssl.keystore.location: No matching PRIVATE KEY entries/,
    ],
    [
      'with a key and no certificate',
      () => ({ 'ssl.keystore.type': 'PEM', 'ssl.keystore.key': certificates.broker.privateKey }),
      /^ssl.keystore.certificate.chain: is missing/,
    ],
    [
      'with the key of another certificate',
      () => ({ ...pem, 'ssl.keystore.key': certificates.client.privateKey }),
      /^ssl.keystore.certificate.chain: the first certificate of the chain does not belong to the private key/,
    ],
    [
      'with an encrypted key and no password',
      () => ({ ...pem, 'ssl.keystore.key': encrypted(certificates.broker.privateKey) }),
      /^ssl.key.password: is missing, and the private key is encrypted/,
    ],
    [
      'with an encrypted key and the wrong password',
      () => ({ ...pem, 'ssl.keystore.key': encrypted(certificates.broker.privateKey), 'ssl.key.password': 'guess' }),
      /^ssl.keystore.key: .*; check ssl.key.password/,
    ],
    [
      'with a password for a key that needs none',
      () => ({ ...pem, 'ssl.key.password': 'secret' }),
      /^ssl.key.password: is set, but the private key is not encrypted/,
    ],
    [
      'with a key in OpenSSL’s old form',
      () => ({
        ...pem,
        'ssl.keystore.key': createPrivateKey(certificates.broker.privateKey)
          .export({ type: 'sec1', format: 'pem' })
          .toString(),
      }),
      /^ssl.keystore.key: EC PRIVATE KEY is not PKCS #8.*; convert it: openssl pkcs8/,
    ],
    [
      'with malformed trusted certificates',
      () => ({ ...pem, 'ssl.truststore.type': 'PEM', 'ssl.truststore.certificates': 'hello' }),
      /^ssl.truststore.certificates: At least one certificate expected, but none found/,
    ],
    [
      'with an unknown cipher',
      () => ({ ...pem, 'ssl.cipher.suites': 'TLS_X_WITH_Y' }),
      /^ssl.cipher.suites: no cipher match/,
    ],
    [
      'with ciphers of a disabled version',
      () => ({ ...pem, 'ssl.cipher.suites': 'TLS_AES_128_GCM_SHA256', 'ssl.enabled.protocols': 'TLSv1.2' }),
      /^ssl.cipher.suites: none of the suites belongs to an enabled TLS version/,
    ],
    [
      'with a version that is unknown',
      () => ({ ...pem, 'ssl.enabled.protocols': 'TLSv1.4' }),
      /^ssl.enabled.protocols: Unsupported protocol TLSv1.4/,
    ],
    [
      'with old versions only',
      () => ({ ...pem, 'ssl.enabled.protocols': 'TLSv1,TLSv1.1' }),
      /^ssl.enabled.protocols: lists only obsolete versions/,
    ],
    [
      'with an unknown protocol',
      () => ({ ...pem, 'ssl.protocol': 'TLSv9' }),
      /^ssl.protocol: TLSv9 SSLContext not available/,
    ],
    [
      'with an invalid principal mapping rule',
      () => ({ ...pem, 'ssl.principal.mapping.rules': 'LOWER' }),
      /^ssl.principal.mapping.rules: Invalid rule: `LOWER`/,
    ],
    [
      'with an invalid listener-specific setting, named with its prefix',
      () => ({ ...pem, 'listener.name.outside.ssl.client.auth': 'maybe' }),
      /^listener.name.outside.ssl.client.auth: Invalid value maybe/,
    ],
  ])('throws a StartupError that names the setting when started %s', (_what, properties, message) => {
    expect(startupErrorOf(properties())).toMatch(message);
  });
});
