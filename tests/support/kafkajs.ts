// kafkajs helpers. Tests use kafkajs as an independent client to verify Highwater's behavior.

import { connect } from 'node:net';
import { Kafka, logLevel, type Admin, type Consumer, type Producer } from 'kafkajs';
import { eventually, watchEphemeralCluster } from './cluster.ts';
// A campaign has no setup file, and Node.js would warn about the negative delay of this timer.
import './kafkajs-idle-timer.mjs';

/**
 * A client of an ephemeral cluster opens no connection after that cluster has ended. kafkajs can keep retrying after
 * `disconnect`, and would otherwise join a later test's cluster that gets the same ports.
 */
export function createKafkaJsClient(bootstrap: string, clientId = 'test'): Kafka {
  const hasEnded = watchEphemeralCluster(bootstrap);
  return new Kafka({
    clientId,
    brokers: bootstrap.split(','),
    logLevel: logLevel.NOTHING,
    connectionTimeout: 1000,
    requestTimeout: 3000,
    retry: { retries: 100, initialRetryTime: 50, maxRetryTime: 300 },
    ...(hasEnded && {
      socketFactory({ host, port, onConnect }) {
        if (hasEnded()) throw new Error('The cluster of this client has ended.');
        return connect({ host, port }, onConnect);
      },
    }),
  });
}

/** Connects an idempotent producer that retries indefinitely. */
export async function startRetryingProducer(kafka: Kafka): Promise<Producer> {
  const producer = kafka.producer({
    idempotent: true,
    maxInFlightRequests: 1,
    allowAutoTopicCreation: false,
    retry: { retries: Number.MAX_SAFE_INTEGER, initialRetryTime: 50, maxRetryTime: 300 },
  });
  await producer.connect();
  return producer;
}

export async function createTopic(
  kafka: Kafka,
  topic: string,
  numPartitions: number,
  replicationFactor = 3,
): Promise<void> {
  const admin = kafka.admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic, numPartitions, replicationFactor }], waitForLeaders: true });
  await admin.disconnect();
}

export type ConsumedRecord = {
  readonly partition: number;
  readonly offset: number;
  readonly key: string | null;
  readonly value: string;
};

const leadershipErrors = ['LEADER_NOT_AVAILABLE', 'NOT_LEADER_FOR_PARTITION'];

/**
 * Returns the last stable offset of each partition, which is the high watermark unless a transaction is open. It
 * retries on leadership errors, which are normal right after an election and which kafkajs does not retry itself.
 */
async function fetchHighWatermarks(admin: Admin, topic: string): Promise<Map<number, number>> {
  let ends = new Map<number, number>();
  await eventually(`the leaders of ${topic} know its end`, async () => {
    try {
      ends = new Map((await admin.fetchTopicOffsets(topic)).map((each) => [each.partition, Number(each.high)]));
      return true;
    } catch (error) {
      if (leadershipErrors.includes((error as { type?: string }).type ?? '')) return false;
      throw error;
    }
  });
  return ends;
}

/**
 * Reads a topic with read_committed, from the beginning until at least each partition's last stable offset at the time
 * of the call.
 */
export async function readAllRecords(
  kafka: Kafka,
  topic: string,
  groupId = `reader-${Math.random()}`,
): Promise<ConsumedRecord[]> {
  const admin = kafka.admin();
  await admin.connect();
  const ends = await fetchHighWatermarks(admin, topic);
  await admin.disconnect();
  const records: ConsumedRecord[] = [];
  const open = new Set([...ends].filter(([, end]) => end > 0).map(([partition]) => partition));
  if (open.size === 0) return records;
  const consumer: Consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await new Promise<void>((resolve, reject) => {
    consumer.on(consumer.events.CRASH, ({ payload }) => {
      if (!payload.restart) reject(payload.error);
    });
    // kafkajs skips `eachBatch` for a batch of only transaction markers or aborted records, but still emits this event.
    consumer.on(consumer.events.END_BATCH_PROCESS, ({ payload: { partition, lastOffset } }) => {
      if (Number(lastOffset) + 1 >= (ends.get(partition) ?? 0)) open.delete(partition);
      if (open.size === 0) resolve();
    });
    consumer
      .run({
        eachBatch: ({ batch }) => {
          for (const message of batch.messages) {
            records.push({
              partition: batch.partition,
              offset: Number(message.offset),
              key: message.key?.toString() ?? null,
              value: message.value?.toString() ?? '',
            });
          }
          return Promise.resolve();
        },
      })
      .catch(reject);
  });
  await consumer.disconnect();
  return records;
}
