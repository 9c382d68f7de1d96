// Empties a running cluster and applies its project file again, while its clients keep running.
//
// Logs are emptied in place, so that offsets keep growing and no client has to start again. The seeds are written last,
// because a consumer that is behind the new start can jump to the log end when it notices that.

import { pollUntil } from '../../cluster/client/poll-until.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { throttledReplicasConfigs } from '../../cluster/topics/move-throttle.ts';
import type { CleanResult } from '../../contract/clean-views.ts';
import type { GroupView } from '../../contract/views.ts';
import { errorMessage } from '../../core/error-message.ts';
import { partitionName } from '../../core/ids.ts';
import { formatList, plural } from '../../core/text/format.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import type { CleanSeeding } from '../project-launch.ts';
import type { ProjectReport } from '../project-report.ts';
import type { MutableProjectReport, Project } from '../project.ts';
import { forgetSeeds } from '../seed-progress.ts';
import { allowRecordDeletion, restoreCleanupPolicies } from './cleanup-policies.ts';
import { CutTransactions } from './cut-transactions.ts';
import { deleteRanges, readLogRanges, type LogRange } from './empty-logs.ts';
import { listUnreached, moveGroupToStarts, type FetchLookup, type NewStart } from './group-positions.ts';
import { moveReplicas } from './move-replicas.ts';
import { listRunningClients, type PreparedClean, type PreviewContext } from './preview-clean.ts';
import { recreateTopic, type RecreationContext } from './recreate-topic.ts';

export type CleanContext = PreviewContext & {
  readonly signal: AbortSignal;
  readonly topicIdOf: (topic: string) => string | null;
  readonly holdCreation: RecreationContext['holdCreation'];
  readonly listGroups: () => readonly GroupView[];
  readonly findFetches: FetchLookup;
  readonly onOwnCommit: (groupId: string, offsets: readonly NewStart[]) => void;
  readonly applyProject: (project: Project, seeding: CleanSeeding) => Promise<ProjectReport>;
};

/** A consumer that keeps up gets this long to fetch the last records, so that it never sees an offset out of range. */
const catchUpMs = 1000;
const reachStartMs = 10_000;
/** A rebalance refuses commits for a moment. */
const commitRetryMs = 2000;

/** `deletedTopics` are deleted instead of emptied. Throws ClusterError or NetworkError. */
export async function startClean(
  context: CleanContext,
  { plan, project }: PreparedClean,
  deletedTopics: readonly string[],
): Promise<Omit<CleanResult, 'durationMs'>> {
  const { client, clock, directory, handlers } = context;
  const report: MutableProjectReport = { changes: [], warnings: [] };
  const names = plan.topics.map(({ name }) => name);
  const recreated = plan.topics.filter(({ recreation }) => recreation !== null).map(({ name }) => name);
  const inPlace = names.filter((name) => !deletedTopics.includes(name) && !recreated.includes(name));
  // The deletion of a topic also deletes its offsets, which show that a stopped group reads it.
  const topicsByGroup = new Map(
    context.listGroups().map(({ groupId, partitions }) => [groupId, new Set(partitions.map(({ topic }) => topic))]),
  );
  const transactions = new CutTransactions(async () => (await handlers['transactions.list']({})).transactions);
  const ranges = await transactions.watch(names, () => readLogRanges(client, names));
  const filled = ranges.filter(({ start, end }) => start < end);
  const emptied = filled.filter(({ topic }) => inPlace.includes(topic));
  await waitForGroups(context, emptied.map(toEnd), catchUpMs);
  context.signal.throwIfAborted();
  try {
    await allowRecordDeletion(context, [...new Set(emptied.map(({ topic }) => topic))]);
    await deleteRanges(client, clock, emptied);
  } finally {
    await restoreCleanupPolicies(context);
  }
  forgetSeeds(
    directory,
    plan.topics.map(({ topicId }) => topicId),
  );
  if (deletedTopics.length > 0) {
    const remove = async () => handlers['topics.delete']({ topics: [...deletedTopics] });
    const [refusal] = (await transactions.watch(deletedTopics, remove)).refused;
    if (refusal) throw new ClusterError(refusal.code, `${refusal.topic} was not deleted: ${refusal.message}`);
    report.changes.push(...deletedTopics.map((name) => `deleted topic ${name}`));
  }
  for (const topic of project?.topics ?? []) {
    if (!recreated.includes(topic.name)) continue;
    const clients = listRunningClients(context.view(), topic.name);
    await transactions.watch([topic.name], () => recreateTopic(context, topic));
    report.changes.push(`created topic ${topic.name} again`);
    if (clients.length > 0) report.warnings.push(describeRecreation(topic.name, clients));
  }
  for (const { name, reassignment } of plan.topics) {
    if (reassignment === null) continue;
    await moveReplicas(context, name, reassignment);
    report.changes.push(`gave ${name} the replicas in the file`);
  }
  const seeded = new Set(project?.topics.flatMap(({ name, seed }) => (seed === null ? [] : name)));
  const settleClients = async (): Promise<void> => {
    const starts = (await readLogRanges(client, [...inPlace, ...recreated])).map(toStart);
    // A consumer can miss something only where records were deleted, or where seeds are about to be written.
    const changed = new Set([...emptied.map(({ topic }) => topic), ...seeded]);
    const awaited = starts
      .filter(({ topic }) => changed.has(topic) && !recreated.includes(topic))
      .filter(({ topic, offset }) => offset > 0 || seeded.has(topic));
    const [late, open] = await Promise.all([
      waitForGroups(context, awaited, reachStartMs),
      transactions.describe(clock, context.signal),
    ]);
    context.signal.throwIfAborted();
    const unmoved = await Promise.all([...topicsByGroup].map(([id, read]) => moveGroup(context, id, read, starts)));
    report.warnings.push(...late, ...open, ...unmoved.flat());
  };
  if (project === null) await settleClients();
  else {
    const topics = project.topics.filter(({ name }) => !plan.kept.includes(name));
    report.changes.push(...(await removeUnlistedSettings(context, { ...project, topics }, inPlace)));
    const seeding = { emptied: new Set(names), beforeSeeding: settleClients };
    const applied = await context.applyProject({ ...project, topics }, seeding);
    report.changes.push(...applied.changes);
    report.warnings.push(...applied.warnings);
  }
  await client.refresh(null);
  for (const name of deletedTopics) {
    const topicId = client.topic(name)?.topicId;
    if (topicId !== undefined && !plan.topics.some((each) => each.topicId === topicId))
      report.warnings.push(`${name} was deleted, but a running client has created it again`);
  }
  const deletedRecords = filled.reduce((sum, { start, end }) => sum + end - start, 0);
  return { deletedRecords, emptiedTopics: new Set(filled.map(({ topic }) => topic)).size, ...report };
}

