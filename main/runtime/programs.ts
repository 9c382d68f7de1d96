// The interface for running the user's own programs in a drill or a probe. It starts any command, captures its output,
// and sends real signals to it and its children. It is implemented in runtime/node/node-programs.ts.

export type ProgramCommand = {
  readonly command: readonly string[];
  /** Variables to add to this process's environment. */
  readonly env: Readonly<Record<string, string>>;
  /** The working directory, or null to use this process's. */
  readonly directory: string | null;
};

export type ProgramExit = {
  readonly code: number | null;
  readonly signal: string | null;
  /** Why the command could not be started, or null if it did start. */
  readonly problem: string | null;
};

export type Program = {
  /** `receive` is called for each line of standard output and standard error. */
  onLine(receive: (line: string) => void): void;
  /**
   * `receive` is called exactly once, even if the command could not be started. By then, all output has been delivered
   * and the processes that the program left behind have been killed.
   */
  onExit(receive: (exit: ProgramExit) => void): void;
  /** Signals the program and all of its children. Returns false if it has exited or the platform lacks the signal. */
  signal(name: 'SIGTERM' | 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): boolean;
};

export type Programs = {
  /** Whether the platform supports SIGSTOP and SIGCONT. */
  readonly canFreeze: boolean;
  start(command: ProgramCommand): Program;
};
