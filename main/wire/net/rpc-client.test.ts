import { afterEach, describe, expect, it } from 'vitest';
import { apiVersionsApi } from '../protocol/messages/api-versions.ts';
import { fetchApi } from '../protocol/messages/fetch.ts';
import { heartbeatApi } from '../protocol/messages/heartbeat.ts';
import { metadataApi } from '../protocol/messages/metadata.ts';
import type { Api } from '../protocol/schema.ts';
import { nodeClock } from '../../runtime/node/node-clock.ts';
import { nodeNetwork } from '../../runtime/node/node-network.ts';
import type { Connection } from '../../runtime/runtime.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { NodeConnections } from './node-connections.ts';
import { RpcClient, type RpcClientOptions } from './rpc-client.ts';
import { startTestServer, type TestServerHandlers, type TestServer } from '../../../tests/support/test-server.ts';

const realServers: TestServer[] = [];

afterEach(async () => {
  for (const { server } of realServers.splice(0)) await server.close();
});

/** Starts a server on node 1 of a simulated world, and returns a function that connects a client from node 2. */
async function startSimulatedServer(
  handlers: TestServerHandlers = {},
  options: Partial<RpcClientOptions> = {},
): Promise<{ world: SimulatedWorld; server: TestServer; connect: () => Promise<RpcClient> }> {
  const world = new SimulatedWorld({ seed: 11 });
  const server = await startTestServer(handlers, {}, world.runtimeFor(1));
  const { clock, network } = world.runtimeFor(2);
  const connect = (): Promise<RpcClient> =>
    world.settle(
      RpcClient.connect({
        clock,
        network,
        host: '127.0.0.1',
        port: server.server.port,
        clientId: 'node-2',
        ...options,
      }),
    );
  return { world, server, connect };
}

const heartbeatRequest = { groupId: 'g', generationId: 1, memberId: 'm' };

describe('RpcClient on real sockets', () => {
  it('negotiates versions, then sends requests and decodes their responses', async () => {
    const started = await startTestServer();
    realServers.push(started);
    const client = await RpcClient.connect({
      clock: nodeClock(),
      network: nodeNetwork(),
      host: '127.0.0.1',
      port: started.server.port,
      clientId: 'test',
      negotiate: true,
    });
    const responses = await Promise.all([
      client.send(metadataApi, { topics: null }),
      client.send(heartbeatApi, heartbeatRequest),
    ]);
    expect(responses[0].controllerId).toBe(7);
    expect(responses[1].errorCode).toBe(0);
    expect(() => client.versionOf(fetchApi as Api)).toThrow('does not support Fetch');
    await expect(client.send(fetchApi, {})).rejects.toMatchObject({ name: 'UnsupportedVersionError' });
    client.close();
    await expect(client.send(heartbeatApi, heartbeatRequest)).rejects.toMatchObject({ code: 'closed' });
  });
});

