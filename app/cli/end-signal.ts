// A request to shut down, raised by SIGINT, SIGTERM, SIGHUP or a call to `request`. A later signal forces the process
// to exit.

export type ShutdownSignal = { readonly whenRequested: Promise<void>; request(): void; release(): void };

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
  const receive = (): void => {
    // Force the exit without stopping the brokers. They exit on their own when their IPC channel closes.
    if (requestedMs !== null && nowMs() - requestedMs > duplicateSignalWindowMs) process.exit(130);
    request();
  };
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of signals) process.on(signal, receive);
  return {
    whenRequested,
    request,
    release: () => {
      for (const signal of signals) process.off(signal, receive);
    },
  };
}
