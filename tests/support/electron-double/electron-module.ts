// Assembles the Electron test double, which is the module that `require('electron')` returns in tests.

import { EventEmitter } from 'node:events';
import { ElectronAppDouble } from './app.ts';
import { createBrowserWindowClass } from './browser-window.ts';
import { ChromiumHost } from './chromium-host.ts';
import { Menu } from './menu.ts';
import { net } from './net.ts';
import { createNativeUiDoubles } from './natives.ts';
import { ElectronProtocolDouble, ElectronSessionDouble } from './session.ts';

export function createElectronModuleDouble(options: { isPackaged: boolean; onReady: (debuggingPort: number) => void }) {
  const protocol = new ElectronProtocolDouble();
  const defaultSession = new ElectronSessionDouble();
  const ipcMain = new EventEmitter();
  const app = new ElectronAppDouble(options.isPackaged);
  const chromium = new ChromiumHost({ protocol, session: defaultSession, userDataDir: app.getPath('userData') });
  const BrowserWindow = createBrowserWindowClass({ app, chromium, ipcMain });
  const natives = createNativeUiDoubles();
  app.connect({ windows: () => BrowserWindow.getAllWindows(), closeBrowser: () => chromium.close() });
  Menu.quit = () => app.quit();
  Menu.closeWindow = () => BrowserWindow.getFocusedWindow()?.close();
  void chromium.open().then((debuggingPort) => {
    options.onReady(debuggingPort);
    app.becomeReady();
  });
  return {
    app,
    BrowserWindow,
    ipcMain,
    protocol,
    session: { defaultSession, fromPartition: () => defaultSession },
    Menu,
    net,
    ...natives,
  };
}
