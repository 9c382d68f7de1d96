// Real child processes. A broker is this same executable (Electron's with ELECTRON_RUN_AS_NODE) so that it takes
// every signal; its channel is Node's IPC pipe, whose closing tells the child that its supervisor is gone.

import { spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { lockHolder } from './lock-file.ts';
import { isRunning, processEntry } from './process-table.ts';
import { hasStopSignal, standStillCommand } from './standstill.ts';
import type { ChildProcess, ExitStatus, Processes, SpawnOptions } from '../processes.ts';

const v8Major = Number.parseInt(process.versions.v8);

/**
 * V8 counts the bytes of Buffers against a limit that it derives from the live heap. A broker's heap is small and its
 * Buffers are many, so that a full collection ran every 20 MB or so: a third of all CPU under load. A larger initial old
 * space only raises that limit; idle memory stays as it is, under load a broker holds about 40 MB more.
 */
const engineFlags = [
  '--max-semi-space-size=4',
  '--initial-old-space-size=128',
  '--expose-gc',
  ...patientCompiler(),
  ...withoutMemoryReducer(),
  ...scavengingAlone(),
];

/**
 * Node 20's V8 compiles with all its art whatever ran a few hundred times: a fifth of the CPU that a cluster's first
 * gigabyte took. Four times as patient it compiles only what earns that back (10.5 instead of 12.4 CPU seconds per GB).
 * Later versions have a cheaper compiler in between, and refuse to start with this flag.
 */
function patientCompiler(): readonly string[] {
  return process.versions.node.startsWith('20.') ? ['--interrupt-budget=270336'] : [];
}

/**
 * V8 collects an idle process up to three times, which was a third of the CPU of a cluster's first half minute. A broker does it
 * once by itself (idle-memory.ts). From version 12 on V8 keeps emptied pages until such a collection of its own: 13 MB a broker.
 */
function withoutMemoryReducer(): readonly string[] {
  return v8Major < 12 ? ['--no-memory-reducer'] : [];
}

/**
 * A young space of 4 MB is collected before helper threads pay, and they take cores from the other brokers: 6 % of the CPU while
 * ten thousand partitions are made. A flag that V8 does not know keeps it from starting: only for versions that were tried.
 */
function scavengingAlone(): readonly string[] {
  return v8Major <= 13 ? ['--no-parallel-scavenge'] : [];
}

/**
 * The two native codecs bring an allocator each, which asks for huge pages: 2 MB for what needs 300 KB. And glibc gives
 * each of Node's threads an arena that keeps what V8's compiler needed for a moment.
 */
const engineEnvironment = { MIMALLOC_ALLOW_THP: '0', MALLOC_ARENA_MAX: '1' };

/** `stopsBySignal`: false has children stand still as on Windows. */
export function nodeProcesses({ stopsBySignal = hasStopSignal } = {}): Processes {
  return {
    pid: process.pid,
    spawn: (options) => spawnChild(options, stopsBySignal),
    isAlive: isRunning,
    lockHolder,
    commandLine: (pid) => processEntry(pid)?.commandLine ?? null,
    signal: signalProcess,
    residentBytes,
  };
}

function spawnChild(options: SpawnOptions, stopsBySignal: boolean): ChildProcess {
  const output = options.outputFile === null ? 'ignore' : openSync(options.outputFile, 'a', 0o600);
  const child = spawn(process.execPath, [...engineFlags, options.script, ...options.args], {
    stdio: [stopsBySignal ? 'ignore' : 'pipe', output, output, 'ipc'],
    env: { ...engineEnvironment, ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    // A group of its own: Ctrl-C in the terminal reaches the supervisor only, which then shuts the brokers down in order.
    detached: true,
    windowsHide: true,
  });
  if (typeof output === 'number') closeSync(output);
  const pid = child.pid;
  if (pid === undefined) throw new Error(`cannot start ${process.execPath} ${options.script}`);
  let exited: ExitStatus | null = null;
  const exitReceivers: ((status: ExitStatus) => void)[] = [];
  child.on('exit', (code, signal) => {
    exited = { code, signal };
    for (const receive of exitReceivers) receive(exited);
  });
  // A child killed between two messages makes the pipe fail; its exit event says all there is to say.
  child.on('error', () => undefined);
  child.stdin?.on('error', () => undefined);
  const signal = (name: NodeJS.Signals): boolean => {
    if (stopsBySignal || (name !== 'SIGSTOP' && name !== 'SIGCONT')) return child.kill(name);
    if (name === 'SIGCONT') return child.stdin?.write('\n') !== undefined;
    return child.connected && child.send(standStillCommand, () => undefined);
  };
  return {
    pid,
    send(message) {
      if (!child.connected) return false;
      return child.send(message as object, () => undefined);
    },
    onMessage(receive) {
      child.on('message', receive);
    },
    onExit(receive) {
      if (exited !== null) receive(exited);
      else exitReceivers.push(receive);
    },
    signal: (name) => child.exitCode === null && child.signalCode === null && signal(name),
  };
}

function signalProcess(pid: number, name: NodeJS.Signals): boolean {
  try {
    return process.kill(pid, name);
  } catch {
    return false;
  }
}

function residentBytes(pid: number): number | null {
  try {
    const pages = Number(readFileSync(`/proc/${pid}/statm`, 'utf8').split(' ')[1]);
    return Number.isFinite(pages) ? pages * 4096 : null;
  } catch {
    return null;
  }
}
