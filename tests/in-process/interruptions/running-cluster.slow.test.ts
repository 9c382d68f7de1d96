// Interrupts the operations that need brokers at the supervisor's disk writes, on a simulated cluster with records.
// HIGHWATER_EVERY_WRITE=1 selects every write instead of a sample.

import { expect, test } from 'vitest';
import { readTopic } from '../../../main/drills/clients/read-topic.ts';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { BrokerFleet } from '../../../main/cluster/supervisor/fleet/broker-fleet.ts';
import { createOperationRunner } from '../../../main/cluster/supervisor/recover-directory.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { DiskError } from '../../../main/runtime/runtime.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { buildBatch } from '../../../main/wire/records/batch-builder.ts';
import { observeWrites, type WriteObserver } from './observed-disk.ts';
import { runningClusterKinds } from './operations.ts';

const topic = 'orders';

async function startCluster() {
  const options = { seed: 1, brokers: 1, configs: {}, firstTopics: { topics: [{ name: topic, partitions: 2 }] } };
  const cluster = new SimulatedCluster(options);
  const hooks = { beforeWrite: (() => undefined) as WriteObserver, isLaunching: false };
  const runtimeFor = cluster.world.runtimeFor.bind(cluster.world);
  let supervisorRuntime = cluster.createClientRuntime();
  // The first process of a launch is the supervisor.
  cluster.world.runtimeFor = (pid) => {
    const runtime = runtimeFor(pid);
    if (!hooks.isLaunching) return runtime;
    hooks.isLaunching = false;
    supervisorRuntime = { ...runtime, pid };
    observeWrites(runtime.disk, (needsSpace) => hooks.beforeWrite(needsSpace));
    return runtime;
  };
  const start = (configs = {}) => {
    options.configs = configs;
    hooks.isLaunching = true;
    return cluster.start();
  };
  const fleet = () => {
    const { supervisor, directory } = cluster;
    const jobs = createOperationRunner(supervisorRuntime, directory);
    const parts = { runtime: supervisorRuntime, supervisor, directory, jobs };
    return new BrokerFleet({ ...parts, onChange: () => undefined, onProcessChange: () => undefined }).handlers();
  };
  await cluster.settle(start());
  // Later starts take the number of brokers from the directory.
  Reflect.deleteProperty(options, 'brokers');
  const runtime = cluster.createClientRuntime();
  const connect = () => new ClusterClient({ runtime, bootstrap: cluster.bootstrap, clientId: 'shop' });
  const records = () => buildBatch({}, [{ key: null, value: Buffer.from('order'), timestamp: runtime.clock.wallMs() }]);
  const topicData = [{ name: topic, partitionData: [0, 1].map((index) => ({ index, records: records() })) }];
  await cluster.settle(
    connect().sendToAny(produceApi, {
      acks: -1,
      timeoutMs: 5000,
      topicData: topicData.map((each) => ({ ...each, topicId: cluster.supervisor.view.topicIdOf(topic) ?? '' })),
    }),
  );
  const countRecords = async () => {
    const client = connect();
    await client.refresh([topic]);
    return readTopic(client, runtime.clock, topic, () => undefined);
  };
  return { cluster, hooks, start, fleet, countRecords, disk: runtime.disk };
}

type Setup = Awaited<ReturnType<typeof startCluster>>;
const add = async ({ fleet }: Setup) => fleet()['broker.add']({ waitsForMoves: true });
const brokerCount = ({ cluster }: Setup) => cluster.supervisor.topology.brokers.length;

const examples = {
  start: {
    prepare: ({ cluster }: Setup) => cluster.stop(),
    run: ({ start }: Setup) => start({ 'num.partitions': '7' }),
    isDone: async ({ cluster }: Setup) => cluster.supervisor.topology.configs['num.partitions'] === '7',
  },
  addBroker: { prepare: async () => null, run: add, isDone: async (setup: Setup) => brokerCount(setup) === 2 },
  removeBroker: {
    prepare: add,
    run: async ({ fleet }: Setup) => fleet()['broker.remove']({ brokerId: 2, waitsForMoves: true }),
    isDone: async (setup: Setup) => brokerCount(setup) === 1,
  },
  replicate: {
    prepare: (setup: Setup) => add(setup).then(() => add(setup)),
    run: async ({ fleet, cluster }: Setup) =>
      fleet()['broker.replicate']({ topicIds: [cluster.supervisor.view.topicIdOf(topic) ?? ''], waitsForMoves: true }),
    isDone: async ({ fleet }: Setup) => (await fleet()['broker.replicationPlan']({})) === null,
  },
};

const cases = runningClusterKinds.flatMap(
  (kind) =>
    [
      [kind, 'a kill'],
      [kind, 'a full disk'],
    ] as const,
);

test.each(cases)(
  '%s keeps every record after %s, reports its outcome, and can be completed',
  async (kind, fault) => {
    const { prepare, run, isDone } = examples[kind];
    const sampleStep = fault === 'a kill' ? 7 : 2;
    const step = process.env['HIGHWATER_EVERY_WRITE'] === '1' ? 1 : sampleStep;
    for (let write = step - 1; ; write += step) {
      const setup = await startCluster();
      const { cluster, hooks, disk } = setup;
      await cluster.settle<unknown>(prepare(setup));
      let count = 0;
      const hasFailed = await cluster.settle(
        new Promise((resolve) => {
          hooks.beforeWrite = (needsSpace) => {
            if ((fault === 'a full disk' && !needsSpace) || count++ < write) return;
            if (fault === 'a full disk') throw new DiskError('no-space', '/simulation', 'no space left on the disk');
            resolve(true);
            throw new Error('killed');
          };
          run(setup).then(
            () => resolve(false),
            () => resolve(true),
          );
        }),
      );
      const context = `write ${write}`;
      expect(hasFailed, context).toBe(count > write);
      if (!hasFailed) return expect(write).toBeGreaterThanOrEqual(step);
      cluster.kill();
      hooks.beforeWrite = () => undefined;
      const listEntries = () =>
        disk.list('/simulation/highwater').filter((name) => /^(operation|scratch)\.|\.tmp$/.test(name));
      const wasRecorded = listEntries().some((name) => name.startsWith('operation.'));
      await cluster.settle(setup.start());
      await cluster.world.runFor(3000);
      expect(await cluster.settle(setup.countRecords()), context).toEqual([1, 1]);
      expect(listEntries(), context).toEqual([]);
      expect(disk.list('/simulation').filter((name) => name.startsWith('node-'))).toHaveLength(brokerCount(setup));
      const wasDone = await cluster.settle(isDone(setup));
      const outcome = wasDone && kind !== 'replicate' ? /has been finished/ : /has been undone|is unfinished/;
      expect(cluster.directory.journal.listNotes(), context).toEqual(
        wasRecorded ? [expect.stringMatching(outcome)] : [],
      );
      if (wasDone || kind === 'start') continue;
      await cluster.settle<unknown>(run(setup));
      expect(await cluster.settle(isDone(setup)), context).toBe(true);
      expect(await cluster.settle(setup.countRecords()), context).toEqual([1, 1]);
    }
  },
  process.env['HIGHWATER_EVERY_WRITE'] === '1' ? 0 : undefined,
);

test('a broker that was removed and added again becomes a voter with its new directory', async () => {
  const setup = await startCluster();
  const { removeBroker, replicate } = examples;
  for (const step of [add, removeBroker.run, replicate.prepare, replicate.run])
    await setup.cluster.settle<unknown>(step(setup));
  expect(await setup.cluster.settle(replicate.isDone(setup))).toBe(true);
});
