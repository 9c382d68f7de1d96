// Finds the topics whose records a start would keep for less long. The module does no I/O.

import { effectiveTopicConfig } from '../../broker/metadata/configs/config-schema.ts';
import { configResourceType } from '../../cluster/admin/config-views.ts';
import type { Topology } from '../../cluster/supervisor/topology.ts';
import { canDeleteRecords } from '../../project/project-ownership.ts';
import type { StoredMetadata } from './stored-metadata.ts';
import { formatBytes, formatPeriod } from '../../core/text/format.ts';

export type RetentionCut = {
  readonly topic: string;
  readonly setting: string;
  readonly before: string;
  readonly after: string;
};

export type RetentionPlanInput = {
  readonly before: Pick<Topology, 'configs'>;
  readonly after: Pick<Topology, 'configs' | 'brokers'>;
  /** The topic settings that the start applies. */
  readonly topics: readonly { readonly name: string; readonly configs: Topology['configs'] }[];
  readonly metadata: () => StoredMetadata;
};

export const isRetentionSetting = (name: string): boolean =>
  /^(?:log\.)?(?:retention\.\w+|cleanup\.policy)$/.test(name);

export function listRetentionCuts(input: RetentionPlanInput): RetentionCut[] {
  const { before, after, topics } = input;
  const brokerSettings = Object.keys({ ...before.configs, ...after.configs });
  const changedSettings = brokerSettings.filter((name) => before.configs[name] !== after.configs[name]);
  const topicSettings = topics.flatMap(({ configs }) => Object.keys(configs));
  if (![...changedSettings, ...topicSettings].some(isRetentionSetting)) return [];
  return input.metadata().topics.flatMap((topic) => {
    // A broker can have its own dynamic default, so the result may differ between brokers.
    const cutsByBroker = after.brokers.map(({ id }) => listCutsOnBroker(input, topic, id));
    return cutsByBroker.find((cuts) => cuts.length > 0) ?? [];
  });
}

function listCutsOnBroker(input: RetentionPlanInput, topic: string, brokerId: number): RetentionCut[] {
  const metadata = input.metadata();
  const resolve = (overrides: ReadonlyMap<string, string>, configs: Topology['configs']) =>
    effectiveTopicConfig(overrides, {
      perBroker: metadata.configsOf(configResourceType.broker, String(brokerId)),
      clusterWide: metadata.configsOf(configResourceType.broker, ''),
      fixed: new Map(Object.entries(configs)),
    });
  const overrides = metadata.configsOf(configResourceType.topic, topic);
  const requested = Object.entries(input.topics.find(({ name }) => name === topic)?.configs ?? {});
  const current = resolve(overrides, input.before.configs);
  const planned = resolve(new Map([...overrides, ...requested]), input.after.configs);
  const hasLimits = planned.get('cleanup.policy')?.includes('delete') === true;
  const settings = hasLimits ? ['cleanup.policy', 'retention.ms', 'retention.bytes'] : ['cleanup.policy'];
  return settings
    .map((setting) => ({ topic, setting, before: current.get(setting) ?? '', after: planned.get(setting) ?? '' }))
    .filter(({ setting, before, after }) => canDeleteRecords(setting, after, before));
}

export function describeRetentionCut({ topic, setting, before, after }: RetentionCut): string {
  return `${setting} of ${topic} changes from ${formatValue(setting, before)} to ${formatValue(setting, after)}`;
}

/** The exact number stays in the text, because a confirmation applies to exactly this text. */
function formatValue(setting: string, value: string): string {
  if (setting === 'cleanup.policy') return value;
  const amount = Number(value);
  if (amount < 0) return 'unlimited';
  return `${value} (${setting === 'retention.ms' ? formatPeriod(amount) : formatBytes(amount)})`;
}
