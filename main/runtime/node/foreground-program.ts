// Runs a user's program on this process's standard streams and in its process group, so that it can use the terminal.
// The program receives each signal once, and none of its processes outlives it or Highwater.

import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { performance } from 'node:perf_hooks';
import { setTimeout as pause } from 'node:timers/promises';
import { ProgramWatchdog, type ProgramProcessTree } from './program-guardian.ts';
import { spawnCommand } from './spawn-command.ts';

export type ForegroundExit = { readonly code: number | null; readonly signal: NodeJS.Signals | null };

const isWindows = process.platform === 'win32';
const forwardedSignals: readonly NodeJS.Signals[] = isWindows
  ? ['SIGINT', 'SIGBREAK']
  : ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2'];
/** The time between SIGTERM and SIGKILL for the processes that the program leaves behind. */
const leftoverGraceMs = 3000;
const leftoverPollMs = 20;

/** Resolves when all of the program's processes have ended. Rejects if it cannot be started. `abort` sends it SIGTERM. */
export async function runInForeground(
  command: readonly string[],
  env: NodeJS.ProcessEnv,
  abort: AbortSignal,
): Promise<ForegroundExit> {
  const tree = new ProgramWatchdog().createProcessTree({ sharesProcessGroup: true });
  // On Windows, the console sends its signals to all of its processes, and no others can be caught.
  const witness = isWindows ? null : new GroupSignalWitness();
  let child: ChildProcess | undefined;
  const forward = (signal: NodeJS.Signals): void =>
    void witness?.wasSignaled().then((hasReachedGroup) => hasReachedGroup || child?.kill(signal));
  for (const signal of forwardedSignals) process.on(signal, forward);
  try {
    child = spawnCommand(command, { stdio: 'inherit', env: { ...env, ...tree.env } });
    if (child.pid !== undefined) tree.adopt(child.pid);
    abort.addEventListener('abort', () => child?.kill());
    const [code, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals | null];
    tree.recordExit();
    await endLeftovers(tree);
    return { code, signal };
  } finally {
    for (const signal of forwardedSignals) process.off(signal, forward);
    witness?.close();
    tree.release();
  }
}

export async function endLeftovers(tree: ProgramProcessTree, graceMs = leftoverGraceMs): Promise<void> {
  if (tree.signalMarked('SIGTERM') === 0) return;
  const deadlineMs = performance.now() + graceMs;
  while (performance.now() < deadlineMs && tree.signalMarked(0) > 0) await pause(leftoverPollMs);
  tree.signalMarked('SIGKILL');
}

/**
 * Detects whether a signal went to the whole process group, as Ctrl-C does. Such a signal must not be
 * forwarded, because many programs abort their shutdown on a second signal. Node does not reveal a signal's sender, so
 * a shell waits in the group: it has died of the signal if it no longer echoes.
 */
class GroupSignalWitness {
  #current = startEcho();

  wasSignaled(): Promise<boolean> {
    const asked = this.#current;
    this.#current = startEcho();
    asked.child.stdin.end('\n');
    return asked.hasEchoed.then((hasEchoed) => !hasEchoed);
  }

  close(): void {
    this.#current.child.stdin.end();
  }
}

function startEcho() {
  // SIGQUIT must not write a core file.
  const child = spawnCommand(['/bin/sh', '-c', 'ulimit -c 0; read -r line && echo'], {});
  child.stdin.on('error', () => undefined);
  const hasEchoed = new Promise<boolean>((resolve) => {
    child.stdout.on('data', () => resolve(true));
    child.on('close', () => resolve(false)).on('error', () => resolve(true));
  });
  return { child, hasEchoed };
}
