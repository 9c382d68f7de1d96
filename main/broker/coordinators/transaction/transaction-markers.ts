// Sends the markers of prepared transactions to the partition leaders. Failed writes are retried, unless the
// coordinator or the producer has been fenced. At most one WriteTxnMarkers request per broker is in flight, and it
// batches the markers queued for that broker. Each transactional id has at most one transaction whose markers are being
// sent.

import type {
  WriteTxnMarkersRequest,
  WriteTxnMarkersResponse,
} from '../../../wire/protocol/messages/write-txn-markers.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { NetworkError, type Clock, type Timer } from '../../../runtime/runtime.ts';
import { supportsEpochBump, type TransactionMetadata } from './transaction-metadata.ts';

/** The broker id of a partition's leader, null if it has no live leader, or 'gone' if the partition was deleted. */
export type PartitionLeaderLookupResult = number | null | 'gone';

export type TransactionMarkerSenderOptions = {
  readonly clock: Clock;
  readonly leaderOf: (topic: string, partition: number) => PartitionLeaderLookupResult;
  readonly send: (brokerId: number, request: WriteTxnMarkersRequest) => Promise<WriteTxnMarkersResponse>;
  /** Returns the leader epoch of a `__transaction_state` partition, or null if this broker no longer leads it. */
  readonly coordinatorEpoch: (partition: number) => number | null;
  readonly onComplete: (partition: number, decided: TransactionMetadata) => void;
};

/** Tracks the sending of one prepared transaction's markers. */
type Job = {
  readonly partition: number;
  readonly decided: TransactionMetadata;
  /** Partitions whose marker is not known to be written. */
  readonly remaining: Map<string, Set<number>>;
  isFinished: boolean;
};

/** The partitions of one prepared transaction whose markers are sent to the same broker. */
type Part = { readonly job: Job; readonly partitions: Map<string, number[]> };

type Destination = { queue: Part[]; isBusy: boolean };

type Marker = WriteTxnMarkersRequest['markers'][number];

const retryBackoffMs = 50;
const partsPerRequestMax = 1000;

export class TransactionMarkerSender {
  readonly #options: TransactionMarkerSenderOptions;
  readonly #jobs = new Map<string, Job>();
  readonly #destinations = new Map<number, Destination>();
  /** Markers whose write failed or whose partition has no leader. They are sent again at the next retry. */
  #waiting: Part[] = [];
  #retry: Timer | null = null;
  #isClosed = false;

  constructor(options: TransactionMarkerSenderOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#jobs.size;
  }

  add(partition: number, decided: TransactionMetadata): void {
    if (this.#isClosed) return;
    this.#cancel(decided.transactionalId);
    const remaining = new Map([...decided.partitions].map(([topic, ids]) => [topic, new Set(ids)]));
    const job: Job = { partition, decided, remaining, isFinished: false };
    this.#jobs.set(decided.transactionalId, job);
    this.#dispatch(job, new Map([...remaining].map(([topic, ids]) => [topic, [...ids]])));
    this.#completeIfDone(job);
  }

  /**
   * Stops sending the markers of a `__transaction_state` partition that this broker no longer leads. The new
   * coordinator sends them instead.
   */
  removePartition(partition: number): void {
    for (const { decided, partition: owner } of [...this.#jobs.values()]) {
      if (owner === partition) this.#cancel(decided.transactionalId);
    }
  }

  /**
   * Returns the partitions that still need a marker, for DescribeTransactions. Returns null if no markers are being
   * sent for this id.
   */
  remainingOf(transactionalId: string): ReadonlyMap<string, ReadonlySet<number>> | null {
    return this.#jobs.get(transactionalId)?.remaining ?? null;
  }

  close(): void {
    this.#isClosed = true;
    this.#retry?.cancel();
    for (const transactionalId of [...this.#jobs.keys()]) this.#cancel(transactionalId);
    this.#waiting = [];
  }

  #cancel(transactionalId: string): void {
    const job = this.#jobs.get(transactionalId);
    if (job !== undefined) job.isFinished = true;
    this.#jobs.delete(transactionalId);
  }

  #dispatch(job: Job, partitions: ReadonlyMap<string, readonly number[]>): void {
    const byBroker = new Map<number | null, Map<string, number[]>>();
    for (const [topic, ids] of partitions) {
      for (const id of ids) {
        const leader = this.#options.leaderOf(topic, id);
        // A deleted partition needs no marker.
        if (leader === 'gone') removeFromRemaining(job, topic, id);
        else addPartition(byBroker, leader, topic, id);
      }
    }
    for (const [broker, found] of byBroker) {
      if (broker === null) this.#retryLater({ job, partitions: found });
      else this.#enqueue(broker, { job, partitions: found });
    }
  }

  #enqueue(broker: number, part: Part): void {
    let destination = this.#destinations.get(broker);
    if (destination === undefined) {
      destination = { queue: [], isBusy: false };
      this.#destinations.set(broker, destination);
    }
    destination.queue.push(part);
    if (destination.isBusy) return;
    destination.isBusy = true;
    // Defer sending, so that markers from the same event-loop iteration can share one request.
    const idle = destination;
    this.#options.clock.soon(() => void this.#drainQueue(broker, idle));
  }

  async #drainQueue(broker: number, destination: Destination): Promise<void> {
    while (!this.#isClosed && destination.queue.length > 0) {
      const parts = destination.queue.splice(0, partsPerRequestMax).filter(({ job }) => !job.isFinished);
      await this.#sendParts(broker, parts);
    }
    destination.isBusy = false;
    if (destination.queue.length === 0) this.#destinations.delete(broker);
  }

