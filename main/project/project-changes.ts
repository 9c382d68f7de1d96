// Compares a project with a running cluster, and predicts the changes of `ProjectFileApplier` and the remaining differences.

import { listDefinitionChanges } from '../cluster/supervisor/definition-changes.ts';
import { buildTopology } from '../cluster/supervisor/cluster-definition.ts';
import { resolveSettings } from '../cluster/supervisor/resolve-settings.ts';
import type { Topology } from '../cluster/supervisor/topology.ts';
import { throttledReplicasConfigs } from '../cluster/topics/move-throttle.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import type { ProjectChanges } from '../contract/project-link.ts';
import { capitalize, formatList, plural } from '../core/text/format.ts';
import { describeAcl } from './project-file-applier.ts';
import { describeDifferences, settingsOfProject, type ClusterOptions } from './project-launch.ts';
import { canDeleteRecords, summarizeApplied, type AppliedProject } from './project-ownership.ts';
import type { Project, ProjectTopic, ProjectTopicSchema } from './project.ts';
import { checkSchema, type SchemaCheckHandlers } from './project-schemas.ts';
import { isSameConfigValue } from './project-topics.ts';
import { digest } from './risk-review.ts';
import { keepsSeed } from './seed-retention.ts';
import { identifySeed } from './project-seeding.ts';
import type { SeedProgressStore } from './seed-progress.ts';

export type ExistingTopic = {
  readonly topicId: string;
  /** The replicas of each partition. */
  readonly assignment: readonly (readonly number[])[];
};

export type ComparedCluster = {
  readonly topology: Topology;
  readonly topics: ReadonlyMap<string, ExistingTopic>;
  /** The file's topics that the controller would not create, each with its reason. */
  readonly refused: ReadonlyMap<string, string>;
  readonly hasRegistry: boolean;
  /** Whether the cluster has the file's presets. */
  readonly hasPresets: boolean;
  readonly handlers: Pick<EndpointHandlers, 'topic.configs' | 'access.acls'> & SchemaCheckHandlers;
  readonly seeds: Pick<SeedProgressStore, 'get'>;
  /** Rejects if the topic's seed is invalid. */
  readonly validateSeed: (topic: ProjectTopic) => Promise<void>;
  readonly hasRecords: (topic: string) => Promise<boolean>;
  /** The options of the launch, which take precedence over the file. */
  readonly given: Partial<ClusterOptions>;
  /** The file as it was last applied, if that is known. */
  readonly applied: AppliedProject | undefined;
  /** False if a restart would leave the file out, because it has not changed since it was applied. */
  readonly isAppliedByRestart: boolean;
};

export type TopicSettingChange = {
  readonly topic: string;
  readonly setting: string;
  readonly before: string;
  readonly after: string;
};

export type ProjectComparison = Pick<ProjectChanges, 'actions' | 'restartSettings' | 'unlistedTopics' | 'notes'> & {
  readonly cuts: readonly TopicSettingChange[];
  /** Identifies each difference behind `actions` and `restartSettings`. */
  readonly ids: readonly string[];
};

type Findings = {
  readonly actions: string[];
  readonly ids: string[];
  /** The notes about parts of the file that the cluster refuses. */
  readonly refusals: string[];
  readonly notes: string[];
  readonly cuts: TopicSettingChange[];
};

/** `details` are the facts that the text omits. The id changes with them, which ends a dismissal. */
export const identifyDifference = (text: string, details?: unknown): string => digest([text, details]).slice(0, 16);

function addAction({ actions, ids }: Findings, text: string, details?: unknown): void {
  actions.push(text);
  ids.push(identifyDifference(text, details));
}