/**
 * A running consumer keeps its offsets in the earlier topic, so neither its fetches nor its commits prove anything. It
 * can also commit those offsets, so a restart alone is not enough. A running producer can fail the records that it
 * had queued for a partition that is gone.
 */
function describeRecreation(topic: string, clients: readonly string[]): string {
  return `topic ${topic} was created again after recent use by ${formatList(clients)}; a client that is still running can stall, fail or skip records, so stop it, repeat Start clean or "highwater reset", and then start it`;
}

const toStart = ({ topic, partition, start }: LogRange): NewStart => ({ topic, partition, offset: start });
const toEnd = ({ topic, partition, end }: LogRange): NewStart => ({ topic, partition, offset: end });

/** Returns a warning for each running group that has not reached the offsets in time. */
async function waitForGroups(context: CleanContext, starts: readonly NewStart[], withinMs: number): Promise<string[]> {
  const listLate = () =>
    context.listGroups().flatMap((group) => {
      const unreached = listUnreached(group, starts, context.findFetches);
      return unreached.length === 0 ? [] : [{ groupId: group.groupId, unreached }];
    });
  await pollUntil(context.clock, async () => context.signal.aborted || listLate().length === 0, withinMs);
  return listLate().map(({ groupId, unreached }) => {
    const names = unreached.map(({ topic, partition }) => partitionName(topic, partition));
    const where = names.length > 3 ? plural(names.length, 'partition') : formatList(names);
    const effect = 'with auto.offset.reset=latest it can skip the seeds and other new records, unless you restart it';
    return `group ${groupId} was not seen at the new start of ${where} within ${withinMs / 1000} s; ${effect}`;
  });
}

/** Returns a warning if the group's offsets could not be moved. */
async function moveGroup(
  context: CleanContext,
  groupId: string,
  topics: ReadonlySet<string>,
  starts: readonly NewStart[],
): Promise<string[]> {
  let problems: string[] = [];
  const attempt = async (): Promise<boolean> => {
    const group = context.listGroups().find((each) => each.groupId === groupId);
    problems = [];
    try {
      const moved = group === undefined ? [] : await moveGroupToStarts(context, group, topics, starts);
      if (moved.length > 0) context.onOwnCommit(groupId, moved);
    } catch (error) {
      if (!(error instanceof ClusterError || error instanceof NetworkError)) throw error;
      problems = [`group ${groupId} keeps its old offsets until it commits again: ${errorMessage(error)}`];
    }
    return problems.length === 0;
  };
  await pollUntil(context.clock, attempt, commitRetryMs);
  return problems;
}

/** Applying a file keeps the settings that it no longer has, whereas a clean cluster has only those of the file. */
async function removeUnlistedSettings(
  { handlers }: CleanContext,
  { topics }: Project,
  existing: readonly string[],
): Promise<string[]> {
  const ownedByMoves: readonly string[] = throttledReplicasConfigs;
  const changes = topics
    .filter(({ name }) => existing.includes(name))
    .map(async ({ name: topic, configs }) => {
      const unset = (await handlers['topic.configs']({ topic })).configs
        .filter(({ name, source }) => source === 'topic' && !(name in configs) && !ownedByMoves.includes(name))
        .map(({ name }) => name);
      if (unset.length === 0) return [];
      await handlers['topic.alterConfigs']({ topic, set: {}, unset, validateOnly: false });
      return [`removed ${formatList(unset)} from ${topic}`];
    });
  return (await Promise.all(changes)).flat();
}
