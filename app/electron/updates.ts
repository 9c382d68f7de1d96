// Updates an installed app from the release source named in its `app-update.yml`. A build without that file never
// checks for updates.
//
// A new version is downloaded in the background and installed when the app quits, after its brokers have stopped. A
// build that cannot install updates only links to the download page.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { app, dialog } from 'electron';
import type { AppUpdater } from 'electron-updater';
import { errorMessage } from '../../main/core/error-message.ts';
import { canInstallUpdates, findDownloadPageUrl } from './installation.ts';
import { followRenamedAppImage } from './login-item.ts';

/** The content of a notification. `url` is the web page to open when it is clicked. */
export type UpdateNotice = { readonly title: string; readonly body: string; readonly url: string | null };

export class AppUpdates {
  readonly #notify: (notice: UpdateNotice) => void;
  readonly #configPath = join(process.resourcesPath, 'app-update.yml');
  #isChecking = false;
  /**
   * True while the user is waiting for the result of "Check for Updates". It is set even if an automatic check was
   * already in progress.
   */
  #isUserWaiting = false;

  constructor(notify: (notice: UpdateNotice) => void) {
    this.#notify = notify;
  }

  get hasSource(): boolean {
    return app.isPackaged && existsSync(this.#configPath);
  }

  /**
   * Checks for an update. `isManual` means that the user requested the check, so "up to date" and failures are shown
   * too.
   */
  async check(isManual: boolean): Promise<void> {
    this.#isUserWaiting ||= isManual;
    if (!this.hasSource || this.#isChecking) return;
    this.#isChecking = true;
    try {
      const updater = await loadUpdater();
      const result = await updater.checkForUpdates();
      if (result?.isUpdateAvailable === true) {
        await result.downloadPromise;
        this.#announce(result.updateInfo.version, updater.autoDownload);
      } else if (this.#isUserWaiting) {
        this.#notify({
          title: 'Highwater is up to date',
          body: `Version ${app.getVersion()} is the latest.`,
          url: null,
        });
      }
    } catch (error) {
      const reason = errorMessage(error);
      if (this.#isUserWaiting) dialog.showErrorBox('Highwater could not check for updates', reason);
      else console.error('updates:', reason);
    } finally {
      this.#isChecking = false;
      this.#isUserWaiting = false;
    }
  }

  #announce(version: string, isDownloaded: boolean): void {
    if (isDownloaded) {
      this.#notify({ title: `Highwater ${version} is ready`, body: 'It will be installed when you quit.', url: null });
      return;
    }
    const url = findDownloadPageUrl(readFileSync(this.#configPath, 'utf8'));
    const advice = url === null ? 'Download and install the new version.' : 'Click to open the download page.';
    this.#notify({
      title: `Highwater ${version} is available`,
      body: `This build cannot update itself. ${advice}`,
      url,
    });
  }
}

/** Loads electron-updater on first use. */
async function loadUpdater(): Promise<AppUpdater> {
  const { autoUpdater } = await import('electron-updater');
  const canInstall = await canInstallUpdates();
  autoUpdater.autoDownload = canInstall;
  autoUpdater.autoInstallOnAppQuit = canInstall;
  autoUpdater.logger = null;
  // Every check gets the same updater, so replace the listener of the previous check.
  autoUpdater.removeAllListeners('appimage-filename-updated').on('appimage-filename-updated', followRenamedAppImage);
  return autoUpdater;
}