describe('RpcClient on a simulated network', () => {
  it('pipelines requests and matches each response to its request', async () => {
    const { world, connect } = await startSimulatedServer({
      heartbeat: (_context, request) => ({ throttleTimeMs: request.generationId }),
    });
    const client = await connect();
    const sent = Array.from({ length: 50 }, (_, generationId) =>
      client.send(heartbeatApi, { ...heartbeatRequest, generationId }),
    );
    expect(client.inFlightCount).toBe(50);
    const responses = await world.settle(Promise.all(sent));
    expect(responses.map((each) => each.throttleTimeMs)).toEqual(Array.from({ length: 50 }, (_, index) => index));
  });

  it('closes the connection and fails all pending requests when one times out', async () => {
    let respondLate = (): void => undefined;
    const heartbeat = (): Promise<object> => new Promise((resolve) => (respondLate = () => resolve({})));
    const { world, server, connect } = await startSimulatedServer({ heartbeat });
    const client = await connect();
    const startMs = world.nowMs;
    const slow = client.send(heartbeatApi, heartbeatRequest, { timeoutMs: 500 });
    const behind = client.send(metadataApi, {}, { timeoutMs: 60_000 });
    behind.catch(() => undefined);
    await expect(world.settle(slow)).rejects.toMatchObject({
      code: 'timeout',
      message: expect.stringContaining('Heartbeat'),
    });
    expect(world.nowMs - startMs).toBe(500);
    await expect(behind).rejects.toMatchObject({ code: 'timeout' });
    expect(client.isOpen).toBe(false);
    respondLate();
    await world.runFor(10);
    expect(server.server.counters.connectionsOpen).toBe(0);
  });

  it('times out a request on schedule even if an earlier request has a longer timeout', async () => {
    const { world, connect } = await startSimulatedServer({ heartbeat: () => new Promise(() => undefined) });
    const client = await connect();
    client.send(heartbeatApi, heartbeatRequest, { timeoutMs: 10_000 }).catch(() => undefined);
    const startMs = world.nowMs;
    await expect(world.settle(client.send(heartbeatApi, heartbeatRequest, { timeoutMs: 100 }))).rejects.toMatchObject({
      code: 'timeout',
    });
    expect(world.nowMs - startMs).toBe(100);
  });

  it('does not time out a request that has completed', async () => {
    const { world, connect } = await startSimulatedServer();
    const client = await connect();
    await world.settle(client.send(heartbeatApi, heartbeatRequest, { timeoutMs: 100 }));
    await world.runFor(1000);
    expect(client.isOpen).toBe(true);
  });

  it('fails pending requests when the server is killed', async () => {
    const { world, connect } = await startSimulatedServer({ heartbeat: () => new Promise(() => undefined) });
    const client = await connect();
    const pending = client.send(heartbeatApi, heartbeatRequest);
    await world.runFor(10);
    world.kill(1);
    await expect(world.settle(pending)).rejects.toMatchObject({ code: 'closed' });
  });

  it('rejects requests beyond the in-flight limit immediately', async () => {
    const { connect } = await startSimulatedServer({}, { inFlightMax: 2 });
    const client = await connect();
    client.send(heartbeatApi, heartbeatRequest).catch(() => undefined);
    client.send(heartbeatApi, heartbeatRequest).catch(() => undefined);
    await expect(client.send(heartbeatApi, heartbeatRequest)).rejects.toMatchObject({ code: 'overloaded' });
  });

  it('closes the connection on a malformed or mismatched response', async () => {
    for (const bytes of [
      Buffer.from('HTTP/1.1 400 Bad Request\r\n'),
      Buffer.from('000000080000006300000000', 'hex'),
      Buffer.from('0000000400000000', 'hex'),
    ]) {
      const world = new SimulatedWorld({ seed: 1 });
      const listener = await world.runtimeFor(1).network.listen({ host: 'x', port: 0 }, (connection: Connection) => {
        connection.handle({
          onData: () => void connection.write([bytes]),
          onClose: () => undefined,
          onDrain: () => undefined,
        });
      });
      const { clock, network } = world.runtimeFor(2);
      const client = await world.settle(
        RpcClient.connect({
          clock,
          network,
          host: 'x',
          port: listener.port,
          clientId: 'c',
          responseBytesMax: 1_000_000,
        }),
      );
      await expect(world.settle(client.send(heartbeatApi, heartbeatRequest))).rejects.toMatchObject({
        code: 'damaged',
      });
      expect(client.isOpen).toBe(false);
    }
  });

  it('retries ApiVersions with an older version after UNSUPPORTED_VERSION', async () => {
    const world = new SimulatedWorld({ seed: 1 });
    const listener = await world.runtimeFor(1).network.listen({ host: 'x', port: 0 }, (connection) => {
      connection.handle({
        onData: (chunk) => {
          const [version, correlationId] = [chunk.readInt16BE(6), chunk.readInt32BE(8)];
          const body =
            version > 2
              ? apiVersionsApi.response.encodeToBuffer(0, {
                  errorCode: 35,
                  apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 2 }],
                })
              : apiVersionsApi.response.encodeToBuffer(version, {
                  apiKeys: [{ apiKey: 12, minVersion: 0, maxVersion: 3 }],
                });
          const head = Buffer.alloc(8);
          head.writeInt32BE(4 + body.length, 0);
          head.writeInt32BE(correlationId, 4);
          connection.write([head, body]);
        },
        onClose: () => undefined,
        onDrain: () => undefined,
      });
    });
    const { clock, network } = world.runtimeFor(2);
    const client = await world.settle(
      RpcClient.connect({ clock, network, host: 'x', port: listener.port, clientId: 'c', negotiate: true }),
    );
    expect(client.versionOf(heartbeatApi as Api)).toBe(3);
  });
});