  async #sendParts(broker: number, parts: readonly Part[]): Promise<void> {
    const markers: Marker[] = [];
    const sent: Part[] = [];
    for (const part of parts) {
      const coordinatorEpoch = this.#options.coordinatorEpoch(part.job.partition);
      if (coordinatorEpoch === null) continue;
      markers.push(markerOf(part, coordinatorEpoch));
      sent.push(part);
    }
    if (markers.length === 0) return;
    let response: WriteTxnMarkersResponse;
    try {
      response = await this.#options.send(broker, { markers });
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      for (const part of sent) this.#retryLater(part);
      return;
    }
    const codes = codesOf(response);
    for (const part of sent) this.#settle(part, codes);
  }

  #settle(part: Part, codes: ReadonlyMap<string, number>): void {
    const { job } = part;
    if (job.isFinished) return;
    const failed = new Map<string, number[]>();
    for (const [topic, ids] of part.partitions) {
      for (const id of ids) {
        const code = codes.get(codeKey(job.decided.producerId, topic, id)) ?? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        if (isDone(code)) removeFromRemaining(job, topic, id);
        // A newer coordinator or producer has taken over, so no more of these markers may be written.
        else if (isFenced(code)) return this.#cancel(job.decided.transactionalId);
        else failed.set(topic, [...(failed.get(topic) ?? []), id]);
      }
    }
    if (failed.size > 0) this.#retryLater({ job, partitions: failed });
    this.#completeIfDone(job);
  }

  #completeIfDone(job: Job): void {
    if (job.isFinished || job.remaining.size > 0) return;
    this.#cancel(job.decided.transactionalId);
    this.#options.onComplete(job.partition, job.decided);
  }

  #retryLater(part: Part): void {
    if (this.#isClosed || part.job.isFinished) return;
    this.#waiting.push(part);
    const { clock } = this.#options;
    this.#retry ??= clock.at(clock.monotonicMs() + retryBackoffMs, () => {
      this.#retry = null;
      for (const { job, partitions } of this.#waiting.splice(0)) {
        if (job.isFinished) continue;
        this.#dispatch(job, partitions);
        this.#completeIfDone(job);
      }
    });
  }
}

function markerOf({ job, partitions }: Part, coordinatorEpoch: number): Marker {
  const { producerId, producerEpoch, state, clientVersion } = job.decided;
  return {
    producerId,
    producerEpoch,
    transactionResult: state === 'PrepareCommit',
    topics: [...partitions].map(([name, partitionIndexes]) => ({ name, partitionIndexes })),
    coordinatorEpoch,
    transactionVersion: supportsEpochBump(clientVersion) ? clientVersion : 0,
  };
}

function isDone(code: number): boolean {
  return (
    code === ErrorCode.NONE ||
    // These errors mean that the partition does not support transactional records, so it needs no marker.
    code === ErrorCode.UNSUPPORTED_FOR_MESSAGE_FORMAT ||
    code === ErrorCode.UNSUPPORTED_VERSION
  );
}

function isFenced(code: number): boolean {
  return code === ErrorCode.INVALID_PRODUCER_EPOCH || code === ErrorCode.TRANSACTION_COORDINATOR_FENCED;
}

function removeFromRemaining({ remaining }: Job, topic: string, id: number): void {
  const ids = remaining.get(topic);
  ids?.delete(id);
  if (ids?.size === 0) remaining.delete(topic);
}

function addPartition(
  partitionsByBroker: Map<number | null, Map<string, number[]>>,
  broker: number | null,
  topic: string,
  id: number,
): void {
  const topics = partitionsByBroker.get(broker) ?? new Map<string, number[]>();
  partitionsByBroker.set(broker, topics);
  topics.set(topic, [...(topics.get(topic) ?? []), id]);
}

function codesOf({ markers }: WriteTxnMarkersResponse): ReadonlyMap<string, number> {
  const codes = new Map<string, number>();
  for (const { producerId, topics } of markers) {
    for (const { name, partitions } of topics) {
      for (const { partitionIndex, errorCode } of partitions) {
        codes.set(codeKey(producerId, name, partitionIndex), errorCode);
      }
    }
  }
  return codes;
}

function codeKey(producerId: number, topic: string, partition: number): string {
  return `${producerId}:${topic}-${partition}`;
}
