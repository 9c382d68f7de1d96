// Broker settings that Highwater derives from the options of a cluster. Passing one with --config is an error, because
// the derived value would silently replace the user's.

import { ClusterError } from '../cluster-error.ts';

export const managedSettingReasons: Readonly<Record<string, string>> = {
  'process.roles': 'every broker is also a controller',
  'node.id': 'brokers are numbered from 1',
  'controller.quorum.voters': 'it is derived from the ports',
  listeners: 'it is derived from the first port',
  'advertised.listeners': 'it is derived from the first port, and --advertise HOST adds a listener for other machines',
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
