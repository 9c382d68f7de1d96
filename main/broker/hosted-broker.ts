// Runs one broker under a supervisor: adds fault injection to the runtime, starts the broker and dispatches the
// supervisor's commands. A real process (process.ts) and a simulated one (host/simulation) differ only in their host.

import { errorMessage } from '../core/error-message.ts';
import type { BrokerFaults } from '../runtime/faulty/broker-faults.ts';
import { createFaultyRuntime, type FaultyRuntime } from '../runtime/faulty/faulty-runtime.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { startBroker, type ProcessLogWriter, type RunningBroker } from './broker.ts';
import { CreationHolds } from './topic-creation/creation-holds.ts';
import { senderFromClientId, isFrameFromBroker } from './listeners/connection-origin.ts';
import { ServicePorts } from './listeners/service-ports.ts';
import {
  responseReadMs,
  type BrokerCommand,
  type BrokerProcessConfig,
  type BrokerReport,
  type ControlChannel,
} from './contract.ts';
import type { StarvationPolicy } from './controller/starvation-watch.ts';
import { InjectedErrorRegistry } from './error-faults/error-faults.ts';
import { adviceForFailure } from './failure-advice.ts';
import { DiscardedCopy } from './log/discarded-copy.ts';
import { buildHeldMessageReport } from './requests/held-message.ts';
import { StartupError } from './startup-error.ts';

/** The operations of the process in which a broker runs. */
export type BrokerHost = {
  readonly runtime: Runtime;
  readonly channel: ControlChannel;
  readonly log: ProcessLogWriter;
  readonly starvation?: StarvationPolicy | undefined;
  /** Blocks the whole process for `ms`. */
  block(ms: number): void;
  exit(code: number): void;
  /** Ends the process as SIGKILL does. */
  kill(): void;
  /** Called when a shutdown has only disk work left. The host calls `onProgress` while that work advances. */
  observeSyncProgress(onProgress: () => void): void;
};

/** Logs a failure that ends the process, and returns its report for the supervisor. */
export function logFailure(error: unknown, log: ProcessLogWriter): BrokerReport {
  const { message, advice } =
    error instanceof StartupError
      ? error
      : {
          message: errorMessage(error),
          advice: adviceForFailure(error) ?? 'this is a bug in Highwater: the broker’s log file has the stack trace',
        };
  log(`failed: ${message}\n${error instanceof Error ? (error.stack ?? '') : ''}`);
  return { type: 'failed', message, advice };
}

export class HostedBroker {
  readonly #config: BrokerProcessConfig;
  readonly #host: BrokerHost;
  readonly #faulty: FaultyRuntime;
  readonly #errorFaults: InjectedErrorRegistry;
  readonly #creationHolds: CreationHolds;
  readonly #servicePorts: ServicePorts;
  readonly #discarded: DiscardedCopy | undefined;
  readonly #fail: (error: unknown) => void;
  #running: RunningBroker | null = null;
  #isShuttingDown = false;
  /** The last `watch-requests` command. If it arrives during startup, it is applied when the broker is unfenced. */
  #requestWatch: Extract<BrokerCommand, { type: 'watch-requests' }> | null = null;
  /** The latest state of quick rejoin. It is applied when the broker is unfenced. */
  #quickRejoin: BrokerProcessConfig['quickRejoin'];

