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
  quit(): Promise<void>;
};

export async function launchApp(cli: string, root: string, args: readonly string[]): Promise<RunningApp> {
  const common = ['app', '--json', '--yes', '--no-open', '--no-demo', '--with-stdin'];
  const child = spawn(process.execPath, [cli, ...common, ...args], { env: { ...process.env, HIGHWATER_HOME: root } });
  const closed = once(child, 'close');
  let errors = '';
  child.stderr.on('data', (chunk) => (errors += String(chunk)));
  const [line] = (await Promise.race([once(createInterface(child.stdout), 'line'), closed.then(() => ['{}'])])) as [
    string,
  ];
  const { uiUrl, report } = JSON.parse(line) as { uiUrl?: string; report?: StartReport };
  if (uiUrl === undefined) {
    await closed;
    throw new Error(`the launch failed: ${line} ${errors}`);
  }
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
    async quit() {
      close();
      child.stdin.end();
      await closed;
    },
  };
}
