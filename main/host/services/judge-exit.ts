// Decides what follows when an instance of a service exits on its own. This module does no I/O.

import { isCleanStop } from '../../contract/declared-services.ts';
import type { ProgramExit } from '../../runtime/programs.ts';

/** An instance that has run for this long has recovered from its earlier exits. A JVM can need 20 s just to fail. */
const recoveryMs = 30_000;
/** The delay before the first restart. It doubles with each further exit in a row. */
const firstDelayMs = 1000;
const exitsInRowMax = 6;
/** A runtime prints its reason last, but can follow it with a stack trace. */
const inspectedLines = 40;
const takenPort = /EADDRINUSE|address already in use|port \d+ (?:was|is) already in use|usage of each socket address/i;

export type ExitFacts = {
  readonly exit: ProgramExit;
  readonly uptimeMs: number;
  readonly lastLines: readonly string[];
  /** The `exitsInRow` of the instance's previous outcome, or 0. */
  readonly earlierExitsInRow: number;
  readonly restarts: boolean;
  /** The first word of the command, or null if a shell runs it. */
  readonly program: string | null;
  /** The problem of a container's exit is a complete sentence, and its ports are its own. */
  readonly isContainer?: boolean;
};

/** `sentence` never quotes the output, because it reaches places that the output must not. */
export type ExitOutcome = { readonly sentence: string } & (
  | { readonly kind: 'finished' | 'failed' | 'crash-loop' }
  | { readonly kind: 'restart'; readonly delayMs: number; readonly exitsInRow: number }
);

export function judgeExit(facts: ExitFacts): ExitOutcome {
  const { exit, uptimeMs, lastLines, program, isContainer = false } = facts;
  if (exit.problem !== null)
    return { kind: 'failed', sentence: isContainer ? exit.problem : describeFailedStart(exit.problem, program) };
  if (exit.code === 0) return { kind: 'finished', sentence: 'Finished with exit code 0.' };
  const exited = exit.signal === null ? `Exited with code ${exit.code}.` : `Ended by ${exit.signal}.`;
  const isQuick = uptimeMs < recoveryMs;
  const exitsInRow = isQuick ? facts.earlierExitsInRow + 1 : 1;
  const recent = lastLines.slice(-inspectedLines);
  const shellProblem = isQuick ? findShellProblem(exit.code, recent) : null;
  if (shellProblem !== null) return { kind: 'failed', sentence: `${exited} ${shellProblem}` };
  // The port may belong to a process that is just ending, so the first exit is followed by a restart.
  const portProblem = !isContainer && (exitsInRow > 1 || !facts.restarts) ? findPortProblem(recent) : null;
  if (portProblem !== null) return { kind: 'failed', sentence: `${exited} ${portProblem}` };
  if (!facts.restarts) return { kind: 'failed', sentence: `${exited} It is not started again, as the file asks.` };
  if (exitsInRow >= exitsInRowMax) {
    const sentence = `${exited} It is not started again, because it exited ${exitsInRow} times in a row.`;
    return { kind: 'crash-loop', sentence };
  }
  const delayMs = firstDelayMs * 2 ** (exitsInRow - 1);
  const sentence = `${exited} It is started again in ${delayMs / 1000} s.`;
  return { kind: 'restart', delayMs, exitsInRow, sentence };
}

/** Returns the sentence for an instance that has exited in time after a request to stop. */
export function describeStop(exit: ProgramExit): string {
  if (exit.code === null && exit.signal === null) return 'Stopped.';
  const how = exit.signal === null ? `with exit code ${exit.code}` : `by ${exit.signal}`;
  return `Stopped ${how}.${isCleanStop(exit) ? '' : ' Its shutdown may not have finished.'}`;
}

function describeFailedStart(problem: string, program: string | null): string {
  const subject = program === null ? 'The shell' : `The program ${program}`;
  if (problem.endsWith('ENOENT')) return `${subject} was not found.`;
  if (problem.endsWith('EACCES')) return `${subject} is not executable.`;
  // Any other message of Node.js can quote the value of a variable.
  const code = /\bE[A-Z0-9]{3,}$/.exec(problem)?.[0];
  return `${subject} could not be started${code === undefined ? ': check its command and variables' : ` (${code})`}.`;
}

/** A program can use the exit codes of a shell for its own errors, so the shell's message must confirm them. */
function findShellProblem(code: number | null, lines: readonly string[]): string | null {
  const hasSaid = (message: RegExp): boolean => lines.some((line) => message.test(line));
  if ((code === 127 && hasSaid(/not found|no such file/i)) || hasSaid(/is not recognized as an internal or external/))
    return 'A program of its command was not found.';
  return code === 126 && hasSaid(/permission denied/i) ? 'A program of its command is not executable.' : null;
}

function findPortProblem(lines: readonly string[]): string | null {
  const line = lines.find((each) => takenPort.test(each));
  if (line === undefined) return null;
  const port = /(?:port |in use \S*:|listen tcp\S* \S*:)(\d{1,5})\b/i.exec(line)?.[1];
  const subject = port === undefined ? 'a port that it needs' : `port ${port}`;
  return `It reports that ${subject} is taken. Stop the program that uses it, or pass {port} to this service in the project file, so that each instance gets a free one.`;
}
