import { expect, test } from 'vitest';
import { definitionOf } from '../../cluster/supervisor/cluster-definition.ts';
import type { Topology } from '../../cluster/supervisor/topology.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { placeCluster } from './workspace-definition.ts';

/** Every port is free, and the search for free ports begins at 20000. */
const runtime = {
  clock: { wallMs: () => 0 },
  network: { listen: ({ port }: { port: number }) => Promise.resolve({ port, close: () => Promise.resolve() }) },
} as unknown as Runtime;

test.each([
  { ports: 'chosen', controllerPort: 20_100, expected: 20_190 },
  { ports: 'picked', controllerPort: 20_001, expected: 24_592 },
])(
  'the form adds a registry on port $expected to a cluster with $ports ports',
  async ({ controllerPort, expected }) => {
    const brokers = [{ id: 1, rack: null, port: 20_000, controllerPort }];
    const known = { clusterId: 'cluster', brokers, configs: {} } as unknown as Topology;
    const definition = { ...definitionOf(known), schemaRegistry: true };
    const placed = await placeCluster(runtime, definition, { port: 20_000, known, others: [] });
    expect(placed).toMatchObject({ brokers, schemaRegistryPort: expected });
  },
);
