// Formats the startup output that describes the external listener, through which containers and other machines connect.

import { requiresLogin } from '../../../main/cluster/security/secured-access.ts';
import {
  externalBootstrapServers,
  schemaRegistryUrlOf,
  securedSchemaRegistryUrlOf,
  type Topology,
} from '../../../main/cluster/supervisor/topology.ts';
import { isContainerHostName, isLoopbackName } from '../../../main/runtime/admission.ts';

export function formatExternalListenerLines(topology: Topology): string[] {
  const bootstrap = externalBootstrapServers(topology);
  if (bootstrap === null) return [];
  const { advertise = '', ownAddress, secured } = topology;
  const peers = isLoopbackName(advertise)
    ? 'this machine only'
    : isContainerHostName(advertise)
      ? 'this machine and its containers'
      : `every machine that can reach ${advertise === ownAddress ? 'that address' : 'this one'}`;
  const registry = securedSchemaRegistryUrlOf(topology) ?? schemaRegistryUrlOf(topology);
  const hasRegistry = registry !== null && isContainerHostName(advertise);
  return [
    `  external   ${bootstrap}`,
    ...(hasRegistry ? [`             schema registry: ${registry.replace(topology.host, advertise)}`] : []),
    ...(requiresLogin(secured) ? [] : [`             open to ${peers}; --user NAME:PASSWORD requires a login`]),
  ];
}
