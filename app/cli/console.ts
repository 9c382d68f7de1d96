// The standard streams of a command, and the conventions for using them: data goes to standard output, everything else
// to standard error, and a destructive change is previewed and confirmed. Tests pass their own `CommandConsole`.

import { createInterface } from 'node:readline/promises';
import { escapeControlCharacters } from './output/terminal.ts';
import type { ParsedArguments } from './parse-options.ts';
import { UsageError } from './usage.ts';

export type CommandConsole = {
  /** Prints a line of data to standard output, with control characters escaped. */
  print(text: string): void;
  /** Prints a line to standard error. */
  note(text: string): void;
  /** Writes to standard output unchanged, and waits for the reader. Returns false if no more can be written. */
  write(bytes: Uint8Array): Promise<boolean>;
  /** Shows the progress of long work until the next output. Does nothing unless standard error is a terminal. */
  progress(text: string): void;
  /** Asks a question on standard error. Returns null if there is no terminal to answer on. */
  ask(question: string): Promise<string | null>;
  input(): AsyncIterable<Uint8Array>;
  readonly isInputTerminal: boolean;
  readonly isOutputTerminal: boolean;
};

/** Progress is first shown after this time, and then updated at most this often. */
const progressIntervalMs = 500;
const eraseLine = '\r\u001b[K';

export function processConsole(): CommandConsole {
  const { stdout, stderr } = process;
  let shownMs = performance.now();
  let isProgressShown = false;
  const clearProgress = (): void => {
    if (isProgressShown) stderr.write(eraseLine);
    isProgressShown = false;
  };
  return {
    print(text) {
      clearProgress();
      console.log(text);
    },
    note(text) {
      clearProgress();
      console.error(text);
    },
    write: (bytes) =>
      new Promise((resolve) => {
        if (stdout.isTTY) clearProgress();
        // Unless the error is a closed pipe, main.ts reports it and sets the exit code.
        stdout.write(bytes, (error) => resolve(!error));
      }),
    progress(text) {
      if (!stderr.isTTY || performance.now() - shownMs < progressIntervalMs) return;
      if (!isProgressShown && process.listeners('exit').every((each) => each !== clearProgress)) {
        process.once('exit', clearProgress);
      }
      shownMs = performance.now();
      isProgressShown = true;
      stderr.write(eraseLine + escapeControlCharacters(text).slice(0, (stderr.columns || 80) - 1));
    },
    async ask(question) {
      if (!process.stdin.isTTY || !stderr.isTTY) return null;
      const lines = createInterface({ input: process.stdin, output: stderr });
      // Ctrl-C and Ctrl-D either close the readline interface or reject the question's promise. Treat both as if the
      // user had declined.
      const closed = new Promise<null>((resolve) => lines.once('close', () => resolve(null)));
      const typed = lines.question(escapeControlCharacters(question)).catch(() => null);
      const answer = await Promise.race([typed, closed]).finally(() => lines.close());
      if (answer === null) stderr.write('\n');
      return answer ?? '';
    },
    input: () => process.stdin,
    get isInputTerminal() {
      return process.stdin.isTTY;
    },
    isOutputTerminal: stdout.isTTY,
  };
}

/** Prints a command's result: `json` as one line with `--json`, and otherwise `text`. */
export function printResult(io: CommandConsole, parsed: ParsedArguments, json: unknown, text: string): void {
  io.print(parsed.values['json'] === true ? JSON.stringify(json) : text);
}

export type ChangePreview = {
  /** Describes what would change, and names the cluster. */
  readonly text: string;
  /** The output of `--dry-run --json`. */
  readonly json: object;
  readonly question: string;
};

/**
 * Shows the preview of a destructive change and obtains consent, from `--yes` or from the terminal. Returns false for
 * `--dry-run`, which prints the preview as the result. On a production cluster, the answer must be the cluster's name,
 * as in the app. Throws UsageError without consent.
 */
export async function confirmChange(
  io: CommandConsole,
  parsed: ParsedArguments,
  target: { readonly name: string; readonly isProduction?: boolean },
  preview: ChangePreview,
): Promise<boolean> {
  if (parsed.values['dry-run'] === true) {
    printResult(io, parsed, { dryRun: true, ...preview.json }, preview.text);
    return false;
  }
  io.note(preview.text);
  if (parsed.values['yes'] === true) return true;
  const { name, isProduction = false } = target;
  const hint = isProduction ? `This is a production cluster. Type "${name}" to confirm:` : '[y/N]';
  const answer = await io.ask(`${preview.question} ${hint} `);
  if (answer === null) throw new UsageError('nothing was changed: add --yes to confirm without a terminal');
  if (isProduction ? answer.trim() === name.trim() : /^y(?:es)?$/i.test(answer.trim())) return true;
  throw new UsageError(`nothing was changed: the answer was not "${isProduction ? name : 'yes'}"`);
}
