// The units and suggested values of topic configs. The broker validates the values. The configs' descriptions are in
// main/core/settings/texts.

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
  if (unit === undefined || value === '' || !Number.isInteger(number)) return null;
  // For the local.* configs, −2 means the same as the overall retention limit. −1 means no limit.
  if (number === -2 && name.startsWith('local.')) return `as ${name.slice('local.'.length)}`;
  if (number < 0) return number === -1 || name === 'retention.bytes' ? 'unlimited' : null;
  if (unit === 'bytes') return number < 1000 ? null : formatBytes(number);
  return number === 0 ? null : formatPeriod(number);
}

const unitFactors: Readonly<Record<'ms' | 'bytes', ReadonlyMap<string, number>>> = {
  ms: new Map(Object.entries({ ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000 })),
  bytes: new Map(
    Object.entries({
      b: 1,
      kb: 1e3,
      mb: 1e6,
      gb: 1e9,
      tb: 1e12,
      kib: 2 ** 10,
      mib: 2 ** 20,
      gib: 2 ** 30,
      tib: 2 ** 40,
    }),
  ),
};

/**
 * Converts a duration or a size with units, such as `3d`, `1 h 30 min` or `1.5 GB`, to the number that Kafka expects.
 * Any other text is returned unchanged, so that the broker validates it.
 */
export function toRawConfigValue(name: string, text: string): string {
  const unit = topicConfigHints[name]?.unit;
  // A capital M may mean months. Reading it as minutes would delete records far too early.
  if (unit === undefined || /M(?![a-zA-Z])/.test(text)) return text;
  const term = /([1-9]\d{0,2}(?:,\d{3})+|\d+)(?:\.(\d+))? *([a-z]+)/gi;
  if (text.trim() === '' || text.replaceAll(term, '').trim() !== '') return text;
  let total = 0n;
  for (const [, whole = '', fraction = '', suffix = ''] of text.matchAll(term)) {
    const factor = unitFactors[unit].get(suffix.toLowerCase());
    if (factor === undefined) return text;
    const scaled = BigInt(whole.replaceAll(',', '') + fraction) * BigInt(factor);
    const divisor = 10n ** BigInt(fraction.length);
    if (scaled % divisor !== 0n) return text;
    total += scaled / divisor;
  }
  return String(total);
}

const commonConfigNames = [
  'retention.ms',
  'retention.bytes',
  'cleanup.policy',
  'min.insync.replicas',
  'unclean.leader.election.enable',
  'max.message.bytes',
  'compression.type',
  'segment.bytes',
  'segment.ms',
];

/** Puts the commonly changed configs first, and the others in alphabetical order. */
export function sortCommonConfigsFirst<Config extends Pick<ConfigView, 'name'>>(configs: readonly Config[]): Config[] {
  const rankOf = ({ name }: Config): number =>
    commonConfigNames.includes(name) ? commonConfigNames.indexOf(name) : commonConfigNames.length;
  return configs.toSorted((one, other) => rankOf(one) - rankOf(other) || one.name.localeCompare(other.name));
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
