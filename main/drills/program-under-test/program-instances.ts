// Manages the processes of a user's program. Starts, kills and freezes them, and restarts those that exit, like a
// service manager.

import { stripTerminalCodes } from '../../core/text/terminal-codes.ts';
import type { RunningProgram, ProgramExit, ProgramLauncher } from '../../runtime/programs.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { buildCommand, type PlaceholderValues } from './placeholders.ts';
import type { ProgramPlan } from './program-plan.ts';

export type ProgramInstancesOptions = {
  readonly clock: Clock;
  readonly programs: ProgramLauncher;
  readonly plan: Pick<ProgramPlan, 'name' | 'command' | 'env' | 'directory' | 'ready' | 'restarts'>;
  /**
   * Returns the values to substitute for placeholders such as `{bootstrap}` and `{port}` in the command of the given
   * instance.
   */
  readonly valuesOf: (instance: number) => PlaceholderValues;
  /** Receives the program's output lines and lifecycle events. */
  readonly onOutput: (instance: string, text: string, kind: 'output' | 'life', number: number) => void;
  /** Removes secrets from a line before it is kept or passed on. */
  readonly mask?: (line: string) => string;
  /** Called for every exit, whether or not Highwater caused it. */
  readonly onExit?: (process: Readonly<ProgramProcess>, exit: ProgramExit) => void;
  /** The number of ended processes that `processes` keeps. By default, it keeps all. */
  readonly endedKeptMax?: number;
  /** Called before restarting a process that exited on its own. */
  readonly beforeRestart: () => Promise<void>;
};

/** The history of one process of the program. */
export type ProgramProcess = {
  /** The instance number. By default, it is the lowest number, counting from 1, that was not in use at the start. */
  readonly number: number;
  readonly pid: number | null;
  /** The monotonic time of the start. */
  readonly startedMs: number;
  readonly startedWallMs: number;
  endedWallMs: number | null;
  hasExitedOnItsOwn: boolean;
  /** The most recent lines of this process's output. */
  readonly lastLines: string[];
};

type Instance = ProgramProcess & {
  readonly name: string;
  readonly program: RunningProgram;
  readonly exited: Promise<void>;
  hasExited: boolean;
  /** Whether the process was deliberately killed or terminated. */
  isUnwanted: boolean;
};

/** The base delay before a restart. It doubles, up to a maximum, each time the process exits soon after starting. */
const restartMs = 150;
const restartMsMax = 4000;
/** Enough lines to reach the error above a long stack trace. */
const linesKept = 300;
const exitsKept = 100;
/**
 * An exit within this time after the start counts as a crash. After `quickExitsMax` such crashes in a row, the program
 * is in a crash loop.
 */
const crashLoopUptimeMs = 10_000;
const quickExitsMax = 6;

export class ProgramInstances {
  readonly #options: ProgramInstancesOptions;
  readonly #all: Instance[] = [];
  #lastExited: Instance | null = null;
  #starts = 0;
  #quickExits = 0;
  #isOver = false;
  /** Counts the calls of `kill`. A scheduled restart is cancelled if this has changed in the meantime. */
  #kills = 0;
  /** The wall-clock time at which the newest process was started. */
  startedMs = 0;
  /** The number of times that a process exited on its own. */
  ended = 0;
  lastExit: ProgramExit | null = null;
  /** The first exits that Highwater did not cause, each with the time at which the next process was started. */
  readonly exits: { readonly exit: ProgramExit; readonly wallMs: number; restartedWallMs: number | null }[] = [];
  /** The wall-clock time at which the last `kill` completed. */
  killedMs = 0;
  /** Whether the program has printed its `ready` text. */
  hasPrintedReady = false;

  constructor(options: ProgramInstancesOptions) {
    this.#options = options;
  }

  /** Every process that was started, oldest first. */
  get processes(): readonly Readonly<ProgramProcess>[] {
    return this.#all;
  }

