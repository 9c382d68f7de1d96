// Starts the desktop app for a benchmark. It drives the app through the main process's inspector, because Playwright
// makes every page believe that it is visible.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { WebSocket } from 'ws';
import { findElectronBinary } from '../../../build/starting/electron-binary.mjs';
import { assertDefined } from '../../../main/core/assert.ts';
import { createTemporaryDirectory } from '../../support/cluster.ts';
import { electronArguments } from '../../support/electron-double/launch.ts';
import { pause, pollUntil } from './clusters/cluster.ts';

export type DesktopApp = {
  readonly pid: number;
  /** Evaluates a member of the app's `BrowserWindow`, such as `hide()`. */
  callWindow(member: string): Promise<unknown>;
  waitForPage(condition: string): Promise<true>;
  close(): Promise<void>;
};

const startMs = 5000;
const electron = `process.getBuiltinModule('node:module').createRequire(process.execPath)('electron')`;
const firstWindow = `${electron}.BrowserWindow.getAllWindows()[0]`;

async function evaluateInMainProcess(inspector: WebSocket, expression: string): Promise<unknown> {
  const params = { expression, awaitPromise: true, returnByValue: true };
  inspector.send(JSON.stringify({ id: 1, method: 'Runtime.evaluate', params }));
  const [message] = await once(inspector, 'message');
  return (JSON.parse(String(message)) as { result?: { result?: { value?: unknown } } }).result?.result?.value;
}

function waitForPage(inspector: WebSocket, condition: string): Promise<true> {
  const expression = `${firstWindow}?.webContents.executeJavaScript(${JSON.stringify(condition)})`;
  return pollUntil(
    condition,
    60_000,
    async () => (await evaluateInMainProcess(inspector, expression)) === true || null,
  );
}

/** Starts the app of a built checkout with new data, and waits until it shows a ready cluster. */
export async function startDesktopApp(checkout: string, flags: readonly string[]): Promise<DesktopApp> {
  const home = createTemporaryDirectory();
  const sandbox = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  const folders = [`--user-data-dir=${join(home.path, 'user-data')}`, `--data=${join(home.path, 'data')}`];
  const args = ['--inspect=0', ...sandbox, ...electronArguments, checkout, ...folders, '--cluster-port=0', ...flags];
  const env = { ...process.env, HIGHWATER_HOME: join(home.path, 'home') };
  const app = spawn(assertDefined(findElectronBinary(), 'Electron’s binary'), args, { stdio: 'pipe', env });
  const exited = once(app, 'exit');
  let stderr = '';
  app.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
  let attached: WebSocket | undefined;
  const close = async (): Promise<void> => {
    // The app would not exit while an inspector is attached.
    attached?.terminate();
    app.kill('SIGTERM');
    await exited;
    home.remove();
  };
  try {
    const url = await pollUntil('the inspector', 60_000, () => Promise.resolve(/ws:\S+/.exec(stderr)?.[0] ?? null));
    const inspector = new WebSocket(url);
    attached = inspector;
    await once(inspector, 'open');
    // The inspector would interrupt the app's own start-up code.
    await pause(startMs);
    await waitForPage(inspector, `/\\bReady\\b/.test(document.querySelector('header')?.innerText)`);
    return {
      pid: assertDefined(app.pid, 'the process id'),
      callWindow: (member) => evaluateInMainProcess(inspector, `${firstWindow}.${member}`),
      waitForPage: (condition) => waitForPage(inspector, condition),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}
