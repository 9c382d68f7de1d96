// Tests clusters whose nodes authenticate to each other with certificates or SASL. Writes, transactions and controller
// failover must work as on a plaintext cluster, and a node with an untrusted certificate must be rejected.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { describe, expect, test } from 'vitest';
import { createCertificateAuthority, issueCertificate } from '../../../main/cluster/security/certificates.ts';
import {
  authorizerConfig,
  eventually,
  runHighwaterCli,
  createTemporaryDirectory,
  TestCluster,
} from '../../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';

const topic = 'inside';
const dayMs = 86_400_000;

const logOf = (cluster: TestCluster, id: number): string =>
  readFileSync(join(cluster.ready.dataDir, 'highwater', 'logs', `broker-${id}.log`), 'utf8');

/** Returns the common name of the certificate presented at `port`, or null if the TLS handshake fails. */
function certificateAt(port: number): Promise<string | null> {
  return new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false });
    socket.on('error', () => resolve(null));
    socket.on('secureConnect', () => {
      resolve(String(socket.getPeerCertificate().subject.CN));
      socket.destroy();
    });
  });
}

describe.each([
  ['by certificate', ['--tls']],
  ['with a login over TLS', ['--tls', '--user', 'alice:secret']],
  ['with a login alone', ['--user', 'alice:secret']],
])('a cluster whose nodes authenticate %s', (_, options) => {
  test('the cluster commits a transaction, and keeps accepting writes after the active controller is killed', async () => {
    const cluster = await TestCluster.up('--ephemeral', '--secure-internal', '--config', authorizerConfig, ...options);
    const kafka = createKafkaJsClient(cluster.ready.bootstrap);
    await createTopic(kafka, topic, 6);
    await createTopic(kafka, 'deals', 1);
    const [first] = cluster.ready.brokers;
    const isEncrypted = options.includes('--tls');
    expect(await certificateAt(first?.controllerPort ?? 0)).toBe(isEncrypted ? 'highwater-broker' : null);

    const producer = await startRetryingProducer(kafka);
    const values = Array.from({ length: 60 }, (__, index) => `value ${index}`);
    await producer.send({ topic, acks: -1, messages: values.map((value) => ({ key: value, value })) });
    const transactional = kafka.producer({ transactionalId: 'inside', idempotent: true, maxInFlightRequests: 1 });
    await transactional.connect();
    const transaction = await transactional.transaction();
    await transaction.send({ topic: 'deals', acks: -1, messages: [{ key: 'sealed', value: 'sealed' }] });
    await transaction.commit();

    const { leader } = (await cluster.status()).quorum;
    await cluster.broker('kill', leader ?? 1);
    await producer.send({ topic, acks: -1, messages: [{ key: 'after', value: 'after' }] });
    await cluster.broker('start', leader ?? 1);
    await cluster.until('every replica is in sync again', ({ partitions }) =>
      partitions.every(({ isr }) => isr.length === 3),
    );
    await producer.disconnect();
    await transactional.disconnect();
    const read = await readAllRecords(kafka, topic);
    expect(read.map(({ value }) => value).sort()).toEqual([...values, 'after'].sort());
    await cluster.down();
  });
});

test('a broker with an untrusted certificate is rejected, and both sides log the failure', async () => {
  const home = createTemporaryDirectory();
  const now = Date.now();
  const valid = { startsMs: now - dayMs, endsMs: now + dayMs };
  const other = await createCertificateAuthority('CN=Other', valid);
  const untrustedCertificate = await issueCertificate(other, {
    subject: 'CN=stranger',
    hosts: ['127.0.0.1'],
    ...valid,
  });
  const cluster = await TestCluster.up('--data', join(home.path, 'data'), '--tls', '--secure-internal');
  await cluster.broker('stop', 3);
  const file = join(cluster.ready.dataDir, 'highwater', 'tls', 'broker.pem');
  const right = readFileSync(file);
  writeFileSync(file, untrustedCertificate.privateKey + untrustedCertificate.certificate);
  const start = runHighwaterCli('broker', 'start', '3', '--data', cluster.ready.dataDir);
  await eventually('both logs name the certificate', () => {
    const refused = [1, 2].some((id) =>
      /refused 127.0.0.1 on CONTROLLER: .*(not trusted|certificate)/.test(logOf(cluster, id)),
    );
    return refused && /authentication with node \d on listener CONTROLLER failed/.test(logOf(cluster, 3));
  });
  writeFileSync(file, right);
  await cluster.broker('kill', 3);
  await start;
  await cluster.broker('start', 3);
  await cluster.down();
  home.remove();
});

test('--secure-internal requires --tls or --sasl', async () => {
  const { code, stderr } = await runHighwaterCli('up', '--ephemeral', '--port', '0', '--secure-internal');
  expect(code).toBe(1);
  expect(stderr).toMatch(/add --tls, --sasl or both/);
});
