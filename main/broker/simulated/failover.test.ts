// Tests failover in a simulated cluster whose leaders and controllers crash, freeze, shut down cleanly and restart.

import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { initProducerIdApi } from '../../wire/protocol/messages/init-producer-id.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { SimulatedCluster } from './simulated-cluster.test-kit.ts';

async function clusterWithTopic(
  seed: number,
  properties: Readonly<Record<string, string>> = {},
): Promise<SimulatedCluster> {
  const cluster = new SimulatedCluster(seed, 3, properties);
  await cluster.startAll();
  const topics = [{ name: 'orders', numPartitions: 6, replicationFactor: 3, assignments: [], configs: [] }];
  const created = await cluster.send(1, createTopicsApi, { topics, timeoutMs: 5000 });
  expect(created.topics[0]?.errorCode).toBe(ErrorCode.NONE);
  for (const id of cluster.ids) await cluster.waitForPartitions(id, 'orders', (partitions) => partitions.length === 6);
  // Wait for the brokers to report their events. `cluster.controllerId` uses these events to find the active
  // controller.
  await cluster.world.runFor(500);
  return cluster;
}

const others = (cluster: SimulatedCluster, id: number): number[] => cluster.ids.filter((each) => each !== id);

describe.each([1, 2, 3])('failover (seed %i)', (seed) => {
  it('moves leadership when a dead broker’s session expires, and restores the ISRs after the broker restarts', async () => {
    const cluster = await clusterWithTopic(seed);
    const [victim = 1] = others(cluster, cluster.controllerId);
    const [witness = 1] = others(cluster, victim);
    cluster.world.kill(victim);
    const moved = await cluster.waitForPartitions(witness, 'orders', (partitions) =>
      partitions.every((each) => each.leaderId !== victim && each.leaderId >= 0),
    );
    expect(moved.tookMs).toBeLessThan(1500);
    await cluster.start(victim);
    const rejoined = await cluster.waitForPartitions(witness, 'orders', (partitions) =>
      partitions.every((each) => each.isrNodes.length === 3),
    );
    expect(rejoined.tookMs).toBeLessThan(5000);
  });

  it('elects a new controller, then new leaders for the dead controller’s partitions', async () => {
    const cluster = await clusterWithTopic(seed);
    const victim = cluster.controllerId;
    const [witness = 1] = others(cluster, victim);
    cluster.world.kill(victim);
    const moved = await cluster.waitForPartitions(witness, 'orders', (partitions) =>
      partitions.every((each) => each.leaderId !== victim && each.leaderId >= 0),
    );
    // The failover takes a controller election plus a full broker session timeout, because the new controller restarts
    // every broker's session timer.
    expect(moved.tookMs).toBeLessThan(4000);
    expect(cluster.controllerId).not.toBe(victim);
    const topics = [{ name: 'after', numPartitions: 1, replicationFactor: 2, assignments: [], configs: [] }];
    const created = await cluster.send(witness, createTopicsApi, { topics, timeoutMs: 5000 });
    expect(created.topics[0]?.errorCode).toBe(ErrorCode.NONE);
  });

  it('a frozen active controller node loses its partition leaderships and rejoins the ISRs after resuming', async () => {
    const cluster = await clusterWithTopic(seed);
    const victim = cluster.controllerId;
    const [witness = 1] = others(cluster, victim);
    cluster.world.pause(victim);
    await cluster.waitForPartitions(witness, 'orders', (partitions) =>
      partitions.every((each) => each.leaderId !== victim && each.leaderId >= 0),
    );
    cluster.world.resume(victim);
    await cluster.waitForPartitions(witness, 'orders', (partitions) =>
      partitions.every((each) => each.isrNodes.length === 3),
    );
    await cluster.waitForPartitions(victim, 'orders', (partitions) =>
      partitions.every((each) => each.isrNodes.length === 3 && each.errorCode === 0),
    );
  });

  it('a controlled shutdown leaves no partition leaderless, and the restart is fast', async () => {
    const cluster = await clusterWithTopic(seed);
    const [stopped = 1] = others(cluster, cluster.controllerId);
    const [witness = 1] = others(cluster, stopped);
    await cluster.stop(stopped);
    const { partitions } = await cluster.metadata(witness, 'orders');
    expect(partitions.every((each) => each.leaderId !== stopped && each.leaderId >= 0)).toBe(true);
    const startMs = cluster.world.nowMs;
    await cluster.start(stopped);
    expect(cluster.world.nowMs - startMs).toBeLessThan(1000);
  });

  it('without controlled.shutdown.enable, a stopped broker stays in the ISRs until its session expires', async () => {
    const cluster = await clusterWithTopic(seed, { 'controlled.shutdown.enable': 'false' });
    const [stopped = 1] = others(cluster, cluster.controllerId);
    const [witness = 1] = others(cluster, stopped);
    await cluster.stop(stopped);
    const isInSync = async (): Promise<boolean> =>
      (await cluster.metadata(witness, 'orders')).partitions.some(({ isrNodes }) => isrNodes.includes(stopped));
    expect(await isInSync()).toBe(true);
    await cluster.waitForPartitions(witness, 'orders', (partitions) =>
      partitions.every(({ leaderId }) => leaderId !== stopped),
    );
    expect(await isInSync()).toBe(false);
  });

  it('without a controller quorum, topic creation fails but a surviving partition leader still accepts writes', async () => {
    const cluster = await clusterWithTopic(seed);
    const [survivor = 1] = others(cluster, cluster.controllerId);
    const topicDefaults = { name: 'alone', numPartitions: -1, replicationFactor: -1, configs: [] };
    const assignments = [{ partitionIndex: 0, brokerIds: [survivor] }];
    const single = { ...topicDefaults, assignments, configs: [{ name: 'min.insync.replicas', value: '1' }] };
    await cluster.send(survivor, createTopicsApi, { topics: [single], timeoutMs: 5000 });
    await cluster.waitForPartitions(survivor, 'alone', (partitions) => partitions.length === 1);
    const killedIds = others(cluster, survivor);
    for (const id of killedIds) cluster.world.kill(id);
    // Wait longer than the broker session timeout and the controller election timeout.
    await cluster.world.runFor(4000);

    const { topicId } = await cluster.metadata(survivor, 'alone');
    const records = buildBatch({}, [{ key: null, value: Buffer.from('still here'), timestamp: 1 }]);
    const topicData = [{ topicId, partitionData: [{ index: 0, records }] }];
    const written = await cluster.send(survivor, produceApi, { acks: -1, timeoutMs: 1000, topicData });
    expect(written.responses[0]?.partitionResponses[0]).toMatchObject({ errorCode: ErrorCode.NONE, baseOffset: 0 });

    const topics = [{ name: 'never', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
    const refused = await cluster.send(survivor, createTopicsApi, { topics, timeoutMs: 1000 }).then(
      (response) => response.topics[0]?.errorCode,
      () => null,
    );
    expect(refused).not.toBe(ErrorCode.NONE);
    expect((await cluster.metadata(survivor, 'never')).errorCode).toBe(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);

    await cluster.start(...killedIds);
    await cluster.waitForPartitions(survivor, 'orders', (partitions) =>
      partitions.every((each) => each.isrNodes.length === 3),
    );
  });

  it('producer ids from different brokers never collide', async () => {
    const cluster = await clusterWithTopic(seed);
    const ids = new Set<number>();
    for (let count = 0; count < 10; count++) {
      for (const id of cluster.ids) {
        const response = await cluster.send(id, initProducerIdApi, {
          transactionalId: null,
          transactionTimeoutMs: 1000,
        });
        expect(response.errorCode).toBe(ErrorCode.NONE);
        ids.add(response.producerId);
      }
    }
    expect(ids.size).toBe(30);
  });
});
