// Checks that Start clean can give a topic its settings, schemas and seed, before any record is deleted.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { ClusterView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import { plural } from '../../core/text/format.ts';
import { checkSchema } from '../project-schemas.ts';
import type { Project, ProjectTopic } from '../project.ts';
import { buildTopicSeedingError, validateSeed, type SeedRecord } from '../seed-records.ts';
import type { PlannedTopic } from './plan-clean.ts';

export type TopicValidation = {
  readonly handlers: EndpointHandlers;
  readonly view: ClusterView;
  readonly project: Project;
  /** The settings of a topic that has none of its own. */
  readonly defaults: Readonly<Record<string, string>>;
  readonly nowMs: number;
};

/** Kafka does not validate a topic whose name exists. */
const validatedName = 'highwater.validation';

/** `existing` is undefined for a topic that does not exist yet. Throws ClusterError. */
export async function validateTopic(
  context: TopicValidation,
  topic: ProjectTopic,
  existing: PlannedTopic | undefined,
): Promise<void> {
  const { handlers, view, project } = context;
  const { name, configs, replicaAssignment = [], replicationFactor = -1 } = topic;
  const refuse = (code: string, reason: string): never => {
    throw new ClusterError(code, project.locate(['topics', name], `topic ${name} can't be applied: ${reason}`));
  };
  const unknown = replicaAssignment.flat().find((id) => !view.brokers.some((broker) => broker.id === id));
  if (unknown !== undefined) refuse('INVALID_REPLICA_ASSIGNMENT', `there is no broker ${unknown}`);
  const isRunning = (id: number) => view.brokers.some((broker) => broker.id === id && broker.process === 'running');
  const stopped = existing?.reassignment?.flat().find((id) => !isRunning(id));
  if (stopped !== undefined) refuse('INVALID_REPLICA_ASSIGNMENT', `broker ${stopped} is not running`);
  const count = topic.partitions ?? topic.replicaAssignment?.length;
  const kept = existing?.recreation === null ? existing : undefined;
  // A topic that gets no new replicas does not need a stopped broker.
  const needsReplicas =
    kept === undefined || (count ?? 0) > kept.assignment.length || replicationFactor !== kept.assignment[0]?.length;
  const keptFactor =
    kept !== undefined && (count ?? 0) > kept.assignment.length ? kept.assignment[0]?.length : undefined;
  const wantedFactor = replicationFactor > 0 ? replicationFactor : (keptFactor ?? (kept === undefined ? -1 : 1));
  const factor = needsReplicas && replicaAssignment.length === 0 ? wantedFactor : 1;
  try {
    const partitions = kept === undefined ? (count ?? 1) : 1;
    if (factor !== 1 || partitions > 1 || Object.keys(configs).length > 0)
      await handlers['topic.validate']({ topic: validatedName, partitions, replicationFactor: factor, configs });
  } catch (error) {
    if (error instanceof ClusterError) refuse(error.code, error.message);
    throw error;
  }
  if (view.schemaRegistryUrl) await validateSchemas(context, topic);
  if (topic.seed === null) return;
  const effective = { ...context.defaults, ...configs };
  if (kept?.reassignment === null) requireWritable(context, topic, Number(effective['min.insync.replicas'] ?? 1));
  const records = await validateSeed(project, { ...topic, configs: effective });
  if (topic.seed.kind !== 'file') return;
  for await (const record of records()) {
    const problem = findRecordProblem(record, effective, count ?? kept?.assignment.length, context.nowMs);
    if (problem !== null) throw buildTopicSeedingError(project, topic, `${record.origin} ${problem}`);
  }
}

/** A topic without a seed can keep its earlier schema, about which the result warns. */
async function validateSchemas({ handlers, project }: TopicValidation, topic: ProjectTopic): Promise<void> {
  for (const schema of [topic.keySchema, topic.schema]) {
    if (schema === null) continue;
    const status = await checkSchema(handlers, schema);
    const locate = (message: string) => project.locate(['topics', topic.name], message);
    if (status.kind === 'invalid')
      throw new ClusterError('INVALID_SCHEMA', locate(`${schema.subject}: ${status.problem}`));
    if (status.kind !== 'incompatible' || topic.seed === null) continue;
    throw new ClusterError(
      'BAD_SEED',
      locate(
        `topic ${topic.name} can't be seeded, because its schema is incompatible with version ${status.version} of ${schema.subject}: ${status.reasons}`,
      ),
      'make the schema compatible, delete that subject under Schemas, or use Wipe everything',
    );
  }
}

/** A seed is written with acks=all. */
function requireWritable({ view, project }: TopicValidation, topic: ProjectTopic, minIsr: number): void {
  for (const { topic: name, partition, replicas, inSyncReplicas } of view.partitions) {
    const needed = Math.min(minIsr, replicas.length);
    if (name !== topic.name || inSyncReplicas.length >= needed) continue;
    const problem = `${partitionName(name, partition)} has ${plural(inSyncReplicas.length, 'in-sync replica')}, but a write needs ${needed}`;
    throw buildTopicSeedingError(project, topic, problem);
  }
}

function findRecordProblem(
  { partition, timestamp }: SeedRecord,
  configs: TopicValidation['defaults'],
  partitions: number | undefined,
  nowMs: number,
): string | null {
  if (partition !== null && partitions !== undefined && partition >= partitions)
    return `names partition ${partition}, but the topic has ${plural(partitions, 'partition')}`;
  if (timestamp === null || Number(timestamp) < 0 || configs['message.timestamp.type'] === 'LogAppendTime') return null;
  const ageMs = nowMs - Number(timestamp);
  const limit = ageMs >= 0 ? 'message.timestamp.before.max.ms' : 'message.timestamp.after.max.ms';
  return Math.abs(ageMs) > Number(configs[limit]) ? `has a timestamp that ${limit} does not allow` : null;
}
