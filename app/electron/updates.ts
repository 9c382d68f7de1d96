// Updates an installed app from the release source in its `app-update.yml`. A new version is downloaded in the
// background and installed when the app quits, after its brokers have stopped. A build without that file never checks.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { app, dialog } from 'electron';
import type { AppUpdater } from 'electron-updater';
import { errorMessage } from '../../main/core/error-message.ts';

export type UpdateNews = { readonly title: string; readonly body: string };

export class Updates {
  readonly #notify: (news: UpdateNews) => void;
  #isLooking = false;
  /** Whether the user requested a check, possibly while an automatic one was already in progress. */
  #isPersonWaiting = false;

  constructor(tell: (news: UpdateNews) => void) {
    this.#notify = tell;
  }

  get hasSource(): boolean {
    return app.isPackaged && existsSync(join(process.resourcesPath, 'app-update.yml'));
  }

  /** If `isManual` is true, the user requested the check and is shown every outcome, including failures. */
  async check(isAsked: boolean): Promise<void> {
    this.#isPersonWaiting ||= isAsked;
    if (!this.hasSource || this.#isLooking) return;
    this.#isLooking = true;
    try {
      const updater = await loadUpdater();
      const found = await updater.checkForUpdates();
      if (found?.isUpdateAvailable !== true) {
        if (this.#isPersonWaiting)
          this.#notify({ title: 'Highwater is up to date', body: `Version ${app.getVersion()} is the latest.` });
        return;
      }
      const { version } = found.updateInfo;
      await found.downloadPromise;
      const body = updater.autoDownload
        ? 'It is installed when you quit.'
        : 'Install its package as you installed this one.';
      this.#notify({ title: `Highwater ${version} is ${updater.autoDownload ? 'ready' : 'available'}`, body });
    } catch (error) {
      const reason = errorMessage(error);
      if (this.#isPersonWaiting) dialog.showErrorBox('Highwater could not check for updates', reason);
      else console.error('updates:', reason);
    } finally {
      this.#isLooking = false;
      this.#isPersonWaiting = false;
    }
  }
}

/** Loads electron-updater on first use. */
async function loadUpdater(): Promise<AppUpdater> {
  const { autoUpdater } = await import('electron-updater');
  // Installing a Debian package needs root, and quitting should not prompt for a password.
  const kind = join(process.resourcesPath, 'package-type');
  const isDebian = existsSync(kind) && readFileSync(kind, 'utf8').trim() === 'deb';
  autoUpdater.autoDownload = !isDebian;
  autoUpdater.autoInstallOnAppQuit = !isDebian;
  autoUpdater.logger = null;
  return autoUpdater;
}
