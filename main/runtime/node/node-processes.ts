// Real child processes. A broker is started directly from the current executable (under Electron, with
// ELECTRON_RUN_AS_NODE), so no wrapper process intercepts its signals. Messages travel over Node's IPC pipe, which
// closes when the supervisor exits.

import { closeSync, openSync, readFileSync } from 'node:fs';
import { moveToBackground } from './background-priority.ts';
import { withDeferredExtraCaCertificates } from './extra-authorities.ts';
import { readLockHolderPid } from './lock-file.ts';
import { isProcessRunning, lookUpProcess } from './process-table.ts';
import { supportsSigstop, freezeCommand } from './cooperative-freeze.ts';
import type { ChildProcess, ExitStatus, Processes, SpawnOptions } from '../processes.ts';
import { nodeSocketOwners } from './node-socket-owners.ts';
import { ProgramWatchdog, signalProcess, type ProgramProcessTree } from './program-guardian.ts';
import { spawnCommand } from './spawn-command.ts';

/**
 * V8 flags for broker processes. V8 starts a full garbage collection when Buffer memory exceeds a limit derived from
 * the heap size. A broker has a small heap and many Buffers. By default, it therefore ran a full collection about every
 * 20 MB, which took a third of its CPU under load.
 *
 * A larger initial old space raises that limit. Idle memory is unchanged, and a loaded broker uses about 40 MB more.
 */
const engineFlags = ['--max-semi-space-size=4', '--initial-old-space-size=128', '--expose-gc'];

/**
 * Allocator settings that reduce a broker's memory use:
 * - No huge pages in mimalloc, which the native LZ4 and CRC libraries bundle. It would use a 2 MB page for 300 KB of
 *   data.
 * - One glibc arena instead of one per thread. The extra arenas would retain memory that V8's compiler needed only
 *   briefly.
 */
const engineEnvironment = { MIMALLOC_ALLOW_THP: '0', MALLOC_ARENA_MAX: '1' };

/**
 * Implements `Processes` with Node.js child processes. If `stopsBySignal` is false, SIGSTOP and SIGCONT are emulated,
 * as is necessary on Windows (see cooperative-freeze.ts). With `isBackground`, the children get a lower CPU priority.
 */
export function nodeProcesses({ stopsBySignal = supportsSigstop, isBackground = false } = {}): Processes {
  const watchdog = new ProgramWatchdog();
  const childPids = new Set<number>();
  return {
    pid: process.pid,
    spawn: (options) => {
      const child = spawnChild(options, stopsBySignal, watchdog);
      childPids.add(child.pid);
      child.onExit(() => childPids.delete(child.pid));
      if (isBackground) moveToBackground(child.pid, () => childPids.has(child.pid));
      return child;
    },
    isAlive: isProcessRunning,
    lockHolder: readLockHolderPid,
    commandLine: (pid) => lookUpProcess(pid)?.commandLine ?? null,
    signal: signalProcess,
    residentBytes,
    socketOwners: nodeSocketOwners((pid) => childPids.has(pid)),
  };
}

function spawnChild(options: SpawnOptions, stopsBySignal: boolean, watchdog: ProgramWatchdog): ChildProcess {
  const output = options.outputFile === null ? 'ignore' : openSync(options.outputFile, 'a', 0o600);
  const child = spawnCommand([process.execPath, ...engineFlags, options.script, ...options.args], {
    stdio: [stopsBySignal ? 'ignore' : 'pipe', output, output, 'ipc'],
    env: { ...engineEnvironment, ...withDeferredExtraCaCertificates(process.env), ELECTRON_RUN_AS_NODE: '1' },
    // Use a separate process group, so that Ctrl-C reaches only the supervisor, which then shuts the brokers down
    // cleanly.
    detached: true,
  });
  if (typeof output === 'number') closeSync(output);
  const pid = child.pid;
  if (pid === undefined) throw new Error(`cannot start ${process.execPath} ${options.script}`);
  let exited: ExitStatus | null = null;
  const exitReceivers: ((status: ExitStatus) => void)[] = [];
  // A stopped process cannot notice that its IPC pipe has closed, so the watchdog kills it if this process dies.
  let frozen: ProgramProcessTree | null = null;
  const releaseFrozen = (): void => {
    frozen?.release();
    frozen = null;
  };
  child.on('exit', (code, signal) => {
    releaseFrozen();
    exited = { code, signal };
    for (const receive of exitReceivers) receive(exited);
  });
  // Ignore IPC errors, which occur if the child is killed while messages are being sent. The exit event already reports
  // the child's death.
  child.on('error', () => undefined);
  child.stdin?.on('error', () => undefined);
  const signal = (name: NodeJS.Signals): boolean => {
    if (stopsBySignal || (name !== 'SIGSTOP' && name !== 'SIGCONT')) {
      if (name === 'SIGSTOP') (frozen ??= watchdog.createProcessTree()).adopt(pid);
      const isSent = child.kill(name);
      if (name === 'SIGCONT') releaseFrozen();
      return isSent;
    }
    if (name === 'SIGCONT') return child.stdin?.write('\n') !== undefined;
    return child.connected && child.send(freezeCommand, () => undefined);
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

function residentBytes(pid: number): number | null {
  try {
    // Read `status` rather than `statm`, which counts pages. The page size varies on arm64.
    const kibibytes = /^VmRSS:\s*(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
    return kibibytes === undefined ? null : Number(kibibytes) * 1024;
  } catch {
    return null;
  }
}
