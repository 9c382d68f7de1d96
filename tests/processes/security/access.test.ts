// Tests ACLs on real brokers. An ACL must allow only its own principal, replication must keep working, and the cluster
// must refuse a configuration that would lock out its own nodes.

import kafkajs, { Kafka, logLevel } from 'kafkajs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import { defaultPrincipalData } from '../../../main/wire/protocol/messages/embedded-messages.ts';
import { envelopeApi } from '../../../main/wire/protocol/messages/envelope.ts';
import { encodeRequest, readResponseHeader } from '../../../main/wire/protocol/headers.ts';
import { WireReader } from '../../../main/wire/protocol/wire-reader.ts';
import { authorizerConfig, eventually, runHighwaterCli, TestCluster } from '../../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';
import { RawClient } from '../../support/raw-client.ts';

// These constants cannot be imported by name, because Node does not detect them as exports of the CommonJS module.
const { AclOperationTypes, AclPermissionTypes, AclResourceTypes, ResourcePatternTypes } = kafkajs;

const createVersion = 7;

let cluster: TestCluster;
let kafka: Kafka;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral', '--config', authorizerConfig);
  kafka = createKafkaJsClient(cluster.ready.bootstrap);
});

afterAll(async () => {
  await cluster.down();
});

/**
 * Sends CreateTopics to the controller in an Envelope on behalf of user `name`, as a forwarding broker would, and
 * returns the error code.
 */
async function createAs(name: string, topic: string): Promise<number> {
  const request = { topics: [{ name: topic, numPartitions: 1, replicationFactor: 3 }], timeoutMs: 5000 };
  const { chunks } = encodeRequest(createTopicsApi, createVersion, { correlationId: 1, clientId: 'test' }, request);
  const principal = defaultPrincipalData.encodeToBuffer(0, { type: 'User', name, tokenAuthenticated: false });
  for (const { host, controllerPort } of cluster.ready.brokers) {
    const client = await RawClient.connect(`${host}:${controllerPort}`);
    const { errorCode, responseData } = await client.request(envelopeApi, 0, {
      requestData: Buffer.concat(chunks).subarray(4),
      requestPrincipal: Buffer.concat([Buffer.alloc(2), principal]),
      clientHostAddress: Buffer.from([10, 0, 0, 1]),
    });
    client.close();
    if (errorCode === ErrorCode.NOT_CONTROLLER || responseData === null) continue;
    const reader = new WireReader(responseData);
    readResponseHeader(reader, createTopicsApi, createVersion);
    return createTopicsApi.response.decode(reader, createVersion).topics[0]?.errorCode ?? -1;
  }
  throw new Error('no controller is active');
}

const entry = {
  resourceType: AclResourceTypes.TOPIC,
  resourceName: 'orders',
  resourcePatternType: ResourcePatternTypes.PREFIXED,
  principal: 'User:alice',
  host: '10.0.0.1',
  operation: AclOperationTypes.CREATE,
  permissionType: AclPermissionTypes.ALLOW,
};

test('with an authorizer, replication works and the super user can produce and consume', async () => {
  await createTopic(kafka, 'plain', 2);
  const producer = await startRetryingProducer(kafka);
  await producer.send({ topic: 'plain', acks: -1, messages: [{ value: 'one' }, { value: 'two' }] });
  await producer.disconnect();
  const read = await readAllRecords(kafka, 'plain');
  expect(read.map(({ value }) => value).sort()).toEqual(['one', 'two']);
});

