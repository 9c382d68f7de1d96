// Decides which settings of a target topic would reject, alter or delete the records that are about to be copied. Pure.

import { parseRetentionConfigs } from '../../contract/retention-configs.ts';

type Config = { readonly name: string; readonly value: string | null };

export type WriteFacts = {
  /** The range of the records' timestamps, or null if none has one. */
  readonly timestamps: { readonly oldest: number; readonly newest: number } | null;
  readonly batchBytes: number;
  /** The most bytes that any partition will have received after this write. */
  readonly partitionBytes: number;
};

export type SettingChanges = {
  /** These settings are restored when the topic has been copied. */
  readonly temporary: Record<string, string>;
  readonly permanent: Record<string, string>;
};

const unlimitedMs = '9223372036854775807';
/** A record that would be deleted within this time counts as deleted on arrival. */
const shortestStayMs = 30 * 60_000;
/** Allows for the time until the write arrives. */
const marginMs = 60_000;

export function neededSettings(configs: readonly Config[], facts: WriteFacts, nowMs: number): SettingChanges {
  const valueOf = (wanted: string): string | null => configs.find(({ name }) => name === wanted)?.value ?? null;
  const isBelow = (name: string, needed: number): boolean => Number(valueOf(name) ?? Infinity) < needed;
  const { deletes, retentionMs, retentionBytes } = parseRetentionConfigs(configs);
  const changes: SettingChanges = { temporary: {}, permanent: {} };
  const { temporary, permanent } = changes;
  if (valueOf('message.timestamp.type') === 'LogAppendTime') temporary['message.timestamp.type'] = 'CreateTime';
  // The source may have stored the records with a better compression. The factor of two leaves room for later batches.
  for (const name of ['max.message.bytes', 'segment.bytes']) {
    if (isBelow(name, facts.batchBytes)) temporary[name] = String(Math.max(2 * facts.batchBytes, 2 ** 20));
  }
  if (deletes && retentionBytes >= 0 && facts.partitionBytes > retentionBytes) permanent['retention.bytes'] = '-1';
  if (facts.timestamps === null) return changes;
  const [ageMs, aheadMs] = [nowMs - facts.timestamps.oldest, facts.timestamps.newest - nowMs];
  const [before, after] = ['message.timestamp.before.max.ms', 'message.timestamp.after.max.ms'];
  if (isBelow(before, ageMs + marginMs)) temporary[before] = unlimitedMs;
  if (isBelow(after, aheadMs + marginMs)) temporary[after] = unlimitedMs;
  const expiresSoon = retentionMs - ageMs < Math.max(shortestStayMs, retentionMs / 2);
  if (deletes && retentionMs >= 0 && expiresSoon) permanent['retention.ms'] = '-1';
  return changes;
}
