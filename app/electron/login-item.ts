// Starts the installed app when the user logs in. The system keeps this setting, so that its own controls agree with
// the app's menu. Electron does not support it on Linux, where desktops read a file in the autostart directory.

import { rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { app } from 'electron';
import { isAutostartEnabled, loginArgument, moveAutostartProgram, writeAutostartEntry } from './autostart-entry.ts';

/** Electron parses this path as a command line, so it needs quotes if it has a space. macOS ignores it. */
const windowsPath = `"${process.execPath}"`;

/** An AppImage runs from a temporary mount, so the entry names the image. */
const findProgram = (): string => process.env['APPIMAGE'] ?? process.execPath;

const findAutostartFile = (): string =>
  join(process.env['XDG_CONFIG_HOME'] || join(homedir(), '.config'), 'autostart', 'highwater.desktop');

/** Whether the system launched the app at login, in which case it stays in the tray. macOS passes no arguments. */
export function wasStartedAtLogin(args: readonly string[]): boolean {
  const isMacApp = process.platform === 'darwin' && app.isPackaged;
  return isMacApp ? app.getLoginItemSettings().wasOpenedAtLogin : args.includes(loginArgument);
}

export function startsAtLogin(): boolean {
  if (process.platform === 'linux') return isAutostartEnabled(findAutostartFile(), findProgram());
  if (process.platform !== 'win32') return app.getLoginItemSettings().openAtLogin;
  // `openAtLogin` stays true after Task Manager disables the item.
  return app.getLoginItemSettings({ path: windowsPath }).executableWillLaunchAtLogin;
}

/** Throws if the system does not accept the setting. */
export function setStartsAtLogin(openAtLogin: boolean): void {
  if (process.platform !== 'linux') app.setLoginItemSettings({ openAtLogin, path: windowsPath, args: [loginArgument] });
  else if (openAtLogin) writeAutostartEntry(findAutostartFile(), findProgram());
  else rmSync(findAutostartFile(), { force: true });
  if (process.platform !== 'darwin' || !openAtLogin) return;
  const { status } = app.getLoginItemSettings();
  const settings = 'System Settings, under General > Login Items';
  if (status === 'requires-approval') throw new Error(`macOS needs your approval. Allow Highwater in ${settings}.`);
  if (status !== 'enabled')
    throw new Error(
      `macOS did not register Highwater, possibly because this build is not notarized. Add it in ${settings}.`,
    );
}

/** An update deletes an AppImage whose name contains the version, and writes the new one to `path`. */
export function followRenamedAppImage(path: string): void {
  moveAutostartProgram(findAutostartFile(), findProgram(), path);
}
