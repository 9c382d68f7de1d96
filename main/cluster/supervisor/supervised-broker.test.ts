import { beforeEach, expect, test } from 'vitest';
import type { BrokerCommand, BrokerReport } from '../../broker/contract.ts';
import type { JournalEntry } from '../../core/journal.ts';
import type { ExitStatus, Processes } from '../../runtime/processes.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { SupervisedBroker, type ForwardedBrokerReport } from './supervised-broker.ts';

/** A fake child process whose reports and exit are triggered by the test. */
type Child = {
  readonly pid: number;
  readonly commands: BrokerCommand['type'][];
  readonly signals: string[];
  sendReport(report: BrokerReport): void;
  exit(status: ExitStatus): void;
};

let world: SimulatedWorld;
let children: Child[];
let journalKinds: JournalEntry['kind'][];
let journalTimesMs: (number | undefined)[];
let forwarded: ForwardedBrokerReport['type'][];
let failures: string[];
let isStopping: boolean;
let broker: SupervisedBroker;

const processes: Pick<Processes, 'spawn'> = {
  spawn: () => {
    let receive = (_: unknown): void => undefined;
    let exit = (_: ExitStatus): void => undefined;
    const sentCommands: Child['commands'] = [];
    const signals: string[] = [];
    const pid = 100 + children.length;
    children.push({
      pid,
      commands: sentCommands,
      signals,
      sendReport: (report) => receive(report),
      exit: (status) => exit(status),
    });
    return {
      pid,
      send: (message) => sentCommands.push((message as BrokerCommand).type) > 0,
      onMessage: (listener) => void (receive = listener),
      onExit: (listener) => void (exit = listener),
      signal: (name) => {
        signals.push(name);
        if (name === 'SIGKILL') exit({ code: null, signal: name });
        return true;
      },
    };
  },
};

beforeEach(() => {
  world = new SimulatedWorld({ seed: 1 });
  [children, journalKinds, journalTimesMs, forwarded, failures, isStopping] = [[], [], [], [], [], false];
  broker = new SupervisedBroker({
    topologyEntry: { id: 2, port: 9092, controllerPort: 9192, rack: null },
    clock: world.runtimeFor(1).clock,
    processes: processes as Processes,
    script: 'broker.js',
    logFile: 'logs/broker-2.log',
    startTimeoutMs: 60_000,
    supervisor: {
      recordEvent: ({ kind }, _cause, atMs) => {
        journalKinds.push(kind);
        journalTimesMs.push(atMs);
      },
      onStatusChange: () => undefined,
      onReport: ({ type }) => void forwarded.push(type),
      onBrokerExit: () => undefined,
      onFailure: ({ message }) => void failures.push(message),
      isStopping: () => isStopping,
    },
  });
});

function start(): Child {
  broker.start('broker-2.json', null);
  const child = children.at(-1);
  if (child === undefined) throw new Error('no process was started');
  return child;
}

const running: BrokerReport = { type: 'phase', phase: 'running', brokerEpoch: 7 };

test('waitUntilUnfenced() resolves once the process reports the running phase', async () => {
  const child = start();
  let isServing = false;
  const serving = broker.waitUntilUnfenced(60_000).then(() => (isServing = true));
  child.sendReport({ type: 'phase', phase: 'fenced', brokerEpoch: 7 });
  await Promise.resolve();
  expect(isServing).toBe(false);
  child.sendReport(running);
  await serving;
  expect(broker.status).toMatchObject({ process: 'running', pid: child.pid, problem: null });
});

test('waitUntilUnfenced() rejects with the failure that the process reported before exiting', async () => {
  const child = start();
  const serving = broker.waitUntilUnfenced(60_000);
  child.sendReport({ type: 'failed', message: 'port 9092 is taken', advice: 'choose another' });
  child.exit({ code: 1, signal: null });
  await expect(serving).rejects.toMatchObject({ message: 'port 9092 is taken', advice: 'choose another' });
});

