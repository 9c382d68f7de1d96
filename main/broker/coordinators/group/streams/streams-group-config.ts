// The broker settings for streams groups (KIP-1071), and the overrides of individual groups. Field names follow Kafka's
// config names.

import type { BrokerSettings } from '../../../metadata/configs/broker-settings.ts';
import type { MetadataImage } from '../../../metadata/metadata-image.ts';
import { configValues, ConfigResourceType } from '../../../metadata/settings-image.ts';
import { type BoundedSetting, createBoundedSettingReader, createGroupSettingReader } from '../group-limits.ts';

export type StreamsGroupConfig = {
  readonly sessionTimeoutMs: BoundedSetting;
  readonly heartbeatIntervalMs: BoundedSetting;
  readonly assignmentIntervalMs: BoundedSetting;
  readonly standbyReplicas: BoundedSetting;
  readonly initialRebalanceDelayMs: number;
  readonly maxSize: number;
};

export type StreamsGroupSettings = {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly assignmentIntervalMs: number;
  readonly standbyReplicas: number;
  readonly initialRebalanceDelayMs: number;
};

/** Reads the broker's streams group settings. Pass `image` to include dynamic config changes. */
export function readStreamsGroupConfig(settings: BrokerSettings, image?: MetadataImage): StreamsGroupConfig {
  const number = (name: string): number => settings.number(`group.streams.${name}`, image);
  const limited = createBoundedSettingReader(number);
  return {
    sessionTimeoutMs: limited('session.timeout.ms'),
    heartbeatIntervalMs: limited('heartbeat.interval.ms'),
    assignmentIntervalMs: limited('assignment.interval.ms'),
    standbyReplicas: {
      value: number('num.standby.replicas'),
      min: 0,
      max: number('max.standby.replicas'),
    },
    initialRebalanceDelayMs: number('initial.rebalance.delay.ms'),
    maxSize: number('max.size'),
  };
}

export function resolveStreamsGroupSettings(
  config: StreamsGroupConfig,
  image: MetadataImage,
  groupId: string,
): StreamsGroupSettings {
  const groupConfigs = configValues(image.configs, ConfigResourceType.GROUP, groupId);
  const readSetting = createGroupSettingReader(image, groupId, 'streams');
  return {
    sessionTimeoutMs: readSetting('session.timeout.ms', config.sessionTimeoutMs),
    heartbeatIntervalMs: readSetting('heartbeat.interval.ms', config.heartbeatIntervalMs),
    assignmentIntervalMs: readSetting('assignment.interval.ms', config.assignmentIntervalMs),
    standbyReplicas: readSetting('num.standby.replicas', config.standbyReplicas),
    initialRebalanceDelayMs: Number(
      groupConfigs.get('streams.initial.rebalance.delay.ms') ?? config.initialRebalanceDelayMs,
    ),
  };
}
