// `npm start`: installs dependencies if needed, builds, starts a cluster and opens the desktop app. If Electron cannot
// run, it opens the app's UI in the browser instead. This script may run before node_modules exists, so it imports no
// packages.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { findElectronBinary } from './electron-binary.mjs';
import { downloadElectron } from './electron-download.mjs';
import { installDependenciesIfNeeded } from './install.mjs';
import { explainSandboxFailure } from './sandbox-advice.mjs';
import { isBuildCurrent } from '../building/build-record.mjs';
import { root } from '../root.mjs';

/**
 * If Electron crashes within this time, it is assumed to be unusable here, for example because its sandbox or a library
 * is missing. The browser is then opened instead.
 */
const startupFailureWindowMs = 10_000;
/** `--no-sandbox` is a Chromium switch, so it must not be passed to `highwater app`. */
const noSandboxFlag = '--no-sandbox';

const rawArgs = process.argv.slice(2);
const args = rawArgs.filter((each) => each !== '--browser');
const isBrowserWanted =
  // When the user types `npm start --browser` without `--`, npm consumes the flag and sets npm_config_browser instead.
  process.env.npm_config_browser === 'true' ||
  ['--browser', '--no-open', '--help', '-h'].some((each) => rawArgs.includes(each));

/** @type {Set<import('node:child_process').ChildProcess>} */
const children = new Set();
let isShuttingDown = false;
let isOpen = false;
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
  process.on(signal, () => {
    isShuttingDown = true;
    // On Windows, the console already signals every process, and `kill` would end them without a shutdown.
    if (process.platform !== 'win32') for (const child of children) child.kill(signal);
    // If the app has not been opened yet, exit immediately. Otherwise wait for the app to shut down its cluster.
    if (!isOpen) process.exit(130);
  });
}

/** Resolves with the command's exit code and signal. */
function run(command, commandArgs, env = process.env) {
  return new Promise((resolve) => {
    const child = spawn(command, commandArgs, { cwd: root, stdio: 'inherit', env });
    children.add(child);
    const end = (status) => {
      children.delete(child);
      resolve(status);
    };
    child.on('error', (error) => end({ code: 127, signal: null, error }));
    child.on('exit', (code, signal) => end({ code, signal }));
  });
}

/** Returns the reason to fall back to the browser, or null if the desktop app can run. Downloads Electron if needed. */
async function browserFallbackReason() {
  if (process.platform === 'linux' && !process.env.DISPLAY && !process.env.WAYLAND_DISPLAY)
    return 'no display was found';
  if (process.platform === 'linux' && process.getuid() === 0 && !args.includes(noSandboxFlag))
    return `Electron runs as root only with ${noSandboxFlag}`;
  if (findElectronBinary() !== null) return null;
  const reason = await downloadElectron(root);
  if (reason === null) return null;
  return `Electron could not be downloaded (${reason}). For the desktop app run "node node_modules/electron/install.js", then "npm start"`;
}

function openBrowser() {
  const forwardedArgs = args.filter((each) => each !== noSandboxFlag);
  return run(process.execPath, [join(root, 'dist/cli/main.js'), 'app', ...forwardedArgs]);
}

/**
 * Starts the desktop app without ELECTRON_RUN_AS_NODE. A terminal inside an Electron-based editor may set that
 * variable, which would make Electron run as plain Node.
 */
async function openDesktop() {
  const { ELECTRON_RUN_AS_NODE: _, ...environment } = process.env;
  const startedAtMs = performance.now();
  const binary = findElectronBinary();
  const ended = await run(binary, [root, ...args], environment);
  const isBroken = ended.signal !== null || ended.code >= 126;
  if (!isBroken || isShuttingDown || performance.now() - startedAtMs > startupFailureWindowMs) return ended;
  const switches = args.filter((each) => each === noSandboxFlag);
  const advice = explainSandboxFailure(binary, switches, environment);
  console.error(`Opening the browser: ${advice ?? 'Electron exited immediately; see its messages above.'}`);
  return openBrowser();
}

async function buildIfNeeded() {
  if (isBuildCurrent()) return { code: 0, signal: null };
  console.error('Building Highwater (this can take a minute; later starts skip it until the source changes)…');
  return run(process.execPath, [join(root, 'build/building/build.mjs')]);
}

installDependenciesIfNeeded(root);
const [build, reason] = await Promise.all([buildIfNeeded(), isBrowserWanted ? '' : browserFallbackReason()]);
isOpen = true;
if (build.code !== 0) {
  console.error(`\nThe build failed (${build.signal ?? `exit code ${build.code}`}); see any messages above.`);
  process.exit(build.code ?? 1);
}
if (reason) console.error(`Opening the browser: ${reason}.`);
if (reason === null) console.error('Opening the desktop app. Press Ctrl-C to quit it.');
const { code, signal } = await (reason === null ? openDesktop() : openBrowser());
process.exit(signal === null ? (code ?? 1) : 1);
