// Entry point of a broker process. Reads the config file that the supervisor passes, creates the real Runtime with
// fault injection, starts the broker and dispatches the supervisor's commands. Exits when the IPC channel closes.

import { readFileSync } from 'node:fs';
import { errorMessage } from '../core/error-message.ts';
import type { BrokerFaults } from '../runtime/faulty/broker-faults.ts';
import { createFaultyRuntime } from '../runtime/faulty/faulty-runtime.ts';
import { createBoundedBlock } from '../runtime/node/block.ts';
import { releaseMemoryWhenIdle } from '../runtime/node/idle-memory.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { observeSyncProgress } from '../runtime/node/sync-progress.ts';
import { onLibraryMissing } from '../wire/records/native-library.ts';
import { isFreezeCommand, freezeUntilResumed } from '../runtime/node/cooperative-freeze.ts';
import { startBroker, type RunningBroker } from './broker.ts';
import { senderFromClientId, isFrameFromBroker } from './listeners/connection-origin.ts';
import type { BrokerCommand, BrokerProcessConfig, BrokerReport, ControlChannel } from './contract.ts';
import { InjectedErrorRegistry } from './error-faults/error-faults.ts';
import { adviceForFailure } from './failure-advice.ts';
import { buildHeldMessageReport } from './requests/held-message.ts';
import { StartupError } from './startup-error.ts';

const configFile = process.argv[2];
if (configFile === undefined || process.send === undefined) {
  console.error('A broker process cannot be started directly. Run: highwater up');
  process.exit(2);
}

/**
 * True once a failure has been reported. A later uncaught error is then only logged, because a second report would
 * replace the first one in the supervisor.
 */
let hasReportedFailure = false;

const channel: ControlChannel = {
  send(report: BrokerReport): void {
    if (report.type === 'failed') hasReportedFailure = true;
    if (process.connected) process.send?.(report, undefined, undefined, () => undefined);
  },
  onCommand(receive) {
    process.on('message', (message) => {
      if (isFreezeCommand(message)) freezeUntilResumed();
      else receive(message as BrokerCommand);
    });
  },
};

// Exit when the supervisor is gone. Otherwise this process would keep holding its ports and locks. All acknowledged
// data is already in the log.
process.on('disconnect', () => process.exit(0));
// Ignore SIGINT. The supervisor handles Ctrl-C and shuts the brokers down.
process.on('SIGINT', () => undefined);

function log(text: string): void {
  console.log(`${new Date().toISOString()} ${text}`);
}

function fail(error: unknown): never {
  reportFailure(error);
  process.exit(1);
}

function reportFailure(error: unknown): void {
  const { message, advice } =
    error instanceof StartupError
      ? error
      : {
          message: errorMessage(error),
          advice: adviceForFailure(error) ?? 'this is a bug in Highwater: the broker’s log file has the stack trace',
        };
  log(`failed: ${message}\n${error instanceof Error ? (error.stack ?? '') : ''}`);
  if (!hasReportedFailure) channel.send({ type: 'failed', message, advice });
}

process.on('uncaughtException', fail);
process.on('unhandledRejection', fail);

const config = JSON.parse(readFileSync(configFile, 'utf8')) as BrokerProcessConfig;
const { listeners = '', 'controller.listener.names': controllerName } = config.properties;
const controllerListener = listeners.split(',').find((each) => each.startsWith(`${controllerName}:`));
const { runtime, apply, setPeerPorts, dropMessage, losePower } = createFaultyRuntime(
  nodeRuntime({ privateSockets: config.privateSockets, onFatal: reportFailure }),
  {
    neighbours: config.neighbours ?? [],
    controllerPort: Number(controllerListener?.split(':').at(-1)),
    isFromBroker: isFrameFromBroker,
    block: createBoundedBlock(),
    messages: {
      senderOf: senderFromClientId,
      onIntercepted: (message) => channel.send(buildHeldMessageReport(message)),
      onSenderClosed: (faultId) => channel.send({ type: 'message-given-up', faultId }),
    },
  },
);
const errorFaults = new InjectedErrorRegistry(runtime.clock, (faultId, failedRequests) =>
  channel.send({ type: 'requests-failed', faultId, failedRequests }),
);

function applyFaults(faults: BrokerFaults): void {
  apply(faults);
  errorFaults.apply(faults.errors);
}

if (config.faults !== undefined) applyFaults(config.faults);
let running: RunningBroker | null = null;
let isShuttingDown = false;
/** The last `watch-requests` command. If it arrives during startup, it is applied when the broker is unfenced. */
let requestWatch: Extract<BrokerCommand, { type: 'watch-requests' }> | null = null;
/** The latest state of quick rejoin. It is applied when the broker is unfenced. */
let quickRejoin = config.quickRejoin;

async function shutdown(): Promise<void> {
  if (isShuttingDown) return;
  isShuttingDown = true;
  // Report disk sync progress to the supervisor during the shutdown. On a slow disk, closing the logs can take minutes,
  // and the supervisor keeps waiting only while these reports arrive.
  await running?.shutdown(() => observeSyncProgress(1000, () => channel.send({ type: 'closing-logs' })));
  process.exit(0);
}

/** Simulates a power loss: discards unsynced data and kills this process with SIGKILL. */
function simulatePowerLoss(torn: boolean): never {
  try {
    // The supervisor needs every acknowledgement to count the losses, because the log will no longer show them.
    running?.sendLastReport();
    const lost = losePower({ torn });
    log(`power lost: ${lost.lostBytes} bytes in ${lost.lostFiles} files were not synced`);
    channel.send({ type: 'powerLost', ...lost });
  } finally {
    process.kill(process.pid, 'SIGKILL');
  }
  throw new Error('unreachable');
}

channel.onCommand((command) => {
  if (command.type === 'shutdown') shutdown().catch(fail);
  if (command.type === 'end') process.exit(0);
  if (command.type === 'no-quorum') running?.onQuorumStopped();
  if (command.type === 'faults') {
    applyFaults(command.faults);
    channel.send({ type: 'faultsApplied', number: command.number });
  }
  if (command.type === 'neighbours') setPeerPorts(command.neighbours);
  if (command.type === 'drop-message') dropMessage(command.faultId);
  if (command.type === 'watch-requests') {
    requestWatch = command;
    running?.watchRequests(command.forMs, command.brokers);
  }
  if (command.type === 'quick-rejoin') {
    quickRejoin = command.state;
    running?.setQuickRejoin(quickRejoin);
  }
  if (command.type === 'check-retention') running?.checkRetention(command.topic);
  if (command.type === 'power-loss') simulatePowerLoss(command.torn);
});
process.on('SIGTERM', () => {
  shutdown().catch(fail);
});

startBroker(config, runtime, channel, log, errorFaults).then((broker) => {
  running = broker;
  if (quickRejoin !== undefined) broker.setQuickRejoin(quickRejoin);
  if (requestWatch !== null) broker.watchRequests(requestWatch.forMs, requestWatch.brokers);
  releaseMemoryWhenIdle();
  onLibraryMissing((missing) => {
    log(`${missing.library} has no native code that loads here, so this broker is slower: ${missing.problem}`);
    broker.noteMissingLibrary(missing);
  });
}, fail);
