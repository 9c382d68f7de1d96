// The partitions assigned to a member, with the fetch position and committed offset of each. Corresponds to Kafka's
// SubscriptionState and the offset handling of its ConsumerCoordinator.

import type { ClusterClient } from '../../../cluster/client/cluster-client.ts';
import { offsetCommitApi } from '../../../wire/protocol/messages/offset-commit.ts';
import { offsetFetchApi } from '../../../wire/protocol/messages/offset-fetch.ts';
import { listOffsetForTimestamp } from '../read-topic.ts';
import { FatalConsumerError } from './fatal-consumer-error.ts';
import type { GroupMemberOptions } from './group-member-options.ts';
import type { GroupSession } from './group-session.ts';
import type { TimelineEventCallback } from './member-marks.ts';

export type AssignmentStateOptions = Pick<
  GroupMemberOptions,
  'runtime' | 'topic' | 'groupId' | 'plan' | 'instanceId' | 'history' | 'traces' | 'owns' | 'sought' | 'observed'
> & {
  readonly client: ClusterClient;
  /** The client that follows the partition leaders. It holds the member's only view of the topic. */
  readonly metadata: ClusterClient;
  readonly session: GroupSession;
  readonly addMark: TimelineEventCallback;
};

/** The next offset to read, and the leader epoch of the record before it, which is −1 if unknown. */
export type FetchPosition = { readonly offset: number; readonly leaderEpoch: number };

const earliest = -2;
const latest = -1;

export class AssignmentState {
  readonly #options: AssignmentStateOptions;
  readonly #positions = new Map<number, FetchPosition>();
  readonly #committed = new Map<number, number>();
  #partitions: readonly number[] = [];
  /** The positions that auto-commit took at a poll, until the coordinator has accepted them. */
  #dueCommit: ReadonlyMap<number, FetchPosition> | null = null;
  #nextCommitMs = 0;
  /** Whether the application is working on the records of a poll. */
  isProcessing = false;
  #isHeld = false;
  /**
   * The assignment that `assign` is applying or has failed to apply, or null if there is none. `retryPending` retries a
   * failed assignment.
   */
  #pending: readonly number[] | null = null;

  constructor(options: AssignmentStateOptions) {
    this.#options = options;
  }

  get partitions(): readonly number[] {
    return this.#partitions;
  }

  get positions(): ReadonlyMap<number, FetchPosition> {
    return this.#positions;
  }

  /**
   * Called when the application polls. As in Kafka's auto-commit, the records returned so far then count as processed.
   * Returns false if the poll must return no records, because a rebalance is waiting for it.
   */
  poll(): boolean {
    if (this.#nowMs >= this.#nextCommitMs || this.#dueCommit !== null) {
      this.#nextCommitMs = this.#nowMs + this.#options.plan.settings.autoCommitIntervalMs;
      this.#dueCommit = new Map(this.#positions);
    }
    return !this.#isHeld;
  }

