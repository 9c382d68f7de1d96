// Tests TLS on real brokers with kafkajs: principals from client certificates, rejected clients, generating and
// renewing certificates, and invalid settings that prevent a start.

import { statSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import kafkajs, { Kafka, logLevel, type SASLOptions } from 'kafkajs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  createCertificateAuthority,
  issueCertificate,
  readCertificate,
} from '../../../main/cluster/security/certificates.ts';
import { authorizerConfig, runHighwaterCli, createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';

// These constants cannot be imported by name, because Node does not detect them as exports of the CommonJS module.
const { AclOperationTypes, AclPermissionTypes, AclResourceTypes, ResourcePatternTypes } = kafkajs;

const topic = 'sealed';
const dayMs = 86_400_000;

type TlsOptions = { ca?: string; cert?: string; key?: string };

const filesOf = (cluster: TestCluster, name: string) =>
  readFileSync(join(cluster.ready.dataDir, 'highwater', 'tls', name), 'utf8');

function tlsKafka(cluster: TestCluster, ssl: TlsOptions, sasl?: SASLOptions, retries = 100): Kafka {
  return new Kafka({
    clientId: 'sealed',
    brokers: (cluster.ready.securedBootstrap ?? '').split(','),
    logLevel: logLevel.NOTHING,
    connectionTimeout: 1000,
    requestTimeout: 3000,
    retry: { retries, initialRetryTime: 50, maxRetryTime: 300 },
    ssl,
    ...(sasl === undefined ? {} : { sasl }),
  });
}

function withCertificate(cluster: TestCluster): TlsOptions {
  const clientPem = filesOf(cluster, 'client-client.pem');
  return { ca: filesOf(cluster, 'ca.pem'), cert: clientPem, key: clientPem };
}

describe('a TLS listener that requests client certificates', () => {
  let cluster: TestCluster;

  beforeAll(async () => {
    cluster = await TestCluster.up('--ephemeral', '--tls', '--client-auth', 'requested', '--config', authorizerConfig);
    await createTopic(createKafkaJsClient(cluster.ready.bootstrap), topic, 3);
  });

  afterAll(async () => {
    await cluster.down();
  });

  test('an ACL for a certificate’s subject authorizes the client, even after a broker restart', async () => {
    const refused = await startRetryingProducer(tlsKafka(cluster, withCertificate(cluster), undefined, 0))
      .then(
        (producer) => producer.send({ topic, messages: [{ value: 'no' }] }),
        (error: unknown) => Promise.reject(error as Error),
      )
      .catch((error: unknown) => error as Error);
    expect(refused).toMatchObject({ type: expect.stringMatching(/AUTHORIZATION_FAILED/) as string });
    const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
    await admin.connect();
    const toName = { principal: 'User:CN=client', host: '*', permissionType: AclPermissionTypes.ALLOW };
    const any = { ...toName, operation: AclOperationTypes.ALL, resourcePatternType: ResourcePatternTypes.LITERAL };
    await admin.createAcls({
      acl: [
        { ...any, resourceType: AclResourceTypes.TOPIC, resourceName: topic },
        { ...any, resourceType: AclResourceTypes.GROUP, resourceName: 'sealed-readers' },
        { ...any, resourceType: AclResourceTypes.CLUSTER, resourceName: 'kafka-cluster' },
      ],
    });
    await admin.disconnect();
    await cluster.untilMetadataPropagated();
    const kafka = tlsKafka(cluster, withCertificate(cluster));
    const producer = await startRetryingProducer(kafka);
    const values = Array.from({ length: 50 }, (_, index) => `value ${index}`);
    await producer.send({ topic, acks: -1, messages: values.map((value) => ({ key: value, value })) });
    await cluster.broker('kill', 1);
    await cluster.broker('start', 1);
    await producer.send({ topic, acks: -1, messages: [{ key: 'after', value: 'after' }] });
    await producer.disconnect();
    const read = await readAllRecords(kafka, topic, 'sealed-readers');
    expect(read.map(({ value }) => value).sort()).toEqual([...values, 'after'].sort());
  });

  test('metadata returns the TLS endpoints to TLS clients', async () => {
    const admin = tlsKafka(cluster, { ca: filesOf(cluster, 'ca.pem') }).admin();
    await admin.connect();
    const { brokers } = await admin.describeCluster();
    await admin.disconnect();
    const secured = (cluster.ready.securedBootstrap ?? '').split(',').sort();
    expect(brokers.map(({ host, port }) => `${host}:${port}`).sort()).toEqual(secured);
  });

  test('a client that trusts only another CA rejects the broker, and a plaintext client is disconnected', async () => {
    const now = Date.now();
    const other = await createCertificateAuthority('CN=Other', { startsMs: now - dayMs, endsMs: now + dayMs });
    const wrongCaAdmin = tlsKafka(cluster, { ca: other.certificate }, undefined, 0).admin();
    await expect(wrongCaAdmin.connect()).rejects.toThrow(/certificate/);
    const plain = new Kafka({
      brokers: (cluster.ready.securedBootstrap ?? '').split(','),
      logLevel: logLevel.NOTHING,
      connectionTimeout: 1000,
      retry: { retries: 0 },
    }).admin();
    await expect(plain.connect()).rejects.toThrow(/[Cc]losed|ECONNRESET|hang up/);
  });

  test('certificate and key files are accessible only to their owner', () => {
    for (const name of ['ca.pem', 'ca-key.pem', 'broker.pem', 'client-client.pem']) {
      expect(statSync(join(cluster.ready.dataDir, 'highwater', 'tls', name)).mode & 0o077, name).toBe(0);
    }
  });

  test('status shows the secured address and the client authentication mode', async () => {
    const { code, stdout } = await runHighwaterCli('status', '--data', cluster.ready.dataDir);
    expect(code).toBe(0);
    expect(stdout).toContain(cluster.ready.securedBootstrap ?? 'none');
    expect(stdout).toContain('SSL, client certificates requested');
  });
});

describe('a TLS listener with SASL', () => {
  let cluster: TestCluster;

  beforeAll(async () => {
    cluster = await TestCluster.up('--ephemeral', '--brokers', '1', '--tls', '--user', 'alice:secret');
    await createTopic(createKafkaJsClient(cluster.ready.bootstrap), topic, 1, 1);
  });

  afterAll(async () => {
    await cluster.down();
  });

  test.each(['plain', 'scram-sha-256', 'scram-sha-512'] as const)('%s works over TLS', async (mechanism) => {
    const ssl = { ca: filesOf(cluster, 'ca.pem') };
    const login = (password: string) => ({ mechanism, username: 'alice', password }) as SASLOptions;
    const producer = await startRetryingProducer(tlsKafka(cluster, ssl, login('secret')));
    const [written] = await producer.send({ topic, acks: -1, messages: [{ value: mechanism }] });
    expect(written?.errorCode).toBe(0);
    await producer.disconnect();
    const guess = tlsKafka(cluster, ssl, login('guessed'), 0).admin();
    await expect(guess.connect()).rejects.toThrow(/Authentication failed/);
  });
});

describe('generated TLS certificates', () => {
  const home = createTemporaryDirectory();
  const directory = join(home.path, 'tls');
  const command = (...args: string[]) => runHighwaterCli('certs', '--out', directory, ...args);

  afterAll(() => home.remove());

  test('the certs command issues client certificates from the existing CA, and replaces the CA only with --force', async () => {
    expect(await command('--host', 'kafka.example', '--client', 'alice')).toMatchObject({ code: 0 });
    const authority = readFileSync(join(directory, 'ca.pem'), 'utf8');
    const { hosts } = readCertificate(readFileSync(join(directory, 'broker.pem'), 'utf8'));
    expect(hosts).toEqual(expect.arrayContaining(['localhost', '127.0.0.1', 'kafka.example']));
    expect(await command()).toMatchObject({ code: 1, stderr: expect.stringContaining('--force') as string });
    const added = await command('--client', 'bob', '--json');
    expect(Object.keys((JSON.parse(added.stdout) as { clients: object }).clients)).toEqual(['bob']);
    expect(readFileSync(join(directory, 'ca.pem'), 'utf8')).toBe(authority);
    expect(await command('--force')).toMatchObject({ code: 0 });
    expect(readFileSync(join(directory, 'ca.pem'), 'utf8')).not.toBe(authority);
  });

  test('a broker certificate that expires soon is renewed with the same CA at the next start', async () => {
    const data = join(home.path, 'cluster');
    const first = await TestCluster.up('--data', data, '--brokers', '1', '--tls', '--client-auth', 'requested');
    await first.down();
    const tls = join(data, 'highwater', 'tls');
    const text = (name: string) => readFileSync(join(tls, name), 'utf8');
    const authority = { certificate: text('ca.pem'), privateKey: text('ca-key.pem') };
    const now = Date.now();
    const old = await issueCertificate(authority, {
      subject: 'CN=old',
      hosts: ['kept.example'],
      startsMs: now - dayMs,
      endsMs: now + 5 * dayMs,
    });
    writeFileSync(join(tls, 'broker.pem'), old.privateKey + old.certificate + authority.certificate);
    const second = await TestCluster.up('--data', data, '--tls');
    // Passing --tls again must not reset the client authentication mode.
    expect((await runHighwaterCli('status', '--data', data)).stdout).toContain('client certificates requested');
    const renewed = readCertificate(text('broker.pem'));
    expect(renewed.endsMs).toBeGreaterThan(now + 300 * dayMs);
    expect(renewed.hosts).toContain('kept.example');
    expect(text('ca.pem')).toBe(authority.certificate);
    const admin = tlsKafka(second, { ca: authority.certificate }).admin();
    await admin.connect();
    await admin.disconnect();
    await second.down();
  });
});

test.each([
  [
    ['--config', 'ssl.keystore.location=/nowhere/broker.jks'],
    /ssl\.keystore\.password: SSL key store is specified, but key store password is not specified/,
  ],
  [
    ['--config', 'ssl.keystore.type=PEM', '--config', 'ssl.keystore.location=/nowhere/broker.pem'],
    /ssl\.keystore\.location: .*\/nowhere\/broker\.pem/,
  ],
  [['--config', 'ssl.principal.mapping.rules=LOWER'], /ssl\.principal\.mapping\.rules: Invalid rule/],
])('refuses to start with %j and reports the reason', async (options, message) => {
  const { code, stderr } = await runHighwaterCli(
    'up',
    '--ephemeral',
    '--brokers',
    '1',
    '--port',
    '0',
    '--tls',
    ...options,
  );
  expect(code).toBe(1);
  expect(stderr).toMatch(message);
});