  /** `fail` must report the error and end the process. */
  constructor(config: BrokerProcessConfig, host: BrokerHost, fail: (error: unknown) => void) {
    const { channel } = host;
    const { listeners = '', 'controller.listener.names': controllerName } = config.properties;
    const controllerListener = listeners.split(',').find((each) => each.startsWith(`${controllerName}:`));
    this.#config = config;
    this.#host = host;
    this.#fail = fail;
    this.#quickRejoin = config.quickRejoin;
    const { discardedFolder: folder, properties } = config;
    if (folder !== undefined) this.#discarded = new DiscardedCopy(host.runtime, folder, Number(properties['node.id']));
    this.#faulty = createFaultyRuntime(host.runtime, {
      neighbours: config.neighbours ?? [],
      controllerPort: Number(controllerListener?.split(':').at(-1)),
      isFromBroker: isFrameFromBroker,
      block: host.block,
      onDiskErrorMatched: (faultId) => channel.send({ type: 'disk-error-matched', faultId }),
      messages: {
        senderOf: senderFromClientId,
        onIntercepted: (message) => channel.send(buildHeldMessageReport(message)),
        onSenderClosed: (faultId) => channel.send({ type: 'message-given-up', faultId }),
      },
    });
    this.#creationHolds = new CreationHolds(host.runtime.clock);
    this.#servicePorts = new ServicePorts(host.runtime.clock, Number(properties['node.id']), (each) =>
      channel.send(each),
    );
    this.#errorFaults = new InjectedErrorRegistry(this.#faulty.runtime.clock, (faultId, failedRequests) =>
      channel.send({ type: 'requests-failed', faultId, failedRequests }),
    );
    if (config.faults !== undefined) this.#applyFaults(config.faults);
    channel.onCommand((command) => this.#onCommand(command));
  }

  /** Starts the broker, and calls `onRunning` when it is unfenced. */
  start(onRunning?: (broker: RunningBroker) => void): void {
    const { channel, log, starvation } = this.#host;
    const hosting = {
      starvation,
      discarded: this.#discarded,
      creationHolds: this.#creationHolds,
      servicePorts: this.#servicePorts,
    };
    startBroker(this.#config, this.#faulty.runtime, channel, log, this.#errorFaults, hosting).then((broker) => {
      this.#running = broker;
      if (this.#quickRejoin !== undefined) broker.setQuickRejoin(this.#quickRejoin);
      if (this.#requestWatch !== null) broker.watchRequests(this.#requestWatch.forMs, this.#requestWatch.brokers);
      onRunning?.(broker);
    }, this.#fail);
  }

  /** Shuts the broker down cleanly and ends the process. */
  shutdown(isClusterStopping = false): void {
    if (this.#isShuttingDown) return;
    this.#isShuttingDown = true;
    const host = this.#host;
    // Report disk sync progress to the supervisor during the shutdown. On a slow disk, closing the logs can take minutes,
    // and the supervisor keeps waiting only while these reports arrive.
    const onClosingLogs = (): void => host.observeSyncProgress(() => host.channel.send({ type: 'closing-logs' }));
    Promise.resolve(this.#running?.shutdown(onClosingLogs, isClusterStopping)).then(() => host.exit(0), this.#fail);
  }

  #onCommand(command: BrokerCommand): void {
    switch (command.type) {
      case 'shutdown':
        return this.shutdown(command.isClusterStopping);
      case 'end':
        return this.#host.exit(0);
      case 'no-quorum':
        return this.#running?.onQuorumStopped();
      case 'hold-writes':
        return void this.#running?.holdWrites(command.number).catch(this.#fail);
      case 'release-writes':
        return this.#running?.releaseWrites();
      case 'hold-creation':
        return this.#creationHolds.hold(command.topic, command.forMs, command.leaderEpoch);
      case 'faults':
        this.#applyFaults(command.faults);
        return this.#host.channel.send({ type: 'faultsApplied', number: command.number });
      case 'neighbours':
        return this.#faulty.setPeerPorts(command.neighbours);
      case 'service-addresses':
        return void this.#servicePorts.set(command).catch(this.#fail);
      case 'drop-message':
        return this.#faulty.dropMessage(command.faultId);
      case 'watch-requests':
        this.#requestWatch = command;
        return this.#running?.watchRequests(command.forMs, command.brokers);
      case 'quick-rejoin':
        this.#quickRejoin = command.state;
        return this.#running?.setQuickRejoin(command.state);
      case 'write-indexes':
        if (this.#running?.writeIndexes(command.topic, command.partition) !== true) return;
        return this.#host.channel.send({ type: 'indexes-written', number: command.number });
      case 'report':
        return this.#running?.reportNow();
      case 'power-loss':
        return this.#losePower(command.torn);
    }
  }

  #applyFaults(faults: BrokerFaults): void {
    this.#faulty.apply(faults);
    this.#errorFaults.apply(faults.errors);
  }

  /** Simulates a power loss: discards unsynced data and kills the process. */
  #losePower(torn: boolean): void {
    const host = this.#host;
    try {
      // The supervisor needs every acknowledgement to count the losses, because the log will no longer show them.
      this.#running?.sendLastReport();
      // As with a kill, the failure counts from the moment at which the clients have read the last responses.
      const atMs = this.#faulty.runtime.clock.monotonicMs() + responseReadMs;
      const lost = this.#faulty.losePower({ torn, onDiscard: this.#discarded?.keep });
      host.log(`power lost: ${lost.lostBytes} bytes in ${lost.lostFiles} files were not synced`);
      host.channel.send({ type: 'powerLost', ...lost, atMs });
      host.block(responseReadMs);
    } finally {
      host.kill();
    }
  }
}
