// Checks what a drill of the services means for the rest of the app: for actions by hand, and for the proof of a fix.

import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { hostSimulatedFailures } from './hosted-failures.ts';
import { toProgram } from '../statements/with-services.ts';
import { Writer } from '../statements/writers.ts';

async function launch() {
  const topics = [{ name: 'orders', partitions: 1, replicationFactor: 3 }];
  const cluster = new SimulatedCluster({ seed: 1, configs: { 'min.insync.replicas': '2' }, firstTopics: { topics } });
  await cluster.settle(cluster.start());
  const { handlers, actions } = hostSimulatedFailures(cluster);
  const latest = () => handlers['serviceDrill.list']()[0] ?? expect.fail('no drill');
  async function runUntil(holds: () => boolean) {
    for (let seconds = 0; !holds(); seconds++) {
      expect(seconds, 'the length of the drill').toBeLessThan(600);
      await cluster.world.runFor(1000);
    }
  }
  async function write(acks: 1 | -1) {
    const runtime = cluster.createClientRuntime(toProgram('checkout'));
    const target = { application: `checkout ${acks}`, clientId: 'producer-1', topic: 'orders', partition: null };
    const timing = { intervalMs: 700, requestTimeoutMs: 30_000, deliveryTimeoutMs: 120_000 };
    const kind = { library: 'java', compression: 'none', hasEqualRecords: false, role: 'writer' } as const;
    const plan = { ...target, ...timing, ...kind, acks, isIdempotent: acks === -1 };
    await cluster.settle(new Writer(plan, runtime, cluster.bootstrap).start());
    await cluster.world.runFor(5000);
    return () => cluster.world.kill(runtime.pid);
  }
  const start = () => cluster.settle(handlers['serviceDrill.start']({}));
  const listProcesses = () => cluster.view().brokers.map(({ process }) => process);
  return { cluster, handlers, actions, latest, runUntil, write, start, listProcesses };
}

test('an action by hand ends the drill with that reason, and follows its repair', async () => {
  const app = await launch();
  await app.write(-1);
  await app.start();
  await app.runUntil(() => app.listProcesses()[0] === 'stopped');
  await expect(async () => app.actions['broker.kill']({ brokerId: 9 })).rejects.toThrow('9');
  expect(app.latest().problem).toBeNull();
  await app.cluster.settle(Promise.resolve(app.actions['broker.kill']({ brokerId: 3 })));
  expect(app.latest()).toMatchObject({ phase: 'over', problem: 'Broker 3 was killed by hand during the drill.' });
  expect(app.listProcesses()).toEqual(['running', 'running', 'killed']);
});

test('starting the broker that a drill has stopped ends the drill, and is no error', async () => {
  const app = await launch();
  await app.write(-1);
  await app.start();
  await app.runUntil(() => app.listProcesses()[0] === 'stopped');
  await app.cluster.settle(Promise.resolve(app.actions['broker.start']({ brokerId: 1 })));
  expect(app.latest().problem).toBe('Broker 1 was started by hand during the drill.');
  expect(app.listProcesses()).toEqual(['running', 'running', 'running']);
});

test('a drill that repeats the failure of a loss proves its fix for Producers', async () => {
  const app = await launch();
  const { cluster } = app;
  const exit = await app.write(1);
  const brokerId = cluster.view().partitions.find(({ topic }) => topic === 'orders')?.leader ?? -1;
  await cluster.settle(cluster.supervisor.pause(brokerId));
  await cluster.world.runFor(20_000);
  await cluster.settle(cluster.supervisor.resume(brokerId));
  await app.runUntil(() => cluster.view().results?.at(-1)?.isFinal === true);
  exit();
  await app.write(-1);
  const listLosses = () => cluster.settle(app.handlers['producers.losses']());
  expect(await listLosses()).toMatchObject([{ fixed: { acks: -1 }, repetition: null }]);
  await app.start();
  await app.runUntil(() => app.latest().phase === 'over');
  expect(await listLosses()).toMatchObject([
    { repetition: { doubt: null, wasSafe: true, cost: { failure: expect.stringContaining('frozen') } } },
  ]);
});
