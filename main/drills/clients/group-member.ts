// One member of a consumer group, using the classic protocol (eager or cooperative) or KIP-848. kafkajs is not used,
// because failure scenarios must crash members and track partition ownership. Membership and record processing run
// concurrently, like a Java consumer's heartbeat thread and poll loop.

import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { javaClientOptions } from '../../cluster/client/java-client-options.ts';
import { pause, waitAtMost } from '../../runtime/pause.ts';
import { AssignmentState } from './consumer/assignment.ts';
import { ClassicMembership } from './consumer/classic-membership.ts';
import { Kip848Membership } from './consumer/consumer-membership.ts';
import { FatalConsumerError } from './consumer/fatal-consumer-error.ts';
import type { GroupMemberOptions } from './consumer/group-member-options.ts';
import { GroupSession, RejoinRequired } from './consumer/group-session.ts';
import { errorReason, type TimelineEventCallback } from './consumer/member-marks.ts';
import type { GroupMembership } from './consumer/membership.ts';
import { ConsumerPollLoop } from './consumer/record-reader.ts';

const stepMs = 25;
const closeTimeoutMs = 30_000;
const retryMs = 100;
/** A request that fails after this time was held by the coordinator, rather than refused. */
const heldRequestMsMin = 1000;

export class GroupMember {
  readonly #options: GroupMemberOptions;
  readonly #control: ClusterClient;
  readonly #fetcher: ClusterClient;
  readonly #session: GroupSession;
  readonly #assignment: AssignmentState;
  readonly #membership: GroupMembership;
  readonly #reader: ConsumerPollLoop;
  #state: 'running' | 'leaving' | 'ended' = 'running';
  /** The time of the application's last poll. */
  #polledMs = 0;
  /** Whether the member has left its group for exceeding max.poll.interval.ms. It rejoins on its next poll. */
  #awaitsPoll = false;
  /** Whether the group has rejected the member, which therefore has nothing to commit and no membership to end. */
  #isRejected = false;
  #done: Promise<unknown> = Promise.resolve();

