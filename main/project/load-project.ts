// Parses and validates a project file and its schema files, without a cluster. Mistakes are reported with their line
// number where possible.

import { findConfigValueError } from '../broker/metadata/configs/config-definition.ts';
import { topicConfigs } from '../broker/metadata/configs/config-schema.ts';
import type { AclView } from '../contract/endpoints/access.ts';
import { findClosestName } from '../core/text/closest-name.ts';
import { errorMessage } from '../core/error-message.ts';
import { isInternalOrSchemasTopic } from '../core/partitions/internal-topics.ts';
import { stringifyConfigValues } from '../drills/planning/planning.ts';
import { decodeTextFile } from '../serde/file-text.ts';
import { InvalidSchema } from '../serde/schemas/invalid-schema.ts';
import { createMessageWriter } from '../serde/schemas/message-writer.ts';
import { detectSchemaLanguage, schemaFileBytesMax, schemaFileLimitMessage } from '../serde/schemas/schema-files.ts';
import type { YamlPath } from '../serde/yaml/yaml-documents.ts';
import { crc32c } from '../wire/records/crc32c.ts';
import { checkBrokerConfigs } from '../cluster/supervisor/check-broker-configs.ts';
import type { FileProblem } from '../core/text/file-problems.ts';
import {
  parseProjectFile,
  ProjectFileError,
  type ProjectFile,
  type ProjectFileAcl,
  type ProjectFileTopic,
} from './project-file.ts';
import type { LookUpVariable } from './expand-variables.ts';
import { loadServices, usesRegistry } from './load-services.ts';
import { listTopicPaths } from './project-paths.ts';
import type { Project, ProjectTopicSchema, ProjectTopic } from './project.ts';

export type ProjectSource = {
  /** The file name to show in error messages and warnings. */
  readonly where: string;
  readonly text: string;
  /** Reads a file by the path that the project file gives. Throws if it can't be read. */
  readonly read: (path: string) => Uint8Array;
  /** Reads a seed when it is needed. The default is `read`. */
  readonly readAgain?: ((path: string) => Promise<Uint8Array>) | undefined;
  /** Gives the value of `${NAME}` in the variables of services. Without it, they are not expanded. */
  readonly lookUpVariable?: LookUpVariable;
};

type LoadContext = Pick<ProjectSource, 'read' | 'readAgain'> & {
  readonly problem: (path: YamlPath, message: string) => void;
  readonly warning: (path: YamlPath, message: string) => void;
};

export const standardAuthorizer = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer';
const schemaKinds = { avro: 'AVRO', protobuf: 'PROTOBUF', json: 'JSON' } as const;

/** Throws ProjectFileError, which lists the problems found. */
export function loadProject({ where, text, read, readAgain, lookUpVariable }: ProjectSource): Project {
  const { file, lineOf } = parseProjectFile(text, where);
  const problems: FileProblem[] = [];
  const warnings: string[] = [];
  const locate: Project['locate'] = (path, message) =>
    Object.hasOwn(file, path[0] ?? '') ? `${where}, line ${lineOf(path)}: ${message}` : `${where}: ${message}`;
  const context: LoadContext = {
    read,
    readAgain,
    problem: (path, message) => void problems.push({ line: lineOf(path), path, message }),
    warning: (path, message) => void warnings.push(locate(path, message)),
  };
  const services = loadServices(file, context, lookUpVariable);
  const cluster = loadCluster(file, services.some(usesRegistry), context);
  const topics = Object.entries(file.topics ?? {}).map(([name, topic]) => {
    checkReplicas(name, topic ?? {}, cluster, context);
    return loadTopic(name, topic ?? {}, context);
  });
  const acls = (file.acls ?? []).flatMap((acl, index) => loadAcl(acl, ['acls', index], context));
  if (problems.length > 0) throw new ProjectFileError(where, problems);
  return {
    name: file.name ?? null,
    cluster,
    topics,
    services,
    presets: file.presets ?? {},
    users: file.users ?? {},
    acls,
    published: listTopicPaths(file),
    warnings,
    locate,
  };
}

/** Returns why Kafka would reject a topic setting, or null if it is valid. */
export function findTopicConfigProblem(name: string, value: string): string | null {
  const definition = topicConfigs.get(name);
  if (definition !== undefined) return findConfigValueError(definition, value);
  const near = findClosestName(name, [...topicConfigs.keys()]);
  return `Kafka has no such topic setting${near === null ? '' : `; did you mean ${near}?`}`;
}

