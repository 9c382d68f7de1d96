// Starts the desktop app for a test, either on real Electron or on its test double. In both cases the test gets access
// to the main process and the window's page.

import { spawn, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { _electron, chromium, type Browser, type ElectronApplication, type Page } from '@playwright/test';
import { findElectronBinary } from '../../../build/starting/electron-binary.mjs';
import type * as Electron from 'electron';
import type { createElectronModuleDouble } from './electron-module.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/**
 * The `electron` module, as passed to functions that a spec evaluates in the main process. Its `double` property exists
 * only on the test double.
 */
export type ElectronModule = typeof Electron & {
  readonly double: ReturnType<typeof createElectronModuleDouble>['double'];
};

export type LaunchOptions = {
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The main bundle of a packaged app, to run instead of the one in dist/. Only the test double uses this option. */
  readonly packagedMain?: string;
};

export type RunningDesktopApp = {
  readonly process: ChildProcess;
  /** Resolves with the exit code. */
  readonly exited: Promise<number | null>;
  output(): string;
  evaluate<Result, Argument>(
    run: (electron: ElectronModule, argument: Argument) => Result | Promise<Result>,
    argument?: Argument,
  ): Promise<Result>;
  /** Waits for the first window and returns its page. */
  window(): Promise<Page>;
  /** Stops the app if it is still running. */
  dispose(): Promise<void>;
};

/**
 * Extra arguments for Electron from the environment variable ELECTRON_ARGS, such as `--disable-gpu` on a machine
 * without a GPU.
 */
export const electronArguments = (process.env['ELECTRON_ARGS'] ?? '').split(' ').filter((each) => each !== '');

/**
 * Returns the launcher for a Playwright project: real Electron for the project `electron`, and otherwise the test
 * double.
 */
export function selectLauncherForPlaywrightProject(
  project: string,
): (options: LaunchOptions) => Promise<RunningDesktopApp> {
  return project === 'electron' ? launchElectron : launchOnElectronDouble;
}

async function launchElectron(options: LaunchOptions): Promise<RunningDesktopApp> {
  const executablePath = findElectronBinary();
  if (executablePath === null) throw new Error('Electron’s binary is not installed');
  const { ELECTRON_RUN_AS_NODE: _, ...env } = { ...process.env, ...options.env } as Record<string, string>;
  const sandbox = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  const app: ElectronApplication = await _electron.launch({
    executablePath,
    args: [...sandbox, ...electronArguments, root, ...options.args],
    env,
  });
  const child = app.process();
  const output = collectOutput(child);
  return {
    process: child,
    exited: exitOf(child),
    output,
    evaluate: (run, argument) => app.evaluate(evaluateDeferred, [run.toString(), argument] as const) as Promise<never>,
    window: () => app.firstWindow(),
    dispose: () => terminate(child),
  };
}

/**
 * Evaluates a test's function in Electron's main process, but waits for the next event-loop iteration first.
 * Playwright's inspector connection can interrupt the app in the middle of a function. Running the test's code right
 * then could show inconsistent state, or fail with "Promise was collected".
 */
async function evaluateDeferred(electron: unknown, [source, argument]: readonly [string, unknown]): Promise<unknown> {
  await new Promise((resolve) => setImmediate(resolve));
  const run = (0, eval)(`(${source})`) as (module: unknown, argument: unknown) => unknown;
  return run(electron, argument);
}

export async function launchOnElectronDouble(options: LaunchOptions): Promise<RunningDesktopApp> {
  const main = options.packagedMain ?? join(root, 'dist/electron/main.cjs');
  const child = spawn(
    process.execPath,
    [await hostBundle(), main, ...(options.packagedMain === undefined ? [] : ['--packaged']), ...options.args],
    { stdio: ['ignore', 'pipe', 'pipe', 'ipc'], env: { ...process.env, ...options.env } },
  );
  const output = collectOutput(child);
  const exited = exitOf(child);
  const resolvers = new Map<number, (result: { value: unknown } | { error: string }) => void>();
  let lastId = 0;
  let reportPort: (port: number) => void = () => undefined;
  const debuggingPort = new Promise<number>((resolve) => (reportPort = resolve));
  child.on(
    'message',
    (message: { debuggingPort: number } | ({ id: number } & ({ value: unknown } | { error: string }))) => {
      if ('debuggingPort' in message) return reportPort(message.debuggingPort);
      resolvers.get(message.id)?.(message);
      resolvers.delete(message.id);
    },
  );
  let browser: Promise<Browser> | null = null;
  return {
    process: child,
    exited,
    output,
    async evaluate(run, argument) {
      const id = (lastId += 1);
      const pending = new Promise<{ value: unknown } | { error: string }>((resolve) => resolvers.set(id, resolve));
      child.send({ id, source: run.toString(), argument });
      const lost = exited.then((code) => ({ error: `the app ended with code ${code}: ${output()}` }));
      const result = await Promise.race([pending, lost]);
      if ('error' in result) throw new Error(result.error);
      return result.value as never;
    },
    async window() {
      browser ??= debuggingPort.then((port) => chromium.connectOverCDP(`http://127.0.0.1:${port}`));
      const [context] = (await browser).contexts();
      if (context === undefined) throw new Error('the double’s browser has no context');
      const isWindow = (page: Page) => page.url() !== 'about:blank';
      for (;;) {
        const page = context.pages().find(isWindow);
        if (page !== undefined) return page;
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    },
    async dispose() {
      await browser?.then((each) => each.close()).catch(() => undefined);
      await terminate(child);
    },
  };
}

let host: Promise<string> | null = null;

/**
 * Bundles host.ts once per Playwright worker. The bundle is written below node_modules, so that it can resolve its
 * packages.
 */
function hostBundle(): Promise<string> {
  return (host ??= bundleHost());
}

async function bundleHost(): Promise<string> {
  const outfile = join(root, 'node_modules/.cache/electron-double', `host-${randomUUID()}.cjs`);
  process.once('exit', () => rmSync(outfile, { force: true }));
  await build({
    entryPoints: [fileURLToPath(new URL('./host.ts', import.meta.url))],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    packages: 'external',
    logLevel: 'warning',
  });
  return outfile;
}

function collectOutput(child: ChildProcess): () => string {
  let text = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk: Buffer) => (text += chunk.toString()));
  return () => text;
}

function exitOf(child: ChildProcess): Promise<number | null> {
  return new Promise((resolve) => child.once('exit', (code) => resolve(code)));
}

/** Sends SIGTERM, and then SIGKILL if the process has not exited within 20 seconds. */
async function terminate(child: ChildProcess): Promise<void> {
  const hasExited = () => child.exitCode !== null || child.signalCode !== null;
  if (hasExited()) return;
  const exited = new Promise((resolve) => child.once('exit', resolve));
  child.kill('SIGTERM');
  const timer = setTimeout(() => child.kill('SIGKILL'), 20_000);
  await exited;
  clearTimeout(timer);
}
