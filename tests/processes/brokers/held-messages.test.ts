// Holds, releases and drops individual protocol messages on a real cluster through the command line.

import { afterEach, expect, test } from 'vitest';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { buildBatch } from '../../../main/wire/records/batch-builder.ts';
import { runHighwaterCli, TestCluster, type ClusterStatusJson } from '../../support/cluster.ts';
import { createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';
import { RawClient } from '../../support/raw-client.ts';

let cluster: TestCluster | null = null;

afterEach(async () => {
  await cluster?.down();
  cluster = null;
});

const topic = 'ledger';
const isHeld = (status: ClusterStatusJson): boolean => status.faults.some((each) => 'held' in each);
const isr = (status: ClusterStatusJson) => status.partitions.find((each) => each.topic === topic)?.isr ?? [];

async function up(brokers: number): Promise<TestCluster> {
  cluster = await TestCluster.up('--ephemeral', '--brokers', String(brokers));
  const admin = await RawClient.connect(cluster.brokerAddresses[0] ?? '');
  const topics = [{ name: topic, numPartitions: 1, replicationFactor: brokers }];
  await admin.request(createTopicsApi, 7, { topics, timeoutMs: 5000 });
  admin.close();
  await cluster.until('all in sync', (status) => isr(status).length === brokers);
  await cluster.untilMetadataPropagated();
  return cluster;
}

function produce(client: RawClient, value: string, acks: number): Promise<unknown> {
  const records = buildBatch({}, [{ key: null, value: Buffer.from(value), timestamp: Date.now() }]);
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  return client.request(produceApi, 9, { acks, timeoutMs: 3000, topicData });
}

async function fault(target: TestCluster, ...args: string[]): Promise<string> {
  const result = await runHighwaterCli('fault', ...args, '--data', target.ready.dataDir);
  if (result.code !== 0) throw new Error(result.stderr);
  return result.stdout;
}

test('a follower leaves the ISR while its Fetch request is held, and rejoins after the release', async () => {
  const cluster = await up(3);
  const { partitions } = await cluster.until('the status shows the leader', (status) =>
    status.partitions.some((each) => each.topic === topic && each.leader > 0),
  );
  const leader = partitions.find((each) => each.topic === topic)?.leader ?? 0;
  const follower = (leader % 3) + 1;
  const targetArgs = ['--broker', String(leader), '--client', `broker-${follower}-fetcher`];
  await fault(cluster, 'add', 'hold', ...targetArgs, '--api', 'Fetch', '--ms', '60000');
  await cluster.until('its Fetch is held', isHeld);
  // Write a record, so that the blocked follower falls behind. As in Kafka, a follower that has every record stays in
  // the ISR even if it stops fetching.
  const client = await RawClient.connect(cluster.brokerAddresses[leader - 1] ?? '');
  await produce(client, 'news', 1);
  client.close();
  await cluster.until('the follower is out of the ISR', (status) => !isr(status).includes(follower));
  expect(await fault(cluster, 'list')).toContain(`Fetch from broker ${follower} to broker ${leader} held`);
  expect(await fault(cluster, 'heal', '--all')).toBe('1 fault healed\n');
  await cluster.until('it is in sync again', (status) => isr(status).length === 3);
});

test('an intercepted Produce request is appended if it is released, but not if it is dropped', async () => {
  const cluster = await up(1);
  const hold = async (value: string): Promise<{ client: RawClient; answer: Promise<unknown> }> => {
    await fault(cluster, 'add', 'hold', '--broker', '1', '--peer', 'clients', '--api', 'Produce', '--ms', '60000');
    const client = await RawClient.connect(cluster.brokerAddresses[0] ?? '');
    const pending = produce(client, value, -1).catch((error: Error) => error);
    await cluster.until('the message is held', isHeld);
    return { client, answer: pending };
  };
  const dropped = await hold('dropped');
  await fault(cluster, 'drop', 'fault-1');
  expect(await dropped.answer).toMatchObject({ message: expect.stringContaining('closed the connection') as string });
  const late = await hold('late');
  late.client.close();
  await fault(cluster, 'heal', 'fault-2');
  await cluster.until('the log has grown', (status) => status.partitions[0]?.logEndOffset === 1);
  const read = await readAllRecords(createKafkaJsClient(cluster.ready.bootstrap), topic);
  expect(read.map((record) => record.value)).toEqual(['late']);
});
