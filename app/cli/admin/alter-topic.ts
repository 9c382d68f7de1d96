// `highwater topic alter`: changes individual settings with IncrementalAlterConfigs, and adds partitions.

import { warnAboutInternalPartitions } from '../../../main/core/partitions/internal-topics.ts';
import type { ConfigView } from '../../../main/contract/endpoints/topics.ts';
import { findRecordLoss, recordLossTexts, type SettingChange } from '../../../main/core/settings/config-losses.ts';
import { confirmChange, printResult, type CommandConsole, bindToPrompt } from '../console.ts';
import type { CliClusterConnection } from '../open-cluster.ts';
import { parseConfigOptions, positiveIntegerOption } from '../options.ts';
import type { ArgumentsOf } from '../command-table.ts';
import { UsageError } from '../usage.ts';
import { requireTopic } from './describe-topic.ts';
import { formatCell } from './view-gaps.ts';
import {
  minInSyncConfig,
  toMinInSyncChange,
  warnAboutChange,
} from '../../../main/cluster/common/predictions/predict-change.ts';
import { identifyTopics, type Previewed } from '../../../main/contract/previewed.ts';

export async function alterTopic(
  { client, target }: CliClusterConnection,
  parsed: ArgumentsOf<'topic'>,
  io: CommandConsole,
): Promise<number> {
  const [topic = ''] = parsed.positionals;
  const [set, unset] = [parseConfigOptions(parsed), [...(parsed.values.unset ?? [])]];
  const count = positiveIntegerOption(parsed, 'partitions');
  const names = [...Object.keys(set), ...unset];
  if (names.length === 0 && count === undefined)
    throw new UsageError('topic alter needs --config, --unset or --partitions');
  const { view } = await client.request('cluster.snapshot', {});
  const { partitionCount } = requireTopic(view, topic);
  // As in Kafka, new partitions get as many replicas as the first one has now, including those of a reassignment.
  const first = view.partitions.find((each) => each.topic === topic && each.partition === 0);
  const partitions = count === undefined || count === partitionCount ? null : { before: partitionCount, after: count };
  const apply = async (validateOnly: boolean, previewed?: Previewed): Promise<void> => {
    if (names.length > 0) await client.request('topic.alterConfigs', { topic, set, unset, validateOnly, previewed });
    if (partitions !== null)
      await client.request('topic.addPartitions', {
        topic,
        count: partitions.after,
        validateOnly,
        previewed: previewed && { topics: previewed.topics },
      });
  };
  // Validate the config change and the partition increase before applying either, so that an error in one does not
  // leave the other applied.
  await apply(true);
  const { configs } = names.length === 0 ? { configs: [] } : await client.request('topic.configs', { topic });
  const changes = names.map((name): SettingChange => {
    const config = configs.find((each) => each.name === name);
    return { name, before: config?.value ?? null, after: set[name] ?? inheritedValue(config) };
  });
  const lines = [
    ...changes.map((change) => {
      const warning = findRecordLoss(change) === null ? '' : ' (can delete records)';
      return `  ${change.name}: ${formatCell(change.before)} → ${change.after ?? 'default'}${warning}`;
    }),
    ...(partitions === null
      ? []
      : [
          `  partitions: ${partitions.before} → ${partitions.after} (moves keys to other partitions; cannot be undone)`,
          ...(first?.move
            ? [`  each new partition gets ${first.replicas.length} replicas, because partition 0 is moving`]
            : []),
        ]),
  ];
  const minimum = changes.find(({ name }) => name === minInSyncConfig);
  const warnings =
    minimum && (await warnAboutChange(client.request('check.shape', {}), toMinInSyncChange(topic, minimum.after)));
  // A warning asks for no confirmation, because existing scripts make this change without `--yes`.
  for (const warning of warnings ?? []) io.note(`Warning: ${warning}`);
  const losses = changes.flatMap((change) => findRecordLoss(change) ?? []);
  const dangers = [
    partitions === null ? null : warnAboutInternalPartitions(topic),
    losses.includes('tiering-off') ? recordLossTexts['tiering-off'] : null,
  ].filter((danger) => danger !== null);
  const allWarnings = dangers.length === 0 ? warnings : [...(warnings ?? []), ...dangers];
  const json = { cluster: target.name, topic, configs: changes, partitions, warnings: allWarnings };
  let previewed: Previewed | undefined;
  if (partitions !== null || losses.length > 0 || parsed.values['dry-run'] !== undefined) {
    const text = [
      `This changes ${topic} on ${target.name}:`,
      ...lines,
      ...dangers.map((danger) => `Warning: ${danger}`),
    ].join('\n');
    if (!(await confirmChange(io, parsed, target, { text, json, question: `Change ${topic}?` }))) return 0;
    const oldValues = changes.map(({ name, before }) => ({ topic, name, value: before }));
    previewed = bindToPrompt(parsed, { topics: identifyTopics(view, [topic]), configs: oldValues });
  }
  await apply(false, previewed);
  const heading =
    lines.length === 0 ? `${topic} already has ${partitionCount} partitions.` : `Changed ${topic} on ${target.name}:`;
  printResult(io, parsed, json, [heading, ...lines].join('\n'));
  return 0;
}

/**
 * Returns the value that a setting would have without the topic's override. Returns null if that value is unknown or is
 * given in another unit.
 */
function inheritedValue(config: ConfigView | undefined): string | null {
  if (config?.source !== 'topic') return config?.value ?? null;
  // The inherited setting may use another unit: retention.ms can inherit from log.retention.hours. Return null in that
  // case, so that hours are not mistaken for milliseconds.
  const unitOf = (name: string): string | undefined => name.split('.').at(-1);
  const inherited = config.synonyms.find(({ source }) => source !== 'topic');
  return inherited !== undefined && unitOf(inherited.name) === unitOf(config.name) ? inherited.value : null;
}
