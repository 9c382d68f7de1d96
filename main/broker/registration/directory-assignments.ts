// Reports the log directory of each replica to the controller (AssignReplicasToDirs, KIP-858). Like Kafka's
// AssignmentsManager, it sends batches and retries until they are accepted.

import { partitionName, type PartitionId, type TopicId } from '../../core/ids.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { replicaDirectoryId } from '../metadata/topics-image.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import {
  assignReplicasToDirsApi,
  type AssignReplicasToDirsRequest,
  type AssignReplicasToDirsResponse,
} from '../../wire/protocol/messages/assign-replicas-to-dirs.ts';
import type { DirectoryAssignmentReporter } from '../replication/replica-moves.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import type { ControllerChannel } from './controller-channel.ts';

type Assignment = {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly directoryId: string;
  readonly onAccepted: () => void;
};

export type DirectoryAssignmentSenderOptions = {
  readonly clock: Clock;
  readonly channel: ControllerChannel;
  readonly nodeId: number;
  readonly brokerEpoch: () => number;
  readonly image: () => MetadataImage;
};

/** The maximum number of assignments in one AssignReplicasToDirs request, as in Kafka. */
const assignmentsPerRequestMax = 2250;
const retryMs = 500;
const requestTimeoutMs = 10_000;

export class DirectoryAssignmentSender implements DirectoryAssignmentReporter {
  readonly #options: DirectoryAssignmentSenderOptions;
  /**
   * The directory assignments that are waiting to be sent to the controller. Only the latest one for each replica is
   * kept.
   */
  readonly #waiting = new Map<string, Assignment>();
  #isSending = false;
  #timer: Timer | null = null;
  #isClosed = false;
  #onIdle: (() => void) | null = null;

  constructor(options: DirectoryAssignmentSenderOptions) {
    this.#options = options;
  }

  assign(topicId: TopicId, partition: PartitionId, directoryId: string, onAccepted: () => void): void {
    this.#waiting.set(partitionName(topicId, partition), { topicId, partition, directoryId, onAccepted });
    // Defer the send, so that assignments made in the same event-loop iteration are batched.
    this.#arm(0);
  }

  /** Resolves to true once no assignment is pending, or to false after `timeoutMs`. Only one caller may wait. */
  async waitUntilAccepted(timeoutMs: number): Promise<boolean> {
    if (this.#hasPending)
      await waitAtMost(this.#options.clock, timeoutMs, new Promise<void>((resolve) => (this.#onIdle = resolve)));
    return !this.#hasPending;
  }

  get #hasPending(): boolean {
    return this.#isSending || this.#waiting.size > 0;
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#waiting.clear();
    this.#onIdle?.();
  }

  #arm(delayMs: number): void {
    if (this.#isClosed || this.#isSending || this.#timer !== null) return;
    const { clock } = this.#options;
    const start = (): void => {
      this.#timer = null;
      void this.#send();
    };
    this.#timer = delayMs === 0 ? clock.soon(start) : clock.at(clock.monotonicMs() + delayMs, start);
  }

  /** Sends one batch and requeues the assignments that failed. Never rejects. */
  async #send(): Promise<void> {
    const batch = this.#takeDue();
    if (batch.length === 0) return this.#onIdle?.();
    this.#isSending = true;
    const { channel } = this.#options;
    const response = await channel
      .send(assignReplicasToDirsApi, this.#request(batch), { timeoutMs: requestTimeoutMs })
      .catch(() => null);
    this.#isSending = false;
    if (this.#isClosed) return;
    const accepted = response?.errorCode === ErrorCode.NONE ? acceptedPartitionKeys(response) : new Set<string>();
    for (const each of batch) {
      const key = partitionName(each.topicId, each.partition);
      if (accepted.has(key)) each.onAccepted();
      // Queue the failed assignment for a retry, unless a newer assignment for the same replica is already waiting.
      else if (!this.#waiting.has(key)) this.#waiting.set(key, each);
    }
    if (this.#waiting.size > 0) this.#arm(accepted.size === batch.length ? 0 : retryMs);
    else this.#onIdle?.();
  }

  /**
   * Takes the next batch from the queue. An assignment that the metadata already shows is completed without being sent.
   * An assignment for a replica that this broker no longer hosts is dropped.
   */
  #takeDue(): Assignment[] {
    const { image, nodeId } = this.#options;
    const batch: Assignment[] = [];
    for (const [key, each] of this.#waiting) {
      if (batch.length >= assignmentsPerRequestMax) break;
      this.#waiting.delete(key);
      const registration = image().topics.byId.get(each.topicId)?.partitions.get(each.partition);
      const assigned = registration === undefined ? null : replicaDirectoryId(registration, nodeId);
      if (assigned === null) continue;
      if (assigned === each.directoryId) each.onAccepted();
      else batch.push(each);
    }
    return batch;
  }

  #request(batch: readonly Assignment[]): AssignReplicasToDirsRequest {
    const byDirectory = new Map<string, Map<string, { partitionIndex: number }[]>>();
    for (const { topicId, partition, directoryId } of batch) {
      const topics = byDirectory.get(directoryId) ?? new Map<string, { partitionIndex: number }[]>();
      byDirectory.set(directoryId, topics);
      const partitions = topics.get(topicId) ?? [];
      topics.set(topicId, partitions);
      partitions.push({ partitionIndex: partition });
    }
    return {
      brokerId: this.#options.nodeId,
      brokerEpoch: this.#options.brokerEpoch(),
      directories: [...byDirectory].map(([id, topics]) => ({
        id,
        topics: [...topics].map(([topicId, partitions]) => ({ topicId, partitions })),
      })),
    };
  }
}

function acceptedPartitionKeys(response: AssignReplicasToDirsResponse): Set<string> {
  const accepted = new Set<string>();
  for (const { topics } of response.directories) {
    for (const { topicId, partitions } of topics) {
      for (const { partitionIndex, errorCode } of partitions) {
        if (errorCode === ErrorCode.NONE) accepted.add(partitionName(topicId, partitionIndex));
      }
    }
  }
  return accepted;
}
