// Runs a command in the test's process and captures its output.

import { Readable } from 'node:stream';
import type { CommandConsole } from './console.ts';
import { isClusterError, UsageError } from './usage.ts';

export type CapturedRun = { code: number; stdout: string; bytes: Buffer; stderr: string };

/**
 * Runs a command and returns its exit code and output. The `stdin` option is the command's input, and the other options
 * override methods of the console, such as `ask`.
 */
export async function runAndCaptureOutput(
  run: (args: string[], io: CommandConsole) => Promise<number>,
  args: readonly string[],
  { stdin = '', ...overrides }: Partial<CommandConsole> & { readonly stdin?: string | Uint8Array } = {},
): Promise<CapturedRun> {
  const output: Uint8Array[] = [];
  const notes: string[] = [];
  const code = await run([...args], {
    print: (text) => void output.push(Buffer.from(`${text}\n`)),
    note: (text) => void notes.push(text),
    write: (bytes) => Promise.resolve(output.push(Buffer.from(bytes)) > 0),
    progress: () => undefined,
    ask: () => Promise.resolve(null),
    input: () => Readable.from([Buffer.from(stdin)]),
    isInputTerminal: false,
    isOutputTerminal: false,
    ...overrides,
  }).catch((error: unknown) => {
    if (!(error instanceof UsageError) && !isClusterError(error)) throw error;
    notes.push(error.message);
    return error instanceof UsageError ? 2 : 1;
  });
  const bytes = Buffer.concat(output);
  return { code, stdout: bytes.toString(), bytes, stderr: notes.join('\n') };
}
