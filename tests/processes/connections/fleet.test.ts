// Adds and removes brokers while a producer writes. Replicas must move to a new broker and off a removed one. No
// acknowledged record may be lost, duplicated or reordered.

import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connectToRunningCluster } from '../../../app/cli/running.ts';
import { alterBrokerConfig } from '../../../main/cluster/admin/alter-broker-config.ts';
import { configResourceType } from '../../../main/cluster/admin/config-views.ts';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { describeConfigsApi } from '../../../main/wire/protocol/messages/describe-configs.ts';
import {
  eventually,
  runHighwaterCli,
  createTemporaryDirectory,
  TestCluster,
  type ClusterStatusJson,
} from '../../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';
import { ContinuousProducer } from '../../support/steady-writer.ts';

const topic = 'payments';
const partitions = 8;
const directory = createTemporaryDirectory();
let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.up('--data', directory.path);
});

afterAll(async () => {
  await cluster.down();
  directory.remove();
});

const brokerCommand = (...args: string[]) => runHighwaterCli('broker', ...args, '--data', directory.path);
const idsOf = (status: ClusterStatusJson) => status.brokers.map(({ id }) => id);
const partitionsOn = (status: ClusterStatusJson, id: number) =>
  status.partitions.filter((each) => each.topic === topic && each.replicas.includes(id));

test('adding and removing brokers under load keeps every acknowledged record in order', async () => {
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, topic, partitions);
  const producer = await startRetryingProducer(kafka);
  const writer = new ContinuousProducer(producer, topic, partitions);
  await writer.waitForProgress(50);

  expect(await brokerCommand('add')).toMatchObject({
    code: 0,
    stdout: 'broker 4 was added; replicas were moved to it\n',
  });
  expect(await brokerCommand('add', '--empty')).toMatchObject({
    code: 0,
    stdout: 'broker 5 was added without replicas\n',
  });
  const grown = await cluster.until('broker 4 leads its part', (status) =>
    partitionsOn(status, 4).some(({ leader }) => leader === 4),
  );
  expect(idsOf(grown)).toEqual([1, 2, 3, 4, 5]);
  expect(partitionsOn(grown, 4)).toHaveLength(6);
  expect(partitionsOn(grown, 5)).toHaveLength(0);
  await writer.waitForProgress(50);

  expect((await brokerCommand('remove', '4')).stderr).toBe('');
  const shrunk = await cluster.until(
    'broker 4 is shown without replicas',
    (status) => partitionsOn(status, 4).length === 0,
  );
  expect(idsOf(shrunk)).toEqual([1, 2, 3, 5]);
  expect(shrunk.partitions.filter(({ replicas }) => replicas.includes(4) || replicas.length !== 3)).toEqual([]);
  await writer.waitForProgress(50);
  await writer.stop();
  await producer.disconnect();

  const read = await readAllRecords(kafka, topic);
  for (const [partition, list] of writer.acknowledged.entries()) {
    const mine = read.filter((record) => record.partition === partition).map((record) => record.value);
    expect(mine, `partition ${partition}: each acknowledged record once, in order`).toEqual(list);
  }
});

test('a quorum voter can’t be removed', async () => {
  const refused = await brokerCommand('remove', '1');
  expect(refused.code).toBe(1);
  expect(refused.stderr).toContain("broker 1 is one of the cluster's initial quorum voters and cannot be removed");
});

const cordoned = 'cordoned.log.dirs';

async function withClient<Found>(action: (client: ClusterClient) => Promise<Found>): Promise<Found> {
  const bootstrap = cluster.ready.brokers.map(({ host, port }) => ({ host, port }));
  const client = new ClusterClient({ runtime: nodeRuntime(), bootstrap, clientId: 'test' });
  try {
    await client.refresh([]);
    return await action(client);
  } finally {
    client.close();
  }
}

const cordonedOf = (brokerId: number): Promise<string | null | undefined> =>
  withClient(async (client) => {
    const resources = [
      { resourceType: configResourceType.broker, resourceName: String(brokerId), configurationKeys: [cordoned] },
    ];
    const { results } = await client.send(brokerId, describeConfigsApi, { resources });
    return results[0]?.configs[0]?.value;
  });

