// One node of the metadata quorum, and the entry point of the raft module. RaftNode feeds disk, network and clock
// events to the QuorumStateMachine, performs the resulting effects and delivers committed records to the listeners.
//
// RaftNode enforces two rules on which the state machine's safety depends:
// - Steps never overlap. A new input is queued until all effects of the current step are done.
// - A disk error or failed assertion stops the node. After a failed write, the node could otherwise acknowledge records
// or votes that it has not stored.

import { assert, assertDefined, unreachable } from '../../core/assert.ts';
import { toBrokerId, toLeaderEpoch, toOffset, type BrokerId, type LeaderEpoch, type Offset } from '../../core/ids.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import type { Timer } from '../../runtime/runtime.ts';
import { BatchTooLargeError, NotLeaderError } from './contract.ts';
import type { QuorumReport } from '../contract.ts';
import type { LeaderAndEpoch, OffsetAndEpoch, RaftListener, RaftNodeOptions, Voter } from './contract.ts';
import {
  buildKraftUpgradeBatch,
  buildLeaderChangeBatch,
  buildVotersBatch,
  type ControlBatchHeaderFields,
  type KraftVersionAndVoters,
} from './control-batches.ts';
import { readElectionFile, writeElectionFile } from './election-state-file.ts';
import { AdaptiveTimeouts, type QuorumTimeoutChange } from './adaptive-timeouts.ts';
import { validateKraftUpgrade } from './kraft-upgrade.ts';
import { RaftListenerDispatcher, type QuorumLeaderStatus } from './listeners.ts';
import { MetadataLog, replayVoterRecords } from './metadata-log.ts';
import { NodeAddresses } from './node-addresses.ts';
import { sendRaftRequest } from './outbound.ts';
import type {
  QuorumStateMachineEffect,
  ElectionState,
  QuorumStateMachineInput,
  QuorumResponse,
  QuorumRequest,
} from './quorum-types.ts';
import { QuorumStateMachine } from './quorum.ts';
import { RaftRequestHandlers, type RaftRequestDependencies } from './requests.ts';
import type { QuorumRole } from './roles/role.ts';
import { SnapshotPolicy } from './snapshot-policy.ts';
import { encodeSnapshot } from './snapshots.ts';
import { VoterHistory } from './voter-history.ts';
import { isSameVoter, toVotersRecord, VoterSet } from './voter-set.ts';
import type { RaftMessageContext } from './wire-messages.ts';

/** The maximum number of requests awaiting a reply, mostly parked fetches. Further requests are rejected. */
const waitingRepliesMax = 2000;

export class RaftNode<R> {
  readonly nodeId: BrokerId;
  readonly clusterId: string;
  /** Handlers for the raft requests of other nodes and clients. */
  readonly requests: RaftRequestHandlers;
  readonly #options: RaftNodeOptions<R>;
  readonly #log: MetadataLog;
  readonly #quorum: QuorumStateMachine;
  readonly #voterHistory: VoterHistory;
  readonly #timeouts: AdaptiveTimeouts;
  readonly #addresses: NodeAddresses;
  readonly #wire: RaftMessageContext;
  readonly #listeners: RaftListenerDispatcher<R>;
  readonly #snapshotPolicy: SnapshotPolicy;
  readonly #inputs: QuorumStateMachineInput[] = [];
  #isStepping = false;
  readonly #waiting = new Map<number, (response: QuorumResponse | null) => void>();
  #lastToken = 0;
  #timer: { readonly timer: Timer; readonly atMs: number } | null = null;
  #isDeliveryDue = false;
  #isAppendNotificationScheduled = false;
  #isClosed = false;
  #hasFailed = false;
  /** Set during shutdown. Called once the leadership handover is complete. */
  #onHandoverComplete: (() => void) | null = null;

  /**
   * Opens the log, the snapshots and the election state. The node joins the quorum in the next event-loop iteration.
   */
  static open<R>(options: RaftNodeOptions<R>): RaftNode<R> {
    return new RaftNode(options);
  }

