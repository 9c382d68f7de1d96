// Runs a user's program whose processes may outlive it, such as a script that starts services and exits. Its output goes to
// standard error, and none of its processes outlives `end` or Highwater.

import { once } from 'node:events';
import { endLeftovers, type ForegroundExit } from './foreground-program.ts';
import { ProgramWatchdog } from './program-guardian.ts';
import { spawnCommand } from './spawn-command.ts';

export type BackgroundProgram = {
  /** Rejects if the program cannot be started. */
  readonly exited: Promise<ForegroundExit>;
  end(): Promise<void>;
};

/** `docker compose up` stops its containers one level of dependencies after another, and gives each level 10 s. */
const shutdownMsMax = 60_000;

export function runInBackground(command: readonly string[], env: NodeJS.ProcessEnv): BackgroundProgram {
  const tree = new ProgramWatchdog().createProcessTree({ sharesProcessGroup: true });
  const child = spawnCommand(command, { stdio: ['ignore', 2, 2], env: { ...env, ...tree.env } });
  if (child.pid !== undefined) tree.adopt(child.pid);
  child.once('exit', () => tree.recordExit());
  return {
    exited: once(child, 'exit').then((values) => {
      const [code, signal] = values as [number | null, NodeJS.Signals | null];
      return { code, signal };
    }),
    async end() {
      await endLeftovers(tree, shutdownMsMax);
      // Windows has no marked processes, and a program can clear its environment.
      child.kill('SIGKILL');
      tree.release();
    },
  };
}
