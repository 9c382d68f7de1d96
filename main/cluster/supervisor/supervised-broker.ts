// One broker or dedicated controller of a local cluster: its ports, its current or last process, and the state that the
// process reported. This class starts, stops, pauses and kills the node. It handles the process's lifecycle reports,
// and forwards all other reports to the supervisor.

import { responseReadMs, type BrokerCommand, type BrokerReport, type LedPartition } from '../../broker/contract.ts';
import type { PowerLossOptions } from '../../core/faults/faults.ts';
import type { JournalEntry } from '../../core/journal.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { ExitStatus, Processes } from '../../runtime/processes.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import type { BrokerProcessStatus } from '../live-state/known-broker.ts';
import { BrokerProcess, type ProcessState } from './broker-process.ts';
import { isBrokerNode, type TopologyNode } from './topology.ts';

type LifecycleReportType = 'listening' | 'phase' | 'failed' | 'powerLost' | 'closing-logs' | 'writes-held';
export type ForwardedBrokerReport = Exclude<BrokerReport, { type: LifecycleReportType }>;
/** With `isFinal`, the broker cannot start again until the whole cluster is restarted. */
export type BrokerFailure = { readonly message: string; readonly advice: string; readonly isFinal?: true };
export type UnexpectedBrokerExit = BrokerFailure & { readonly brokerId: number };

export type SupervisorCallbacks = {
  /** Adds an event to the journal (the cluster's event log). `atMs` is the monotonic time of one that is reported late. */
  recordEvent(entry: JournalEntry, cause: string | null, atMs?: number): void;
  /**
   * Called when the broker's status has changed. Not called for a change that `recordEvent` already adds to the
   * cluster's event log.
   */
  onStatusChange(): void;
  onReport(report: ForwardedBrokerReport): void;
  /** Called when the process has exited, before the exit is recorded in the journal. */
  onBrokerExit(): void;
  /** Called when the process exits unexpectedly. */
  onFailure(failure: BrokerFailure): void;
  /** Whether the cluster is stopping, in which case an exit is not a failure. */
  isStopping(): boolean;
  /** Returns an error if the data directory was moved, which is then the cause of any failure. */
  findMove?(): ClusterError | null;
};

export type SupervisedBrokerOptions = {
  readonly topologyEntry: TopologyNode;
  readonly clock: Clock;
  readonly processes: Pick<Processes, 'spawn'>;
  /** The path of the bundled script that the broker process runs. */
  readonly script: string;
  readonly logFile: string;
  /** The start timeout, used only in an error message. The caller of `waitUntilUnfenced` passes the actual deadline. */
  readonly startTimeoutMs: number;
  readonly supervisor: SupervisorCallbacks;
};

/** How long a stopping broker may go without reporting progress before it is killed. */
const stopTimeoutMs = 30_000;
const powerLossTimeoutMs = 5000;
/** A kill waits at most this long for the broker's latest acknowledgements. */
const reportTimeoutMs = 50;

export class SupervisedBroker {
  readonly #options: SupervisedBrokerOptions;
  #process: BrokerProcess | null = null;
  #phase: Extract<BrokerReport, { type: 'phase' }>['phase'] | null = null;
  #failure: BrokerFailure | null = null;
  #metricsPort: number | null = null;
  #powerLost: { torn: boolean; lostFiles: number | null; lostBytes: number | null; atMs?: number } | null = null;
  #startedWallMs: number | null = null;
  #phaseWaiters: (() => void)[] = [];
  #onStopProgress: (() => void) | null = null;
  /** The callers of `holdWrites` that wait for a report, by the number of their command. */
  readonly #holdWaiters = new Map<number, (partitions: readonly LedPartition[] | null) => void>();
  #holdNumber = 0;
  readonly #reportWaiters: (() => void)[] = [];

  constructor(options: SupervisedBrokerOptions) {
    this.#options = options;
  }

  get topologyEntry(): TopologyNode {
    return this.#options.topologyEntry;
  }

