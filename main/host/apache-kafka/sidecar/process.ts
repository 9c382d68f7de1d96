// Entry point of the sidecar that runs one Apache Kafka node. It formats the log directories, starts the JVM behind a
// fault proxy, and speaks broker/contract.ts with the supervisor. It exits when the JVM does, and in the same way.
//
// Its arguments are the broker's config file, the `java` command, the directory of jars and Kafka's version.

import { readFileSync } from 'node:fs';
import type { BrokerCommand, BrokerCounters, BrokerProcessConfig, BrokerReport } from '../../../broker/contract.ts';
import { ClientConnections } from '../../../broker/reporting/client-connections.ts';
import { reportFirstClient } from '../../../broker/reporting/first-client.ts';
import { FreePortAllocator } from '../../../cluster/supervisor/free-ports.ts';
import type { ObservedBrokerTelemetry } from '../../../cluster/live-state/cluster-report.ts';
import { errorMessage } from '../../../core/error-message.ts';
import { nodeRuntime } from '../../../runtime/node/node-runtime.ts';
import { pause } from '../../../runtime/pause.ts';
import type { ExitStatus } from '../../../runtime/processes.ts';
import type { NodeEndpoint } from '../../../wire/net/node-connections.ts';
import { formatKafkaNode, isKafkaNodeFormatted, startKafkaNode, type KafkaJvm } from '../kafka-jvm.ts';
import { FaultProxy } from './fault-proxy.ts';
import { countListeners, planNodeLayout, type NodeLayout } from './node-layout.ts';
import { NodeTelemetry } from './node-telemetry.ts';

type SidecarReport = BrokerReport | ObservedBrokerTelemetry | { readonly type: 'jvm-started'; readonly pid: number };

const portPollMs = 50;
/** The time that a controlled shutdown may still take after the quorum has stopped. Kafka would wait five minutes. */
const noQuorumGraceMs = 5000;
/** Linux reports CPU time in ticks of this length. */
const cpuTickMs = 10;

const [configFile = '', java = '', libs = '', version = ''] = process.argv.slice(2);
const config = JSON.parse(readFileSync(configFile, 'utf8')) as BrokerProcessConfig;
const role = config.properties['process.roles'] === 'controller' ? 'controller' : 'broker';
const nodeName = `Apache Kafka ${version} (${role} ${config.properties['node.id']})`;
let record: NodeTelemetry['record'] | null = null;
const runtime = nodeRuntime({
  admission: {
    rules: config.admissionRules,
    onRefused: (refusal) => record?.({ kind: 'connection.refused', ...refusal }),
  },
});
const { clock } = runtime;

let jvm: KafkaJvm | null = null;
let stage: 'starting' | 'running' | 'stopping' = 'starting';
let isExiting = false;

function send(report: SidecarReport): void {
  if (process.connected) process.send?.(report, undefined, undefined, () => undefined);
}

/** Exits once the reports have been sent. The JVM never outlives this process. */
function exit({ code, signal }: ExitStatus): void {
  if (isExiting) return;
  isExiting = true;
  jvm?.child.kill('SIGKILL');
  const end = (): void => (signal === 'SIGKILL' ? void process.kill(process.pid, signal) : process.exit(code ?? 1));
  void Promise.resolve(jvm?.exited).then(() => {
    if (process.connected) process.send?.({ type: 'closing-logs' }, undefined, undefined, end);
    else end();
  });
}

function fail(message: string): void {
  if (!isExiting) send({ type: 'failed', message, advice: `see ${config.logFile ?? 'its log'}` });
  exit({ code: 1, signal: null });
}

function failUnexpectedly(error: unknown): void {
  console.error(error);
  fail(`Highwater could not run or observe ${nodeName}: ${errorMessage(error)}`);
}

async function isListening(address: NodeEndpoint): Promise<boolean> {
  const connection = await runtime.network.connect({ ...address, timeoutMs: 1000 }).catch(() => null);
  connection?.handle({ onData: () => undefined, onClose: () => undefined, onDrain: () => undefined });
  connection?.destroy();
  return connection !== null;
}

/** Returns the JVM's memory and CPU time. They are unknown on a system without /proc. */
function readJvmUsage(): Partial<BrokerCounters> {
  try {
    const read = (name: string): string => readFileSync(`/proc/${jvm?.child.pid}/${name}`, 'utf8');
    const [userTicks, systemTicks] = read('stat')
      .replace(/^.*\) /s, '')
      .split(' ')
      .slice(11, 13);
    const kibibytes = /^VmRSS:\s*(\d+) kB/m.exec(read('status'))?.[1];
    const cpuMs = (Number(userTicks) + Number(systemTicks)) * cpuTickMs;
    return kibibytes === undefined ? {} : { cpuMs, residentBytes: Number(kibibytes) * 1024 };
  } catch {
    return {};
  }
}

function shutDown(): void {
  // A node that is still starting may be waiting for a quorum, and has served no client yet.
  if (stage === 'starting') return exit({ code: 0, signal: null });
  if (stage === 'stopping') return;
  stage = 'stopping';
  send({ type: 'phase', phase: 'stopping', brokerEpoch: null });
  jvm?.child.kill('SIGTERM');
}

/**
 * Ends a controlled shutdown that no controller can approve. A broker keeps its listener open until it has the approval.
 * Its acknowledged records are safe with the operating system, and its next start recovers its logs.
 */
async function stopWaitingForController({ broker }: NodeLayout): Promise<void> {
  await pause(clock, noQuorumGraceMs);
  if (broker !== null && (await isListening(broker))) exit({ code: 0, signal: null });
}