/** Throws ClusterError if the cluster cannot be read, or if a new seed is invalid. */
export async function compareProject(project: Project, cluster: ComparedCluster): Promise<ProjectComparison> {
  const { topics, refused, applied } = cluster;
  const found: Findings = { actions: [], ids: [], refusals: [], notes: [], cuts: [] };
  for (const [name, reason] of refused) found.refusals.push(`${name} can’t be created: ${reason.replace(/\.$/, '')}.`);
  const possible = project.topics.filter(({ name }) => !refused.has(name));
  const added = possible.filter(({ name }) => !topics.has(name));
  if (added.length > 0)
    found.actions.push(
      `adds ${added.length > 5 ? plural(added.length, 'topic') : formatList(added.map(({ name }) => name))}`,
    );
  for (const { name, partitions, replicationFactor, replicaAssignment, configs } of added)
    found.ids.push(identifyDifference(`adds ${name}`, [partitions, replicationFactor, replicaAssignment, configs]));
  if (project.cluster.schemaRegistry === true && !cluster.hasRegistry) addAction(found, 'starts the schema registry');
  for (const topic of possible) {
    const existing = topics.get(topic.name);
    if (existing !== undefined) {
      compareLayout(topic, existing, found);
      await compareConfigs(topic, cluster, found);
    }
    let hasSchemas = true;
    for (const schema of [topic.keySchema, topic.schema])
      if (schema !== null && !(await compareSchema(schema, cluster, found))) hasSchemas = false;
    if (hasSchemas) await compareSeed(topic, cluster, found);
  }
  await compareAcls(project, cluster, found);
  if (!cluster.hasPresets) addAction(found, 'updates the presets', project.presets);
  const settings = compareSettings(project, cluster, found);
  const restartSettings = cluster.isAppliedByRestart ? settings : [];
  if (settings.length > restartSettings.length) found.notes.push(`The cluster differs in ${formatList(settings)}.`);
  found.ids.push(...restartSettings.map((each) => identifyDifference(each, [project.cluster, project.users])));
  const listed = new Set(project.topics.map(({ name }) => name));
  const unlistedTopics = applied?.topics.filter((name) => !listed.has(name) && topics.has(name)) ?? [];
  const { actions, ids, refusals, notes, cuts } = found;
  return { actions, ids, notes: [...refusals, ...notes], cuts, restartSettings, unlistedTopics };
}

function compareLayout(topic: ProjectTopic, { assignment }: ExistingTopic, found: Findings): void {
  const { notes } = found;
  const { name, replicaAssignment, replicationFactor, partitions = replicaAssignment?.length } = topic;
  if (partitions !== undefined && partitions > assignment.length)
    addAction(found, `gives ${name} ${plural(partitions, 'partition')}`, assignment.length);
  if (partitions !== undefined && partitions < assignment.length)
    notes.push(
      `${name} keeps its ${assignment.length} partitions, because Kafka cannot remove any. Start clean creates it again with fewer.`,
    );
  const factor = assignment[0]?.length;
  if (replicaAssignment?.some((replicas, index) => replicas.join() !== (assignment[index] ?? replicas).join()))
    notes.push(`${name} keeps its replica assignment. Start clean changes it.`);
  else if (replicationFactor !== undefined && replicationFactor !== factor)
    notes.push(`${name} keeps replication factor ${factor}. Start clean changes it.`);
}

async function compareConfigs(topic: ProjectTopic, cluster: ComparedCluster, found: Findings) {
  const { name, configs } = topic;
  const described = (await cluster.handlers['topic.configs']({ topic: name })).configs;
  for (const [setting, after] of Object.entries(configs)) {
    const { value: before = null, source } = described.find((each) => each.name === setting) ?? {};
    if (source === 'topic' && isSameConfigValue(before, after)) continue;
    addAction(found, `sets ${setting} of ${name} to ${after}`, before);
    if (canDeleteRecords(setting, after, before) && (await cluster.hasRecords(name)))
      found.cuts.push({ topic: name, setting, before: before ?? '', after });
  }
  const ownedByMoves: readonly string[] = throttledReplicasConfigs;
  const extra = described
    .filter((each) => each.source === 'topic' && !(each.name in configs) && !ownedByMoves.includes(each.name))
    .filter((each) => !keepsSeed(topic, each.name, each.value))
    .map((each) => `${each.name}=${each.value}`);
  if (extra.length > 0) found.notes.push(`${name} keeps ${formatList(extra)}, which the file does not set.`);
}

