// A service that reads and writes on the simulated brokers, with the producers that feed it. It keeps its own account
// of the inputs whose results it gave up on.

import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { fetchFromLeader } from '../../../main/cluster/client/leader-fetch.ts';
import { trackTransactions } from '../../../main/cluster/client/transactions.ts';
import { BatchingProducer } from '../../../main/drills/clients/client-producer.ts';
import { kafkaDefaults } from '../../../main/drills/clients/producer-presets.ts';
import { pause } from '../../../main/runtime/pause.ts';
import type { Runtime } from '../../../main/runtime/runtime.ts';
import type { NodeEndpoint } from '../../../main/wire/net/node-connections.ts';
import { offsetCommitApi } from '../../../main/wire/protocol/messages/offset-commit.ts';
import { iterateBatches } from '../../../main/wire/records/record-batch.ts';
import { readBatchRecords, type StoredRecord } from '../../../main/wire/records/record.ts';
import { TransactionSender } from '../statements/transaction-sender.ts';
import { outputSuffixes, type Actions, type Behavior } from './service-kinds.ts';

export const partitionCount = 3;
const partitions = [...Array.from({ length: partitionCount }).keys()];
const requestTimeoutMs = 3000;
const ignore = (): void => undefined;
const toBytes = (text: string | null): Buffer | null => (text === null ? null : Buffer.from(text));

type Send = (
  topic: string,
  key: string | null,
  value: string,
  options?: { readonly timestamp?: number; readonly isAborted?: boolean },
) => Promise<boolean>;
type Fetched = { readonly topic: string; readonly partition: number; readonly record: StoredRecord };

export class SimulatedService {
  readonly description: { readonly name: string } & Readonly<Record<'inputTopics' | 'outputTopics', readonly string[]>>;
  /** The inputs whose sends failed, as `topic-partition@offset`. Such a result may still have been stored. */
  readonly givenUp = new Set<string>();
  /** The wall-clock time at which each failed send was made, by the value of its record. */
  readonly failedSendsMs = new Map<string, number>();
  readonly #behavior: Behavior;
  readonly #queue: Fetched[] = [];
  readonly #positions = new Map<string, number>();
  #sendCount = 0;

  constructor(name: string, behavior: Behavior) {
    this.#behavior = behavior;
    this.description = {
      name,
      inputTopics: behavior.hasPartners ? [`${name}-in`, `${name}-partners`] : [`${name}-in`],
      outputTopics: outputSuffixes.map((suffix) => `${name}-${suffix}`),
    };
  }

  /** The service runs until its simulation ends. Its inputs come from another process. */
  async start(runtime: Runtime, feeder: Runtime, bootstrap: readonly NodeEndpoint[]): Promise<void> {
    const { name, inputTopics } = this.description;
    const { isTransactional = false, deliveryTimeoutMs = 120_000 } = this.#behavior;
    const connect = (own = runtime): ClusterClient =>
      new ClusterClient({
        runtime: own,
        bootstrap,
        clientId: own === feeder ? `${name}-feed` : name,
        requestTimeoutMs,
      });
    const createSend = (own: Runtime, timeoutMs: number, transactionalTopic: string | null): Promise<Send> =>
      transactionalTopic === null
        ? this.#createProducer(own, connect(own), timeoutMs)
        : createTransactionalProducer(own, connect(own), transactionalTopic);
    const feed = await createSend(feeder, 120_000, isTransactional ? `${name}-in` : null);
    const feedPartner = this.#behavior.hasPartners ? await createSend(feeder, 2000, null) : null;
    void this.#process(runtime, await createSend(runtime, deliveryTimeoutMs, isTransactional ? `${name}-out` : null));
    for (const topic of inputTopics) for (const each of partitions) void this.#fetch(runtime, connect(), topic, each);
    void this.#commit(runtime, connect());
    void this.#feed(feeder, feed, feedPartner);
  }

  /** Counts the failed sends whose records are in no log. A send can fail although its record was stored. */
  async countUnstoredSends(client: ClusterClient): Promise<number> {
    const unstored = new Set(this.failedSendsMs.keys());
    await client.refresh(this.description.outputTopics);
    for (const topic of this.description.outputTopics)
      for (const partition of partitions)
        for (let offset = 0; unstored.size > 0;) {
          const [outcome] = await fetchFromLeader(client, {
            leader: client.leaderOf(topic, partition),
            topic,
            isolation: 'read_uncommitted',
            ranges: [{ partition, offset, maxBytes: 1_000_000 }],
            maxBytes: 1_000_000,
            maxWaitMs: 0,
          });
          if (outcome?.kind !== 'records') throw new Error(`${topic}-${partition} could not be read`);
          if (outcome.fetched.records.length === 0) break;
          for (const batch of iterateBatches(outcome.fetched.records)) {
            for (const { value } of readBatchRecords(batch)) unstored.delete(String(value));
            offset = batch.nextOffset;
          }
        }
    return unstored.size;
  }

