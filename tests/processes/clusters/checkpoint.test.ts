// Tests `highwater checkpoint` and its API on real clusters, with kafkajs and the registry's REST API as witnesses.

import kafkajs from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';
import type * as embed from '../../../main/host/embed.ts';
import {
  authorizerConfig,
  createTemporaryDirectory,
  eventually,
  runHighwaterCli,
  TestCluster,
} from '../../support/cluster.ts';
import { createKafkaJsClient, createTopic, readAllRecords, startRetryingProducer } from '../../support/kafkajs.ts';

const { AclOperationTypes, AclPermissionTypes, AclResourceTypes, ResourcePatternTypes } = kafkajs;
const anyAcl = {
  resourceType: AclResourceTypes.ANY,
  resourcePatternType: ResourcePatternTypes.ANY,
  operation: AclOperationTypes.ANY,
  permissionType: AclPermissionTypes.ANY,
};

async function send(bootstrap: string, topic: string, values: readonly string[]): Promise<void> {
  const producer = await startRetryingProducer(createKafkaJsClient(bootstrap));
  await producer.send({ topic, messages: values.map((value) => ({ value })) });
  await producer.disconnect();
}

const readValues = async (bootstrap: string) =>
  (await readAllRecords(createKafkaJsClient(bootstrap), 'orders')).map(({ offset, value }) => `${offset}=${value}`);

