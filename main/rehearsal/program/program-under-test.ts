// Runs a user's program under observation: its processes, input records, results and requests. Provides waits that end
// when all records are processed or the program has stalled.

import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import type { DrillEnvironment } from '../drill-environment.ts';
import { RequestLog } from './request-log.ts';
import { exitText, type ProgramInstances } from './instances.ts';
import { removeGroupMembers, findProgramGroups } from './members.ts';
import { countOutcomes, type OutcomeCounts } from './judge.ts';
import type { ProgramPlan } from './program-plan.ts';
import { ProgramIo } from './program-io.ts';
import { inputPartitionName, probeClientId, type RecordFeed, type InputRecord } from './record-feed.ts';
import type { ProgramResults } from './results.ts';
import { pause } from '../../runtime/pause.ts';

export type ProbeEnvironment = Pick<
  DrillEnvironment,
  'runtime' | 'control' | 'bootstrap' | 'view' | 'programs' | 'programSetup' | 'requests'
>;

export type ProgramUnderTestOptions = {
  readonly world: ProbeEnvironment;
  readonly plan: ProgramPlan;
  readonly onOutput?: (instance: string, text: string, kind: 'output' | 'life') => void;
  /** Called many times per second. Throw from it to end the run. */
  readonly onPoll?: (subject: ProgramUnderTest) => void;
};

const pollMs = 25;
const startMsMax = 60_000;
/** The program counts as idle after this long without progress. */
const quietMs = 350;
/**
 * The program counts as stalled after this long without progress. This is longer than Kafka's default session timeout
 * of 45 s, so that a dead group member has expired by then.
 */
const stallTimeoutMs = 50_000;
/** A working client sends a request at least once in this interval, even when there are no records to process. */
const silenceMs = 15_000;

/** The program cannot be observed, because it does not start or its results cannot be found. */
export class ProgramNotReadyError extends Error {
  override readonly name = 'ClusterError';
  readonly code = 'PROGRAM_NOT_READY';
  readonly advice: string | null;
  constructor(message: string, advice: string | null) {
    super(message);
    this.advice = advice;
  }
}

export class ProgramUnderTest {
  readonly world: ProbeEnvironment;
  readonly plan: ProgramPlan;
  readonly feed: RecordFeed;
  readonly results: ProgramResults;
  readonly conversation: RequestLog;
  readonly instances: ProgramInstances;
  readonly #io: ProgramIo;
  readonly #client: ClusterClient;
  readonly #onPoll: (subject: ProgramUnderTest) => void;
  /** Groups that had members before the program started. */
  #earlierGroups: ReadonlySet<string> = new Set();
  /** The wall-clock time at which the first result was seen. */
  workingMs = Infinity;
  /** The number of times that the program stalled and had to be restarted. */
  standstills = 0;

