// The broker settings for share groups (KIP-932), and the overrides of individual groups.

import type { BrokerSettings } from '../../../metadata/configs/broker-settings.ts';
import type { MetadataImage } from '../../../metadata/metadata-image.ts';
import { configValues, ConfigResourceType } from '../../../metadata/settings-image.ts';
import { type BoundedSetting, createBoundedSettingReader, createGroupSettingReader } from '../group-limits.ts';

export type ShareGroupConfig = {
  readonly sessionTimeoutMs: BoundedSetting;
  readonly heartbeatIntervalMs: BoundedSetting;
  readonly assignmentIntervalMs: BoundedSetting;
  readonly maxSize: number;
  readonly initializeRetryIntervalMs: number;
  // ── used by share partition leaders ──
  readonly recordLockDurationMs: BoundedSetting;
  readonly deliveryCountLimit: BoundedSetting;
  readonly partitionMaxRecordLocks: BoundedSetting;
  readonly maxShareSessions: number;
};

/** Reads the broker's share group settings. Pass `image` to include dynamic config changes. */
export function readShareGroupConfig(settings: BrokerSettings, image?: MetadataImage): ShareGroupConfig {
  const number = (name: string): number => settings.number(`group.share.${name}`, image);
  const limited = createBoundedSettingReader(number);
  return {
    sessionTimeoutMs: limited('session.timeout.ms'),
    heartbeatIntervalMs: limited('heartbeat.interval.ms'),
    assignmentIntervalMs: limited('assignment.interval.ms'),
    maxSize: number('max.size'),
    initializeRetryIntervalMs: number('initialize.retry.interval.ms'),
    recordLockDurationMs: limited('record.lock.duration.ms'),
    deliveryCountLimit: limited('delivery.count.limit'),
    partitionMaxRecordLocks: limited('partition.max.record.locks'),
    maxShareSessions: number('max.share.sessions'),
  };
}

export type ShareGroupSettings = {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly assignmentIntervalMs: number;
  readonly recordLockDurationMs: number;
  readonly deliveryCountLimit: number;
  readonly partitionMaxRecordLocks: number;
  readonly isRenewAllowed: boolean;
  readonly isReadCommitted: boolean;
  /**
   * Where the group starts reading a new partition: `latest`, `earliest`, or `by_duration:` with an ISO 8601 duration.
   */
  readonly autoOffsetReset: string;
};

export function resolveShareGroupSettings(
  config: ShareGroupConfig,
  image: MetadataImage,
  groupId: string,
): ShareGroupSettings {
  const groupConfigs = configValues(image.configs, ConfigResourceType.GROUP, groupId);
  // Group configs are stored exactly as the client sent them, so trim them here, as config validation does.
  const text = (name: string): string | undefined => groupConfigs.get(name)?.trim();
  const readSetting = createGroupSettingReader(image, groupId, 'share');
  return {
    sessionTimeoutMs: readSetting('session.timeout.ms', config.sessionTimeoutMs),
    heartbeatIntervalMs: readSetting('heartbeat.interval.ms', config.heartbeatIntervalMs),
    assignmentIntervalMs: readSetting('assignment.interval.ms', config.assignmentIntervalMs),
    recordLockDurationMs: readSetting('record.lock.duration.ms', config.recordLockDurationMs),
    deliveryCountLimit: readSetting('delivery.count.limit', config.deliveryCountLimit),
    partitionMaxRecordLocks: readSetting('partition.max.record.locks', config.partitionMaxRecordLocks),
    isRenewAllowed: text('share.renew.acknowledge.enable')?.toLowerCase() !== 'false',
    isReadCommitted: text('share.isolation.level') === 'read_committed',
    autoOffsetReset: text('share.auto.offset.reset')?.toLowerCase() ?? 'latest',
  };
}
