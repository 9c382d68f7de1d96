// The demo workload beside what a person has in the cluster: it never writes into a topic that it has not made.

import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, expect, test } from 'vitest';
import { Engine, type EngineOptions } from '../../main/host/engine.ts';
import { chooseDemoNames } from '../../main/rehearsal/clients/demo-names.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { eventually, temporaryDirectory } from '../support/cluster.ts';
import { kafkaFor } from '../support/kafkajs.ts';

const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

const brokerScript = fileURLToPath(new URL('../../dist/broker/process.js', import.meta.url));

async function start(options: Partial<EngineOptions> = {}): Promise<Engine> {
  const directory = temporaryDirectory();
  cleanUps.push(directory.remove);
  const place = { dataDir: join(directory.path, 'data'), ephemeral: true, port: 0, brokers: 1, brokerScript };
  const engine = await Engine.prepare({ ...place, ...options });
  cleanUps.push(() => engine.stop());
  await engine.start();
  return engine;
}

test('a topic “orders” of somebody’s own gets no made-up records', async () => {
  const engine = await start({ firstTopics: { topics: [{ name: 'orders' }] } });
  await engine.startWorkload(100);
  await eventually('orders are written', () => engine.view().workload.acknowledged > 0);
  expect(engine.view().workload.topic).toBe('demo-orders');
  await eventually('the log ends are known', () => endOf(engine, 'demo-orders') > 0);
  expect(endOf(engine, 'orders')).toBe(0);
});

test('without one it is called so, and an earlier demo’s is gone on with; a group of somebody’s own is not joined', async () => {
  const engine = await start();
  await engine.startWorkload(100);
  await eventually('orders are written', () => endOf(engine, 'orders') > 0);
  const { host, brokers } = engine.supervisor.topology;
  const bootstrap = brokers.map(({ port }) => ({ host, port }));
  const namesWith = (topics: readonly string[]) => {
    const partitions = topics.map((topic) => {
      return { topic, partition: 0, committedOffset: 1, logEndOffset: 1, lag: 0, memberId: null };
    });
    return chooseDemoNames(nodeRuntime(), bootstrap, [{ groupId: 'billing', partitions }]);
  };
  expect(await namesWith(['orders'])).toEqual({ topic: 'orders', groupId: 'billing' });
  expect(await namesWith(['invoices'])).toEqual({ topic: 'demo-orders', groupId: 'demo-billing' });
});

test('one that is stopped while it starts joins no group', async () => {
  const engine = await start();
  const starting = engine.startWorkload(100);
  await engine.api().handlers['workload.stop']({});
  await starting;
  const admin = kafkaFor(engine.view().bootstrap).admin();
  await admin.connect();
  cleanUps.push(() => admin.disconnect());
  expect((await admin.listGroups()).groups).toEqual([]);
});

function endOf(engine: Engine, topic: string): number {
  const own = engine.view().partitions.filter((each) => each.topic === topic);
  return own.reduce((sum, { logEndOffset }) => sum + (logEndOffset ?? 0), 0);
}
