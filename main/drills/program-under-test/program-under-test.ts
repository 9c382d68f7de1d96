// Runs a user's program and observes its processes, input records, output, requests and committed offsets. Callers can
// wait for a condition, and the wait ends early if the program stalls.

import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { pause } from '../../runtime/pause.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import type { DrillEnvironment } from '../running/drill-environment.ts';
import type { ProgramTimings } from './baseline.ts';
import { CommitOrder } from './commit-order.ts';
import { CommittedOffsetTracker } from './committed-offset-tracker.ts';
import { isBelow } from './requests/fetch-positions.ts';
import { countRecordsToWrite, slowProcessingThresholdMs } from './input/input-pacing.ts';
import type { ProgramInstances } from './program-instances.ts';
import type { DeliveryOutcomeCounts } from './record-outcomes.ts';
import { findGroupsOfProgram, listGroupMembers, removeGroupMembers } from './group-members.ts';
import { explainWhyProgramNotReady, ProgramNotReadyError } from './not-ready.ts';
import type { Condition, ProgramUnderTestContext } from './program-context.ts';
import { defaultProgramTimings, deriveProgramTimeouts, type ProgramTimeouts } from './program-timeouts.ts';
import { ProgramHarness } from './program-harness.ts';
import { isStateTopic, countsIds, hasInput, type ProgramPlan } from './program-plan.ts';
import { inputPartitionName, probeClientId } from './input/input-record-feed.ts';
import type { InputPartition, InputRecord, InputRecordFeed } from './input/input-record-feed.ts';
import { InputRecordLedger } from './input/input-record-ledger.ts';
import { ResultTimer } from './result-timer.ts';
import { RequestLog } from './requests/request-log.ts';
import type { ProgramOutputCollector } from './output-collector.ts';
import { waitForRecordOutcomes } from './wait-for-outcomes.ts';
import {
  emptyBaseline,
  measureBaselineWithoutIds,
  measureProgramBaseline,
  type ProgramBaseline,
} from './measure-baseline.ts';
import { findFirstCommit } from './requests/observed-commits.ts';
import type { ResultVerifier } from './result-verifier.ts';
import { verifySettled, verifyUndisturbed } from './verify-results.ts';

export type ProgramTestEnvironment = Pick<
  DrillEnvironment,
  'runtime' | 'control' | 'bootstrap' | 'view' | 'programs' | 'programSetup' | 'requests'
>;

export type ProgramUnderTestOptions = {
  readonly world: ProgramTestEnvironment;
  readonly plan: ProgramPlan;
  /** Whether duplicates must be counted exactly, which takes longer. Defaults to true. */
  readonly countsDuplicates?: boolean;
  readonly onOutput?: (instance: string, text: string, kind: 'output' | 'life') => void;
  /** Called repeatedly while waiting for the program under test. Throw from it to abort the wait. */
  readonly onPoll?: (program: ProgramUnderTest) => void;
};

const pollMs = 40;
const offsetsRefreshIntervalMs = 150;
/**
 * One polling iteration counts as at most this long toward a timeout, so that an overloaded machine is not mistaken for
 * a stalled program.
 */
const countedPollMsMax = 400;
const startMsMax = 120_000;
/** A program that has written results without ids for this long, and none with one, is not waited for any longer. */
const foreignResultsMsMax = 10_000;
/** How long a program may take to connect or to fetch, where it might never do so without input. */
const firstRequestMsMax = 15_000;
/** Clients repeat a failed OffsetFetch request within this time. */
const offsetRetryMsMax = 3000;
/** Before counting duplicates, wait for a pause of at least this length in the program's output. */
const quietMs = 350;
/**
 * `waitFor` gives up once it has polled for `stallPeriodsMax` × `limitMs`, even if the program under test keeps making
 * progress.
 */
const stallPeriodsMax = 4;