function loadCluster(
  file: ProjectFile,
  hasRegistryUser: boolean,
  { problem, warning }: LoadContext,
): Project['cluster'] {
  const cluster = file.cluster ?? {};
  const { brokerIds, ports, brokers = (brokerIds ?? ports)?.length } = cluster;
  if (brokerIds !== undefined && brokerIds.length !== brokers) {
    problem(['cluster', 'brokerIds'], `needs one id for each of the ${brokers} brokers, not ${brokerIds.length}`);
  }
  if (brokerIds !== undefined && hasDuplicates(brokerIds)) problem(['cluster', 'brokerIds'], 'an id appears twice');
  if (ports !== undefined) {
    const path = ['cluster', 'ports'];
    if (cluster.port !== undefined) problem(path, 'a cluster has either port or ports, not both');
    if (ports.length !== brokers)
      problem(path, `needs one port for each of the ${brokers} brokers, not ${ports.length}`);
    if (hasDuplicates([...ports, cluster.schemaRegistryPort ?? 0])) problem(path, 'a port is used twice');
  }
  const configs = stringifyConfigValues(cluster.configs ?? {});
  if ((configs['metadata.log.dir'] ?? '') !== '') {
    const message = 'metadata.log.dir is not deleted with the cluster, not even with --ephemeral';
    warning(['cluster', 'configs', 'metadata.log.dir'], message);
  }
  for (const { name, message, severity } of checkBrokerConfigs(configs)) {
    (severity === 'error' ? problem : warning)(['cluster', 'configs', name], message);
  }
  const hasSchemas = Object.values(file.topics ?? {}).some(
    (topic) => (topic?.schema ?? topic?.keySchema) !== undefined,
  );
  if (hasSchemas && cluster.schemaRegistry === false) {
    problem(['cluster', 'schemaRegistry'], 'must not be false, because a topic has a schema');
  }
  const needsRegistry = hasSchemas || hasRegistryUser || cluster.schemaRegistryPort !== undefined;
  const hasAcls = (file.acls ?? []).length > 0;
  return {
    ...cluster,
    brokers,
    racks: cluster.racks?.map((rack) => (rack === null ? null : String(rack))),
    schemaRegistry: cluster.schemaRegistry ?? (needsRegistry ? true : undefined),
    configs: hasAcls ? { 'authorizer.class.name': standardAuthorizer, ...configs } : configs,
  };
}

/**
 * Validates a topic's replication factor and replica assignment against the project's brokers. If the file does not
 * specify the brokers, the checks that need them are left to the controller.
 */
function checkReplicas(
  name: string,
  topic: ProjectFileTopic,
  cluster: Project['cluster'],
  { problem }: LoadContext,
): void {
  const { partitions, replicationFactor, replicaAssignment: assignment = [] } = topic;
  const { brokers = Infinity, brokerIds } = cluster;
  if (replicationFactor !== undefined && replicationFactor > brokers) {
    const message = `must be at most ${brokers}, the number of brokers, not ${replicationFactor}`;
    problem(['topics', name, 'replicationFactor'], message);
  }
  const path = ['topics', name, 'replicaAssignment'];
  if (assignment.length > 0 && partitions !== undefined && partitions !== assignment.length) {
    problem(path, `needs one list for each of the ${partitions} partitions, not ${assignment.length}`);
  }
  const size = replicationFactor ?? assignment[0]?.length;
  const exists = (id: number) => brokerIds?.includes(id) ?? (brokers === Infinity || (id >= 1 && id <= brokers));
  for (const [partition, replicas] of assignment.entries()) {
    const unknown = replicas.find((id) => !exists(id));
    if (unknown !== undefined) problem([...path, partition], `there is no broker ${unknown}`);
    if (hasDuplicates(replicas)) problem([...path, partition], 'a broker appears twice');
    if (replicas.length !== size) problem([...path, partition], `needs ${size} brokers, not ${replicas.length}`);
  }
}

