// Measures the delay for other clients while a broker compacts a log, and while 100 consumers join a group at once.

import type { RpcClient } from '../../../../main/wire/net/rpc-client.ts';
import { consumerGroupHeartbeatApi } from '../../../../main/wire/protocol/messages/consumer-group-heartbeat.ts';
import { findCoordinatorApi } from '../../../../main/wire/protocol/messages/find-coordinator.ts';
import { pollUntil, type NodeAddress } from '../clusters/cluster.ts';
import { measureLongestResponseWaitMs } from '../load/bystander.ts';
import { CompactedTopicFixture } from './compacted-log.ts';
import { connectClient } from '../observer.ts';
import type { BenchmarkMetric, Benchmark, BenchmarkContext } from './figures.ts';

const members = 100;
const figure = (key: string, title: string): BenchmarkMetric => ({ key, title, unit: 'ms', better: 'less' });
const compactionWait = figure('compaction-wait', 'longest wait beside compaction');
const joinWait = figure('join-wait', `longest wait while ${members} consumers join`);
const joinTime = figure('join-time', 'until all of them have their partitions');

const timeoutMs = 120_000;

export const brokerPausesBenchmark: Benchmark = {
  name: 'pauses',
  table: 'pauses',
  profile: 'laptop',
  figures: [compactionWait, joinWait, joinTime],
  run: async (input) => {
    input.recordSample(compactionWait, await measureCompactionWait(input));
    input.recordSample(joinWait, await measureJoinWait(input));
  },
};

async function measureCompactionWait(input: BenchmarkContext): Promise<number> {
  const log = await CompactedTopicFixture.create(input, 'compacted');
  try {
    return await measureLongestResponseWaitMs([log.leader], () => log.fillAndShrink());
  } finally {
    log.close();
  }
}

async function measureJoinWait({ cluster, observer, recordSample: note }: BenchmarkContext): Promise<number> {
  const topic = 'joined';
  await observer.createTopic(topic, members);
  const [any] = cluster.nodes;
  if (any === undefined) throw new Error('no nodes');
  const groupId = 'a-hundred';
  const coordinator = await coordinatorOf(cluster.nodes, any, groupId);
  const clients = await Promise.all(Array.from({ length: members }, () => connectClient(coordinator)));
  try {
    return await measureLongestResponseWaitMs([coordinator], async () => {
      const startedMs = performance.now();
      const settled = new Set<string>();
      await Promise.all(
        clients.map((client, index) => joinUntilBalanced(client, groupId, `member-${index}`, topic, settled)),
      );
      note(joinTime, performance.now() - startedMs);
    });
  } finally {
    for (const client of clients) client.close();
  }
}

async function coordinatorOf(nodes: readonly NodeAddress[], any: NodeAddress, groupId: string): Promise<NodeAddress> {
  const client = await connectClient(any);
  try {
    return await pollUntil('a coordinator', timeoutMs, async () => {
      const response = await client.send(findCoordinatorApi, { keyType: 0, coordinatorKeys: [groupId] });
      const id = response.coordinators[0]?.errorCode === 0 ? response.coordinators[0].nodeId : -1;
      return nodes.find((node) => node.id === id) ?? null;
    });
  } finally {
    client.close();
  }
}

/**
 * Joins the group and sends heartbeats until every member owns exactly one partition. There are as many partitions as
 * members.
 */
async function joinUntilBalanced(
  client: RpcClient,
  groupId: string,
  memberId: string,
  topic: string,
  settled: Set<string>,
): Promise<void> {
  type Owned = { readonly topicId: string; readonly partitions: readonly number[] }[];
  let [memberEpoch, owned]: [number, Owned] = [0, []];
  await pollUntil('one partition for each member', timeoutMs, async () => {
    const response = await client.send(consumerGroupHeartbeatApi, {
      groupId,
      memberId,
      memberEpoch,
      ...(memberEpoch === 0 ? { rebalanceTimeoutMs: 30_000, subscribedTopicNames: [topic] } : {}),
      topicPartitions: owned.map(({ topicId, partitions }) => ({ topicId, partitions: [...partitions] })),
    });
    if (response.errorCode !== 0) {
      // Rejoin after any error, for example when the member was fenced or the coordinator is still loading.
      [memberEpoch, owned] = [0, []];
      settled.delete(memberId);
      return null;
    }
    memberEpoch = response.memberEpoch;
    owned = response.assignment?.topicPartitions.map((each) => ({ ...each })) ?? owned;
    if (owned.flatMap(({ partitions }) => partitions).length === 1) settled.add(memberId);
    else settled.delete(memberId);
    return settled.size === members ? true : null;
  });
}
