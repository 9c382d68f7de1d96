// Reads everything that Start clean needs, and refuses whatever would fail after records have been deleted.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { CleanPreview } from '../../contract/clean-views.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { isExperimentTopic } from '../../contract/ownership.ts';
import type { ClusterView } from '../../contract/views.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { LinkedProject } from '../linked-project.ts';
import type { Project, ProjectTopic } from '../project.ts';
import { digest, rejectLeaks, reviewStart } from '../risk-review.ts';
import { validateSeed } from '../seed-records.ts';
import { readLogRanges } from './empty-logs.ts';
import { planClean, type CleanPlan } from './plan-clean.ts';

export type PreviewContext = {
  readonly client: ClusterClient;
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
/** Kafka does not validate a topic whose name exists. */
const validatedName = 'highwater.validation';

/** Changes nothing. Throws ClusterError if the file is invalid, or if a partition has no leader. */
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
  const plan = planClean(existing, project?.topics ?? null);
  const listed = project?.topics ?? [];
  const created = listed.filter(({ name }) => !existing.some((each) => each.name === name));
  const review = await reviewStart(directory, project);
  rejectLeaks(review, 'apply the project file first, which asks about that');
  if (project !== null) await Promise.all(listed.map((topic) => validateTopic(context, project, topic)));
  const ranges = await readLogRanges(
    client,
    plan.topics.map(({ name }) => name),
  );
  const records = new Map<string, number>();
  for (const { topic, start, end } of ranges) records.set(topic, (records.get(topic) ?? 0) + end - start);
  const risks = (project?.origin?.risks ?? [])
    .filter(({ setting, message }) => setting[0] === 'topics' && review.risks.includes(message))
    .map(({ message }) => message);
  const shown = [project?.origin?.checksum, risks, plan.topics.map(({ topicId, recreation }) => [topicId, recreation])];
  const preview = {
    file: project && (project.origin?.file ?? 'the uploaded project file'),
    topics: plan.topics.map(({ name: topic, isListed, recreation }) => {
      return { topic, records: records.get(topic) ?? 0, isListed, recreation };
    }),
    created: created.map(({ name }) => name),
    seeded: listed.filter(({ name, seed }) => seed !== null && !plan.kept.includes(name)).map(({ name }) => name),
    kept: plan.kept,
    risks,
    token: digest([shown]),
  };
  return { preview, plan, project };
}

async function validateTopic({ handlers, view }: PreviewContext, project: Project, topic: ProjectTopic): Promise<void> {
  const { name, configs, replicationFactor = -1, replicaAssignment = [] } = topic;
  const refuse = (code: string, reason: string): never => {
    throw new ClusterError(code, project.locate(['topics', name], `topic ${name} can't be applied: ${reason}`));
  };
  const unknown = replicaAssignment.flat().find((id) => !view().brokers.some((broker) => broker.id === id));
  if (unknown !== undefined) refuse('INVALID_REPLICA_ASSIGNMENT', `there is no broker ${unknown}`);
  // An existing topic with the right replication factor needs no new replicas, so a stopped broker does not matter.
  const isInPlace = view().topics.some((each) => each.topic === name && each.replicationFactor === replicationFactor);
  const factor = isInPlace || replicationFactor < 0 ? 1 : replicationFactor;
  try {
    if (factor > 1 || Object.keys(configs).length > 0)
      await handlers['topic.validate']({ topic: validatedName, partitions: 1, replicationFactor: factor, configs });
  } catch (error) {
    if (error instanceof ClusterError) refuse(error.code, error.message);
    throw error;
  }
  await validateSeed(project, topic);
}