/** Returns false if the registry refuses the schema, so that its topic cannot be seeded. */
async function compareSchema(schema: ProjectTopicSchema, cluster: ComparedCluster, found: Findings): Promise<boolean> {
  const { subject, text } = schema;
  const status = cluster.hasRegistry ? await checkSchema(cluster.handlers, schema) : ({ kind: 'new' } as const);
  switch (status.kind) {
    case 'new':
      addAction(found, `registers a schema for ${subject}`, text);
      return true;
    case 'known':
      if (status.latest > status.version)
        found.notes.unshift(
          `The latest version of ${subject} stays ${status.latest}, although the file has version ${status.version}.`,
        );
      return true;
    case 'incompatible':
      found.refusals.push(`${subject} keeps version ${status.version}, with which the new schema is incompatible.`);
      return false;
    case 'invalid':
      found.refusals.push(`The registry refuses the schema of ${subject}: ${status.problem.replace(/\.$/, '')}.`);
      return false;
  }
}

async function compareSeed(topic: ProjectTopic, cluster: ComparedCluster, found: Findings): Promise<void> {
  const { name, seed } = topic;
  if (seed === null) return;
  const existing = cluster.topics.get(name);
  const progress = existing === undefined ? null : cluster.seeds.get(existing.topicId);
  if (progress !== null && (progress.state !== 'complete' || progress.source === identifySeed(seed))) return;
  await cluster.validateSeed(topic);
  if (progress === null && (existing === undefined || !(await cluster.hasRecords(name))))
    addAction(found, `seeds ${name}`, identifySeed(seed));
  else found.notes.push(`${name} keeps its records. Start clean writes its new seed.`);
}

async function compareAcls(project: Project, cluster: ComparedCluster, found: Findings): Promise<void> {
  const { isOff, acls } = await cluster.handlers['access.acls']({});
  // Without an authorizer, the ACLs wait for the restart that turns it on.
  if (isOff) return;
  const present = new Set(acls.map(describeAcl));
  const wanted = new Set(project.acls.map(describeAcl));
  const missing = [...wanted].filter((acl) => !present.has(acl));
  const extra = [...present].filter((acl) => !wanted.has(acl)).length;
  if (missing.length > 0) found.actions.push(`adds ${plural(missing.length, 'ACL')}`);
  found.ids.push(...missing.map((acl) => identifyDifference(acl)));
  if (extra > 0) found.notes.push(`The cluster keeps ${plural(extra, 'ACL')} that the file does not have.`);
}

/** Returns the settings that a restart would change. */
function compareSettings(project: Project, { topology, given, applied }: ComparedCluster, { notes }: Findings) {
  const sources = { options: {}, applied: given, file: settingsOfProject(project), stored: topology };
  const { requested, definition } = resolveSettings(sources);
  const unlocated = { ...project, locate: (_: unknown, message: string) => `${capitalize(message)}.` };
  notes.push(...describeDifferences(unlocated, requested, given, topology));
  const portNote = summarizeApplied(project).port === applied?.port ? null : describeKeptPort(project, topology);
  if (portNote !== null) notes.push(`${capitalize(portNote)}.`);
  const restarted = buildTopology(definition, { ...topology, controllers: topology.controllers ?? [] });
  const users = Object.entries(definition.secured?.users ?? {})
    .filter(([user, password]) => topology.secured?.users?.[user] !== password)
    .map(([user]) => `the user ${user}`);
  const subjects = listDefinitionChanges(topology, restarted).map(({ subject }) => subject);
  return [
    ...subjects.map((each) => (each.endsWith(' authorizer.class.name') ? 'the ACLs’ authorizer' : each)),
    ...users,
  ];
}

/** Returns null if the cluster has the file's first port, or if the file leaves the port open. */
export function describeKeptPort(project: Project, { brokers }: Topology): string | null {
  const { port } = summarizeApplied(project);
  const current = brokers[0]?.port;
  if (port === 0 || port === current) return null;
  return `the cluster keeps port ${current}, not ${port}; if that port is free, change it in Edit settings`;
}
