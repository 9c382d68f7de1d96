import { expect, test } from 'vitest';
import type { EndpointHandlers } from '../../contract/host.ts';
import { PushDispatcher } from '../../contract/pushes.ts';
import type { ClusterMetricsSample } from '../../contract/sample-views.ts';
import type { Connection } from '../../runtime/runtime.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { connectToControlServer } from './control-client.ts';
import { readJsonLines, writeJsonLine } from './control-protocol.ts';
import { startControlServer } from './control-server.ts';

const token = 'a-token-of-the-owner';

async function startTestServer() {
  const world = new SimulatedWorld({ seed: 1 });
  const runtime = world.runtimeFor(1);
  const pushes = new PushDispatcher();
  const killed: number[] = [];
  const handlers: Partial<EndpointHandlers> = {
    'broker.kill': ({ brokerId }) => (killed.push(brokerId), null),
    'broker.stop': () => new Promise(() => undefined),
    'messages.checkExpression': ({ expression }) => ({ problem: expression }),
  };
  const listener = await startControlServer(runtime, token, {
    handlers: handlers as EndpointHandlers,
    subscribe: (channel, receive) => pushes.subscribe(channel, receive),
  });
  const connect = (controlPort = listener.port) =>
    world.settle(connectToControlServer(runtime, { controlPort, token, dataDir: 'DIR' }));
  /** Opens a raw connection to the control port, and records everything that it receives. */
  const connectRaw = async (): Promise<{ connection: Connection; received: unknown[] }> => {
    const address = { host: '127.0.0.1', port: listener.port, timeoutMs: 1000 };
    const connection = await world.settle(runtime.network.connect(address));
    const received: unknown[] = [];
    readJsonLines(connection, {
      bytesMax: () => 1000,
      onValue: (value) => received.push(value),
      onClose: () => received.push('closed'),
    });
    return { connection, received };
  };
  return { world, runtime, listener, pushes, killed, connect, connectRaw };
}

test('the control server rejects invalid inputs, and requests that are not for its own cluster', async () => {
  const { world, killed, connect } = await startTestServer();
  const { request } = await connect();
  const expression = 'é\n'.repeat(100_000);
  expect(await world.settle(request('messages.checkExpression', { expression }))).toEqual({ problem: expression });
  await expect(world.settle(request('broker.kill', { brokerId: -1 }))).rejects.toMatchObject({ code: 'BAD_INPUT' });
  await expect(world.settle(request('broker.kill', { brokerId: 1 }, 'other'))).rejects.toThrow(
    'limited to one cluster',
  );
  await expect(world.settle(request('workspaces.list', {}))).rejects.toThrow('limited to one cluster');
  await world.settle(request('broker.kill', { brokerId: 2 }));
  expect(killed).toEqual([2]);
});

test('subscribers receive pushes, and closing the server ends subscriptions and fails pending requests', async () => {
  const { world, listener, pushes, connect } = await startTestServer();
  const { request, subscribe, closed } = await connect();
  const samples: unknown[] = [];
  subscribe('cluster.sample', (sample) => samples.push(sample));
  await world.runUntil(() => pushes.hasReceivers('cluster.sample'));
  for (const wallMs of [1, 2]) pushes.push('cluster.sample', { wallMs } as ClusterMetricsSample);
  await world.runUntil(() => samples.length === 2);
  expect(samples).toEqual([{ wallMs: 1 }, { wallMs: 2 }]);
  const pending = request('broker.stop', { brokerId: 1 }).catch((error: unknown) => error);
  await listener.close();
  expect(await world.settle(pending)).toMatchObject({ code: 'NO_ANSWER' });
  await expect(request('broker.kill', { brokerId: 1 })).rejects.toBe(await closed);
  expect(pushes.hasReceivers('cluster.sample')).toBe(false);
});

test.each([
  ['another token', { token: 'a-token-of-the-Owner', protocol: 2 }, 'REFUSED'],
  ['a prefix of the token', { token: 'a-token', protocol: 2 }, 'REFUSED'],
  ['a numeric token', { token: 7, protocol: 2 }, 'REFUSED'],
  ['no token', { protocol: 2 }, 'REFUSED'],
  ['null', null, 'REFUSED'],
  ['a request of protocol 1', { token, request: { verb: 'kill', brokerId: 1 } }, 'VERSION_MISMATCH'],
])('a client that sends %s is refused, and its later lines are ignored', async (_name, hello, code) => {
  const { world, killed, connectRaw } = await startTestServer();
  const { connection, received } = await connectRaw();
  const kill = { type: 'request', id: 1, endpoint: 'broker.kill', input: { brokerId: 1 } };
  for (const line of [hello, { token, protocol: 2 }, kill]) writeJsonLine(connection, line);
  await world.runUntil(() => received.includes('closed'));
  expect(received).toMatchObject([{ ok: false, code }, 'closed']);
  expect(killed).toEqual([]);
});

test('the control server disconnects an unauthenticated client that stays silent or sends an oversized handshake', async () => {
  const { world, runtime, connectRaw } = await startTestServer();
  const silent = await connectRaw();
  const endless = await connectRaw();
  endless.connection.write([Buffer.alloc(65 * 1024, 'x')]);
  await world.runUntil(() => endless.received.includes('closed'));
  expect(silent.received).toEqual([]);
  await world.runUntil(() => silent.received.length > 0);
  expect(silent.received).toEqual(['closed']);
  expect(Math.round(runtime.clock.monotonicMs() / 1000)).toBe(5);
});

test.each([
  [
    'that uses protocol 1',
    [{ ok: false, code: 'REFUSED', message: 'wrong control token' }],
    'started by an older version',
  ],
  ['that never replies', [], 'did not respond: no reply within 15 s'],
])('connecting to a supervisor %s fails with an error that explains why', async (_name, replies, message) => {
  const { runtime, connect } = await startTestServer();
  const { port } = await runtime.network.listen({ host: '127.0.0.1', port: 0 }, (connection) => {
    const onValue = () => replies.forEach((reply) => writeJsonLine(connection, reply));
    readJsonLines(connection, { bytesMax: () => 1000, onValue, onClose() {} });
  });
  await expect(connect(port)).rejects.toThrow(message);
});

test('the control server keeps at most 256 clients without a token, and still admits its owner', async () => {
  const { world, killed, connect, connectRaw } = await startTestServer();
  const clients = [];
  for (let count = 0; count < 257; count++) clients.push(await connectRaw());
  await world.settle((await connect()).request('broker.kill', { brokerId: 2 }));
  expect(killed).toEqual([2]);
  expect(clients.map(({ received }) => received.length).join('')).toBe('11'.padEnd(257, '0'));
});
