// Injects network, disk and clock faults into real brokers through the command line, and checks that the cluster reacts
// as Kafka does.

import { afterEach, expect, test } from 'vitest';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { buildBatch } from '../../../main/wire/records/batch-builder.ts';
import { eventually, runHighwaterCli, isAlive, TestCluster, type ClusterStatusJson } from '../../support/cluster.ts';
import { startRetryingProducer, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';
import { RawClient } from '../../support/raw-client.ts';

let cluster: TestCluster | null = null;

afterEach(async () => {
  await cluster?.down();
  cluster = null;
});

const topic = 'ledger';
const partitionOf = (status: ClusterStatusJson) => status.partitions.find((each) => each.topic === topic);

/** Starts a cluster with one single-partition topic that is replicated to every broker. */
async function up(...args: string[]): Promise<{ cluster: TestCluster; leader: number }> {
  cluster = await TestCluster.up('--ephemeral', ...args);
  const replicationFactor = cluster.ready.brokers.length;
  const admin = await RawClient.connect(cluster.brokerAddresses[0] ?? '');
  const topics = [{ name: topic, numPartitions: 1, replicationFactor }];
  await admin.request(createTopicsApi, 7, { topics, timeoutMs: 5000 });
  admin.close();
  const status = await cluster.until('all in sync', (each) => partitionOf(each)?.isr.length === replicationFactor);
  await cluster.untilMetadataPropagated();
  return { cluster, leader: partitionOf(status)?.leader ?? 0 };
}

async function fault(target: TestCluster, ...args: string[]): Promise<string> {
  const result = await runHighwaterCli('fault', ...args, '--data', target.ready.dataDir);
  if (result.code !== 0) throw new Error(result.stderr);
  return result.stdout;
}

async function produce(address: string, text: string, acks: number, timeoutMs = 3000): Promise<number> {
  const client = await RawClient.connect(address);
  const records = buildBatch({}, [{ key: null, value: Buffer.from(text), timestamp: Date.now() }]);
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  const response = await client.request(produceApi, 9, { acks, timeoutMs, topicData });
  client.close();
  return response.responses[0]?.partitionResponses[0]?.errorCode ?? -1;
}

const values = async (target: TestCluster): Promise<string[]> =>
  (await readAllRecords(createKafkaJsClient(target.ready.bootstrap), topic)).map((record) => record.value);

test('an isolated leader acknowledges no acks=all write, is replaced, and later truncates its log', async () => {
  const { cluster, leader } = await up();
  const address = cluster.brokerAddresses[leader - 1] ?? '';
  expect(await fault(cluster, 'add', 'cut', '--broker', String(leader))).toContain(
    `broker ${leader} ↔ other brokers cut`,
  );
  // Clients still reach the isolated leader, which does not know yet that it is cut off. It appends the record but can
  // never acknowledge it with acks=all.
  const isolatedErrorCode = await produce(address, 'alone', -1, 1000).catch(() => ErrorCode.NETWORK_EXCEPTION);
  expect(isolatedErrorCode).not.toBe(ErrorCode.NONE);
  const after = await cluster.until('another leader', (status) => {
    const now = partitionOf(status);
    return now !== undefined && now.leader !== leader && now.leader > 0;
  });
  expect((await cluster.status()).faults.map((each) => each.fault.kind)).toEqual(['cut']);
  const successor = partitionOf(after)?.leader ?? 1;
  await cluster.untilMetadataPropagated(successor);
  expect(await produce(cluster.brokerAddresses[successor - 1] ?? '', 'kept', -1)).toBe(ErrorCode.NONE);
  expect(await fault(cluster, 'heal', '--all')).toBe('1 fault healed\n');
  await cluster.until('all in sync again', (status) => partitionOf(status)?.isr.length === 3);
  expect(await values(cluster)).toEqual(['kept']);
});

test('a broker exits when its only disk is full, as in Kafka, and another broker takes over', async () => {
  const { cluster, leader } = await up();
  const pid = cluster.ready.brokers[leader - 1]?.pid ?? 0;
  expect(await produce(cluster.brokerAddresses[leader - 1] ?? '', 'before', -1)).toBe(ErrorCode.NONE);
  await fault(cluster, 'add', 'disk-full', '--broker', String(leader));
  await produce(cluster.brokerAddresses[leader - 1] ?? '', 'does not fit', -1).catch(() => undefined);
  const status = await cluster.until('its process is gone', () => !isAlive(pid));
  expect(status.brokers[leader - 1]?.problem).toMatch(/no space left/);
  await cluster.until('another leader', (each) => (partitionOf(each)?.leader ?? leader) !== leader);
  expect(await fault(cluster, 'heal', '--all')).toBe('1 fault healed\n');
  await cluster.broker('start', leader);
  await cluster.until('it is back in the ISR', (each) => partitionOf(each)?.isr.length === 3);
  expect((await values(cluster))[0]).toBe('before');
});

test('a power loss discards unsynced data, which the broker then recovers from other replicas', async () => {
  const { cluster, leader } = await up();
  const producer = await startRetryingProducer(createKafkaJsClient(cluster.ready.bootstrap));
  const messages = Array.from({ length: 50 }, (_, index) => ({ partition: 0, value: String(index) }));
  await producer.send({ topic, acks: -1, messages });
  const log = join(cluster.ready.brokers[leader - 1]?.logDir ?? '', `${topic}-0`, '00000000000000000000.log');
  expect(statSync(log).size).toBeGreaterThan(0);
  await fault(cluster, 'add', 'power-loss', '--broker', String(leader));
  // Like Kafka, the broker leaves flushing to the operating system, so none of the records had reached the disk.
  expect(existsSync(log) ? statSync(log).size : 0).toBe(0);
  await cluster.broker('start', leader);
  await cluster.until('all in sync again', (status) => partitionOf(status)?.isr.length === 3);
  await producer.disconnect();
  expect(await values(cluster)).toEqual(messages.map((each) => each.value));
});

test('a power loss on all brokers loses acknowledged records that were not synced, as in Kafka', async () => {
  const { cluster, leader } = await up();
  expect(await produce(cluster.brokerAddresses[leader - 1] ?? '', 'acknowledged', -1)).toBe(ErrorCode.NONE);
  await fault(cluster, 'add', 'power-loss', '--broker', 'all');
  await Promise.all(cluster.ready.brokers.map(({ id }) => cluster.broker('start', id)));
  await cluster.until('a leader', (status) => (partitionOf(status)?.leader ?? -1) > 0);
  expect(await values(cluster)).toEqual([]);
});

test('an injected network delay and clock skew survive a broker restart, and the delay ends when cleared', async () => {
  const { cluster } = await up('--brokers', '1');
  const address = cluster.brokerAddresses[0] ?? '';
  const timed = async (): Promise<number> => {
    const beginMs = performance.now();
    expect(await produce(address, 'x', -1)).toBe(ErrorCode.NONE);
    return performance.now() - beginMs;
  };
  await fault(cluster, 'add', 'delay', '--broker', '1', '--peer', 'clients', '--ms', '150');
  await fault(cluster, 'add', 'clock-skew', '--broker', '1', '--offset-ms', '3600000');
  expect(await timed()).toBeGreaterThan(300);
  await cluster.broker('kill', 1);
  await cluster.broker('start', 1);
  expect(await timed()).toBeGreaterThan(300);
  expect(await fault(cluster, 'list')).toMatch(/fault-1 .*delayed by 150 ms[^]*fault-2 .*3600 s ahead/);
  await fault(cluster, 'heal', 'fault-1');
  // While the delay is active, every request takes over 300 ms, so one faster request proves that the delay has ended.
  // Retry, because a busy machine may slow down any single request.
  await eventually('a request is not delayed', async () => (await timed()) < 300);
});

test.each([
  [['add', 'cut'], 'fault add needs --broker ID'],
  [['add', 'cut', '--broker', 'first'], '--broker must be the id of a broker'],
  [['add', 'melt', '--broker', '1'], 'there is no fault "melt"'],
  [['add', 'cut', '--broker', '1', '--ms', '5'], 'fault cut does not take --ms'],
  [['add', 'delay', '--broker', '1'], 'fault delay needs --ms'],
  [['add', 'cut', '--broker', '1', '--direction', 'up'], 'both, in or out'],
  [['heal'], 'needs a fault id or --all'],
  [['heal'], 'needs a fault id or --all'],
  [['mend'], 'it has add, list, heal, drop'],
])('fault %j is refused with an error that names the problem', async (args, message) => {
  const result = await runHighwaterCli('fault', ...args);
  expect(result.code).toBe(2);
  expect(result.stderr).toContain(message);
});
