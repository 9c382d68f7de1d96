// Runs the user's programs. Each gets its own process group, so that signals also reach the children of a shell or
// package manager.

import { spawn, type ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { hasStopSignal } from './cooperative-freeze.ts';
import { buildWindowsCommand } from './windows-command.ts';
import type { Program, ProgramCommand, ProgramExit, Programs } from '../programs.ts';

const isWindows = process.platform === 'win32';

export function nodePrograms(): Programs {
  const running = new Set<ChildProcess>();
  const killAll = (): void => {
    for (const child of running) signalGroup(child, 'SIGKILL');
  };
  return {
    canFreeze: hasStopSignal,
    start: (command) => {
      if (running.size === 0) process.once('exit', killAll);
      const child = spawnCommand(command);
      running.add(child);
      const forget = (): void => {
        running.delete(child);
        if (running.size === 0) process.off('exit', killAll);
      };
      return new NodeProgram(child, forget);
    },
  };
}

function spawnCommand({ command, env, directory }: ProgramCommand): ChildProcess {
  const environment = { ...process.env, ...env };
  const [first = '', ...rest] = command;
  const { file, args, isVerbatim } = isWindows
    ? buildWindowsCommand(command, {
        path: environment['Path'] ?? environment['PATH'] ?? '',
        extensions: environment['PATHEXT'] ?? '.COM;.EXE;.BAT;.CMD',
        directory: directory ?? process.cwd(),
        exists: existsSync,
      })
    : { file: first, args: rest, isVerbatim: false };
  return spawn(file, args, {
    ...(directory === null ? {} : { cwd: directory }),
    env: environment,
    windowsVerbatimArguments: isVerbatim,
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: !isWindows,
    windowsHide: true,
  });
}

class NodeProgram implements Program {
  readonly #child: ChildProcess;
  readonly #onLine: ((line: string) => void)[] = [];
  readonly #onExit: ((exit: ProgramExit) => void)[] = [];
  #exit: ProgramExit | null = null;

  constructor(child: ChildProcess, forget: () => void) {
    this.#child = child;
    for (const stream of [child.stdout, child.stderr]) {
      if (stream === null) continue;
      createInterface({ input: stream }).on('line', (line) => {
        for (const receive of this.#onLine) receive(line);
      });
    }
    const ended = (exit: ProgramExit): void => {
      if (this.#exit !== null) return;
      this.#exit = exit;
      forget();
      for (const receive of this.#onExit) receive(exit);
    };
    child.on('error', (error) => ended({ code: null, signal: null, problem: error.message }));
    child.on('exit', (code, signal) => ended({ code, signal, problem: null }));
  }

  onLine(receive: (line: string) => void): void {
    this.#onLine.push(receive);
  }

  onExit(receive: (exit: ProgramExit) => void): void {
    if (this.#exit === null) this.#onExit.push(receive);
    else receive(this.#exit);
  }

  signal(name: 'SIGTERM' | 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): boolean {
    return this.#exit === null && signalGroup(this.#child, name);
  }
}

function signalGroup(child: ChildProcess, name: NodeJS.Signals): boolean {
  if (child.pid === undefined) return false;
  try {
    if (!isWindows) return process.kill(-child.pid, name);
    if (!hasStopSignal && (name === 'SIGSTOP' || name === 'SIGCONT')) return false;
    // Windows has no process groups, so use taskkill to end the whole process tree.
    spawn('taskkill', ['/pid', String(child.pid), '/T', '/F'], { stdio: 'ignore', windowsHide: true });
    return true;
  } catch {
    return false;
  }
}
