// Tests share groups (KIP-932) in a simulated cluster while brokers crash. Every record must be processed, and a record
// must never be redelivered once the broker has confirmed its ACCEPT acknowledgement.

import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteGroupsApi } from '../../wire/protocol/messages/delete-groups.ts';
import { describeShareGroupOffsetsApi } from '../../wire/protocol/messages/describe-share-group-offsets.ts';
import { findCoordinatorApi } from '../../wire/protocol/messages/find-coordinator.ts';
import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import { SimulatedCluster } from './simulated-cluster.test-kit.ts';
import { ShareDeliveryHistory } from './simulated-share-member.test-kit.ts';

const topic = 'jobs';
const partitionCount = 2;
const group = 'workers';
const groupResource = 32;
const setOperation = 0;

async function clusterWithJobs(seed: number): Promise<SimulatedCluster> {
  const cluster = new SimulatedCluster(seed);
  await cluster.startAll();
  const topics = [{ name: topic, numPartitions: partitionCount, replicationFactor: 3, assignments: [], configs: [] }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  for (const id of cluster.ids) await cluster.waitForPartitions(id, topic, (all) => all.length === partitionCount);
  const configs = [{ name: 'share.auto.offset.reset', configOperation: setOperation, value: 'earliest' }];
  const resources = [{ resourceType: groupResource, resourceName: group, configs }];
  await cluster.sendWithRetry(1, incrementalAlterConfigsApi, { resources, validateOnly: false });
  return cluster;
}

async function until(cluster: SimulatedCluster, isDone: () => boolean, describeFailure: () => string, limitMs: number) {
  const endMs = cluster.world.nowMs + limitMs;
  while (!isDone()) {
    if (cluster.world.nowMs > endMs) throw new Error(`seed ${cluster.world.seed}: ${describeFailure()}`);
    await cluster.world.runFor(50);
  }
}

async function coordinatorOf(cluster: SimulatedCluster): Promise<number> {
  for (;;) {
    const response = await cluster.sendWithRetry(1, findCoordinatorApi, { keyType: 0, coordinatorKeys: [group] });
    const [found] = response.coordinators;
    if (found?.errorCode === ErrorCode.NONE) return found.nodeId;
    await cluster.world.runFor(100);
  }
}

async function runWorkload(cluster: SimulatedCluster, injectFault: (() => Promise<void>) | null) {
  const ledger = new ShareDeliveryHistory();
  const writer = cluster.writer(topic, partitionCount);
  const members = [1, 2, 3].map(() => cluster.shareMember({ group, topic, ledger }));
  writer.start();
  for (const member of members) void member.run();
  await until(
    cluster,
    () => ledger.accepted.size > 20,
    () => `${ledger.accepted.size} accepted`,
    30_000,
  );
  await injectFault?.();
  await cluster.world.runFor(2000);
  await cluster.world.settle(writer.stop(), 30_000);
  const written = writer.acknowledged.flatMap((values, partition) => values.map((value) => `${partition}:${value}`));
  const missing = (): string[] => written.filter((id) => !ledger.accepted.has(id) && !ledger.unknown.has(id));
  // Allow time for the 30 s acquisition locks to expire, because a member that lost its session may still hold some
  // records.
  await until(
    cluster,
    () => missing().length === 0,
    () => `missing ${missing().slice(0, 5).join(' ')}`,
    90_000,
  );
  for (const member of members) member.stop();
  await cluster.world.runFor(1000);
  return { ledger, written };
}

it('members share the records of a partition, and no record is redelivered after an ACCEPT acknowledgement', async () => {
  const cluster = await clusterWithJobs(1);
  const { ledger, written } = await runWorkload(cluster, null);
  expect(ledger.redeliveredAfterAccept).toEqual([]);
  expect(ledger.accepted.size).toBeGreaterThanOrEqual(written.length);
  expect(ledger.deliveries).toBeGreaterThan(written.length);
});

it('records delivered to a share group count towards the topic’s BytesOutPerSec', async () => {
  const cluster = await clusterWithJobs(1);
  await runWorkload(cluster, null);
  let bytesOut = 0;
  for (const id of cluster.ids) {
    const lines = (await cluster.scrape(id)).split('\n');
    const line = lines.find((each) => /bytesout/i.test(each) && each.includes(`topic="${topic}"`));
    bytesOut += Number(line?.split(' ').at(-1) ?? 0);
  }
  expect(bytesOut).toBeGreaterThan(0);
});

describe('share groups during broker crashes', () => {
  it.each([11, 12, 13, 14])(
    'lose no records and never redeliver a record after a confirmed ACCEPT (seed %i)',
    async (seed) => {
      const cluster = await clusterWithJobs(seed);
      const { world } = cluster;
      const { ledger } = await runWorkload(cluster, async () => {
        for (const id of [1, 2, 3]) {
          world.kill(id);
          await world.runFor(1500 + world.random.below(2000));
          await world.settle(cluster.launch(id), 30_000);
          await world.runFor(1000 + world.random.below(2000));
        }
      });
      expect(ledger.redeliveredAfterAccept).toEqual([]);
    },
  );
});

it('deleting a share group removes its offsets', async () => {
  const cluster = await clusterWithJobs(2);
  await runWorkload(cluster, null);
  const describeOffsets = async () => {
    const coordinator = await coordinatorOf(cluster);
    const response = await cluster.sendWithRetry(coordinator, describeShareGroupOffsetsApi, {
      groups: [{ groupId: group, topics: null }],
    });
    return response.groups[0];
  };
  const before = await describeOffsets();
  const [described] = before?.topics ?? [];
  expect(described?.topicName).toBe(topic);
  expect(described?.partitions.map(({ lag }) => lag)).toEqual([0, 0]);
  const coordinator = await coordinatorOf(cluster);
  // The members have stopped sending heartbeats, so wait for their sessions to expire.
  await cluster.world.runFor(60_000);
  const deleted = await cluster.sendWithRetry(coordinator, deleteGroupsApi, { groupsNames: [group] });
  expect(deleted.results[0]?.errorCode).toBe(ErrorCode.NONE);
  expect((await describeOffsets())?.topics).toEqual([]);
});
