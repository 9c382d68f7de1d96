// Renews a broker's certificate while clients are connected. Setting the keystore config to the same path reloads it,
// and clients keep working.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { Kafka, logLevel } from 'kafkajs';
import { expect, test } from 'vitest';
import { issueCertificate, type CertificateWithKey } from '../../../main/cluster/security/certificates.ts';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { incrementalAlterConfigsApi } from '../../../main/wire/protocol/messages/incremental-alter-configs.ts';
import { eventually, longTimeouts, TestCluster } from '../../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient } from '../../support/kafkajs.ts';
import { RawClient } from '../../support/raw-client.ts';

const dayMs = 86_400_000;
/**
 * Allow the certificate's subject alternative names to change. The generated certificate lists this machine's host
 * name, and the renewed one does not.
 */
const allowSanChanges = ['--config', 'ssl.allow.san.changes=true'];
const setting = 'listener.name.ssl.ssl.keystore.location';

/** Returns the expiry time of the certificate that the broker presents to a new connection. */
function endMsAt(address: string): Promise<number> {
  const [host = '', port] = address.split(':');
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port: Number(port), rejectUnauthorized: false }, () => {
      resolve(Date.parse(socket.getPeerCertificate().valid_to));
      socket.destroy();
    });
    socket.on('error', reject);
  });
}

test('the broker reloads an overwritten certificate when the keystore location is set again', async () => {
  const cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--brokers', '1', '--tls', ...allowSanChanges);
  const { bootstrap, securedBootstrap, dataDir } = cluster.ready;
  const address = securedBootstrap ?? '';
  const tls = join(dataDir, 'highwater', 'tls');
  const text = (name: string): string => readFileSync(join(tls, name), 'utf8');
  const authority: CertificateWithKey = { certificate: text('ca.pem'), privateKey: text('ca-key.pem') };
  const set = async (value: string) => {
    const client = await RawClient.connect(bootstrap);
    const resources = [{ resourceType: 4, resourceName: '1', configs: [{ name: setting, configOperation: 0, value }] }];
    const { responses } = await client.request(incrementalAlterConfigsApi, 1, { resources, validateOnly: false });
    return responses[0];
  };
  const renew = async (subject: string, days: number): Promise<void> => {
    const valid = { startsMs: Date.now() - dayMs, endsMs: Date.now() + days * dayMs };
    const hosts = ['localhost', '127.0.0.1', '::1'];
    const { privateKey, certificate } = await issueCertificate(authority, { subject, hosts, ...valid });
    writeFileSync(join(tls, 'broker.pem'), privateKey + certificate + authority.certificate);
  };

  await createTopic(createKafkaJsClient(bootstrap), 'lasting', 1, 1);
  const kafka = new Kafka({ brokers: [address], logLevel: logLevel.NOTHING, ssl: { ca: authority.certificate } });
  const producer = await startRetryingProducer(kafka);
  const before = await endMsAt(address);
  const path = join(tls, 'broker.pem');
  await renew('CN=somebody-else', 800);
  const errorMessage = expect.stringMatching(/DistinguishedName does not match/) as string;
  expect(await set(path)).toMatchObject({ errorCode: ErrorCode.INVALID_REQUEST, errorMessage });
  expect(await endMsAt(address)).toBe(before);
  for (const days of [800, 900]) {
    await renew('CN=highwater-broker', days);
    expect(await set(path)).toMatchObject({ errorCode: ErrorCode.NONE });
    await eventually(`a certificate for ${days} days`, async () => {
      return (await endMsAt(address)) > Date.now() + (days - 1) * dayMs;
    });
  }
  await producer.send({ topic: 'lasting', acks: -1, messages: [{ value: 'still here' }] });
  await producer.disconnect();
  await cluster.down();
});
