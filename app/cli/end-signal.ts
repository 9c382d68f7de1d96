// A request to shut down, raised by SIGINT, SIGTERM, SIGHUP or a call to `request`. A later signal forces the process
// to exit.

export type ShutdownSignal = {
  readonly whenRequested: Promise<void>;
  request(): void;
  /** Calls `intercept` for Ctrl-C until it returns true. That one Ctrl-C is then ignored, and the next one counts. */
  interceptInterrupt(intercept: () => boolean): void;
  release(): void;
};

type Environment = {
  readonly process: Pick<NodeJS.Process, 'on' | 'off'> & { exit(code: number): void };
  readonly nowMs: () => number;
};

const thisProcess: Environment = { process, nowMs: () => performance.now() };

/**
 * Signals within this interval after the first are treated as duplicates. A single Ctrl-C can arrive several times:
 * from the terminal, and forwarded by wrappers such as `npm start`.
 */
const duplicateSignalWindowMs = 500;

export function listenForShutdownSignals({ process, nowMs }: Environment = thisProcess): ShutdownSignal {
  let requestedMs: number | null = null;
  let resolveRequested: () => void = () => undefined;
  const whenRequested = new Promise<void>((resolve) => (resolveRequested = resolve));
  const request = (): void => {
    requestedMs ??= nowMs();
    resolveRequested();
  };
  let intercept: (() => boolean) | null = null;
  let interceptedMs = -Infinity;
  const receive = (signal: NodeJS.Signals): void => {
    if (signal === 'SIGINT' && requestedMs === null) {
      if (intercept?.() === true) [intercept, interceptedMs] = [null, nowMs()];
      if (nowMs() - interceptedMs <= duplicateSignalWindowMs) return;
    }
    // Force the exit without stopping the brokers. They exit on their own when their IPC channel closes.
    if (requestedMs !== null && nowMs() - requestedMs > duplicateSignalWindowMs) process.exit(130);
    request();
  };
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of signals) process.on(signal, receive);
  return {
    whenRequested,
    request,
    interceptInterrupt: (given) => (intercept = given),
    release: () => {
      for (const signal of signals) process.off(signal, receive);
    },
  };
}

/**
 * Delays the first SIGINT or SIGTERM until `finish` has settled. The process then dies of that signal, so that a shell
 * loop around it ends too. Returns a function that removes the handlers. After a signal, its promise never resolves.
 */
export function runBeforeTermination(finish: () => Promise<void>): () => Promise<void> {
  const signals = ['SIGINT', 'SIGTERM'] as const;
  let released = Promise.resolve();
  const release = (): Promise<void> => {
    for (const signal of signals) process.off(signal, receive);
    return released;
  };
  const receive = (signal: NodeJS.Signals): void => {
    void release();
    released = new Promise(() => void finish().finally(() => process.kill(process.pid, signal)));
  };
  for (const signal of signals) process.on(signal, receive);
  return release;
}