test('a failed broker removal restores the user’s cordoned.log.dirs', async () => {
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic: 'wide', numPartitions: 1, replicationFactor: 4 }] });
  const value = join(directory.path, 'node-5');
  await withClient((client) => alterBrokerConfig(client, 5, { name: cordoned, value }));
  await eventually('the setting holds', async () => (await cordonedOf(5)) === value);
  const refused = await brokerCommand('remove', '5');
  expect(refused.code).toBe(1);
  expect(refused.stderr).toContain('without broker 5 only 3 brokers are left');
  await eventually('the setting is back', async () => (await cordonedOf(5)) === value);
  await withClient((client) => alterBrokerConfig(client, 5, { name: cordoned, value: null }));
  await admin.deleteTopics({ topics: ['wide'] });
  await admin.disconnect();
});

test('a broker gets no new replicas during its removal, and a later broker with the same id is not cordoned', async () => {
  expect((await brokerCommand('add', '--empty')).stdout).toContain('broker 6 was added');
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
  const createdTopics: string[] = [];
  let isRemovalDone = false;
  const removal = brokerCommand('remove', '6').finally(() => (isRemovalDone = true));
  // Each topic prolongs the removal on a slow machine, so their number is limited, and most follow the cordon.
  while (!isRemovalDone && createdTopics.length < 30) {
    if (createdTopics.length === 5)
      await eventually(
        'broker 6 is cordoned',
        async () => isRemovalDone || Boolean(await cordonedOf(6).catch(() => '')),
        120_000,
      );
    const name = `made-${createdTopics.length}`;
    await admin.createTopics({
      topics: [{ topic: name, numPartitions: 8, replicationFactor: 1 }],
      waitForLeaders: false,
    });
    createdTopics.push(name);
  }
  expect(await removal).toMatchObject({ code: 0, stderr: '' });
  await cluster.untilMetadataPropagated();
  const { topics } = await admin.fetchTopicMetadata({ topics: createdTopics });
  const partitions = topics.flatMap((each) => each.partitions);
  expect(partitions).toHaveLength(createdTopics.length * 8);
  expect(partitions.filter(({ leader, replicas }) => leader < 0 || replicas.includes(6))).toEqual([]);
  await admin.deleteTopics({ topics: createdTopics });
  await admin.disconnect();
  expect((await brokerCommand('add')).stdout).toContain('broker 6 was added');
  expect(await cordonedOf(6)).toBe('');
  expect((await brokerCommand('remove', '6')).code).toBe(0);
});

test('a broker promoted to voter must leave the quorum before it can be removed', async () => {
  const quorum = async (...args: string[]) => {
    expect(await runHighwaterCli('quorum', ...args, '--data', directory.path)).toMatchObject({ code: 0, stderr: '' });
  };
  await quorum('upgrade');
  await quorum('add-controller', '5');
  expect(await brokerCommand('remove', '5')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('highwater quorum remove-controller 5'),
  });
  await quorum('remove-controller', '5');
});

test('exactly one of two concurrent broker additions succeeds', async () => {
  // Two commands can start so far apart that their requests do not overlap.
  const connection = await connectToRunningCluster(directory.path);
  const add = () => connection.request('broker.add', { takesShare: false, waitsForMoves: true });
  const outcomes = await Promise.allSettled([add(), add()]).finally(connection.close);
  expect(outcomes).toMatchObject([{ status: 'fulfilled' }, { reason: { code: 'BROKER_JOINING' } }]);
  expect(idsOf(await cluster.status())).toEqual([1, 2, 3, 5, 6]);
  expect((await brokerCommand('remove', '6')).code).toBe(0);
});

test('broker additions and removals survive a cluster restart', async () => {
  await cluster.down();
  cluster = await TestCluster.up('--data', directory.path);
  expect(cluster.ready.brokers.map(({ id }) => id)).toEqual([1, 2, 3, 5]);
  // Wait for the registrations, which appear in the status shortly after the brokers start serving.
  await cluster.until('all are registered', ({ brokers }) => brokers.every((each) => each.registration === 'active'));
});
