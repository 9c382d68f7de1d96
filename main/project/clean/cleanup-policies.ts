// Kafka refuses to delete the records of a topic whose only cleanup policy is `compact`, so Start clean adds `delete` for
// a moment. The earlier policies are saved first, so that the next start can restore them after a kill.

import * as v from 'valibot';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { EndpointHandlers } from '../../contract/host.ts';

type PolicyContext = {
  readonly directory: ClusterDirectory;
  readonly handlers: Pick<EndpointHandlers, 'topic.configs' | 'topic.alterConfigs'>;
  readonly client: ClusterClient;
};

const fileName = 'cleanup-policies.json';
const metadataTimeoutMs = 10_000;
const setting = 'cleanup.policy';
const temporaryPolicy = 'compact,delete';

/** `policy` is null if the topic had the brokers' default. */
const savedSchema = v.array(v.object({ topic: v.string(), topicId: v.string(), policy: v.nullable(v.string()) }));

/** The caller must call `restoreCleanupPolicies` afterwards, even if this fails. */
export async function allowRecordDeletion(context: PolicyContext, topics: readonly string[]): Promise<void> {
  const { client, directory, handlers } = context;
  await client.refresh(topics);
  const found = await Promise.all(
    topics.map(async (topic) => {
      const config = (await handlers['topic.configs']({ topic })).configs.find(({ name }) => name === setting);
      if (config?.value?.includes('delete') !== false) return [];
      return [
        { topic, topicId: client.topic(topic)?.topicId ?? '', policy: config.source === 'topic' ? config.value : null },
      ];
    }),
  );
  const saved = found.flat();
  if (saved.length === 0) return;
  directory.writeDocument(fileName, saved);
  await settleAll(saved.map(({ topic }) => setPolicy(context, topic, temporaryPolicy)));
}

/** Returns the policies that the next start restores, by the id of their topic. Null means the brokers' default. */
export function readSavedPolicies(directory: ClusterDirectory): ReadonlyMap<string, string | null> {
  return new Map(directory.readDocument(fileName, savedSchema)?.map(({ topicId, policy }) => [topicId, policy]));
}

/** Does nothing unless a Start clean has changed a policy. A topic that was replaced since is left alone. */
export async function restoreCleanupPolicies(context: PolicyContext): Promise<void> {
  const saved = context.directory.readDocument(fileName, savedSchema);
  if (saved === null) return;
  const { topics } = await context.client.metadata(metadataTimeoutMs);
  const remaining = saved.filter(({ topicId }) => topics.some((each) => each.topicId === topicId));
  await settleAll(remaining.map(({ topic, policy }) => setPolicy(context, topic, policy)));
  context.directory.removeDocument(fileName);
}

async function setPolicy({ handlers }: PolicyContext, topic: string, policy: string | null): Promise<void> {
  const change = policy === null ? { set: {}, unset: [setting] } : { set: { [setting]: policy }, unset: [] };
  await handlers['topic.alterConfigs']({ topic, ...change, validateOnly: false });
}

/** Throws only when every change has ended, so that a late one cannot overtake the restore. */
async function settleAll(changes: readonly Promise<void>[]): Promise<void> {
  await Promise.allSettled(changes);
  await Promise.all(changes);
}
