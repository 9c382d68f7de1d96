// Tests a TLS listener over real sockets: which clients are accepted, their principals, and how others are rejected.

import { connect as connectPlain } from 'node:net';
import { connect, type ConnectionOptions, type TLSSocket } from 'node:tls';
import { afterEach, describe, expect, it } from 'vitest';
import { connectRawTcpClient } from '../../../../tests/support/byte-client.ts';
import { getTestCertificates } from '../../../../tests/support/certificates.ts';
import { encodeRequest } from '../../protocol/headers.ts';
import { heartbeatApi } from '../../protocol/messages/heartbeat.ts';
import { FrameSplitter } from '../../protocol/framing.ts';
import type { Api } from '../../protocol/schema.ts';
import { nodeClock } from '../../../runtime/node/node-clock.ts';
import { nodeNetwork } from '../../../runtime/node/node-network.ts';
import type { ServerTlsSettings } from '../../../runtime/tls.ts';
import { defineRoute } from '../route.ts';
import type { ConnectionProblem } from '../server-connection.ts';
import { RpcServer, type ServerLimits } from '../server.ts';
import { createCertificatePrincipalMapper } from './listener-tls.ts';
import { compilePrincipalMappingRules } from './principal-mapping.ts';

const servers: RpcServer[] = [];
const sockets: { destroy(): void }[] = [];

afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const server of servers.splice(0)) await server.close();
});

type StartedServer = {
  server: RpcServer;
  principals: string[];
  problems: ConnectionProblem[];
  problem(): Promise<string>;
};

async function start(
  changes: Partial<ServerTlsSettings> = {},
  rules = 'DEFAULT',
  limits: Partial<ServerLimits> = {},
): Promise<StartedServer> {
  const { authority, broker } = await getTestCertificates();
  const network = nodeNetwork();
  const problems: ConnectionProblem[] = [];
  const principals: string[] = [];
  const waiting: ((message: string) => void)[] = [];
  const context = network.tlsContext({
    identity: {
      certificateChain: broker.certificate,
      privateKey: broker.privateKey,
      keyPassword: null,
    },
    trusted: authority.certificate,
    clientAuth: 'none',
    oldestVersion: 'TLSv1.2',
    newestVersion: 'TLSv1.3',
    ciphers: null,
    ...changes,
  });
  const server = new RpcServer({
    clock: nodeClock(),
    network,
    host: '127.0.0.1',
    port: 0,
    listener: 'client',
    name: 'SSL',
    limits,
    tls: { context, principalOf: createCertificatePrincipalMapper(compilePrincipalMappingRules(rules)) },
    onProblem: (problem) => {
      problems.push(problem);
      waiting.shift()?.(problem.message);
    },
    routes: [
      defineRoute(heartbeatApi, {}, ({ principal }) => {
        principals.push(principal);
        return {};
      }),
    ],
  });
  servers.push(server);
  await server.listen();
  const problem = (): Promise<string> =>
    new Promise((resolve) => {
      const last = problems.at(-1);
      if (last === undefined) waiting.push(resolve);
      else resolve(last.message);
    });
  return { server, principals, problems, problem };
}

const api = heartbeatApi as Api<unknown>;
const heartbeat = (): Buffer =>
  Buffer.concat(encodeRequest(api, 4, { correlationId: 1, clientId: 'c' }, { groupId: 'g', memberId: 'm' }).chunks);

async function open(server: RpcServer, options: ConnectionOptions = {}): Promise<TLSSocket> {
  const { authority } = await getTestCertificates();
  const socket = connect({ host: '127.0.0.1', port: server.port, ca: authority.certificate, ...options });
  sockets.push(socket);
  return socket;
}

/** Sends one request. Rejects with the client-side error if it is not served. */
async function sendHeartbeat(server: RpcServer, options: ConnectionOptions = {}): Promise<Buffer> {
  const socket = await open(server, options);
  return new Promise((resolve, reject) => {
    socket.once('data', resolve);
    socket.once('error', reject);
    socket.once('close', () => reject(new Error('closed')));
    socket.write(heartbeat());
  });
}

const asClient = ({ certificate, privateKey }: { certificate: string; privateKey: string }): ConnectionOptions => ({
  cert: certificate,
  key: privateKey,
});

