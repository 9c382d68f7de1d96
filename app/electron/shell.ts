// Integrates the running app with the desktop. It manages the windows, menu, tray, notifications and deep links, and
// handles quitting.

import { readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  app,
  BrowserWindow,
  dialog,
  ipcMain,
  Menu,
  Notification,
  powerMonitor,
  powerSaveBlocker,
  shell,
} from 'electron';
import * as v from 'valibot';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import type { AppApi } from '../../main/contract/host.ts';
import { errorMessage } from '../../main/core/error-message.ts';
import { describeRunningJobs, type WorkspaceView } from '../../main/contract/workspace-views.ts';
import type { ConfirmTakeover } from '../../main/host/workspaces/open-project.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { decodeTextFile } from '../../main/serde/file-text.ts';
import { drillFileCharactersMax, isDrillFile } from '../../main/contract/drill-source.ts';
import { isProjectFile } from '../../main/contract/project-source.ts';
import type { WorkspaceManager } from '../../main/host/workspaces/workspace-manager.ts';
import { lastRoutePreferenceName, lastRouteSchema, routeToReopen } from '../../renderer/state/last-route.ts';
import { quotePath } from '../cli/output/quote-path.ts';
import { isAppUrl } from './app-protocol.ts';
import { AppWindows } from './app-windows.ts';
import { createClusterMenuActions } from './cluster-actions.ts';
import { clusterStatusOf, countRunningBrokers, formatClusterStatus } from './cluster-watch.ts';
import { findDeepLink, findFileArgument, buildRouteForDrillFile, type DeepLink } from './deep-links.ts';
import { installCommand, updateCommand, type CommandInstallation } from './install-command.ts';
import { setStartsAtLogin, startsAtLogin } from './login-item.ts';
import { restrictWebContents } from './lockdown.ts';
import { buildAppMenuTemplate, type MenuActions } from './menu.ts';
import { describeRemainingThrottles } from '../remaining-throttles.ts';
import { findOrConvertProjectFile, type ConversionQuestion } from './project-folder.ts';
import { QuitGuard } from './quit-guard.ts';
import { DesktopSettings } from './shell-settings.ts';
import { showMessage } from './show-message.ts';
import { SleepBlocker } from './sleep-blocker.ts';
import { ClusterTray } from './tray.ts';
import { AppUpdates } from './updates.ts';
import { type WorkspaceAlert, WorkspaceAlerts } from './workspace-alerts.ts';

const kafkaDocumentation = 'https://kafka.apache.org/documentation/';

type DesktopOptions = {
  /** The cluster that the app was launched with. It has no address if it could not be prepared. */
  readonly home: { readonly dataDir: string; readonly bootstrap: string | null };
  readonly workspaces: WorkspaceManager;
  /** The requests of `workspaces`, which wait for the login shell's variables if they need them. */
  readonly api: AppApi;
  readonly waitForEnvironment: () => Promise<void>;
  readonly distDir: string;
  readonly localDataDir: string;
};

