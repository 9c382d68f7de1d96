// The standard streams of a command, and the conventions for using them: data goes to standard output, everything else
// to standard error, and a destructive change is previewed and confirmed. Tests pass their own `CommandConsole`.

import { createInterface } from 'node:readline/promises';
import { escapeControlCharacters } from './output/terminal.ts';
import type { OptionValues, ParsedArguments } from './parse-options.ts';
import type { confirmationOptions } from './shared-options.ts';
import { UsageError } from './usage.ts';
import type { Previewed } from '../../main/contract/previewed.ts';

export type CommandConsole = {
  /** Prints a line of data to standard output, with control characters escaped. */
  print(text: string): void;
  /** Prints a line to standard error. */
  note(text: string): void;
  /**
   * Writes raw bytes to standard output, and resolves once they are flushed. Resolves with false if the write failed.
   */
  write(bytes: Uint8Array): Promise<boolean>;
  /** Shows a progress line, which the next output erases. Does nothing unless standard error is a terminal. */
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

export function createStdioConsole(): CommandConsole {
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
        // Do not report a write error here, because the `error` listener on stdout in main.ts handles it.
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

/** Prints a command's result: as one line of JSON if `--json` was given, and as text otherwise. */
export function printResult(
  io: CommandConsole,
  parsed: ParsedArguments<{ readonly json?: true }>,
  json: unknown,
  text: string,
): void {
  io.print(parsed.values.json === true ? JSON.stringify(json) : text);
}

export type ChangePreview = {
  /** Describes what would change, and names the cluster. */
  readonly text: string;
  /** The fields that `--dry-run --json` prints, in addition to `dryRun`. */
  readonly json: object;
  readonly question: string;
  /** If true, the change needs no `--yes` without a terminal, because existing scripts make it that way. */
  readonly continuesInScripts?: boolean;
};

/**
 * Shows the preview of a destructive change, and returns true once the user has confirmed it with `--yes` or at the
 * prompt. For a production cluster, the prompt requires typing the cluster's name. Throws UsageError if the user does
 * not confirm.
 *
 * With `--dry-run`, it only prints the preview and returns false.
 */
export async function confirmChange(
  io: CommandConsole,
  parsed: ParsedArguments<OptionValues<typeof confirmationOptions> & { readonly json?: true }>,
  target: { readonly name: string; readonly isProduction?: boolean },
  preview: ChangePreview,
): Promise<boolean> {
  if (parsed.values['dry-run'] === true) {
    printResult(io, parsed, { dryRun: true, ...preview.json }, preview.text);
    return false;
  }
  io.note(preview.text);
  if (parsed.values.yes === true) return true;
  const { name, isProduction = false } = target;
  const hint = isProduction ? `This is a production cluster. Type "${name}" to confirm:` : '[y/N]';
  const answer = await io.ask(`${preview.question} ${hint} `);
  if (answer === null && preview.continuesInScripts === true) return true;
  if (answer === null) throw new UsageError('nothing was changed: add --yes to confirm without a terminal');
  if (isProduction ? answer.trim() === name.trim() : /^y(?:es)?$/i.test(answer.trim())) return true;
  throw new UsageError(`nothing was changed: the answer was not "${isProduction ? name : 'yes'}"`);
}

/** Returns the facts that the user confirmed at a prompt. `--yes` confirms the command itself, and not a preview. */
export function bindToPrompt(
  parsed: ParsedArguments<OptionValues<typeof confirmationOptions>>,
  previewed: Previewed,
): Previewed | undefined {
  return parsed.values.yes === true ? undefined : previewed;
}
