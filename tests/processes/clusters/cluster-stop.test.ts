// Tests that stopping and starting a whole cluster keeps the records that it acknowledged with acks=1, or warns.

import { statSync } from 'node:fs';
import kafkajs from 'kafkajs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { assertDefined } from '../../../main/core/assert.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { supportsSigstop } from '../../../main/runtime/node/cooperative-freeze.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';

const topic = 'orders';
const partitions = [0, 1, 2];

/** Starts three brokers, with one kafkajs producer per partition that writes without a pause once `write` is called. */
async function startWithProducers(configs: Record<string, string> = {}) {
  const directory = createTemporaryDirectory();
  const options = { dataDir: directory.path, brokerScript };
  const firstTopics = { topics: [{ name: topic, partitions: partitions.length }] };
  const cluster = { engine: await Engine.prepare({ ...options, port: 0, configs, firstTopics }) };
  const printed = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const run = async (engine: Engine): Promise<void> => {
    cluster.engine = engine;
    engine.allowRestarts(async (_activity, replace) => run(await replace()));
    await engine.start();
  };
  const acknowledged: string[] = [];
  const writing = { isOn: true, loops: [] as Promise<void>[] };
  const stopWriting = async (): Promise<void> => {
    writing.isOn = false;
    await Promise.all(writing.loops);
  };
  onTestFinished(async () => {
    await cluster.engine.stop().finally(directory.remove);
    printed.mockRestore();
  });
  await run(cluster.engine);
  const brokers = cluster.engine.view().bootstrap.split(',');
  const retry = { retries: 1, initialRetryTime: 5, maxRetryTime: 10 };
  const kafka = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING, retry });
  const producers = partitions.map(() =>
    kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner }),
  );
  onTestFinished(async () => {
    await stopWriting();
    await Promise.all(producers.map((producer) => producer.disconnect()));
  });
  const writeTo = async (partition: number, count: number): Promise<void> => {
    const producer = assertDefined(producers[partition], 'the producer');
    for (let number = 0; writing.isOn && number < count; number++) {
      const value = `${partition}:${count}:${number}`;
      const send = () => producer.send({ topic, acks: 1, messages: [{ partition, value }] });
      await producer
        .connect()
        .then(send)
        .then(
          () => acknowledged.push(value),
          () => undefined,
        );
    }
  };
  return {
    cluster,
    kafka,
    acknowledged,
    printed: () => printed.mock.calls.flat().join('\n'),
    writeTo,
    write: () => void (writing.loops = partitions.map((partition) => writeTo(partition, Infinity))),
    async untilWritten(): Promise<void> {
      const before = acknowledged.length;
      const hasWritten = (partition: number) =>
        acknowledged.slice(before).some((each) => each.startsWith(`${partition}:`));
      await eventually('every partition gets records', () => partitions.every(hasWritten));
    },
    async relaunch(): Promise<void> {
      await cluster.engine.stop();
      await run(await Engine.prepare(options));
    },
    partition: (index: number) =>
      cluster.engine.view().partitions.find((each) => each.topic === topic && each.partition === index),
    /** Returns the acknowledged records that a consumer does not find. */
    async findMissing(): Promise<string[]> {
      await stopWriting();
      const end = 'end';
      const patient = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING, retry: { retries: 10 } });
      const producer = patient.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
      await producer.connect();
      await producer.send({ topic, acks: -1, messages: partitions.map((partition) => ({ partition, value: end })) });
      await producer.disconnect();
      const [found, ended] = [new Set<string>(), new Set<number>()];
      const consumer = patient.consumer({ groupId: 'audit', maxWaitTimeInMs: 100 });
      await consumer.subscribe({ topic, fromBeginning: true });
      await consumer.run({
        eachMessage: ({ partition, message }) => {
          if (String(message.value) === end) ended.add(partition);
          return Promise.resolve(void found.add(String(message.value)));
        },
      });
      await eventually('the topic is read', () => ended.size === partitions.length).finally(consumer.disconnect);
      return acknowledged.filter((value) => !found.has(value));
    },
  };
}

test('relaunches and a checkpoint under traffic lose no record, including in the elections after each start', async () => {
  const { cluster, write, untilWritten, relaunch, partition, findMissing, printed } = await startWithProducers();
  const isPreferred = (index: number) => partition(index)?.leader === partition(index)?.replicas[0]?.brokerId;
  write();
  const saveCheckpoint = () => cluster.engine.api().handlers['checkpoints.save']({ name: 'busy', replace: false });
  for (const restart of [relaunch, relaunch, saveCheckpoint, relaunch]) {
    await untilWritten();
    await restart();
    await eventually('the preferred replicas lead', () => partitions.every(isPreferred));
  }
  await untilWritten();
  expect(await findMissing()).toEqual([]);
  expect(printed()).toBe('');
}, 120_000);

