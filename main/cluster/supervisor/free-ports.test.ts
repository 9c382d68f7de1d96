import { expect, test } from 'vitest';

import { NetworkError, type Clock, type Network } from '../../runtime/runtime.ts';
import { FreePorts } from './free-ports.ts';
import { assignBrokerPorts, assignRegistryPort, assignSecuredPorts } from './places.ts';
import type { Topology } from './topology.ts';

/** A machine on which `listening` are in use, with a clock that stands still until it is set. */
function machine(listening = new Set<number>()) {
  const time = { wallMs: 1_000_000 };
  const network = {
    listen: ({ port }: { port: number }) => {
      if (listening.has(port)) return Promise.reject(new NetworkError('address-in-use', `port ${port} is in use`));
      listening.add(port);
      return Promise.resolve({ port, close: () => Promise.resolve(void listening.delete(port)) });
    },
  } as unknown as Network;
  const clock = { wallMs: () => time.wallMs } as unknown as Clock;
  return { time, listening, network, open: () => new FreePorts({ network, clock }) };
}

function shared(one: readonly number[], other: readonly number[]): number[] {
  return one.filter((port) => other.includes(port));
}

test('two clusters that start at once have no port in common, though no broker of either listens yet', async () => {
  const { open } = machine();
  const [one, other] = await Promise.all([open().take(9), open().take(9)]);
  expect(one).toHaveLength(9);
  expect(shared(one, other)).toEqual([]);
});

test('the ports of a cluster whose brokers are all down are left to it, however many others start', async () => {
  const { open, time } = machine();
  const down = await open().take(15);
  for (let count = 0; count < 700; count++) {
    time.wallMs += 1100;
    expect(shared(await open().take(15), down)).toEqual([]);
  }
});

test('a cluster that is stopped finds its ports free when it comes back, though others started meanwhile', async () => {
  const { open, time } = machine();
  const first = open();
  const stopped = await first.take(9);
  await first.close();
  for (let count = 0; count < 100; count++) {
    time.wallMs += 1000;
    expect(shared([...(await open().take(9)), ...(await open().take(9))], stopped)).toEqual([]);
  }
});

test('a cluster that was resumed holds its ports as one that is new', async () => {
  const { open, network } = machine();
  const first = open();
  const places = await assignBrokerPorts({ network, free: first }, 3, 0, null);
  await first.close();
  const topology = { brokers: places } as unknown as Topology;
  expect(await assignBrokerPorts({ network, free: open() }, 3, undefined, topology)).toEqual(places);
  // At the same moment, so that the same ports would be its turn.
  const ofAnother = await assignBrokerPorts({ network, free: open() }, 3, 0, null);
  const portsOf = (of: typeof places) => of.flatMap((each) => [each.port, each.controllerPort]);
  expect(shared(portsOf(ofAnother), portsOf(places))).toEqual([]);
});

test('all listeners of a cluster have ports of their own, from one group while it has some', async () => {
  const { open, network, listening } = machine();
  const free = open();
  const brokers = await assignSecuredPorts(
    { network, free },
    await assignBrokerPorts({ network, free }, 3, 0, null),
    true,
  );
  const registry = await assignRegistryPort({ network, free }, brokers, { picksFree: true, known: undefined });
  const ports = brokers.flatMap((each) => [each.port, each.controllerPort, each.metricsPort, each.securedPort]);
  expect(new Set([...ports, registry]).size).toBe(13);
  expect(listening.size).toBe(1);
  await free.close();
  expect(listening.size).toBe(0);
});

test('ports that another program uses are passed over with their group', async () => {
  const { open, listening } = machine();
  const [used = 0] = await open().take(1);
  const fresh = machine(new Set([used + 3]));
  expect(shared(await fresh.open().take(15), [used, used + 1, used + 2, used + 3])).toEqual([]);
  expect(listening.size).toBe(1);
});
