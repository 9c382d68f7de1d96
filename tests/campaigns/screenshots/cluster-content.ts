// Fills the clusters for the screenshots with sample content, such as topics, groups, transactions, users and ACLs.

import { setTimeout as pause } from 'node:timers/promises';
import { CompressionTypes, type Consumer, type Kafka } from 'kafkajs';
import type { AclView, QuotaEntityView, QuotaKey } from '../../../main/contract/endpoints/access.ts';
import type { WebSocketApiClient } from '../../support/contract-client.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';
import { ShareMember } from '../../support/share-member.ts';

const accounts = 40;
const rounds = 40;
const statement = 'A line of the statement of this account. '.repeat(10);

export async function populateSecuredCluster(client: WebSocketApiClient): Promise<void> {
  for (const user of ['billing', 'reporting', 'checkout']) {
    await client.request('access.setPassword', { user, password: `${user}-secret` });
  }
  const limits: readonly { entity: QuotaEntityView; values: Partial<Record<QuotaKey, number>> }[] = [
    { entity: { clientId: 'reporting' }, values: { consumer_byte_rate: 2_000_000 } },
    { entity: { user: 'checkout' }, values: { producer_byte_rate: 10_000_000, request_percentage: 50 } },
    { entity: { clientId: null }, values: { request_percentage: 200 } },
    { entity: { ip: '192.0.2.7' }, values: { connection_creation_rate: 5 } },
  ];
  for (const { entity, values } of limits) {
    await client.request('access.setQuota', { entity, values: values as Record<QuotaKey, number> });
  }
  const may = (user: string, operation: AclView['operation'], resource: Partial<AclView>): AclView => ({
    principal: `User:${user}`,
    host: '*',
    permission: 'allow',
    operation,
    resourceType: 'topic',
    resourceName: 'orders',
    patternType: 'literal',
    ...resource,
  });
  await client.request('access.createAcls', {
    acls: [
      may('checkout', 'Write', {}),
      may('checkout', 'Write', {
        resourceType: 'transactional-id',
        resourceName: 'checkout-',
        patternType: 'prefixed',
      }),
      may('billing', 'Read', {}),
      may('billing', 'Read', { resourceType: 'group', resourceName: 'billing' }),
      may('billing', 'Write', { resourceName: 'invoices' }),
      may('reporting', 'Read', { resourceName: '*' }),
      may('reporting', 'Read', { resourceType: 'group', resourceName: 'reporting-', patternType: 'prefixed' }),
      may('reporting', 'Read', { resourceName: 'salaries', permission: 'deny' }),
    ],
  });
}

/** Creates topics, groups and open transactions. Returns a function that disconnects their clients. */
export async function populateScreenshotCluster(bootstrap: string): Promise<() => Promise<void>> {
  const kafka = createKafkaJsClient(bootstrap, 'accounts');
  const admin = kafka.admin();
  await admin.connect();
  await admin.createTopics({
    waitForLeaders: true,
    topics: [
      { topic: 'transfers', numPartitions: 3, replicationFactor: 3 },
      {
        topic: 'balances',
        numPartitions: 2,
        replicationFactor: 3,
        configEntries: [
          { name: 'cleanup.policy', value: 'compact' },
          // Use Kafka's minimum segment size, so that there are closed segments to show.
          { name: 'segment.bytes', value: '1048576' },
        ],
      },
      { topic: 'clicks', numPartitions: 12, replicationFactor: 2 },
      { topic: 'audit.log', numPartitions: 1, replicationFactor: 3 },
    ],
  });
  await fillTransfers(kafka);
  await fillBalances(kafka);
  await leaveUnreadRecords(bootstrap);
  const member = await ShareMember.join(bootstrap, 'couriers', 'transfers');
  const readers = [...(await growGroup(bootstrap)), await startSlowReader(bootstrap)];
  const openTransactions = await startOpenTransactions(kafka);
  await admin.disconnect();
  return async () => {
    await openTransactions();
    // Ignore a failure to leave the group, because the member's coordinator may have been killed for a screenshot.
    await member.leave().catch(() => undefined);
    await Promise.all(readers.map((reader) => reader.disconnect()));
  };
}

