// Tests reloading a broker's TLS stores, and Kafka's rules for which changes are allowed.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { getTestCertificates, type TestCertificates } from '../../../tests/support/certificates.ts';
import {
  createCertificateAuthority,
  issueCertificate,
  type CertificateWithKey,
} from '../../cluster/security/certificates.ts';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { nodeRuntime } from '../../runtime/node/node-runtime.ts';
import { resolveListeners } from './listener-config.ts';
import { TlsStores } from './tls-stores.ts';

const dayMs = 86_400_000;
const hosts = ['localhost', '127.0.0.1'];
let directory: string;
let certificates: TestCertificates;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'highwater-stores-'));
  certificates = await getTestCertificates();
});

afterAll(() => rmSync(directory, { recursive: true }));

const log: string[] = [];

/**
 * Creates the TLS stores of a node with two TLS listeners: OUTSIDE for clients, and INSIDE for inter-broker traffic.
 */
function createStores(overrides: Record<string, string> = {}): TlsStores {
  const settings = new BrokerSettings({
    'node.id': '1',
    listeners: 'OUTSIDE://127.0.0.1:1,INSIDE://127.0.0.1:2,CONTROLLER://127.0.0.1:3',
    'controller.listener.names': 'CONTROLLER',
    'inter.broker.listener.name': 'INSIDE',
    'listener.security.protocol.map': 'OUTSIDE:SSL,INSIDE:SSL,CONTROLLER:PLAINTEXT',
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': writeKeyStore('broker.pem', certificates.broker),
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.certificates': certificates.authority.certificate,
    ...overrides,
  });
  return new TlsStores({
    settings,
    listeners: resolveListeners(settings),
    runtime: nodeRuntime(),
    log: (text) => log.push(text),
  });
}

function writeKeyStore(name: string, { privateKey, certificate }: CertificateWithKey): string {
  const path = join(directory, name);
  writeFileSync(path, privateKey + certificate);
  return path;
}

async function issueRenewedCertificate(
  subject: string,
  names: readonly string[] = hosts,
  authority = certificates.authority,
): Promise<CertificateWithKey> {
  const now = Date.now();
  return issueCertificate(authority, { subject, hosts: names, startsMs: now - dayMs, endsMs: now + 90 * dayMs });
}

const keyStoreConfig = (listener: string, path: string): ReadonlyMap<string, string> =>
  new Map([[`listener.name.${listener}.ssl.keystore.location`, path]]);

describe('TlsStores', () => {
  it('reloads a key store from a new path, and from the same path after it was overwritten', async () => {
    const all = createStores();
    const next = await issueRenewedCertificate('CN=broker');
    const path = writeKeyStore('next.pem', next);
    expect(all.validate(keyStoreConfig('outside', path))).toBeNull();
    const endOf = (changed: ReadonlyMap<string, string>): (number | null)[] =>
      all.reload(changed).map(([, { certificateEndsMs }]) => certificateEndsMs);
    const [before, inside] = endOf(new Map());
    const [after, untouched] = endOf(keyStoreConfig('outside', path));
    expect(after).toBeGreaterThan(before ?? Infinity);
    expect(untouched).toBe(inside);
    const later = await issueCertificate(certificates.authority, {
      subject: 'CN=broker',
      hosts,
      startsMs: Date.now() - dayMs,
      endsMs: Date.now() + 180 * dayMs,
    });
    writeKeyStore('next.pem', later);
    expect(endOf(keyStoreConfig('outside', path))[0]).toBeGreaterThan(after ?? Infinity);
    // Removing the dynamic setting restores the original certificate.
    expect(endOf(new Map())[0]).toBe(before);
  });

  it('keeps the current certificate and logs the error if the file is missing', () => {
    const all = createStores();
    const [[, before] = []] = all.reload(new Map());
    const [[, after] = []] = all.reload(keyStoreConfig('outside', join(directory, 'gone.pem')));
    expect(after?.certificateEndsMs).toBe(before?.certificateEndsMs);
    expect(log.at(-1)).toMatch(/listener OUTSIDE keeps its certificate.*gone\.pem/);
  });

  it('rejects a certificate with a different distinguished name or fewer host names, unless the settings allow it', async () => {
    const other = keyStoreConfig('outside', writeKeyStore('other.pem', await issueRenewedCertificate('CN=other')));
    expect(createStores().validate(other)).toBe(
      'Keystore DistinguishedName does not match:  existing={alias=kafka, DN=CN=broker}, new={alias=kafka, DN=CN=other}',
    );
    expect(createStores({ 'ssl.allow.dn.changes': 'true' }).validate(other)).toBeNull();
    const fewer = keyStoreConfig(
      'outside',
      writeKeyStore('fewer.pem', await issueRenewedCertificate('CN=broker', ['localhost'])),
    );
    expect(createStores().validate(fewer)).toMatch(/^Keystore SubjectAltNames do not match: /);
    expect(createStores({ 'listener.name.outside.ssl.allow.san.changes': 'true' }).validate(fewer)).toBeNull();
  });

  it('rejects an unreadable key store', () => {
    expect(createStores().validate(keyStoreConfig('inside', join(directory, 'gone.pem')))).toMatch(
      /keystore.location: .*gone.pem/,
    );
  });

  it('rejects changes to the inter-broker listener that would break trust between nodes', async () => {
    const now = Date.now();
    const authority = await createCertificateAuthority('CN=New', { startsMs: now - dayMs, endsMs: now + dayMs });
    const foreign = writeKeyStore('foreign.pem', await issueRenewedCertificate('CN=broker', hosts, authority));
    expect(createStores().validate(keyStoreConfig('outside', foreign))).toBeNull();
    expect(createStores().validate(keyStoreConfig('inside', foreign))).toBe(
      'the other nodes would not trust the new certificate',
    );
    const trust = new Map([['listener.name.inside.ssl.truststore.certificates', authority.certificate]]);
    expect(createStores().validate(trust)).toBe('the other nodes would no longer be trusted');
    const both = [
      ['listener.name.inside.ssl.truststore.certificates', certificates.authority.certificate + authority.certificate],
    ];
    expect(createStores().validate(new Map(both as [string, string][]))).toBeNull();
  });
});