  /**
   * Runs a part of a rebalance, which Java's consumer does only inside poll(). While the application is processing, this
   * returns false instead, and keeps the next poll from returning records until the caller has tried again.
   */
  async runInPoll(work: () => Promise<void>): Promise<boolean> {
    this.#isHeld = true;
    if (this.isProcessing) return false;
    await work().finally(() => (this.#isHeld = false));
    return true;
  }

  setPosition(partition: number, position: FetchPosition): void {
    this.#positions.set(partition, position);
  }

  /** Commits the offsets, then revokes all partitions except the given ones. */
  async revokeExcept(partitions: readonly number[]): Promise<void> {
    // A rebalancing group may reject the commit. The partitions are revoked regardless.
    await this.commit().catch(() => undefined);
    this.#set(this.#partitions.filter((partition) => partitions.includes(partition)));
  }

  /**
   * Replaces the assignment. An added partition starts at the group's committed offset, or according to
   * auto.offset.reset if there is none.
   */
  async assign(partitions: readonly number[]): Promise<void> {
    this.#pending = partitions;
    this.#nextCommitMs = this.#nowMs + this.#options.plan.settings.autoCommitIntervalMs;
    const added = partitions.filter((partition) => !this.#partitions.includes(partition));
    if (added.length > 0) await this.#startAtCommitted(added);
    this.#set(partitions);
  }

  /**
   * Repeats a failed call of `assign`. The coordinator sends each assignment only once, so without a retry the member
   * would stay idle.
   */
  async retryPending(): Promise<void> {
    if (this.#pending !== null) await this.assign(this.#pending);
  }

  /** Makes the next commit include the positions that have not moved since the last one. */
  forgetCommits(): void {
    this.#committed.clear();
  }

  discardPending(): void {
    this.#pending = null;
  }

  /** Drops all partitions without committing. */
  drop(): void {
    this.#set([]);
  }

  #set(partitions: readonly number[]): void {
    this.#pending = null;
    this.#dueCommit = null;
    for (const partition of this.#positions.keys()) {
      if (!partitions.includes(partition)) this.#positions.delete(partition);
    }
    if (partitions.length === 0 && this.#partitions.length === 0) return;
    this.#partitions = partitions;
    this.#options.owns(partitions, this.#options.session.generation);
  }

  async #startAtCommitted(partitions: readonly number[]): Promise<void> {
    const { topic, groupId, history, client, metadata, session, plan, observed } = this.#options;
    const topicId = metadata.topic(topic)?.topicId ?? '';
    const startMs = this.#nowMs;
    const topics = [{ name: topic, topicId, partitionIndexes: [...partitions] }];
    const response = await client.send(await client.coordinatorOf(groupId), offsetFetchApi, {
      groups: [{ groupId, topics }],
      requireStable: true,
    });
    const group = response.groups[0];
    if (group !== undefined) session.check(group.errorCode);
    for (const { partitionIndex, committedOffset, committedLeaderEpoch, errorCode } of (
      group?.topics ?? response.topics
    )[0]?.partitions ?? []) {
      session.check(errorCode);
      const offset = committedOffset < 0 ? null : committedOffset;
      if (offset === null && plan.offsetReset === 'none')
        throw new FatalConsumerError('NoOffsetForPartitionException', partitionIndex);
      const isNew = offset === null && plan.offsetReset === 'latest';
      if (isNew) await metadata.refresh([topic]);
      const start = isNew ? await this.#offsetAt(partitionIndex, latest) : (offset ?? 0);
      if (isNew && start > 0) {
        observed('startedAtEnd', start);
        // The earlier records are skipped now, even if no fetch of this partition ever succeeds.
        this.#options.sought(partitionIndex, start);
      }
      const event = { topic, partition: partitionIndex, startMs, atMs: this.#nowMs, group: groupId, offset };
      history.push({ type: 'committedRead', ...event });
      this.#committed.set(partitionIndex, committedOffset);
      this.#options.traces.of(partitionIndex).commit(offset);
      this.#options.traces.of(partitionIndex).moveTo(start);
      this.#positions.set(partitionIndex, { offset: start, leaderEpoch: committedLeaderEpoch });
    }
  }

  async commitWhenDue(): Promise<void> {
    if (this.#options.session.mustRejoin || this.#dueCommit === null) return;
    await this.commit(this.#dueCommit);
    this.#dueCommit = null;
  }

  async commit(reached = this.positions): Promise<void> {
    const { topic, groupId, history, client, metadata, session } = this.#options;
    const moved = [...reached].filter(
      ([partition, position]) => this.#positions.has(partition) && this.#committed.get(partition) !== position.offset,
    );
    if (moved.length === 0 || session.generation < 0) return;
    const startMs = this.#nowMs;
    const coordinator = await client.coordinatorOf(groupId);
    const partitions = moved.map(([partitionIndex, { offset, leaderEpoch }]) => {
      return { partitionIndex, committedOffset: offset, committedLeaderEpoch: leaderEpoch, committedMetadata: '' };
    });
    const response = await client.send(coordinator, offsetCommitApi, {
      groupId,
      generationIdOrMemberEpoch: session.generation,
      memberId: session.memberId,
      groupInstanceId: this.#options.instanceId ?? null,
      topics: [{ name: topic, topicId: metadata.topic(topic)?.topicId ?? '', partitions }],
    });
    for (const { partitionIndex, errorCode } of response.topics[0]?.partitions ?? []) {
      session.check(errorCode);
      const offset = moved.find(([partition]) => partition === partitionIndex)?.[1].offset ?? 0;
      this.#committed.set(partitionIndex, offset);
      this.#options.traces.of(partitionIndex).commit(offset);
      const event = { topic, partition: partitionIndex, startMs, atMs: this.#nowMs, group: groupId, offset };
      history.push({ type: 'committed', ...event });
    }
  }

  /** Applies auto.offset.reset when the leader has reported the position as out of range. */
  async reset(partition: number): Promise<void> {
    const { topic, plan, addMark, observed } = this.#options;
    if (plan.offsetReset === 'none') throw new FatalConsumerError('OffsetOutOfRangeException', partition);
    const before = this.#positions.get(partition);
    const offset = await this.#offsetAt(partition, plan.offsetReset === 'latest' ? latest : earliest);
    if (before === undefined || this.#positions.get(partition) !== before) return;
    addMark('note', `offset out of range on ${topic}-${partition}: reset to ${offset}`);
    observed('outOfRange');
    this.seek(partition, { offset, leaderEpoch: -1 });
  }

  seek(partition: number, position: FetchPosition): void {
    this.#options.sought(partition, position.offset);
    this.#positions.set(partition, position);
  }

  #offsetAt(partition: number, timestamp: number): Promise<number> {
    const { metadata: client, topic } = this.#options;
    return listOffsetForTimestamp({ client, topic, partition }, client.leaderOf(topic, partition), timestamp);
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }
}
