// Builds the configuration with which one broker or controller process starts.

import type { BrokerProcessConfig } from '../../broker/contract.ts';
import { defaultBrokerTimeoutsMs } from '../../core/settings/broker-timeouts.ts';
import { isContainerHostName, type AdmissionRule, type AdmissionRules } from '../../runtime/admission.ts';
import { requiresLogin } from '../security/secured-access.ts';
import { readIssuedIds } from './issued-ids-file.ts';
import type { ClusterDirectory } from './cluster-directory.ts';
import {
  buildBrokerProperties,
  otherBrokerPorts,
  isBrokerNode,
  type Topology,
  type TopologyNode,
  hasControllerListener,
} from './topology.ts';
import type { SupervisorOptions } from './supervisor-options.ts';

const telemetryIntervalMs = 100;
const sessionSetting = 'broker.session.timeout.ms';

export const logFileOf = (directory: ClusterDirectory, { id }: TopologyNode): string =>
  directory.file(`logs/broker-${id}.log`);

function decideAdmission(
  { secured, advertise = '' }: Topology,
  node: TopologyNode,
  plaintextPorts: readonly number[],
): AdmissionRules {
  const rules: Record<number, AdmissionRule> = {};
  // A closed port is a socket file, which only the owner can reach anyway.
  if (requiresLogin(secured) && secured?.isOnlyWay !== true) for (const port of plaintextPorts) rules[port] = 'owner';
  if (isBrokerNode(node) && node.externalPort !== undefined && isContainerHostName(advertise))
    rules[node.externalPort] = 'containers';
  return rules;
}

export function buildProcessConfig(
  { directory, socketDirectory, topology }: SupervisorOptions,
  node: TopologyNode,
  state: Pick<BrokerProcessConfig, 'faults' | 'quickRejoin'>,
): BrokerProcessConfig {
  const plaintextPorts = [...(isBrokerNode(node) ? [node.port] : []), node.controllerPort];
  return {
    properties: buildBrokerProperties(
      topology,
      node,
      directory.logDirs(node.id, isBrokerNode(node) ? (topology.logDirs ?? 1) : 1),
      directory.tls,
    ),
    clusterId: topology.clusterId,
    logFile: logFileOf(directory, node),
    lockFile: directory.file(`node-${node.id}.lock`),
    discardedFolder: directory.file('discarded'),
    telemetryIntervalMs,
    starvation: {
      lockFilePrefix: directory.file('node-'),
      // Only the profile's shortened session is extended. A timeout that the user chose is kept exactly.
      sessionMsMax: sessionSetting in topology.configs ? null : defaultBrokerTimeoutsMs[sessionSetting],
    },
    shortensWaits: topology.profile !== 'kafka',
    ...(node.metricsPort === undefined ? {} : { metricsPort: node.metricsPort }),
    ...(topology.secured?.isOnlyWay === true
      ? { privateSockets: { directory: socketDirectory, ports: plaintextPorts } }
      : {}),
    admissionRules: decideAdmission(topology, node, plaintextPorts),
    neighbours: otherBrokerPorts(topology, node.id),
    controllerAddresses: topology.brokers
      .filter((broker) => hasControllerListener(topology, broker))
      .map(({ id, controllerPort }) => ({ id, host: topology.host, port: controllerPort })),
    ...state,
    restoredWallMs: directory.readRestoredWallMs(),
    firstProducerId: readIssuedIds(directory, topology.clusterId).nextProducerId,
  };
}
