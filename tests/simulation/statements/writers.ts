// Simulated producers that keep their own account of every record. They behave like their libraries in the respects that
// the results depend on: the reported name, timestamps in retries, requests in flight, timeouts and partitioning.

import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { BatchingProducer, type ProducerEvent } from '../../../main/drills/clients/client-producer.ts';
import { kafkaDefaults } from '../../../main/drills/clients/producer-presets.ts';
import { pause } from '../../../main/runtime/pause.ts';
import type { Runtime } from '../../../main/runtime/runtime.ts';
import type { NodeEndpoint } from '../../../main/wire/net/node-connections.ts';
import { errorName, isRetriable } from '../../../main/wire/protocol/errors.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { buildBatch, type NewRecord } from '../../../main/wire/records/batch-builder.ts';
import { findNextIntervalMs } from '../../support/untidy-world.ts';
import type { WriterPlan } from './scenario.ts';
import { TransactionSender } from './transaction-sender.ts';

export type Progress = { readonly partition: number; readonly atMs: number };

export type Write = {
  readonly id: string;
  readonly sentMs: number;
  /** Null if each attempt chooses its partition again. */
  partition: number | null;
  rejectedPartition?: number;
  /** The partition on which a record without a fixed one was acknowledged. */
  acknowledgedPartition?: number;
  /** Set if the record was sent more than once. The real libraries do not report this. */
  wasRetried?: boolean;
  doneMs: number;
  /** A write is `rejected` if its last attempt got a final error from a broker, and `abandoned` after any other failure. */
  outcome: 'pending' | 'acknowledged' | 'rejected' | 'abandoned';
};

const softwareNames = { java: 'apache-kafka-java', librdkafka: 'librdkafka', kafkajs: 'unnamed' };
const kafkajsRetries = 5;
const closeTimeoutMs = 2000;

export class Writer {
  readonly plan: WriterPlan;
  readonly writes: Write[] = [];
  isSending = false;
  /** Whether a request has failed since this was last reset, even if its retry succeeded. */
  hasRetried = false;
  /** The names of the errors with which requests have failed since this was last cleared. */
  readonly errors = new Set<string>();
  readonly acknowledgements: Progress[] = [];
  /** When the application closed its connections, or Infinity while it runs. */
  exitedMs = Infinity;
  #hasEnded = false;
  readonly #runtime: Runtime;
  readonly #startMs: number;
  readonly #client: ClusterClient;
  readonly #producer: BatchingProducer | null;
  readonly #transactions: TransactionSender | null;
  #nextPartition = 0;

