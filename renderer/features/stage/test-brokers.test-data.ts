import type { BrokerView } from '../../../main/contract/views.ts';

export const buildTestBrokers = (count: number, racks = 0): BrokerView[] =>
  Array.from({ length: count }, (_, index) => ({
    id: index + 1,
    pid: 1,
    host: '',
    port: 0,
    controllerPort: null,
    metricsPort: null,
    logDir: null,
    rack: racks === 0 ? null : `rack-${index % racks}`,
    process: 'running',
    registration: 'active',
    isController: index === 0,
    brokerEpoch: 1,
    residentBytes: null,
    cpuShare: null,
    bytesInPerSecond: null,
    bytesOutPerSecond: null,
    messagesInPerSecond: 0,
    leaderCount: 0,
    replicaCount: 0,
    startedWallMs: null,
    problem: null,
  }));
