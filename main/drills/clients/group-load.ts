// A consumer group in a drill or lab: manages its members and tracks partition ownership, consumed records and lag.

import type { GroupSample } from '../../contract/drill-views.ts';
import type { MemberReading, PartitionReading } from '../../contract/reading-views.ts';
import { pause } from '../../runtime/pause.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { OffsetSet } from './offset-set.ts';
import { ReadProgress } from './read-progress.ts';
import { GroupMember } from './group-member.ts';
import type { GroupMemberOptions } from './consumer/group-member-options.ts';
import type { FatalConsumerError } from './consumer/fatal-consumer-error.ts';
import { withoutMeasurements } from './consumer/unmeasured-member.ts';
import type { MemberOverrides } from './client-plans.ts';
import { areEvenlyDivided, GroupObservations, type StallReason } from './group-observations.ts';
import { PartitionTraces } from './partition-trace.ts';
import { PauseMeters } from './pause-meter.ts';

export type ConsumerGroupWorkloadOptions = Omit<
  GroupMemberOptions,
  | 'name'
  | 'instanceId'
  | 'sharesInstanceId'
  | 'traces'
  | 'owns'
  | 'read'
  | 'sought'
  | 'fetched'
  | 'working'
  | 'sawBounds'
  | 'observed'
  | 'awaitsFetch'
  | 'wasServed'
  | 'waitedForCoordinator'
  | 'workPerRecordMs'
  | 'firstUnhandled'
  | 'deadLetterTopic'
  | 'died'
  | 'failed'
> & {
  /** The dead letter topic, used once `sendDeadLetters` has been called. Null if there is none. */
  readonly deadLetters: string | null;
};

/** A partition's processing position and current owner. */
export type PartitionPosition = {
  readonly partition: number;
  readonly nextOffset: number;
  readonly owner: string | null;
};

type PartitionProgress = {
  nextOffset: number;
  highWatermark: number;
  /** The offset after the last acknowledged record in the log. With acks=1, it can exceed the high watermark. */
  acknowledgedEnd: number;
  /** The first offset of the oldest open transaction in the latest fetch response, or null if there was none. */
  openTransactionOffset: number | null;
  owner: string | null;
  unownedSinceMs: number | null;
  lastOwner: string | null;
};

/** The delay before a crashed consumer is replaced. */
const restartMs = 500;

/** Whether the group has unread records, including acknowledged ones that the broker still holds back. */
function isBehind({ highWatermark, acknowledgedEnd, nextOffset }: PartitionProgress): boolean {
  return Math.max(highWatermark, acknowledgedEnd) > nextOffset;
}

export class ConsumerGroupWorkload {
  readonly #options: ConsumerGroupWorkloadOptions;
  readonly #members: GroupMember[] = [];
  readonly #overrides = new WeakMap<GroupMember, MemberOverrides>();
  readonly #partitions = new Map<number, PartitionProgress>();
  readonly #generations = new Set<number>();
  readonly pauses = new PauseMeters();
  readonly traces = new PartitionTraces();
  /** The partitions that were released only because the group was stopped. */
  readonly #finishedPartitions = new Set<number>();
  readonly #crashedMembers = new Set<string>();
  readonly observations = new GroupObservations();
  /** The bytes of record batches that the members have received, by broker id. */
  readonly fetchedBytes = new Map<number, number>();
  #number = 0;
  #workPerRecordMs: number;
  /**
   * The position of the poison record, which no consumer can process. 'next' means that the next record that any member
   * receives becomes the poison record.
   */
  #poison: 'next' | { readonly partition: number; readonly offset: number } | null = null;
  #sendsDeadLetters = false;
  #crashes = 0;
  #isStopped = false;
  #replacements: Promise<void> = Promise.resolve();
  readonly #processedOffsets = new Map<number, OffsetSet>();
  #consumed = 0;
  #redeliveredCount = 0;
  #partitionsMoved = 0;
  #unownedMs = 0;
  #sampledMs = 0;
  #sampledCount = 0;
  readonly #readProgress = new ReadProgress();

