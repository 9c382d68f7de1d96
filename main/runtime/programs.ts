// The interface for running the user's own programs during a failure test. It starts any command, captures its output,
// and sends OS signals to the program and its children. It is implemented in runtime/node/node-programs.ts.

export type ProgramCommand = {
  readonly command: readonly string[];
  /** Variables that the program gets in addition to the current environment. */
  readonly env: Readonly<Record<string, string>>;
  /** The program's working directory, or null for the current one. */
  readonly directory: string | null;
  /** Set if the standard output is data. Its lines are then never cut, and the program is killed beyond this size. */
  readonly dataBytesMax?: number;
};

export type ProgramExit = {
  readonly code: number | null;
  readonly signal: string | null;
  /** Why the command could not be started, or null if it did start. */
  readonly problem: string | null;
  /** Set if the standard output exceeded `dataBytesMax`. It is then incomplete, whatever the exit code. */
  readonly hasTooMuchData?: true;
};

export type RunningProgram = {
  /** The id of the command's first process, or null if it could not be started. */
  readonly pid: number | null;
  /** `receive` is called for each line of standard output and standard error. */
  onLine(receive: (line: string, stream?: 'stderr') => void): void;
  /**
   * `receive` is called exactly once, even if the command could not be started. It is called after the program's output
   * has ended or a short timeout has passed. Except on Windows, the program's leftover processes have been killed by
   * then.
   */
  onExit(receive: (exit: ProgramExit) => void): void;
  /**
   * Signals the program and its child processes. Returns false if they have exited. On Windows, SIGTERM kills them at
   * once, and SIGSTOP and SIGCONT do nothing and return false.
   */
  signal(name: 'SIGTERM' | 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): boolean;
  /**
   * Sends SIGTERM once to the program behind any shell or build tool, and to the other processes only after it has
   * exited. It has no deadline, so the caller must send SIGKILL eventually. On Windows, it kills them all at once.
   */
  shutDown(): void;
};

export type ProgramLauncher = {
  /** Whether the platform supports SIGSTOP and SIGCONT. */
  readonly canFreeze: boolean;
  start(command: ProgramCommand): RunningProgram;
};
