// Tests SASL/OAUTHBEARER with kafkajs, using unsecured tokens and signed tokens whose keys the broker fetches from a
// JWKS endpoint.

import { createSign, generateKeyPairSync } from 'node:crypto';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Kafka, logLevel, type Admin } from 'kafkajs';
import { afterAll, expect, test } from 'vitest';
import { runHighwaterCli, longTimeouts, TestCluster } from '../../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';

const mechanisms = ['--sasl', '--config', 'sasl.enabled.mechanisms=PLAIN,OAUTHBEARER'];
const prefix = 'listener.name.sasl_plaintext.oauthbearer.sasl';
const handler = 'org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler';
const part = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url');

function claims(sub: string, seconds = 600) {
  const now = Math.floor(Date.now() / 1000);
  return { sub, iat: now, exp: now + seconds };
}

function kafkaWith(cluster: TestCluster, token: () => string, retries = 100): Kafka {
  const oauthBearerProvider = () => Promise.resolve({ value: token() });
  return new Kafka({
    brokers: (cluster.ready.securedBootstrap ?? '').split(','),
    logLevel: logLevel.NOTHING,
    retry: { retries, initialRetryTime: 50, maxRetryTime: 300 },
    sasl: { mechanism: 'oauthbearer', oauthBearerProvider },
  });
}

/**
 * Expects the broker to reject the client's token. `connect` still succeeds, because kafkajs mistakes the broker's SASL
 * error response for a successful login. The next request fails.
 */
async function expectTokenRejected(admin: Admin): Promise<void> {
  await admin.connect();
  await expect(admin.listTopics()).rejects.toThrow();
  await admin.disconnect();
}

const servers: Server[] = [];
afterAll(() => servers.forEach((server) => server.close()));

test('accepts unsecured tokens and rejects expired ones', async () => {
  const cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--brokers', '1', ...mechanisms);
  await createTopic(createKafkaJsClient(cluster.ready.bootstrap), 'open', 1, 1);
  const unsecured = (seconds: number) => () => `${part({ alg: 'none' })}.${part(claims('alice', seconds))}.`;
  const kafka = kafkaWith(cluster, unsecured(600));
  const producer = await startRetryingProducer(kafka);
  await producer.send({ topic: 'open', acks: -1, messages: [{ value: 'by token' }] });
  await producer.disconnect();
  expect((await readAllRecords(kafka, 'open')).map(({ value }) => value)).toEqual(['by token']);
  const late = kafkaWith(cluster, unsecured(-1), 0).admin();
  await expectTokenRejected(late);
  await cluster.down();
});

test('verifies signed tokens with the issuer’s published keys', async () => {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const server = createServer((_, response) => {
    response.end(JSON.stringify({ keys: [{ ...publicKey.export({ format: 'jwk' }), kid: 'one' }] }));
  });
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const cluster = await TestCluster.up(
    ...['--ephemeral', ...longTimeouts, '--brokers', '1', ...mechanisms],
    ...['--config', `${prefix}.server.callback.handler.class=${handler}`],
    ...['--config', `${prefix}.oauthbearer.jwks.endpoint.url=http://127.0.0.1:${port}/keys`],
  );
  const signed = (key: typeof privateKey) => () => {
    const text = `${part({ alg: 'RS256', kid: 'one' })}.${part(claims('alice'))}`;
    return `${text}.${createSign('sha256').update(text).sign(key, 'base64url')}`;
  };
  const admin = kafkaWith(cluster, signed(privateKey)).admin();
  await admin.connect();
  expect((await admin.describeCluster()).brokers).toHaveLength(1);
  await admin.disconnect();
  const forged = kafkaWith(cluster, signed(generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey), 0).admin();
  await expectTokenRejected(forged);
  await cluster.down();
});

test('a broker that validates signed tokens does not start without a JWKS URL', async () => {
  const { code, stderr } = await runHighwaterCli(
    ...['up', '--ephemeral', '--brokers', '1', '--port', '0', ...mechanisms],
    ...['--config', `${prefix}.server.callback.handler.class=${handler}`],
  );
  expect(code).toBe(1);
  expect(stderr).toMatch(/sasl\.oauthbearer\.jwks\.endpoint\.url: is missing/);
});