  constructor({ world, plan, onOutput = () => undefined, onPoll = () => undefined }: ProgramUnderTestOptions) {
    this.world = world;
    this.plan = plan;
    this.#onPoll = onPoll;
    const runtime = { ...world.runtime, random: seededRandom(plan.name) };
    this.#client = new ClusterClient({ runtime, bootstrap: world.bootstrap, clientId: probeClientId });
    this.#io = new ProgramIo({
      world,
      plan,
      client: this.#client,
      handled: () => this.results.copies.size,
      onOutput,
      beforeRestart: () => this.endSessions(),
    });
    this.feed = this.#io.feed;
    this.results = this.#io.results;
    this.instances = this.#io.instances;
    this.conversation = new RequestLog(world.requests);
  }

  /** Whether the program has processed at least one record. */
  get isWorking(): boolean {
    return this.workingMs !== Infinity;
  }

  /**
   * Starts the program; resolves when it is ready and has handled records of every partition. Throws
   * ProgramNotReadyError.
   */
  async start(): Promise<void> {
    await this.#io.open(() => this.#onPoll(this));
    const { groups } = this.world.view();
    this.#earlierGroups = new Set(groups.flatMap(({ groupId, members }) => (members.length > 0 ? [groupId] : [])));
    this.instances.start();
    const deadlineMs = this.#nowMs + startMsMax;
    const isReady = (): boolean => this.plan.ready === null || this.instances.hasPrintedReady;
    while (!isReady() || !this.#handlesAllSince(0)) {
      if (isReady()) this.feed.flow();
      if (this.#nowMs >= deadlineMs || this.instances.isCrashLooping || this.instances.lastExit?.problem) {
        throw this.#notReady();
      }
      await this.poll();
      // Check for the first result after polling, because the poll that finds that result may also end this loop.
      if (this.workingMs === Infinity && this.results.copies.size > 0) this.workingMs = this.#wallMs;
    }
    await this.drain();
  }

  async stop(): Promise<void> {
    await this.#io.close();
    this.conversation.close();
    this.#client.close();
  }

  /** Returns the outcomes of all records written since the first result. */
  counts(): OutcomeCounts {
    const fed = [...this.feed.records.values()].filter(({ sentMs }) => sentMs >= this.workingMs);
    return countOutcomes(fed, this.results.copies, new Map());
  }

  /** Polls for results once, then sleeps briefly. */
  async poll(): Promise<void> {
    this.#onPoll(this);
    await this.#io.poll();
    const { clock } = this.world.runtime;
    await pause(clock, pollMs);
  }

  async endSessions(): Promise<void> {
    const groups = findProgramGroups(this.world.view().groups, this.plan.from, this.#earlierGroups);
    await removeGroupMembers(this.#client, this.world.runtime.clock, groups);
  }

  /** Replaces all running processes with a new one. */
  async restart(): Promise<void> {
    await this.instances.kill();
    await this.endSessions();
    this.instances.start();
  }

  /**
   * Writes new input records until the program has processed one from every partition, then waits until it has
   * processed the remaining ones. Returns false if the program has stalled.
   */
  async recover(graceMs: number): Promise<boolean> {
    this.feed.flow();
    const sinceMs = this.#wallMs;
    const isBack = await this.#until(() => this.#handlesAllSince(sinceMs));
    await this.feed.pause();
    if (!isBack) return false;
    return this.drain(graceMs);
  }

  /** Stops the feed and waits until the program has caught up and is idle. Returns false if it has stalled. */
  async drain(graceMs = quietMs): Promise<boolean> {
    await this.feed.pause();
    const last = [...new Map([...this.feed.records.values()].map((each) => [inputPartitionName(each), each])).values()];
    const isDone = await this.#until(() => last.every(({ id }) => this.results.copies.has(id)));
    if (!isDone) return false;
    let seen = -1;
    let quietSinceMs = this.#nowMs;
    for (;;) {
      const count = this.#progress;
      if (count !== seen) quietSinceMs = this.#nowMs;
      seen = count;
      const neededMs = this.#missing().length > 0 ? Math.max(graceMs, quietMs) : quietMs;
      if (this.#nowMs - quietSinceMs >= neededMs && !this.conversation.isWriting) return true;
      if (this.#nowMs - quietSinceMs >= stallTimeoutMs) return true;
      await this.poll();
    }
  }

  /**
   * Waits for a condition while the program makes progress. Returns false if it stalls, keeps exiting or exceeds the
   * overall deadline.
   */
  async #until(isMet: () => boolean): Promise<boolean> {
    let seen = -1;
    let movedMs = this.#nowMs;
    const deadlineMs = movedMs + 2 * stallTimeoutMs;
    while (!isMet()) {
      const count = this.#progress;
      if (count !== seen) movedMs = this.#nowMs;
      seen = count;
      const isSilent = this.#nowMs - movedMs > silenceMs && this.conversation.silentMs(this.#wallMs) > silenceMs;
      if (
        isSilent ||
        this.#nowMs - movedMs > stallTimeoutMs ||
        this.#nowMs > deadlineMs ||
        this.instances.isCrashLooping
      )
        return false;
      await this.poll();
    }
    return true;
  }

  get #progress(): number {
    let count = this.conversation.committed;
    for (const copies of this.results.copies.values()) count += copies.length;
    return count;
  }

  #missing(): readonly InputRecord[] {
    return [...this.feed.records.values()].filter(
      ({ id, sentMs }) => sentMs >= this.workingMs && !this.results.copies.has(id),
    );
  }

  #handlesAllSince(sinceMs: number): boolean {
    const handled = new Set<string>();
    for (const record of this.feed.records.values()) {
      if (record.sentMs >= sinceMs && this.results.copies.has(record.id)) handled.add(inputPartitionName(record));
    }
    return handled.size >= Math.max(1, this.feed.partitionCount);
  }

  #notReady(): ProgramNotReadyError {
    const { lastExit, lastLines } = this.instances;
    const { from, to } = this.plan;
    const output =
      lastLines.length === 0 ? '' : `\nits last output:\n${lastLines.map((line) => `  ${line}`).join('\n')}`;
    if (lastExit?.problem)
      return new ProgramNotReadyError(`the program could not be started: ${lastExit.problem}`, null);
    if (this.instances.isCrashLooping && lastExit !== null) {
      return new ProgramNotReadyError(`the program keeps exiting (${exitText(lastExit)})${output}`, null);
    }
    const { commandFailure } = this.#io;
    if (commandFailure !== null) return new ProgramNotReadyError(`${commandFailure}${output}`, null);
    const requests = [...this.conversation.requests.values()];
    if (requests.length === 0) {
      return new ProgramNotReadyError(
        `the program did not connect to the cluster within ${startMsMax / 1000} s${output}`,
        'give it the address: {bootstrap} in its command, or the environment variable HIGHWATER_BOOTSTRAP',
      );
    }
    if (this.results.foreign > 0) {
      return new ProgramNotReadyError(
        `${to ?? 'the check'} has ${this.results.foreign} results, but none contains the id of an input record`,
        'results are matched by their key; specify where the id is with --match, like --match value.orderId',
      );
    }
    if (!requests.some(({ api, subject }) => api === 'Fetch' && subject.includes(from))) {
      return new ProgramNotReadyError(`the program connected but read nothing from ${from}${output}`, 'is --in right?');
    }
    const where = to === null ? 'the check found no result' : `nothing was written to ${to}`;
    return new ProgramNotReadyError(`the program reads ${from}, but ${where}${output}`, 'is --out right?');
  }

  get #nowMs(): number {
    return this.world.runtime.clock.monotonicMs();
  }

  get #wallMs(): number {
    return this.world.runtime.clock.wallMs();
  }
}
