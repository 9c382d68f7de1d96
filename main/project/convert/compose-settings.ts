// Converts the environment variables and `--override` options of a compose file's brokers into broker settings, and
// reports those that cannot be converted.

import { findBrokerConfig } from '../../broker/metadata/configs/config-schema.ts';
import { isSecretSetting } from '../../core/settings/secret-settings.ts';
import { checkBrokerConfigs } from '../../cluster/supervisor/check-broker-configs.ts';
import { standardAuthorizer } from '../load-project.ts';
import { findVariableUse } from './compose-images.ts';
import type { ComposeService, ComposeVariable } from './compose-services.ts';
import { findOptionValues, parseSettingPairs } from './compose-topics.ts';
import { parseNonNegativeInteger, type NoteSubject } from './conversion.ts';

export type BrokerSetting = ComposeVariable & { readonly variable: string };
export type ComposeBroker = { readonly service: ComposeService; readonly settings: ReadonlyMap<string, BrokerSetting> };

/**
 * Matches the Docker Compose broker settings that are left out of the configs in highwater.yaml without a warning. They
 * are either converted separately (`broker.rack`) or specific to the Docker setup (`log.dirs`).
 */
const replacedSetting =
  /^(?:(?:broker|node)\.id|broker\.rack|process\.roles|listeners|port|host\.name|advertised\..*|listener\.security\.protocol\.map|controller\.(?:listener\.names|quorum\.(?:voters|bootstrap\.servers))|inter\.broker\.listener\.name|zookeeper\..*|create\.topics.*|log\.dirs?|metadata\.log\.dir|(?:kraft\.)?cluster\.id|enable\.kraft)$/;

export const jvmSetting = /^(?:jmx|log4j|heap|jvm|gc|tools)\.|(?:^|\.)opts$/;

const skippedSettings: readonly (readonly [pattern: RegExp, reason: string])[] = [
  [
    /^(?:ssl|sasl|listener\.name|security|client|inter\.broker\.(?:user|password)|controller\.(?:user|password))\b/,
    'listener security is set with users and cluster.tls',
  ],
  [jvmSetting, 'it configures the JVM'],
  [/^confluent\./, 'it is a setting of Confluent Server'],
  [/^super\.users$/, 'it would replace the super users that Highwater needs; grant access with acls'],
  [
    /\.class(?:es|\.name|\.path)?$|^(?:kafka\.)?metrics?\.reporters$|^config\.providers/,
    'Highwater loads no Java classes',
  ],
];

/** Kafka's names for those of Redpanda's cluster properties that have the same meaning and unit. */
const redpandaSettings: ReadonlyMap<string, string> = new Map([
  ['default_topic_partitions', 'num.partitions'],
  ['default_topic_replications', 'default.replication.factor'],
  ['auto_create_topics_enabled', 'auto.create.topics.enable'],
  ['log_retention_ms', 'log.retention.ms'],
  ['log_cleanup_policy', 'log.cleanup.policy'],
  ['kafka_batch_max_bytes', 'message.max.bytes'],
  ['group_initial_rebalance_delay', 'group.initial.rebalance.delay.ms'],
]);

/** Returns a broker's settings, keyed by Kafka config name, from its environment variables and `--override` options. */
export function brokerSettingsOf({ image, environment, script, skipAt }: ComposeService): Map<string, BrokerSetting> {
  const settings = new Map<string, BrokerSetting>();
  const variables = [...environment].flatMap(([variable, entry]) => {
    const use = findVariableUse(image, variable);
    if (use.kind === 'ignored') entry.skip(`${variable}: ${use.reason}`);
    return use.kind === 'setting' ? [{ use, setting: { ...entry, variable } }] : [];
  });
  for (const { use, setting } of variables.toSorted((a, b) => a.use.priority - b.use.priority)) {
    const earlier = settings.get(use.name);
    if (earlier?.value !== setting.value) earlier?.skip(`${earlier.variable}: ${setting.variable} overrides it`);
    settings.set(use.name, setting);
  }
  const words = script.replaceAll(/["']/g, '').split(/\s+/);
  const properties = parseSettingPairs(image.includes('redpanda') ? findOptionValues(words, '--set') : []);
  for (const [variable, value] of Object.entries(properties)) {
    const name = redpandaSettings.get(variable.replace(/^redpanda\./, ''));
    if (name === undefined) skipAt('command')(`${variable}: it is a setting of Redpanda`);
    else settings.set(name, { value: value.includes('$') ? null : value, variable, skip: skipAt('command') });
  }
  const overrides = parseSettingPairs(findOptionValues(words, '--override'));
  for (const [name, value] of Object.entries(overrides)) {
    settings.set(name, {
      value: value.includes('$') ? null : value,
      unresolved: value,
      variable: name,
      skip: skipAt('command'),
    });
  }
  return settings;
}

/** Merges the brokers' settings into one set for the whole cluster. If the brokers disagree, the first value wins. */
export function convertBrokerSettings(
  brokers: readonly ReadonlyMap<string, BrokerSetting>[],
  brokerCount: number,
): Map<string, string> {
  const configs = new Map<string, string>();
  const seen = new Map<string, string | null>();
  for (const [name, { value, variable, skip }] of brokers.flatMap((settings) => [...settings])) {
    if (replacedSetting.test(name)) continue;
    if (seen.has(name)) {
      if (configs.has(name) && seen.get(name) !== value) skip(`${variable}: an earlier broker has a different value`);
      continue;
    }
    seen.set(name, value);
    const converted = convertSetting(name, value, brokerCount);
    if ('value' in converted) configs.set(name, converted.value);
    else skip(`${variable}: ${converted.reason}`, converted.subject);
    if (configs.get(name) === standardAuthorizer)
      skip(
        `${variable}: ACLs will not apply to clients without a login, because User:ANONYMOUS is a super user; add users`,
      );
  }
  return configs;
}

function convertSetting(
  name: string,
  value: string | null,
  brokers: number,
): { value: string } | { reason: string; subject?: NoteSubject } {
  if (value === null) return { reason: 'its value comes from a variable without a default' };
  // Replace any of Kafka's built-in authorizers with StandardAuthorizer. It applies ACLs in the same way as the
  // ZooKeeper-based ones.
  if (name === 'authorizer.class.name' && /^(?:kafka|org\.apache\.kafka)\..*Authorizer$/.test(value)) {
    return { value: standardAuthorizer };
  }
  if (name === 'replica.selector.class' && value.endsWith('.RackAwareReplicaSelector')) return { value };
  const reason = skippedSettings.find(([pattern]) => pattern.test(name))?.[1];
  if (reason !== undefined) return { reason };
  if (isSecretSetting(name)) return { reason: 'it is a secret' };
  const [problem] = checkBrokerConfigs({ [name]: value });
  if (problem?.severity === 'error') return { reason: problem.message };
  if (problem !== undefined && findBrokerConfig(name) === undefined) return { reason: 'Kafka 4 has no such setting' };
  const isReplicaCount = /replication\.factor$|min\.isr$|^min\.insync\.replicas$/.test(name);
  if (isReplicaCount && (parseNonNegativeInteger(value) ?? 0) > brokers)
    return {
      reason: `${value} is more than the number of brokers`,
      subject: /^(?:default|min)\./.test(name) ? 'replicas' : 'internal-replicas',
    };
  return { value };
}