  constructor(options: GroupMemberOptions) {
    this.#options = options;
    const { runtime, random, bootstrap, name, plan } = options;
    const client = { runtime: { ...runtime, random }, bootstrap, clientId: name };
    const { requestTimeoutMs, sessionTimeoutMs } = plan.settings;
    // Java's consumer also abandons a coordinator that has been silent for a whole session.
    this.#control = new ClusterClient({
      ...client,
      ...javaClientOptions(Math.min(requestTimeoutMs, sessionTimeoutMs)),
    });
    this.#fetcher = new ClusterClient({ ...client, ...javaClientOptions(requestTimeoutMs) });
    const addMark = this.#addMark;
    this.#session = new GroupSession(addMark, () => this.#assignment.drop());
    const ofGroup = { ...options, client: this.#control, metadata: this.#fetcher, session: this.#session, addMark };
    this.#assignment = new AssignmentState(ofGroup);
    const ofMembership = { ...ofGroup, assignment: this.#assignment };
    this.#membership =
      plan.protocol === 'consumer' ? new Kip848Membership(ofMembership) : new ClassicMembership(ofMembership);
    this.#reader = new ConsumerPollLoop({
      ...options,
      client: this.#fetcher,
      control: this.#control,
      assignment: this.#assignment,
      addMark,
      onFatalError: (error) => this.#fail(error),
      onPoll: () => {
        this.#polledMs = this.#nowMs;
        this.#awaitsPoll = false;
      },
    });
  }

  get name(): string {
    return this.#options.name;
  }

  get instanceId(): string | undefined {
    return this.#options.instanceId;
  }

  get plan(): GroupMemberOptions['plan'] {
    return this.#options.plan;
  }

  get owned(): readonly number[] {
    return this.#assignment.partitions;
  }

  /** Whether the member is in its group, and has no rebalance to take part in. */
  get hasJoined(): boolean {
    return this.#session.generation >= 0 && !this.#session.mustRejoin;
  }

  get isHanging(): boolean {
    return this.#reader.isHanging;
  }

  start(): void {
    this.#done = Promise.all([this.#runMembershipLoop(), this.#reader.run()]);
  }

  /** Commits the offsets, leaves the group unless the member is static, and closes the connections. */
  async stop(): Promise<void> {
    if (this.#state === 'ended') return;
    this.#state = 'leaving';
    this.#reader.finish();
    // A join can wait for minutes, but Java's close() gives up after its own timeout.
    await waitAtMost(this.#options.runtime.clock, closeTimeoutMs, this.#done);
    await this.#reader.finished;
    if (!this.#isRejected) await this.#leave().catch(() => undefined);
    this.#state = 'ended';
    this.#assignment.drop();
    this.#close();
  }

  /** Refreshes the metadata as if metadata.max.age.ms had passed. */
  refreshTopic(): void {
    this.#reader.expireMetadata();
  }

  /** Stops record processing. Heartbeats continue, as they would on their own thread. */
  hang(): void {
    this.#reader.hang();
  }

  /** Simulates a killed process: closes the connections without leaving the group. */
  crash(): void {
    this.#state = 'ended';
    this.#reader.abandon();
    this.#close();
    this.#options.observed('crash');
    this.#addMark('crashed', 'crashed without leaving the group');
    this.#assignment.drop();
  }

  #fail(error: FatalConsumerError): void {
    if (this.#state !== 'running') return;
    this.#state = 'leaving';
    this.#reader.finish();
    this.#isRejected = error.partition === null;
    this.#addMark('crashed', `crashed: ${error.exception}`);
    if (this.#isRejected) this.#assignment.drop();
    this.#options.failed?.(error);
  }

  #close(): void {
    this.#control.close();
    this.#fetcher.close();
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }

  readonly #addMark: TimelineEventCallback = (kind, text) =>
    this.#options.addMark({ atMs: this.#nowMs, client: this.#options.name, kind, text });

  async #runMembershipLoop(): Promise<void> {
    const { runtime, groupId, waitedForCoordinator } = this.#options;
    let failingSinceMs: number | null = null;
    let isFailing = false;
    let commitsFirst = false;
    while (this.#state === 'running') {
      // A join waits for the other members, so its duration is no sign of a slow coordinator.
      const [startMs, isJoining] = [this.#nowMs, this.#session.mustRejoin];
      let isInHeartbeat = false;
      try {
        if (this.#isPollLate) await this.#leaveAfterPollTimeout();
        if (commitsFirst) await this.#assignment.commitWhenDue();
        isInHeartbeat = !isJoining;
        if (!this.#awaitsPoll) await this.#membership.step();
        isInHeartbeat = false;
        await this.#assignment.commitWhenDue();
      } catch (error) {
        if (error instanceof FatalConsumerError) this.#fail(error);
        if (this.#state !== 'running') break;
        if (!(error instanceof RejoinRequired)) {
          failingSinceMs ??= startMs;
          isFailing = true;
          // Java's consumer keeps committing while its heartbeats time out. A heartbeat waits for the coordinator's high
          // watermark, which may advance only with the next write, so it must not keep the commit from being sent.
          commitsFirst = isInHeartbeat && this.#nowMs - startMs >= heldRequestMsMin;
          // An isolated coordinator would name itself again, so the lookup must be able to ask any broker, as Java's does.
          this.#control.learnBrokersFrom(this.#fetcher);
          this.#control.forgetCoordinator(groupId);
          this.#addMark('error', errorReason(error));
          await pause(runtime.clock, retryMs);
          continue;
        }
      }
      if (isFailing || !isJoining) waitedForCoordinator(failingSinceMs ?? startMs);
      isFailing = false;
      commitsFirst = false;
      // A member cannot commit until it has rejoined, so another failure before that continues the same wait.
      if (!this.#session.mustRejoin) failingSinceMs = null;
      await pause(runtime.clock, stepMs);
    }
    if (isFailing && failingSinceMs !== null) waitedForCoordinator(failingSinceMs);
  }

  async #leave(): Promise<void> {
    // A rebalancing group may reject the commit. Leave regardless.
    await this.#assignment.commit().catch(() => undefined);
    await this.#membership.leave();
    this.#addMark('left', this.#departure);
  }

  get #departure(): string {
    return this.#options.instanceId === undefined ? 'left the group' : 'stopped without leaving the group';
  }

  get #isPollLate(): boolean {
    const { maxPollIntervalMs } = this.#options.plan.settings;
    return this.owned.length > 0 && this.#nowMs - this.#polledMs > maxPollIntervalMs;
  }

  /** Leaves the group when max.poll.interval.ms is exceeded, as the Java consumer's heartbeat thread does. */
  async #leaveAfterPollTimeout(): Promise<void> {
    this.#awaitsPoll = true;
    this.#options.observed('pollTimeout');
    this.#assignment.drop();
    await this.#membership.leave().catch(() => undefined);
    this.#session.end();
    this.#addMark('left', `${this.#departure}: exceeded max.poll.interval.ms`);
  }
}
