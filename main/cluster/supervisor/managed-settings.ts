// Broker settings that Highwater derives from a cluster's options. Passing one with --config is an error, because the
// derived value would silently replace it. If earlier Highwater versions accepted the setting, passing it causes only a
// warning.

import { ClusterError } from '../cluster-error.ts';
import { effectiveClientAuth } from '../security/secured-access.ts';
import type { Topology } from './topology.ts';

export const managedSettingReasons: Readonly<Record<string, string>> = {
  'process.roles': 'every broker is also a controller, unless --controllers adds dedicated ones',
  'node.id': 'brokers are numbered from 1',
  'controller.quorum.voters': 'it is derived from the ports',
  listeners: 'it is derived from the ports; for localhost:9092, use --host localhost --port 9092',
  'advertised.listeners':
    'it is derived from --host and --port, and --advertise HOST adds a listener for other machines',
  'controller.listener.names': 'it is always CONTROLLER',
  'inter.broker.listener.name': 'it is derived from the security between brokers',
  'listener.security.protocol.map': 'it is derived from the listeners',
  'log.dir': 'it is the cluster’s own directory',
  'log.dirs': 'it is the cluster’s own directory',
};

/** Throws ClusterError for the first config that Highwater manages itself. */
export function rejectManagedSettings(configs: Readonly<Record<string, string>>): void {
  for (const name of Object.keys(configs)) {
    const reason = Object.hasOwn(managedSettingReasons, name) ? managedSettingReasons[name] : undefined;
    if (reason !== undefined) throw new ClusterError('SETTING_DECIDED', `${name} can't be set: ${reason}`);
  }
}

/** Returns a warning for each of `configs` that the cluster accepts but replaces with a value of its own. */
export function listOverriddenSettingWarnings(configs: Readonly<Record<string, string>>, topology: Topology): string[] {
  const warnings: string[] = [];
  if ('broker.id' in configs) warnings.push('broker.id is ignored: brokers are numbered from 1');
  if ('broker.rack' in configs && topology.brokers.some(({ rack }) => rack !== null)) {
    warnings.push('broker.rack is ignored by brokers that have their own rack; set the racks with --racks');
  }
  const clientAuth = configs['ssl.client.auth']?.trim().toLowerCase();
  if (clientAuth !== undefined && topology.secured?.tls !== undefined) {
    const used = effectiveClientAuth(topology.secured, topology.configs);
    if (used !== clientAuth) {
      warnings.push(`ssl.client.auth is ignored: the TLS listener uses "${used}"; set it with --client-auth`);
    }
  }
  return warnings;
}
