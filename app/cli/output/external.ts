// Formats the startup output that describes the external listener, through which containers and other machines connect.

import { externalBootstrapServers, type Topology } from '../../../main/cluster/supervisor/topology.ts';

export function formatExternalListenerLines(topology: Topology): string[] {
  const bootstrap = externalBootstrapServers(topology);
  if (bootstrap === null) return [];
  const isOpen = topology.secured?.users === undefined && topology.secured?.tls?.clientAuth !== 'required';
  return [
    `  external   ${bootstrap}`,
    ...(isOpen
      ? ['             open to every machine that can reach this one; --user NAME:PASSWORD requires a login']
      : []),
  ];
}
