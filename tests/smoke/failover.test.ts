// Kills brokers with SIGKILL while a kafkajs producer writes with acks=all. Afterwards every acknowledged record must
// be read back exactly once and in order, and the killed brokers must be back in every ISR.

import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Kafka } from 'kafkajs';
import { TestCluster, type ClusterStatusJson } from '../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient, readAllRecords } from '../support/kafkajs.ts';
import { ContinuousProducer } from '../support/steady-writer.ts';

const topic = 'payments';
const partitions = 3;

let cluster: TestCluster;
let kafka: Kafka;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral');
  kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, topic, partitions);
  await cluster.until('the status lists the topic', (status) => status.partitions.some((each) => each.topic === topic));
});

afterAll(async () => {
  await cluster.down();
});

const partitionOf = (status: ClusterStatusJson, partition: number) =>
  status.partitions.find((each) => each.topic === topic && each.partition === partition) ??
  expect.fail('partition is missing');
const everyIsrFull = (status: ClusterStatusJson) => status.partitions.every((each) => each.isr.length === 3);

async function expectSurvivesKill(victims: (status: ClusterStatusJson) => number[], first: number): Promise<void> {
  const before = await cluster.until(
    'all replicas in sync',
    (status) => everyIsrFull(status) && status.quorum.leader !== null,
  );
  const producer = await startRetryingProducer(kafka);
  const writer = new ContinuousProducer(producer, topic, partitions, first);
  await writer.waitForProgress(50);
  const killed = [...new Set(victims(before))];
  const hit = before.partitions.filter((each) => each.topic === topic && killed.includes(each.leader));
  for (const id of killed) await cluster.broker('kill', id);
  if (killed.length < 2) {
    await cluster.until('new leaders with higher epochs', (status) =>
      hit.every((each) => {
        const now = partitionOf(status, each.partition);
        return now.leader !== -1 && now.leader !== each.leader && now.leaderEpoch > each.leaderEpoch;
      }),
    );
    await writer.waitForProgress(50);
  }
  for (const id of killed) await cluster.broker('start', id);
  await writer.waitForProgress(50);
  await writer.stop();
  await producer.disconnect();
  await cluster.until('the killed brokers are back in every ISR', everyIsrFull);

  const read = await readAllRecords(kafka, topic);
  for (const [partition, list] of writer.acknowledged.entries()) {
    const mine = read
      .filter((record) => record.partition === partition && Number(record.value) >= first)
      .map((record) => record.value);
    expect(mine, `partition ${partition}: each acknowledged record once, in order`).toEqual(list);
  }
}

test('killing a partition leader causes no lost, duplicated or reordered records', async () => {
  await expectSurvivesKill((status) => [partitionOf(status, 0).leader], 0);
});

test('killing the active controller causes no lost, duplicated or reordered records', async () => {
  await expectSurvivesKill((status) => [status.quorum.leader ?? expect.fail('no controller')], 1_000_000);
});

test('killing the leader and the active controller at once causes no lost, duplicated or reordered records', async () => {
  await expectSurvivesKill((status) => {
    const controller = status.quorum.leader ?? expect.fail('no controller');
    const leader =
      status.partitions.find((each) => each.topic === topic && each.leader !== controller)?.leader ?? controller;
    return [controller, leader];
  }, 2_000_000);
});
