// A test double, built on Playwright's Chromium, of the parts of Electron that app/electron uses. This process acts as
// Electron's main process: it makes `require('electron')` return the double and runs the built main bundle unchanged.
//
// The double tests the app's main and preload code. Only real Electron can test Chromium's sandbox, the real app://
// origin, contextBridge's cloning, native menus, trays, focus, fuses and reading from an asar archive.
//
// Usage: node host.js MAIN_BUNDLE [--packaged] [OPTIONS] [ELECTRON_ARGS]
// - `--as=PLATFORM` overrides `process.platform`.
// - `--open-file=PATH` emits open-file before the app is ready, as macOS does.
// - `--resources=DIR` sets `process.resourcesPath`.
//
// Like Playwright's `electronApp.evaluate`, it evaluates functions that it receives over Node's IPC channel, passing
// them the electron module.

import Module from 'node:module';
import { dirname } from 'node:path';
import { createElectronModuleDouble } from './electron-module.ts';
import { PreventableEvent } from './events.ts';

type Evaluation = { readonly id: number; readonly source: string; readonly argument: unknown };

const [mainBundle, ...rest] = process.argv.slice(2);
if (mainBundle === undefined) throw new Error('usage: host.js MAIN_BUNDLE [--packaged] [ARGS]');
const isPackaged = rest.includes('--packaged');
const doubleOption = /^--(packaged$|as=|open-file=|resources=)/;
const args = rest.filter((each) => !doubleOption.test(each));
const valueOf = (name: string): string | undefined =>
  rest.find((each) => each.startsWith(`--${name}=`))?.slice(name.length + 3);
// Mimic Electron's argv: the executable, the app's path unless it is packaged, and then the arguments.
process.argv = [process.execPath, ...(isPackaged ? [] : [mainBundle]), ...args];

const electron = createElectronModuleDouble({
  isPackaged,
  onReady: (debuggingPort) => process.send?.({ debuggingPort }),
});

type Loader = { _load(request: string, ...others: unknown[]): unknown };
const loader = Module as unknown as Loader;
const load = loader._load.bind(Module);
loader._load = (request, ...others) => (request === 'electron' ? electron : load(request, ...others));

process.on('message', (message: Evaluation) => {
  void evaluate(message).then((result) => process.send?.({ id: message.id, ...result }));
});
// Exit if the test process has died, because nothing else would stop this one.
process.on('disconnect', () => process.exit(1));

Object.defineProperty(process, 'resourcesPath', { value: valueOf('resources') ?? dirname(mainBundle) });
const platform = valueOf('as');
if (platform !== undefined) Object.defineProperty(process, 'platform', { value: platform });
Module.createRequire(mainBundle)(mainBundle);
const file = valueOf('open-file');
if (file !== undefined) electron.app.emit('open-file', new PreventableEvent(), file);

async function evaluate({ source, argument }: Evaluation): Promise<{ value: unknown } | { error: string }> {
  try {
    const run = (0, eval)(`(${source})`) as (module: unknown, argument: unknown) => unknown;
    return { value: (await run(electron, argument)) ?? null };
  } catch (error) {
    return { error: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}
