// Kafka's classic group protocol, eager or cooperative: members join a generation together and the leader assigns the
// partitions.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { heartbeatApi } from '../../../wire/protocol/messages/heartbeat.ts';
import { joinGroupApi, type JoinGroupResponse } from '../../../wire/protocol/messages/join-group.ts';
import { leaveGroupApi } from '../../../wire/protocol/messages/leave-group.ts';
import { syncGroupApi } from '../../../wire/protocol/messages/sync-group.ts';
import {
  decodeAssignedPartitions,
  decodeSubscribers,
  computeAssignments,
  encodeSubscription,
} from './classic-assignment.ts';
import { RejoinRequired } from './group-session.ts';
import { formatAssignedPartitions } from './member-marks.ts';
import { refreshTopicMetadata, type GroupMembership, type GroupMembershipOptions } from './membership.ts';

const protocolType = 'consumer';
/** Java's consumer waits this much longer for a JoinGroup response than the rebalance may take. */
const joinTimeoutLapseMs = 5000;

export class ClassicMembership implements GroupMembership {
  readonly #options: GroupMembershipOptions;
  /** The partition count of each topic that this member distributed. It is empty unless the member leads the group. */
  #distributedCounts: ReadonlyMap<string, number> = new Map();
  #otherTopicsExpiryMs = 0;
  /** The assignment from SyncGroup, until the next poll applies it. */
  #received: readonly number[] | null = null;
  #nextHeartbeatMs = 0;
  #topicMissingSinceMs: number | null = null;

  constructor(options: GroupMembershipOptions) {
    this.#options = options;
  }

  async step(): Promise<void> {
    const { session, assignment } = this.#options;
    if (session.generation < 0) this.#received = null;
    // The coordinator of a classic group knows nothing about topics, so only the leader's metadata reveals a change.
    const hasChanged = [...this.#distributedCounts].some(([topic, count]) => count !== this.#countPartitions(topic));
    if (hasChanged && !session.mustRejoin) {
      session.mustRejoin = true;
      return;
    }
    if (session.mustRejoin && this.#received === null && !this.#waitForMissingTopic()) await this.#join();
    const received = this.#received;
    if (received !== null) await assignment.runInPoll(() => this.#apply(received));
    await this.#sendHeartbeat();
    if (!session.mustRejoin) await assignment.retryPending();
    if (this.#distributedCounts.size > 1 && this.#nowMs >= this.#otherTopicsExpiryMs)
      await this.#refreshTopics([...this.#distributedCounts.keys()]);
  }

  get #partitionCount(): number {
    return this.#countPartitions(this.#options.topic);
  }

  #countPartitions(topic: string): number {
    return this.#options.metadata.topic(topic)?.partitions.length ?? 0;
  }

  /** The fetcher refreshes only the member's own topic, but a leader must also know those of the other members. */
  async #refreshTopics(topics: readonly string[]): Promise<void> {
    const { metadata, plan } = this.#options;
    this.#otherTopicsExpiryMs = this.#nowMs + plan.settings.metadataMaxAgeMs;
    await metadata.refresh(topics);
  }

  async leave(): Promise<void> {
    const { client, groupId, session, instanceId } = this.#options;
    // A static member sends no LeaveGroup, so its partitions wait for it until its session expires (KIP-345).
    if (instanceId !== undefined) return;
    const coordinator = await client.coordinatorOf(groupId);
    await client.send(coordinator, leaveGroupApi, { groupId, members: [{ memberId: session.memberId }] });
  }

  get #groupInstanceId(): string | null {
    return this.#options.instanceId ?? null;
  }