test('a start timeout reports the startup phase in which the broker is stuck', async () => {
  const child = start();
  child.sendReport({ type: 'phase', phase: 'registering', brokerEpoch: null });
  const refused = expect(broker.waitUntilUnfenced(60_000)).rejects.toThrow('within 60 s (it is registering)');
  await world.runFor(60_000);
  await refused;
});

test('an unexpected exit is a failure unless the cluster is stopping', () => {
  start().exit({ code: null, signal: 'SIGSEGV' });
  expect(failures).toEqual(['broker 2 exited unexpectedly on SIGSEGV']);
  expect(broker.status.problem).toBe('broker 2 exited unexpectedly on SIGSEGV. see logs/broker-2.log');
  const next = start();
  expect(broker.status.problem).toBeNull();
  isStopping = true;
  next.exit({ code: 1, signal: null });
  expect(failures).toHaveLength(1);
  expect(journalKinds).toEqual(['process.started', 'process.exited', 'process.started', 'process.exited']);
});

test('a broker that does not stop in time is killed, and the forced stop is reported', async () => {
  const child = start();
  const stopped = broker.stop(null).catch((error: unknown) => error);
  expect(child.commands).toEqual(['shutdown']);
  await world.runFor(29_999);
  expect(child.signals).toEqual([]);
  await world.runFor(1);
  expect(await stopped).toMatchObject({ code: 'BROKER_STOP_FORCED' });
  expect(child.signals).toEqual(['SIGKILL']);
  expect(broker.status.problem).toContain('made no progress for 30 s');
  expect(failures).toEqual([]);
});

test('a stopping broker is not killed while it reports progress in closing its logs', async () => {
  const child = start();
  const stopped = broker.stop(null);
  for (let round = 0; round < 10; round++) {
    await world.runFor(29_000);
    child.sendReport({ type: 'closing-logs' });
  }
  child.exit({ code: 0, signal: null });
  await stopped;
  expect(child.signals).toEqual([]);
  expect(broker.status).toMatchObject({ process: 'stopped', problem: null });
});

test('late reports from a previous process are ignored', () => {
  const former = start();
  former.exit({ code: 0, signal: null });
  const child = start();
  former.sendReport(running);
  former.exit({ code: 0, signal: null });
  expect(broker.status).toMatchObject({ process: 'starting', pid: child.pid });
});

test('a faultsApplied report is forwarded to the supervisor', () => {
  start().sendReport({ type: 'faultsApplied', number: 3 });
  expect(forwarded).toEqual(['faultsApplied']);
});

test('a power loss is recorded at the time that the broker reports, and not at its later exit', async () => {
  const child = start();
  const losing = broker.losePower({ torn: false });
  await world.runFor(2000);
  child.sendReport({ type: 'powerLost', lostFiles: 900, lostBytes: 9000, atMs: 20 });
  child.exit({ code: null, signal: 'SIGKILL' });
  await losing;
  expect(journalTimesMs[journalKinds.indexOf('process.powerLost')]).toBe(20);
});

test('losePower() fails for a paused broker, and stop() fails for a broker that has exited', async () => {
  const child = start();
  child.sendReport(running);
  broker.pause();
  await expect(broker.losePower({ torn: false })).rejects.toMatchObject({ code: 'BROKER_PAUSED' });
  await broker.kill();
  await expect(broker.stop(null)).rejects.toMatchObject({ code: 'BROKER_NOT_RUNNING' });
});

test('a broker that is paused while starting is running only after it reports the running phase', () => {
  const child = start();
  broker.pause();
  broker.resume();
  expect(broker.status.process).toBe('starting');
  // A report that was sent just before the pause can arrive during it.
  broker.pause();
  child.sendReport(running);
  expect(broker.status.process).toBe('paused');
  broker.resume();
  expect(broker.status.process).toBe('running');
});
