// The system under test: either this machine or Windows binaries under Wine.

import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export type SystemUnderTest = {
  readonly name: string;
  /** Converts an absolute path that Highwater has printed to one that this script can open. */
  readonly toLocalPath: (path: string) => string;
  /** The command that starts Highwater's CLI. */
  readonly command: readonly [string, ...string[]];
  /** The path of Node.js, as the system's shell needs it. */
  readonly nodePath: string;
  /** Whether Highwater can find and end the descendants of a process. */
  readonly canEndTrees: boolean;
  readonly environment: Readonly<Record<string, string>>;
  /**
   * The directory for test data, as seen by this script (`here`) and by Highwater (`there`). They differ under Wine,
   * where Highwater uses Windows paths.
   */
  readonly folder: { readonly here: string; readonly there: string };
};

export function createHostSystem(): SystemUnderTest {
  const here = mkdtempSync(join(tmpdir(), 'highwater-systems-'));
  return {
    name: `${process.platform} ${process.arch}, Node.js ${process.version}`,
    command: [process.execPath, join(process.cwd(), 'dist/cli/main.js')],
    toLocalPath: (path) => path,
    nodePath: process.execPath,
    canEndTrees: true,
    environment: {},
    folder: { here, there: here },
  };
}

export type RunningCommand = {
  readonly child: ChildProcess;
  /** Returns the combined stdout and stderr so far. */
  output(): string;
  readonly ended: Promise<number | null>;
};

let count = 0;

/** Starts a Highwater command. Its output goes to a file, because Node.js under Wine cannot write to a pipe. */
export function startHighwaterCommand(
  { command, environment, folder }: SystemUnderTest,
  args: readonly string[],
): RunningCommand {
  const [program, ...first] = command;
  const file = join(folder.here, `output-${(count += 1)}`);
  const descriptor = openSync(file, 'w');
  const child = spawn(program, [...first, ...args], {
    stdio: ['ignore', descriptor, descriptor],
    env: { ...process.env, ...environment },
  });
  closeSync(descriptor);
  return {
    child,
    output: () => readFileSync(file, 'utf8'),
    ended: new Promise((resolve) => {
      child.on('error', () => resolve(null));
      child.on('exit', (code) => resolve(code));
    }),
  };
}

/** Runs a Highwater command and returns its output. Throws with the output if the command fails. */
export async function runHighwaterCommand(system: SystemUnderTest, ...args: string[]): Promise<string> {
  const running = startHighwaterCommand(system, args);
  const code = await running.ended;
  if (code !== 0) throw new Error(`highwater ${args.join(' ')} ended with ${code}: ${running.output()}`);
  return running.output();
}

export function removeDataDirectory({ folder }: SystemUnderTest): void {
  rmSync(folder.here, { recursive: true, force: true, maxRetries: 20 });
}