  get #isCooperative(): boolean {
    return this.#options.plan.assignor === 'cooperative-sticky';
  }

  /**
   * Returns true while the join must wait. Java's consumer commits before it rejoins, and repeats that commit for up to
   * the rebalance timeout while its topic is unknown. A recreated topic thereby inherits the deleted one's offsets.
   */
  #waitForMissingTopic(): boolean {
    const { assignment, plan } = this.#options;
    const isMissing = this.#partitionCount === 0 && assignment.partitions.length > 0;
    this.#topicMissingSinceMs = isMissing ? (this.#topicMissingSinceMs ?? this.#nowMs) : null;
    if (this.#topicMissingSinceMs === null) return false;
    assignment.forgetCommits();
    return this.#nowMs - this.#topicMissingSinceMs < plan.settings.rebalanceTimeoutMs;
  }

  async #join(): Promise<void> {
    const { client, topic, groupId, plan, session, assignment, addMark } = this.#options;
    // In the eager protocol, every member revokes all its partitions before it rejoins.
    const kept = this.#isCooperative ? assignment.partitions : [];
    if (!(await assignment.runInPoll(() => assignment.revokeExcept(kept)))) return;
    if (this.#partitionCount === 0) await refreshTopicMetadata(this.#options);
    const coordinator = await client.coordinatorOf(groupId);
    const timeoutMs = plan.settings.rebalanceTimeoutMs + joinTimeoutLapseMs;
    const response = await client.send(
      coordinator,
      joinGroupApi,
      {
        groupId,
        sessionTimeoutMs: plan.settings.sessionTimeoutMs,
        rebalanceTimeoutMs: plan.settings.rebalanceTimeoutMs,
        memberId: session.memberId,
        groupInstanceId: this.#groupInstanceId,
        protocolType,
        protocols: [{ name: plan.assignor, metadata: encodeSubscription(topic, assignment.partitions) }],
      },
      { timeoutMs },
    );
    if (response.errorCode === ErrorCode.MEMBER_ID_REQUIRED) {
      session.memberId = response.memberId;
      throw new RejoinRequired();
    }
    session.check(response.errorCode);
    const isNew = session.generation < 0;
    session.memberId = response.memberId;
    session.generation = response.generationId;
    if (isNew) addMark('joined', `joined in generation ${response.generationId}`);
    await this.#sync(coordinator, response, Math.max(plan.settings.requestTimeoutMs, plan.settings.sessionTimeoutMs));
  }

  async #sync(coordinator: number, joined: JoinGroupResponse, timeoutMs: number): Promise<void> {
    const { client, topic, groupId, plan, session } = this.#options;
    const { memberId, generation: generationId } = session;
    const isLeader = joined.leader === memberId;
    const subscribers = isLeader ? decodeSubscribers(joined) : [];
    const topics = [...new Set(subscribers.map((each) => each.topic))];
    if (topics.length > 1) await this.#refreshTopics(topics);
    this.#distributedCounts = new Map(topics.map((each) => [each, this.#countPartitions(each)]));
    // A static leader that returns to a stable group must keep the assignment that the group has (KIP-814).
    const mustAssign = isLeader && !joined.skipAssignment;
    const assignments = mustAssign ? computeAssignments(subscribers, this.#distributedCounts, this.#isCooperative) : [];
    const response = await client.send(
      coordinator,
      syncGroupApi,
      {
        groupId,
        generationId,
        memberId,
        groupInstanceId: this.#groupInstanceId,
        protocolType,
        protocolName: plan.assignor,
        assignments,
      },
      { timeoutMs },
    );
    session.check(response.errorCode);
    session.mustRejoin = false;
    this.#nextHeartbeatMs = this.#nowMs + plan.settings.heartbeatIntervalMs;
    this.#received = decodeAssignedPartitions(response.assignment, topic);
  }

  async #apply(assigned: readonly number[]): Promise<void> {
    const { session, assignment, addMark } = this.#options;
    this.#received = null;
    const revoked = assignment.partitions.filter((partition) => !assigned.includes(partition));
    if (this.#isCooperative && revoked.length > 0) {
      await assignment.revokeExcept(assigned);
      // Rejoin to trigger a second rebalance, which assigns the revoked partitions to their new owners.
      session.mustRejoin = true;
      addMark('rebalance', `revoked ${formatAssignedPartitions(revoked)}, rejoining`);
      return;
    }
    await assignment.assign(assigned);
    addMark('assigned', `generation ${session.generation}: ${formatAssignedPartitions(assigned)}`);
  }

  /** A heartbeat that fails stays due. Heartbeats continue while a rebalance waits for the application's next poll. */
  async #sendHeartbeat(): Promise<void> {
    const { client, groupId, session, plan } = this.#options;
    const sentMs = this.#nowMs;
    if (session.generation < 0 || sentMs < this.#nextHeartbeatMs) return;
    const coordinator = await client.coordinatorOf(groupId);
    const { memberId, generation: generationId } = session;
    const request = { groupId, generationId, memberId, groupInstanceId: this.#groupInstanceId };
    const { errorCode } = await client.send(coordinator, heartbeatApi, request);
    if (errorCode !== ErrorCode.REBALANCE_IN_PROGRESS || !session.mustRejoin) session.check(errorCode);
    this.#nextHeartbeatMs = sentMs + plan.settings.heartbeatIntervalMs;
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }
}
