// Applies a project file's topics to a cluster. Missing topics are created. For existing topics, configs are updated
// and partitions are added. Nothing is removed, and replicas are never moved.

import type { ClusterClient } from '../cluster/client/cluster-client.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import { createStartupTopics, TopicCreationError, waitUntilAvailable } from '../cluster/topics/first-topics.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import type { Runtime } from '../runtime/runtime.ts';
import type { NodeEndpoint } from '../wire/net/node-connections.ts';
import { canDeleteRecords, describeWithheldSetting, type ProjectClaim } from './project-ownership.ts';
import type { Project, ProjectTopic, MutableProjectReport } from './project.ts';
import { keepsSeed } from './seed-retention.ts';
import type { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import { throttledReplicasConfigs } from '../cluster/topics/move-throttle.ts';

export type ProjectTopicUpdateContext = {
  readonly runtime: Runtime;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly client: ClusterClient;
  readonly handlers: Pick<EndpointHandlers, 'topic.configs' | 'topic.alterConfigs' | 'topic.addPartitions'>;
  readonly directory: Pick<ClusterDirectory, 'readThrottles'>;
  readonly project: Project;
  readonly claim?: ProjectClaim | undefined;
  readonly keepsExistingTopics?: boolean;
  readonly report: MutableProjectReport;
};

const metadataTimeoutMs = 10_000;

/**
 * Creates or updates the project's topics. Resolves with the names of the created topics once the new partitions have
 * leaders. `hasWithheld` is true if a setting was left out to protect existing records. Throws ClusterError.
 */
export async function createOrUpdateProjectTopics(
  context: ProjectTopicUpdateContext,
): Promise<{ created: ReadonlySet<string>; hasWithheld: boolean }> {
  const { runtime, bootstrap, client, project, report } = context;
  const { topics } = project;
  const created = new Set(
    await createStartupTopics(runtime, bootstrap, { topics }).catch((error: unknown) => {
      if (!(error instanceof TopicCreationError)) throw error;
      report.changes.push(...error.created.map((name) => `created topic ${name}`));
      throw new ClusterError(error.code, project.locate(['topics', error.topic], error.message), null, error);
    }),
  );
  report.changes.push(...topics.filter(({ name }) => created.has(name)).map(({ name }) => `created topic ${name}`));
  const existing = topics.filter(({ name }) => !created.has(name));
  let hasWithheld = false;
  // Unchecked settings count as withheld, so that such a restart cannot make another project the owner.
  if (context.keepsExistingTopics === true) return { created, hasWithheld: true };
  if (existing.length === 0) return { created, hasWithheld };
  const metadata = await client.metadata(metadataTimeoutMs);
  const partitionsByTopic = new Map(metadata.topics.map(({ name, partitions }) => [name, partitions]));
  for (const topic of existing) {
    const partitions = partitionsByTopic.get(topic.name) ?? [];
    if (partitions.length === 0)
      throw new ClusterError('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic ${topic.name}`);
    const assignment = partitions
      .toSorted((a, b) => a.partitionIndex - b.partitionIndex)
      .map((each) => each.replicaNodes);
    await applyLayout(context, topic, assignment);
    const withheld = await applyConfigs(context, topic);
    hasWithheld ||= withheld.length > 0;
  }
  return { created, hasWithheld };
}

async function applyLayout(
  context: ProjectTopicUpdateContext,
  { name, replicaAssignment, replicationFactor, partitions = replicaAssignment?.length }: ProjectTopic,
  current: readonly (readonly number[])[],
): Promise<void> {
  const { runtime, client, handlers, project, report } = context;
  const warn = (key: string, message: string) =>
    void report.warnings.push(project.locate(['topics', name, key], message));
  const factor = current[0]?.length;
  const advice = 'move its replicas in the app, or delete the topic';
  if (
    replicaAssignment?.some((replicas, index) => index < current.length && replicas.join() !== current[index]?.join())
  ) {
    warn('replicaAssignment', `${name} keeps its replica assignment, which differs from the file; ${advice}`);
  } else if (replicationFactor !== undefined && replicationFactor !== factor) {
    warn('replicationFactor', `${name} keeps replication factor ${factor}, not ${replicationFactor}; ${advice}`);
  }
  if (partitions === undefined || partitions === current.length) return;
  if (partitions < current.length) {
    const message = `${name} keeps its ${current.length} partitions, not ${partitions}: Kafka can't remove partitions`;
    return warn('partitions', message);
  }
  await attemptChange(
    context,
    [name, 'partitions'],
    `increased the partitions of ${name} to ${partitions}`,
    async () => {
      const added = replicaAssignment?.slice(current.length).map((replicas) => [...replicas]);
      await handlers['topic.addPartitions']({ topic: name, count: partitions, validateOnly: false, assignment: added });
    },
  );
  await waitUntilAvailable(runtime.clock, async () => {
    await client.refresh([name]);
    const onlineCount = client.topic(name)?.partitions.filter(({ leader }) => leader >= 0).length ?? 0;
    return onlineCount >= partitions ? null : `the new partitions of ${name} have no leader`;
  });
}

/** Kafka describes a value in its own spelling, such as 0.5 for 0.50, and `compact,delete` without a space. */
export function isSameConfigValue(described: string | null, wanted: string): boolean {
  if (described === null) return false;
  const normalize = (text: string) =>
    /^[+-]?\d*\.?\d+$/.test(text) && Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER
      ? String(Number(text))
      : text.replaceAll(' ', '').toLowerCase();
  return normalize(described) === normalize(wanted);
}

/** Resolves with the names of the settings that were left out to protect existing records. */
export async function applyConfigs(
  context: Omit<ProjectTopicUpdateContext, 'runtime' | 'bootstrap' | 'client'>,
  topic: ProjectTopic,
): Promise<string[]> {
  const { name, configs } = topic;
  const { handlers, project, claim, report } = context;
  const described = await handlers['topic.configs']({ topic: name });
  const overrides = new Map(
    described.configs.filter(({ source }) => source === 'topic').map((each) => [each.name, each.value]),
  );
  // A throttled move owns the topic's lists of throttled replicas, and restores the earlier lists when it ends.
  const { topics: movingTopics } = context.directory.readThrottles();
  const ownedByMove: readonly string[] = Object.hasOwn(movingTopics, name) ? throttledReplicasConfigs : [];
  for (const setting of ownedByMove.filter((each) => each in configs)) {
    const message = `${setting} of ${name} is not applied, because a move of its replicas uses it; start again after the move`;
    report.warnings.push(project.locate(['topics', name, 'configs', setting], message));
  }
  const differing = Object.entries(configs).filter(
    ([setting, value]) => !isSameConfigValue(overrides.get(setting) ?? null, value) && !ownedByMove.includes(setting),
  );
  const currentValueOf = (setting: string) => described.configs.find((each) => each.name === setting)?.value ?? null;
  const withheld = differing
    .filter(
      ([setting, value]) =>
        claim?.protectsRecords === true && canDeleteRecords(setting, value, currentValueOf(setting)),
    )
    .map(([setting]) => setting);
  for (const setting of withheld) {
    report.warnings.push(
      project.locate(['topics', name, 'configs', setting], describeWithheldSetting(`${setting} of ${name}`)),
    );
  }
  const changed = differing.filter(([setting]) => !withheld.includes(setting));
  if (changed.length > 0) {
    const change = `set ${changed.map(([setting, value]) => `${setting}=${value}`).join(', ')} on ${name}`;
    await attemptChange(context, [name, 'configs'], change, async () => {
      await handlers['topic.alterConfigs']({
        topic: name,
        set: Object.fromEntries(changed),
        unset: [],
        validateOnly: false,
      });
    });
  }
  const extra = [...overrides]
    .filter(
      ([setting, value]) =>
        !(setting in configs) && !ownedByMove.includes(setting) && !keepsSeed(topic, setting, value),
    )
    .map(([setting]) => setting);
  if (extra.length > 0) {
    const message = `${name} keeps settings that the file does not have: ${extra.join(', ')}`;
    report.warnings.push(project.locate(['topics', name, 'configs'], message));
  }
  return withheld;
}

/**
 * Runs `apply` and adds `change` to the report. If the cluster rejects the change, rethrows the error with the location
 * of the setting in the project file.
 */
async function attemptChange(
  { project, report }: Pick<ProjectTopicUpdateContext, 'project' | 'report'>,
  [name, key]: readonly [topic: string, key: string],
  change: string,
  apply: () => Promise<void>,
): Promise<void> {
  try {
    await apply();
  } catch (error) {
    if (!(error instanceof ClusterError)) throw error;
    const message = project.locate(['topics', name, key], `the ${key} of ${name} can't be changed: ${error.message}`);
    throw new ClusterError(error.code, message, error.advice, error);
  }
  report.changes.push(change);
}
