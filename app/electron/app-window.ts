// One app window. It opens at its saved bounds, stays hidden until its page has rendered, and reloads the page after a
// renderer crash.

import { BrowserWindow, dialog, screen } from 'electron';
import { pageOrigin } from './app-protocol.ts';
import { afterFirstPaint } from './first-paint.ts';
import {
  windowPlacementToSave,
  defaultWindowSize,
  restoreWindowBounds,
  minWindowSize,
  type WindowPlacement,
} from './window-bounds.ts';

/**
 * A second renderer crash within this interval suggests a crash loop, so the app prompts the user before reloading
 * again.
 */
const crashIntervalMs = 30_000;

export type AppWindowOptions = {
  readonly preload: string;
  /** The page's URL hash, for example `#/@orders-dev/topics`. */
  readonly address: string;
  /** The saved bounds, or null to let the system position the window. */
  readonly placement: WindowPlacement | null;
  onClose(placement: WindowPlacement): void;
  onClosed(): void;
  onSessionEnd(): void;
};

export class AppWindow {
  readonly #window: BrowserWindow;
  #address: string;
  #crashedAtMs = -Infinity;

  constructor({ preload, address, placement, onClose, onClosed, onSessionEnd }: AppWindowOptions) {
    const bounds = restoreWindowBounds(
      placement,
      screen.getAllDisplays().map((display) => display.workArea),
    );
    const window = new BrowserWindow({
      ...defaultWindowSize,
      ...bounds,
      minWidth: minWindowSize.width,
      minHeight: minWindowSize.height,
      show: false,
      title: 'Highwater',
      backgroundColor: '#0d1117',
      webPreferences: {
        preload,
        contextIsolation: true,
        sandbox: true,
        nodeIntegration: false,
        webSecurity: true,
        webviewTag: false,
        navigateOnDragDrop: true,
        spellcheck: false,
      },
    });
    this.#window = window;
    this.#address = address;
    afterFirstPaint(window, () => {
      if (window.isDestroyed()) return;
      // maximize() also shows the window, so call it only after the page has rendered.
      if (placement?.maximized === true) window.maximize();
      window.show();
    });
    // The window title shows the cluster's status. Do not let the page's title overwrite it.
    window.on('page-title-updated', (event) => event.preventDefault());
    window.on('close', () => onClose(windowPlacementToSave(window, bounds)));
    window.on('closed', onClosed);
    // Windows is shutting down or logging out. Start quitting, but do not ask Windows to wait, because it would then
    // prompt the user.
    window.on('query-session-end', onSessionEnd);
    window.webContents.on('render-process-gone', (_event, details) => {
      if (details.reason !== 'clean-exit') this.#recover(window, details.reason);
    });
    this.#load(address);
  }

  get isFocused(): boolean {
    return this.#window.isFocused();
  }

  /**
   * The page's current URL hash. It is read from the page, because navigation inside the page does not involve the main
   * process.
   */
  get hash(): string {
    const url = this.#window.webContents.getURL();
    return url.startsWith(pageOrigin) ? new URL(url).hash : this.#address;
  }

  /** Brings the window to the front, and navigates to `address` unless it is null. */
  show(address: string | null): void {
    if (this.#window.isMinimized()) this.#window.restore();
    this.#window.show();
    this.#window.focus();
    // Only the hash changes, so the document is not reloaded and the page's router handles the navigation.
    if (address !== null) this.#load(address);
  }

  close(): void {
    this.#window.close();
  }

  setTitle(title: string): void {
    if (title !== this.#window.getTitle()) this.#window.setTitle(title);
  }

  #load(address: string): void {
    const window = this.#window;
    this.#address = address;
    window.loadURL(`${pageOrigin}/${address}`).catch((error: unknown) => {
      // A load is aborted by a newer navigation or by closing the window. Neither is an error.
      if (!window.isDestroyed() && !String(error).includes('ERR_ABORTED')) console.error('page:', error);
    });
  }

  #recover(window: BrowserWindow, reason: string): void {
    const nowMs = Date.now();
    const isRepeatCrash = nowMs - this.#crashedAtMs < crashIntervalMs;
    this.#crashedAtMs = nowMs;
    if (!isRepeatCrash) return window.webContents.reload();
    const question = {
      type: 'error' as const,
      message: 'The page crashed again',
      detail: `Reason: ${reason}. The brokers keep running.`,
      buttons: ['Reload', 'Close window'],
    };
    dialog
      .showMessageBox(window, question)
      .then(({ response }) => (response === 0 ? window.webContents.reload() : window.close()))
      .catch((error: unknown) => console.error(error));
  }
}
