// The group coordinator's broker settings, and the overrides of individual consumer groups. Field names follow Kafka's
// config names.

import type { BrokerSettings } from '../../metadata/configs/broker-settings.ts';
import type { MetadataImage } from '../../metadata/metadata-image.ts';
import type { CompressionType } from '../../../wire/records/compression-type.ts';
import { type BoundedSetting, createBoundedSettingReader, createGroupSettingReader } from './group-limits.ts';
import { readShareGroupConfig, type ShareGroupConfig } from './share/share-group-config.ts';
import { readStreamsGroupConfig, type StreamsGroupConfig } from './streams/streams-group-config.ts';
import { resolveAssignorNames } from './target-assignment.ts';

export type GroupCoordinatorConfig = {
  readonly offsetsTopicPartitions: number;
  readonly offsetsTopicCompression: CompressionType;
  readonly offsetMetadataMaxBytes: number;
  readonly offsetsRetentionMs: number;
  readonly offsetsRetentionCheckIntervalMs: number;
  readonly offsetsCommitTimeoutMs: number;
  readonly offsetsLoadBufferSize: number;
  readonly groupInitialRebalanceDelayMs: number;
  readonly groupMaxSize: number;
  readonly groupMinSessionTimeoutMs: number;
  readonly groupMaxSessionTimeoutMs: number;
  readonly groupConsumerSessionTimeoutMs: BoundedSetting;
  readonly groupConsumerHeartbeatIntervalMs: BoundedSetting;
  readonly groupConsumerAssignmentIntervalMs: BoundedSetting;
  readonly groupConsumerRegexRefreshIntervalMs: number;
  readonly groupConsumerMaxSize: number;
  readonly groupConsumerAssignors: readonly string[];
  readonly groupConsumerMigrationPolicy: GroupProtocolMigrationPolicy;
  readonly share: ShareGroupConfig;
  readonly streams: StreamsGroupConfig;
  /** The maximum size of a non-transactional batch that the coordinator builds for the offsets topic. */
  readonly messageMaxBytes: number;
};

/**
 * The directions in which a group may switch protocols online: `upgrades` from classic to consumer, and `downgrades`
 * from consumer to classic.
 */
export type GroupProtocolMigrationPolicy = { readonly upgrades: boolean; readonly downgrades: boolean };

const compressionTypes: readonly CompressionType[] = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];

/** Reads the group coordinator's settings. Pass `image` to include dynamic config changes. */
export function readGroupCoordinatorConfig(settings: BrokerSettings, image?: MetadataImage): GroupCoordinatorConfig {
  const number = (name: string): number => settings.number(name, image);
  const consumerSetting = createBoundedSettingReader((name) => number(`group.consumer.${name}`));
  return {
    offsetsTopicPartitions: number('offsets.topic.num.partitions'),
    offsetsTopicCompression: compressionTypes[number('offsets.topic.compression.codec')] ?? 'none',
    offsetMetadataMaxBytes: number('offset.metadata.max.bytes'),
    offsetsRetentionMs: number('offsets.retention.minutes') * 60_000,
    offsetsRetentionCheckIntervalMs: number('offsets.retention.check.interval.ms'),
    offsetsCommitTimeoutMs: number('offsets.commit.timeout.ms'),
    offsetsLoadBufferSize: number('offsets.load.buffer.size'),
    groupInitialRebalanceDelayMs: number('group.initial.rebalance.delay.ms'),
    groupMaxSize: number('group.max.size'),
    groupMinSessionTimeoutMs: number('group.min.session.timeout.ms'),
    groupMaxSessionTimeoutMs: number('group.max.session.timeout.ms'),
    groupConsumerSessionTimeoutMs: consumerSetting('session.timeout.ms'),
    groupConsumerHeartbeatIntervalMs: consumerSetting('heartbeat.interval.ms'),
    groupConsumerAssignmentIntervalMs: consumerSetting('assignment.interval.ms'),
    groupConsumerRegexRefreshIntervalMs: number('group.consumer.regex.refresh.interval.ms'),
    groupConsumerMaxSize: number('group.consumer.max.size'),
    groupConsumerAssignors: resolveAssignorNames(settings.list('group.consumer.assignors', image)),
    groupConsumerMigrationPolicy: migrationPolicy(settings.text('group.consumer.migration.policy', image) ?? ''),
    share: readShareGroupConfig(settings, image),
    streams: readStreamsGroupConfig(settings, image),
    messageMaxBytes: number('message.max.bytes'),
  };
}

function migrationPolicy(name: string): GroupProtocolMigrationPolicy {
  const policy = name.trim().toLowerCase();
  return {
    upgrades: policy === 'upgrade' || policy === 'bidirectional',
    downgrades: policy === 'downgrade' || policy === 'bidirectional',
  };
}

/** The settings that an individual consumer group can override. */
export type ConsumerGroupSettings = {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly assignmentIntervalMs: number;
};

/**
 * Returns a consumer group's effective settings. A group-level override is clamped to the broker's limits, and a
 * setting without an override takes the broker's value.
 */
export function resolveConsumerGroupSettings(
  config: GroupCoordinatorConfig,
  image: MetadataImage,
  groupId: string,
): ConsumerGroupSettings {
  const readSetting = createGroupSettingReader(image, groupId, 'consumer');
  return {
    sessionTimeoutMs: readSetting('session.timeout.ms', config.groupConsumerSessionTimeoutMs),
    heartbeatIntervalMs: readSetting('heartbeat.interval.ms', config.groupConsumerHeartbeatIntervalMs),
    assignmentIntervalMs: readSetting('assignment.interval.ms', config.groupConsumerAssignmentIntervalMs),
  };
}
