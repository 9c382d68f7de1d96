// Prepares a running cluster for testing a user's program: the schema registry, the schema of the input records, and
// the topics and seed records of a project file.

import { ClusterError } from '../cluster/cluster-error.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import type { InputSchema, InputSchemas } from '../drills/running/drill-environment.ts';
import { usesRegistryPlaceholder } from '../drills/program-under-test/placeholders.ts';
import type { ProgramPlan } from '../drills/program-under-test/program-plan.ts';
import type { Disk } from '../runtime/runtime.ts';
import type { Project, ProjectTopicSchema } from './project.ts';
import { readProject, readSchemaFile, resolvePath } from './read-project.ts';

export type ProgramSetupContext = {
  readonly disk: Disk;
  readonly handlers: Pick<EndpointHandlers, 'schemas.register'>;
  /** Starts the schema registry if it is not running. */
  readonly enableRegistry: (port: number | null) => Promise<void>;
  readonly applyProject: (project: Project) => Promise<void>;
};

type ProgramFiles = { readonly project: Project | null; readonly schema: ProjectTopicSchema | null };

/**
 * Reads and validates the project file and the schema file that are configured for the program under test. Throws
 * ClusterError or ProjectFileError.
 */
export function readProgramSetupFiles(disk: Disk, { file, schema, message, directory }: ProgramPlan): ProgramFiles {
  return {
    project: file === null ? null : readProject(disk, resolvePath(directory, file)),
    schema: schema === null ? null : readSchemaFile(disk, resolvePath(directory, schema), message),
  };
}

const partitionsDefault = 2;

/**
 * Returns the default partition count for the input and output topics of a program. If the project declares fewer
 * partitions for one of them, the default is lowered to match, because partitions cannot be removed later.
 */
export function countProbePartitions(project: Project | null, topics: readonly string[]): number {
  const probed = project?.topics.filter(({ name }) => topics.includes(name)) ?? [];
  const counts = probed.flatMap(({ partitions, replicaAssignment }) => partitions ?? replicaAssignment?.length ?? []);
  return Math.min(partitionsDefault, ...counts);
}

/**
 * Sets up the schema registry, topics and schemas that the program under test needs, and resolves with the schemas of
 * each input topic. Throws ClusterError or ProjectFileError.
 */
export async function prepareClusterForProgram(
  { disk, handlers, enableRegistry, applyProject }: ProgramSetupContext,
  plan: ProgramPlan,
): Promise<ReadonlyMap<string, InputSchemas>> {
  const { project, schema } = readProgramSetupFiles(disk, plan);
  const needsRegistry = schema !== null || plan.registryPort !== null || project?.cluster.schemaRegistry === true;
  if (needsRegistry || usesRegistryPlaceholder(plan)) await enableRegistry(plan.registryPort);
  if (project !== null) await applyProject(adaptProject(project, plan));
  const register = async (
    found: ProjectTopicSchema | null | undefined,
    subject: string,
  ): Promise<InputSchema | null> => {
    if (!found) return null;
    try {
      const { id } = await handlers['schemas.register']({
        subject,
        kind: found.kind,
        text: found.text,
        references: [],
      });
      return { ...found, subject, id };
    } catch (error) {
      if (!(error instanceof ClusterError)) throw error;
      throw new ClusterError(error.code, `${subject} can't be registered: ${error.message}`, error.advice, error);
    }
  };
  const schemas = new Map<string, InputSchemas>();
  for (const name of plan.inputs) {
    const topic = project?.topics.find((each) => each.name === name);
    const key = await register(topic?.keySchema, `${name}-key`);
    schemas.set(name, { key, value: await register(schema ?? topic?.schema, `${name}-value`) });
  }
  return schemas;
}

/**
 * Adapts the contents of a project file (highwater.yaml) for testing a user's program under faults:
 * - The program's input and output topics use LogAppendTime. They get no initial records, because the test counts every
 *   record.
 * - Other topics get their initial records without a rate limit, so that they are complete before the program starts.
 * - Replication factors and assignments are dropped, because the cluster's brokers may differ from those in the file.
 * - ACLs are dropped, because the program connects without authenticating.
 */
function adaptProject(project: Project, { inputs, outputs, schema }: ProgramPlan): Project {
  const topics = project.topics.map(({ replicationFactor: _, replicaAssignment, ...topic }) => {
    const partitions = topic.partitions ?? replicaAssignment?.length;
    const sized = partitions === undefined ? topic : { ...topic, partitions };
    if (![...inputs, ...outputs].includes(topic.name)) {
      return topic.seed?.kind === 'generate' ? { ...sized, seed: { ...topic.seed, rate: undefined } } : sized;
    }
    const configs = { ...topic.configs, 'message.timestamp.type': 'LogAppendTime' };
    return {
      ...sized,
      configs,
      seed: null,
      schema: schema !== null && inputs.includes(topic.name) ? null : topic.schema,
    };
  });
  return { ...project, topics, acls: [] };
}