export class DesktopIntegration {
  readonly #workspaces: WorkspaceManager;
  readonly #api: AppApi;
  readonly #settings: DesktopSettings;
  readonly #windows: AppWindows;
  readonly #tray: ClusterTray;
  readonly #guard: QuitGuard;
  readonly #updates = new AppUpdates(({ url, ...content }) =>
    this.#notify(content, () => (url === null ? this.#windows.showCurrent() : void shell.openExternal(url))),
  );
  #menuNames = '';
  /** The directory in which the Open dialog starts. Electron's default is always Downloads. */
  #lastFileDirectory = homedir();
  /** The default cluster's latest bootstrap address, which can still be copied after the cluster has stopped. */
  #homeBootstrap: string | null;
  /** Keeps references to visible notifications, because a garbage-collected notification no longer emits clicks. */
  readonly #notifications = new Set<Notification>();

  constructor(options: DesktopOptions) {
    const { home, workspaces, distDir } = options;
    this.#workspaces = workspaces;
    this.#api = options.api;
    const { homeId } = workspaces;
    const settings = new DesktopSettings(join(app.getPath('userData'), 'shell.json'), homeId);
    this.#settings = settings;
    this.#windows = new AppWindows({
      settings,
      homeId,
      preload: join(distDir, 'electron', 'preload.cjs'),
      lastRoute: () => {
        const stored = v.safeParse(
          v.pipe(v.string(), v.parseJson(), lastRouteSchema),
          workspaces.appPreference(lastRoutePreferenceName),
        );
        return routeToReopen(stored.success ? stored.output : null, workspaces.list().workspaces);
      },
      onSessionEnd: () => this.#guard.quitUnattended(),
    });
    this.#homeBootstrap = home.bootstrap;
    const actions = this.#actions(options);
    this.#tray = new ClusterTray({
      iconDir: join(distDir, 'electron', 'tray'),
      actions,
      status: clusterStatusOf(workspaces.homeStatus()),
    });
    this.#guard = new QuitGuard({
      settings,
      brokersUp: () => countRunningBrokers(workspaces.list()),
      describeJobs: () =>
        workspaces
          .list()
          .workspaces.flatMap((workspace) =>
            describeRunningJobs(workspace).map((text) => `${workspace.name}: ${text}`),
          ),
      describeThrottles: () => describeRemainingThrottles(workspaces),
      onWaitingForMove: () =>
        this.#notify(
          {
            title: 'Highwater stays in the tray',
            body: 'It must remove a throttle when a move of replicas has ended.',
          },
          () => actions.showWindow(),
        ),
      stop: () => workspaces.close(),
      onKeepRunning: () => this.#windows.closeAll(),
      onCancelled: () => this.#windows.showCurrent(),
    });
    restrictWebContents({ onFileDropped: (url) => this.openFile(fileURLToPath(url)) });
    this.#setMenus(actions, workspaces.list().workspaces);
    this.#listen(actions);
    if (settings.updates) void this.#updates.check(false);
    if (app.isPackaged) {
      updateCommand(describeCommandInstallation(options.localDataDir)).catch((error: unknown) =>
        this.#notify({ title: 'The highwater command was not updated', body: errorMessage(error) }, () =>
          actions.showWindow(),
        ),
      );
    }
  }

  /**
   * Opens the YAML file or deep link in the command-line arguments, ignoring the value of --file. If there is neither,
   * shows the current window.
   */
  openArguments(args: readonly string[], directory: string): void {
    const file = findFileArgument(args);
    if (file === null) this.openLink(findDeepLink(args));
    else this.openFile(resolve(directory, file));
  }

  /**
   * Opens a deep link in the window of `link.cluster`, or in the current window if that is null. Shows a notification
   * if the cluster does not exist.
   */
  openLink(link: DeepLink | null): void {
    if (link === null || link.cluster === null) return this.#windows.showCurrent(link?.hash ?? null);
    const linkedWorkspace = this.#workspaceNamed(link.cluster);
    if (linkedWorkspace !== null) return this.#windows.show(linkedWorkspace.id, link.hash);
    this.#windows.showCurrent();
    const body = `The link refers to the cluster "${link.cluster}", which does not exist in this app.`;
    this.#notify({ title: 'Cluster not found', body }, () => this.#windows.showCurrent());
  }

  /** Finds a workspace by its own ID, name, directory name or Kafka cluster ID. */
  #workspaceNamed(name: string): WorkspaceView | null {
    const { workspaces } = this.#workspaces.list();
    const isNamed = ({ id, dataDir, figures, ...workspace }: WorkspaceView): boolean =>
      [id, workspace.name, dataDir === null ? '' : basename(dataDir), figures?.clusterId].includes(name);
    // Prefer a match by ID, because one workspace's ID may also be the name of another.
    return workspaces.find(({ id }) => id === name) ?? workspaces.find(isNamed) ?? null;
  }

  #clusterActions(api: AppApi): ReturnType<typeof createClusterMenuActions> {
    return createClusterMenuActions(api, (wantedId = this.#windows.currentId) => {
      const workspace = this.#workspaces.list().workspaces.find(({ id }) => id === wantedId) ?? null;
      return { workspace, lastBootstrap: workspace?.isHome === true ? this.#homeBootstrap : null };
    });
  }

  /** Builds the application menu and the tray's menu, which both list the clusters. */
  #setMenus(actions: MenuActions, clusters: readonly WorkspaceView[]): void {
    this.#tray.listClusters(clusters);
    const workspaces = clusters.map(({ id, name }) => ({ id, name }));
    const names = JSON.stringify(workspaces);
    // Rebuilding a native menu is expensive, so do it only when the list of clusters has changed.
    if (names === this.#menuNames) return;
    this.#menuNames = names;
    const { notifies, updates } = this.#settings;
    const choices = {
      notifies,
      updates: this.#updates.hasSource ? updates : null,
      startsAtLogin: app.isPackaged ? startsAtLogin() : null,
    };
    Menu.setApplicationMenu(
      Menu.buildFromTemplate(buildAppMenuTemplate(process.platform, actions, workspaces, choices)),
    );
  }

  #listen(actions: MenuActions): void {
    app.on('window-all-closed', () => this.#guard.onAllWindowsClosed());
    app.on('activate', () => this.#windows.showCurrent());
    app.on('second-instance', (_event, args, directory) => this.openArguments(args.slice(1), directory));
    // Only the preload script can send on this channel, and only the path of something that the user dropped.
    ipcMain.on('highwater-project', ({ senderFrame }, path: unknown) => {
      if (senderFrame === null || senderFrame.parent !== null || !isAppUrl(senderFrame.url)) return;
      if (typeof path === 'string') this.openFile(path);
      else actions.chooseProjectFolder();
    });
    app.on('will-quit', () => this.#tray.remove());
    // Replace Electron's own signal handlers. They would show the quit dialog, and there may be no user to respond to
    // it.
    for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const)
      process.on(signal, () => this.#guard.quitUnattended());
    // On macOS and Linux, delay a system shutdown until the app has exited. Windows does not emit this event; AppWindow
    // handles its `query-session-end` instead.
    powerMonitor.on('shutdown', (event?: { preventDefault(): void }) => {
      event?.preventDefault();
      this.#guard.quitUnattended();
    });
    new WorkspaceAlerts(this.#workspaces, (alert) => this.#notifyIfUnfocused(alert));
    new SleepBlocker(this.#workspaces, powerSaveBlocker);
    this.#workspaces.subscribe('cluster.delta', null, () => this.#showStatus());
    this.#workspaces.subscribe('workspaces.changed', null, ({ workspaces }) => {
      this.#setMenus(actions, workspaces);
      this.#guard.onClustersChanged();
      this.#showStatus();
    });
  }

  /** Updates the tray and the window titles. */
  #showStatus(): void {
    const homeStatus = this.#workspaces.homeStatus();
    this.#homeBootstrap = homeStatus.figures?.bootstrap ?? this.#homeBootstrap;
    const status = clusterStatusOf(homeStatus);
    this.#tray.update(status);
    const home = `Highwater: cluster ${formatClusterStatus(status)}`;
    this.#windows.setTitles((id) => {
      // This runs for every change in the home cluster, and listing the workspaces reads the disk.
      if (id === this.#workspaces.homeId) return home;
      const workspace = this.#workspaces.list().workspaces.find((each) => each.id === id);
      return workspace === undefined ? home : workspaceTitle(workspace);
    });
  }

  #actions({ home, api, waitForEnvironment, distDir, localDataDir }: DesktopOptions): MenuActions {
    const actions: MenuActions = {
      navigate: (hash) => this.#windows.showCurrent(hash),
      moveInHistory: (steps) => BrowserWindow.getFocusedWindow()?.webContents.navigationHistory.goToOffset(steps),
      showWindow: () => this.#windows.showCurrent(),
      openWorkspace: (id) => this.#windows.show(id),
      chooseFile: () => void this.#chooseFile(),
      chooseProjectFolder: () => void this.#chooseProjectFolder(),
      ...this.#clusterActions(api),
      setNotificationsEnabled: (notifies) => this.#settings.rememberNotifies(notifies),
      checkForUpdates: () => void this.#updates.check(true),
      setUpdateChecksEnabled: (updates) => this.#settings.rememberUpdates(updates),
      openKafkaDocumentation: () => void shell.openExternal(kafkaDocumentation),
      openManual: () => void openManual(distDir),
      installCommand: () => void waitForEnvironment().then(() => installCommandForUser(localDataDir, home.dataDir)),
      setStartsAtLogin: (isOn) => {
        try {
          setStartsAtLogin(isOn);
        } catch (error) {
          dialog.showErrorBox('Starting at login could not be changed', errorMessage(error));
        }
        // Rebuild the menu, so that its check mark shows the system's setting.
        this.#menuNames = '';
        this.#setMenus(actions, this.#workspaces.list().workspaces);
      },
    };
    return actions;
  }

  async #chooseFile(): Promise<void> {
    const { filePaths } = await dialog.showOpenDialog({
      title: 'Open a drill or project file',
      defaultPath: this.#lastFileDirectory,
      filters: [{ name: 'Drill or project', extensions: ['yaml', 'yml'] }],
      properties: ['openFile'],
    });
    const [path] = filePaths;
    if (path !== undefined) this.openFile(path);
  }

  async #chooseProjectFolder(): Promise<void> {
    const { filePaths } = await dialog.showOpenDialog({
      title: 'Open a project folder',
      defaultPath: this.#lastFileDirectory,
      properties: ['openDirectory'],
    });
    const [path] = filePaths;
    if (path !== undefined) this.openFile(path);
  }

  /** Shows and starts the cluster of a project file, or of the project file in a folder. */
  async #openProject(path: string, isFolder: boolean): Promise<void> {
    try {
      const file = isFolder ? await findOrConvertProjectFile(path, askAboutConversion) : path;
      if (file === null) return;
      this.#lastFileDirectory = dirname(resolve(file));
      const id = await this.#workspaces.openProject(file, confirmTakeover);
      // The cluster's own screen shows why a start failed.
      this.#windows.showInCurrent(id);
      await Promise.allSettled([this.#api.handlers['workspaces.start']({ id })]);
    } catch (error) {
      const advice = error instanceof ClusterError ? error.advice : null;
      const detail = [errorMessage(error), advice ?? []].flat().join('\n\n');
      await showMessage({ type: 'error', message: 'The project can’t be opened', detail });
    }
  }

  /** Opens a drill (a scripted failure scenario) in the drill editor, or the cluster of a project file or folder. */
  openFile(path: string): void {
    if (nodeRuntime().disk.isDirectory(path)) return void this.#openProject(path, true);
    if (!isDrillFile(path))
      return dialog.showErrorBox('Not a drill or project file', `${path} does not end in .yaml or .yml`);
    try {
      const { size } = statSync(path);
      if (size > drillFileCharactersMax)
        throw new Error(`the file has ${size} bytes, and the limit is ${drillFileCharactersMax}`);
      const [name, text] = [basename(path), decodeTextFile(readFileSync(path))];
      if (isProjectFile(name, text)) return void this.#openProject(path, false);
      this.#lastFileDirectory = dirname(resolve(path));
      this.#windows.showCurrent(buildRouteForDrillFile(name, text, this.#lastFileDirectory));
    } catch (error) {
      dialog.showErrorBox('The file can’t be opened', `${path}: ${(error as Error).message}`);
    }
  }

  /**
   * Shows the alert as a desktop notification, if notifications are enabled. Skips it while the cluster's window is
   * focused, because the user sees the event there.
   */
  #notifyIfUnfocused(alert: WorkspaceAlert): void {
    if (this.#settings.notifies && this.#windows.focusedId !== alert.workspaceId)
      this.#notify(alert, () => this.#windows.show(alert.workspaceId, alert.hash));
  }

  #notify({ title, body }: { readonly title: string; readonly body: string }, onClick: () => void): void {
    if (!Notification.isSupported()) return;
    const notification = new Notification({ title, body });
    const forget = () => this.#notifications.delete(notification);
    this.#notifications.add(notification);
    notification.on('click', () => {
      forget();
      onClick();
    });
    notification.on('close', forget);
    // macOS refuses the notifications of an unsigned app, such as the one that `npm start` runs.
    notification.on('failed', (_event, reason) => {
      forget();
      console.error(`${title}. ${body} (This could not be shown as a notification: ${reason})`);
      app.dock?.bounce();
    });
    notification.show();
  }
}

