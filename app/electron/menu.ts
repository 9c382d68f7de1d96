// Templates for the application menu and the tray menu: each platform's standard items, plus the app's screens and
// actions with their shortcuts.

import type { MenuItemConstructorOptions } from 'electron';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import { listSidebarEntries } from '../../renderer/state/sidebar.ts';
import { screenDefinitions, type ScreenName } from '../../renderer/state/screen-list.ts';
import { clusterStatusOf, formatClusterStatus } from './cluster-watch.ts';

export type MenuActions = {
  navigate(hash: string): void;
  moveInHistory(steps: -1 | 1): void;
  chooseFile(): void;
  chooseProjectFolder(): void;
  /** Without an id, it applies to the cluster of the focused window. */
  copyBootstrap(id?: string): void;
  startWorkspace(id: string): void;
  stopWorkspace(id: string): void;
  openDataDirectory(): void;
  openBrokerLogs(): void;
  openManual(): void;
  openKafkaDocumentation(): void;
  installCommand(): void;
  setStartsAtLogin(startsAtLogin: boolean): void;
  showWindow(): void;
  openWorkspace(id: string): void;
  setNotificationsEnabled(notifies: boolean): void;
  checkForUpdates(): void;
  setUpdateChecksEnabled(updates: boolean): void;
};

export type MenuCheckboxStates = {
  readonly notifies: boolean;
  /** Whether to check for updates at startup, or null if this build has no update source. */
  readonly updates: boolean | null;
  /** Null if the app is not installed, and so has no fixed command that the system could run. */
  readonly startsAtLogin: boolean | null;
};

const separator = { type: 'separator' } as const;
/** A single `&` would mark the next letter as a shortcut. */
const escapeLabel = (text: string): string => text.replaceAll('&', '&&');

export function buildAppMenuTemplate(
  platform: NodeJS.Platform,
  actions: MenuActions,
  workspaces: readonly { readonly id: string; readonly name: string }[],
  { notifies, updates, startsAtLogin }: MenuCheckboxStates,
): MenuItemConstructorOptions[] {
  const isMac = platform === 'darwin';
  const settings: MenuItemConstructorOptions = {
    id: 'go-settings',
    label: 'Settings…',
    accelerator: 'CmdOrCtrl+,',
    click: () => actions.navigate('#/settings'),
  };
  const appItems = [settings, ...installedAppItems(actions, startsAtLogin)];
  return [
    ...(isMac ? [macAppMenu(appItems)] : []),
    {
      label: '&File',
      submenu: [
        {
          id: 'open-drill',
          label: 'Open Drill or Project File…',
          accelerator: 'CmdOrCtrl+O',
          click: () => actions.chooseFile(),
        },
        { id: 'open-project', label: 'Open Project Folder…', click: () => actions.chooseProjectFolder() },
        separator,
        {
          id: 'open-data',
          label: 'Open Data Directory',
          accelerator: 'CmdOrCtrl+Shift+O',
          click: () => actions.openDataDirectory(),
        },
        { id: 'open-logs', label: 'Open Broker Logs', click: () => actions.openBrokerLogs() },
        separator,
        ...(isMac ? [] : [...appItems, separator]),
        { role: 'close' },
        ...(isMac ? [] : [{ role: 'quit' } as const]),
      ],
    },
    { role: 'editMenu' },
    { label: '&Go', submenu: [...historyItems(actions, isMac), separator, ...goItems(actions)] },
    {
      label: '&Cluster',
      submenu: [
        {
          id: 'copy-bootstrap',
          label: 'Copy Address',
          accelerator: 'CmdOrCtrl+Shift+C',
          click: () => actions.copyBootstrap(),
        },
        {
          id: 'notify',
          type: 'checkbox',
          label: 'Notify About Failures, Watched Groups and Finished Drills',
          checked: notifies,
          click: ({ checked }) => actions.setNotificationsEnabled(checked),
        },
        separator,
        // Each saved cluster or connection has an item that shows its window.
        ...workspaces.map(({ id, name }) => ({
          id: `workspace-${id}`,
          label: escapeLabel(name),
          click: () => actions.openWorkspace(id),
        })),
      ],
    },
    {
      label: '&View',
      submenu: [
        { role: 'reload' },
        { role: 'forceReload' },
        { role: 'toggleDevTools' },
        separator,
        { role: 'resetZoom' },
        { role: 'zoomIn' },
        // The role's own shortcut needs Shift on keyboards that have + and = on one key.
        { role: 'zoomIn', accelerator: 'CmdOrCtrl+=', visible: false },
        { role: 'zoomIn', accelerator: 'CmdOrCtrl+numadd', visible: false },
        { role: 'zoomOut' },
        { role: 'zoomOut', accelerator: 'CmdOrCtrl+numsub', visible: false },
        { role: 'resetZoom', accelerator: 'CmdOrCtrl+num0', visible: false },
        separator,
        { role: 'togglefullscreen' },
      ],
    },
    { role: 'windowMenu' },
    {
      role: 'help',
      submenu: [
        { id: 'manual', label: 'Highwater Documentation', click: () => actions.openManual() },
        { id: 'kafka-docs', label: 'Apache Kafka Documentation', click: () => actions.openKafkaDocumentation() },
        ...(updates === null ? [] : [separator, ...updateItems(actions, updates), separator]),
        ...(isMac ? [] : [{ role: 'about' } as const]),
      ],
    },
  ];
}

