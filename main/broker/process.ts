// Entry point of a broker process. Reads the config file that the supervisor passes, and runs a `HostedBroker` on the
// real Runtime. Exits when the IPC channel closes.

import { readFileSync } from 'node:fs';
import { blockProcess } from '../runtime/node/block.ts';
import { releaseMemoryWhenIdle } from '../runtime/node/idle-memory.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { readRecordedLockPid } from '../runtime/node/lock-file.ts';
import { readScheduling } from '../runtime/node/process-table.ts';
import { observeSyncProgress } from '../runtime/node/sync-progress.ts';
import { onLibraryMissing } from '../wire/records/native-library.ts';
import { isFreezeCommand, freezeUntilResumed } from '../runtime/node/cooperative-freeze.ts';
import type { BrokerCommand, BrokerProcessConfig, BrokerReport, ControlChannel } from './contract.ts';
import type { RunningBroker } from './broker.ts';
import { HostedBroker, logFailure, type BrokerHost } from './hosted-broker.ts';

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
// The event is not repeated if the channel closed while this script was loading.
if (!process.connected) process.exit(0);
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
  const report = logFailure(error, log);
  if (!hasReportedFailure) channel.send(report);
}

process.on('uncaughtException', fail);
process.on('unhandledRejection', fail);

const config = JSON.parse(readFileSync(configFile, 'utf8')) as BrokerProcessConfig;
const { starvation } = config;
let running: RunningBroker | null = null;
const host: BrokerHost = {
  runtime: nodeRuntime({
    privateSockets: config.privateSockets,
    onFatal: reportFailure,
    admission: {
      rules: config.admissionRules,
      onRefused({ port, reason }) {
        log(`refused a connection to port ${port}: ${reason}`);
        running?.record({ kind: 'connection.refused', port, reason });
      },
    },
  }),
  channel,
  log,
  starvation: starvation && {
    findProcess: (nodeId) => readRecordedLockPid(`${starvation.lockFilePrefix}${nodeId}.lock`),
    readScheduling,
    sessionMsMax: starvation.sessionMsMax,
  },
  block: blockProcess,
  exit: (code) => process.exit(code),
  kill: () => process.kill(process.pid, 'SIGKILL'),
  observeSyncProgress: (onProgress) => observeSyncProgress(1000, onProgress),
};
const hosted = new HostedBroker(config, host, fail);
process.on('SIGTERM', () => hosted.shutdown());

hosted.start((broker) => {
  running = broker;
  releaseMemoryWhenIdle();
  onLibraryMissing((missing) => {
    log(`${missing.library} has no native code that loads here, so this broker is slower: ${missing.problem}`);
    broker.record({ kind: 'library.missing', ...missing });
  });
});
