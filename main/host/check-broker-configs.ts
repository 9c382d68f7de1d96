// Checks broker configs as Kafka would, before a broker is started with them: for the form that creates a cluster, and for the
// command line.

import { configError } from '../broker/metadata/configs/config-definition.ts';
import { brokerConfigs } from '../broker/metadata/configs/config-schema.ts';
import { parseListenerSetting } from '../broker/metadata/configs/listener-settings.ts';
import { managedSettings } from '../cluster/supervisor/decided-settings.ts';
import { nearest } from '../core/nearest.ts';

export type ConfigProblem = {
  readonly name: string;
  readonly message: string;
  /** A warning does not keep the cluster from being made. */
  readonly severity: 'error' | 'warning';
};

/** What a workspace's own fields decide. */
const decidedElsewhere: Readonly<Record<string, string>> = {
  ...managedSettings,
  'broker.id': 'brokers are numbered from 1',
  'broker.rack': 'racks have their own field',
};

/** Kafka's authorizer reads the first two, and other parts of it what has their prefix: none stands among the broker's own. */
const ofParts =
  /^(?:super\.users|allow\.everyone\.if\.no\.acl\.found|(?:config\.providers|rlmm\.config|rsm\.config)\..+)$/;
const ofMechanism = /^(?:plain|scram-sha-\d+|oauthbearer|gssapi)\./;

export function checkBrokerConfigs(configs: Readonly<Record<string, string>>): ConfigProblem[] {
  return Object.entries(configs).flatMap(([name, value]): ConfigProblem[] => {
    const reason = decidedElsewhere[name];
    if (reason !== undefined) return [{ name, message: `${name} can’t be set here: ${reason}`, severity: 'error' }];
    // One listener may have its own, and so may one of its mechanisms.
    const base = parseListenerSetting(name)?.base ?? name;
    const definition = brokerConfigs.get(base) ?? brokerConfigs.get(base.replace(ofMechanism, ''));
    if (definition === undefined && ofParts.test(name)) return [];
    if (definition === undefined) {
      const near = nearest(name, [...brokerConfigs.keys()]);
      const meant = near === null ? '' : `; did you mean ${near}?`;
      return [{ name, message: `Kafka knows no broker config ${name} and ignores it${meant}`, severity: 'warning' }];
    }
    const message = configError(definition, value);
    return message === null ? [] : [{ name, message, severity: 'error' }];
  });
}