async function askAboutConversion({ choices, ...question }: ConversionQuestion): Promise<number | null> {
  const [buttons, cancelId] = [[...choices, 'Cancel'], choices.length];
  const { response } = await showMessage({ type: 'question', ...question, buttons, defaultId: 0, cancelId });
  return response === cancelId ? null : response;
}

async function confirmTakeover({ name, file }: Parameters<ConfirmTakeover>[0]): Promise<boolean> {
  const message = `Use the existing cluster ${name} for this project?`;
  const origin = file === undefined ? 'It has no project folder.' : `It belongs to ${file}, which is missing now.`;
  const detail = `${origin} If you use it, it keeps its records and follows this project from now on.`;
  const buttons = ['Create a new cluster', `Use ${name}`];
  return (await showMessage({ type: 'question', message, detail, buttons, defaultId: 0, cancelId: 0 })).response === 1;
}

/** An installed app carries the manual beside its archive. Otherwise, the manual is in the checkout. */
async function openManual(distDir: string): Promise<void> {
  const path = join(app.isPackaged ? process.resourcesPath : dirname(distDir), 'README.md');
  // Not every system has a program for Markdown files.
  if ((await shell.openPath(path)) !== '') shell.showItemInFolder(path);
}

function describeCommandInstallation(localDataDir: string): CommandInstallation {
  const { platform, env, resourcesPath: resourcesDir } = process;
  return { platform, env, home: homedir(), resourcesDir, localDataDir, version: app.getVersion() };
}

async function installCommandForUser(localDataDir: string, dataDir: string | null): Promise<void> {
  try {
    const location = await installCommand(describeCommandInstallation(localDataDir));
    // If the shell sets HIGHWATER_HOME, the command finds only the clusters in that directory by name.
    const isFoundByName = dataDir === join(process.env['HIGHWATER_HOME'] || join(localDataDir, 'clusters'), 'default');
    const target = isFoundByName || dataDir === null ? '--cluster default' : `--data ${quotePath(dataDir)}`;
    const detail = `${location}\n\nTry it in a new terminal: highwater status ${target}`;
    await showMessage({ type: 'info', message: 'The highwater command was installed', detail });
  } catch (error) {
    dialog.showErrorBox('The highwater command was not installed', errorMessage(error));
  }
}

function workspaceTitle({ name, state, figures }: WorkspaceView): string {
  const brokers = figures === null ? '' : `, ${figures.brokersUp} of ${figures.brokerCount} brokers up`;
  return `Highwater: ${name}, ${state}${brokers}`;
}
