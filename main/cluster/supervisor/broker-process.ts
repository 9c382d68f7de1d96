// Starts, monitors and signals one broker process, without knowing what the broker does.
//
// A process normally goes from `starting` to `running`, and after a shutdown request through `stopping` to `stopped`.
// It is `paused` between SIGSTOP and SIGCONT. It can also end as `killed` or `crashed`.

import type { BrokerCommand, BrokerReport } from '../../broker/contract.ts';
import type { ChildProcess, ExitStatus, Processes } from '../../runtime/processes.ts';

export type ProcessState = 'starting' | 'running' | 'paused' | 'stopping' | 'stopped' | 'killed' | 'crashed';

export type BrokerProcessEvents = {
  onReport(report: BrokerReport): void;
  onExit(status: ExitStatus, isExpected: boolean): void;
};

/** Receives the brokers' reports of the Kafka requests that they handle. */
export type BrokerRequestObserver = {
  report(brokerId: number, report: Extract<BrokerReport, { type: 'requests' }>): void;
  onBrokerExit(brokerId: number): void;
};

export class BrokerProcess {
  readonly id: number;
  readonly #child: ChildProcess;
  readonly exited: Promise<ExitStatus>;
  #state: ProcessState = 'starting';
  /** Whether the broker has finished starting. This determines the state that a paused process resumes in. */
  #hasStarted = false;
  #isExitExpected = false;

  constructor(
    id: number,
    processes: Pick<Processes, 'spawn'>,
    spawn: Parameters<Processes['spawn']>[0],
    events: BrokerProcessEvents,
  ) {
    this.id = id;
    this.#child = processes.spawn(spawn);
    this.#child.onMessage((message) => events.onReport(message as BrokerReport));
    this.exited = new Promise((resolve) => {
      this.#child.onExit((status) => {
        if (this.#state !== 'killed') this.#state = this.#state === 'stopping' ? 'stopped' : 'crashed';
        events.onExit(status, this.#isExitExpected);
        resolve(status);
      });
    });
  }

  get pid(): number {
    return this.#child.pid;
  }

  get state(): ProcessState {
    return this.#state;
  }

  get isAlive(): boolean {
    return (
      this.#state === 'starting' || this.#state === 'running' || this.#state === 'paused' || this.#state === 'stopping'
    );
  }

  markRunning(): void {
    this.#hasStarted = true;
    if (this.#state === 'starting') this.#state = 'running';
  }

  /** Requests a controlled shutdown, or an immediate exit if the data will be deleted anyway. */
  stop({
    isDataKept,
    isClusterStopping = false,
  }: {
    readonly isDataKept: boolean;
    readonly isClusterStopping?: boolean;
  }): void {
    this.#isExitExpected = true;
    if (this.#state === 'paused') this.#child.signal('SIGCONT');
    this.#state = 'stopping';
    this.send(isDataKept ? { type: 'shutdown', isClusterStopping } : { type: 'end' });
  }

  /** Signals a stopping broker not to wait for a controller, because the quorum has lost its majority. */
  notifyQuorumLost(): void {
    if (this.#state === 'stopping') this.send({ type: 'no-quorum' });
  }

  kill(): void {
    this.#isExitExpected = true;
    this.#state = 'killed';
    this.#child.signal('SIGKILL');
  }

  /** Stops the process for the moment before a kill. Its state does not change, because it will never resume. */
  halt(): void {
    this.#child.signal('SIGSTOP');
  }

  pause(): boolean {
    if (this.#state !== 'running' && this.#state !== 'starting') return false;
    if (!this.#child.signal('SIGSTOP')) return false;
    this.#state = 'paused';
    return true;
  }

  resume(): boolean {
    if (this.#state !== 'paused') return false;
    this.#state = this.#hasStarted ? 'running' : 'starting';
    return this.#child.signal('SIGCONT');
  }

  /**
   * Sends a command to the process. Returns false if the process cannot act on it now, for example because it has
   * exited or is paused. A paused process still receives the command when it resumes.
   */
  send(command: BrokerCommand): boolean {
    return this.#child.send(command) && this.isAlive && this.#state !== 'paused';
  }

  /** Simulates a power loss: the broker discards its unsynced writes and exits. */
  losePower(torn: boolean): void {
    this.#isExitExpected = true;
    this.#state = 'killed';
    this.#child.send({ type: 'power-loss', torn } satisfies BrokerCommand);
  }
}