export class ProgramUnderTest implements ProgramUnderTestContext {
  readonly world: ProgramTestEnvironment;
  readonly plan: ProgramPlan;
  readonly client: ClusterClient;
  readonly feed: InputRecordFeed;
  readonly outputCollector: ProgramOutputCollector;
  readonly requestLog: RequestLog;
  readonly instances: ProgramInstances;
  readonly committedOffsets: CommittedOffsetTracker;
  readonly ledger: InputRecordLedger;
  readonly commitOrder: CommitOrder;
  readonly resultTimer: ResultTimer;
  readonly verifier: ResultVerifier | null;
  /** True if results are not followed by id. Progress is then taken from the program's requests. */
  readonly ignoresIds: boolean;
  /** While true, input arrives at a slow, constant rate that does not depend on the program's results. */
  hasSteadyInput = false;
  /** The wall-clock time at which the program's first output was seen, or Infinity until then. */
  workingMs = Infinity;
  /** The number of times that the program under test stalled or did not recover after a fault that a drill injected. */
  standstills = 0;
  /** The number of records of aborted transactions that got a result. */
  abortedHandled = 0;
  timings: ProgramTimings = defaultProgramTimings;
  /** The program's behavior without faults. Null until `start` has measured it. */
  baseline: ProgramBaseline | null = null;
  /**
   * The input records that `counts()` checks for losses and duplicates. `start`, `drain` and `recover` update the list.
   */
  settledRecords: readonly InputRecord[] = [];
  readonly #options: ProgramUnderTestOptions;
  readonly #harness: ProgramHarness;
  /** Groups that had members before the program started. */
  #earlierGroups: ReadonlySet<string> = new Set();
  #nextOffsetsRefreshMs = 0;

