// Serves the engine's API over Electron IPC, with the same messages as the WebSocket transport and one session per
// window. Only the main frame of the app's own page gets responses.

import { BrowserWindow, ipcMain, type IpcMainEvent, type WebContents } from 'electron';
import { openSession, type AppApi, type EngineSession } from '../../main/contract/host.ts';
import { trackWindowPresence } from '../window-presence.ts';

/** The IPC channel of the API, used in both directions. */
const ipcChannel = 'highwater';

/** Starts serving `app`. Messages from a page whose URL fails `isAppUrl` are ignored. */
export function serveApiOverIpc(app: AppApi, isAppUrl: (url: string) => boolean): void {
  const sessions = new Map<number, EngineSession>();
  ipcMain.on(ipcChannel, (event: IpcMainEvent, message: unknown) => {
    const { sender, senderFrame } = event;
    // Ignore destroyed frames, subframes and foreign pages. Even an error response would reveal information.
    if (senderFrame === null || senderFrame.parent !== null || !isAppUrl(senderFrame.url)) return;
    const session = sessions.get(sender.id) ?? open(sender);
    session.receive(message);
  });

  function open(sender: WebContents): EngineSession {
    const presence = trackWindowPresence(app);
    const stopWatching = watchVisibility(sender, presence.setVisible);
    const session = openSession(presence.api, (response) => {
      if (!sender.isDestroyed()) sender.send(ipcChannel, response);
    });
    sessions.set(sender.id, session);
    const close = () => {
      sender.off('destroyed', close);
      sender.off('render-process-gone', close);
      sender.off('did-start-navigation', leave);
      stopWatching();
      session.close();
      sessions.delete(sender.id);
    };
    // Close the session when the page reloads, because the new page knows nothing of the old subscriptions.
    const leave = (details: { readonly isMainFrame: boolean; readonly isSameDocument: boolean }) => {
      if (details.isMainFrame && !details.isSameDocument) close();
    };
    sender.on('destroyed', close);
    sender.on('render-process-gone', close);
    sender.on('did-start-navigation', leave);
    return session;
  }
}

/** Reports whether a page's window is visible, at once and after each change. Returns a function that ends the reports. */
function watchVisibility(page: WebContents, report: (isVisible: boolean) => void): () => void {
  const window = BrowserWindow.getAllWindows().find(({ webContents }) => webContents === page);
  if (window === undefined) return () => undefined;
  report(window.isVisible() && !window.isMinimized());
  // A window that returns to its maximized state may not emit `restore`, but it does get the focus.
  const visibilityByEvent = { show: true, restore: true, focus: true, hide: false, minimize: false };
  const events: NodeJS.EventEmitter = window;
  const removers = Object.entries(visibilityByEvent).map(([name, isVisible]) => {
    const listener = () => report(isVisible);
    events.on(name, listener);
    return () => events.off(name, listener);
  });
  return () => {
    for (const remove of removers) remove();
  };
}
