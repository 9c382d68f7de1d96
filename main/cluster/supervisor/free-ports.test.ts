import { expect, test } from 'vitest';

import { NetworkError, type Clock, type Network, type Runtime } from '../../runtime/runtime.ts';
import type { ClusterDirectory } from './cluster-directory.ts';
import { decideTopology } from './decide-topology.ts';
import { FreePortAllocator } from './free-ports.ts';
import { assignBrokerPorts, assignRegistryPort, assignSecuredPorts } from './port-assignment.ts';
import { portsOf as listNodePorts, type Topology } from './topology.ts';

/** Fakes a machine with the ports in `listening` in use, and a manual clock. */
function fakeMachine(listening = new Set<number>()) {
  const time = { wallMs: 1_000_000 };
  const network = {
    listen: ({ port }: { port: number }) => {
      if (listening.has(port)) return Promise.reject(new NetworkError('address-in-use', `port ${port} is in use`));
      listening.add(port);
      return Promise.resolve({ port, close: () => Promise.resolve(void listening.delete(port)) });
    },
  } as unknown as Network;
  const clock = { wallMs: () => time.wallMs } as unknown as Clock;
  return { time, listening, network, open: () => new FreePortAllocator({ network, clock }) };
}

function commonPorts(one: readonly number[], other: readonly number[]): number[] {
  return one.filter((port) => other.includes(port));
}

test('two clusters that start simultaneously get different ports before any broker listens', async () => {
  const { open } = fakeMachine();
  const [one, other] = await Promise.all([open().allocate(9), open().allocate(9)]);
  expect(one).toHaveLength(9);
  expect(commonPorts(one, other)).toEqual([]);
});

test('a cluster’s ports stay reserved while all of its brokers are down', async () => {
  const { open, time } = fakeMachine();
  const down = await open().allocate(15);
  for (let count = 0; count < 700; count++) {
    time.wallMs += 1100;
    expect(commonPorts(await open().allocate(15), down)).toEqual([]);
  }
});

test('a stopped cluster’s ports are not reused by clusters that start soon afterwards', async () => {
  const { open, time } = fakeMachine();
  const first = open();
  const stopped = await first.allocate(9);
  await first.close();
  for (let count = 0; count < 100; count++) {
    time.wallMs += 1000;
    expect(commonPorts([...(await open().allocate(9)), ...(await open().allocate(9))], stopped)).toEqual([]);
  }
});

test('a restarted cluster reserves its stored ports, so that another cluster cannot take them', async () => {
  const { open, network } = fakeMachine();
  const first = open();
  const assignedBrokers = await assignBrokerPorts({ network, free: first }, [1, 2, 3], 0, null);
  await first.close();
  const topology = { brokers: assignedBrokers } as unknown as Topology;
  expect(await assignBrokerPorts({ network, free: open() }, [1, 2, 3], undefined, topology)).toEqual(assignedBrokers);
  // This second cluster tries the same ports as the first one did. The port search derives its starting position from
  // the time, and the clock has not advanced.
  const ofAnother = await assignBrokerPorts({ network, free: open() }, [1, 2, 3], 0, null);
  const portsOf = (assignment: typeof assignedBrokers) =>
    assignment.flatMap((each) => [each.port, each.controllerPort]);
  expect(commonPorts(portsOf(ofAnother), portsOf(assignedBrokers))).toEqual([]);
});

test('listeners that are added later get ports that no other cluster takes, and keep them', async () => {
  const { open, network, time } = fakeMachine();
  const directory = { existingClusterId: () => 'cluster' } as unknown as ClusterDirectory;
  const startAndStop = async (stored: Topology | null, options: object) => {
    const free = open();
    const topology = await decideTopology({ network } as Runtime, free, directory, stored, options as never);
    await free.close();
    return topology;
  };
  const listPorts = ({ brokers, schemaRegistryPort, securedSchemaRegistryPort }: Topology) =>
    [...brokers.flatMap(listNodePorts), schemaRegistryPort, securedSchemaRegistryPort].filter(
      (port) => port !== undefined,
    );

  const plain = await startAndStop(null, { brokers: 1, port: 0 });
  const withRegistry = await startAndStop(plain, { schemaRegistry: true });
  const listeners = { secured: { users: { alice: 'one' } }, advertise: 'localhost' };
  const complete = await startAndStop(withRegistry, listeners);
  expect(new Set(listPorts(complete)).size).toBe(7);
  expect(listPorts(complete)).toEqual(expect.arrayContaining(listPorts(withRegistry)));

  for (let count = 0; count < 100; count++) {
    time.wallMs += 1000;
    expect(commonPorts(await open().allocate(15), listPorts(complete))).toEqual([]);
  }
  expect(await startAndStop(complete, listeners)).toEqual(complete);
});

test('all listeners of a cluster get distinct ports from one reserved range', async () => {
  const { open, network, listening } = fakeMachine();
  const free = open();
  const brokers = await assignSecuredPorts(
    { network, free },
    await assignBrokerPorts({ network, free }, [1, 2, 3], 0, null),
    true,
  );
  const registry = await assignRegistryPort({ network, free }, brokers, { picksFree: true, known: undefined });
  const ports = brokers.flatMap((each) => [each.port, each.controllerPort, each.metricsPort, each.securedPort]);
  expect(new Set([...ports, registry]).size).toBe(13);
  expect(listening.size).toBe(1);
  await free.close();
  expect(listening.size).toBe(0);
});

test('a block of consecutive ports is skipped if another program uses one of them', async () => {
  const { open, listening } = fakeMachine();
  const [used = 0] = await open().allocate(1);
  const fresh = fakeMachine(new Set([used + 3]));
  expect(commonPorts(await fresh.open().allocate(15), [used, used + 1, used + 2, used + 3])).toEqual([]);
  expect(listening.size).toBe(1);
});
