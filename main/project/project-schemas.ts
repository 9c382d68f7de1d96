// Compares the schemas of a project's topics with the registry, and registers them.

import { ClusterError } from '../cluster/cluster-error.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import type { YamlPath } from '../serde/yaml/yaml-documents.ts';
import type { MutableProjectReport, Project, ProjectTopic, ProjectTopicSchema } from './project.ts';
import type { RegisteredSchema, SeedRecordSchemas } from './seed-records.ts';

export type SchemaCheckHandlers = Pick<EndpointHandlers, 'schemas.check' | 'schemas.subject'>;

type SchemaContext = {
  readonly project: Project;
  readonly handlers: SchemaCheckHandlers & Pick<EndpointHandlers, 'schemas.register'>;
  readonly report: MutableProjectReport;
};

export type SchemaStatus =
  | { readonly kind: 'new' }
  | { readonly kind: 'known'; readonly version: number; readonly latest: number }
  | { readonly kind: 'incompatible'; readonly version: number; readonly reasons: string }
  | { readonly kind: 'invalid'; readonly problem: string };

export async function checkSchema(
  handlers: SchemaCheckHandlers,
  { subject, kind, text }: ProjectTopicSchema,
): Promise<SchemaStatus> {
  const { problem, known, conflict } = await handlers['schemas.check']({ subject, kind, text, references: [] });
  if (problem !== null) return { kind: 'invalid', problem };
  if (known !== null) {
    const { numbers } = await handlers['schemas.subject']({ subject, version: known });
    return { kind: 'known', version: known, latest: Math.max(...numbers) };
  }
  if (conflict === null) return { kind: 'new' };
  return { kind: 'incompatible', version: conflict.version, reasons: conflict.reasons.join('; ') };
}

/** Registers a topic's key and value schemas. Returns null if the registry rejects one of them as incompatible. */
export async function registerTopicSchemas(
  context: SchemaContext,
  { name, keySchema, schema }: ProjectTopic,
): Promise<SeedRecordSchemas | null> {
  const key = keySchema && (await register(context, keySchema, ['topics', name, 'keySchema']));
  const value = schema && (await register(context, schema, ['topics', name, 'schema']));
  return key === 'incompatible' || value === 'incompatible' ? null : { key, value };
}

async function register(
  { project, handlers, report }: SchemaContext,
  schema: ProjectTopicSchema,
  path: YamlPath,
): Promise<RegisteredSchema | 'incompatible'> {
  const { subject, kind, text } = schema;
  const warn = (message: string) => void report.warnings.push(project.locate(path, message));
  const status = await checkSchema(handlers, schema);
  if (status.kind === 'invalid')
    throw new ClusterError('INVALID_SCHEMA', project.locate(path, `${subject}: ${status.problem}`));
  if (status.kind === 'incompatible') {
    warn(`${subject} is not changed: the schema is incompatible with version ${status.version}: ${status.reasons}`);
    return 'incompatible';
  }
  // Register the schema even if the registry already has it, to obtain its id. That does not create a new version.
  const { id, version } = await handlers['schemas.register']({ subject, kind, text, references: [] });
  if (status.kind === 'new') report.changes.push(`registered ${subject} version ${version}`);
  else if (status.latest > status.version) {
    const problem = `the schema is version ${status.version} of ${subject}, but version ${status.latest} stays the latest, and "highwater produce" uses it`;
    warn(`${problem}; to go back, delete the later versions or the subject`);
  }
  return { ...schema, id };
}
