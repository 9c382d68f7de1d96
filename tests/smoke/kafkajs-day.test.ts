// Tests everyday use with kafkajs: idempotent writes, a group of two members, commits, and resuming from committed
// offsets. Also tests recovery from log files that were damaged while their broker was down.

import { statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Consumer, Kafka } from 'kafkajs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually, TestCluster, type ClusterStatusJson } from '../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient, readAllRecords } from '../support/kafkajs.ts';

const topic = 'journal';
const groupId = 'readers';

let cluster: TestCluster;
let kafka: Kafka;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral');
  kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, topic, 4);
});

afterAll(async () => {
  await cluster.down();
});

async function write(first: number, count: number, target = topic): Promise<string[]> {
  const producer = await startRetryingProducer(kafka);
  const values = Array.from({ length: count }, (_, index) => String(first + index));
  const messages = values.map((value) => ({ key: `key-${value}`, value }));
  await producer.send({ topic: target, acks: -1, messages });
  await producer.disconnect();
  return values;
}

type Reader = { readonly values: string[]; readonly partitions: number[]; stop(): Promise<void> };

/** Starts a group member that commits the offsets it has read. */
async function joinGroup(): Promise<Reader> {
  const consumer: Consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 100, heartbeatInterval: 200 });
  const reader = { values: [] as string[], partitions: [] as number[], stop: () => consumer.disconnect() };
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    reader.partitions = [...(payload.memberAssignment[topic] ?? [])];
  });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    eachMessage: ({ message }) => {
      reader.values.push(message.value?.toString() ?? '');
      return Promise.resolve();
    },
  });
  return reader;
}

const sorted = (values: string[]) => [...values].sort((a, b) => Number(a) - Number(b));

test('two members share a topic and commit, and a later member resumes from their offsets', async () => {
  const first = await write(0, 200);
  const one = await joinGroup();
  await eventually('one member reads everything', () => one.values.length === first.length);
  expect(sorted(one.values)).toEqual(first);
  expect([...one.partitions].sort()).toEqual([0, 1, 2, 3]);

  const two = await joinGroup();
  await eventually('both hold partitions', () => one.partitions.length === 2 && two.partitions.length === 2);
  expect([...one.partitions, ...two.partitions].sort()).toEqual([0, 1, 2, 3]);
  const second = await write(200, 200);
  await eventually('the two read the rest', () => one.values.length + two.values.length === 400);
  expect(sorted([...one.values, ...two.values])).toEqual([...first, ...second]);
  expect(two.values.length).toBeGreaterThan(0);
  await one.stop();
  await two.stop();

  const third = await write(400, 50);
  const three = await joinGroup();
  await eventually('the new member reads only what is new', () => three.values.length >= third.length);
  expect(sorted(three.values)).toEqual(third);
  await three.stop();
});

test('a broker recovers from a corrupt index and a torn last batch without losing acknowledged records', async () => {
  const damaged = 'damaged';
  const victim = cluster.ready.brokers[0] ?? expect.fail('no broker');
  const admin = kafka.admin();
  await admin.connect();
  const replicaAssignment = [{ partition: 0, replicas: cluster.ready.brokers.map(({ id }) => id) }];
  await admin.createTopics({ topics: [{ topic: damaged, replicaAssignment }], waitForLeaders: true });
  await admin.disconnect();
  const values = [...(await write(0, 100, damaged)), ...(await write(100, 100, damaged))];
  const untilPartition = (what: string, holds: (partition: ClusterStatusJson['partitions'][number]) => boolean) =>
    cluster.until(what, ({ partitions }) => partitions.some((each) => each.topic === damaged && holds(each)));

  await cluster.broker('kill', victim.id);
  await untilPartition('the killed broker leaves the ISR', ({ isr }) => !isr.includes(victim.id));
  const segment = join(victim.logDir, `${damaged}-0`, '00000000000000000000');
  writeFileSync(`${segment}.index`, Buffer.alloc(16, 0xff));
  truncateSync(`${segment}.log`, statSync(`${segment}.log`).size - 7);
  await cluster.broker('start', victim.id);
  await untilPartition('it is back in the ISR', ({ isr }) => isr.includes(victim.id));
  // Make the damaged broker the leader again, so that the consumer reads its log. Stopping the current leader is
  // enough, because the damaged broker is first in the replica assignment.
  const { partitions } = await cluster.status();
  const leader = partitions.find((each) => each.topic === damaged)?.leader ?? expect.fail('there is no leader');
  if (leader !== victim.id) await cluster.broker('stop', leader);
  await untilPartition('the damaged broker leads', (partition) => partition.leader === victim.id);
  expect((await readAllRecords(kafka, damaged)).map(({ value }) => value)).toEqual(values);
});
