// Tests the demo workload on real brokers. It must not write to a user's topic, and it must recover from faults.

import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import type { EngineOptions } from '../../../main/host/local-cluster/engine-options.ts';
import { chooseDemoNames } from '../../../main/drills/clients/demo-names.ts';
import { Demo } from '../../../main/drills/clients/demo.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';
import { brokerScript, eventually, createTemporaryDirectory } from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';

const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

async function start(options: Partial<EngineOptions> = {}): Promise<Engine> {
  const directory = createTemporaryDirectory();
  cleanUps.push(directory.remove);
  const baseOptions = { dataDir: join(directory.path, 'data'), ephemeral: true, port: 0, brokers: 1, brokerScript };
  const engine = await Engine.prepare({ ...baseOptions, ...options });
  cleanUps.push(() => engine.stop());
  await engine.start();
  return engine;
}

test('the demo does not write to a user’s topics named orders and demo-orders', async () => {
  const engine = await start({ firstTopics: { topics: [{ name: 'orders' }, { name: 'demo-orders' }] } });
  await engine.startDemo(100);
  await eventually('orders are written', () => engine.view().workload.acknowledged > 0);
  expect(engine.view().workload.topic).toBe('demo-orders-2');
  await eventually('the log ends are known', () => endOf(engine, 'demo-orders-2') > 0);
  expect([endOf(engine, 'orders'), endOf(engine, 'demo-orders')]).toEqual([0, 0]);
});

test('the demo reuses its topic and group, but picks other names if a user’s group is already called billing', async () => {
  const engine = await start();
  // Like Apache Kafka, the broker does not know the topic yet just after it was created.
  const fault = { api: 'Metadata', code: 'UNKNOWN_TOPIC_OR_PARTITION', topic: 'orders', count: 3 } as const;
  await engine.supervisor.addFault({ kind: 'error', brokerId: 1, clientId: 'highwater-demo', ...fault });
  await engine.startDemo(100);
  await eventually('orders are written', () => endOf(engine, 'orders') > 0);
  const { host, brokers } = engine.supervisor.topology;
  const bootstrap = brokers.map(({ port }) => ({ host, port }));
  const namesWith = (topics: readonly string[], clientId = 'highwater-demo') => {
    const partitions = topics.map((topic) => {
      return { topic, partition: 0, committedOffset: 1, logEndOffset: 1, lag: 0, memberId: null };
    });
    const members = [{ memberId: 'member', clientId, host, partitionCount: 1 }];
    return chooseDemoNames(nodeRuntime(), bootstrap, [{ groupId: 'billing', members, partitions }]);
  };
  expect(await namesWith(['orders'])).toEqual({ topic: 'orders', groupId: 'billing' });
  expect(await namesWith(['invoices'])).toEqual({ topic: 'demo-orders', groupId: 'demo-billing' });
  expect(await namesWith(['orders'], 'my-service')).toEqual({ topic: 'demo-orders', groupId: 'demo-billing' });
});

test('a workload that is stopped while starting joins no group', async () => {
  const engine = await start();
  const starting = engine.startDemo(100);
  await engine.api().handlers['workload.stop']({});
  await starting;
  const admin = createKafkaJsClient(engine.view().bootstrap).admin();
  await admin.connect();
  cleanUps.push(() => admin.disconnect());
  expect((await admin.listGroups()).groups).toEqual([]);
});

test('a workload that is stopped during a send finishes that batch without an error', async () => {
  const engine = await start({ firstTopics: { topics: [{ name: 'orders' }] } });
  // With a simulated clock, the test decides when the first batch is sent, and no deadline of the demo can expire.
  const world = new SimulatedWorld({ seed: 1 });
  const onChange = vi.fn();
  const workload = new Demo({
    clock: world.runtimeFor(1).clock,
    bootstrap: engine.view().bootstrap,
    resolveAddress: (broker) => broker,
    replicationFactor: 1,
    onChange,
    record: vi.fn(),
  });
  await workload.start(100);
  // Retries make the send outlast the requests for which kafkajs itself waits when it disconnects.
  const fault = { api: 'Produce', code: 'NOT_LEADER_OR_FOLLOWER', count: 3 } as const;
  await engine.supervisor.addFault({ kind: 'error', brokerId: 1, ...fault });
  await world.runFor(200);
  await workload.stop();
  expect(onChange.mock.lastCall?.[0]).toMatchObject({ sent: 20, acknowledged: 20, failed: 0, lastError: null });
  await eventually('the log has the batch', () => endOf(engine, 'orders') === 20);
});

