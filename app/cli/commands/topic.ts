// `highwater topic`: lists, describes, creates, alters and deletes topics.

import { describeUnseenGroups } from '../../../main/contract/coverage.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { pollUntil } from '../../../main/cluster/client/poll-until.ts';
import { findMoveObstacle, isUnderReplicated } from '../../../main/contract/partition-health.ts';
import type { ClusterView } from '../../../main/contract/views.ts';
import { isInternalOrSchemasTopic } from '../../../main/core/partitions/internal-topics.ts';
import { formatBytes, formatCount, plural } from '../../../main/core/text/format.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { alterTopic } from '../admin/alter-topic.ts';
import { describeTopic, requireTopic } from '../admin/describe-topic.ts';
import { formatCell, reportMissingData } from '../admin/view-gaps.ts';
import { parseSubcommand } from '../command-definition.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { confirmChange, printResult, createStdioConsole, type CommandConsole, bindToPrompt } from '../console.ts';
import { withCluster, type CliClusterConnection } from '../open-cluster.ts';
import { parseConfigOptions, positiveIntegerOption } from '../options.ts';
import { formatTable } from '../output/table.ts';
import { selectTarget } from '../target/select-target.ts';
import { throttleMove, warnOfBacklog } from '../admin/topic-moves.ts';
import { UsageError } from '../usage.ts';
import { identifyTopics } from '../../../main/contract/previewed.ts';

/** How long `create` waits for the new topic's leaders, so that the next command of a script can use the topic. */
const leadersTimeoutMs = 10_000;

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const { subcommand, parsed } = parseSubcommand('topic', commands.topic, args);
  const action = { list, describe, create, alter: alterTopic, throttle: throttleMove, delete: remove }[subcommand];
  const readOnly = subcommand === 'list' || subcommand === 'describe';
  return withCluster(selectTarget(parsed), { readOnly }, (opened) => action(opened, parsed, io));
}

const fetchView = async ({ client }: CliClusterConnection): Promise<ClusterView> =>
  (await client.request('cluster.snapshot', {})).view;

/**
 * Summarizes each topic. The `offsets` field estimates the record count: high watermark minus log start offset, summed
 * over the partitions. It is null if either value is unknown for any partition.
 */
function summarize({ topics, partitions }: ClusterView) {
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  return topics
    .map(({ topic, partitionCount, replicationFactor, internal }) => {
      const topicPartitions = byTopic.get(topic) ?? [];
      const offsets = topicPartitions.reduce(
        (sum, each) => sum + (each.highWatermark ?? NaN) - (each.logStartOffset ?? NaN),
        0,
      );
      return {
        topic,
        partitions: partitionCount,
        replicationFactor,
        internal,
        offsets: Number.isNaN(offsets) ? null : offsets,
        offline: topicPartitions.filter(({ leader }) => leader < 0).length,
        underReplicated: topicPartitions.filter(isUnderReplicated).length,
        moving: topicPartitions.filter(({ move }) => move !== undefined).length,
        blockedMoves: topicPartitions.filter(findMoveObstacle).length,
      };
    })
    .sort((a, b) => (a.topic < b.topic ? -1 : 1));
}

async function list(opened: CliClusterConnection, parsed: ArgumentsOf<'topic'>, io: CommandConsole): Promise<number> {
  const view = await fetchView(opened);
  const topics = summarize(view).filter(({ internal }) => !internal || parsed.values.all !== undefined);
  const rows = topics.map(
    ({ topic, partitions, replicationFactor, offsets, offline, underReplicated, moving, blockedMoves }) => {
      const states = [
        offline > 0 ? `${offline} offline` : underReplicated > 0 && `${underReplicated} under-replicated`,
        moving > 0 && `${moving} moving${blockedMoves > 0 ? ` (${blockedMoves} blocked: see topic describe)` : ''}`,
      ];
      return [topic, partitions, replicationFactor, offsets, states.filter(Boolean).join(', ') || 'ok'].map(formatCell);
    },
  );
  printResult(io, parsed, topics, formatTable(['topic', 'partitions', 'replicas', 'offsets', 'health'], rows));
  // Print a note if some partition offsets could not be fetched. The command still succeeds, because the list of topics
  // is complete without them.
  reportMissingData(io, view, ({ part }) => part === 'partition-offsets');
  return 0;
}

