import { once } from 'node:events';
import { createServer, type ListenOptions, type Server } from 'node:net';
import { networkInterfaces } from 'node:os';
import { afterEach, expect, test } from 'vitest';
import { nodeNetwork } from './node-network.ts';
import { requireNoPortConflict } from './shared-ports.ts';

const hasIpv6 = Object.values(networkInterfaces()).some((each) => each?.some(({ address }) => address === '::1'));
const servers: Server[] = [];

afterEach(() => {
  for (const server of servers.splice(0)) server.close();
});

async function occupy(options: ListenOptions): Promise<number> {
  const server = createServer().listen({ ...options, port: 0 });
  servers.push(server);
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  return address.port;
}

test.each([
  ['darwin', '127.0.0.1', '0.0.0.0'],
  ['darwin', '127.0.0.1', '::'],
  ['darwin', '0.0.0.0', '127.0.0.1'],
  ['win32', '127.0.0.1', '0.0.0.0'],
  ['win32', '127.0.0.1', '::'],
] as const)(
  'on platform %s, refuses to listen on address %s if the same port is taken on address %s',
  async (platform, host, boundAddress) => {
    // Simulate macOS or Windows, where binding fails only if another program holds exactly the same address and port.
    const isBound = (address: string, port: number) => Promise.resolve(address === boundAddress && port === 19_092);
    await expect(requireNoPortConflict(host, 19_092, { platform, isBound })).rejects.toThrow(':19092 is in use');
    await expect(requireNoPortConflict(host, 19_093, { platform, isBound })).resolves.toBeUndefined();
  },
);

test.each([{ host: '0.0.0.0' }, ...(hasIpv6 ? [{ host: '::' }, { host: '::', ipv6Only: true }, { host: '::1' }] : [])])(
  'listening on 127.0.0.1 fails while a listener with the options %j holds the port',
  async (options) => {
    const port = await occupy(options);
    const listen = () => nodeNetwork().listen({ host: '127.0.0.1', port }, (connection) => connection.destroy());
    await expect(listen()).rejects.toMatchObject({ code: 'address-in-use' });
    servers.pop()?.close();
    await (await listen()).close();
  },
);