function loadTopic(name: string, topic: ProjectFileTopic, context: LoadContext): ProjectTopic {
  const { partitions, replicationFactor, replicaAssignment } = topic;
  const path = ['topics', name];
  if (isInternalOrSchemasTopic(name)) context.problem(path, 'this topic is internal, and the cluster manages it');
  const configs = stringifyConfigValues(topic.configs ?? {});
  for (const [setting, value] of Object.entries(configs)) {
    const message = findTopicConfigProblem(setting, value);
    if (message !== null) context.problem([...path, 'configs', setting], message);
  }
  return {
    name,
    ...(partitions === undefined ? {} : { partitions }),
    ...(replicationFactor === undefined ? {} : { replicationFactor }),
    ...(replicaAssignment === undefined ? {} : { replicaAssignment }),
    configs,
    schema: loadSchema(`${name}-value`, topic.schema, [...path, 'schema'], context),
    keySchema: loadSchema(`${name}-key`, topic.keySchema, [...path, 'keySchema'], context),
    seed: loadSeed(topic, path, context),
  };
}

export function loadSchema(
  subject: string,
  reference: ProjectFileTopic['schema'],
  path: YamlPath,
  context: LoadContext,
): ProjectTopicSchema | null {
  if (reference === undefined) return null;
  const { file, message = null } = typeof reference === 'string' ? { file: reference } : reference;
  const bytes = readFile(file, path, context);
  if (bytes === null) return null;
  if (bytes.length > schemaFileBytesMax) {
    context.problem(path, `${file} is too large: ${schemaFileLimitMessage}`);
    return null;
  }
  const text = decodeTextFile(bytes);
  const kind = schemaKinds[detectSchemaLanguage(file, text)];
  try {
    createMessageWriter({ kind, text }).writerFor(message);
  } catch (error) {
    if (!(error instanceof InvalidSchema)) throw error;
    context.problem(path, `${file} is not a valid schema: ${error.message}`);
  }
  return { subject, kind, text, message };
}

/**
 * Loads a topic's `seed` or `generate` setting, which supplies its initial records. Checks only that the seed file is
 * readable. Its records are validated later, when the topic is seeded.
 */
function loadSeed({ seed, generate }: ProjectFileTopic, path: YamlPath, context: LoadContext): ProjectTopic['seed'] {
  if (seed === undefined) return generate === undefined ? null : { kind: 'generate', ...generate };
  if (generate !== undefined) context.problem([...path, 'generate'], 'a topic has either seed or generate, not both');
  const { file, key, format, encoding, keySeparator, wholeRow, header, consoleHeaders, avroJson, dates } =
    typeof seed === 'string' ? { file: seed } : seed;
  const checksum = crc32c(readFile(file, [...path, 'seed'], context) ?? new Uint8Array());
  const choices = {
    ...(key === undefined ? {} : { mapping: { key } }),
    ...(format === undefined ? {} : { kind: format }),
    ...(encoding === undefined ? {} : { encoding }),
    ...(keySeparator === undefined ? {} : { keySeparator }),
    ...(wholeRow === undefined ? {} : { isWholeRow: wholeRow }),
    ...(header === undefined ? {} : { head: header }),
    ...(consoleHeaders === undefined ? {} : { hasConsoleHeaders: consoleHeaders }),
    ...(avroJson === undefined ? {} : { isAvroJson: avroJson }),
    ...(dates === undefined ? {} : { dateOrder: dates }),
  };
  return { kind: 'file', path: file, choices, checksum, read: async () => (context.readAgain ?? context.read)(file) };
}

function readFile(file: string, path: YamlPath, { read, problem }: LoadContext): Uint8Array | null {
  try {
    return read(file);
  } catch (error) {
    problem(path, `${file} can't be read: ${errorMessage(error)}`);
    return null;
  }
}

function loadAcl(acl: ProjectFileAcl, path: YamlPath, { problem }: LoadContext): AclView[] {
  const { principal, operations, host = '*', patternType = 'literal', permission = 'allow' } = acl;
  const resourceCandidates = [
    ['topic', acl.topic],
    ['group', acl.group],
    ['transactional-id', acl.transactionalId],
    ['cluster', acl.cluster && 'kafka-cluster'],
  ] as const;
  const [resource, ...others] = resourceCandidates.flatMap(([resourceType, resourceName]) =>
    resourceName === undefined ? [] : [{ resourceType, resourceName }],
  );
  if (resource === undefined || others.length > 0) {
    problem(path, 'needs exactly one of topic, group, transactionalId and cluster');
    return [];
  }
  return operations.map((operation) => ({ ...resource, patternType, principal, host, operation, permission }));
}

const hasDuplicates = (ids: readonly number[]): boolean => new Set(ids).size < ids.length;