  /**
   * The most recent output of the newest running process, or of the newest process if none is running. It never
   * includes the output of another process.
   */
  get lastLines(): readonly string[] {
    return (this.#all.findLast(({ hasExited }) => !hasExited) ?? this.#all.at(-1))?.lastLines ?? [];
  }

  /** The last output of the process whose exit is `lastExit`. */
  get lastExitLines(): readonly string[] {
    return this.#lastExited?.lastLines ?? [];
  }

  get running(): number {
    return this.#all.filter(({ hasExited }) => !hasExited).length;
  }

  /** Whether the program keeps exiting soon after it starts. */
  get isCrashLooping(): boolean {
    return this.#quickExits >= quickExitsMax;
  }

  /** Whether the program has exited on its own and will not be restarted. */
  get hasEnded(): boolean {
    return !this.#options.plan.restarts && this.ended > 0 && this.running === 0;
  }

  /** The number of the running instance that started last, or 1 if none is running. */
  get newestNumber(): number {
    return this.#all.findLast(({ hasExited }) => !hasExited)?.number ?? 1;
  }

  /** The processes that have not exited, oldest first. */
  get runningProcesses(): readonly Readonly<ProgramProcess>[] {
    return this.#all.filter(({ hasExited }) => !hasExited);
  }

  /** Starts the instance with the given number, unless it is running. Without a number, it adds an instance. */
  start(wantedNumber?: number): void {
    // A restart may race with `stop`. Do not start a process after `stop`, because nothing would end that process.
    if (this.#isOver) return;
    const { clock, programs, plan, valuesOf, onOutput, mask } = this.#options;
    const usedNumbers = new Set(this.#all.flatMap(({ hasExited, number }) => (hasExited ? [] : [number])));
    if (wantedNumber !== undefined && usedNumbers.has(wantedNumber)) return;
    let number = wantedNumber ?? 1;
    while (usedNumbers.has(number)) number += 1;
    const name = `${plan.name}-${++this.#starts}`;
    const program = programs.start(buildCommand(plan.command, plan, valuesOf(number)));
    let resolveExited: () => void = () => undefined;
    const exited = new Promise<void>((resolve) => (resolveExited = resolve));
    const instance: Instance = {
      name,
      number,
      program,
      pid: program.pid,
      startedMs: clock.monotonicMs(),
      startedWallMs: clock.wallMs(),
      endedWallMs: null,
      hasExitedOnItsOwn: false,
      lastLines: [],
      exited,
      hasExited: false,
      isUnwanted: false,
    };
    this.#all.push(instance);
    this.startedMs = instance.startedWallMs;
    for (const exit of this.exits) exit.restartedWallMs ??= this.startedMs;
    onOutput(name, 'started', 'life', number);
    program.onLine((printed) => {
      const plain = stripTerminalCodes(printed);
      const line = mask?.(plain) ?? plain;
      const { ready } = plan;
      if (ready !== null && (plain.includes(ready) || printed.includes(ready))) this.hasPrintedReady = true;
      instance.lastLines.push(line);
      if (instance.lastLines.length > linesKept) instance.lastLines.shift();
      onOutput(name, line, 'output', number);
    });
    program.onExit((exit) => {
      instance.hasExited = true;
      instance.endedWallMs = clock.wallMs();
      resolveExited();
      this.#onExit(instance, exit);
      const ended = this.#all.filter(({ hasExited }) => hasExited);
      const [oldest] = ended;
      if (oldest && ended.length > (this.#options.endedKeptMax ?? Infinity))
        this.#all.splice(this.#all.indexOf(oldest), 1);
      this.#options.onExit?.(instance, exit);
    });
  }

  /**
   * Shuts one instance down, and kills it if it is still running after `timeoutMs`. It is not restarted. Resolves when
   * its processes have exited.
   */
  async stopInstance(number: number, timeoutMs: number): Promise<'stopped' | 'killed' | 'not-running'> {
    const instance = this.#all.find((each) => each.number === number && !each.hasExited);
    if (instance === undefined) return 'not-running';
    instance.isUnwanted = true;
    instance.program.shutDown();
    // A computer that sleeps gives the program no time to shut down.
    const { clock } = this.#options;
    await waitAtMost(clock.awake ?? clock, timeoutMs, instance.exited);
    const isKilled = !instance.hasExited && instance.program.signal('SIGKILL');
    await instance.exited;
    return isKilled ? 'killed' : 'stopped';
  }

  /** Sends SIGKILL to one instance, which is not restarted. Resolves when its processes have exited. */
  async killInstance(number: number): Promise<'killed'> {
    for (const instance of this.#all.filter((each) => each.number === number && !each.hasExited)) {
      instance.isUnwanted = true;
      instance.program.signal('SIGKILL');
      await instance.exited;
    }
    return 'killed';
  }

  /** Sends SIGKILL to all processes and resolves when they have exited. */
  async kill(): Promise<void> {
    this.#kills += 1;
    this.#quickExits = 0;
    const liveInstances = this.#all.filter(({ hasExited }) => !hasExited);
    for (const instance of liveInstances) {
      instance.isUnwanted = true;
      instance.program.signal('SIGKILL');
    }
    await Promise.all(liveInstances.map(({ exited }) => exited));
    this.killedMs = this.#options.clock.wallMs();
  }

  /** Sends SIGTERM to all processes. They are not restarted when they exit. */
  terminate(): void {
    for (const instance of this.#all.filter(({ hasExited }) => !hasExited)) {
      instance.isUnwanted = true;
      instance.program.signal('SIGTERM');
    }
  }

  /** Sends SIGSTOP to all processes. Returns false if that fails, for example on a platform without signals. */
  freeze(): boolean {
    return this.#signalAll('SIGSTOP');
  }

  thaw(): void {
    this.#signalAll('SIGCONT');
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    await this.kill();
  }

  async #restart(kills: number): Promise<void> {
    // Skip the restart if `kill` was called after it was scheduled. Also skip it if another instance is running,
    // because `beforeRestart` would remove even live members from the program's consumer groups.
    const isNeeded = (): boolean => kills === this.#kills && this.running === 0;
    if (!isNeeded()) return;
    // `beforeRestart` removes the old process from its consumer group. If that fails, the new process only has to wait
    // for the old session to expire, so ignore the error.
    await this.#options.beforeRestart().catch(() => undefined);
    // Another caller may have started a process in the meantime.
    if (isNeeded()) this.start();
  }

  #signalAll(name: 'SIGSTOP' | 'SIGCONT'): boolean {
    const liveInstances = this.#all.filter(({ hasExited }) => !hasExited);
    return liveInstances.map(({ program }) => program.signal(name)).every((isDone) => isDone);
  }

  #onExit(instance: Instance, exit: ProgramExit): void {
    const { name, number, isUnwanted, startedMs } = instance;
    const { clock, onOutput, plan } = this.#options;
    if (isUnwanted) return onOutput(name, 'killed', 'life', number);
    instance.hasExitedOnItsOwn = true;
    this.#lastExited = instance;
    this.ended += 1;
    this.lastExit = exit;
    if (this.exits.length < exitsKept) this.exits.push({ exit, wallMs: clock.wallMs(), restartedWallMs: null });
    onOutput(name, `exited on its own: ${formatProgramExit(exit)}`, 'life', number);
    const nowMs = clock.monotonicMs();
    this.#quickExits = nowMs - startedMs < crashLoopUptimeMs ? this.#quickExits + 1 : 0;
    if (this.#isOver || !plan.restarts || exit.problem !== null) return;
    const kills = this.#kills;
    clock.at(nowMs + Math.min(restartMsMax, restartMs * 2 ** this.#quickExits), () => void this.#restart(kills));
  }
}

export function formatProgramExit({ code, signal, problem }: ProgramExit): string {
  if (problem !== null) return problem;
  return signal === null ? `exit code ${code ?? 0}` : signal;
}
