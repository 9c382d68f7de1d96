// Runs the user's programs. Except on Windows, each gets its own process group, so that signals also reach the children
// of a shell or package manager. When a program exits, the processes that it leaves behind are killed.

import type { ChildProcess } from 'node:child_process';
import { performance } from 'node:perf_hooks';
import type { Readable } from 'node:stream';
import { setTimeout as pause } from 'node:timers/promises';
import { errorMessage } from '../../core/error-message.ts';
import { supportsSigstop } from './cooperative-freeze.ts';
import { isProcessGroupRunning, ProgramWatchdog, type ProgramProcessTree } from './program-guardian.ts';
import { readLines } from './read-lines.ts';
import { shutDownTree } from './shut-down-tree.ts';
import { readCommandOutput, spawnCommand } from './spawn-command.ts';
import { locateSystemTool } from './system-tools.ts';
import type { RunningProgram, ProgramCommand, ProgramExit, ProgramLauncher } from '../programs.ts';

const isWindows = process.platform === 'win32';
/**
 * How long to wait for the rest of a program's output after it exits. The limit is needed because a surviving child
 * process may keep the pipes open.
 */
const outputWaitMs = 2000;
/** The longest wait for a program's child processes to shut down after SIGTERM has ended the program itself. */
const shutdownWaitMs = 30_000;
const shutdownPollMs = 50;

type LauncherOptions = {
  /** Returns a program's complete environment, given the variables of its command. */
  readonly completeEnvironment?: (env: ProgramCommand['env']) => NodeJS.ProcessEnv;
  /** Longer lines of output are cut. */
  readonly lineLengthMax?: number;
};

export function nodeProgramLauncher(options: LauncherOptions = {}): ProgramLauncher {
  const { completeEnvironment = (env) => ({ ...process.env, ...env }), lineLengthMax = Infinity } = options;
  const guardian = new ProgramWatchdog();
  return {
    canFreeze: supportsSigstop,
    start: (command) => {
      const family = guardian.createProcessTree();
      try {
        const child = spawnProgram(command, completeEnvironment({ ...command.env, ...family.env }));
        return new NodeProgram(child, family, lineLengthMax, command.dataBytesMax);
      } catch (error) {
        family.release();
        return unstartedProgram(errorMessage(error));
      }
    },
  };
}

/** Represents a command that `spawn` rejected at once, for example because it is empty or too long. */
function unstartedProgram(problem: string): RunningProgram {
  return {
    pid: null,
    onLine: () => undefined,
    onExit: (receive) => queueMicrotask(() => receive({ code: null, signal: null, problem })),
    signal: () => false,
    shutDown: () => undefined,
  };
}

function spawnProgram({ command, directory }: ProgramCommand, env: NodeJS.ProcessEnv): ChildProcess {
  return spawnCommand(command, {
    ...(directory === null ? {} : { cwd: directory }),
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: !isWindows,
  });
}

class NodeProgram implements RunningProgram {
  readonly #child: ChildProcess;
  readonly #onLine: ((line: string, stream?: 'stderr') => void)[] = [];
  readonly #onExit: ((exit: ProgramExit) => void)[] = [];
  readonly #processTree: ProgramProcessTree;
  #exit: ProgramExit | null = null;
  #isShuttingDown = false;
  /** Set by `shutDown`. It settles when every process has exited, or SIGKILL has been sent. */
  #shutdown: Promise<void> | null = null;
  #wasKilled = false;
  #hasTooMuchData = false;
  /**
   * True once the program has exited and, except on Windows, its process group has been killed. The group must not be
   * signaled again, because its id may have been reused.
   */
  #isGroupKilled = false;

