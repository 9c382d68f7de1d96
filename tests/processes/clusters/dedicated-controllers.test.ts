// A cluster whose controllers are processes of their own.

import { afterAll, expect, test } from 'vitest';
import { createTemporaryDirectory, runHighwaterCli, TestCluster } from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';

const directory = createTemporaryDirectory();
let cluster: TestCluster | undefined;

afterAll(async () => {
  await cluster?.down();
  directory.remove();
});

test('a dedicated controller is hidden from clients, outlives two of three brokers, and is remembered', async () => {
  cluster = await TestCluster.up('--data', directory.path, '--controllers', '1', '--topic', 'orders:3:3');
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
  const { brokers } = await admin.describeCluster().finally(() => admin.disconnect());
  expect(brokers.map(({ nodeId }) => nodeId).sort()).toEqual([1, 2, 3]);

  await Promise.all([cluster.broker('kill', 1), cluster.broker('kill', 2)]);
  const status = await cluster.until('broker 3 leads every partition', ({ partitions }) =>
    partitions.every(({ leader }) => leader === 3),
  );
  expect(status.partitions).toHaveLength(3);
  expect(status.controllers).toMatchObject([{ id: 101, role: 'active', registration: null }]);
  expect((await runHighwaterCli('broker', 'kill', '101', '--data', directory.path)).stdout).toBe(
    'controller 101 killed\n',
  );
  expect(await cluster.down()).toBe(0);

  const refused = await runHighwaterCli('up', '--data', directory.path, '--controllers', '3');
  expect(refused.stderr).toContain('holds a cluster with 1 dedicated controller, not 3');
  cluster = await TestCluster.up('--data', directory.path);
  expect(await cluster.status()).toMatchObject({ controllers: [{ id: 101 }], quorum: { leader: 101 } });
});
