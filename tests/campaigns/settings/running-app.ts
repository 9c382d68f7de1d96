// Runs `highwater app` from a given build, and sends it the requests that its page would send.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { StartReport, WorkspaceView } from '../../../main/contract/workspace-views.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';

export type RunningApp = {
  readonly uiUrl: string;
  readonly request: WebSocketApiClient['request'];
  /** The report that the launch printed. */
  readonly report: StartReport | undefined;
  home(): Promise<WorkspaceView>;
  quit(signal?: 'SIGKILL'): Promise<void>;
};

type ReadyLine = { bootstrap?: string; uiUrl?: string; report?: StartReport };

/** Spawns `app` or `up`. `waitUntilReady` throws with the command's output if it fails. */
export function spawnCommand(cli: string, root: string, args: readonly string[]) {
  const env = { ...process.env, HIGHWATER_HOME: root };
  const child = spawn(process.execPath, [cli, ...args, '--json', '--yes', '--with-stdin'], { env });
  const closed = once(child, 'close');
  let errors = '';
  child.stderr.on('data', (chunk) => (errors += String(chunk)));
  const firstLine = Promise.race([once(createInterface(child.stdout), 'line'), closed.then(() => ['{}'])]);
  return {
    async waitUntilReady(field: 'bootstrap' | 'uiUrl') {
      const [line] = (await firstLine) as [string];
      const { [field]: address, report } = JSON.parse(line) as ReadyLine;
      if (address !== undefined) return { address, report };
      await closed;
      throw new Error(`the launch failed: ${line} ${errors}`);
    },
    async quit(signal?: 'SIGKILL'): Promise<void> {
      if (signal === undefined) child.stdin.end();
      else child.kill(signal);
      await closed;
    },
  };
}

export async function launchApp(cli: string, root: string, args: readonly string[]): Promise<RunningApp> {
  const command = spawnCommand(cli, root, ['app', '--no-open', '--no-demo', ...args]);
  const { address: uiUrl, report } = await command.waitUntilReady('uiUrl');
  const { request, close } = await WebSocketApiClient.connect(uiUrl);
  return {
    uiUrl,
    request,
    report,
    async home() {
      const { workspaces } = await request('workspaces.list', {});
      const home = workspaces.find(({ isHome }) => isHome);
      if (home === undefined) throw new Error('the app does not list its cluster');
      return home;
    },
    quit(signal) {
      close();
      return command.quit(signal);
    },
  };
}