  constructor(options: ProgramUnderTestOptions) {
    const { world, plan, onOutput = () => undefined } = options;
    this.#options = options;
    this.world = world;
    this.plan = plan;
    const runtime = { ...world.runtime, random: seededRandom(plan.name) };
    const client = new ClusterClient({ runtime, bootstrap: world.bootstrap, clientId: probeClientId });
    this.client = client;
    this.#harness = new ProgramHarness({
      world,
      plan,
      client,
      countToWrite: (inputPartition) => this.#countToWrite(inputPartition),
      onOutput,
      beforeRestart: () => this.endSessions(),
    });
    const { feed, outputCollector, instances } = this.#harness;
    this.feed = feed;
    this.outputCollector = outputCollector;
    this.instances = instances;
    this.verifier = this.#harness.verifier;
    this.ignoresIds = !countsIds(plan);
    this.requestLog = new RequestLog(world.requests);
    this.committedOffsets = new CommittedOffsetTracker(client, runtime.clock, this.requestLog);
    this.ledger = new InputRecordLedger({
      plan,
      feed,
      outputCollector,
      requestLog: this.requestLog,
      committedOffsets: this.committedOffsets,
    });
    this.commitOrder = new CommitOrder(this.ledger);
    const view = () => world.view();
    this.resultTimer = new ResultTimer({ clock: runtime.clock, view, outputs: plan.outputs, ledger: this.ledger });
  }

  /** Whether the program has processed at least one record. */
  get isWorking(): boolean {
    return this.workingMs !== Infinity;
  }

  /** Whether the cluster has received a client request since the newest instance of the program was started. */
  get isConnected(): boolean {
    return this.requestLog.lastRequestMs > this.instances.startedMs;
  }

  /** Whether the program resumes from positions of its own, so that its commits, if any, are only informative. */
  get keepsOwnPositions(): boolean {
    return this.plan.inputs.length > 0 && !(this.ledger.usesCommits && this.requestLog.hasJoinedGroup);
  }

  /** The number of records that have a result, or that were read if results are not followed by id. */
  get handledCount(): number {
    if (!this.ignoresIds) return this.outputCollector.copies.size;
    return [...this.feed.records.values()].filter((record) => this.hasRead(record)).length;
  }

  /** Whether the program has fetched or committed past the record, or has accepted it from the `send` command. */
  hasRead(record: InputRecord): boolean {
    const { fetchPositions, commits } = this.requestLog;
    return (
      this.plan.send !== null || isBelow(record, fetchPositions.latest) || findFirstCommit(commits, record) !== null
    );
  }

  get timeouts(): ProgramTimeouts {
    return deriveProgramTimeouts(this.timings);
  }

  /**
   * The grace period for late output: how long to wait for the result of an input record after the program under test
   * has moved past that record.
   */
  get lateResultMs(): number {
    if (this.baseline === null) return 1000;
    const { earlyCommits } = this.baseline;
    if (this.ledger.usesCommits && earlyCommits.length === 0) return 100;
    return 1000 + 2 * Math.max(this.timings.handlingMs, ...earlyCommits.map(({ aheadMs }) => aheadMs));
  }

  /**
   * Starts the program and measures its behavior without faults. Throws ProgramNotReadyError if it does not process
   * records.
   */
  async start(onWorking: () => void = () => undefined): Promise<ProgramBaseline> {
    const { instances, plan, outputCollector, verifier } = this;
    await this.#harness.open(() => this.#options.onPoll?.(this));
    const { groups } = this.world.view();
    this.#earlierGroups = new Set(groups.flatMap(({ groupId, members }) => (members.length > 0 ? [groupId] : [])));
    instances.start();
    const isReady = (): boolean => plan.ready === null || instances.hasPrintedReady;
    const hasFailed = (): boolean =>
      instances.isCrashLooping || instances.hasEnded || Boolean(instances.lastExit?.problem);
    if (!hasInput(plan) || verifier !== null) await this.#awaitFirstRequests(hasFailed);
    const isStarted = (): boolean => isReady() && (hasInput(plan) ? this.handlesAllSince(0) : !hasFailed());
    let foreignSinceMs = Infinity;
    await this.pollUntil(() => {
      if (isReady()) this.feed.startProducing();
      if (!this.isWorking && this.handledCount > 0) this.workingMs = this.#wallMs;
      if (outputCollector.foreign > 1 && this.#hasReadInput) foreignSinceMs = Math.min(foreignSinceMs, this.#nowMs);
      const lacksIds = this.#nowMs - foreignSinceMs > foreignResultsMsMax && !this.#hasDeclaredResults;
      return isStarted() || hasFailed() || lacksIds;
    }, startMsMax);
    if (!isStarted()) {
      throw explainWhyProgramNotReady(this, startMsMax, this.#harness.commandFailure);
    }
    onWorking();
    if (this.ignoresIds && verifier === null) {
      this.ledger.usesCommits = false;
      return emptyBaseline;
    }
    const startMs = Math.max(0, this.workingMs - instances.startedMs);
    const baseline = await (this.ignoresIds && verifier !== null
      ? measureBaselineWithoutIds(this, startMs, () => verifyUndisturbed(this, verifier))
      : measureProgramBaseline(this, startMs));
    if (baseline === null && instances.hasEnded) throw explainWhyProgramNotReady(this, startMsMax, null);
    if (baseline === null) throw new ProgramNotReadyError('the program stalled before it was disturbed', null);
    if (!this.ignoresIds) {
      if (!this.#hasDeclaredResults) throw explainWhyProgramNotReady(this, startMsMax, this.#harness.commandFailure);
      if (verifier !== null) await verifyUndisturbed(this, verifier);
    }
    this.baseline = baseline;
    this.commitOrder.add(baseline.earlyCommits);
    this.settledRecords = baseline.records;
    this.ledger.rules = { patterns: baseline.patterns, countsDuplicates: this.#options.countsDuplicates ?? true };
    this.ledger.endTrial(baseline.records);
    this.markCommitted();
    if (!this.ignoresIds) this.resultTimer.start();
    return baseline;
  }

  /**
   * Waits until the program has connected, and fetches from every input partition. A `verify` command gets all inputs,
   * so none may be written before a program that starts at the end of the log has found that end.
   */
  async #awaitFirstRequests(hasFailed: () => boolean): Promise<void> {
    const { feed, plan, requestLog } = this;
    if (plan.send !== null) return;
    await this.pollUntil(() => this.isConnected || hasFailed(), hasInput(plan) ? startMsMax : firstRequestMsMax);
    const isFetched = (each: InputPartition): boolean => requestLog.fetchPositions.latest.has(inputPartitionName(each));
    await this.pollUntil(() => feed.partitions.every(isFetched) || hasFailed(), firstRequestMsMax);
  }

  /**
   * Reads new output without waiting for it. Call this regularly while nothing else waits for the program, or its
   * results go unseen and its input slows down. A fatal error is left for the next wait to report.
   */
  observe(): void {
    if (this.resultTimer.isRunning && !this.outputCollector.isPolling)
      this.outputCollector.poll().catch(() => undefined);
  }

  async stop(): Promise<void> {
    this.resultTimer.stop();
    await this.#harness.close();
    this.requestLog.close();
    this.client.close();
  }

  /** Counts the lost and duplicated records among `settledRecords`. */
  counts(): DeliveryOutcomeCounts {
    const counts = this.ledger.count(this.settledRecords);
    return { ...counts, lost: [...counts.lost, ...this.ledger.refusedRecords] };
  }

  /** False for a program that keeps its own positions, or commits before it writes and may repeat results from its own store. */
  get canSeeReplays(): boolean {
    if (this.ignoresIds || this.keepsOwnPositions) return false;
    return this.ledger.usesCommits && this.baseline?.earlyCommits.length === 0;
  }

  /** Notes which records are handled and committed now, so that further results for them count as a replay. */
  markCommitted(): void {
    if (this.canSeeReplays) this.ledger.markCommitted(this.#wallMs);
  }

  async endSessions(): Promise<void> {
    await removeGroupMembers(this.client, this.world.runtime.clock, this.groupIds);
  }

  listMembers(): Promise<readonly string[]> {
    return listGroupMembers(this.client, this.world.runtime.clock, this.groupIds);
  }

  /** Kills all instances of the program and removes every member from its consumer groups. */
  async kill(): Promise<void> {
    await this.instances.kill();
    await this.endSessions();
  }

  /** Replaces all running processes with a new one. */
  async restart(): Promise<void> {
    await this.kill();
    this.instances.start();
  }

  /**
   * Waits until the program under test is processing new records again, then calls `drain`. Returns false if the
   * program has stalled.
   */
  async recover(limitMs?: number): Promise<boolean> {
    if (await this.awaitNewResults(limitMs)) return this.drain(limitMs);
    await this.feed.pause();
    this.settledRecords = this.ledger.records;
    return false;
  }

  /**
   * Starts writing input records, and waits until the program under test has processed a newly written record from
   * every partition. Returns false if the program stalls. With `allowsSilence`, a program that sends no requests gets
   * the whole limit too, because it may be waiting for a dead broker.
   */
  async awaitNewResults(limitMs?: number, { allowsSilence = false } = {}): Promise<boolean> {
    const sinceMs = this.#wallMs;
    const earlier = this.ledger.newRecords;
    this.feed.startProducing();
    const countEarlierResults = (): number =>
      earlier.reduce((sum, { id }) => sum + (this.outputCollector.copies.get(id)?.length ?? 0), 0);
    const progress = this.ignoresIds
      ? () => earlier.filter((record) => this.hasRead(record)).length
      : countEarlierResults;
    return this.waitFor(() => this.handlesAllSince(sinceMs), progress, limitMs, allowsSilence);
  }

  /**
   * Stops writing input records and waits until each one is known to be handled or lost. Then runs the `verify`
   * command, if there is one. Returns false if the program has stalled.
   */
  async drain(limitMs?: number): Promise<boolean> {
    await this.feed.pause();
    const { records } = this.ledger;
    this.settledRecords = records;
    const hasSettled = await (this.ignoresIds
      ? this.#awaitReads(records, limitMs)
      : this.#awaitResults(records, limitMs));
    if (!hasSettled || this.verifier === null) return hasSettled;
    const { verifier, plan } = this;
    if (verifier.failure !== null || verifier.isStopped) return true;
    const isJudged = await verifySettled(this, verifier, limitMs);
    if (verifier.failures === 1)
      this.#options.onOutput?.(plan.name, `the verify command failed with ${verifier.failure}`, 'output');
    return isJudged;
  }

  async #awaitReads(records: readonly InputRecord[], limitMs?: number): Promise<boolean> {
    const { ledger } = this;
    const countLeft = (): number =>
      records.filter((record) => !(ledger.usesCommits ? ledger.isPassed(record) : this.hasRead(record))).length;
    if (ledger.usesCommits) return this.waitFor(() => countLeft() === 0, countLeft, limitMs);
    // A client need not fetch again after the last record, so an unread tail is no stall.
    await this.pollUntil(() => countLeft() === 0, this.timeouts.reachMs);
    return true;
  }

  async #awaitResults(records: readonly InputRecord[], limitMs?: number): Promise<boolean> {
    const { rules } = this.ledger;
    if (!(await waitForRecordOutcomes(this, records, limitMs))) return false;
    this.markCommitted();
    if (!rules.countsDuplicates) return true;
    const isQuiet = (): boolean =>
      !this.requestLog.isWriting && this.#wallMs - this.outputCollector.lastSeenMs > quietMs + 2 * this.timings.paceMs;
    await this.pollUntil(isQuiet, this.timeouts.reachMs);
    return waitForRecordOutcomes(this, records, limitMs);
  }

  /**
   * Waits until `isMet` is true. Returns false if the program under test stalls, for example if `progress` returns the
   * same value for `limitMs`. Also returns false if the program exits and is not restarted, or after polling for
   * `stallPeriodsMax` × `limitMs`.
   */
  async waitFor(
    isMet: Condition,
    progress: () => unknown = () => 0,
    limitMs = this.timeouts.stallMs,
    allowsSilence = false,
  ): Promise<boolean> {
    const silenceMs = allowsSilence ? Infinity : this.timeouts.silenceMs;
    let [seen, idleMs, totalMs] = [progress(), 0, 0];
    while (!(await isMet())) {
      if (progress() !== seen) [seen, idleMs] = [progress(), 0];
      // The wait for an open transaction ends by itself, so it is reported as such and not as a stall.
      if (this.#wallMs - this.requestLog.lastOffsetBlockMs < offsetRetryMsMax) idleMs = 0;
      const isSilent = this.isConnected && Math.min(idleMs, this.requestLog.idleMs(this.#wallMs)) > silenceMs;
      const hasExited = !this.plan.restarts && this.instances.running === 0;
      if (isSilent || hasExited || idleMs > limitMs || totalMs > stallPeriodsMax * limitMs) return false;
      const tookMs = await this.#poll();
      idleMs += tookMs;
      totalMs += tookMs;
    }
    return true;
  }

  /**
   * Polls the program's output and committed offsets until `isMet` is true. Returns false if `limitMs` passes first.
   */
  async pollUntil(isMet: Condition, limitMs: number): Promise<boolean> {
    for (let waitedMs = 0; !(await isMet()); waitedMs += await this.#poll()) if (waitedMs >= limitMs) return false;
    return true;
  }

  /** Sleeps until `isMet` is true or `limitMs` has passed, without sending requests to the cluster. */
  async sleepUntil(isMet: () => boolean, limitMs: number): Promise<void> {
    const untilMs = this.#nowMs + limitMs;
    while (!isMet() && this.#nowMs < untilMs) await pause(this.world.runtime.clock, pollMs);
  }

  /**
   * Reads the new output and committed offsets of the program under test, then sleeps briefly. Returns the duration of
   * this call, up to `countedPollMsMax`.
   */
  async #poll(): Promise<number> {
    const startMs = this.#nowMs;
    this.#options.onPoll?.(this);
    for (const topic of this.requestLog.writes.keys()) {
      if (!this.plan.inputs.includes(topic) && !isStateTopic(topic)) this.outputCollector.watch(topic);
    }
    if (startMs >= this.#nextOffsetsRefreshMs) {
      await this.committedOffsets.refresh();
      this.#nextOffsetsRefreshMs = this.#nowMs + offsetsRefreshIntervalMs;
    }
    await this.#harness.poll();
    await pause(this.world.runtime.clock, pollMs);
    return Math.min(countedPollMsMax, this.#nowMs - startMs);
  }

  #countToWrite(inputPartition: InputPartition): number {
    return countRecordsToWrite(inputPartition, {
      records: [...this.feed.records.values()],
      isReached: (record) => !this.hasSteadyInput && this.#isReached(record),
      nowMs: this.#wallMs,
      progressMs: this.hasSteadyInput ? 0 : this.outputCollector.lastSeenMs,
      // A program that gets its input from the `plan.send` command might not connect to Kafka until its first record
      // arrives, so do not wait for a connection.
      isConnected: this.isConnected || this.plan.send !== null,
      paceMs: this.timings.paceMs,
      idleMs: this.timeouts.idleMs,
    });
  }

  #isReached(record: InputRecord): boolean {
    const { outputCollector, ledger, requestLog, timings } = this;
    if (!this.ignoresIds) {
      return (
        outputCollector.copies.has(record.id) ||
        (record.offset !== null && ledger.usesCommits && ledger.isPassed(record))
      );
    }
    if (ledger.usesCommits && this.plan.send === null) return findFirstCommit(requestLog.commits, record) !== null;
    // A slow program's client prefetches, so its Fetch offsets would let a long backlog grow.
    return timings.paceMs <= slowProcessingThresholdMs && this.hasRead(record);
  }

  get #hasReadInput(): boolean {
    return [...this.feed.records.values()].some((record) => this.hasRead(record));
  }

  /**
   * Whether the program under test has processed a new record from every input partition. A record is new if it was
   * sent at or after `sinceMs`.
   */
  handlesAllSince(sinceMs: number): boolean {
    const handled = new Set<string>();
    for (const record of this.feed.records.values()) {
      if (record.sentMs < sinceMs) continue;
      if (this.ignoresIds ? this.hasRead(record) : this.outputCollector.copies.has(record.id))
        handled.add(inputPartitionName(record));
    }
    return handled.size >= Math.max(1, this.feed.partitionCount);
  }

  /**
   * Whether the program has produced output where the user said it would: in one of `plan.outputs`, or in the system
   * that `plan.check` queries. Output in other topics, such as a dead-letter topic, does not count.
   */
  get #hasDeclaredResults(): boolean {
    const results = [...this.outputCollector.copies.values()].flat();
    return results.some(({ topic }) => topic === null || this.plan.outputs.includes(topic));
  }

  get groupIds(): readonly string[] {
    return findGroupsOfProgram(this.world.view().groups, this.plan.inputs, this.#earlierGroups);
  }

  get #nowMs(): number {
    return this.world.runtime.clock.monotonicMs();
  }

  get #wallMs(): number {
    return this.world.runtime.clock.wallMs();
  }
}
