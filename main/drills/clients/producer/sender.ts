// Sends the accumulator's batches, like Kafka's Sender. It selects the due batches for each node, and acknowledges,
// retries or fails them according to the response.

import { errorMessage } from '../../../core/error-message.ts';
import type { ClusterClient } from '../../../cluster/client/cluster-client.ts';
import { chooseTopicIdOrName } from '../../../cluster/client/topic-address.ts';
import { findTopicInResponse } from '../../../cluster/client/topic-in-response.ts';
import { NetworkError, type Runtime, type Timer } from '../../../runtime/runtime.ts';
import { ErrorCode, errorName, invalidatesMetadata, isRetriable } from '../../../wire/protocol/errors.ts';
import { produceApi, type ProduceResponse } from '../../../wire/protocol/messages/produce.ts';
import { mayHaveAppended, producerSequenceErrorCodes } from '../../../wire/protocol/produce-errors.ts';
import type { ProducerSettings } from '../producer-presets.ts';
import { LeaderDiscoveryTracker, type LeaderDiscoveryEvent } from './leader-search.ts';
import type { PartitionQueue } from './partition-queue.ts';
import { noSequence, type ProducerBatch } from './producer-batch.ts';
import { ProducerMetadata } from './producer-metadata.ts';
import { NodeReadinessTracker } from './ready-nodes.ts';
import type { RecordAccumulator } from './record-accumulator.ts';
import { retryBackoffMs } from './retry-backoff.ts';
import type { WaitState } from './wait-tracker.ts';

/** An event that a Kafka client would log. Events concern a batch or a partition, never a single record. */
export type ProducerEvent =
  | {
      readonly type: 'retry' | 'failed';
      readonly topic: string;
      readonly partition: number;
      readonly error: string;
      readonly records: number;
      readonly attempts: number;
    }
  /** The connection to the leader failed. This does not count as an attempt for the waiting batches. */
  | { readonly type: 'unreachable'; readonly topic: string; readonly partition: number; readonly leader: number }
  | { readonly type: 'new-epoch'; readonly topic: string; readonly partition: number; readonly producerEpoch: number }
  | LeaderDiscoveryEvent;

export type ProducerTimeoutName = 'request.timeout.ms' | 'delivery.timeout.ms';

export type SenderOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'random'>;
  readonly client: ClusterClient;
  readonly settings: ProducerSettings;
  readonly metadataMaxAgeMs?: number | undefined;
  readonly accumulator: RecordAccumulator;
  readonly onEvent: (event: ProducerEvent) => void;
  /** Called when a Produce request times out, or when a batch fails after its delivery timeout. */
  readonly onTimeout: (setting: ProducerTimeoutName, brokerId?: number) => void;
  /** Called when new batches wait for an older one at a former leader. Java's producer would send them. */
  readonly onHeldForFormerLeader?: (() => void) | undefined;
  /** Called for each partition after each run of the send loop. */
  readonly onWait?: ((partition: number, state: WaitState | null) => void) | undefined;
  readonly batchObserver?: BatchObserver | undefined;
};

/** Observes the start and the end of each attempt to send a batch. */
type BatchObserver = { onSent(batch: ProducerBatch, isFull: boolean): void; onEnded(batch: ProducerBatch): void };

type Entry = { readonly queue: PartitionQueue; readonly batch: ProducerBatch };

const maxRequestBytes = 1_048_576;

export class Sender {
  readonly counters = {
    acknowledged: 0,
    failed: 0,
    retries: 0,
    requests: 0,
    batches: 0,
    /** The byte counters include only the first attempt of each batch. */
    uncompressedBytes: 0,
    compressedBytes: 0,
  };
  readonly #options: SenderOptions;
  readonly #client: ClusterClient;
  readonly #accumulator: RecordAccumulator;
  readonly #metadata: ProducerMetadata;
  readonly #nodes: NodeReadinessTracker;
  readonly #search = new LeaderDiscoveryTracker();
  readonly #inFlightByNode = new Map<number, number>();
  #isClosed = false;
  #timer: Timer | null = null;
  #runAtMs = Infinity;

