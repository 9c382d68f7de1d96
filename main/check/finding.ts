// Helpers that the checks use to report a problem and to build the shell commands that fix it.

import { offsetsTopic } from '../core/partitions/internal-topics.ts';
import type { ClusterShape, ConfigValues } from '../contract/cluster-shape.ts';
import type { AffectedResources, CheckId, CheckFinding, CheckFindingFix, FixAction } from '../contract/findings.ts';
import { partitionName } from '../core/ids.ts';
import { describeSideEffect } from '../core/settings/setting-effects.ts';
import { quoteShellWord } from '../core/text/quote-shell-word.ts';
import { formatCount } from '../core/text/format.ts';
import { formatPartitionRanges } from '../results/timeline/partitions-text.ts';
import type { PartitionWithTopic } from './define-check.ts';

const bootstrap = '--bootstrap-server "$BOOTSTRAP"';

type Draft = Pick<CheckFinding, 'level' | 'title' | 'consequence' | 'details' | 'areGroupsInDetails'> & {
  readonly affected: Partial<AffectedResources>;
  readonly outage?: CheckFinding['outage'];
  /** The suggested fix. A plain string is advice without commands or automatic actions. */
  readonly fix: CheckFindingFix | string;
};

/**
 * Returns a list with one finding, or an empty list if `draft.details` is empty. The part of `id` before any colon
 * identifies the check.
 */
export function buildFindingsFromDraft(id: CheckId | `${CheckId}:${string}`, draft: Draft): CheckFinding[] {
  const { level, title, consequence, details, affected, outage = null, fix } = draft;
  if (details.length === 0) return [];
  return [
    {
      id,
      check: id.split(':')[0] as CheckId,
      level,
      title,
      consequence,
      affected: {
        topics: distinct(affected.topics ?? []),
        partitions: distinct(affected.partitions ?? []),
        groups: distinct(affected.groups ?? []),
        brokers: distinct(affected.brokers ?? []).sort((a, b) => a - b),
      },
      details,
      ...(draft.areGroupsInDetails && { areGroupsInDetails: true }),
      outage,
      fix: typeof fix === 'string' ? { text: fix, commands: [], actions: [] } : fix,
    },
  ];
}

export const distinct = <T>(list: readonly T[]): T[] => [...new Set(list)];

/** Formats a count followed by a singular or plural phrase, as in "1 topic has" or "2 topics have". */
export function formatCountWithPlural(count: number, one: string, many: string): string {
  return `${formatCount(count)} ${count === 1 ? one : many}`;
}

export const topicsOf = <Topic>(located: readonly { readonly topic: Topic }[]): Topic[] =>
  distinct(located.map(({ topic }) => topic));

/** Returns the names of these partitions, of their topics, and of the groups that depend on them. */
export function findAffectedResources(
  shape: ClusterShape,
  located: readonly PartitionWithTopic[],
): Omit<AffectedResources, 'brokers'> {
  const topics = topicsOf(located).map(({ name }) => name);
  const partitions = located.map(({ topic, partition }) => partitionName(topic.name, partition.partition));
  const [topicSet, partitionSet] = [new Set(topics), new Set(partitions)];
  const groups = shape.groups.filter(
    ({ type, topics: all, subscribedTopics, coordinatorPartition }) =>
      (subscribedTopics.length > 0 ? subscribedTopics : all).some((name) => topicSet.has(name)) ||
      (coordinatorPartition !== null && partitionSet.has(partitionName(offsetsTopic, coordinatorPartition))) ||
      (type === 'share' && topicSet.has('__share_group_state')),
  );
  return { topics, partitions, groups: groups.map(({ groupId }) => groupId) };
}

/**
 * Describes partitions in lines such as `orders, partitions 0–2: 1 replica`. A topic's partitions share a line if their
 * description is the same.
 */
export function formatPartitionLines<Item extends PartitionWithTopic>(
  located: readonly Item[],
  describe: (item: Item) => string,
): string[] {
  return [...Map.groupBy(located, ({ topic }) => topic)].flatMap(([topic, topicPartitions]) =>
    [...Map.groupBy(topicPartitions, describe)].map(([description, same]) => {
      const numbers = distinct(same.map(({ partition }) => partition.partition));
      if (numbers.length === topic.partitions.length) return `${topic.name}: ${description}`;
      return `${topic.name}, partition${numbers.length === 1 ? '' : 's'} ${formatPartitionRanges(numbers)}: ${description}`;
    }),
  );
}

/** Builds a command line for one of Apache Kafka's tools. */
export function kafkaCommand(tool: string, ...args: readonly (string | number)[]): string {
  return `kafka-${tool}.sh ${bootstrap} ${args.map((each) => quoteShellWord(String(each))).join(' ')}`;
}

export type ReassignmentOrConfigAction = Exclude<FixAction, { kind: 'abort-transaction' }>;

export const buildTopicSettingsFixAction = (topic: string, settings: ConfigValues): ReassignmentOrConfigAction => ({
  kind: 'set-topic-settings',
  topic,
  settings,
});

/**
 * Builds a fix from its actions, with the equivalent commands for Kafka's command-line tools.
 *
 * If there is a reassignment, the commands are joined with `&&`. A later command may raise `min.insync.replicas`, which
 * could stop writes if the reassignment had failed.
 */
export function buildFix(text: string, actions: readonly ReassignmentOrConfigAction[]): CheckFindingFix {
  const commands = actions.flatMap(commandsOf);
  const hasMoves = actions.some(({ kind }) => kind === 'move-replicas');
  const settings = actions.flatMap((action) =>
    action.kind === 'set-topic-settings' ? Object.entries(action.settings) : [],
  );
  const effects = distinct(settings.flatMap(([name, value]) => describeSideEffect(name, value) ?? []));
  return { text: [text, ...effects].join(' '), commands: hasMoves ? [commands.join(' &&\n')] : commands, actions };
}

function commandsOf(action: ReassignmentOrConfigAction): string[] {
  if (action.kind === 'set-topic-settings') {
    const settings = Object.entries(action.settings).map(([name, value]) => `${name}=${value}`);
    return [kafkaCommand('configs', '--alter', '--topic', action.topic, '--add-config', settings.join(','))];
  }
  const reassign = `kafka-reassign-partitions.sh ${bootstrap} --reassignment-json-file "$reassignment"`;
  const verify = `${reassign} --verify --preserve-throttles`;
  return [
    'reassignment=$(mktemp)',
    `echo ${quoteShellWord(JSON.stringify({ version: 1, partitions: action.moves }))} > "$reassignment"`,
    `${reassign} --execute`,
    `while ${verify} | grep -q 'still in progress'; do sleep 10; done`,
    // Confirm that every partition has moved, because the preceding loop also ends if the tool fails or the
    // reassignment is cancelled.
    `[ "$(${verify} | grep -c 'is complete')" -eq ${action.moves.length} ]`,
  ];
}
