import type { Topology } from './topology.ts';

/** Builds the topology of a one-broker cluster. */
export function buildTestTopology(changes: Partial<Topology> = {}, rack: string | null = null): Topology {
  return {
    formatVersion: 1,
    clusterId: 'c',
    profile: 'laptop',
    host: '127.0.0.1',
    brokers: [{ id: 1, port: 9092, controllerPort: 9192, securedPort: 9142, rack }],
    configs: {},
    ...changes,
  };
}
