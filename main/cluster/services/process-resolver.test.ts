import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import type { SocketOwner } from '../../runtime/socket-owners.ts';
import { ProcessResolver } from './process-resolver.ts';
import { ServiceDirectory } from './service-directory.ts';

test('a lookup that never returns delays no other, and ends as unresolved', async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const directory = new ServiceDirectory();
  const known: SocketOwner = { kind: 'process', pid: 7, startTime: '', program: null };
  const findOwner = (port: number) => (port === 1 ? new Promise<SocketOwner>(() => undefined) : Promise.resolve(known));
  const resolver = new ProcessResolver({
    clock: world.runtimeFor(1).clock,
    owners: { find: async (sockets) => sockets.map(({ clientPort }) => findOwner(clientPort)), isRunning: () => true },
    directory,
    onChange: () => undefined,
  });
  const originOf = (port: number) => directory.findSender(1, String(port), 'rdkafka').origin;
  for (const clientPort of [1, 2]) {
    const socket = { clientAddress: '127.0.0.1', clientPort, serverPort: 9092, socketId: String(clientPort) };
    resolver.add(1, { type: 'client-connected', clientId: 'rdkafka', listenerName: 'PLAINTEXT', ...socket });
    await world.runFor(1000);
  }
  expect([originOf(1), originOf(2)]).toMatchObject(['pending', { process: { pid: 7 } }]);
  await world.runFor(45_000);
  expect([originOf(1), directory.pendingSinceMs]).toEqual(['unresolved', Infinity]);
});