  constructor(plan: WriterPlan, runtime: Runtime, bootstrap: readonly NodeEndpoint[]) {
    const { clientId, library, requestTimeoutMs, deliveryTimeoutMs, acks } = plan;
    this.plan = plan;
    this.#runtime = runtime;
    this.#startMs = runtime.clock.monotonicMs();
    const software = { name: softwareNames[library], version: '2.16.0' };
    this.#client = new ClusterClient({ runtime, bootstrap, clientId, requestTimeoutMs, software });
    const settings = {
      ...kafkaDefaults,
      acks: acks === -1 ? 'all' : acks,
      enableIdempotence: plan.isIdempotent,
      maxInFlightRequestsPerConnection: library === 'java' || plan.isIdempotent ? 5 : 1000,
      compressionType: plan.compression,
      requestTimeoutMs,
      deliveryTimeoutMs,
    } as const;
    const onEvent = (event: ProducerEvent): void => this.#noteFailure('error' in event ? event.error : null);
    const onRetry = (errorCode: number | null): void => {
      // A transactional producer sends one record at a time.
      const write = this.writes.at(-1);
      if (write !== undefined) write.wasRetried = true;
      this.#noteFailure(errorCode === null ? null : errorName(errorCode));
    };
    this.#transactions = plan.transactions
      ? new TransactionSender(plan, runtime.clock, this.#client, onRetry, this.#acknowledge)
      : null;
    this.#producer =
      library === 'kafkajs' || plan.transactions
        ? null
        : new BatchingProducer({ runtime, client: this.#client, settings, onEvent });
  }

  async start(): Promise<void> {
    await (this.#producer?.start([this.plan.topic]) ?? this.#client.refresh([this.plan.topic]));
    if (this.#transactions !== null) await this.#transactions.start();
    const { clock, random } = this.#runtime;
    const tick = (): void => {
      if (this.#hasEnded) return;
      const isBusy = this.#transactions?.isBusy || (this.plan.isBlocking && this.writes.at(-1)?.outcome === 'pending');
      if (this.isSending && !isBusy && this.plan.relaysGroupId === undefined) this.#send();
      // With acks=0, a real client refreshes its metadata when a broker closes the connection. This one does so regularly.
      if (this.plan.acks === 0 && (this.plan.intervalMs > 1000 || random.next() < 0.2))
        void this.#client.refreshAfterFailure([this.plan.topic]).catch(() => undefined);
      const { rhythm = 'steady', intervalMs } = this.plan;
      clock.at(clock.monotonicMs() + findNextIntervalMs(rhythm, intervalMs, this.writes.length, random.next()), tick);
    };
    this.isSending = true;
    tick();
  }

  /** Sends a record with the timestamp of one that was created at `createdMs`. */
  relay(createdMs: number): void {
    if (this.isSending) this.#send(this.#runtime.clock.monotonicMs() - createdMs);
  }

  /** Stops sending, and closes the connections. A batching producer drops the records that are pending after two seconds. */
  async end(): Promise<void> {
    this.#hasEnded = true;
    await this.#producer?.close(closeTimeoutMs);
    while (this.writes.some(({ outcome }) => outcome === 'pending')) await pause(this.#runtime.clock, 100);
    this.#client.close();
    this.exitedMs = this.#runtime.clock.monotonicMs();
  }

  readonly #acknowledge = (partition: number): void => {
    this.acknowledgements.push({ partition, atMs: this.#runtime.clock.monotonicMs() });
  };

  /** `error` is null if no broker responded. */
  #noteFailure(error: string | null): void {
    this.hasRetried = true;
    if (error !== null) this.errors.add(error);
  }

  #choosePartition(): number {
    const count = this.#client.topic(this.plan.topic)?.partitions.length ?? 1;
    return this.plan.partition ?? this.#nextPartition++ % count;
  }

  #send(ageMs = 0): void {
    const { clock, random } = this.#runtime;
    const { clientId, topic, hasEqualRecords, library, deliveryTimeoutMs, eventAgeMs } = this.plan;
    const id = `${this.plan.application ?? clientId}:${this.writes.length}`;
    const write: Write = {
      id,
      partition: this.plan.partition,
      sentMs: clock.monotonicMs(),
      doneMs: Infinity,
      outcome: 'pending',
    };
    this.writes.push(write);
    const finish = (outcome: Write['outcome']): void => {
      // Java fails a batch at its delivery timeout, even while its request is in flight.
      const deadlineMs =
        library === 'java' && this.#transactions === null ? write.sentMs + deliveryTimeoutMs : Infinity;
      write.outcome = clock.monotonicMs() > deadlineMs ? 'abandoned' : outcome;
      write.doneMs = Math.min(clock.monotonicMs(), deadlineMs);
    };
    const record = {
      key: null,
      value: Buffer.from(hasEqualRecords ? 'ping' : id),
      headers: [{ key: 'id', value: Buffer.from(id) }],
    };
    if (this.#transactions !== null) {
      write.partition = this.#choosePartition();
      return void this.#transactions
        .send(write.partition, record)
        .then((isCommitted) => finish(isCommitted ? 'acknowledged' : 'abandoned'));
    }
    if (this.#producer === null) return void this.#sendLikeKafkajs(record, write).then(finish);
    const lagMs = Math.round(ageMs + (this.plan.clockLagMs?.(write.sentMs - this.#startMs) ?? 0));
    const timestamp = clock.wallMs() - lagMs - (eventAgeMs === undefined ? 0 : Math.round(eventAgeMs * random.next()));
    const partition = this.#choosePartition();
    write.partition = partition;
    this.#producer.send({ topic, timestamp, partition, ...record }, (outcome) => {
      write.wasRetried = outcome.attempts > 1;
      if (outcome.type === 'acknowledged') this.#acknowledge(partition);
      finish(
        outcome.type === 'acknowledged'
          ? 'acknowledged'
          : outcome.error === 'POLICY_VIOLATION'
            ? 'rejected'
            : 'abandoned',
      );
    });
  }

  /** Each send retries by itself, with a new timestamp and a newly chosen partition, after it has refreshed the metadata. */
  async #sendLikeKafkajs(record: Omit<NewRecord, 'timestamp'>, write: Write): Promise<Write['outcome']> {
    const { clock, random } = this.#runtime;
    const { topic, acks, requestTimeoutMs } = this.plan;
    for (let attempt = 0; attempt <= kafkajsRetries; attempt++) {
      write.wasRetried = attempt > 0;
      const index = this.#choosePartition();
      const partitionData = [{ index, records: buildBatch({}, [{ ...record, timestamp: clock.wallMs() }]) }];
      const request = { acks, timeoutMs: requestTimeoutMs, topicData: [{ name: topic, partitionData }] };
      const leader = this.#client.leaderOf(topic, index);
      const response =
        leader < 0 ? Promise.resolve(null) : this.#client.send(leader, produceApi, request, { version: 7 });
      const errorCode = (await response.catch(() => null))?.responses[0]?.partitionResponses[0]?.errorCode;
      if (errorCode === 0) {
        write.acknowledgedPartition = index;
        this.#acknowledge(index);
        return 'acknowledged';
      }
      this.#noteFailure(errorCode === undefined ? null : errorName(errorCode));
      if (errorCode !== undefined && !isRetriable(errorCode)) {
        write.rejectedPartition = index;
        return 'rejected';
      }
      await this.#client.refreshAfterFailure([topic]).catch(() => undefined);
      if (attempt < kafkajsRetries) await pause(clock, 300 * 2 ** attempt * (0.8 + 0.4 * random.next()));
    }
    return 'abandoned';
  }
}
