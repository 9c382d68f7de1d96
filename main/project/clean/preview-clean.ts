// Reads everything that Start clean needs, and refuses whatever would fail after records have been deleted.

import { normalizeForCollisionCheck } from '../../broker/controller/topic-names.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { CleanPreview } from '../../contract/clean-views.ts';
import { isOpenTransactionState } from '../../contract/endpoints/transactions.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { isExperimentTopic } from '../../contract/ownership.ts';
import { listServiceWrites, nameWriter } from '../../contract/service-views.ts';
import type { ClusterView, ProducerView } from '../../contract/views.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { LinkedProject } from '../linked-project.ts';
import type { Project } from '../project.ts';
import { digest, rejectLeaks, reviewStart } from '../risk-review.ts';
import { readLogRanges } from './empty-logs.ts';
import { planClean, type CleanPlan } from './plan-clean.ts';
import { validateTopic } from './validate-topic.ts';

export type PreviewContext = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly directory: ClusterDirectory;
  readonly handlers: EndpointHandlers;
  readonly view: () => ClusterView;
  readonly readLinked: () => Promise<LinkedProject>;
};

export type PreparedClean = {
  readonly preview: CleanPreview;
  readonly plan: CleanPlan;
  readonly project: Project | null;
};

const metadataTimeoutMs = 10_000;

/** Changes nothing. Throws ClusterError if the file cannot be applied, or if a partition has no leader. */
export async function prepareClean(context: PreviewContext): Promise<PreparedClean> {
  const { client, directory } = context;
  const linked = await context.readLinked();
  if (linked.kind === 'invalid')
    throw new ClusterError('BAD_PROJECT_FILE', errorMessage(linked.error), 'correct or restore the project file first');
  const project = linked.kind === 'valid' ? linked.project : null;
  const facts = context.view();
  const existing = (await client.metadata(metadataTimeoutMs)).topics.flatMap(({ name, topicId, partitions }) => {
    if (name === null || isExperimentTopic(facts, name)) return [];
    const sorted = partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex);
    return [{ name, topicId, assignment: sorted.map(({ replicaNodes }) => replicaNodes) }];
  });
  const plan = planClean(
    existing,
    project?.topics ?? null,
    facts.brokers.filter(({ process }) => process === 'running'),
  );
  const listed = project?.topics ?? [];
  const created = listed.filter(({ name }) => !existing.some((each) => each.name === name));
  const review = await reviewStart(directory, project);
  rejectLeaks(review, 'apply the project file first, which asks about that');
  if (project !== null) await validateProject(context, project, plan);
  const ranges = await readLogRanges(
    client,
    plan.topics.map(({ name }) => name),
  );
  const records = new Map<string, number>();
  for (const { topic, start, end } of ranges) records.set(topic, (records.get(topic) ?? 0) + end - start);
  const risks = (project?.origin?.risks ?? [])
    .filter(({ setting, message }) => setting[0] === 'topics' && review.risks.includes(message))
    .map(({ message }) => message);
  const { transactions } = await context.handlers['transactions.list']({});
  const openTransactions = transactions
    .filter(
      ({ state, partitions }) => isOpenTransactionState(state) && partitions.some(({ topic }) => records.has(topic)),
    )
    .map(({ transactionalId }) => transactionalId);
  const shown = [project?.origin?.checksum, risks, plan.topics.map(({ topicId, recreation }) => [topicId, recreation])];
  const preview = {
    file: project && (project.origin?.file ?? 'the uploaded project file'),
    topics: plan.topics.map(({ name: topic, isListed, recreation, reassignment }) => {
      const clients = recreation === null ? [] : listRunningClients(facts, topic);
      return { topic, records: records.get(topic) ?? 0, isListed, recreation, clients, isMoved: reassignment !== null };
    }),
    created: created.map(({ name }) => name),
    seeded: listed.filter(({ name, seed }) => seed !== null && !plan.kept.includes(name)).map(({ name }) => name),
    kept: plan.kept,
    ...(openTransactions.length > 0 && { openTransactions }),
    risks,
    token: digest([shown]),
  };
  return { preview, plan, project };
}

/** Throws ClusterError unless every topic of the file can be created, changed and seeded. */
async function validateProject(context: PreviewContext, project: Project, plan: CleanPlan): Promise<void> {
  const { handlers, directory, clock } = context;
  const recreated = plan.topics.find(({ recreation }) => recreation !== null);
  if (recreated !== undefined && directory.readTopology()?.configs['delete.topic.enable'] === 'false') {
    const message = `${recreated.name} can't be created again, because delete.topic.enable is false`;
    throw new ClusterError('TOPIC_DELETION_DISABLED', project.locate(['topics', recreated.name], message));
  }
  const names = project.topics.map(({ name }) => name);
  // A collision with an unlisted topic is checked later, because the user can still choose to delete that topic.
  requireNoCollision(names, names);
  const { configs } = await handlers['topic.configDefaults']({});
  const defaults = Object.fromEntries(configs.flatMap(({ name, value }) => (value === null ? [] : [[name, value]])));
  const validation = { handlers, view: context.view(), project, defaults, nowMs: clock.wallMs() };
  const findExisting = (name: string) => plan.topics.find((each) => each.name === name);
  await Promise.all(project.topics.map((topic) => validateTopic(validation, topic, findExisting(topic.name))));
}

/** Throws ClusterError if Kafka would refuse one of the `created` names because of one of the `remaining` ones. */
export function requireNoCollision(created: readonly string[], remaining: readonly string[]): void {
  const byNormalName = Map.groupBy(remaining, normalizeForCollisionCheck);
  for (const name of created) {
    const other = byNormalName.get(normalizeForCollisionCheck(name))?.find((each) => each !== name);
    if (other === undefined) continue;
    const message = `nothing was deleted, because ${name} can't be created: its name collides with ${other}`;
    throw new ClusterError(
      'INVALID_TOPIC_EXCEPTION',
      message,
      `delete ${other}, or rename ${name} in the project file`,
    );
  }
}

/** Names the clients that read a topic now, and its running writers. A writer without a known process counts while it writes. */
export function listRunningClients(view: ClusterView, topic: string): string[] {
  const isRunning = (writer: ProducerView): boolean => {
    const service = view.services?.find(({ name }) => name === nameWriter(writer));
    return service === undefined ? writer.recordsPerSecond !== 0 : service.exitedMs === null;
  };
  const writers = listServiceWrites(view).filter(
    (each) => each.topic === topic && each.isFinishedCommand !== true && isRunning(each),
  );
  const groups = view.groups.filter(
    ({ members, partitions }) => members.length > 0 && partitions.some((each) => each.topic === topic),
  );
  const readers = (view.readers ?? []).filter(({ topics }) => topics.includes(topic));
  const names = [
    ...writers.map((each) => `producer ${nameWriter(each) || 'without an id'}`),
    ...groups.map(({ groupId }) => `group ${groupId}`),
    ...readers.flatMap(({ groupId, clientIds }) =>
      groupId === null ? clientIds.map((id) => `consumer ${id}`) : `group ${groupId}`,
    ),
  ];
  return [...new Set(names)];
}