  constructor(options: ConsumerGroupWorkloadOptions) {
    this.#options = options;
    this.#workPerRecordMs = options.plan.workPerRecordMs;
    this.#sampledMs = options.runtime.clock.monotonicMs();
  }

  get plan(): ConsumerGroupWorkloadOptions['plan'] {
    return this.#options.plan;
  }

  /** The total time that partitions spent without an owner after losing one. */
  unownedTotalMs = 0;
  /** The partitions that lost their owner and were unassigned for some time, with the total of that time. */
  readonly #unowned = new Map<number, number>();
  /**
   * The generation count when the group finished forming, or null until `markFormed` is called. Only later generations
   * count as rebalances.
   */
  #generationsAtFormation: number | null = null;

  get partitionsUnowned(): number {
    return this.#unowned.size;
  }

  /** Whether the group is still waiting for its first complete assignment, and nothing has disturbed it. */
  get isStarting(): boolean {
    return this.pauses.isStarting;
  }

  /** Whether every member has joined, and the members have divided all partitions evenly. */
  get isBalanced(): boolean {
    const owners = [...this.#partitions.values()].map(({ owner }) => owner);
    return this.#members.every(({ hasJoined }) => hasJoined) && areEvenlyDivided(owners, this.#readers.length);
  }

  get consumed(): number {
    return this.#consumed;
  }

  get redeliveredCount(): number {
    return this.#redeliveredCount;
  }

  get partitionsMoved(): number {
    return this.#partitionsMoved;
  }

  get unownedMs(): number {
    return this.#unownedMs;
  }

  /** The number of rebalances since the group formed. */
  get rebalances(): number {
    return Math.max(0, this.#generations.size - (this.#generationsAtFormation ?? 1));
  }

  /**
   * Marks the group as formed, so that its statistics on rebalances and unassigned partitions count only from now on.
   * Only the first call has an effect.
   */
  markFormed(): void {
    if (this.#generationsAtFormation !== null) return;
    this.pauses.start(this.#nowMs);
    this.#generationsAtFormation = Math.max(1, this.#generations.size);
    this.#partitionsMoved = 0;
    this.#unownedMs = 0;
    this.unownedTotalMs = 0;
    this.#unowned.clear();
  }

  get memberNames(): readonly string[] {
    return this.#members.map((member) => member.name);
  }

  /** The members that subscribe to the group's own topic. */
  get #readers(): readonly GroupMember[] {
    return this.#members.filter(({ plan }) => plan.topic === this.plan.topic);
  }

  partitionPositions(): readonly PartitionPosition[] {
    return [...this.#partitions].map(([partition, { nextOffset, owner }]) => ({ partition, nextOffset, owner }));
  }

  /** Lists the current members, and the former ones whose partitions have not been released or reassigned yet. */
  describeMembers(): readonly MemberReading[] {
    const owners = [...this.#partitions.keys()].flatMap((partition) => this.describeOwnership(partition).owner ?? []);
    return [...new Set([...this.#readers.map(({ name }) => name), ...owners])].map((name) => {
      if (this.#crashedMembers.has(name)) return { name, state: 'crashed' };
      if (this.#isStopped) return { name, state: 'finished' };
      return { name, state: this.#members.some((each) => each.name === name && each.isHanging) ? 'hung' : 'running' };
    });
  }

  describeOwnership(partition: number): Pick<PartitionReading, 'owner' | 'unownedMs' | 'poison'> {
    const { owner = null, lastOwner = null, unownedSinceMs = null } = this.#partitions.get(partition) ?? {};
    const currentMs = unownedSinceMs === null ? 0 : this.#nowMs - unownedSinceMs;
    const unownedMs = Math.round((this.#unowned.get(partition) ?? 0) + currentMs);
    const keepsOwner = this.#finishedPartitions.has(partition) || this.#crashedMembers.has(lastOwner ?? '');
    const poison = this.#poison === 'next' || this.#sendsDeadLetters ? null : this.#poison;
    return {
      owner: owner ?? (keepsOwner ? lastOwner : null),
      ...(unownedMs > 0 && this.#generationsAtFormation !== null && { unownedMs }),
      ...(poison?.partition === partition && { poison: { offset: poison.offset, crashes: this.#crashes } }),
    };
  }

  /** Makes the members pick up partitions that were added to the topic. */
  refreshTopic(): void {
    for (const member of this.#members) member.refreshTopic();
  }

  /**
   * A static member has the name and the instance id of the one that it replaces, or else the first that is free, like
   * a pod of a StatefulSet. A dynamic member always gets a new name. The name of a failed member is free only for its
   * restart, because the verdict would otherwise report the exception for another consumer.
   */
  #nameNewMember(replaced: GroupMember | undefined, overrides: MemberOverrides): string {
    const { name, instanceIdPrefix } = this.plan;
    if (instanceIdPrefix === undefined) return `${name}-${++this.#number}`;
    const taken = new Set(this.memberNames);
    if (replaced !== undefined && !taken.has(replaced.name)) return replaced.name;
    const differs = Object.values(overrides).some((each) => each !== undefined);
    for (const { member, error } of this.observations.failures)
      if (differs || error.partition === null) taken.add(member.name);
    let number = 1;
    const ids = new Set(this.#members.map(({ instanceId }) => instanceId));
    while (taken.has(`${name}-${number}`) || ids.has(`${instanceIdPrefix}-${number}`)) number += 1;
    return `${name}-${number}`;
  }

  addMember(replaced?: GroupMember, overrides = (replaced && this.#overrides.get(replaced)) ?? {}): string {
    const name = this.#nameNewMember(replaced, overrides);
    const { instanceIdPrefix } = this.plan;
    const numberedId = instanceIdPrefix && instanceIdPrefix + name.slice(this.plan.name.length);
    const { topic = this.plan.topic, assignor = this.plan.assignor, instanceId = numberedId } = overrides;
    const topicPrefix = this.#options.topic.slice(0, -this.plan.topic.length);
    this.#crashedMembers.delete(name);
    const options: GroupMemberOptions = {
      ...this.#options,
      name,
      plan: { ...this.plan, topic, assignor },
      ...(topic !== this.plan.topic && { topic: topicPrefix + topic }),
      ...(instanceId !== undefined && { instanceId }),
      sharesInstanceId: instanceId !== undefined && this.#members.some((each) => each.instanceId === instanceId),
      traces: this.traces,
      owns: (partitions, generation) => this.#onAssignment(member, partitions, generation),
      read: (partition, offsets, position, highWatermark, idAt) => {
        for (const offset of offsets) {
          if (!this.#readProgress.add(partition, offset, idAt(offset))) continue;
          this.#redeliveredCount += 1;
          this.traces.of(partition).repeat(offset);
        }
        this.#onRead(partition, offsets, position, highWatermark);
      },
      sought: (partition, offset) => this.seek(partition, offset),
      fetched: (brokerId, bytes) => this.fetchedBytes.set(brokerId, (this.fetchedBytes.get(brokerId) ?? 0) + bytes),
      sawBounds: (partition, highWatermark, lastStableOffset) => {
        this.#progress(partition).openTransactionOffset = lastStableOffset < highWatermark ? lastStableOffset : null;
        this.observations.addHighWatermark(partition, highWatermark, this.#nowMs);
      },
      observed: (kind, skipped = 0) => {
        if (kind === 'crash' && !this.#isStopped) {
          this.#crashedMembers.add(name);
          for (const partition of member.owned) this.traces.of(partition).markFault('crash');
        }
        // A step on another client ends `isStarting` too.
        const isFirstAssignment = this.isStarting || (this.plan.members > 0 && this.observations.assignedAtMs === null);
        if (kind === 'startedAtEnd' && isFirstAssignment) this.observations.skippedAtStart += skipped;
        else this.observations.incidents.push({ kind, atMs: this.#nowMs });
      },
      awaitsFetch: (partition, dueMs) => this.pauses.of(partition).beginWait('response', dueMs),
      wasServed: (partition, sinceMs) => this.pauses.of(partition).endWait('response', sinceMs),
      waitedForCoordinator: (sinceMs) => {
        if (!this.isStarting)
          this.observations.addCoordinatorWait(Math.max(sinceMs, this.pauses.active.fromMs), this.#nowMs);
      },
      working: (durationMs) => this.#onWork(name, durationMs),
      workPerRecordMs: () => this.#workPerRecordMs,
      firstUnhandled: (partition, offsets) => this.#firstUnhandled(partition, offsets),
      deadLetterTopic: () => (this.#sendsDeadLetters ? this.#options.deadLetters : null),
      died: () => this.#replace(member),
      failed: (error) => this.#onFailure(member, error),
    };
    const member = new GroupMember(topic === this.plan.topic ? options : withoutMeasurements(options));
    if (topic !== this.plan.topic) this.observations.otherTopics.add(topic);
    if (options.sharesInstanceId && this.plan.protocol === 'classic') this.observations.takeoversMs.push(this.#nowMs);
    this.#overrides.set(member, overrides);
    this.#members.push(member);
    member.start();
    return name;
  }

  setProcessingTime(perRecordMs: number): void {
    this.#workPerRecordMs = perRecordMs;
  }

  /**
   * Whether the processing time per record equals its initial value. `setProcessingTime` changes it to simulate slow
   * consumers.
   */
  get hasInitialSettings(): boolean {
    return this.#workPerRecordMs === this.plan.workPerRecordMs;
  }

  /** Turns the next received record into a poison record, which no member can process. */
  poison(): void {
    this.#poison = 'next';
  }

  /** Makes the members send unprocessable records to the dead letter topic instead of crashing. */
  sendDeadLetters(): void {
    this.#sendsDeadLetters = true;
  }

  /** Undoes `poison`, so that the members can process every record. */
  clearPoison(): void {
    this.#poison = null;
  }

  /** The number of crashes caused by a poison record. */
  get crashes(): number {
    return this.#crashes;
  }

  hasProcessed(partition: number, offset: number): boolean {
    return this.#processedOffsets.get(partition)?.has(offset) === true;
  }

  #firstUnhandled(partition: number, offsets: readonly number[]): number | null {
    const [first] = offsets;
    if (this.#poison === 'next' && first !== undefined) this.#poison = { partition, offset: first };
    if (this.#poison === null || this.#poison === 'next') return null;
    const { offset } = this.#poison;
    return this.#poison.partition === partition && offsets.includes(offset) ? offset : null;
  }

  /**
   * Restarts a crashed consumer, as an orchestrator would. The partition's next owner fetches the same poison record
   * again.
   */
  #replace(member: GroupMember): void {
    this.#crashes += 1;
    this.#crashedMembers.add(member.name);
    const index = this.#members.indexOf(member);
    if (index >= 0) this.#members.splice(index, 1);
    const { clock } = this.#options.runtime;
    const replacement = member.stop().then(async () => {
      await pause(clock, restartMs);
      if (!this.#isStopped) this.addMember(member);
    });
    this.#replacements = Promise.all([this.#replacements, replacement]).then(() => undefined);
  }

  /** The member is not restarted, because its successor would fail in the same way or fence another member. */
  #onFailure(member: GroupMember, error: FatalConsumerError): void {
    const wasLast = this.#readers.length === 1 && this.#readers[0] === member;
    this.observations.failures.push({ member, error, atMs: this.#nowMs, wasLast });
    this.removeMember(member.name);
    this.#replacements = Promise.all([this.#replacements, member.stop()]).then(() => undefined);
  }

  /** Makes the oldest member stop processing records, and returns its name. */
  hangFirst(): string | null {
    const [first] = this.#members;
    first?.hang();
    return first?.name ?? null;
  }

  /** Whether a step has left the members hung, slower than at first, or crashing on a record. */
  get isImpaired(): boolean {
    const isCrashing = this.#poison !== null && !this.#sendsDeadLetters;
    return this.hasHanging || this.#workPerRecordMs > this.plan.workPerRecordMs || isCrashing;
  }

  get hasHanging(): boolean {
    return this.#members.some((member) => member.isHanging);
  }

  /** Replaces every member with a new one. `whileStopped` runs in between. */
  async restart(whileStopped?: () => Promise<void>): Promise<void> {
    const old = this.#members.splice(0);
    await Promise.all(old.map((member) => member.stop()));
    try {
      await whileStopped?.();
    } finally {
      if (!this.#isStopped) for (const member of old) this.addMember(member);
    }
  }

  /** Takes a position that was reached without reading. The log may be shorter than before, so its end is forgotten. */
  seek(partition: number, offset: number): void {
    const progress = this.#progress(partition);
    this.traces.of(partition).moveTo(offset);
    progress.nextOffset = offset;
    progress.highWatermark = offset;
    progress.acknowledgedEnd = 0;
    this.#updateBacklog(partition);
  }

  /** Removes and returns the oldest member, or null if there is none. */
  removeOldestMember(): GroupMember | null {
    return this.#members.shift() ?? null;
  }

  /** Removes and returns a member, or null if it is no longer running. */
  removeMember(name: string): GroupMember | null {
    const index = this.memberNames.indexOf(name);
    return index < 0 ? null : (this.#members.splice(index, 1)[0] ?? null);
  }

  /** Like `stop`, but crashes the members instead of letting them commit and leave the group. */
  async abort(): Promise<void> {
    this.#markStopped();
    for (const member of this.#members.splice(0)) member.crash();
    await this.stop();
  }

  async stop(): Promise<void> {
    this.#markStopped();
    await this.#replacements;
    await Promise.all(this.#members.splice(0).map((member) => member.stop()));
  }

  /** Updates a partition's high watermark from the cluster view. */
  noteLogEnd(partition: number, highWatermark: number): void {
    const progress = this.#progress(partition);
    progress.highWatermark = Math.max(progress.highWatermark, highWatermark);
    this.#updateBacklog(partition);
  }

  /** Updates the end of a partition's acknowledged records. It decreases when a new leader lacks some of them. */
  noteAcknowledgedEnd(partition: number, offset: number): void {
    const progress = this.#progress(partition);
    progress.acknowledgedEnd = offset;
    this.observations.addAcknowledgedEnd(partition, offset, this.#nowMs);
    this.#updateBacklog(partition);
    // A partition without an owner cannot resume, even if its pause began with a fetch and no record is waiting.
    if (isBehind(progress) || progress.owner === null)
      this.observations.addStallReason(partition, this.#findStallReason(progress), this.#nowMs);
  }

  #findStallReason({ owner, nextOffset, highWatermark, openTransactionOffset }: PartitionProgress): StallReason {
    if (owner === null) return 'unowned';
    if (this.#members.some(({ name, isHanging }) => name === owner && isHanging)) return 'hung';
    if (nextOffset >= highWatermark) return 'replication';
    const isAtTransaction =
      this.plan.isolation === 'read_committed' && nextOffset >= (openTransactionOffset ?? Infinity);
    return isAtTransaction ? 'transaction' : 'fetch';
  }

  lag(): number {
    let lag = 0;
    for (const { highWatermark, nextOffset } of this.#partitions.values())
      lag += Math.max(0, highWatermark - nextOffset);
    return lag;
  }

  sample(nowMs: number): GroupSample {
    const seconds = Math.max(0.001, (nowMs - this.#sampledMs) / 1000);
    const consumedPerSecond = Math.round((this.#consumed - this.#sampledCount) / seconds);
    this.#sampledMs = nowMs;
    this.#sampledCount = this.#consumed;
    return {
      consumed: this.#consumed,
      consumedPerSecond,
      lag: this.lag(),
      members: this.#readers.length,
      ...(this.redeliveredCount > 0 && { deliveredAgain: this.redeliveredCount }),
    };
  }

  get #nowMs(): number {
    return (this.#options.runtime satisfies Pick<Runtime, 'clock'>).clock.monotonicMs();
  }

  #progress(partition: number): PartitionProgress {
    const known = this.#partitions.get(partition);
    if (known !== undefined) return known;
    const progress: PartitionProgress = {
      nextOffset: 0,
      highWatermark: 0,
      acknowledgedEnd: 0,
      openTransactionOffset: null,
      owner: null,
      unownedSinceMs: null,
      lastOwner: null,
    };
    this.#partitions.set(partition, progress);
    return progress;
  }

  #onAssignment(member: GroupMember, partitions: readonly number[], generation: number): void {
    // A static member that is still closing must not release the partitions of its successor, which has the same name.
    if (this.#members.some((each) => each !== member && each.name === member.name)) return;
    const nowMs = this.#nowMs;
    if (generation >= 0 && partitions.length > 0) this.#generations.add(generation);
    for (const partition of partitions) {
      const progress = this.#progress(partition);
      if (progress.owner === member.name) continue;
      this.#endUnownedPeriod(partition, progress, nowMs);
      this.observations.endStaticAbsence(partition, member.name, this.#generations.size, nowMs);
      if (progress.lastOwner !== null && progress.lastOwner !== member.name) this.#partitionsMoved += 1;
      progress.owner = member.name;
      progress.lastOwner = member.name;
    }
    for (const [partition, progress] of this.#partitions) {
      if (progress.owner !== member.name || partitions.includes(partition)) continue;
      progress.owner = null;
      this.pauses.of(partition).release(nowMs);
      if (this.#isStopped) this.#finishedPartitions.add(partition);
      else {
        progress.unownedSinceMs = nowMs;
        this.observations.releases.push({ member: member.name, partition, atMs: nowMs });
        if (member.instanceId === undefined || this.#members.includes(member)) continue;
        const generations = this.#generations.size;
        const absence = { member: member.name, partition, fromMs: nowMs, generations, toMs: null, hasReturned: false };
        this.observations.staticAbsences.push(absence);
      }
    }
    const owners = [...this.#partitions.values()].map(({ owner }) => owner);
    this.observations.addAssignment(owners, this.#readers.length, nowMs);
    if (this.isStarting && !owners.includes(null)) this.pauses.start(nowMs);
  }

  /**
   * Stops measuring how long partitions are without an owner. The measurement ends now for partitions that are still
   * waiting for one. Partitions that are released later are not measured.
   */
  #markStopped(): void {
    this.#isStopped = true;
    this.pauses.stop(this.#nowMs);
    for (const [partition, progress] of this.#partitions) this.#endUnownedPeriod(partition, progress, this.#nowMs);
  }

  #endUnownedPeriod(partition: number, progress: PartitionProgress, nowMs: number): void {
    if (progress.unownedSinceMs === null) return;
    this.#unownedMs = Math.max(this.#unownedMs, nowMs - progress.unownedSinceMs);
    this.unownedTotalMs += nowMs - progress.unownedSinceMs;
    this.#unowned.set(partition, (this.#unowned.get(partition) ?? 0) + nowMs - progress.unownedSinceMs);
    progress.unownedSinceMs = null;
  }

  #onRead(partition: number, offsets: readonly number[], position: number, highWatermark: number): void {
    const nowMs = this.#nowMs;
    const progress = this.#progress(partition);
    progress.highWatermark = Math.max(progress.highWatermark, highWatermark);
    progress.nextOffset = Math.max(progress.nextOffset, position);
    if (offsets.length > 0) {
      const done = this.#processedOffsets.get(partition) ?? new OffsetSet();
      this.#processedOffsets.set(partition, done);
      for (const offset of offsets) done.add(offset);
      this.#consumed += offsets.length;
      this.pauses.of(partition).progressMs.push(nowMs);
    }
    this.#updateBacklog(partition);
  }

  #onWork(member: string, durationMs: number): void {
    const work = { fromMs: this.#nowMs, toMs: this.#nowMs + durationMs };
    for (const [partition, { owner }] of this.#partitions) {
      if (owner === member) this.pauses.of(partition).work.push(work);
    }
  }

  #updateBacklog(partition: number): void {
    const meter = this.pauses.of(partition);
    if (isBehind(this.#progress(partition))) meter.beginWait('backlog', this.#nowMs);
    else meter.endWait('backlog', this.#nowMs);
  }
}