test('an ACL allows only its principal and its resources, until it is deleted', async () => {
  expect(await createAs('alice', 'orders-1')).toBe(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
  const admin = kafka.admin();
  await admin.connect();
  await admin.createAcls({ acl: [entry] });
  expect(await createAs('alice', 'orders-1')).toBe(ErrorCode.NONE);
  expect(await createAs('bob', 'orders-2')).toBe(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
  expect(await createAs('alice', 'bills')).toBe(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
  const { filterResponses } = await admin.deleteAcls({ filters: [{ ...entry }] });
  expect(filterResponses[0]?.matchingAcls).toHaveLength(1);
  expect(await createAs('alice', 'orders-3')).toBe(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
  await admin.disconnect();
});

test('ACLs survive a broker kill and restart', async () => {
  const admin = kafka.admin();
  await admin.connect();
  await admin.createAcls({ acl: [entry] });
  await admin.disconnect();
  const killed = await runHighwaterCli('broker', 'kill', '1', '--data', cluster.ready.dataDir);
  expect(killed.code).toBe(0);
  const started = await runHighwaterCli('broker', 'start', '1', '--data', cluster.ready.dataDir);
  expect(started.code).toBe(0);
  const aclAdmin = createKafkaJsClient(cluster.brokerAddresses[0] ?? '').admin();
  await aclAdmin.connect();
  const { resources } = await aclAdmin.describeAcls({ ...entry, principal: 'User:alice' });
  expect(resources).toMatchObject([{ resourceName: 'orders', acls: [{ principal: 'User:alice', host: '10.0.0.1' }] }]);
  await aclAdmin.disconnect();
});

test('the cluster refuses to start if super.users omits the principal of its own nodes', async () => {
  const failed = await runHighwaterCli(
    'up',
    '--ephemeral',
    '--brokers',
    '1',
    '--port',
    '0',
    '--config',
    authorizerConfig,
    '--config',
    'super.users=User:admin',
  );
  expect(failed.code).not.toBe(0);
  expect(failed.stderr + failed.stdout).toContain('super.users does not include User:ANONYMOUS');
});

test('authenticated users can do exactly what their ACLs allow', async () => {
  const secured = await TestCluster.up(
    '--ephemeral',
    '--config',
    authorizerConfig,
    '--sasl',
    '--user',
    'alice:a',
    '--user',
    'bob:b',
  );
  try {
    const admin = createKafkaJsClient(secured.ready.bootstrap).admin();
    await admin.connect();
    for (const topic of ['orders', 'bills']) {
      await admin.createTopics({ topics: [{ topic, numPartitions: 1, replicationFactor: 3 }], waitForLeaders: true });
    }
    const right = { ...entry, host: '*', resourcePatternType: ResourcePatternTypes.LITERAL };
    await admin.createAcls({
      acl: [
        { ...right, operation: AclOperationTypes.WRITE },
        { ...right, operation: AclOperationTypes.READ, principal: 'User:bob' },
        {
          ...right,
          resourceType: AclResourceTypes.GROUP,
          resourceName: 'readers',
          operation: AclOperationTypes.READ,
          principal: 'User:bob',
        },
      ],
    });
    const brokers = (secured.ready.securedBootstrap ?? '').split(',');
    const as = (username: string, password: string): Kafka =>
      new Kafka({
        clientId: username,
        brokers,
        sasl: { mechanism: 'plain', username, password },
        logLevel: logLevel.NOTHING,
        retry: { retries: 3, initialRetryTime: 50 },
      });
    await secured.untilMetadataPropagated();
    const alice = as('alice', 'a').producer({ allowAutoTopicCreation: false });
    await alice.connect();
    await alice.send({ topic: 'orders', acks: -1, messages: [{ value: 'one' }] });
    await expect(alice.send({ topic: 'bills', messages: [{ value: 'x' }] })).rejects.toThrow(/authoriz/i);
    await alice.disconnect();

    const bob = as('bob', 'b').producer({ allowAutoTopicCreation: false });
    await bob.connect();
    await expect(bob.send({ topic: 'orders', messages: [{ value: 'x' }] })).rejects.toThrow(/authoriz/i);
    await bob.disconnect();
    const bobAdmin = as('bob', 'b').admin();
    await bobAdmin.connect();
    expect(await bobAdmin.listTopics()).toEqual(['orders']);
    await bobAdmin.disconnect();
    const read: string[] = [];
    const consumer = as('bob', 'b').consumer({ groupId: 'readers' });
    await consumer.connect();
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({
      eachMessage: ({ message }) => {
        read.push(message.value?.toString() ?? '');
        return Promise.resolve();
      },
    });
    await eventually('bob reads what alice wrote', () => read.includes('one'));
    await consumer.disconnect();
    await admin.disconnect();
  } finally {
    await secured.down();
  }
});