test('the demo resumes writing while the former partition leader is still cut off from the controller', async () => {
  const engine = await start({ brokers: 3 });
  const { handlers } = engine.api();
  const workload = () => engine.view().workload;
  await engine.startDemo(100);
  await handlers['workload.stop']({});
  // Restart brokers 2 and 3 in turn. Each loses its leaderships when it stops, which moves leaderships to broker 1.
  for (const brokerId of [2, 3]) {
    await handlers['broker.stop']({ brokerId });
    await handlers['broker.start']({ brokerId });
    await eventually('all replicas are in sync', () =>
      engine.view().partitions.every(({ inSyncReplicas }) => inSyncReplicas.length === 3),
    );
  }
  await engine.startDemo(100);
  await eventually('orders are consumed', () => workload().consumed > 0);

  const leaders = () => engine.view().partitions.flatMap(({ topic, leader }) => (topic === 'orders' ? [leader] : []));
  expect(leaders()).toContain(1);
  const controller = engine.view().quorum.leaderId;
  const peer = controller === null || controller === 1 ? 'brokers' : controller;
  await handlers['fault.add']({ fault: { kind: 'cut', brokerId: 1, peer, direction: 'both' } });
  await eventually('writes stall', () => (workload().unavailableForMs ?? 0) > 2000);
  const { sent, consumed } = workload();
  await eventually('writes resume', () => workload().acknowledged > sent + 100);
  await eventually('reads resume', () => workload().consumed > consumed + 300);
  await eventually('other brokers lead', () => leaders().every((leader) => leader === 2 || leader === 3));
  expect(engine.supervisor.listFaults()).toMatchObject([{ fault: { kind: 'cut', brokerId: 1 } }]);
  expect(workload()).toMatchObject({ failed: 0, lastError: null });
}, 120_000);

test('every record that the demo counts as acknowledged is in the log after a leader change', async () => {
  const engine = await start({ brokers: 3 });
  const { handlers } = engine.api();
  const workload = () => engine.view().workload;
  await engine.startDemo(1000);
  await eventually('orders are written', () => workload().acknowledged > 0);
  // Freeze a broker that is not the active controller. A send then succeeds on the other brokers' partitions before it
  // fails on the frozen broker's partitions.
  const brokerId = engine.view().quorum.leaderId === 1 ? 2 : 1;
  await handlers['broker.pause']({ brokerId });
  await eventually('writes stall', () => (workload().unavailableForMs ?? 0) > 2000);
  const { sent } = workload();
  await eventually('writes resume', () => workload().acknowledged > sent);
  await handlers['broker.resume']({ brokerId });
  await handlers['workload.stop']({});
  const { acknowledged } = workload();
  await eventually('the log has every acknowledged record', () => endOf(engine, 'orders') >= acknowledged);
}, 120_000);

test('the demo’s consumer resumes without an error after its group coordinator is killed', async () => {
  const engine = await start({ brokers: 3 });
  const workload = () => engine.view().workload;
  const group = () => engine.view().groups.find(({ groupId }) => groupId === 'billing');
  await engine.startDemo(100);
  await eventually('orders are committed', () => (group()?.partitions[0]?.committedOffset ?? 0) > 0);
  const [member] = group()?.members ?? [];
  await engine.api().handlers['broker.kill']({ brokerId: group()?.coordinator ?? -1 });
  await eventually('a new member has replaced the old one', () => {
    const members = group()?.members ?? [];
    return members.length === 1 && members[0]?.memberId !== member?.memberId;
  });
  const { consumed } = workload();
  await eventually('reads resume', () => workload().consumed > consumed + 50);
  const entries = engine.view().events.map(({ entry }) => entry);
  expect(entries.filter((entry) => entry.kind === 'client.error' && entry.client === 'consumer')).toEqual([]);
}, 120_000);

