// Starts child processes, with the rules that Windows adds: batch files run through cmd.exe, and no console window
// appears.

import {
  execFile,
  execFileSync,
  spawn,
  type ChildProcess,
  type ChildProcessByStdio,
  type ChildProcessWithoutNullStreams,
  type CommonOptions,
  type SpawnOptions,
  type SpawnOptionsWithoutStdio,
  type SpawnOptionsWithStdioTuple,
  type StdioNull,
  type StdioPipe,
} from 'node:child_process';
import { existsSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { buildWindowsCommand } from './windows-command.ts';

type Command = readonly string[];
type QueryOptions = CommonOptions & { readonly maxBuffer?: number };

/** Like `spawn`, this throws for an empty or invalid command, and emits `error` if the program cannot be started. */
export function spawnCommand(command: Command, options: SpawnOptionsWithoutStdio): ChildProcessWithoutNullStreams;
export function spawnCommand(
  command: Command,
  options: SpawnOptionsWithStdioTuple<StdioNull, StdioPipe, StdioNull>,
): ChildProcessByStdio<null, Readable, null>;
export function spawnCommand(command: Command, options: SpawnOptions): ChildProcess;
export function spawnCommand(command: Command, options: SpawnOptions): ChildProcess {
  return spawn(...adaptToPlatform(command, options));
}

/** Wraps a command line so that the system shell runs it. */
export function shellCommand(command: string): Command {
  return process.platform === 'win32' ? ['cmd.exe', '/d', '/s', '/c', command] : ['/bin/sh', '-c', command];
}

/** Runs a short command. Rejects if it cannot be started, times out or exits with an error. */
export function readCommandOutput(
  command: Command,
  options: QueryOptions,
): Promise<{ stdout: string; stderr: string }> {
  return promisify(execFile)(...adaptToPlatform(command, { ...options, encoding: 'utf8' as const }));
}

/** Runs a short command, and returns its trimmed standard output, or null if it failed in any way. */
export function readCommandOutputSync(command: Command, options: QueryOptions = {}): string | null {
  try {
    const [file, args, adapted] = adaptToPlatform(command, options);
    return execFileSync(file, args, { ...adapted, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();
  } catch {
    return null;
  }
}

function adaptToPlatform<Options extends CommonOptions>(
  command: Command,
  options: Options,
): [file: string, args: Command, options: Options] {
  const [program = '', ...programArguments] = command;
  if (process.platform !== 'win32') return [program, programArguments, options];
  const { env = process.env, cwd = process.cwd() } = options;
  const { file, args, isVerbatim } = buildWindowsCommand(command, {
    path: env['Path'] ?? env['PATH'] ?? '',
    extensions: env['PATHEXT'] ?? '.COM;.EXE;.BAT;.CMD',
    directory: String(cwd),
    exists: existsSync,
  });
  return [file, args, { ...options, windowsVerbatimArguments: isVerbatim, windowsHide: true }];
}