/** Sends no report if Kafka does not respond. The supervisor then warns that records may be at risk. */
async function holdWrites(number: number, proxy: FaultProxy, telemetry: NodeTelemetry): Promise<void> {
  await proxy.writeGate.close();
  send({ type: 'writes-held', number, partitions: await telemetry.listLedPartitions() });
}

function dispatch(command: BrokerCommand, proxy: FaultProxy, layout: NodeLayout, telemetry: NodeTelemetry): void {
  switch (command.type) {
    case 'shutdown':
      return shutDown();
    case 'end':
      return exit({ code: 0, signal: null });
    case 'no-quorum':
      return void stopWaitingForController(layout);
    case 'hold-writes':
      return void holdWrites(command.number, proxy, telemetry).catch(console.error);
    case 'release-writes':
      return proxy.writeGate.open();
    case 'faults':
      proxy.apply(command.faults);
      return send({ type: 'faultsApplied', number: command.number });
    case 'neighbours':
      return proxy.setNeighbours(command.neighbours);
    case 'drop-message':
      return proxy.dropMessage(command.faultId);
    case 'watch-requests':
      return proxy.requests.watch(command.forMs, command.brokers);
    case 'report':
      return telemetry.reportNow();
    // Kafka maps its index files into memory, so a reader already sees every entry.
    case 'write-indexes':
      return send({ type: 'indexes-written', number: command.number });
    // The supervisor refuses a power loss and quick rejoin, and Kafka cannot suspend the creation of a single topic.
    // It also gives no service an address of its own on Apache Kafka.
    case 'service-addresses':
    case 'hold-creation':
    case 'quick-rejoin':
    case 'power-loss':
      return;
  }
}

async function runNode(earlyCommands: BrokerCommand[]): Promise<void> {
  const directPorts = await new FreePortAllocator(runtime).allocate(countListeners(config.properties));
  const layout = planNodeLayout(config.properties, version, directPorts);
  let openListeners = 0;
  const clients = new ClientConnections((topicId) => telemetry.topicName(topicId), send);
  const telemetry: NodeTelemetry = new NodeTelemetry({
    clients,
    runtime,
    layout,
    intervalMs: config.telemetryIntervalMs,
    counters: () => ({ ...proxy.traffic, ...readJvmUsage() }),
    onServing: () => {
      if (stage !== 'starting' || openListeners < layout.listeners.length) return;
      stage = 'running';
      send({ type: 'phase', phase: 'running', brokerEpoch: null });
    },
    send,
  });
  record = telemetry.record;
  const { nodeId, listeners, properties } = layout;
  const topicName = (topicId: string) => telemetry.topicName(topicId);
  const neighbours = config.neighbours ?? [];
  const proxy = new FaultProxy({
    runtime,
    nodeId,
    listeners,
    neighbours,
    topicName,
    responseObserver: reportFirstClient(clients.wrap(telemetry), send),
    record: telemetry.record,
    send,
  });
  if (config.faults !== undefined) proxy.apply(config.faults);
  process
    .removeAllListeners('message')
    .on('message', (command) => dispatch(command as BrokerCommand, proxy, layout, telemetry));
  for (const command of earlyCommands) dispatch(command, proxy, layout, telemetry);

  let lastLine = '';
  const onLine = (line: string): void => {
    console.log(line);
    lastLine = line || lastLine;
    telemetry.log.read(line);
    // Closing many logs takes long, and the supervisor keeps waiting only while it sees progress.
    if (stage === 'stopping' && /Wrote producer snapshot|Shutdown complete/.test(line)) send({ type: 'closing-logs' });
  };
  const options = { java, libs, properties, filePrefix: configFile.replace(/\.json$/, ''), output: onLine };
  if (!isExiting && !isKafkaNodeFormatted(properties)) {
    jvm = formatKafkaNode(options, config.clusterId);
    const { code } = await jvm.exited;
    if (code !== 0) return fail(`${nodeName} could not format its log directory: ${telemetry.log.problem ?? lastLine}`);
  }
  if (isExiting) return;
  jvm = startKafkaNode(options);
  if (jvm.child.pid !== undefined) send({ type: 'jvm-started', pid: jvm.child.pid });
  send({ type: 'phase', phase: 'recovering', brokerEpoch: null });
  telemetry.run().catch(failUnexpectedly);
  const openings = listeners.map(async (listener) => {
    while (!(await isListening(listener.direct))) await pause(clock, portPollMs);
    await proxy.open(listener);
    openListeners += 1;
  });
  Promise.all(openings).catch(failUnexpectedly);

  const status = await jvm.exited;
  telemetry.stop();
  // After a clean shutdown on SIGTERM, a JVM exits with 128 plus the signal's number.
  if (status.code === 0 || status.code === 143) return exit({ code: 0, signal: null });
  if (status.signal !== null) return exit(status);
  fail(`${nodeName} exited with code ${status.code}: ${telemetry.log.problem ?? lastLine}`);
}

const earlyCommands: BrokerCommand[] = [];
process.on('message', (command) => void earlyCommands.push(command as BrokerCommand));
process.on('disconnect', () => exit({ code: 0, signal: null }));
// The event is not repeated if the channel closed while this script was loading.
if (!process.connected) process.exit(0);
process.on('SIGINT', () => undefined);
process.on('SIGTERM', shutDown);
// The output goes to a file. On a full disk, a failed write would otherwise be an uncaught error, whose handler writes
// again, and that loop would hide the JVM's exit. Kafka's problems still reach the supervisor in the reports.
for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
process.on('uncaughtException', failUnexpectedly);
runNode(earlyCommands).catch(failUnexpectedly);
