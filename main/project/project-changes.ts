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
  readonly hasRegistry: boolean;
  readonly handlers: Pick<EndpointHandlers, 'topic.configs' | 'access.acls' | 'schemas.check'>;
  readonly seeds: Pick<SeedProgressStore, 'get'>;
  /** Rejects if the topic's seed is invalid. */
  readonly validateSeed: (topic: ProjectTopic) => Promise<void>;
  readonly hasRecords: (topic: string) => boolean;
  /** The options of the launch, which take precedence over the file. */
  readonly given: Partial<ClusterOptions>;
  /** The file as it was last applied, if that is known. */
  readonly applied: AppliedProject | undefined;
};

export type TopicSettingChange = {
  readonly topic: string;
  readonly setting: string;
  readonly before: string;
  readonly after: string;
};

export type ProjectComparison = Pick<ProjectChanges, 'actions' | 'restartSettings' | 'unlistedTopics' | 'notes'> & {
  readonly cuts: readonly TopicSettingChange[];
};

type Findings = { readonly actions: string[]; readonly notes: string[]; readonly cuts: TopicSettingChange[] };

/** Throws ClusterError if the cluster cannot be read, or if a new seed is invalid. */
export async function compareProject(project: Project, cluster: ComparedCluster): Promise<ProjectComparison> {
  const { topics, applied } = cluster;
  const found: Findings = { actions: [], notes: [], cuts: [] };
  const added = project.topics.filter(({ name }) => !topics.has(name)).map(({ name }) => name);
  if (added.length > 0)
    found.actions.push(`adds ${added.length > 5 ? plural(added.length, 'topic') : formatList(added)}`);
  if (project.cluster.schemaRegistry === true && !cluster.hasRegistry) found.actions.push('starts the schema registry');
  for (const topic of project.topics) {
    const existing = topics.get(topic.name);
    if (existing !== undefined) {
      compareLayout(topic, existing, found);
      await compareConfigs(topic, cluster, found);
    }
    for (const schema of [topic.keySchema, topic.schema])
      if (schema !== null) await compareSchema(schema, cluster, found);
    await compareSeed(topic, cluster, found);
  }
  await compareAcls(project, cluster, found);
  const current = summarizeApplied(project);
  const hasNewPresets = applied ? applied.presets !== current.presets : Object.keys(project.presets).length > 0;
  if (hasNewPresets) found.actions.push('updates the presets');
  const restartSettings = compareSettings(project, cluster, found);
  const listed = new Set(current.topics);
  const unlistedTopics = applied?.topics.filter((name) => !listed.has(name) && topics.has(name)) ?? [];
  return { ...found, restartSettings, unlistedTopics };
}

function compareLayout(topic: ProjectTopic, { assignment }: ExistingTopic, { actions, notes }: Findings): void {
  const { name, replicaAssignment, replicationFactor, partitions = replicaAssignment?.length } = topic;
  if (partitions !== undefined && partitions > assignment.length)
    actions.push(`gives ${name} ${plural(partitions, 'partition')}`);
  if (partitions !== undefined && partitions < assignment.length)
    notes.push(
      `${name} keeps its ${assignment.length} partitions, because Kafka cannot remove any. Start clean creates it again with fewer.`,
    );
  const factor = assignment[0]?.length;
  if (replicaAssignment?.some((replicas, index) => replicas.join() !== (assignment[index] ?? replicas).join()))
    notes.push(`${name} keeps its replica assignment.`);
  else if (replicationFactor !== undefined && replicationFactor !== factor)
    notes.push(`${name} keeps replication factor ${factor}.`);
}

async function compareConfigs({ name, configs }: ProjectTopic, cluster: ComparedCluster, found: Findings) {
  const described = (await cluster.handlers['topic.configs']({ topic: name })).configs;
  for (const [setting, after] of Object.entries(configs)) {
    const { value: before = null, source } = described.find((each) => each.name === setting) ?? {};
    if (source === 'topic' && before === after) continue;
    found.actions.push(`sets ${setting} of ${name} to ${after}`);
    if (canDeleteRecords(setting, after, before) && cluster.hasRecords(name))
      found.cuts.push({ topic: name, setting, before: before ?? '', after });
  }
  const ownedByMoves: readonly string[] = throttledReplicasConfigs;
  const extra = described
    .filter((each) => each.source === 'topic' && !(each.name in configs) && !ownedByMoves.includes(each.name))
    .map((each) => `${each.name}=${each.value}`);
  if (extra.length > 0) found.notes.push(`${name} keeps ${formatList(extra)}, which the file does not set.`);
}

async function compareSchema({ subject, kind, text }: ProjectTopicSchema, cluster: ComparedCluster, found: Findings) {
  const check = cluster.hasRegistry
    ? await cluster.handlers['schemas.check']({ subject, kind, text, references: [] })
    : { known: null, conflict: null };
  if (check.known !== null) return;
  if (check.conflict === null) found.actions.push(`registers a schema for ${subject}`);
  else
    found.notes.push(`${subject} keeps version ${check.conflict.version}, with which the new schema is incompatible.`);
}

async function compareSeed(topic: ProjectTopic, cluster: ComparedCluster, { actions, notes }: Findings): Promise<void> {
  const { name, seed } = topic;
  if (seed === null) return;
  const existing = cluster.topics.get(name);
  const progress = existing === undefined ? null : cluster.seeds.get(existing.topicId);
  if (progress !== null && (progress.state !== 'complete' || progress.source === identifySeed(seed))) return;
  await cluster.validateSeed(topic);
  if (progress === null && (existing === undefined || !cluster.hasRecords(name))) actions.push(`seeds ${name}`);
  else notes.push(`${name} keeps its records. Start clean writes its new seed.`);
}

async function compareAcls(project: Project, cluster: ComparedCluster, found: Findings): Promise<void> {
  const { isOff, acls } = await cluster.handlers['access.acls']({});
  // Without an authorizer, the ACLs wait for the restart that turns it on.
  if (isOff) return;
  const present = new Set(acls.map(describeAcl));
  const wanted = new Set(project.acls.map(describeAcl));
  const missing = [...wanted].filter((acl) => !present.has(acl)).length;
  const extra = [...present].filter((acl) => !wanted.has(acl)).length;
  if (missing > 0) found.actions.push(`adds ${plural(missing, 'ACL')}`);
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
