import { createServer, getDefaultAutoSelectFamilyAttemptTimeout, Socket, type AddressInfo } from 'node:net';
import { expect, test, vi } from 'vitest';
import { nodeNetwork } from './node-network.ts';

test('connect tries the next address of a host name after a third of the connection timeout', async () => {
  const server = createServer((socket) => socket.end());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const connect = vi.spyOn(Socket.prototype, 'connect');
  try {
    const { port } = server.address() as AddressInfo;
    const connection = await nodeNetwork().connect({ host: 'localhost', port, timeoutMs: 6000 });
    connection.destroy();
    const [options] = connect.mock.calls[0] as unknown as [{ autoSelectFamilyAttemptTimeout: number }];
    expect(options.autoSelectFamilyAttemptTimeout).toBe(2000);
    // Node's default timeout per address is much shorter than the 2000 ms used here.
    expect(getDefaultAutoSelectFamilyAttemptTimeout()).toBeLessThan(1000);
  } finally {
    connect.mockRestore();
    server.close();
  }
});
