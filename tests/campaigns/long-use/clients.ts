// The third-party clients of the long-use campaign. They share no code with the app, and keep their own count of the
// records that were acknowledged and never read.

import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs, { Kafka, logLevel, Partitioners, type Consumer } from 'kafkajs';
import { eventually } from '../../support/cluster.ts';

export const clientTopic = { topic: 'purchases', partitions: 3, replicationFactor: 3 };
const acksByClientId = { 'web-shop': 1, ledger: -1 };
const sendIntervalMs = 100;

export type ClientLoss = {
  /** The records that were acknowledged to the client, and are not in the log. */
  lost: number;
  /** The missing records whose request timed out. A broker may have acknowledged them after the client gave up. */
  timedOut: number;
};

/** One producer's writes to one partition. Each record is sent once, so its number identifies one request. */
type Stream = {
  readonly clientId: string;
  readonly unsettled: Map<number, keyof ClientLoss>;
  readonly read: Set<number>;
  next: number;
  lastRead: number;
};

export class AttachedClients {
  readonly #brokers: string[];
  readonly #streams: Stream[] = [];
  readonly #loops: Promise<void>[] = [];
  #consumer: Consumer | null = null;
  #isStopped = false;

  constructor(bootstrap: string) {
    this.#brokers = bootstrap.split(',');
    for (const [clientId, acks] of Object.entries(acksByClientId))
      for (let partition = 0; partition < clientTopic.partitions; partition++)
        this.#loops.push(this.#produce(clientId, acks, partition));
    this.#loops.push(this.#consume());
  }

  /** Waits until the consumer has read past every record sent so far, and returns the losses since the last call. */
  async takeLosses(timeoutMs: number): Promise<ReadonlyMap<string, ClientLoss>> {
    const marks = this.#streams.map((stream) => ({ stream, mark: stream.next }));
    const hasCaughtUp = () => marks.every(({ stream, mark }) => stream.lastRead >= mark);
    await eventually('the consumer reads new records of every producer', hasCaughtUp, timeoutMs);
    const losses = new Map<string, ClientLoss>();
    for (const { stream, mark } of marks) {
      const loss = losses.get(stream.clientId) ?? { lost: 0, timedOut: 0 };
      losses.set(stream.clientId, loss);
      for (const [number, outcome] of stream.unsettled) {
        if (number >= mark) continue;
        if (!stream.read.delete(number)) loss[outcome] += 1;
        stream.unsettled.delete(number);
      }
    }
    return losses;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all([this.#consumer?.disconnect(), ...this.#loops]);
  }

  #createClient(clientId: string, requestTimeout: number): Kafka {
    const retry = { retries: 3, initialRetryTime: 100, maxRetryTime: 300 };
    return new Kafka({ clientId, brokers: this.#brokers, logLevel: logLevel.NOTHING, requestTimeout, retry });
  }

  async #produce(clientId: string, acks: number, partition: number): Promise<void> {
    const stream: Stream = { clientId, unsettled: new Map(), read: new Set(), next: 0, lastRead: -1 };
    const key = String(this.#streams.push(stream) - 1);
    const options = { createPartitioner: Partitioners.DefaultPartitioner, retry: { retries: 0 } };
    while (!this.#isStopped) {
      const producer = this.#createClient(clientId, 30_000).producer(options);
      try {
        await producer.connect();
        while (!this.#isStopped) {
          const number = stream.next++;
          await producer.send({ topic: clientTopic.topic, acks, messages: [{ partition, key, value: `${number}` }] });
          stream.unsettled.set(number, 'lost');
          await sleep(sendIntervalMs);
        }
      } catch (error) {
        if (/Produce.* timed out/.test(String(error))) stream.unsettled.set(stream.next - 1, 'timedOut');
        await sleep(sendIntervalMs);
      }
      await producer.disconnect();
    }
  }

  async #consume(): Promise<void> {
    while (!this.#isStopped) {
      const consumer = this.#createClient('audit', 15_000).consumer({
        groupId: 'audit',
        sessionTimeout: 10_000,
        rebalanceTimeout: 10_000,
        heartbeatInterval: 1000,
        maxWaitTimeInMs: 200,
        retry: { retries: 20, maxRetryTime: 300, restartOnFailure: () => Promise.resolve(false) },
      });
      this.#consumer = consumer;
      const ended = new Promise((resolve) => consumer.on(consumer.events.DISCONNECT, resolve));
      try {
        await consumer.connect();
        await consumer.subscribe({ topic: clientTopic.topic, fromBeginning: true });
        await consumer.run({
          eachMessage: ({ message }) => Promise.resolve(this.#markRead(String(message.key), String(message.value))),
        });
        if (!this.#isStopped) await ended;
      } catch {
        await sleep(sendIntervalMs);
      }
      await consumer.disconnect();
    }
  }

  #markRead(key: string, value: string): void {
    const stream = this.#streams[Number(key)];
    if (stream === undefined) return;
    stream.read.add(Number(value));
    stream.lastRead = Math.max(stream.lastRead, Number(value));
  }
}

export type ClientMetadata = {
  readonly brokerIds: readonly number[];
  readonly partitionCounts: ReadonlyMap<string, number>;
  readonly underReplicated: number;
  /** The partitions that have fewer in-sync replicas than min.insync.replicas. */
  readonly belowMinimum: number;
  /** The same counts without the internal topics and those of drills, which the screens hide. */
  readonly own: { readonly underReplicated: number; readonly belowMinimum: number };
};

/** Requests the metadata from one broker. kafkajs would choose any, and a broker that is cut off has stale metadata. */
export async function fetchMetadata(address: string): Promise<ClientMetadata> {
  const { hostname, port } = new URL(`kafka://${address}`);
  const admin = new Kafka({
    clientId: 'witness',
    brokers: [address],
    logLevel: logLevel.NOTHING,
    requestTimeout: 5000,
    retry: { retries: 0 },
    socketFactory: ({ onConnect }) => connect(Number(port), hostname, onConnect),
  }).admin();
  try {
    await admin.connect();
    const { brokers } = await admin.describeCluster();
    const { topics } = await admin.fetchTopicMetadata();
    // kafkajs rejects a request for no resources.
    const { resources } =
      topics.length === 0
        ? { resources: [] }
        : await admin.describeConfigs({
            includeSynonyms: false,
            resources: topics.map(({ name }) => ({
              type: kafkajs.ConfigResourceTypes.TOPIC,
              name,
              configNames: ['min.insync.replicas'],
            })),
          });
    const minimums = new Map(resources.map((each) => [each.resourceName, Number(each.configEntries[0]?.configValue)]));
    const count = (among: typeof topics) => ({
      belowMinimum: among.flatMap(({ name, partitions }) =>
        partitions.filter(({ isr }) => isr.length < (minimums.get(name) ?? 1)),
      ).length,
      underReplicated: among.flatMap(({ partitions }) =>
        partitions.filter(({ isr, replicas }) => isr.length < replicas.length),
      ).length,
    });
    return {
      ...count(topics),
      own: count(topics.filter(({ name }) => !/^(_|drill-)/.test(name))),
      brokerIds: brokers.map(({ nodeId }) => nodeId),
      partitionCounts: new Map(topics.map((topic) => [topic.name, topic.partitions.length])),
    };
  } finally {
    await admin.disconnect();
  }
}