  private constructor(options: RaftNodeOptions<R>) {
    const { runtime, directory, config, codec, logEnvironment: environment } = options;
    const { clock, disk, random } = runtime;
    this.#options = options;
    this.nodeId = options.nodeId;
    this.clusterId = options.clusterId;
    this.#log = MetadataLog.open({ environment, directory, config });
    this.#voterHistory = new VoterHistory(new VoterSet(options.voters));
    this.#log.loadVoters(this.#voterHistory, options.listenerName);
    const timeouts = new AdaptiveTimeouts(config);
    this.#timeouts = timeouts;
    this.#addresses = new NodeAddresses(options, this.#voterHistory);
    this.#quorum = new QuorumStateMachine({
      self: this.nodeId,
      selfDirectory: options.directoryId,
      voters: this.#voterHistory,
      bootstrapIds: this.#addresses.bootstrapIds,
      isReachable: (id) => this.#addresses.of(id) !== null,
      ownVoter: this.#addresses.own,
      autoJoins: options.autoJoins ?? false,
      timeouts: this.#timeouts,
      log: this.#log,
      randomBelow: (limit) => random.below(limit),
      election: readElectionFile(disk, directory),
      nowMs: clock.monotonicMs(),
    });
    this.#wire = {
      clusterId: options.clusterId,
      directoryId: options.directoryId,
      listenerName: options.listenerName,
      self: this.#addresses.of(this.nodeId),
      voterOf: (id) => this.#addresses.of(id),
      noteAddresses: (nodes) => this.#addresses.addDiscovered(nodes),
      config: {
        ...config,
        get requestTimeoutMs() {
          return timeouts.requestTimeoutMs;
        },
      },
    };
    this.#snapshotPolicy = new SnapshotPolicy(config, clock.wallMs());
    this.#listeners = new RaftListenerDispatcher(this.#log, codec, (bytes) =>
      this.#snapshotPolicy.addCommittedBytes(bytes),
    );
    this.requests = new RaftRequestHandlers(this.#wire, this.#requestDependencies());
    clock.soon(() => this.#handleInput({ type: 'tick' }));
  }

  /** The current voters, from the configuration or the latest voters record. */
  get voters(): readonly Voter[] {
    return this.#voterHistory.last.voters;
  }

  /** The address at which this node can reach node `id`, or null if it is unknown. */
  addressOf(id: number): Voter | null {
    return this.#addresses.of(id);
  }

  get isLeader(): boolean {
    return this.#quorum.role.name === 'leader';
  }

  leaderAndEpoch(): LeaderAndEpoch {
    const { leader, epoch } = this.#quorum;
    return { leaderId: leader === null ? null : toBrokerId(leader), epoch: toLeaderEpoch(epoch) };
  }

  /** The offset after the last committed record, or null if not yet known. */
  get highWatermark(): Offset | null {
    const { highWatermark } = this.#quorum;
    return highWatermark === null ? null : toOffset(highWatermark);
  }

  get logEndOffset(): Offset {
    return toOffset(this.#log.endOffset);
  }

  /** The current kraft.version, which is 0 while the voters come from the configuration. */
  get kraftVersion(): number {
    return this.#voterHistory.kraftVersion;
  }

  report(): QuorumReport {
    const { role, highWatermark, isVoter, voters } = this.#quorum;
    // For a leader, report the time at which it will resign unless a majority fetches. `role.deadlineMs` is often
    // earlier, because it includes the deadlines of parked fetches.
    const deadlineMs = role.name === 'leader' ? role.checkQuorumDeadlineMs : role.deadlineMs;
    return {
      role: isVoter ? role.name : 'observer',
      leaderId: role.leader,
      epoch: role.epoch,
      votedFor: role.votedFor,
      voterIds: voters,
      logEndOffset: this.#log.endOffset,
      highWatermark,
      deadlineMs: Number.isFinite(deadlineMs) ? deadlineMs : null,
    };
  }

  /**
   * Adds a listener, which receives the latest snapshot, if any, and then the committed batches after it. A snapshot
   * that ends at offset 0 is not delivered. If the log start later moves past the listener's position, the listener
   * receives a newer snapshot instead of the missing batches.
   */
  register(listener: RaftListener<R>): void {
    this.#listeners.add(listener);
    this.#deliverSoon();
  }

  /**
   * Appends the records atomically as one batch and returns the offset of the last record.
   *
   * The caller must treat the records as uncommitted until `onCommit` delivers them, because a leader change may
   * discard them. The caller passes the epoch in which it made its decision, so that records based on stale state
   * cannot be written in a later epoch. Throws NotLeaderError if this node is not the leader in `epoch`, and
   * BatchTooLargeError if the records do not fit into one batch.
   */
  append(epoch: LeaderEpoch, records: readonly R[]): Offset {
    this.#requireLeader(epoch);
    assert(records.length > 0, 'an append needs at least one record');
    const { codec, config, runtime } = this.#options;
    const timestamp = runtime.clock.wallMs();
    const rows = records.map((record) => ({ key: null, value: codec.encode(record), timestamp }));
    const batch = buildBatch({ baseOffset: this.#log.endOffset, partitionLeaderEpoch: epoch }, rows);
    if (batch.length > config.batchBytesMax) {
      throw new BatchTooLargeError(
        `${records.length} metadata records take ${batch.length} bytes, but the batch limit is ${config.batchBytesMax}`,
      );
    }
    const lastOffset = this.#guard(() => this.#log.appendAsLeader(batch, epoch));
    this.#scheduleAppendNotification();
    return toOffset(lastOffset);
  }

  /**
   * Returns Kafka's error message if kraft.version cannot be upgraded to `version`. Returns null if it can, or if it
   * already has that value.
   */
  kraftUpgradeRefusal(epoch: LeaderEpoch, version: number): string | null {
    const upgrade = validateKraftUpgrade(this.#requireLeader(epoch), this.#voterHistory, version);
    return upgrade.kind === 'refused' ? upgrade.message : null;
  }

  /**
   * Upgrades kraft.version and writes the voter set in the same batch. From then on the log defines the voters. Check
   * `kraftUpgradeRefusal` first, because a rejected upgrade fails an assertion. Throws NotLeaderError.
   */
  upgradeKraftVersion(epoch: LeaderEpoch, kraftVersion: number): void {
    const upgrade = validateKraftUpgrade(this.#requireLeader(epoch), this.#voterHistory, kraftVersion);
    assert(upgrade.kind !== 'refused', 'a refused kraft.version upgrade must not be written');
    if (upgrade.kind === 'unchanged') return;
    const voters = toVotersRecord(upgrade.voters);
    this.#guard(() =>
      this.#appendControl(epoch, (headerFields) => buildKraftUpgradeBatch(headerFields, { kraftVersion, voters })),
    );
  }

  #requireLeader(epoch: LeaderEpoch): QuorumRole & { name: 'leader' } {
    const { role } = this.#quorum;
    if (!this.#isClosed && role.name === 'leader' && role.epoch === epoch) return role;
    throw new NotLeaderError(this.leaderAndEpoch(), `node ${this.nodeId} does not lead the quorum in epoch ${epoch}`);
  }

  latestSnapshotId(): OffsetAndEpoch | null {
    return this.#log.latestSnapshotId;
  }

  /** Returns the reason why a snapshot is due (bytes or time since the last one), or null if none is due. */
  snapshotDue(isStopping = false): string | null {
    return this.#snapshotPolicy.dueReason(this.#options.runtime.clock.wallMs(), isStopping);
  }

  /**
   * Writes a snapshot of the state before `id.offset`, then applies retention to older snapshots and segments. Does
   * nothing if the latest snapshot already covers that state. The state must be committed, because a snapshot cannot be
   * truncated.
   */
  createSnapshot(id: OffsetAndEpoch, lastContainedLogTimestampMs: number, records: Iterable<R>): void {
    const { runtime, codec, config } = this.#options;
    const { highWatermark } = this.#quorum;
    assert(highWatermark !== null && id.offset <= highWatermark, `snapshot ${id.offset} is beyond the high watermark`);
    const latest = this.#log.latestSnapshotId;
    if (id.offset <= (latest?.offset ?? 0)) return;
    const timestampMs = runtime.clock.wallMs();
    const { batchBytesMax } = config;
    const dynamicVoters = this.#voterHistory.dynamicVotersBefore(id.offset);
    const contents = { timestampMs, lastContainedLogTimestampMs, records, dynamicVoters, batchBytesMax };
    this.#guard(() => {
      this.#log.snapshots.write(id, encodeSnapshot(id.epoch, contents, codec));
      this.#log.trim();
      this.#voterHistory.trimBefore(this.#log.earliestSnapshotId?.offset ?? 0);
    });
    this.#snapshotPolicy.onSnapshotCreated(timestampMs);
    this.#handleInput({ type: 'tick' });
  }

  /** Resigns if this node is the leader in `epoch`, and asks the most up-to-date follower to start an election. */
  resign(epoch: LeaderEpoch, reason: string): void {
    this.#handleInput({ type: 'resign', epoch, reason });
  }

  /** Hands over leadership, waiting at most `timeoutMs`, then fails the pending requests and closes the log. */
  async shutdown(timeoutMs: number): Promise<void> {
    if (this.#isClosed) return;
    const { clock } = this.#options.runtime;
    this.#handleInput({ type: 'shutdown' });
    if (!this.#quorum.isShutdownComplete) {
      await new Promise<void>((resolve) => {
        const timer = clock.at(clock.monotonicMs() + timeoutMs, resolve);
        this.#onHandoverComplete = () => {
          timer.cancel();
          resolve();
        };
      });
    }
    this.#close();
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#timer?.timer.cancel();
    for (const response of this.#waiting.values()) response(null);
    this.#waiting.clear();
    this.#listeners.shutdown();
    this.#log.close();
  }

  // Queues an event for the quorum state machine and processes the queue, unless an outer call is already doing so.
  // Each event, including the writes and sends that it causes, is handled before the next one.

  #handleInput(input: QuorumStateMachineInput): void {
    this.#inputs.push(input);
    if (this.#isStepping) return;
    this.#isStepping = true;
    this.#guard(() => {
      for (let next = this.#inputs.shift(); next !== undefined; next = this.#inputs.shift()) {
        if (this.#isClosed) continue;
        for (const effect of this.#quorum.step(next, this.#options.runtime.clock.monotonicMs())) this.#perform(effect);
      }
    });
    this.#isStepping = false;
    if (this.#isClosed) return;
    if (this.#onHandoverComplete !== null && this.#quorum.isShutdownComplete) this.#onHandoverComplete();
    this.#armTimer();
  }

  /**
   * Runs `action` and stops the node if it throws. After a disk error or a failed assertion, the node must not take
   * part in the quorum.
   */
  #guard<T>(action: () => T): T {
    try {
      return action();
    } catch (error) {
      return this.#fail(error);
    }
  }

  #fail(error: unknown): never {
    this.#hasFailed = true;
    this.#isClosed = true;
    return this.#options.runtime.fatal(error);
  }

  /**
   * A `catch` handler that rethrows the error unless the node has already failed. A fatal error needs no second report.
   */
  readonly #ignoreAfterFailure = (error: unknown): void => {
    if (!this.#hasFailed) throw error;
  };

  #armTimer(): void {
    const { deadlineMs } = this.#quorum;
    // Keep the existing timer if it fires at or before the new deadline. An early tick is harmless and sets the timer
    // again, which is cheaper than resetting it whenever a deadline is postponed.
    if (deadlineMs === Infinity || (this.#timer !== null && this.#timer.atMs <= deadlineMs)) return;
    this.#timer?.timer.cancel();
    const { clock } = this.#options.runtime;
    // Defer the tick until pending network input is read. Otherwise a busy process would time out peers whose messages
    // have already arrived.
    const timer = clock.at(deadlineMs, () => {
      clock.soon(() => {
        this.#timer = null;
        if (this.#isClosed) return;
        this.#noteSchedulingDelay(clock.monotonicMs() - deadlineMs);
        this.#handleInput({ type: 'tick' });
      });
    });
    this.#timer = { timer, atMs: deadlineMs };
  }

  /**
   * Waits one event-loop iteration, then notifies the quorum of the new records. All appends until then share one flush
   * and one response to each waiting fetch.
   */
  #scheduleAppendNotification(): void {
    if (this.#isAppendNotificationScheduled) return;
    this.#isAppendNotificationScheduled = true;
    this.#options.runtime.clock.soon(() => {
      this.#isAppendNotificationScheduled = false;
      if (!this.#isClosed) this.#handleInput({ type: 'appended' });
    });
  }

  #deliverSoon(): void {
    if (this.#isDeliveryDue || this.#isClosed) return;
    this.#isDeliveryDue = true;
    this.#options.runtime.clock.soon(() => {
      this.#isDeliveryDue = false;
      if (this.#isClosed) return;
      const hasMore = this.#guard(() => this.#listeners.deliver(this.#quorum.highWatermark, this.#leaderStatus()));
      if (hasMore) this.#deliverSoon();
    });
  }

  #leaderStatus(): QuorumLeaderStatus {
    const { role } = this.#quorum;
    const epochStartOffset = role.name === 'leader' ? role.epochStartOffset : null;
    return { leaderId: role.leader, epoch: role.epoch, epochStartOffset };
  }

  #perform(effect: QuorumStateMachineEffect): void {
    const log = this.#log;
    switch (effect.type) {
      case 'persist':
        return this.#persist(effect.election);
      case 'truncate':
        log.truncateTo(effect.endOffset);
        return this.#voterHistory.truncateTo(effect.endOffset);
      case 'appendLeaderChange':
        return this.#appendLeaderChange(effect);
      case 'appendVoters':
        return this.#appendVoters(effect);
      case 'appendAsFollower':
        log.appendAsFollower(effect.records);
        replayVoterRecords(effect.records, this.#voterHistory, this.#options.listenerName);
        return;
      case 'flush':
        return this.#flush(effect.flush);
      case 'storeSnapshotChunk':
        return log.snapshots.storeChunk(effect.snapshotId, effect.position, effect.chunk);
      case 'installSnapshot':
        log.installSnapshot(effect.snapshotId);
        return log.loadVoters(this.#voterHistory, this.#options.listenerName);
      case 'commit':
        return this.#commit(effect.offset);
      case 'send':
        return this.#send(effect.to, effect.correlation, effect.request);
      case 'reply':
        return this.#reply(effect.token, effect.response);
      case 'replyRecords':
        return this.#replyRecords(effect);
      case 'replySnapshot':
        return this.#replySnapshot(effect);
      case 'leaderChanged':
        return this.#deliverSoon();
      case 'journal':
        this.#options.journal.record(effect.entry);
        return;
      default:
        unreachable(effect);
    }
  }

  #persist(election: ElectionState): void {
    const { disk, clock } = this.#options.runtime;
    const dataVersion = this.kraftVersion === 0 ? 0 : 1;
    const startedMs = clock.monotonicMs();
    writeElectionFile(disk, this.#options.directory, election, dataVersion, this.#voterHistory.last.ids);
    this.#noteSync(clock.monotonicMs() - startedMs);
  }

  #appendLeaderChange(effect: QuorumStateMachineEffect & { type: 'appendLeaderChange' }): void {
    this.#appendControl(effect.epoch, (headerFields) =>
      buildLeaderChangeBatch(headerFields, effect, this.#votersToWrite()),
    );
  }

  /**
   * Returns the voter set that a new leader must write with its leader-change record, or null if none is needed. The
   * set is needed in two cases: it exists only in the bootstrap checkpoint so far, or this leader's own entry in it is
   * outdated.
   */
  #votersToWrite(): KraftVersionAndVoters | null {
    const { kraftVersion, last, lastEntry } = this.#voterHistory;
    const { own } = this.#addresses;
    if (kraftVersion === 0 || lastEntry === null) return null;
    const listed = last.get(this.nodeId);
    const isOwnEntryCurrent = own === null || listed === null || isSameVoter(listed, own);
    if (lastEntry.offset >= 0 && isOwnEntryCurrent) return null;
    const voters = (own === null ? null : last.withUpdatedVoter(own)) ?? last;
    return { kraftVersion, voters: toVotersRecord(voters) };
  }

  #appendVoters({ epoch, voters }: QuorumStateMachineEffect & { type: 'appendVoters' }): void {
    this.#appendControl(epoch, (headerFields) => buildVotersBatch(headerFields, toVotersRecord(voters)));
  }

  #appendControl(epoch: number, build: (headerFields: ControlBatchHeaderFields) => Buffer): void {
    const timestampMs = this.#options.runtime.clock.wallMs();
    const batch = build({ baseOffset: this.#log.endOffset, epoch, timestampMs });
    this.#log.appendAsLeader(batch, epoch);
    replayVoterRecords(batch, this.#voterHistory, this.#options.listenerName);
    this.#handleInput({ type: 'appended' });
  }

  #flush(flush: number): void {
    const endOffset = this.#log.endOffset;
    const { clock } = this.#options.runtime;
    const startedMs = clock.monotonicMs();
    this.#log
      .sync()
      .then(
        () => {
          if (this.#isClosed) return;
          this.#noteSync(clock.monotonicMs() - startedMs);
          this.#handleInput({ type: 'flushed', flush, endOffset });
        },
        (error: unknown) => {
          if (!this.#isClosed) this.#fail(error);
        },
      )
      .catch(this.#ignoreAfterFailure);
  }

  #noteSync(tookMs: number): void {
    this.#journalTimeoutChange(this.#timeouts.noteSync(tookMs));
  }

  #noteSchedulingDelay(ms: number): void {
    this.#journalTimeoutChange(this.#timeouts.noteSchedulingDelay(ms, this.#options.runtime.clock.monotonicMs()));
  }

  #journalTimeoutChange(change: QuorumTimeoutChange | null): void {
    if (change !== null) this.#options.journal.record({ kind: 'quorum.timeoutsFitted', ...change });
  }

  #commit(offset: number): void {
    this.#log.updateHighWatermark(offset);
    this.#deliverSoon();
  }

  #send(to: number, correlation: number, request: QuorumRequest): void {
    const voter = request.api === 'apiVersions' ? request.voter : assertDefined(this.#addresses.of(to), `node ${to}`);
    const { clock } = this.#options.runtime;
    const dueMs = clock.monotonicMs() + (request.api === 'fetch' ? request.maxWaitMs : 0);
    sendRaftRequest(this.#options.transport, this.#wire, voter, request)
      // Report connection errors, timeouts and malformed responses alike to the state machine as a failed request.
      .catch(() => null)
      .then((response) => {
        if (this.#isClosed) return;
        if (response === null) return this.#handleInput({ type: 'failed', to, correlation });
        if (request.api === 'fetch') this.#noteSchedulingDelay(clock.monotonicMs() - dueMs);
        this.#handleInput({ type: 'response', from: to, correlation, response });
      })
      .catch(this.#ignoreAfterFailure);
  }

  #requestDependencies(): RaftRequestDependencies {
    return {
      quorum: this.#quorum,
      log: this.#log,
      clock: this.#options.runtime.clock,
      isClosed: () => this.#isClosed,
      submit: (request) => this.#submitRequest(request),
    };
  }

  /**
   * Passes a request to the quorum. Returns a promise only if the reply is deferred. The result is null if the node is
   * closed or has too many pending requests.
   */
  #submitRequest(request: QuorumRequest): QuorumResponse | null | Promise<QuorumResponse | null> {
    if (this.#isClosed || this.#waiting.size >= waitingRepliesMax) return null;
    const token = ++this.#lastToken;
    let early: QuorumResponse | null = null;
    this.#waiting.set(token, (response) => {
      early = response;
    });
    this.#handleInput({ type: 'request', token, request });
    if (!this.#waiting.has(token)) return early;
    return new Promise((resolve) => this.#waiting.set(token, resolve));
  }

  #reply(token: number, response: QuorumResponse): void {
    const resolve = this.#waiting.get(token);
    this.#waiting.delete(token);
    resolve?.(response);
  }

  #replyRecords(effect: QuorumStateMachineEffect & { type: 'replyRecords' }): void {
    const { token, fetchOffset, epoch, leader, highWatermark } = effect;
    const bytes = this.#log.read(fetchOffset, this.#options.config.fetchBytesMax);
    const records = bytes.length === 0 ? null : { bytes, baseOffset: fetchOffset };
    const head = { api: 'fetch' as const, error: 'NONE' as const, epoch, leader, highWatermark };
    this.#reply(token, { records, divergingEpoch: null, snapshotId: null, ...head });
  }

  #replySnapshot(effect: QuorumStateMachineEffect & { type: 'replySnapshot' }): void {
    const { token, snapshotId, position, epoch, leader } = effect;
    const head = { api: 'fetchSnapshot' as const, epoch, leader, snapshotId, position };
    const { snapshots } = this.#log;
    if (!snapshots.has(snapshotId)) {
      return this.#reply(token, { ...head, error: 'SNAPSHOT_NOT_FOUND', sizeBytes: 0, chunk: Buffer.alloc(0) });
    }
    const sizeBytes = snapshots.sizeBytes(snapshotId);
    if (position < 0 || position >= sizeBytes) {
      return this.#reply(token, { ...head, error: 'POSITION_OUT_OF_RANGE', sizeBytes, chunk: Buffer.alloc(0) });
    }
    const chunk = snapshots.readChunk(snapshotId, position, this.#options.config.fetchSnapshotBytesMax);
    this.#reply(token, { ...head, error: 'NONE', sizeBytes, chunk });
  }
}
