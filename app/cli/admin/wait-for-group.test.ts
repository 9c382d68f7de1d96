import { createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { plaintextConnection } from '../target/login-options.ts';
import { waitForGroup } from './wait-for-group.ts';

test('the timeout also ends a wait for brokers that accept a connection and never respond', async () => {
  const sockets: Socket[] = [];
  const server = createServer((socket) => sockets.push(socket));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  const connection = plaintextConnection(`127.0.0.1:${(server.address() as AddressInfo).port}`);
  const goal = { groupId: 'billing', members: 1, isCaughtUp: false };
  const { missing } = await waitForGroup({ kind: 'external', name: 'frozen', selector: '', connection }, goal, 0);
  // A wait that outlasted the attempt to connect would report that attempt's error.
  expect(missing).toBe('the cluster did not respond');
}, 30_000);
