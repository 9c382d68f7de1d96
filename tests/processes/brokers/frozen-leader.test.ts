// Tests a leader that is frozen while another leader is elected. When it resumes, it still believes that it leads. It
// must not acknowledge an acks=all write, and it must truncate the records that only it has appended.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { buildBatch } from '../../../main/wire/records/batch-builder.ts';
import { TestCluster, type ClusterStatusJson } from '../../support/cluster.ts';
import { createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';
import { RawClient } from '../../support/raw-client.ts';

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral');
});

afterAll(async () => {
  await cluster.down();
});

const topic = 'ledger';
const partitionOf = (status: ClusterStatusJson) => status.partitions.find((each) => each.topic === topic);

function produce(client: RawClient, text: string, acks: number): Promise<number> {
  const records = buildBatch({}, [{ key: null, value: Buffer.from(text), timestamp: Date.now() }]);
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  return client
    .request(produceApi, 9, { acks, timeoutMs: 3000, topicData })
    .then((response) => response.responses[0]?.partitionResponses[0]?.errorCode ?? -1);
}

test('a frozen leader that resumes after an election does not acknowledge a pending acks=all write', async () => {
  const admin = await RawClient.connect(cluster.brokerAddresses[0] ?? '');
  await admin.request(createTopicsApi, 7, {
    topics: [{ name: topic, numPartitions: 1, replicationFactor: 3 }],
    timeoutMs: 5000,
  });
  admin.close();
  const before = partitionOf(await cluster.until('three in sync', (status) => partitionOf(status)?.isr.length === 3));
  await cluster.untilMetadataPropagated();
  const oldLeader = before?.leader ?? 0;
  const address = cluster.brokerAddresses[oldLeader - 1] ?? '';
  const client = await RawClient.connect(address);
  expect(await produce(client, 'before', -1)).toBe(0);

  await cluster.broker('pause', oldLeader);
  // The request waits in the frozen broker's socket, so the broker can handle it before learning of the election.
  const stale = produce(client, 'stale', -1).catch(() => -1);
  const after = partitionOf(
    await cluster.until(
      'another leader',
      (status) => (partitionOf(status)?.leader ?? oldLeader) !== oldLeader && partitionOf(status)?.leader !== -1,
    ),
  );
  expect(after?.leaderEpoch).toBeGreaterThan(before?.leaderEpoch ?? 0);
  await cluster.untilMetadataPropagated();
  const newLeader = await RawClient.connect(cluster.brokerAddresses[(after?.leader ?? 1) - 1] ?? '');
  expect(await produce(newLeader, 'after', -1)).toBe(0);
  await cluster.broker('resume', oldLeader);

  expect(await stale).not.toBe(0);
  await cluster.until('the old leader is back in sync', (status) => partitionOf(status)?.isr.length === 3);
  const values = (await readAllRecords(createKafkaJsClient(cluster.ready.bootstrap), topic)).map(
    (record) => record.value,
  );
  expect(values).toEqual(['before', 'after']);
  client.close();
  newLeader.close();
});