/** Adds a topic, a record, a committed offset, an ACL and a schema. */
async function change(cluster: TestCluster, name: string, offset: number): Promise<void> {
  const { bootstrap, schemaRegistryUrl } = cluster.ready;
  const kafka = createKafkaJsClient(bootstrap);
  await createTopic(kafka, name, 1, 1);
  await send(bootstrap, 'orders', [name]);
  const admin = kafka.admin();
  await admin.connect();
  await admin.setOffsets({ groupId: 'billing', topic: 'orders', partitions: [{ partition: 0, offset: `${offset}` }] });
  const resource = { resourceType: AclResourceTypes.TOPIC, resourceName: name };
  const rule = { principal: 'User:ann', host: '*', operation: AclOperationTypes.READ };
  const kinds = { resourcePatternType: ResourcePatternTypes.LITERAL, permissionType: AclPermissionTypes.ALLOW };
  await admin.createAcls({ acl: [{ ...resource, ...rule, ...kinds }] });
  await admin.disconnect();
  const response = await fetch(`${schemaRegistryUrl}/subjects/${name}-value/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema: JSON.stringify({ type: 'fixed', name, size: 1 }) }),
  });
  expect(response.status).toBe(200);
  await cluster.untilMetadataPropagated();
}

async function readState({ ready: { bootstrap, schemaRegistryUrl } }: TestCluster) {
  const admin = createKafkaJsClient(bootstrap).admin();
  await admin.connect();
  const state = {
    clusterId: (await admin.describeCluster()).clusterId,
    topics: (await admin.listTopics()).filter((topic) => !topic.startsWith('_')).sort(),
    values: await readValues(bootstrap),
    offset: (await admin.fetchOffsets({ groupId: 'billing', topics: ['orders'] }))[0]?.partitions[0]?.offset,
    acls: (await admin.describeAcls(anyAcl)).resources.map(({ resourceName }) => resourceName).sort(),
    subjects: await (await fetch(`${schemaRegistryUrl}/subjects`)).json(),
  };
  await admin.disconnect();
  return state;
}

test('a restore brings back the records, topics, offsets, ACLs and schemas at the same addresses, and can be undone', async () => {
  const options = ['--brokers', '1', '--schema-registry', '--config', authorizerConfig];
  const cluster = await TestCluster.up('--ephemeral', ...options);
  onTestFinished(async () => void (await cluster.down()));
  const checkpoint = (...args: string[]) => runHighwaterCli('checkpoint', ...args, '--data', cluster.ready.dataDir);
  await createTopic(createKafkaJsClient(cluster.ready.bootstrap), 'orders', 1, 1);
  await change(cluster, 'early', 0);
  expect(await checkpoint('save', 'clean')).toMatchObject({ code: 0 });
  expect(await checkpoint('save', 'clean')).toMatchObject({ code: 1, stderr: expect.stringContaining('--replace') });
  await change(cluster, 'late', 2);
  const late = await readState(cluster);

  const client = await startRetryingProducer(createKafkaJsClient(cluster.ready.bootstrap, 'checkout'));
  const unconfirmed = await checkpoint('restore', 'clean');
  await client.disconnect();
  expect(unconfirmed.stderr).toMatch(/Stop these clients first.*: checkout\.\n.*add --yes/);
  expect(unconfirmed.code).toBe(2);

  expect(await checkpoint('restore', 'clean', '--yes')).toMatchObject({ code: 0 });
  expect(await readState(cluster)).toEqual({
    clusterId: cluster.ready.clusterId,
    topics: ['early', 'orders'],
    values: ['0=early'],
    offset: '0',
    acls: ['early'],
    subjects: ['early-value'],
  });
  await eventually('the view has the restored topics', async () =>
    (await cluster.status()).partitions.some(({ topic }) => topic === 'early'),
  );
  expect((await cluster.status()).partitions.map(({ topic }) => topic)).not.toContain('late');

  expect(await checkpoint('undo', '--yes')).toMatchObject({ code: 0 });
  expect(await readState(cluster)).toEqual(late);
  expect(await checkpoint('undo', '--yes')).toMatchObject({ code: 1 });
  expect(await checkpoint('delete', 'clean', '--yes')).toMatchObject({ code: 0 });
  expect(JSON.parse((await checkpoint('list', '--json')).stdout)).toEqual({ checkpoints: [], undo: null });
}, 180_000);

test('a restore removes the members that the checkpoint holds, so that a new consumer does not wait for them', async () => {
  const cluster = await TestCluster.up('--ephemeral', '--brokers', '1', '--topic', 'orders:1');
  onTestFinished(async () => void (await cluster.down()));
  const { bootstrap, dataDir } = cluster.ready;
  const kafka = createKafkaJsClient(bootstrap);
  const consumer = kafka.consumer({ groupId: 'billing', sessionTimeout: 600_000, maxWaitTimeInMs: 100 });
  await consumer.subscribe({ topic: 'orders' });
  await consumer.run({ eachMessage: () => Promise.resolve() });
  expect(await runHighwaterCli('checkpoint', 'save', 'joined', '--data', dataDir)).toMatchObject({ code: 0 });
  await consumer.disconnect();
  expect(await runHighwaterCli('checkpoint', 'restore', 'joined', '--yes', '--data', dataDir)).toMatchObject({
    code: 0,
  });
  const admin = kafka.admin();
  const { groups } = await admin.describeGroups(['billing']);
  await admin.disconnect();
  expect(groups).toMatchObject([{ state: 'Empty', members: [] }]);
});

test('the API saves a checkpoint while a broker is dead, and the command restores it while the cluster is stopped', async () => {
  const { startCluster } = (await import(new URL('../../../dist/embed.js', import.meta.url).href)) as typeof embed;
  const { path: dataDir, remove } = createTemporaryDirectory();
  let cluster = await startCluster({ dataDir, topics: ['orders'], users: { ann: 'secret' } });
  onTestFinished(() => cluster.stop().finally(remove));
  const addresses = () => [cluster.view().bootstrap, cluster.view().secured?.bootstrap];
  const before = addresses();
  await send(cluster.bootstrap, 'orders', ['early']);
  await cluster.kill(2);
  await cluster.saveCheckpoint('clean');
  expect(addresses()).toEqual(before);
  expect(await cluster.listCheckpoints()).toMatchObject([{ name: 'clean' }]);
  await send(cluster.bootstrap, 'orders', ['late']);
  await cluster.kill(2);
  await cluster.stop();

  expect(await runHighwaterCli('checkpoint', 'restore', 'clean', '--yes', '--data', dataDir)).toMatchObject({
    code: 0,
  });
  cluster = await startCluster({ dataDir });
  expect(await readValues(cluster.bootstrap)).toEqual(['0=early']);
  await cluster.undoRestore();
  expect((await readValues(cluster.bootstrap)).join()).toContain('late');
}, 180_000);