async function describe(
  opened: CliClusterConnection,
  parsed: ArgumentsOf<'topic'>,
  io: CommandConsole,
): Promise<number> {
  const [name = ''] = parsed.positionals;
  const topic = await describeTopic(
    opened.client.request,
    await fetchView(opened),
    name,
    parsed.values.all !== undefined,
  );
  const partitions = topic.partitions.map((each) => [
    ...[each.partition, each.leader ?? 'none', each.replicas.join(','), each.isr.join(',')].map(formatCell),
    ...[each.logStartOffset, each.highWatermark, each.sizeBytes === null ? null : formatBytes(each.sizeBytes)].map(
      formatCell,
    ),
    ...(each.racks === undefined ? [] : [formatCell(each.racks.map((rack) => rack ?? '–').join(','))]),
  ]);
  const moves = topic.partitions.flatMap(({ partition, replicas, move }) => {
    if (move === null) return [];
    const [from, to] = [move.adding, move.removing].map((ids) => replicas.filter((id) => !ids.includes(id)).join(','));
    const obstacle = move.obstacle === null ? '' : `, and cannot finish while ${move.obstacle}`;
    return [`Partition ${partition} is moving from ${from} to ${to}${obstacle}.`];
  });
  const configs = topic.configs?.map((config) => [config.name, formatCell(config.value), config.source]);
  const sections = [
    `${name}: ${plural(partitions.length, 'partition')}, replication factor ${topic.replicationFactor}, id ${topic.topicId}`,
    formatTable(
      [
        'partition',
        'leader',
        'replicas',
        'isr',
        'log start',
        'high watermark',
        'size',
        ...(topic.partitions[0]?.racks ? ['racks'] : []),
      ],
      partitions,
    ),
    ...(moves.length === 0 ? [] : [moves.join('\n')]),
    ...(configs === undefined || configs.length === 0 ? [] : [formatTable(['setting', 'value', 'source'], configs)]),
  ];
  printResult(io, parsed, topic, sections.join('\n\n'));
  if (moves.length > 0) await warnOfBacklog(opened.target, name, io);
  if (topic.configsProblem === null) return 0;
  io.note(`highwater: the settings of ${name} could not be read: ${topic.configsProblem}`);
  return 1;
}

async function create(opened: CliClusterConnection, parsed: ArgumentsOf<'topic'>, io: CommandConsole): Promise<number> {
  const { client, cluster, target } = opened;
  const [topic = ''] = parsed.positionals;
  const [partitions, replicationFactor] = (['partitions', 'replicas'] as const).map((name) =>
    positiveIntegerOption(parsed, name),
  );
  const created = await client
    .request('topic.create', { topic, partitions, replicationFactor, configs: parseConfigOptions(parsed) })
    .then(
      () => true,
      (error: unknown) => {
        if (
          parsed.values['if-not-exists'] !== undefined &&
          error instanceof ClusterError &&
          error.code === 'TOPIC_ALREADY_EXISTS'
        )
          return false;
        throw error;
      },
    );
  const find = async () => summarize(await fetchView(opened)).find((each) => each.topic === topic);
  const isReady = async (): Promise<boolean> => typeof (await find())?.offsets === 'number';
  if (created) {
    await pollUntil(
      nodeRuntime().clock,
      async () => (await isReady()) || ((await cluster.refresh()) && isReady()),
      leadersTimeoutMs,
    );
  }
  const found = await find();
  const shape = { partitions: found?.partitions ?? null, replicationFactor: found?.replicationFactor ?? null };
  const details = found
    ? ` with ${plural(found.partitions, 'partition')} and replication factor ${found.replicationFactor}`
    : '';
  const text = `${created ? `Created ${topic}` : `${topic} already exists`} on ${target.name}${details}.`;
  printResult(io, parsed, { cluster: target.name, topic, created, ...shape }, text);
  return 0;
}

async function remove(opened: CliClusterConnection, parsed: ArgumentsOf<'topic'>, io: CommandConsole): Promise<number> {
  const { client, target } = opened;
  const view = await fetchView(opened);
  const names = new Set(parsed.positionals);
  if (parsed.values['if-exists'] === undefined) for (const name of names) requireTopic(view, name);
  const internal = [...names].find(isInternalOrSchemasTopic);
  if (internal !== undefined && parsed.values['allow-internal'] === undefined) {
    throw new UsageError(
      `${internal} is an internal topic, on which the cluster depends. Add --allow-internal to delete it anyway.`,
    );
  }
  const chosen = summarize(view).filter(({ topic }) => names.has(topic));
  if (chosen.length === 0) {
    printResult(io, parsed, { cluster: target.name, deleted: [], refused: [] }, `No such topic on ${target.name}.`);
    return 0;
  }
  const lines = chosen.map(({ topic, partitions, offsets }) => {
    const readers = view.groups.filter((group) => group.partitions.some((each) => each.topic === topic));
    const records = offsets === null ? 'an unknown number of records' : `up to ${formatCount(offsets)} records`;
    const groups = readers.length === 0 ? '' : `, read by ${readers.map(({ groupId }) => groupId).join(', ')}`;
    return `  ${topic}: ${plural(partitions, 'partition')}, ${records}${groups}`;
  });
  const unseenGroups = describeUnseenGroups(view);
  if (unseenGroups !== null) lines.push(unseenGroups);
  const preview = {
    text: [`This permanently deletes from ${target.name}:`, ...lines].join('\n'),
    json: { cluster: target.name, topics: chosen },
    question: `Delete ${plural(chosen.length, 'topic')}?`,
  };
  if (!(await confirmChange(io, parsed, target, preview))) return 0;
  const topics = chosen.map(({ topic }) => topic);
  const previewed = bindToPrompt(parsed, { topics: identifyTopics(view, topics) });
  const { refused } = await client.request('topics.delete', { topics, previewed });
  for (const { topic, code, message } of refused) io.note(`highwater: ${topic} was not deleted: ${message ?? code}`);
  const deleted = topics.filter((name) => !refused.some(({ topic }) => topic === name));
  const text = `Deleted ${plural(deleted.length, 'topic')} on ${target.name}.`;
  printResult(io, parsed, { cluster: target.name, deleted, refused }, text);
  return refused.length > 0 ? 1 : 0;
}
