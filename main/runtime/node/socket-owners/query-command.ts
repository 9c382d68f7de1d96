// Runs the system's tools for listing sockets and processes.

import { readCommandOutput } from '../spawn-command.ts';
import { locateSystemTool } from '../system-tools.ts';

export type QueryCommand = (command: readonly string[]) => Promise<string>;

/** PowerShell can take 16 s to start on a busy machine. */
const timeoutMs = 20_000;
const outputBytesMax = 32 * 1024 * 1024;
/** An English UTF-8 locale fixes the format of dates, and keeps `ps` from escaping the letters of other alphabets. */
const locale = process.platform === 'darwin' ? 'en_US.UTF-8' : 'C.UTF-8';

/** Returns a command's output. Its error omits the output and the original error, which can hold other programs' arguments. */
export const queryCommand: QueryCommand = async ([tool = '', ...args]) => {
  const options = { timeout: timeoutMs, maxBuffer: outputBytesMax, env: { ...process.env, LC_ALL: locale } };
  let failure: { code?: unknown; signal?: unknown; stdout?: unknown; stderr?: unknown };
  try {
    return (await readCommandOutput([locateSystemTool(tool), ...args], options)).stdout;
  } catch (error) {
    failure = error ?? {};
  }
  // `lsof` and `ps` exit with 1, without a message, if a requested port or process does not exist.
  if (failure.code === 1 && failure.stderr === '' && typeof failure.stdout === 'string') return failure.stdout;
  throw new Error(`${tool} failed with ${String(failure.code ?? failure.signal)}`);
};
