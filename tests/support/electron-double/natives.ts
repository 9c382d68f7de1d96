// Test doubles of Electron's native UI modules, such as `dialog` and `Tray`. Tests can inspect their calls through
// `electron.double`.

import { EventEmitter } from 'node:events';
import { existsSync } from 'node:fs';
import { screenBounds } from './browser-window.ts';

type Box = { readonly message?: string; readonly detail?: string; readonly buttons?: readonly string[] };
type BoxResult = { readonly response: number; readonly checkboxChecked: boolean };

export function createNativeUiDoubles() {
  const errorBoxes: { title: string; content: string }[] = [];
  const opened: string[] = [];
  const trays: Tray[] = [];
  const notifications: Notification[] = [];
  const questions: { box: Box; hasParent: boolean; answer: (result: BoxResult) => void }[] = [];
  let clipboardText = '';

  class Tray extends EventEmitter {
    image: Image;
    toolTip = '';
    menu: unknown = null;
    isDestroyed = false;

    constructor(image: Image) {
      super();
      this.image = image;
      trays.push(this);
    }
    setImage(image: Image): void {
      this.image = image;
    }
    setToolTip(text: string): void {
      this.toolTip = text;
    }
    setContextMenu(menu: unknown): void {
      this.menu = menu;
    }
    destroy(): void {
      this.isDestroyed = true;
    }
  }

  class Notification extends EventEmitter {
    readonly title: string;
    readonly body: string;

    constructor(options: { title: string; body: string }) {
      super();
      this.title = options.title;
      this.body = options.body;
    }
    static isSupported(): boolean {
      return true;
    }
    show(): void {
      notifications.push(this);
    }
  }

  const dialog = {
    showErrorBox(title: string, content: string): void {
      errorBoxes.push({ title, content });
      console.error(`[error box] ${title}: ${content}`);
    },
    /** The returned promise stays pending until the test chooses a button. */
    showMessageBox(...given: [Box] | [unknown, Box]): Promise<BoxResult> {
      const box = (given[1] ?? given[0]) as Box;
      console.error(`[message box] ${box.message ?? ''}: ${box.detail ?? ''}`);
      return new Promise((resolve) => questions.push({ box, hasParent: given.length === 2, answer: resolve }));
    },
    showOpenDialog: () => Promise.resolve({ canceled: true, filePaths: [] }),
  };

  return {
    Tray,
    Notification,
    dialog,
    shell: {
      openExternal: (url: string) => Promise.resolve(void opened.push(url)),
      openPath: (path: string) => {
        opened.push(path);
        return Promise.resolve(existsSync(path) ? '' : 'no such file');
      },
    },
    clipboard: { writeText: (text: string) => void (clipboardText = text), readText: () => clipboardText },
    nativeImage: { createFromPath: (path: string): Image => ({ path, isEmpty: () => !existsSync(path) }) },
    screen: { getAllDisplays: () => [{ workArea: screenBounds }] },
    nativeTheme: { themeSource: 'system' },
    powerMonitor: new EventEmitter(),
    powerSaveBlocker: { start: () => 1, stop: () => true },
    /** A stub of Electron's built-in updater, to which electron-updater subscribes on macOS. */
    autoUpdater: new EventEmitter(),
    /**
     * The dialogs, notifications and other UI that the app has opened, for tests to inspect. This is not part of
     * Electron's API.
     */
    double: { errorBoxes, opened, trays, notifications, questions },
  };
}

type Image = { readonly path: string; isEmpty(): boolean };