  get isBroker(): boolean {
    return isBrokerNode(this.topologyEntry);
  }

  /** For example `broker 2` or `controller 101`. */
  get name(): string {
    return `${this.isBroker ? 'broker' : 'controller'} ${this.topologyEntry.id}`;
  }

  get isAlive(): boolean {
    return this.#process?.isAlive === true;
  }

  /** Null if the broker was never started. */
  get process(): { readonly pid: number; readonly state: ProcessState } | null {
    return this.#process;
  }

  /** Null if the broker has no live process, or has not reported a metrics port. */
  get metricsPort(): number | null {
    return this.isAlive ? this.#metricsPort : null;
  }

  get status(): BrokerProcessStatus {
    return {
      process: this.#process?.state ?? 'stopped',
      ...(this.#powerLost !== null && { hasLostPower: true }),
      pid: this.#process?.isAlive === true ? this.#process.pid : null,
      startedWallMs: this.#startedWallMs,
      problem: this.#failure === null ? null : `${this.#failure.message}. ${this.#failure.advice}`,
    };
  }

  /** Sends a command to the broker. Returns false if the broker is down or paused. */
  send(command: BrokerCommand): boolean {
    return this.#process?.send(command) === true;
  }

  /** Spawns the broker process with `configFile`. Call `waitUntilUnfenced()` to wait until the broker is ready. */
  start(configFile: string, cause: string | null): void {
    const { topologyEntry, clock, processes, script, logFile } = this.#options;
    this.#phase = null;
    this.#failure = null;
    this.#powerLost = null;
    this.#metricsPort = null;
    this.#startedWallMs = clock.wallMs();
    const process = new BrokerProcess(
      topologyEntry.id,
      processes,
      { script, args: [configFile], outputFile: logFile },
      {
        // Ignore reports from a previous process, which may still be in the pipe.
        onReport: (report) => void (this.#process === process && this.#onReport(process, report)),
        onExit: (status, wanted) => void (this.#process === process && this.#onExit(process, status, wanted)),
      },
    );
    this.#process = process;
    this.#recordEvent({ kind: 'process.started', brokerId: topologyEntry.id, pid: process.pid }, cause);
  }

  /** Resolves when the broker is unfenced. Throws ClusterError if the process exits or the deadline passes. */
  async waitUntilUnfenced(deadlineMs: number): Promise<void> {
    const process = this.#process;
    const { clock, logFile, startTimeoutMs } = this.#options;
    while (this.#phase !== 'running') {
      if (process?.isAlive !== true) {
        throw new ClusterError(
          'BROKER_FAILED',
          this.#failure?.message ?? `${this.name} exited`,
          this.#failure?.advice ?? null,
        );
      }
      if (clock.monotonicMs() >= deadlineMs) {
        throw new ClusterError(
          'BROKER_NOT_READY',
          `${this.name} did not become ready within ${startTimeoutMs / 1000} s (it is ${this.#phase ?? 'starting'})`,
          `see ${logFile}; a quorum needs a majority of its voters`,
        );
      }
      await new Promise<void>((resolve) => {
        const timer = clock.at(deadlineMs, resolve);
        this.#phaseWaiters.push(() => {
          timer.cancel();
          resolve();
        });
      });
    }
  }

  /**
   * Performs a controlled shutdown. If the shutdown stalls, kills the process and rejects with ClusterError.
   *
   * Pass `isDataKept: false` if the broker's data is about to be deleted. The broker then skips the controlled
   * shutdown, and this method does not reject even if it has to kill the process.
   */
  async stop(cause: string | null, { isDataKept = true, isClusterStopping = false } = {}): Promise<void> {
    const process = this.#requireLiveProcess();
    process.stop({ isDataKept, isClusterStopping });
    this.#recordEvent({ kind: 'process.stopping', brokerId: this.topologyEntry.id, pid: process.pid }, cause);
    const isForced = await this.#waitForExit(process, stopTimeoutMs);
    if (!isForced || !isDataKept) return;
    const message = `${this.name} was killed, because its shutdown made no progress for ${stopTimeoutMs / 1000} s`;
    const advice = `its next start recovers its logs; see ${this.#options.logFile}`;
    this.#failure = { message, advice };
    this.#options.supervisor.onStatusChange();
    throw new ClusterError('BROKER_STOP_FORCED', message, advice);
  }

  /** Holds the broker's Produce requests. Returns the partitions that it leads, or null if it exits or times out. */
  async holdWrites(timeoutMs: number): Promise<readonly LedPartition[] | null> {
    if (!this.isAlive) return null;
    const { clock } = this.#options;
    const number = ++this.#holdNumber;
    const timer = clock.at(clock.monotonicMs() + timeoutMs, () => this.#holdWaiters.get(number)?.(null));
    const report = new Promise<readonly LedPartition[] | null>((resolve) => this.#holdWaiters.set(number, resolve));
    this.send({ type: 'hold-writes', number });
    const partitions = await report;
    timer.cancel();
    this.#holdWaiters.delete(number);
    return partitions;
  }

  /** Signals a stopping broker not to wait for a controller, because the quorum has lost its majority. */
  notifyQuorumLost(): void {
    this.#process?.notifyQuorumLost();
  }

  /** A killed broker cannot report which client wrote its last records, so it is first asked for a report. */
  async kill(): Promise<void> {
    const process = this.#requireLiveProcess();
    if (process.state === 'running' && process.send({ type: 'report' })) {
      await waitAtMost(
        this.#options.clock,
        reportTimeoutMs,
        new Promise<void>((resolve) => this.#reportWaiters.push(resolve)),
      );
      if (process.isAlive) process.halt();
      // A late timer would turn the halt into a freeze that the journal does not record.
      await waitAtMost(this.#options.clock.punctual ?? this.#options.clock, responseReadMs, process.exited);
      if (!process.isAlive) return void (await process.exited);
    }
    this.#recordEvent({ kind: 'process.killed', brokerId: this.topologyEntry.id, pid: process.pid }, 'broker.kill');
    process.kill();
    await process.exited;
  }

  pause(): void {
    const process = this.#requireLiveProcess();
    const { id } = this.topologyEntry;
    if (!process.pause()) {
      const isRunning = process.state === 'running' || process.state === 'starting';
      const problem = isRunning ? 'could not be frozen: its process is exiting' : `is ${process.state}, not running`;
      throw new ClusterError('BROKER_NOT_RUNNING', `${this.name} ${problem}`);
    }
    this.#recordEvent({ kind: 'process.paused', brokerId: id, pid: process.pid }, 'broker.pause');
  }

  resume(): void {
    const process = this.#requireLiveProcess();
    const { id } = this.topologyEntry;
    if (!process.resume()) {
      throw new ClusterError('BROKER_NOT_PAUSED', `${this.name} is ${process.state}, not paused`);
    }
    this.#recordEvent({ kind: 'process.resumed', brokerId: id, pid: process.pid }, 'broker.resume');
  }

  async losePower({ torn }: PowerLossOptions): Promise<void> {
    const process = this.#requireLiveProcess();
    const { id } = this.topologyEntry;
    if (process.state === 'paused') {
      throw new ClusterError(
        'BROKER_PAUSED',
        `${this.name} is frozen: it can't discard its unsynced writes`,
        `resume it first: highwater broker resume ${id}`,
      );
    }
    this.#powerLost = { torn, lostFiles: null, lostBytes: null };
    process.losePower(torn);
    this.#options.supervisor.onStatusChange();
    // The broker simulates the power loss by discarding its unsynced writes and exiting. If it is stuck in a slow disk
    // call, it is killed after the timeout, and those writes survive.
    await this.#waitForExit(process, powerLossTimeoutMs);
  }

  #onReport(process: BrokerProcess, report: BrokerReport): void {
    const { supervisor } = this.#options;
    switch (report.type) {
      case 'listening':
        this.#metricsPort = report.metricsPort;
        return supervisor.onStatusChange();
      case 'phase':
        this.#phase = report.phase;
        if (report.phase === 'running') process.markRunning();
        this.#wakeWaiters();
        return supervisor.onStatusChange();
      case 'failed':
        this.#failure = { message: report.message, advice: report.advice };
        return supervisor.onStatusChange();
      case 'closing-logs':
        return this.#onStopProgress?.();
      case 'writes-held':
        return this.#holdWaiters.get(report.number)?.(report.partitions);
      case 'powerLost':
        if (this.#powerLost !== null) {
          const { lostFiles, lostBytes, atMs } = report;
          this.#powerLost = { ...this.#powerLost, lostFiles, lostBytes, atMs };
        }
        return;
      case 'telemetry':
        for (const wake of this.#reportWaiters.splice(0)) wake();
        return supervisor.onReport(report);
      default:
        return supervisor.onReport(report);
    }
  }

  #onExit({ pid }: BrokerProcess, status: ExitStatus, wanted: boolean): void {
    const { topologyEntry, supervisor, logFile } = this.#options;
    const brokerId = topologyEntry.id;
    this.#phase = null;
    for (const resolve of this.#holdWaiters.values()) resolve(null);
    supervisor.onBrokerExit();
    if (this.#powerLost !== null) {
      const { atMs, ...loss } = this.#powerLost;
      supervisor.recordEvent({ kind: 'process.powerLost', brokerId, pid, ...loss }, 'power-loss', atMs);
    }
    const hasFailed = !wanted && !supervisor.isStopping();
    if (hasFailed) {
      const exitReason = status.signal === null ? `with code ${status.code}` : `on ${status.signal}`;
      const moved = supervisor.findMove?.();
      if (moved)
        this.#failure = { message: `${this.name} exited: ${moved.message}`, advice: moved.advice ?? '', isFinal: true };
      this.#failure ??= { message: `${this.name} exited unexpectedly ${exitReason}`, advice: `see ${logFile}` };
    }
    this.#recordEvent({ kind: 'process.exited', brokerId, pid, ...status, wanted }, null);
    if (hasFailed && this.#failure !== null) supervisor.onFailure(this.#failure);
    this.#wakeWaiters();
  }

  #wakeWaiters(): void {
    const waiters = this.#phaseWaiters;
    this.#phaseWaiters = [];
    for (const wake of waiters) wake();
  }

  /**
   * Waits for the process to exit, and kills it after `timeoutMs`. Each `closing-logs` report from the broker restarts
   * the timeout. Returns true if the process was killed.
   */
  async #waitForExit(process: BrokerProcess, timeoutMs: number): Promise<boolean> {
    const { clock } = this.#options;
    let isForced = false;
    const startTimer = (): Timer =>
      clock.at(clock.monotonicMs() + timeoutMs, () => {
        isForced = true;
        process.kill();
      });
    let timer = startTimer();
    this.#onStopProgress = () => {
      timer.cancel();
      timer = startTimer();
    };
    await process.exited;
    this.#onStopProgress = null;
    timer.cancel();
    return isForced;
  }

  /** Returns the live process, or throws ClusterError. */
  #requireLiveProcess(): BrokerProcess {
    if (this.#process?.isAlive === true) return this.#process;
    const { id } = this.topologyEntry;
    throw new ClusterError(
      'BROKER_NOT_RUNNING',
      `${this.name} is not running`,
      `start it with: highwater broker start ${id}`,
    );
  }

  #recordEvent(entry: JournalEntry, cause: string | null): void {
    this.#options.supervisor.recordEvent(entry, cause);
  }
}

/** Replaces the advice to read a node's log, for a cluster whose logs are deleted when its start fails. */
export function withoutLogAdvice(error: unknown): unknown {
  if (!(error instanceof ClusterError) || error.advice === null) return error;
  const instead = 'a temporary cluster keeps no logs, so use "highwater up" without --ephemeral to read them';
  return new ClusterError(error.code, error.message, error.advice.replace(/^see .*?\.log\b/, instead), error.cause);
}