test('the demo workload shows the write error while it retries, and clears the error when writes resume', async () => {
  const engine = await start();
  const { handlers } = engine.api();
  const workload = () => engine.view().workload;
  await engine.startDemo(100);
  await eventually('orders are written', () => workload().acknowledged > 0);
  await handlers['broker.kill']({ brokerId: 1 });
  await eventually('the error is shown', () => workload().lastError?.includes('ECONNREFUSED') === true);
  const { sent } = workload();
  await handlers['broker.start']({ brokerId: 1 });
  await eventually('the error is cleared', () => workload().acknowledged > sent && workload().lastError === null);
}, 120_000);

test('a demo that is stopped during an outage records its pause once', async () => {
  const engine = await start();
  const { handlers } = engine.api();
  await engine.startDemo(100);
  await eventually('orders are written', () => engine.view().workload.acknowledged > 0);
  await handlers['broker.kill']({ brokerId: 1 });
  await eventually('writes stall', () => (engine.view().workload.unavailableForMs ?? 0) > 1000);
  await handlers['workload.stop']({});
  await handlers['workload.stop']({});
  expect(engine.view().workload).toMatchObject({ targetPerSecond: 0, chosenPerSecond: 100 });
  const stops = engine.view().events.flatMap(({ entry }) => (entry.kind === 'client.stopped' ? entry : []));
  expect(stops).toHaveLength(1);
  expect(stops[0]?.unavailableMs).toBeGreaterThan(1000);
});

test('a demo that is stopped during an outage does not write its last batch after the recovery', async () => {
  const engine = await start();
  const { handlers } = engine.api();
  const workload = () => engine.view().workload;
  await engine.startDemo(100);
  await eventually('orders are written', () => workload().acknowledged > 0);
  await handlers['broker.stop']({ brokerId: 1 });
  await eventually('writes stall', () => (workload().unavailableForMs ?? 0) > 500);
  await handlers['workload.stop']({});
  const { sent, acknowledged } = workload();
  await expect(handlers['workload.start']({ messagesPerSecond: 100 })).rejects.toThrow('the demo cannot start while');
  await handlers['broker.start']({ brokerId: 1 });
  await eventually('the partitions have leaders', () => engine.view().partitions.every(({ leader }) => leader === 1));
  await engine.startDemo(100);
  await eventually('the last batch is given up', () => workload().failed > 0);
  expect(workload().failed).toBe(sent - acknowledged);
}, 120_000);

function endOf(engine: Engine, topic: string): number {
  const partitions = engine.view().partitions.filter((each) => each.topic === topic);
  return partitions.reduce((sum, { logEndOffset }) => sum + (logEndOffset ?? 0), 0);
}

test('a broker that rejects its share of each batch causes a partial failure, with one count everywhere', async () => {
  const engine = await start({ brokers: 3 });
  const { handlers } = engine.api();
  const workload = () => engine.view().workload;
  await engine.startDemo(200);
  await eventually('orders are written', () => workload().acknowledged > 200);
  await engine.supervisor.addFault({ kind: 'error', brokerId: 1, api: 'Produce', code: 'INVALID_RECORD' });
  await eventually('records fail', () => workload().failed > 0);
  const { acknowledged } = workload();
  await eventually('the other brokers acknowledge records', () => workload().acknowledged > acknowledged + 200);
  await handlers['fault.clearAll']({});
  await eventually('the result is final', () => engine.view().results?.[0]?.isFinal === true, 60_000);
  const { failed } = workload();
  const { producers } = await handlers['producers.history']({});
  expect(producers.find(({ clientId }) => clientId === 'highwater-demo')?.rejectedRecords).toBe(failed);
  const [result] = engine.view().results ?? [];
  expect(result?.clients).toContainEqual(expect.objectContaining({ role: 'workload', failed }));
  expect(result?.summary.replace(',', '')).toMatch(new RegExp(`^${failed} writes from the demo were rejected`));
}, 120_000);
