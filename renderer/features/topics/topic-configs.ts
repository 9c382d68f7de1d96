// How the values of topic configs read, and which ones are offered. Kafka judges them; what they do is in main/api.

import { formatBytes, formatPeriod } from '../../text/format.ts';

export type ConfigNote = {
  readonly unit?: 'ms' | 'bytes';
  /** Offered as choices; several may be joined for lists. */
  readonly options?: readonly string[];
};

const booleans = ['true', 'false'];

export const topicConfigNotes: Readonly<Record<string, ConfigNote>> = {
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

const longest = '9223372036854775807';

/** `604800000` is `7 d`: what a person reads beside the value; null when the value says it itself. */
export function readableValue(name: string, value: string | null): string | null {
  const unit = topicConfigNotes[name]?.unit;
  if (value === null) return null;
  if (value === longest) return 'without bound';
  const number = Number(value);
  if (unit === undefined || value === '' || !Number.isFinite(number)) return null;
  // −2 is as the log's own limit, −1 none.
  if (number === -2 && name.startsWith('local.')) return `as ${name.slice('local.'.length)}`;
  if (number < 0) return 'without bound';
  if (unit === 'bytes') return number < 1000 ? null : formatBytes(number);
  return number === 0 ? null : formatPeriod(number);
}
