// Tests the schema registry of a real cluster. Acknowledged schemas must survive when a broker or the registry itself
// is killed.

import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';

const directory = createTemporaryDirectory();
let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.up('--data', directory.path, '--schema-registry');
});

afterAll(async () => {
  await cluster.down();
  directory.remove();
});

async function callRegistry(
  path: string,
  body?: unknown,
): Promise<{ readonly status: number; readonly answer: unknown }> {
  const response = await fetch(`${cluster.ready.schemaRegistryUrl}${path}`, {
    method: body === undefined ? 'GET' : 'POST',
    headers: { 'content-type': 'application/vnd.schemaregistry.v1+json' },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  return { status: response.status, answer: await response.json() };
}

/** Returns a distinct schema for each number. */
const schemaOf = (number: number) => ({ schema: JSON.stringify({ type: 'fixed', name: `F${number}`, size: number }) });

test('schemas registered while the leader of _schemas is killed survive a crash of the whole cluster', async () => {
  expect(await callRegistry('/subjects/first-value/versions', schemaOf(1))).toMatchObject({
    status: 200,
    answer: { id: 1, version: 1 },
  });
  const { partitions } = await cluster.until('the status shows the leader of _schemas', (status) =>
    status.partitions.some((each) => each.topic === '_schemas' && each.leader > 0),
  );
  const leader = partitions.find(({ topic }) => topic === '_schemas')?.leader ?? 0;

  let isOver = false;
  const acknowledged = new Map<number, number>();
  const registering = (async () => {
    for (let number = 2; !isOver || number < 20; number++) {
      const { status, answer } = await callRegistry(`/subjects/s${number}/versions`, schemaOf(number));
      expect({ number, status }).toEqual({ number, status: 200 });
      acknowledged.set(number, (answer as { id: number }).id);
    }
  })();
  await cluster.broker('kill', leader);
  await cluster.until('another broker leads the topic', (status) =>
    status.partitions.some((each) => each.topic === '_schemas' && each.leader > 0 && each.leader !== leader),
  );
  isOver = true;
  await registering;
  // Ids are consecutive, with no duplicates and no gaps.
  expect([...acknowledged.values()]).toEqual([...acknowledged.keys()]);

  const ended = cluster.end('SIGKILL');
  await ended;
  cluster = await TestCluster.up('--data', directory.path);
  expect(cluster.ready.schemaRegistryUrl).not.toBeNull();
  for (const [number, id] of acknowledged) {
    expect(await callRegistry(`/schemas/ids/${id}`)).toMatchObject({
      status: 200,
      answer: { subject: `s${number}`, ...schemaOf(number) },
    });
  }
  expect(await callRegistry('/subjects/last/versions', schemaOf(1000))).toMatchObject({
    answer: { id: acknowledged.size + 2 },
  });
});

test('on a secured cluster, the registry requires the same credentials and certificates as the brokers', async () => {
  const secured = ['--tls', '--client-auth', 'required', '--user', 'alice:secret', '--plaintext', 'closed'];
  const securedCluster = await TestCluster.up('--ephemeral', '--brokers', '1', '--schema-registry', ...secured);
  try {
    const { dataDir, schemaRegistryUrl, securedSchemaRegistryUrl } = securedCluster.ready;
    // With the plaintext port closed, both fields hold the secured URL.
    expect(schemaRegistryUrl).toBe(securedSchemaRegistryUrl);
    const file = (name: string) => readFileSync(join(dataDir, 'highwater', 'tls', name), 'utf8');
    const clientCertificate = { key: file('client-client.pem'), cert: file('client-client.pem') };
    const statusFor = (options: object): Promise<number | string> =>
      new Promise((resolve) => {
        const outgoing = request(
          `${securedSchemaRegistryUrl}/subjects`,
          { ca: file('ca.pem'), ...options },
          (response) => {
            response.resume();
            resolve(response.statusCode ?? 0);
          },
        );
        outgoing.on('error', () => resolve('refused'));
        outgoing.end();
      });
    expect(await statusFor({ ...clientCertificate, auth: 'alice:secret' })).toBe(200);
    expect(await statusFor({ ...clientCertificate, auth: 'alice:wrong' })).toBe(401);
    expect(await statusFor(clientCertificate)).toBe(401);
    expect(await statusFor({ auth: 'alice:secret' })).toBe('refused');
  } finally {
    await securedCluster.down();
  }
});

test('a cluster started without --schema-registry has no registry', async () => {
  const plain = await TestCluster.up('--ephemeral', '--brokers', '1');
  expect(plain.ready.schemaRegistryUrl).toBeNull();
  await plain.down();
});