  async #createProducer(runtime: Runtime, client: ClusterClient, deliveryTimeoutMs: number): Promise<Send> {
    const timeouts = { deliveryTimeoutMs, requestTimeoutMs: Math.min(requestTimeoutMs, deliveryTimeoutMs - 100) };
    const producer = new BatchingProducer({ runtime, client, settings: { ...kafkaDefaults, ...timeouts } });
    await producer.start([...this.description.inputTopics, ...this.description.outputTopics]);
    return (topic, key, value, { timestamp = runtime.clock.wallMs() } = {}) =>
      new Promise((resolve) => {
        const partition = runtime.random.below(partitionCount);
        const record = { topic, partition, timestamp, key: toBytes(key), value: toBytes(value) };
        producer.send(record, ({ type }) => resolve(type === 'acknowledged'));
      });
  }

  async #feed({ clock, random }: Runtime, send: Send, sendPartner: Send | null): Promise<void> {
    const { name } = this.description;
    const { keyOf = (number) => `k-${number}`, isTransactional, sharesOutput } = this.#behavior;
    const intervalMs = 1000 / (5 + random.below(10));
    for (let number = 0; ; number++) {
      const key = keyOf(number);
      if (isTransactional && random.next() < 0.1) await send(`${name}-in`, `a-${number}`, '0', { isAborted: true });
      const sent = send(`${name}-in`, key, String(number));
      if (isTransactional) await sent;
      void sendPartner?.(`${name}-partners`, key, String(number));
      if (sharesOutput && number % 5 === 0) void send(`${name}-out`, `other-${number}`, 'other');
      await pause(clock, intervalMs * (0.5 + random.next()));
    }
  }

  async #fetch({ clock }: Runtime, client: ClusterClient, topic: string, partition: number): Promise<void> {
    for (let offset = 0; ;) {
      const [outcome] = await fetchFromLeader(client, {
        leader: client.leaderOf(topic, partition),
        topic,
        isolation: 'read_committed',
        ranges: [{ partition, offset, maxBytes: 65_536 }],
        maxBytes: 65_536,
        maxWaitMs: 1000,
      });
      if (outcome?.kind !== 'records') {
        await client.refreshAfterFailure([topic]).catch(ignore);
        await pause(clock, 200);
        continue;
      }
      const transactions = trackTransactions(outcome.fetched);
      for (const batch of iterateBatches(outcome.fetched.records)) {
        if (transactions.stateOf(batch, batch.baseOffset) !== 'aborted' && !batch.isControl)
          for (const record of readBatchRecords(batch)) this.#queue.push({ topic, partition, record });
        offset = batch.nextOffset;
      }
    }
  }

  async #process({ clock }: Runtime, send: Send): Promise<void> {
    const { name } = this.description;
    const startMs = clock.monotonicMs();
    for (;;) {
      const next = this.#queue.shift();
      await pause(clock, next === undefined ? 40 : 1);
      if (next === undefined) continue;
      const { key, value, timestamp, offset } = next.record;
      const actions: Actions = {
        elapsedMs: () => clock.monotonicMs() - startMs,
        sleep: (ms) => pause(clock, ms),
        abort: (resultKey) => send(`${name}-out`, resultKey, 'result', { isAborted: true }),
        write: async (resultKey, { topic = 'out', value: text = 'result' } = {}) => {
          const options = this.#behavior.copiesTimestamps ? { timestamp } : {};
          const sentMs = clock.wallMs();
          const numbered = `${text} send${this.#sendCount++}`;
          const isWritten = await send(`${name}-${topic}`, resultKey, numbered, options);
          if (!isWritten && topic !== 'store-changelog') this.failedSendsMs.set(numbered, sentMs);
          if (!isWritten && topic !== 'store-changelog') this.givenUp.add(`${next.topic}-${next.partition}@${offset}`);
          return isWritten;
        },
      };
      const input = { key: key?.toString() ?? null, number: Number(value), ageMs: clock.wallMs() - timestamp };
      await this.#behavior.handle(input, actions);
      this.#positions.set(`${next.topic}-${next.partition}`, offset + 1);
    }
  }

  async #commit({ clock }: Runtime, client: ClusterClient): Promise<void> {
    const { name: groupId, inputTopics } = this.description;
    for (;;) {
      await pause(clock, 1000);
      const topics = inputTopics.map((name) => ({
        name,
        partitions: partitions.map((partitionIndex) => ({
          partitionIndex,
          committedOffset: this.#positions.get(`${name}-${partitionIndex}`) ?? 0,
        })),
      }));
      const response = await client
        .coordinatorOf(groupId)
        .then((coordinator) => client.send(coordinator, offsetCommitApi, { groupId, topics }, { version: 8 }))
        .catch(() => null);
      if (response?.topics[0]?.partitions[0]?.errorCode !== 0) client.forgetCoordinator(groupId);
    }
  }
}

async function createTransactionalProducer(runtime: Runtime, client: ClusterClient, topic: string): Promise<Send> {
  await client.refresh([topic]);
  const sender = new TransactionSender(
    { clientId: topic, topic, requestTimeoutMs },
    runtime.clock,
    client,
    ignore,
    ignore,
  );
  await sender.start();
  return (_topic, key, value, { isAborted = false } = {}) =>
    sender.send(runtime.random.below(partitionCount), { key: toBytes(key), value: toBytes(value) }, !isAborted);
}