describe('NodeConnections', () => {
  async function createPool(): Promise<{
    world: SimulatedWorld;
    connections: NodeConnections;
    start: () => Promise<TestServer>;
    move: (port: number) => void;
  }> {
    const world = new SimulatedWorld({ seed: 21 });
    let port = 0;
    const start = async (): Promise<TestServer> => {
      const started = await startTestServer(
        { heartbeat: (_context, request) => ({ throttleTimeMs: request.generationId }) },
        {},
        world.runtimeFor(1),
      );
      port = started.server.port;
      return started;
    };
    const { clock, network, random } = world.runtimeFor(2);
    const connections = new NodeConnections({
      clock,
      network,
      random,
      clientId: 'node-2',
      endpointOf: (nodeId) => (nodeId === 1 && port > 0 ? { host: '127.0.0.1', port } : null),
    });
    return { world, connections, start, move: (to) => (port = to) };
  }

  it('sends all requests over one connection, in call order', async () => {
    const { world, connections, start } = await createPool();
    const { server } = await start();
    const order: number[] = [];
    const send = (generationId: number): Promise<void> =>
      connections
        .send(1, heartbeatApi, { ...heartbeatRequest, generationId })
        .then((response) => void order.push(response.throttleTimeMs));
    await world.settle(Promise.all([send(1), send(2), send(3)]));
    await world.settle(Promise.all([send(4), send(5)]));
    expect(order).toEqual([1, 2, 3, 4, 5]);
    expect(server.counters.connectionsAccepted).toBe(1);
    expect(connections.isConnected(1)).toBe(true);
  });

  it('reports a node without a known endpoint as unreachable', async () => {
    const { connections } = await createPool();
    await expect(connections.send(9, heartbeatApi, heartbeatRequest)).rejects.toMatchObject({ code: 'unreachable' });
  });

  it('backs off after a failure and reconnects when the node returns', async () => {
    const { world, connections, start, move } = await createPool();
    move(9999);
    const attempt = (): Promise<unknown> => world.settle(connections.send(1, heartbeatApi, heartbeatRequest));
    await expect(attempt()).rejects.toThrow('nothing is listening there');
    await expect(attempt()).rejects.toThrow('after the backoff');
    await world.runFor(100);
    await expect(attempt()).rejects.toThrow('nothing is listening there');
    await start();
    await attempt();
    world.kill(1);
    await world.runFor(10);
    expect(connections.isConnected(1)).toBe(false);
    await start();
    await world.runFor(100);
    await attempt();
    connections.closeAll();
    await expect(connections.send(1, heartbeatApi, heartbeatRequest)).rejects.toMatchObject({ code: 'closed' });
  });
});

describe('RpcServer with a virtual clock', () => {
  it('closes only connections that exceed the idle timeout', async () => {
    const world = new SimulatedWorld({ seed: 31 });
    const { server } = await startTestServer({}, { connectionIdleMsMax: 10_000 }, world.runtimeFor(1));
    const { clock, network } = world.runtimeFor(2);
    const connect = (): Promise<RpcClient> =>
      world.settle(RpcClient.connect({ clock, network, host: '127.0.0.1', port: server.port, clientId: 'c' }));
    const [idle, busy] = [await connect(), await connect()];
    for (let round = 0; round < 8; round++) {
      await world.runFor(2000);
      await world.settle(busy.send(heartbeatApi, heartbeatRequest));
    }
    expect([idle.isOpen, busy.isOpen]).toEqual([false, true]);
    expect(server.counters).toMatchObject({ connectionsIdleClosed: 1, connectionsOpen: 1 });
  });

  it('keeps idle connections open when connections.max.idle.ms is negative', async () => {
    const world = new SimulatedWorld({ seed: 32 });
    const { server } = await startTestServer({}, { connectionIdleMsMax: -1 }, world.runtimeFor(1));
    const { clock, network } = world.runtimeFor(2);
    const connecting = RpcClient.connect({ clock, network, host: '127.0.0.1', port: server.port, clientId: 'c' });
    const client = await world.settle(connecting);
    await world.runFor(3_600_000);
    expect(client.isOpen).toBe(true);
    expect(server.counters).toMatchObject({ connectionsIdleClosed: 0, connectionsOpen: 1 });
  });
});
