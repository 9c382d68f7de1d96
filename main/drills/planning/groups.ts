// Converts the consumer groups of a drill file to plans, with the settings that the drill's profile gives them.

import type { ConsumerGroupPlan } from '../clients/client-plans.ts';
import {
  consumerPropertyNames,
  instanceIdProperty,
  resolveConsumerSettings,
  type ConsumerSettings,
} from '../clients/consumer-settings.ts';
import { suggestName } from '../../core/text/closest-name.ts';
import type { DrillFile, DrillFileStep, DrillFileValuePath } from '../file-format/drill-file.ts';
import { parseDurationMs } from '../file-format/drill-values.ts';
import type { DrillAction } from './drill-plan.ts';
import type { DrillProblemReporter } from './drill-names.ts';
import type { DrillPlanningContext } from './planning.ts';

const settingMax = 0x7fffffff;

/**
 * Returns metadata.max.age.ms for the clients of a topic that gains partitions in the `laptop` profile, or else null.
 * Real clients refresh at unrelated moments. Here the producers are first, which is the order that can skip records.
 */
export function shortenMetadataAge(
  { cluster, steps }: DrillFile,
  topic: string,
): { readonly producerMs: number; readonly consumerMs: number } | null {
  const isShortened = cluster.profile === 'laptop' && steps.some(({ addPartitions }) => addPartitions?.of === topic);
  return isShortened ? { producerMs: 500, consumerMs: 10_000 } : null;
}

export function readPositiveSetting(
  value: string | number | boolean,
  path: DrillFileValuePath,
  problem: DrillProblemReporter,
): number {
  const number = /^\d+$/.test(String(value)) ? Number(value) : 0;
  if (number < 1 || number > settingMax)
    problem(path, `must be a whole number from 1 to ${settingMax}, not "${value}"`);
  return number;
}

/** Kafka's rule for instance ids, with a lower length limit that leaves room for the member's number. */
const instanceIdPattern = /^[\w.-]{1,200}$/;

export function planAddedMember(
  given: NonNullable<DrillFileStep['addMember']>,
  path: DrillFileValuePath,
  { file, names, problem }: DrillPlanningContext,
): DrillAction {
  if (typeof given === 'string') return { kind: 'addMember', group: names.checkClient('group', given, path) };
  const { of, ...overrides } = given;
  if (overrides.topic !== undefined) names.checkTopic(overrides.topic, [...path, 'topic']);
  const protocol = file.groups[of]?.settings['group.protocol'] ?? file.groups[of]?.protocol;
  if (overrides.assignor !== undefined && String(protocol).toLowerCase() === 'consumer')
    problem(
      [...path, 'assignor'],
      `group ${of} uses the consumer protocol, in which the brokers assign the partitions`,
    );
  return { kind: 'addMember', group: names.checkClient('group', of, [...path, 'of']), overrides };
}

export function planConsumerGroups({ file, names, problem }: DrillPlanningContext): ConsumerGroupPlan[] {
  return Object.entries(file.groups).map(([name, group]) => {
    const { topic, members, sessionTimeout, maxPollInterval, deadLetters = null } = group;
    const path = ['groups', name, 'settings'];
    names.checkTopic(topic, ['groups', name, 'topic']);
    if (deadLetters !== null) names.checkTopic(deadLetters, ['groups', name, 'deadLetters']);
    const choiceNames: string[] = [];
    const choose = <Value extends string>(key: string, options: readonly Value[], fallback: Value): Value => {
      choiceNames.push(key);
      const value = options.find((option) => option === String(group.settings[key] ?? fallback).toLowerCase());
      if (value === undefined) problem([...path, key], `must be ${options.join(' or ')}`);
      return value ?? fallback;
    };
    const offsetReset = choose('auto.offset.reset', ['earliest', 'latest', 'none'], group.offsetReset);
    const isolation = choose('isolation.level', ['read_uncommitted', 'read_committed'], group.isolation);
    const protocol = choose('group.protocol', ['classic', 'consumer'], group.protocol);
    const maxAgeMs = shortenMetadataAge(file, topic)?.consumerMs;
    const stated: Partial<ConsumerSettings> & Record<string, number> = {
      ...(maxAgeMs !== undefined && { metadataMaxAgeMs: maxAgeMs }),
      ...(sessionTimeout !== undefined && { sessionTimeoutMs: parseDurationMs(sessionTimeout) }),
      ...(maxPollInterval !== undefined && { maxPollIntervalMs: parseDurationMs(maxPollInterval) }),
    };
    for (const [key, value] of Object.entries(group.settings)) {
      const [setting] = Object.entries(consumerPropertyNames).find(([, property]) => property === key) ?? [];
      if (protocol === 'consumer' && (setting === 'sessionTimeoutMs' || setting === 'heartbeatIntervalMs'))
        problem(
          [...path, key],
          `the brokers decide this in the consumer protocol: set group.consumer.${key} in cluster.configs`,
        );
      else if (setting !== undefined) stated[setting] = readPositiveSetting(value, [...path, key], problem);
      else if (!choiceNames.includes(key) && key !== instanceIdProperty) {
        const advice = suggestName(key, [...Object.values(consumerPropertyNames), ...choiceNames, instanceIdProperty]);
        problem([...path, key], `"${key}" is not one of the consumer settings of a drill; ${advice}`);
      }
    }
    const settings = resolveConsumerSettings(file.cluster.profile, stated);
    if (settings.heartbeatIntervalMs >= settings.sessionTimeoutMs)
      problem(path, 'heartbeat.interval.ms must be lower than session.timeout.ms');
    const instanceId = group.settings[instanceIdProperty];
    if (instanceId !== undefined && (typeof instanceId === 'boolean' || !instanceIdPattern.test(String(instanceId))))
      problem(
        [...path, instanceIdProperty],
        `must be a name of at most 200 letters, digits, ".", "_" and "-", such as ${name}, not "${instanceId}"; each member appends its number`,
      );
    const work = { workPerRecordMs: parseDurationMs(group.workPerRecord), worksInBackground: group.background };
    return {
      name,
      topic,
      members,
      protocol,
      assignor: group.assignor,
      settings,
      ...(instanceId !== undefined && { instanceIdPrefix: String(instanceId) }),
      isolation,
      offsetReset,
      deadLetters,
      ...work,
    };
  });
}