  constructor(child: ChildProcess, family: ProgramProcessTree, lineLengthMax: number, dataBytesMax?: number) {
    this.#child = child;
    this.#processTree = family;
    if (child.pid !== undefined) family.adopt(child.pid);
    child.once('exit', () => family.recordExit());
    const { stdout, stderr } = child;
    const emit = (line: string, stream?: 'stderr'): void => {
      for (const receive of this.#onLine) receive(line, stream);
    };
    if (stdout !== null) readLines(stdout, dataBytesMax ?? lineLengthMax, emit);
    if (stderr !== null)
      readLines(stderr, Math.min(lineLengthMax, dataBytesMax ?? Infinity), (line) => emit(line, 'stderr'));
    if (stdout !== null && dataBytesMax !== undefined) this.#limitData(stdout, dataBytesMax);
    const ended = (exit: ProgramExit): void => {
      if (this.#exit !== null) return;
      this.#exit = this.#hasTooMuchData ? { ...exit, hasTooMuchData: true } : exit;
      family.release();
      for (const receive of this.#onExit) receive(this.#exit);
    };
    child.on('error', (error) => ended({ code: null, signal: null, problem: error.message }));
    const closed = new Promise<void>((resolve) => child.once('close', () => resolve()));
    child.on(
      'exit',
      (code, signal) => void this.#killRemainingProcesses(closed).then(() => ended({ code, signal, problem: null })),
    );
  }

  #limitData(stdout: Readable, bytesMax: number): void {
    let bytes = 0;
    stdout.on('data', (chunk: string) => {
      bytes += Buffer.byteLength(chunk);
      if (bytes <= bytesMax) return;
      this.#hasTooMuchData = true;
      this.signal('SIGKILL');
      stdout.destroy();
    });
  }

  /**
   * Kills the processes that the program has left behind, and waits for the end of its output. On Windows it only
   * waits, and the watchdog kills them afterwards.
   */
  async #killRemainingProcesses(outputClosed: Promise<void>): Promise<void> {
    const { pid } = this.#child;
    if (pid !== undefined && !isWindows) {
      // After SIGTERM, give the process group time to shut down. A start script may exit before the service that it
      // started has finished shutting down.
      await this.#shutdown;
      const deadlineMs = performance.now() + shutdownWaitMs;
      while (this.#isShuttingDown && performance.now() < deadlineMs && isProcessGroupRunning(pid))
        await pause(shutdownPollMs);
      this.signal('SIGKILL');
    }
    this.#isGroupKilled = true;
    await Promise.race([outputClosed, pause(outputWaitMs, undefined, { ref: false })]);
  }

  get pid(): number | null {
    return this.#child.pid ?? null;
  }

  shutDown(): void {
    const { pid } = this.#child;
    if (pid === undefined || this.#exit !== null || this.#isGroupKilled) return;
    if (isWindows) return void this.signal('SIGKILL');
    const listMarked = () => this.#processTree.listMarked();
    this.#shutdown ??= shutDownTree({ groupId: pid, listMarked, isCancelled: () => this.#wasKilled });
  }

  onLine(receive: (line: string, stream?: 'stderr') => void): void {
    this.#onLine.push(receive);
  }

  onExit(receive: (exit: ProgramExit) => void): void {
    if (this.#exit === null) this.#onExit.push(receive);
    else receive(this.#exit);
  }

  signal(name: 'SIGTERM' | 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): boolean {
    if (this.#exit !== null || this.#isGroupKilled) return false;
    if (name === 'SIGTERM' || name === 'SIGKILL') this.#isShuttingDown = name === 'SIGTERM';
    this.#wasKilled ||= name === 'SIGKILL';
    const isSent = signalGroup(this.#child, name);
    // Also signal descendants that have left the process group. `signalMarked` finds every descendant that was started
    // with the `HIGHWATER_RUN_…` environment variable.
    //
    // Skip this for SIGTERM. Processes that are still in the group would receive it twice, and many programs abort
    // their shutdown on a second SIGTERM.
    if (name !== 'SIGTERM') this.#processTree.signalMarked(name);
    return isSent;
  }
}

function signalGroup(child: ChildProcess, name: NodeJS.Signals): boolean {
  if (child.pid === undefined) return false;
  try {
    if (!isWindows) return process.kill(-child.pid, name);
    if (!supportsSigstop && (name === 'SIGSTOP' || name === 'SIGCONT')) return false;
    // Windows has no process groups, so use taskkill to end the whole process tree. If taskkill is missing or fails,
    // end the program itself, because callers wait for its exit. The watchdog then ends its descendants.
    readCommandOutput([locateSystemTool('taskkill.exe'), '/pid', String(child.pid), '/T', '/F'], {}).catch(() =>
      child.kill('SIGKILL'),
    );
    return true;
  } catch {
    return false;
  }
}