describe('TLS listener', () => {
  it('treats a client without a certificate as anonymous', async () => {
    const { server, principals } = await start();
    expect((await sendHeartbeat(server)).length).toBeGreaterThan(4);
    expect(principals).toEqual(['User:ANONYMOUS']);
  });

  it.each([
    ['required', 'DEFAULT', 'User:CN=alice,OU=Ops,O=Acme'],
    ['requested', 'DEFAULT', 'User:CN=alice,OU=Ops,O=Acme'],
    ['required', 'RULE:^CN=(.*?),.*$/$1/U', 'User:ALICE'],
    // The certificate is ignored if the server does not request one.
    ['none', 'DEFAULT', 'User:ANONYMOUS'],
  ] as const)('with client auth %s and rules %s, maps a certificate to %s', async (clientAuth, rules, principal) => {
    const { server, principals } = await start({ clientAuth }, rules);
    await sendHeartbeat(server, asClient((await getTestCertificates()).client));
    expect(principals).toEqual([principal]);
  });

  it("keeps the certificate's principal when a session is resumed", async () => {
    const { client } = await getTestCertificates();
    const { server, principals } = await start({ clientAuth: 'required' });
    const first = await open(server, asClient(client));
    const session = await new Promise<Buffer>((resolve) => {
      first.once('session', resolve);
      first.write(heartbeat());
    });
    const second = await open(server, { ...asClient(client), session });
    await new Promise((resolve) => {
      second.once('data', resolve);
      second.write(heartbeat());
    });
    expect(second.isSessionReused()).toBe(true);
    expect(principals.at(-1)).toBe('User:CN=alice,OU=Ops,O=Acme');
  });

  it('serves a client without a certificate if client auth is requested, and rejects it if client auth is required', async () => {
    const requested = await start({ clientAuth: 'requested' });
    await sendHeartbeat(requested.server);
    expect(requested.principals).toEqual(['User:ANONYMOUS']);
    const required = await start({ clientAuth: 'required' });
    await expect(sendHeartbeat(required.server)).rejects.toThrow(/alert certificate required/);
    expect(await required.problem()).toBe('TLS handshake failed: peer did not return a certificate');
    expect(required.principals).toEqual([]);
  });

  it.each(['requested', 'required'] as const)(
    'rejects a certificate from an untrusted authority when client auth is %s',
    async (clientAuth) => {
      const { server, principals, problem } = await start({ clientAuth });
      await expect(sendHeartbeat(server, asClient((await getTestCertificates()).untrustedClient))).rejects.toThrow();
      expect(await problem()).toMatch(/the client's certificate is not trusted: /);
      expect(principals).toEqual([]);
      expect(server.counters.authenticationsFailed).toBe(1);
    },
  );

  it('closes the connection when no mapping rule matches the certificate', async () => {
    const { server, principals, problem } = await start({ clientAuth: 'required' }, 'RULE:^CN=bob$/bob/');
    await expect(sendHeartbeat(server, asClient((await getTestCertificates()).client))).rejects.toThrow();
    expect(await problem()).toBe('No rules apply to CN=alice,OU=Ops,O=Acme, rules RULE:^CN=bob$/bob/');
    expect(principals).toEqual([]);
  });

  it("a client that trusts a different authority rejects the server's certificate", async () => {
    const { server } = await start();
    const { untrustedClient } = await getTestCertificates();
    await expect(sendHeartbeat(server, { ca: untrustedClient.certificate })).rejects.toThrow(
      /unable to verify the first certificate/,
    );
  });

  it('rejects a client that supports none of the enabled TLS versions', async () => {
    const { server, problem } = await start({ oldestVersion: 'TLSv1.3' });
    await expect(sendHeartbeat(server, { maxVersion: 'TLSv1.2' })).rejects.toThrow(/protocol version/);
    expect(await problem()).toBe('TLS handshake failed: unsupported protocol');
  });

  it('negotiates one of the configured ciphers', async () => {
    const { server } = await start({ ciphers: ['ECDHE-ECDSA-AES128-GCM-SHA256'] });
    const socket = await open(server);
    await new Promise((resolve) => socket.once('secureConnect', resolve));
    expect(socket.getProtocol()).toBe('TLSv1.2');
    expect(socket.getCipher().name).toBe('ECDHE-ECDSA-AES128-GCM-SHA256');
  });
});

describe('incomplete TLS handshakes', () => {
  it('closes a plaintext connection and keeps serving other clients', async () => {
    const { server, problem } = await start();
    const plain = await connectRawTcpClient(server.port);
    plain.send(heartbeat());
    await plain.untilClosed();
    expect(await problem()).toMatch(/^TLS handshake failed: (wrong version number|http request)$/);
    expect(server.counters.authenticationsFailed).toBe(1);
    await sendHeartbeat(server);
  });

  it('reports no problem when a client connects and disconnects without sending data', async () => {
    const { server, problems } = await start();
    const socket = connectPlain({ host: '127.0.0.1', port: server.port }, () => socket.end());
    await new Promise((resolve) => socket.once('close', resolve));
    await sendHeartbeat(server);
    expect(problems).toEqual([]);
  });

  it('closes a pending handshake when too many are in progress', async () => {
    const { server, problem } = await start();
    const silent = await Promise.all(Array.from({ length: 256 }, () => connectRawTcpClient(server.port)));
    sockets.push(...silent.map(({ socket }) => socket));
    await sendHeartbeat(server);
    expect(await problem()).toMatch(/too many concurrent handshakes/);
    await Promise.race(silent.map((client) => client.untilClosed()));
  });

  it('counts a connection against the limits before its handshake completes', async () => {
    const { server } = await start({}, 'DEFAULT', { connectionsPerAddressMax: 1 });
    const silent = await connectRawTcpClient(server.port);
    sockets.push(silent.socket);
    await expect(sendHeartbeat(server)).rejects.toThrow();
    expect(server.counters.connectionsRefused).toBe(1);
  });
});

it('a TLS connection serves 20,000 pipelined requests sent in one write', async () => {
  const { server, principals } = await start();
  const socket = await open(server);
  const requests = 20_000;
  const splitter = new FrameSplitter({ frameBytesMax: 1000 });
  let received = 0;
  const done = new Promise<void>((resolve) => {
    socket.on('data', (chunk: Buffer) => {
      splitter.push(chunk, () => void received++);
      if (received === requests) resolve();
    });
  });
  socket.write(Buffer.concat(Array.from({ length: requests }, heartbeat)));
  await done;
  expect(principals).toHaveLength(requests);
});
