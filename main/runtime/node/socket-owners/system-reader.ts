// The interface that each operating system implements. Nothing in it may leave this folder, because arguments can hold
// secrets.

import type { ClientSocket } from '../../socket-owners.ts';

export type ProcessDescription = {
  readonly parentPid: number;
  readonly startTime: string;
  /** The path of the executable according to the system, which a process cannot change by rewriting its title. */
  readonly executable: string;
  /** The command line, including the name under which the process was started. */
  readonly argv: readonly string[];
  /** False if the system joined the arguments with spaces, so that a word may be only a part of an argument. */
  readonly hasExactArguments: boolean;
  readonly workingDirectory: string | null;
};

/** The pid of the process that holds a socket, or the reason why there is none (see `SocketOwner`). */
export type SocketHolder = number | 'hidden' | 'missing';

export type SystemReader = {
  findHolders(sockets: readonly ClientSocket[]): Promise<readonly SocketHolder[]>;
  /**
   * Returns a token for each process that changes when the process is replaced, by `exec` or by another with its pid. It
   * must be much faster than `describe`. A process without a token is described again.
   */
  readImages(pids: readonly number[]): Promise<ReadonlyMap<number, string>>;
  /** Omits the processes that have exited or that this account may not inspect. */
  describe(pids: readonly number[]): Promise<ReadonlyMap<number, ProcessDescription>>;
};
