// Fuzzes the Kafka clients that drills (scripted failure scenarios) use: producers, consumer groups, transactional
// copiers and the final log reader. The broker's responses are corrupted, and the clients must never crash or stall.

import { SimulatedCluster } from '../../../../main/broker/simulated/simulated-cluster.test-kit.ts';
import { ClusterClient } from '../../../../main/cluster/client/cluster-client.ts';
import { CopierWorkload } from '../../../../main/drills/clients/copier-load.ts';
import { ConsumerGroupWorkload } from '../../../../main/drills/clients/group-load.ts';
import { PacedProducer } from '../../../../main/drills/clients/paced-producer.ts';
import { readFinalLogs, readTopic } from '../../../../main/drills/clients/read-topic.ts';
import type { CopierPlan, ConsumerGroupPlan, ProducerPlan } from '../../../../main/drills/clients/client-plans.ts';
import { findProducerPreset } from '../../../../main/drills/clients/producer-presets.ts';
import type { Random } from '../../../../main/runtime/runtime.ts';
import { createTopicsApi } from '../../../../main/wire/protocol/messages/create-topics.ts';
import { clientPortOf } from '../../../simulation/ports.ts';
import { isProgrammingError, pickRandom, type FuzzTarget } from '../fuzz-target.ts';
import { singleBrokerSettings } from './single-broker.ts';
import { ResponseCorrupter, createResponseCorruptingNetwork } from './response-corrupter.ts';
import { CrashAndStallMonitor } from './health-monitor.ts';
import { resolveConsumerSettings } from '../../../../main/drills/clients/consumer-settings.ts';

const clientNode = 50;
const rounds = 3;
const roundMs = 3000;
const readMs = 10_000;
const presets = ['durable', 'kafka-defaults', 'fire-and-forget', 'no-retries'];

async function run(random: Random): Promise<number> {
  const watch = new CrashAndStallMonitor();
  const corrupter = new ResponseCorrupter(random);
  const cluster = new SimulatedCluster(random.below(1e9), 1, singleBrokerSettings);
  cluster.afterEvent = () => watch.afterEvent(cluster.world.nowMs);
  await cluster.startAll();
  const topics = ['orders', 'copies'].map((name) => ({ name, numPartitions: 3, replicationFactor: 1 }));
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });

  const { world } = cluster;
  const baseRuntime = world.runtimeFor(clientNode);
  const runtime = {
    clock: baseRuntime.clock,
    random: baseRuntime.random,
    network: createResponseCorruptingNetwork(baseRuntime.network, corrupter),
  };
  const bootstrap = [{ host: 'node-1', port: clientPortOf(1) }];
  const common = { runtime, random: baseRuntime.random, bootstrap, addMark: () => undefined };
  const { settings } = findProducerPreset(pickRandom(random, presets)) ?? {};
  if (settings === undefined) throw new Error('there is no such preset');
  const producerPlan: ProducerPlan = {
    name: 'orders',
    topic: 'orders',
    preset: 'durable',
    rate: 50,
    keys: 100,
    valueBytes: 100,
    atStart: true,
    settings: { ...settings, deliveryTimeoutMs: 5000, requestTimeoutMs: 1000 },
  };
  const groupPlan: ConsumerGroupPlan = {
    name: 'readers',
    topic: 'orders',
    members: 2,
    protocol: 'classic',
    assignor: 'range',
    settings: resolveConsumerSettings('laptop', { sessionTimeoutMs: 3000 }),
    workPerRecordMs: 0,
    isolation: 'read_committed',
    offsetReset: 'earliest',
    worksInBackground: false,
    deadLetters: null,
  };
  const copierPlan: CopierPlan = {
    name: 'ledger',
    from: 'orders',
    to: 'copies',
    batch: 20,
    requestTimeoutMs: 3000,
    transactionTimeoutMs: 5000,
    metadataMaxAgeMs: 300_000,
    atStart: true,
    mode: 'exactly-once',
  };

  /**
   * Runs `work` on the simulated client node and waits for it. Ordinary errors are ignored. A programming error or a
   * timeout causes a FuzzFinding.
   */
  const runCall = async (label: string, work: () => Promise<unknown>, timeoutMs = 60_000): Promise<void> => {
    let isOver = false;
    baseRuntime.clock.soon(() => {
      void work()
        .catch((error: unknown) => {
          if (isProgrammingError(error)) watch.recordError(label, error);
        })
        .finally(() => (isOver = true));
    });
    await world.runUntil(() => isOver, timeoutMs).catch((error: unknown) => watch.recordError(label, error));
    watch.check(corrupter);
  };

  const producer = new PacedProducer({ ...common, plan: producerPlan, topic: 'orders', history: [] });
  const groups = [groupPlan, { ...groupPlan, name: 'newer', protocol: 'consumer' } as const].map(
    (plan) =>
      new ConsumerGroupWorkload({
        ...common,
        plan,
        groupId: plan.name,
        topic: 'orders',
        history: [],
        deadLetters: null,
      }),
  );
  const copier = new CopierWorkload({ ...common, plan: copierPlan, identity: 'ledger', from: 'orders', to: 'copies' });
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'reader', requestTimeoutMs: 1000 });

  await watch.monitor(async () => {
    await runCall('the producer starts', () => producer.start());
    baseRuntime.clock.soon(() => {
      for (const group of groups) for (let count = 0; count < 2; count++) group.addMember();
      copier.startProcess();
    });
    await world.runFor(2000);
    for (let round = 0; round < rounds; round++) {
      corrupter.oneIn = 2 + random.below(4);
      await world.runFor(roundMs);
      watch.check(corrupter);
      const deadlineMs = baseRuntime.clock.monotonicMs() + readMs;
      await runCall('reading back', () => readFinalLogs(client, baseRuntime.clock, ['orders'], deadlineMs));
      await runCall('reading a topic', () => readTopic(client, baseRuntime.clock, 'copies', () => undefined), 200_000);
      // A corrupted response may have stopped a group member, so add a new one.
      baseRuntime.clock.soon(() => void pickRandom(random, groups).addMember());
      corrupter.oneIn = Infinity;
      await world.runFor(500);
    }
    await runCall('the producer ends', () => producer.close(5000));
    for (const group of groups) await runCall('a group ends', () => group.stop());
    client.close();
  });
  watch.check(corrupter);
  return corrupter.count;
}

export const workloadClientsFuzzTarget: FuzzTarget = {
  name: 'answers:drills',
  run: (random) => run(random),
};
