import { expect, test } from 'vitest';
import { NetworkError, type Clock, type Network, type Runtime } from '../../runtime/runtime.ts';
import type { ClusterDirectory } from './cluster-directory.ts';
import { decideTopology } from './decide-topology.ts';
import { FreePortAllocator } from './free-ports.ts';
import { externalBindAddress } from './topology.ts';

/** The machine can bind the address of an idle bridge, which no list of its interfaces would show. */
const network = {
  listen: async ({ host, port }: { host: string; port: number }) => {
    if (['127.0.0.1', '0.0.0.0', '172.17.0.1'].includes(host)) return { port, close: async () => undefined };
    throw new NetworkError('unreachable', host, Object.assign(new Error(host), { code: 'EADDRNOTAVAIL' }));
  },
} as unknown as Network;

test.each([
  ['172.17.0.1', '172.17.0.1'],
  ['localhost', '127.0.0.1'],
  ['kafka.localhost', '127.0.0.1'],
  ['notlocalhost', '0.0.0.0'],
  ['203.0.113.7', '0.0.0.0'],
])('a cluster that advertises %s binds %s', async (advertise, bound) => {
  const free = new FreePortAllocator({ network, clock: { wallMs: () => 0 } as Clock });
  const directory = { existingClusterId: () => 'cluster' } as unknown as ClusterDirectory;
  const options = { brokers: 1, port: 0, advertise } as never;
  const { ownAddress } = await decideTopology({ network } as Runtime, free, directory, null, options);
  expect(externalBindAddress(advertise, ownAddress)).toBe(bound);
});
