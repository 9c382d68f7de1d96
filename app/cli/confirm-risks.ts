// Asks on the terminal before a file does anything outside its cluster, or deletes records.

import type { CommandConsole } from './console.ts';
import { UsageError } from './usage.ts';

/**
 * Asks whether to continue despite `concerns`. Resolves with false if there is no user to ask, and throws if the user
 * declines.
 */
export type ConfirmStart = (concerns: readonly string[]) => Promise<boolean>;

const prompts = {
  cluster: { question: 'Start the cluster?', refusal: 'the cluster was not started' },
  drill: { question: 'Run the drill?', refusal: 'the drill was not run' },
  connection: { question: 'These settings come from an imported file. Connect?', refusal: 'no connection was opened' },
} as const;

/** A program that reads --json may have passed on its terminal, but it cannot answer a question. */
export function confirmOnTerminal(
  io: Pick<CommandConsole, 'ask'>,
  subject: keyof typeof prompts = 'cluster',
  { json, yes }: { readonly json?: true; readonly yes?: true } = {},
): ConfirmStart {
  const { question, refusal } = prompts[subject];
  return async (concerns) => {
    if (json === true || yes === true) return false;
    const answer = await io.ask(`${concerns.map((each) => `${each}\n`).join('')}${question} [y/N] `);
    if (answer === null) return false;
    if (/^y(?:es)?$/i.test(answer.trim())) return true;
    throw new UsageError(`${refusal}: the answer was not "yes"`);
  };
}

/** Asks whether a start may apply settings that delete records. Without a yes, the cluster starts without them. */
export function confirmCutsOnTerminal(io: Pick<CommandConsole, 'ask'>): (cuts: string) => Promise<boolean> {
  return async (cuts) => {
    const answer = await io.ask(`The project file can delete records:\n${cuts}\nApply these settings? [y/N] `);
    return /^y(?:es)?$/i.test(answer?.trim() ?? '');
  };
}

const printedWarnings = new Set<string>();

/** A start's report repeats the risks of its project file, and a command may connect several times. */
export function warnOnce(warning: string): void {
  if (!printedWarnings.has(warning)) console.error(`highwater: ${warning}`);
  printedWarnings.add(warning);
}
