// The configuration of one consumer in a drill or lab, and the callbacks through which it reports to its
// ConsumerGroupWorkload.

import type { ClientTimelineEvent } from '../../../contract/drill-views.ts';
import type { Random, Runtime } from '../../../runtime/runtime.ts';
import type { NodeEndpoint } from '../../../wire/net/node-connections.ts';
import type { HistoryEvent, SentRecordId } from '../../guarantees/history.ts';
import type { ConsumerGroupPlan } from '../client-plans.ts';
import type { PartitionTraces } from '../partition-trace.ts';
import type { FatalConsumerError } from './fatal-consumer-error.ts';

/** The events in a consumer that explain why records were skipped, repeated or late. */
export type ConsumerIncident = 'startedAtEnd' | 'outOfRange' | 'truncated' | 'fetchTimeout' | 'pollTimeout' | 'crash';

export type GroupMemberOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'network'>;
  readonly random: Random;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly plan: ConsumerGroupPlan;
  readonly groupId: string;
  readonly topic: string;
  /** The member's name, such as `billing-1`, which also labels its row in the drill's timeline. */
  readonly name: string;
  /** The group.instance.id of a static member. */
  readonly instanceId?: string;
  /** Whether another running member had the same instance id when this one started. */
  readonly sharesInstanceId?: boolean;
  readonly history: HistoryEvent[];
  readonly traces: PartitionTraces;
  addMark(mark: Omit<ClientTimelineEvent, 'count' | 'untilMs'>): void;
  /** Reports the partitions that the member owns after each change. */
  owns(partitions: readonly number[], generation: number): void;
  /**
   * Reports the offsets of processed records. `position` is the next offset to process. It can be more than one past
   * the last offset, for example if control records or aborted records were skipped. `idAt` returns a record's
   * id, if it has one.
   */
  read(
    partition: number,
    offsets: readonly number[],
    position: number,
    highWatermark: number,
    idAt: (offset: number) => SentRecordId | undefined,
  ): void;
  /** Reports the position to which auto.offset.reset or a truncation has moved the member. */
  sought(partition: number, offset: number): void;
  /** Reports the size of the record batches in a fetch response, as soon as it arrives. */
  fetched(brokerId: number, bytes: number): void;
  /** Reports the bounds of a partition in a fetch response, as soon as it arrives. */
  sawBounds(partition: number, highWatermark: number, lastStableOffset: number): void;
  observed(incident: ConsumerIncident, skipped?: number): void;
  /** Reports that the member waits for a partition from `dueMs` on, until the next call of `wasServed`. */
  awaitsFetch(partition: number, dueMs: number): void;
  /** Reports a successful fetch, and the time from which the broker was serving it. */
  wasServed(partition: number, sinceMs: number): void;
  /** Reports that a wait for the group coordinator has ended. */
  waitedForCoordinator(sinceMs: number): void;
  /** Reports that the member is about to spend this long on processing records. */
  working(durationMs: number): void;
  /** Returns the current processing time per record. */
  workPerRecordMs(): number;
  /** Returns the first of `offsets` whose record the consumer cannot process, or null if it can process them all. */
  firstUnhandled(partition: number, offsets: readonly number[]): number | null;
  /** Returns the dead letter topic for unprocessable records, or null if such records crash the consumer. */
  deadLetterTopic(): string | null;
  /** Called when a record has crashed the consumer, which then leaves its group. */
  died(): void;
  /** Called when poll() has thrown an exception. The member has then begun to stop. */
  failed?(error: FatalConsumerError): void;
};
