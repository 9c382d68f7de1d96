// Tests transactions in a simulated cluster under seeded random faults. A read_committed consumer must see every record
// exactly once, whichever broker fails.

import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { addPartitionsToTxnApi } from '../../wire/protocol/messages/add-partitions-to-txn.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { SimulatedCluster } from './simulated-cluster.test-kit.ts';

const inputCount = 60;
const outputPartitions = 3;
const allInputs = Array.from({ length: inputCount }, (_, index) => index);

async function clusterWithTopics(seed: number, properties = {}, shortensWaits = true): Promise<SimulatedCluster> {
  const cluster = new SimulatedCluster(seed, 3, properties);
  cluster.shortensWaits = shortensWaits;
  await cluster.startAll();
  const topic = { replicationFactor: 3, assignments: [], configs: [] };
  const topics = [
    { ...topic, name: 'input', numPartitions: 1 },
    { ...topic, name: 'output', numPartitions: outputPartitions },
  ];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  for (const id of cluster.ids) await cluster.waitForPartitions(id, 'output', (all) => all.length === outputPartitions);
  return cluster;
}

function copier(cluster: SimulatedCluster, version: 1 | 2) {
  const options = { input: 'input', inputCount, output: 'output', outputPartitions, version };
  return cluster.copier({ ...options, transactionalId: 'copier' });
}

const steps = ['InitProducerId', 'AddPartitionsToTxn', 'Produce', 'AddOffsetsToTxn', 'TxnOffsetCommit', 'EndTxn'];

/** Randomly kills the broker that receives a transaction request, and restarts it later. */
function killBrokersMidRequest(
  cluster: SimulatedCluster,
  program: ReturnType<typeof copier>,
  killsMax: number,
): () => string[] {
  const { world } = cluster;
  const killed: string[] = [];
  let isBrokerDown = false;
  program.onRequest = (id, api) => {
    if (isBrokerDown || killed.length >= killsMax || !steps.includes(api) || world.random.below(3) > 0) return;
    isBrokerDown = true;
    killed.push(api);
    const { clock } = world.runtimeFor(99);
    const inMs = (delayMs: number, action: () => void): void => {
      clock.at(clock.monotonicMs() + delayMs, action);
    };
    // The random delay kills the broker before, while or after it handles the request.
    inMs(world.random.below(12), () => world.kill(id));
    inMs(100 + world.random.below(1500), () => {
      void cluster.launch(id).then(() => (isBrokerDown = false));
    });
  };
  return () => killed;
}

async function expectExactCopies(cluster: SimulatedCluster, program: ReturnType<typeof copier>): Promise<void> {
  for (let partition = 0; partition < outputPartitions; partition++) {
    const copies = await cluster.world.settle(program.readCommitted(partition), 30_000);
    expect(copies, `partition ${partition}; restarts: ${program.restarts.join(', ')}`).toEqual(allInputs);
  }
}

/** Injects one random fault, waits, and repairs it. */
async function injectRandomFault(cluster: SimulatedCluster): Promise<void> {
  const { world } = cluster;
  const id = 1 + world.random.below(3);
  const runRandomTime = (): Promise<void> => world.runFor(world.random.below(3000));
  switch (world.random.below(4)) {
    case 0:
      world.kill(id);
      await runRandomTime();
      return cluster.start(id);
    case 1:
      world.pause(id);
      await runRandomTime();
      return world.resume(id);
    case 2:
      world.isolate(id);
      await runRandomTime();
      return world.healAll();
    default:
      await cluster.stop(id);
      await runRandomTime();
      return cluster.start(id);
  }
}

describe.each([1, 2] as const)('transaction version %i', (version) => {
  it('without faults, a transactional application gets no fatal errors and read_committed hides aborted records', async () => {
    const cluster = await clusterWithTopics(1);
    const program = copier(cluster, version);
    await cluster.world.settle(program.run(), 120_000);
    expect(program.restarts).toEqual([]);
    expect(program.aborts).toBeGreaterThan(0);
    await expectExactCopies(cluster, program);
  });

  it.each([1, 2, 3])(
    'an application writes each record exactly once when brokers die while handling transaction requests (seed %i)',
    async (seed) => {
      const cluster = await clusterWithTopics(seed);
      const program = copier(cluster, version);
      const killed = killBrokersMidRequest(cluster, program, 12);
      await cluster.world.settle(program.run(), 300_000);
      expect(killed().length).toBeGreaterThan(3);
      expect(program.restarts, 'non-retriable errors').toEqual([]);
      await cluster.world.runFor(5000);
      await expectExactCopies(cluster, program);
    },
  );

  it.each([1, 2])(
    'an application writes each record exactly once when nodes die, freeze or are partitioned (seed %i)',
    async (seed) => {
      const cluster = await clusterWithTopics(seed);
      const { world } = cluster;
      const program = copier(cluster, version);
      let isDone = false;
      const running = program.run().then(() => void (isDone = true));
      for (let round = 0; !isDone && round < 12; round++) {
        await world.runFor(50 + world.random.below(400));
        await injectRandomFault(cluster);
      }
      await world.settle(running, 240_000);
      await expectExactCopies(cluster, program);
    },
  );
});

it('AddPartitionsToTxn from a client denies internal topics even without an authorizer', async () => {
  const cluster = await clusterWithTopics(1);
  const v3AndBelowTopics = ['output', 'missing', '__consumer_offsets'].map((name) => ({ name, partitions: [0] }));
  const request = { v3AndBelowTransactionalId: 'tx', v3AndBelowTopics };
  const { resultsByTopicV3AndBelow } = await cluster.sendVersion(1, addPartitionsToTxnApi, 3, request);
  expect(resultsByTopicV3AndBelow.map(({ resultsByPartition }) => resultsByPartition[0]?.partitionErrorCode)).toEqual([
    ErrorCode.OPERATION_NOT_ATTEMPTED,
    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
  ]);
});

it.each([true, false])(
  'a marker for a frozen leader waits for its timeout unless shortensWaits (%s)',
  async (shortensWaits) => {
    // With one replica, the decision does not wait for the frozen broker, so the marker is sent before that is fenced.
    const properties = { 'transaction.state.log.replication.factor': '1', 'transaction.state.log.min.isr': '1' };
    const cluster = await clusterWithTopics(1, properties, shortensWaits);
    const program = copier(cluster, 2);
    const countEnded = (): number => program.commits + program.aborts;
    // The coordinator is connected to every leader by the third transaction.
    const frozen = new Promise<void>((resolve) => {
      program.onRequest = (coordinatorId, api) => {
        if (api !== 'EndTxn' || countEnded() !== 2) return;
        cluster.world.pause((coordinatorId % 3) + 1);
        resolve();
      };
    });
    void program.run();
    await cluster.world.settle(frozen, 30_000);
    await cluster.world.runFor(28_000);
    expect(countEnded() > 3).toBe(shortensWaits);
  },
);
