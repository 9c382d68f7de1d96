// The consumer side of the KIP-848 group protocol. The coordinator computes the assignment, and moves each member
// towards it through heartbeats. Unlike in the classic protocol, there is no group-wide join phase.

import { pause } from '../../../runtime/pause.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { consumerGroupHeartbeatApi } from '../../../wire/protocol/messages/consumer-group-heartbeat.ts';
import { formatAssignedPartitions } from './member-marks.ts';
import { refreshTopicMetadata, type GroupMembership, type GroupMembershipOptions } from './membership.ts';

const restartMs = 500;
const joinEpoch = 0;
const leaveEpoch = -1;
/** A static member that leaves with this epoch releases its instance id, but keeps its partitions for one session. */
const staticLeaveEpoch = -2;

type HeartbeatResult = {
  readonly errorCode: number;
  readonly memberEpoch: number;
  readonly intervalMs: number;
  /** The partitions that the heartbeat response assigns, or null if the assignment is unchanged. */
  readonly assigned: readonly number[] | null;
};

export class Kip848Membership implements GroupMembership {
  readonly #options: GroupMembershipOptions;
  #nextHeartbeatMs = 0;
  /** The latest assignment from the coordinator, until the next poll applies it. */
  #received: readonly number[] | null = null;
  #assignedTopicId: string | null = null;

  constructor(options: GroupMembershipOptions) {
    this.#options = options;
  }

  async step(): Promise<void> {
    const { runtime, session, assignment } = this.#options;
    if (session.mustRejoin || runtime.clock.monotonicMs() >= this.#nextHeartbeatMs) await this.#exchangeHeartbeat();
    const received = this.#received;
    await (received === null ? assignment.retryPending() : assignment.runInPoll(() => this.#apply(received)));
  }

  async #exchangeHeartbeat(): Promise<void> {
    const { runtime, random, session, assignment, addMark } = this.#options;
    const isJoining = session.generation < 0;
    if (isJoining) {
      this.#received = [];
      session.memberId ||= Buffer.from(random.bytes(16)).toString('base64url');
      await refreshTopicMetadata(this.#options);
    }
    // Send the owned partitions when joining or when `mustRejoin` is set, as it is after an assignment change. Null
    // tells the coordinator that they are unchanged.
    const owned = isJoining || session.mustRejoin ? assignment.partitions : null;
    const response = await this.#heartbeat(isJoining ? joinEpoch : session.generation, owned);
    if (response.errorCode === ErrorCode.UNRELEASED_INSTANCE_ID && this.#options.sharesInstanceId !== true) {
      // This error ends Java's consumer. Joining again represents an application that is restarted until the
      // session of its predecessor has expired.
      addMark('rebalance', 'could not join: its instance id is still in use (UNRELEASED_INSTANCE_ID)');
      return pause(runtime.clock, restartMs);
    }
    session.check(response.errorCode);
    if (isJoining) addMark('joined', `joined in epoch ${response.memberEpoch}`);
    session.mustRejoin = false;
    session.generation = response.memberEpoch;
    this.#nextHeartbeatMs = runtime.clock.monotonicMs() + response.intervalMs;
    this.#received = response.assigned ?? this.#received;
  }

  async #apply(assigned: readonly number[]): Promise<void> {
    const { session, assignment, addMark } = this.#options;
    this.#received = null;
    if (assigned.join() === assignment.partitions.join()) return assignment.discardPending();
    if (assignment.partitions.some((partition) => !assigned.includes(partition)))
      await assignment.revokeExcept(assigned);
    // Send the next heartbeat immediately to acknowledge the new assignment. The coordinator cannot reassign a revoked
    // partition until then.
    session.mustRejoin = true;
    await assignment.assign(assigned);
    addMark('assigned', `epoch ${session.generation}: ${formatAssignedPartitions(assigned)}`);
  }

  async leave(): Promise<void> {
    await this.#heartbeat(this.#options.instanceId === undefined ? leaveEpoch : staticLeaveEpoch, null);
  }

  async #heartbeat(memberEpoch: number, owned: readonly number[] | null): Promise<HeartbeatResult> {
    const { client, groupId, topic, session, plan, instanceId = null } = this.#options;
    const { rebalanceTimeoutMs } = plan.settings;
    const topicId = this.#assignedTopicId ?? '';
    const response = await client.send(await client.coordinatorOf(groupId), consumerGroupHeartbeatApi, {
      groupId,
      memberId: session.memberId,
      memberEpoch,
      instanceId,
      ...(memberEpoch === joinEpoch ? { rebalanceTimeoutMs, subscribedTopicNames: [topic] } : {}),
      topicPartitions: owned === null ? null : owned.length === 0 ? [] : [{ topicId, partitions: [...owned] }],
    });
    const [assigned] = response.assignment?.topicPartitions ?? [];
    // Another id means that the topic was deleted and created again, so the partitions owned so far are gone.
    if (assigned !== undefined && assigned.topicId !== topicId) {
      this.#options.assignment.drop();
      this.#assignedTopicId = assigned.topicId;
    }
    const partitions = assigned?.partitions ?? [];
    return {
      errorCode: response.errorCode,
      memberEpoch: response.memberEpoch,
      intervalMs: response.heartbeatIntervalMs,
      assigned: response.assignment === null ? null : [...partitions].sort((a, b) => a - b),
    };
  }
}
