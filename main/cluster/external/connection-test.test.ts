// Runs the connection test against fake servers, with both working and deliberately broken setups.

import { createServer, isIP, type Server } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { getTestCertificates } from '../../../tests/support/certificates.ts';
import { sampleApiVersionsFeatures } from '../../../tests/support/test-server.ts';
import { createApiVersionsHandler } from '../../wire/net/api-versions-handler.ts';
import { defineRoute } from '../../wire/net/route.ts';
import { RpcServer } from '../../wire/net/server.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { apiVersionsApi } from '../../wire/protocol/messages/api-versions.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import { nodeRuntime } from '../../runtime/node/node-runtime.ts';
import type { ServerTlsSettings } from '../../runtime/tls.ts';
import { createCertificatePrincipalMapper } from '../../wire/net/tls/listener-tls.ts';
import { compilePrincipalMappingRules } from '../../wire/net/tls/principal-mapping.ts';
import type { ClientTlsPem, ConnectionSettings } from './connection-settings.ts';
import { testConnection } from './connection-test.ts';
import { acceptsTlsHandshake } from './tls-handshake.ts';
import { findLocalKafka } from './find-local-kafka.ts';

const runtime = nodeRuntime();
const servers: { close(): unknown }[] = [];

afterEach(async () => {
  for (const server of servers.splice(0)) await server.close();
});

type Address = { readonly host: string; readonly port: number };

/** Starts a fake broker that advertises the given addresses, or its own by default. */
async function startFakeBroker(
  advertised: (listenAddress: Address) => readonly Address[] = (own) => [own],
  changes: Partial<ServerTlsSettings> | null = null,
): Promise<number> {
  const { authority, broker: identity } = await getTestCertificates();
  const listenAddress = { host: '127.0.0.1', port: 0 };
  const { network, clock } = runtime;
  const server: RpcServer = new RpcServer({
    clock,
    network,
    ...listenAddress,
    listener: 'client',
    ...(changes === null
      ? {}
      : {
          name: 'SSL',
          tls: {
            context: network.tlsContext({
              identity: {
                certificateChain: identity.certificate,
                privateKey: identity.privateKey,
                keyPassword: null,
              },
              trusted: authority.certificate,
              clientAuth: 'none',
              oldestVersion: 'TLSv1.2',
              newestVersion: 'TLSv1.3',
              ciphers: null,
              ...changes,
            }),
            principalOf: createCertificatePrincipalMapper(compilePrincipalMappingRules('DEFAULT')),
          },
        }),
    onProblem: () => undefined,
    routes: [
      defineRoute(
        apiVersionsApi,
        {},
        createApiVersionsHandler({
          advertised: () => server.router.advertised,
          features: () => sampleApiVersionsFeatures,
        }),
      ),
      defineRoute(metadataApi, {}, () => ({
        clusterId: 'foreign',
        controllerId: 1,
        brokers: advertised(listenAddress).map((endpoint, index) => ({ nodeId: index + 1, ...endpoint })),
      })),
      defineRoute(describeConfigsApi, {}, (_, body) => ({
        results: body.resources.map(({ resourceType, resourceName }) => ({
          errorCode: resourceName === '1' ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST,
          resourceType,
          resourceName,
          configs: [{ name: 'advertised.listeners', value: 'OUT://kafka-0.invalid:9092,IN://10.0.0.1:9093' }],
        })),
      })),
    ],
  });
  await server.listen();
  listenAddress.port = server.port;
  servers.push(server);
  return server.port;
}