/** Creates a group that has a lag and no members. kafkajs joins the group to set its offsets, so it appears as a service. */
async function leaveUnreadRecords(bootstrap: string): Promise<void> {
  const admin = createKafkaJsClient(bootstrap, 'fraud-check').admin();
  await admin.connect();
  await admin.setOffsets({ groupId: 'fraud-check', topic: 'transfers', partitions: [{ partition: 0, offset: '3' }] });
  await admin.disconnect();
}

/** Starts three members one after another, so that the group has rebalances to show. */
async function growGroup(bootstrap: string): Promise<Consumer[]> {
  const readers: Consumer[] = [];
  for (const name of ['shipping-1', 'shipping-2', 'shipping-3']) {
    const reader = createKafkaJsClient(bootstrap, name).consumer({ groupId: 'shipping' });
    const isIn = new Promise((resolve) => reader.on('consumer.group_join', resolve));
    await reader.connect();
    await reader.subscribe({ topics: ['clicks'] });
    await reader.run({ eachMessage: () => Promise.resolve() });
    await isIn;
    readers.push(reader);
  }
  return readers;
}

/** Starts a group that is slower than the demo's producer, so that it has a growing lag to show. */
async function startSlowReader(bootstrap: string): Promise<Consumer> {
  const reader = createKafkaJsClient(bootstrap, 'invoicing').consumer({
    groupId: 'invoicing',
    maxBytesPerPartition: 8192,
  });
  await reader.connect();
  await reader.subscribe({ topics: ['orders'] });
  await reader.run({ eachMessage: () => pause(10) });
  return reader;
}

/** Kafka's default maximum transaction timeout. The transactions must stay open until the screenshots are finished. */
const transactionTimeout = 900_000;

/** Opens two transactions, which block read_committed consumers. Returns a function that aborts them. */
async function startOpenTransactions(kafka: Kafka): Promise<() => Promise<void>> {
  const ends = await Promise.all(
    ['settlement-eu', 'settlement-us'].map(async (transactionalId, index) => {
      const producer = kafka.producer({
        transactionalId,
        transactionTimeout,
        maxInFlightRequests: 1,
        idempotent: true,
      });
      await producer.connect();
      const transaction = await producer.transaction();
      const messages = Array.from({ length: 5 + 8 * index }, (_, number) => ({
        key: `account-${number}`,
        value: JSON.stringify({ settled: number }),
      }));
      await transaction.send({ topic: 'transfers', messages });
      return async () => {
        await transaction.abort();
        await producer.disconnect();
      };
    }),
  );
  return async () => {
    await Promise.all(ends.map((end) => end()));
  };
}

/** Writes transactions, aborting every third one. */
async function fillTransfers(kafka: Kafka): Promise<void> {
  const producer = kafka.producer({ transactionalId: 'transfers-1', maxInFlightRequests: 1, idempotent: true });
  await producer.connect();
  for (let number = 0; number < 30; number++) {
    const transaction = await producer.transaction();
    await transaction.send({
      topic: 'transfers',
      messages: ['debit', 'credit'].map((leg, index) => ({
        key: `account-${(number * 7 + index * 13) % accounts}`,
        value: JSON.stringify({ transfer: 4_000 + number, leg, amount: 25 + number * 3, currency: 'EUR' }),
        headers: { trace: `t-${number}` },
      })),
    });
    if (number % 3 === 2) await transaction.abort();
    else await transaction.commit();
  }
  await producer.disconnect();
}

async function fillBalances(kafka: Kafka): Promise<void> {
  const producer = kafka.producer({ idempotent: true });
  await producer.connect();
  for (let round = 0; round < rounds; round++) {
    await producer.send({
      topic: 'balances',
      compression: round % 4 === 0 ? CompressionTypes.GZIP : CompressionTypes.None,
      messages: Array.from({ length: 200 }, (_, index) => ({
        key: `account-${index % accounts}`,
        // In the last round, write a tombstone for every tenth account.
        value:
          round === rounds - 1 && index % 10 === 0
            ? null
            : JSON.stringify({ balance: round * 17 + index, round, statement }),
      })),
    });
  }
  await producer.disconnect();
}
