// The units and suggested values of topic configs. The broker validates the values. The configs' descriptions are in
// main/core/setting-texts.

import type { ConfigView } from '../../../main/contract/endpoints/topics.ts';
import { formatBytes, formatPeriod } from '../../text/format.ts';

export type ConfigHint = {
  readonly unit?: 'ms' | 'bytes';
  /** The values offered in a drop-down list. */
  readonly options?: readonly string[];
};

const booleans = ['true', 'false'];

export const topicConfigHints: Readonly<Record<string, ConfigHint>> = {
  'cleanup.policy': { options: ['delete', 'compact', 'compact,delete'] },
  'compression.type': { options: ['producer', 'uncompressed', 'gzip', 'snappy', 'lz4', 'zstd'] },
  'delete.retention.ms': { unit: 'ms' },
  'file.delete.delay.ms': { unit: 'ms' },
  'flush.ms': { unit: 'ms' },
  'index.interval.bytes': { unit: 'bytes' },
  'local.retention.bytes': { unit: 'bytes' },
  'local.retention.ms': { unit: 'ms' },
  'max.compaction.lag.ms': { unit: 'ms' },
  'max.message.bytes': { unit: 'bytes' },
  'message.timestamp.after.max.ms': { unit: 'ms' },
  'message.timestamp.before.max.ms': { unit: 'ms' },
  'message.timestamp.type': { options: ['CreateTime', 'LogAppendTime'] },
  'min.compaction.lag.ms': { unit: 'ms' },
  preallocate: { options: booleans },
  'remote.log.copy.disable': { options: booleans },
  'remote.log.delete.on.disable': { options: booleans },
  'remote.storage.enable': { options: booleans },
  'retention.bytes': { unit: 'bytes' },
  'retention.ms': { unit: 'ms' },
  'segment.bytes': { unit: 'bytes' },
  'segment.index.bytes': { unit: 'bytes' },
  'segment.jitter.ms': { unit: 'ms' },
  'segment.ms': { unit: 'ms' },
  'unclean.leader.election.enable': { options: booleans },
};

const javaLongMax = '9223372036854775807';

/** Returns a readable form of a value, such as `7 d` for `604800000`, or null if the raw value is already clear. */
export function readableConfigValue(name: string, value: string | null): string | null {
  const unit = topicConfigHints[name]?.unit;
  if (value === null) return null;
  if (value === javaLongMax) return 'unlimited';
  const number = Number(value);
  if (unit === undefined || value === '' || !Number.isFinite(number)) return null;
  // For the local.* configs, −2 means the same as the overall retention limit. −1 means no limit.
  if (number === -2 && name.startsWith('local.')) return `as ${name.slice('local.'.length)}`;
  if (number < 0) return 'unlimited';
  if (unit === 'bytes') return number < 1000 ? null : formatBytes(number);
  return number === 0 ? null : formatPeriod(number);
}

/** Summarizes the default topic configs that the Create topic dialog does not list by name. */
export function describeOtherDefaults(configs: readonly Pick<ConfigView, 'source'>[]): string {
  const more = `${configs.length} more`;
  if (configs.every(({ source }) => source === 'default')) return `${more} have Kafka’s defaults`;
  const overridden = configs.filter(({ source }) => source !== 'default' && source !== 'unknown').length;
  return overridden === 0 ? more : `${more}, ${overridden} of them set in the broker config`;
}

/** A value that the user has typed for a config, but has not saved. */
export type ConfigEdit = { readonly name: string; readonly text: string };