/** Starts a server that accepts connections and then ignores or closes them. */
async function startSilentServer(ends: boolean): Promise<number> {
  const server: Server = createServer((socket) => {
    socket.on('error', () => undefined);
    if (ends) socket.destroy();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  servers.push({ close: () => server.close() });
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

async function closedPort(): Promise<number> {
  const port = await startSilentServer(true);
  await servers.pop()?.close();
  return port;
}

/** Resolves only localhost and IP addresses, without querying DNS. */
const lookups = {
  resolve: (host: string) =>
    isIP(host) === 0 && host !== 'localhost'
      ? Promise.reject(Object.assign(new Error('no such name'), { code: 'ENOTFOUND' }))
      : Promise.resolve([host === 'localhost' ? '127.0.0.1' : host]),
  acceptsTls: acceptsTlsHandshake,
};

function run(port: number, changes: Partial<ConnectionSettings> = {}, timeoutMs = 2000) {
  const settings = { bootstrap: [{ host: '127.0.0.1', port }], protocol: 'PLAINTEXT' as const, credentials: null };
  return testConnection({ runtime, settings: { ...settings, tls: null, ...changes }, timeoutMs, lookups });
}

const noTls: ClientTlsPem = { trusted: null, certificateChain: null, privateKey: null };
const lastOf = ({ steps }: Awaited<ReturnType<typeof run>>) => steps.at(-1);

test('all stages pass when every advertised address is reachable', async () => {
  const report = await run(await startFakeBroker());
  expect(report).toMatchObject({ ok: true, clusterId: 'foreign', brokers: [{ id: 1, reachable: true }] });
  expect(report.steps.map(({ stage }) => stage)).toEqual(['resolve', 'tcp', 'api-versions', 'metadata', 'advertised']);
});

test('at most 500 advertised broker addresses are tested', async () => {
  const report = await run(await startFakeBroker((listenAddress) => Array.from({ length: 600 }, () => listenAddress)));
  expect(report.brokers).toHaveLength(500);
});

test('an unresolvable advertised name is reported with a corrected advertised.listeners line', async () => {
  const report = await run(await startFakeBroker(() => [{ host: 'kafka-0.invalid', port: 9092 }]));
  expect(report).toMatchObject({ ok: false, brokers: [{ id: 1, reachable: false }] });
  const step = lastOf(report);
  expect(step).toMatchObject({ stage: 'advertised', target: 'kafka-0.invalid:9092', outcome: 'failed' });
  expect(step?.message).toContain('DNS has no entry for kafka-0.invalid');
  expect(step?.fixes).toEqual([
    {
      where: 'server.properties of broker 1',
      line: expect.stringMatching(/^advertised\.listeners=OUT:\/\/127\.0\.0\.1:\d+,IN:\/\/10\.0\.0\.1:9093$/) as string,
    },
  ]);
});

test('suggests a map to the bootstrap host for a broker whose port is open there, and a port forward for another', async () => {
  const port = await startFakeBroker((listenAddress) => [
    { host: 'kafka-0.invalid', port: listenAddress.port },
    { host: 'kafka-1.invalid', port: 1 },
  ]);
  expect((await run(port)).suggestedMap).toBe(
    `kafka-0.invalid:${port}=127.0.0.1:${port},kafka-1.invalid:1=localhost:29092`,
  );
});

test('the report identifies the one unreachable broker among several', async () => {
  const unreachablePort = await closedPort();
  const report = await run(
    await startFakeBroker((listenAddress) => [listenAddress, { host: '127.0.0.1', port: unreachablePort }]),
  );
  expect(report.ok).toBe(false);
  expect(report.brokers.map(({ reachable }) => reachable)).toEqual([true, false]);
  expect(lastOf(report)?.message).toContain(`nothing is listening on 127.0.0.1:${unreachablePort}`);
});

test('the next bootstrap address is tried when one is unreachable', async () => {
  const bootstrap = [await closedPort(), await startFakeBroker()].map((port) => ({ host: '127.0.0.1', port }));
  const report = await run(0, { bootstrap });
  expect(report.ok).toBe(true);
  expect(report.steps.filter(({ outcome }) => outcome === 'failed').map(({ stage }) => stage)).toEqual(['tcp']);
});

test('the error message distinguishes a server that never responds from one that closes the connection', async () => {
  expect(lastOf(await run(await startSilentServer(false), {}, 300))).toMatchObject({
    stage: 'api-versions',
    message: expect.stringContaining('does not respond') as string,
  });
  expect(lastOf(await run(await startSilentServer(true)))).toMatchObject({
    stage: 'api-versions',
    message: expect.stringContaining('closes the connection') as string,
  });
});

test('detects a plaintext client on a TLS listener, and a TLS client on a plaintext listener', async () => {
  const encrypted = await startFakeBroker(undefined, {});
  expect(lastOf(await run(encrypted))?.message).toContain('requires TLS');
  const tls = { protocol: 'SSL' as const, tls: noTls };
  expect(lastOf(await run(await startFakeBroker(), tls))).toMatchObject({
    stage: 'tls',
    message: expect.stringContaining('is not a TLS listener') as string,
  });
});

test('reports a trusted certificate’s subject, issuer and expiry, and rejects an untrusted or expired certificate', async () => {
  const { authority, expiredBroker } = await getTestCertificates();
  const trusting = { protocol: 'SSL' as const, tls: { ...noTls, trusted: authority.certificate } };
  const port = await startFakeBroker(undefined, {});
  const good = await run(port, trusting);
  expect(good.ok).toBe(true);
  expect(good.steps.find(({ stage }) => stage === 'tls')?.message).toMatch(
    /CN=broker, signed by CN=Test authority, until \d{4}-\d\d-\d\d/,
  );
  expect(lastOf(await run(port, { protocol: 'SSL', tls: noTls }))?.message).toContain('is not trusted here');
  const { certificate, privateKey } = expiredBroker;
  const identity = { certificateChain: certificate, privateKey, keyPassword: null };
  expect(lastOf(await run(await startFakeBroker(undefined, { identity }), trusting))?.message).toContain('has expired');
});

test('a missing client certificate is reported, and a valid one is accepted', async () => {
  const { authority, client } = await getTestCertificates();
  const port = await startFakeBroker(undefined, { clientAuth: 'required' });
  const trusting = { ...noTls, trusted: authority.certificate };
  expect(lastOf(await run(port, { protocol: 'SSL', tls: trusting }))).toMatchObject({
    outcome: 'failed',
    message: expect.stringContaining('requires a client certificate') as string,
  });
  const shown = { ...trusting, certificateChain: client.certificate, privateKey: client.privateKey };
  expect(await run(port, { protocol: 'SSL', tls: shown })).toMatchObject({ ok: true });
});

test('the search for a local Kafka lists a cluster once, and skips the ports that do not speak plain Kafka', async () => {
  const closing = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => closing.listen(0, '127.0.0.1', resolve));
  servers.push(closing);
  const others = [(closing.address() as { port: number }).port, await startFakeBroker(undefined, {})];
  const [first, second] = [await startFakeBroker(), await startFakeBroker()];
  expect(await findLocalKafka(runtime, [...others, first, second])).toEqual([
    { bootstrap: `127.0.0.1:${first}`, clusterId: 'foreign', brokerCount: 1 },
  ]);
});

test('the search for a local Kafka prefers the listener that advertises its own loopback address', async () => {
  const internal = await startFakeBroker(({ port }) => [{ host: 'kafka', port }]);
  const remapped = await startFakeBroker(() => [{ host: 'localhost', port: internal }]);
  const published = await startFakeBroker(({ port }) => [{ host: 'localhost', port }]);
  for (const ports of [[internal], [internal, remapped], [internal, remapped, published]])
    expect(await findLocalKafka(runtime, ports)).toMatchObject([{ bootstrap: `127.0.0.1:${ports.at(-1)}` }]);
});
