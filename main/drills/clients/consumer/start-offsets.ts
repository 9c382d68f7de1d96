// Gives a new group the committed offsets without which a consumer with auto.offset.reset=none cannot start.

import { ClusterClient } from '../../../cluster/client/cluster-client.ts';
import { pause } from '../../../runtime/pause.ts';
import { ErrorCode, errorName } from '../../../wire/protocol/errors.ts';
import { offsetCommitApi } from '../../../wire/protocol/messages/offset-commit.ts';
import type { GroupMemberOptions } from './group-member-options.ts';

type Options = Pick<GroupMemberOptions, 'runtime' | 'random' | 'bootstrap' | 'plan' | 'groupId' | 'topic' | 'history'>;

/** The first request for a coordinator creates the offsets topic, which then has to be loaded. */
const timeoutMs = 30_000;
const retryMs = 50;

/** Commits offset 0 for every partition of the topic. Throws the last error if that does not succeed in time. */
export async function commitStartOffsets(options: Options): Promise<void> {
  const { runtime, random, bootstrap, plan, groupId } = options;
  const client = new ClusterClient({ runtime: { ...runtime, random }, bootstrap, clientId: plan.name });
  const deadlineMs = runtime.clock.monotonicMs() + timeoutMs;
  try {
    for (;;) {
      try {
        return await commit(client, options);
      } catch (error) {
        if (runtime.clock.monotonicMs() >= deadlineMs) throw error;
        client.forgetCoordinator(groupId);
        await pause(runtime.clock, retryMs);
      }
    }
  } finally {
    client.close();
  }
}

async function commit(client: ClusterClient, { runtime, groupId, topic, history }: Options): Promise<void> {
  await client.refresh([topic]);
  const metadata = client.topic(topic);
  if (metadata === null) throw new Error(`the brokers do not know topic ${topic}`);
  const startMs = runtime.clock.monotonicMs();
  const partitions = metadata.partitions.map((_, partitionIndex) => ({ partitionIndex, committedOffset: 0 }));
  const response = await client.send(await client.coordinatorOf(groupId), offsetCommitApi, {
    groupId,
    topics: [{ name: topic, topicId: metadata.topicId, partitions }],
  });
  for (const { partitionIndex: partition, errorCode } of response.topics[0]?.partitions ?? []) {
    if (errorCode !== ErrorCode.NONE) throw new Error(`the first commit of ${groupId} got ${errorName(errorCode)}`);
    const atMs = runtime.clock.monotonicMs();
    history.push({ type: 'committed', topic, partition, startMs, atMs, group: groupId, offset: 0 });
  }
}
