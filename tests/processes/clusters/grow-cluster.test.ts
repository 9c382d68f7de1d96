// Grows a cluster from one broker to three while kafkajs writes to it, and then kills its first broker.

import type { Producer } from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';
import { connectToRunningCluster } from '../../../app/cli/running.ts';
import { createTemporaryDirectory, TestCluster, runHighwaterCli } from '../../support/cluster.ts';
import { createKafkaJsClient, readAllRecords, startRetryingProducer } from '../../support/kafkajs.ts';

test(
  'a replicated cluster survives the loss of its first broker, also after a restart',
  { timeout: 300_000 },
  async () => {
    const directory = createTemporaryDirectory();
    const options = ['--data', directory.path, '--topic', 'orders:3', '--config', 'offsets.topic.num.partitions=3'];
    let cluster = await TestCluster.up('--brokers', '1', ...options);
    onTestFinished(() =>
      cluster
        .down()
        .finally(directory.remove)
        .then(() => undefined),
    );
    const run = (command: string) => runHighwaterCli(...command.split(' '), '--data', directory.path);
    const written: string[] = [];
    const connect = () => startRetryingProducer(createKafkaJsClient(cluster.ready.bootstrap));
    async function writeDuring<Result>(action: Promise<Result>, connected?: Producer) {
      const producer = connected ?? (await connect());
      const state = { isDone: false };
      const result = action.finally(() => (state.isDone = true));
      do {
        const value = String(written.length);
        await producer.send({ topic: 'orders', messages: [{ key: value, value }] });
        written.push(value);
      } while (!state.isDone);
      await producer.disconnect();
      return result;
    }

    expect(await writeDuring(run('broker replicate'))).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('needs 3'),
    });
    await readAllRecords(createKafkaJsClient(cluster.ready.bootstrap), 'orders');
    await run('broker add');
    expect((await run('broker add')).stderr).toContain('it has 1 voter, 2 topics have fewer than 3 replicas');
    const replicated = await writeDuring(run('broker replicate'));
    expect(replicated.code, replicated.stderr).toBe(0);

    await cluster.down();
    cluster = await TestCluster.up(...options);
    expect((await run('broker replicate')).stdout).toContain('nothing is left over');
    await cluster.until('every ISR is complete', ({ partitions }) => partitions.every(({ isr }) => isr.length === 3));
    // kafkajs gives up if its request for a producer id goes to a dead broker, so this producer connects before the kill.
    const producer = await connect();
    await cluster.broker('kill', 1);
    await writeDuring(
      cluster.until('broker 1 is replaced', ({ partitions }) => partitions.every(({ leader }) => leader > 1)),
      producer,
    );
    // A new producer must get its id and write without broker 1, once the other brokers no longer list it.
    await cluster.until('broker 1 is fenced', ({ brokers }) => brokers[0]?.registration === 'fenced');
    await cluster.untilMetadataPropagated();
    await writeDuring(Promise.resolve());
    const records = await readAllRecords(createKafkaJsClient(cluster.ready.bootstrap), 'orders');
    expect(records.map(({ value }) => value).sort()).toEqual(written.sort());
  },
);

test('growing for a drill keeps the records, and overrides the low settings of the user', async () => {
  const low = ['min.insync.replicas=1', 'offsets.topic.replication.factor=1', 'offsets.topic.num.partitions=3'];
  const configs = low.flatMap((each) => ['--config', each]);
  const cluster = await TestCluster.up('--ephemeral', '--brokers', '1', '--offsets-topic', ...configs);
  onTestFinished(async () => void (await cluster.down()));
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  const connection = await connectToRunningCluster(cluster.ready.dataDir);
  onTestFinished(() => connection.close());
  const topic = { topic: 'orders', partitions: 2, replicationFactor: 1, configs: { 'min.insync.replicas': '1' } };
  await connection.request('topic.create', topic);
  const producer = await startRetryingProducer(kafka);
  await producer.send({ topic: 'orders', messages: [{ value: 'kept' }] });
  await producer.disconnect();
  expect(await connection.request('serviceDrill.plan', {})).toMatchObject({ canGrow: true });

  await connection.request('broker.grow', {});
  await cluster.until(
    'every partition has three replicas and a minimum ISR of 2',
    ({ partitions }) => partitions.length === 5 && partitions.every(({ isr }) => isr.length === 3),
  );
  await expect.poll(async () => (await connection.request('serviceDrill.plan', {})).obstacles).toEqual([]);
  const readMinimums = async () =>
    (await connection.request('cluster.snapshot', {})).view.partitions.map(({ inSyncMin }) => inSyncMin);
  await expect.poll(readMinimums).toEqual([2, 2, 2, 2, 2]);
  expect((await readAllRecords(kafka, 'orders')).map(({ value }) => value)).toEqual(['kept']);
  // The restarts of the growth are not failures of the user's.
  expect(await connection.request('failure.list', {})).toEqual([]);
});

test('broker add reports that no replica moved to a broker without a rack', async () => {
  const cluster = await TestCluster.up('--ephemeral', '--brokers', '1', '--racks', 'a', '--topic', 'orders:4');
  onTestFinished(async () => void (await cluster.down()));
  expect(await runHighwaterCli('broker', 'add', '--data', cluster.ready.dataDir)).toMatchObject({
    stdout: 'broker 2 was added without replicas\n',
    stderr: expect.stringContaining('It has no rack'),
  });
});
