// Injects seeded random faults into a simulated cluster while a producer writes with acks=all. Afterwards, every
// replica must be in sync, the controller must work, and no acknowledged record may be missing.

import { expect, it } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteTopicsApi } from '../../wire/protocol/messages/delete-topics.ts';
import { SimulatedCluster } from './simulated-cluster.test-kit.ts';

const rounds = 6;
const partitionCount = 4;

/**
 * Injects one random fault, waits, and repairs it. A kill ends only the process, so writes that were not fsynced
 * survive.
 */
async function injectRandomFault(cluster: SimulatedCluster): Promise<string> {
  const { world } = cluster;
  const id = 1 + world.random.below(3);
  const other = (id % 3) + 1;
  const runRandomTime = (): Promise<void> => world.runFor(world.random.below(4000));
  switch (world.random.below(6)) {
    case 0:
      world.kill(id);
      await runRandomTime();
      await cluster.start(id);
      return `${id} killed`;
    case 1:
      world.pause(id);
      await runRandomTime();
      world.resume(id);
      return `${id} frozen`;
    case 2:
      world.isolate(id);
      await runRandomTime();
      world.healAll();
      return `${id} cut off`;
    case 3:
      world.cut(id, other);
      await runRandomTime();
      world.healAll();
      return `${id} mute towards ${other}`;
    case 4:
      world.kill(id);
      world.kill(other);
      await runRandomTime();
      await cluster.start(id, other);
      return `${id} and ${other} killed`;
    default:
      await cluster.stop(id);
      await runRandomTime();
      await cluster.start(id);
      return `${id} stopped`;
  }
}

it.each([1, 2, 3])(
  'the cluster recovers from random faults without losing acknowledged records (seed %i)',
  async (seed) => {
    const cluster = new SimulatedCluster(seed);
    const { world } = cluster;
    await cluster.startAll();
    const topic = { numPartitions: partitionCount, replicationFactor: 3, assignments: [], configs: [] };
    await cluster.sendWithRetry(1, createTopicsApi, { topics: [{ ...topic, name: 'orders' }], timeoutMs: 5000 });
    const writer = cluster.writer('orders', partitionCount);
    writer.start();
    for (let round = 0; round < rounds; round++) {
      const before = writer.count;
      const faultDescription = await injectRandomFault(cluster);
      for (const id of cluster.ids) {
        const isFullyReplicated = (each: { isrNodes: readonly number[]; leaderId: number }) =>
          each.isrNodes.length === 3 && each.leaderId > 0;
        await cluster.waitForPartitions(
          id,
          'orders',
          (all) => all.length === partitionCount && all.every(isFullyReplicated),
          30_000,
        );
      }
      await world.runUntil(() => writer.count > before + partitionCount, 30_000);
      const name = `round-${round}`;
      const brokerId = 1 + world.random.below(3);
      const created = await cluster.sendWithRetry(brokerId, createTopicsApi, {
        topics: [{ ...topic, name }],
        timeoutMs: 5000,
      });
      expect(created.topics[0]?.errorCode, `${faultDescription}: topic created`).toBe(ErrorCode.NONE);
      const deleteResponse = await cluster.sendWithRetry(brokerId, deleteTopicsApi, {
        topics: [{ name }],
        topicNames: [],
        timeoutMs: 5000,
      });
      expect(deleteResponse.responses[0]?.errorCode, `${faultDescription}: topic deleted`).toBe(ErrorCode.NONE);
    }
    await world.settle(writer.stop());
    for (const [partition, acknowledged] of writer.acknowledged.entries()) {
      const stored = new Set(await world.settle(writer.readAll(partition)));
      expect(acknowledged.filter((value) => !stored.has(value))).toEqual([]);
    }
    expect(writer.count).toBeGreaterThan(100);
  },
);
