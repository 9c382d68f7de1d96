// The entry point of Electron's main process. It takes the single-instance lock, launches the brokers, and then creates
// the windows, menu and tray. The behavior of the running app is in shell.ts.

import { randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { app, BrowserWindow, dialog } from 'electron';
import type { Engine } from '../../main/host/local-cluster/engine.ts';
import type { WorkspaceManager } from '../../main/host/workspaces/workspace-manager.ts';
import { defaultDemoPerSecond } from '../../main/contract/demo-limits.ts';
import { decideLaunch } from '../cli/launch-choices.ts';
import { resolveWorkspacesDir } from '../cli/options.ts';
import { silenceLibraryWarnings } from '../library-warnings.ts';
import { isAppUrl, registerAppScheme, serveRendererFiles } from './app-protocol.ts';
import { findDeepLink, deepLinkScheme } from './deep-links.ts';
import { serveApiOverIpc } from './ipc-host.ts';
import { connectFileDialogs } from './job-files.ts';
import { prepareLocalDataDir } from './local-data-dir.ts';
import { wasStartedAtLogin } from './login-item.ts';
import { openAppWithPortPrompt } from './port-prompt.ts';
import { confirmProjectStart, ProjectStartDeclined } from './project-prompt.ts';
import { DesktopIntegration } from './shell.ts';
import { commandRefusal, isMeantForCommand, parseStartOptions, type DesktopStartOptions } from './start-options.ts';
import { loadUserEnvironment, withUserEnvironment } from './user-environment.ts';
import { followTheme } from './native-theme.ts';

const distDir = join(__dirname, '..');
/** In a packaged app, the broker script is outside the asar archive (see `asarUnpack` in electron-builder.yml). */
const brokerScript = join(distDir, 'broker', 'process.js').replace('app.asar', 'app.asar.unpacked');
/** Must match `appId` in electron-builder.yml. */
const appId = 'io.highwater.app';

type StartFailure = { readonly message: string; readonly detail: string };

async function start(): Promise<void> {
  const args = process.argv.slice(app.isPackaged ? 1 : 2);
  if (isMeantForCommand(args)) {
    console.error(commandRefusal);
    return app.exit(2);
  }
  silenceLibraryWarnings();
  app.setName('Highwater');
  // Respect an explicit --no-sandbox, which is required to run as root, for example in a container.
  if (!process.argv.includes('--no-sandbox')) app.enableSandbox();
  registerAppScheme();
  if (!app.requestSingleInstanceLock()) {
    console.error(
      'Highwater is already running, and its window was brought to the front. To start it with other options, quit it first.',
    );
    return app.quit();
  }
  // Null until the engine has been prepared. On macOS, a link or file that launches the app arrives before that, so it
  // is queued.
  let shell: DesktopIntegration | null = null;
  const pendingOpens: ((ready: DesktopIntegration) => void)[] = [];
  const openWith = (event: { preventDefault(): void }, open: (ready: DesktopIntegration) => void): void => {
    event.preventDefault();
    if (shell === null) pendingOpens.push(open);
    else open(shell);
  };
  app.on('open-url', (event, url) => openWith(event, (ready) => ready.openLink(findDeepLink([url]))));
  app.on('open-file', (event, path) => openWith(event, (ready) => ready.openFile(path)));
  // Windows shows an installed app's notifications only if this ID matches the one of its shortcut.
  if (process.platform === 'win32') app.setAppUserModelId(appId);
  const localData = prepareLocalDataDir();
  if (app.isPackaged) app.setAsDefaultProtocolClient(deepLinkScheme);
  const options = await parseStartOptions(args, join(localData, 'clusters', 'default'), confirmProjectStart);
  const isRootEphemeral = options.engine.ephemeral === true;
  const root = isRootEphemeral
    ? join(tmpdir(), `highwater-workspaces-${randomUUID()}`)
    : resolveWorkspacesDir(join(localData, 'clusters'));
  const { engine, workspaces } = await openAppWithPortPrompt(
    {
      engine: { ...options.engine, brokerScript },
      root,
      isRootEphemeral,
    },
    (opened) => decideLaunch(options.values, opened.workspaces, opened.engine).startsCluster,
  );
  const { startsCluster, startsDemo, question } = decideLaunch(options.values, workspaces, engine);
  // Launch the brokers now, so that they start while Electron initializes and opens the window.
  const homeFailure =
    startsCluster && engine !== null ? startHomeCluster(workspaces, engine, startsDemo, options.values) : null;
  await app.whenReady();
  serveRendererFiles(join(distDir, 'renderer'));
  // Call `loadUserEnvironment` only after the data directories are chosen. It loads the login shell's environment
  // variables in the background, and these may include $HIGHWATER_HOME. An earlier call would make the choice of
  // directories depend on timing.
  const waitForEnvironment = loadUserEnvironment();
  const api = withUserEnvironment(workspaces, waitForEnvironment);
  const pageApi = followTheme(api, (name) => workspaces.appPreference(name));
  serveApiOverIpc(pageApi, isAppUrl);
  connectFileDialogs(workspaces.files);
  const home = { dataDir: options.engine.dataDir, bootstrap: engine?.view().bootstrap ?? null };
  shell = new DesktopIntegration({ home, workspaces, api, waitForEnvironment, distDir, localDataDir: localData });
  for (const open of pendingOpens) open(shell);
  const staysInTray = wasStartedAtLogin(args);
  const lacksWindow = (): boolean => !staysInTray && BrowserWindow.getAllWindows().length === 0;
  if (lacksWindow()) shell.openArguments(args, process.cwd());
  // Make sure that a window opens, even if the file that launched the app could not be opened.
  if (lacksWindow()) shell.openLink(null);
  if (!startsCluster) {
    await workspaces.releaseHome(question);
    void workspaces.resume({ api, onlyExternal: options.values['no-cluster'] === true });
    return;
  }
  void workspaces.resume({ api });
  const failure = await homeFailure;
  if (failure !== null) await dialog.showMessageBox({ type: 'error', ...failure });
}

/**
 * Starts the default cluster and, if `demo` is set, the demo workload. Resolves with the failure if the cluster does
 * not start, or with null. The app stays open after a failure, and quitting later stops any brokers that did start.
 */
async function startHomeCluster(
  workspaces: WorkspaceManager,
  engine: Engine,
  demo: boolean,
  { services }: DesktopStartOptions['values'],
): Promise<StartFailure | null> {
  try {
    await workspaces.startHome();
    if (services === true) await engine.declaredServices.startWithConsent();
  } catch (error) {
    return describeStartFailure(error);
  }
  if (!demo) return null;
  await engine
    .startDemo(defaultDemoPerSecond, { opensWindow: true })
    .catch((error: unknown) => console.error('demo workload:', error));
  return null;
}

function describeStartFailure(error: unknown): StartFailure {
  const { message, advice } = error as { message?: string; advice?: string | null };
  const detail = [message ?? String(error), advice ?? ''].join('\n\n').trim();
  return { message: 'Highwater could not start the cluster', detail };
}

start().catch(async (error: unknown) => {
  if (error instanceof ProjectStartDeclined) return app.quit();
  // On Linux, an error box is only printed to the terminal until Electron is ready.
  await app.whenReady();
  const { message, detail } = describeStartFailure(error);
  dialog.showErrorBox(message, detail);
  app.exit(1);
});
