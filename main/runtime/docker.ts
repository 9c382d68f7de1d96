// The interface to the user's own `docker` command. It is implemented in runtime/node/node-docker.ts.

import type { RunningProgram } from './programs.ts';

/** A command that is run on containers, networks, volumes or images. They are given, or another command lists them. */
export type CleanupStep = { readonly command: readonly string[] } & (
  | { readonly targets: readonly string[] }
  | { readonly listedBy: readonly string[] }
);

export type Docker = {
  /** The system on which the command runs. Only on Linux can the engine run there too. */
  readonly platform: string;
  /** The variables that the command inherits, and that Compose puts into its files. */
  readonly variables: Readonly<Record<string, string | undefined>>;
  /** Resolves with the standard output. Rejects with a sentence that has the engine's own reason. */
  query(words: readonly string[], options?: { readonly timeoutMs?: number }): Promise<string>;
  /** Starts a command that can run for any length of time. */
  start(words: readonly string[]): RunningProgram;
  /** Sets the steps that are run if Highwater is killed. An empty list ends the watchdog. */
  guard(steps: readonly CleanupStep[]): void;
  /** Whether the watchdog of an earlier, killed run of this cluster is still stopping its containers. */
  isEarlierWatchdogRunning(): boolean;
  /** Resolves the symbolic links in the source of a mount, if that exists on this machine. */
  resolveMount(path: string): string;
  /** Reports a failure at a shutdown, when no service's output is read any more. */
  warn(message: string): void;
};
