// Runs the user-supplied commands that support a test of the user's program: `reset` clears its state, `send` gives it
// a record, and `check` lists the records that it has processed.

import type { RunningProgram, ProgramLauncher } from '../../runtime/programs.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { formatProgramExit } from './program-instances.ts';
import { buildCommand, type PlaceholderValues } from './placeholders.ts';
import type { ProgramPlan } from './program-plan.ts';

export type HelperCommandRunnerOptions = {
  readonly clock: Clock;
  readonly programs: ProgramLauncher;
  readonly plan: Pick<ProgramPlan, 'env' | 'directory'>;
  /**
   * Returns the values for placeholders such as `{bootstrap}` and `{port}`. The values come from the program's newest
   * instance.
   */
  readonly values: () => PlaceholderValues;
  /** Removes secrets from the lines that a failure quotes. */
  readonly mask?: (line: string) => string;
};

export type CommandOutcome = {
  /** The standard output. */
  readonly lines: readonly string[];
  /** Absent if the command did not start, did not exit by itself, or printed too much. */
  readonly exitCode?: number;
  /** Describes how the command failed, including its last output. Null if it exited with code 0. */
  readonly failure: string | null;
  /** Whether the command could not be started, for example because it does not exist. Retrying it would not help. */
  readonly isMissing: boolean;
};

const linesQuoted = 3;
const quotedLengthMax = 1000;
/** This is room for more than a million UUIDs. */
const outputMegabytesMax = 50;
/** The exit codes with which a shell reports a command that is not executable or not found. */
const missingCodes = [126, 127];

export const buildUnstartedOutcome = (failure: string): CommandOutcome => ({ lines: [], failure, isMissing: true });

const quoteLine = (line: string): string =>
  `  ${line.length > quotedLengthMax ? `${line.slice(0, quotedLengthMax)}…` : line}`;

export class HelperCommandRunner {
  readonly #options: HelperCommandRunnerOptions;
  readonly #running = new Map<RunningProgram, Promise<CommandOutcome>>();
  #isStopped = false;

  constructor(options: HelperCommandRunnerOptions) {
    this.#options = options;
  }

  /** Runs a command, and kills it if it takes longer than `timeoutMs`. A failure is reported in the outcome. */
  run(command: readonly string[], timeoutMs: number, extraValues: PlaceholderValues = {}): Promise<CommandOutcome> {
    if (this.#isStopped) return Promise.resolve({ lines: [], failure: 'the run has ended', isMissing: false });
    const { clock, programs, plan, values, mask } = this.#options;
    const program = programs.start({
      ...buildCommand(command, plan, { ...values(), ...extraValues }),
      dataBytesMax: outputMegabytesMax * 1e6,
    });
    const lines: string[] = [];
    const lastLines: string[] = [];
    program.onLine((line, stream) => {
      if (stream !== 'stderr') lines.push(line);
      if (lastLines.push(line) > linesQuoted) lastLines.shift();
    });
    let isLate = false;
    const timer = clock.at(clock.monotonicMs() + timeoutMs, () => (isLate = program.signal('SIGKILL')));
    const outcome = new Promise<CommandOutcome>((resolve) =>
      program.onExit((exit) => {
        timer.cancel();
        if (exit.hasTooMuchData)
          return resolve({
            lines: [],
            failure: `more than ${outputMegabytesMax} MB of output, at which it was stopped`,
            isMissing: false,
          });
        const reason = isLate ? `a timeout after ${timeoutMs / 1000} s` : formatProgramExit(exit);
        const failure = [reason, ...lastLines.map((line) => quoteLine(mask?.(line) ?? line))].join('\n');
        const isMissing = exit.problem !== null || missingCodes.includes(exit.code ?? 0);
        resolve({
          lines,
          failure: exit.code === 0 ? null : failure,
          isMissing,
          ...(exit.code !== null && !isLate && { exitCode: exit.code }),
        });
      }),
    );
    this.#running.set(program, outcome);
    return outcome.finally(() => this.#running.delete(program));
  }

  /** Kills the commands that are still running and refuses new ones. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    const outcomes = [...this.#running.values()];
    for (const program of this.#running.keys()) program.signal('SIGKILL');
    await Promise.all(outcomes);
  }
}