/** These timeouts keep a frozen or cut-off broker in the ISR and in its leadership for the whole test. */
const longSessions = { 'broker.session.timeout.ms': '60000', 'replica.lag.time.max.ms': '60000' };

test.each(['frozen', 'cut off'])(
  'the stop waits for followers that are %s to catch up',
  async (state) => {
    const { cluster, writeTo, acknowledged, partition, printed } = await startWithProducers(longSessions);
    const { engine } = cluster;
    const replicaIds = partition(0)?.replicas.map(({ brokerId }) => brokerId) ?? [];
    const follower = replicaIds.find((id) => id !== partition(0)?.leader && id !== engine.view().quorum.leaderId) ?? 0;
    await writeTo(0, 1);
    if (state === 'frozen') await engine.supervisor.pause(follower);
    else await engine.supervisor.addFault({ kind: 'cut', brokerId: follower, peer: 'brokers', direction: 'both' });
    await writeTo(0, 20);
    expect(acknowledged).toHaveLength(21);
    await engine.stop();
    const segmentOf = (id: number) => `${engine.directory.logDir(id)}/${topic}-0/${'0'.repeat(20)}.log`;
    expect(new Set(replicaIds.map((id) => statSync(segmentOf(id)).size)).size).toBe(1);
    expect(printed()).toBe('');
  },
  60_000,
);

test('a frozen broker that has lost its leadership acknowledges none of its queued writes during the stop', async () => {
  const { cluster, write, untilWritten, partition, relaunch, findMissing, writeTo } = await startWithProducers();
  // The freeze itself would lose any record that is not replicated yet, so the traffic starts after it.
  for (const index of partitions) await writeTo(index, 1);
  await eventually('the records are committed', () => partitions.every((each) => partition(each)?.highWatermark === 1));
  const leader = partition(0)?.leader ?? 0;
  await cluster.engine.supervisor.pause(leader);
  write();
  await eventually('another broker leads', () => ![leader, -1, null].includes(partition(0)?.leader ?? null));
  await relaunch();
  await untilWritten();
  expect(await findMissing()).toEqual([]);
}, 60_000);

test.runIf(supportsSigstop)(
  'a leader that was frozen in the middle of an append does not acknowledge that record during the stop',
  async () => {
    const value = 'the record that freezes its leader';
    vi.stubEnv('NODE_OPTIONS', `--import ${new URL('freeze-in-append.mjs', import.meta.url).href}`);
    vi.stubEnv('FREEZE_AFTER_WRITING', value);
    const { cluster, kafka, partition, printed, writeTo } = await startWithProducers().finally(vi.unstubAllEnvs);
    await writeTo(0, 1);
    await eventually('the record is committed', () => partition(0)?.highWatermark === 1);
    const leader = partition(0)?.leader ?? 0;
    // A retry would freeze the next leader too.
    const producer = kafka.producer({
      createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
      retry: { retries: 0 },
    });
    onTestFinished(() => producer.disconnect());
    await producer.connect();
    const sent = Promise.allSettled([producer.send({ topic, acks: 1, messages: [{ partition: 0, value }] })]);
    await eventually('another broker leads', () => ![leader, -1, null].includes(partition(0)?.leader ?? null));
    // The supervisor resumes only the brokers that it knows to be frozen.
    await cluster.engine.supervisor.pause(leader);
    await cluster.engine.stop();
    expect(await sent, printed()).toMatchObject([{ status: 'rejected' }]);
  },
  60_000,
);

test('the stop names the records that cannot be replicated, and a checkpoint returns that warning', async () => {
  const { cluster, writeTo, partition, printed } = await startWithProducers();
  const { engine } = cluster;
  await writeTo(0, 1);
  await eventually('the record is committed', () => partition(0)?.highWatermark === 1);
  for (const id of [1, 2, 3].filter((each) => each !== partition(0)?.leader)) await engine.supervisor.stop(id);
  await writeTo(0, 7);
  const saved = await engine.api().handlers['checkpoints.save']({ name: 'alone', replace: false });
  expect(saved.warning).toContain('up to 7 records in orders-0 had not been fully replicated');
  expect(printed()).toBe(`highwater: ${saved.warning}`);
}, 120_000);

test('the stop warns if an unclean election could choose a replica that is behind', async () => {
  const { cluster, writeTo, partition } = await startWithProducers({ 'unclean.leader.election.enable': 'true' });
  await cluster.engine.supervisor.stop(partition(0)?.replicas[2]?.brokerId ?? 0);
  await writeTo(0, 3);
  await cluster.engine.stop();
  expect(cluster.engine.stopWarning).toContain('up to 3 records in orders-0');
}, 60_000);