  constructor(options: SenderOptions) {
    this.#options = options;
    const { runtime, client, settings, accumulator } = options;
    this.#client = client;
    this.#accumulator = accumulator;
    this.#metadata = new ProducerMetadata({
      ...runtime,
      client,
      settings,
      maxAgeMs: options.metadataMaxAgeMs,
      topics: () => accumulator.topics,
      onRefreshed: () =>
        this.#emitAll(this.#search.onMetadataRefreshed((topic, partition) => client.leaderOf(topic, partition))),
      wakeAt: (atMs) => this.wakeAt(atMs),
    });
    this.#nodes = new NodeReadinessTracker({
      clock: runtime.clock,
      client,
      onReady: () => {
        // With acks=0, a broker reports an error only by closing the connection, so a new one may mean a new leader.
        if (this.#options.settings.acks === 0) this.#metadata.markStale();
        this.wakeAt(this.#nowMs);
      },
      onUnreachable: (node) => this.#onUnreachable(node),
    });
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get producerIdError(): string | null {
    return this.#metadata.producerIdError;
  }

  /** Starts the send loop. The client must already have the metadata of the accumulator's topics. */
  start(): void {
    this.#metadata.markFresh();
    this.wakeAt(this.#nowMs);
  }

  /** Schedules the send loop to run no later than `atMs`. */
  wakeAt(atMs: number): void {
    if (this.#isClosed || atMs >= this.#runAtMs) return;
    this.#timer?.cancel();
    this.#runAtMs = atMs;
    const { clock } = this.#options.runtime;
    const run = () => {
      this.#runAtMs = Infinity;
      this.#timer = null;
      if (this.#isClosed) return;
      this.#run();
      this.#reportWaits();
    };
    this.#timer = atMs <= this.#nowMs ? clock.soon(run) : clock.at(atMs, run);
  }

  /** Stops the send loop and fails all queued batches. An idempotent producer also fails its in-flight batches here. */
  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    for (const queue of this.#accumulator.queues()) {
      // An unacknowledged batch that is not in the `waiting` queue is in flight, so the broker may have appended it.
      for (const batch of queue.unacknowledged) if (!queue.waiting.includes(batch)) batch.mayBeWritten = true;
      for (const batch of new Set([...queue.waiting, ...queue.unacknowledged])) {
        this.#failBatch(queue, batch, ErrorCode.REQUEST_TIMED_OUT, 'the producer was closed');
      }
    }
    this.#accumulator.close();
    this.#reportWaits();
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }

  get #isIdempotent(): boolean {
    return this.#options.settings.enableIdempotence;
  }

  /** Expires old batches, sends the batches that are ready, and schedules the next run. */
  #run(): void {
    const nowMs = this.#nowMs;
    this.#expire(nowMs);
    this.#metadata.run(nowMs);
    if (!this.#metadata.isReady) {
      // Set the backoff timer again, because an earlier wake-up may have replaced it. If no backoff is pending, an
      // InitProducerId request is in flight and wakes the sender when it completes.
      if (this.#metadata.nextMs > nowMs) this.wakeAt(this.#metadata.nextMs);
      return;
    }
    let hasSentBatch = true;
    while (hasSentBatch) {
      hasSentBatch = false;
      for (const [node, entries] of this.#collectReadyBatches(nowMs)) {
        hasSentBatch = true;
        this.#send(node, entries);
      }
    }
    this.wakeAt(this.#nextMs(nowMs));
  }

  #reportWaits(): void {
    const { onWait } = this.#options;
    if (onWait === undefined) return;
    for (const queue of this.#accumulator.queues()) onWait(queue.partition, this.#findWait(queue));
  }

  #findWait(queue: PartitionQueue): WaitState | null {
    const [batch] = queue.waiting;
    if (queue.inFlightCount > 0) return { reason: 'response', brokerId: queue.inFlightNode };
    if (batch === undefined) return null;
    const leader = this.#client.leaderOf(queue.topic, queue.partition);
    if (leader >= 0 && this.#dueMs(queue, batch) > this.#nowMs) {
      // A first attempt waits only for linger.ms, which is no interruption.
      if (batch.attempts === 0) return null;
      return { reason: queue.isRefused ? 'refused' : 'backoff', brokerId: -1 };
    }
    // The requests of other partitions have filled the connection.
    if (leader >= 0 && this.#client.isConnected(leader)) return { reason: 'response', brokerId: leader };
    if (this.#nodes.retryAtMs(leader) === Infinity) return { reason: 'connection', brokerId: leader };
    if (this.#metadata.isRefreshing) return { reason: 'metadata', brokerId: -1 };
    const isBackingOff = leader < 0 || (this.#metadata.isStale && this.#metadata.nextMs > this.#nowMs);
    return isBackingOff ? { reason: 'backoff', brokerId: -1 } : { reason: 'connection', brokerId: leader };
  }

  #expire(nowMs: number): void {
    const { deliveryTimeoutMs } = this.#options.settings;
    let hasExpired = false;
    for (const queue of this.#accumulator.queues()) {
      for (const batch of [...queue.inFlight.keys(), ...queue.waiting]) {
        if (batch.isSettled || nowMs < batch.createdMs + deliveryTimeoutMs) continue;
        // As in Java, a batch also expires in flight, although its response may yet report a success.
        if (queue.inFlight.has(batch)) batch.mayBeWritten = true;
        const message = `not acknowledged within delivery.timeout.ms (${deliveryTimeoutMs} ms)`;
        this.#failBatch(queue, batch, ErrorCode.REQUEST_TIMED_OUT, message);
        hasExpired = true;
      }
      if (queue.waiting.length > 0 && this.#client.leaderOf(queue.topic, queue.partition) < 0)
        this.#metadata.markStale();
    }
    if (hasExpired) this.#accumulator.wake();
  }

  /** Selects at most one due batch per partition, grouped by leader. */
  #collectReadyBatches(nowMs: number): Map<number, Entry[]> {
    const { maxInFlightRequestsPerConnection: inFlightMax } = this.#options.settings;
    const byNode = new Map<number, Entry[]>();
    const bytesByNode = new Map<number, number>();
    for (const queue of this.#accumulator.queues()) {
      const batch = queue.next(this.#isIdempotent);
      const node = this.#client.leaderOf(queue.topic, queue.partition);
      const hasLeaderChanged = node >= 0 && queue.inFlightCount > 0 && queue.inFlightNode !== node;
      if (hasLeaderChanged && queue.isHeldByOldBatch) this.#options.onHeldForFormerLeader?.();
      if (batch === null || this.#dueMs(queue, batch) > nowMs) continue;
      if (node < 0 || !this.#nodes.isReady(node)) continue;
      if ((this.#inFlightByNode.get(node) ?? 0) >= inFlightMax) continue;
      // With max.in.flight=1, wait for the partition's previous batch even if it went to another broker, to keep the
      // order.
      if (inFlightMax === 1 && queue.inFlightCount > 0) continue;
      const bytes = (bytesByNode.get(node) ?? 0) + batch.sizeInBytes;
      const chosen = byNode.get(node) ?? [];
      if (chosen.length > 0 && bytes > maxRequestBytes) continue;
      chosen.push({ queue, batch });
      byNode.set(node, chosen);
      bytesByNode.set(node, bytes);
    }
    return byNode;
  }

  #dueMs(queue: PartitionQueue, batch: ProducerBatch): number {
    return this.#accumulator.dueMs(queue, batch, this.#client.leaderEpochOf(queue.topic, queue.partition));
  }

  #nextMs(nowMs: number): number {
    const upkeepMs = Math.max(this.#metadata.nextMs, nowMs + 1);
    let next = this.#metadata.isStale ? upkeepMs : Infinity;
    for (const queue of this.#accumulator.queues()) {
      for (const { isSettled, createdMs } of queue.inFlight.keys()) {
        if (!isSettled) next = Math.min(next, createdMs + this.#options.settings.deliveryTimeoutMs);
      }
      const first = queue.waiting[0];
      if (first === undefined) continue;
      next = Math.min(next, first.createdMs + this.#options.settings.deliveryTimeoutMs);
      const leader = this.#client.leaderOf(queue.topic, queue.partition);
      if (leader < 0) {
        next = Math.min(next, upkeepMs);
        continue;
      }
      // A batch that is due but unsent is waiting for a response or for a connection. A response wakes the sender by
      // itself, but a reconnect needs a timer.
      const dueMs = this.#dueMs(queue, first);
      if (dueMs > nowMs) next = Math.min(next, dueMs);
      else if (!this.#nodes.isReady(leader)) next = Math.min(next, Math.max(this.#nodes.retryAtMs(leader), nowMs + 1));
      // A silent leader causes no wake-up, but Java still refreshes metadata that has reached its maximum age.
      else if (!this.#metadata.isRefreshing) next = Math.min(next, Math.max(this.#metadata.expiryMs + 1, upkeepMs));
    }
    return next;
  }

  #send(node: number, entries: readonly Entry[]): void {
    const { settings } = this.#options;
    const topics = new Map<string, { index: number; records: Buffer }[]>();
    for (const { queue, batch } of entries) {
      this.#options.batchObserver?.onSent(batch, this.#accumulator.isFull(queue, batch));
      // Prepare the batch while it is still waiting, because a new epoch resets only the sequences of waiting batches.
      this.#prepare(queue, batch);
      queue.waiting.splice(queue.waiting.indexOf(batch), 1);
      queue.inFlight.set(batch, node);
      const partitions = topics.get(queue.topic) ?? [];
      partitions.push({ index: queue.partition, records: batch.bytes() });
      topics.set(queue.topic, partitions);
    }
    const topicData = [...topics].map(([name, partitionData]) => {
      return { name, ...chooseTopicIdOrName(this.#client, name), partitionData };
    });
    const options = topicData.find((each) => each.options.versionMax !== undefined)?.options;
    // The response names topics by id. The metadata cache may have lost a topic by then, because a broker that has just
    // restarted reports it as unknown.
    const topicIds = new Map(topicData.map(({ name, topicId }) => [name, topicId]));
    const acks = settings.acks === 'all' ? -1 : settings.acks;
    const body = { transactionalId: null, acks, timeoutMs: settings.requestTimeoutMs, topicData };
    this.counters.requests += 1;
    this.#inFlightByNode.set(node, (this.#inFlightByNode.get(node) ?? 0) + 1);
    const request =
      acks === 0
        ? this.#client.post(node, produceApi, body).then((isSent) => this.#onSentWithoutAcks(node, entries, isSent))
        : this.#client
            .send(node, produceApi, body, options)
            .then((response) => this.#onResponse(node, entries, response, topicIds));
    void request.catch((error: unknown) => this.#onNetworkError(node, entries, error));
  }

  #prepare(queue: PartitionQueue, batch: ProducerBatch): void {
    if (batch.attempts === 0) {
      const bytes = batch.bytes().length;
      this.counters.batches += 1;
      this.counters.uncompressedBytes += batch.sizeInBytes;
      this.counters.compressedBytes += bytes;
      this.#accumulator.updateCompressionRatio(bytes / batch.sizeInBytes);
    }
    batch.attempts += 1;
    batch.leaderEpoch = this.#client.leaderEpochOf(batch.topic, batch.partition);
    if (!this.#isIdempotent) return;
    const { topic, partition } = queue;
    const needsNewEpoch = queue.needsNewEpoch || (queue.hasUnresolvedSequence && batch.baseSequence === noSequence);
    if (needsNewEpoch) this.#metadata.bumpEpoch();
    const { producerId, producerEpoch } = this.#metadata;
    if (needsNewEpoch || queue.producerId < 0) queue.startEpoch(producerId, producerEpoch);
    if (needsNewEpoch) this.#options.onEvent({ type: 'new-epoch', topic, partition, producerEpoch });
    queue.assignSequence(batch);
  }

  #onSentWithoutAcks(node: number, entries: readonly Entry[], isSent: boolean): void {
    if (!isSent) throw new NetworkError('closed', `node ${node} closed the connection`);
    this.#endRequest(node, entries);
    for (const { queue, batch } of entries) this.#acknowledge(node, queue, batch, -1);
    this.#accumulator.wake();
  }

  #onResponse(
    node: number,
    entries: readonly Entry[],
    response: ProduceResponse,
    topicIds: ReadonlyMap<string, string>,
  ): void {
    this.#endRequest(node, entries);
    for (const { queue, batch } of entries) {
      const topicId = topicIds.get(queue.topic);
      const topic = findTopicInResponse(response.responses, { name: queue.topic, topicId });
      const part = topic?.partitionResponses.find((each) => each.index === queue.partition);
      const errorCode = part?.errorCode ?? ErrorCode.UNKNOWN_SERVER_ERROR;
      if (errorCode === ErrorCode.NONE || errorCode === ErrorCode.DUPLICATE_SEQUENCE_NUMBER) {
        this.#acknowledge(node, queue, batch, part?.baseOffset ?? -1);
        continue;
      }
      if (part !== undefined && part.currentLeader.leaderId >= 0) {
        const { leaderId, leaderEpoch } = part.currentLeader;
        this.#client.updateLeader(queue.topic, queue.partition, { leader: leaderId, leaderEpoch });
      }
      if (mayHaveAppended(errorCode, part?.baseOffset ?? -1)) batch.mayBeWritten = true;
      this.#onError(queue, batch, errorCode, part?.errorMessage ?? null);
    }
    this.#accumulator.wake();
  }

  #onNetworkError(node: number, entries: readonly Entry[], error: unknown): void {
    this.#endRequest(node, entries);
    const isUnsent = error instanceof NetworkError && ['refused', 'unreachable', 'overloaded'].includes(error.code);
    const hasTimedOut = error instanceof NetworkError && error.code === 'timeout';
    if (hasTimedOut) this.#options.onTimeout('request.timeout.ms', node);
    // Java reports a timeout under its own name, but refreshes the metadata as after any other disconnection.
    const errorCode = hasTimedOut ? ErrorCode.REQUEST_TIMED_OUT : ErrorCode.NETWORK_EXCEPTION;
    const message = errorMessage(error);
    for (const { queue, batch } of entries) {
      if (!isUnsent) batch.mayBeWritten = true;
      if (hasTimedOut && !batch.isSettled) this.#metadata.markStale();
      this.#onError(queue, batch, errorCode, message);
    }
    this.#accumulator.wake();
  }

  #onUnreachable(node: number): void {
    if (this.#isClosed) return;
    this.#metadata.markStale();
    for (const { topic, partition, waiting } of this.#accumulator.queues()) {
      if (waiting.length === 0 || this.#client.leaderOf(topic, partition) !== node) continue;
      this.#search.onSendFailed(topic, partition, node);
      this.#options.onEvent({ type: 'unreachable', topic, partition, leader: node });
    }
    this.wakeAt(this.#nowMs);
  }

  #endRequest(node: number, entries: readonly Entry[]): void {
    this.#inFlightByNode.set(node, (this.#inFlightByNode.get(node) ?? 1) - 1);
    for (const { queue, batch } of entries) {
      queue.inFlight.delete(batch);
      this.#options.batchObserver?.onEnded(batch);
    }
    this.wakeAt(this.#nowMs);
  }

  #acknowledge(node: number, queue: PartitionQueue, batch: ProducerBatch, baseOffset: number): void {
    // The partition has enough in-sync replicas again, so the batches that were refused wait only for their backoff.
    queue.isRefused = false;
    if (batch.isSettled) return;
    queue.onAcknowledged(batch);
    this.#accumulator.remove(queue, batch);
    this.counters.acknowledged += batch.recordCount;
    this.#emitAll(this.#search.onAcknowledged(batch.topic, batch.partition, node));
    batch.acknowledge(baseOffset);
  }

  #onError(queue: PartitionQueue, batch: ProducerBatch, errorCode: number, message: string | null): void {
    if (batch.isSettled) return;
    if (errorCode === ErrorCode.MESSAGE_TOO_LARGE && batch.recordCount > 1 && !this.#isClosed)
      return this.#accumulator.split(queue, batch);
    if (invalidatesMetadata(errorCode)) this.#metadata.markStale();
    const { settings, runtime } = this.#options;
    const nowMs = this.#nowMs;
    const isSequenceError = this.#isIdempotent && producerSequenceErrorCodes.has(errorCode);
    // Resending cannot fix a sequence error on the oldest unacknowledged batch, so bump the producer epoch. On a later
    // batch, the error means only that an earlier batch must be retried first.
    if (isSequenceError && queue.unacknowledged[0] === batch) queue.needsNewEpoch = true;
    const canRetry =
      !this.#isClosed &&
      (isRetriable(errorCode) || isSequenceError) &&
      batch.attempts <= settings.retries &&
      nowMs < batch.createdMs + settings.deliveryTimeoutMs;
    if (!canRetry) {
      this.#failBatch(queue, batch, errorCode, message ?? errorName(errorCode));
      return;
    }
    this.counters.retries += 1;
    batch.notBeforeMs = nowMs + retryBackoffMs(settings, batch.attempts, runtime.random);
    queue.isRefused = errorName(errorCode).startsWith('NOT_ENOUGH_REPLICAS');
    queue.requeue(batch);
    this.wakeAt(batch.notBeforeMs);
    this.#emit('retry', batch, errorCode);
  }

  #failBatch(queue: PartitionQueue, batch: ProducerBatch, errorCode: number, message: string): void {
    if (batch.isSettled) return;
    queue.onFailed(batch);
    this.#accumulator.remove(queue, batch);
    this.counters.failed += batch.recordCount;
    const { settings, onTimeout } = this.#options;
    const hasExpired = this.#nowMs >= batch.createdMs + settings.deliveryTimeoutMs;
    if (hasExpired) onTimeout('delivery.timeout.ms');
    this.#emit('failed', batch, errorCode);
    const otherReason = this.#isClosed ? 'closed' : isRetriable(errorCode) ? 'retries' : 'rejected';
    batch.fail(errorName(errorCode), message, hasExpired ? 'expired' : otherReason);
  }

  #emit(type: 'retry' | 'failed', batch: ProducerBatch, errorCode: number): void {
    const { topic, partition, recordCount, attempts } = batch;
    this.#search.onSendFailed(topic, partition, this.#client.leaderOf(topic, partition));
    this.#options.onEvent({ type, topic, partition, error: errorName(errorCode), records: recordCount, attempts });
  }

  #emitAll(events: readonly LeaderDiscoveryEvent[]): void {
    for (const event of events) this.#options.onEvent(event);
  }
}