function historyItems(actions: MenuActions, isMac: boolean): MenuItemConstructorOptions[] {
  return [
    { id: 'back', label: 'Back', accelerator: isMac ? 'Cmd+[' : 'Alt+Left', click: () => actions.moveInHistory(-1) },
    {
      id: 'forward',
      label: 'Forward',
      accelerator: isMac ? 'Cmd+]' : 'Alt+Right',
      click: () => actions.moveInHistory(1),
    },
  ];
}

/** The screens that Ctrl+1 to Ctrl+8 open. They keep their numbers when the sidebar is rearranged. */
const numberedScreens: readonly ScreenName[] = [
  'cluster',
  'topics',
  'groups',
  'producers',
  'drills',
  'events',
  'check',
  'learn',
];

/** Returns the numbered screens, followed by the sidebar's other entries. They have the sidebar's labels. */
function goItems(actions: MenuActions): MenuItemConstructorOptions[] {
  const { main, more } = listSidebarEntries({ isExternal: false, hasConnect: true });
  const entries = [...main, ...more];
  const toItem = (screen: ScreenName): MenuItemConstructorOptions => ({
    id: `go-${screen}`,
    label:
      entries.find((entry) => entry.screen === screen)?.label ??
      screenDefinitions.find(({ name }) => name === screen)?.label ??
      screen,
    click: () => actions.navigate(`#/${screen}`),
  });
  const others = entries
    .map(({ screen }) => screen)
    .filter((name) => name !== 'settings' && !numberedScreens.includes(name));
  return [
    ...numberedScreens.map((screen, index) => ({ ...toItem(screen), accelerator: `CmdOrCtrl+${index + 1}` })),
    separator,
    ...[...others, 'quorum' as const, 'workspaces' as const].map(toItem),
  ];
}

function installedAppItems(actions: MenuActions, startsAtLogin: boolean | null): MenuItemConstructorOptions[] {
  if (startsAtLogin === null) return [];
  return [
    {
      id: 'start-at-login',
      type: 'checkbox',
      label: 'Start at Login',
      checked: startsAtLogin,
      click: ({ checked }) => actions.setStartsAtLogin(checked),
    },
    { id: 'install-command', label: 'Install Command Line Tool', click: () => actions.installCommand() },
  ];
}

function updateItems(actions: MenuActions, updates: boolean): MenuItemConstructorOptions[] {
  return [
    { id: 'check-for-updates', label: 'Check for Updates', click: () => actions.checkForUpdates() },
    {
      id: 'updates',
      type: 'checkbox',
      label: 'Check for Updates at Startup',
      checked: updates,
      click: ({ checked }) => actions.setUpdateChecksEnabled(checked),
    },
  ];
}

function macAppMenu(appItems: readonly MenuItemConstructorOptions[]): MenuItemConstructorOptions {
  return {
    role: 'appMenu',
    submenu: [
      { role: 'about' },
      separator,
      ...appItems,
      separator,
      { role: 'services' },
      separator,
      { role: 'hide' },
      { role: 'hideOthers' },
      { role: 'unhide' },
      separator,
      { role: 'quit' },
    ],
  };
}

export function buildTrayMenuTemplate(
  workspaces: readonly WorkspaceView[],
  actions: MenuActions,
): MenuItemConstructorOptions[] {
  return [
    { id: 'show', label: 'Show Highwater', click: () => actions.showWindow() },
    separator,
    ...workspaces.map((workspace) => trayClusterItem(workspace, actions)),
    separator,
    { role: 'quit', label: 'Quit Highwater' },
  ];
}

function trayClusterItem(workspace: WorkspaceView, actions: MenuActions): MenuItemConstructorOptions {
  const { id, name, state, settings, figures, runBy, isHome } = workspace;
  const isExternal = settings.kind === 'external';
  const isStopped = state === 'stopped' || (state === 'failed' && figures === null);
  const idleState = runBy !== null ? 'running in another process' : isExternal ? 'not connected' : 'stopped';
  return {
    id: `cluster-${id}`,
    label: escapeLabel(`${name}: ${state === 'stopped' ? idleState : formatClusterStatus(clusterStatusOf(workspace))}`),
    submenu: [
      { label: 'Open', click: () => actions.openWorkspace(id) },
      {
        label: isExternal ? 'Connect' : 'Start',
        enabled: isStopped && runBy === null,
        click: () => actions.startWorkspace(id),
      },
      {
        label: isExternal ? 'Disconnect' : 'Stop',
        enabled: !isStopped && state !== 'stopping',
        click: () => actions.stopWorkspace(id),
      },
      {
        label: 'Copy Address',
        enabled: isExternal || isHome || figures !== null,
        click: () => actions.copyBootstrap(id),
      },
    ],
  };
}
