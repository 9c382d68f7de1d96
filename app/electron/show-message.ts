// Shows a message box on the app's focused window. Without a parent window, it blocks the main process on macOS.

import { app, BrowserWindow, dialog, type MessageBoxOptions, type MessageBoxReturnValue } from 'electron';

export function showMessage(options: MessageBoxOptions): Promise<MessageBoxReturnValue> {
  const window = BrowserWindow.getFocusedWindow() ?? (process.platform === 'darwin' ? showParent() : null);
  return window === null ? dialog.showMessageBox(options) : dialog.showMessageBox(window, options);
}

/** Brings a window to the front as a click in the Dock does, which opens one if the app is only in the tray. */
function showParent(): BrowserWindow | null {
  app.emit('activate');
  const window = BrowserWindow.getFocusedWindow() ?? BrowserWindow.getAllWindows()[0] ?? null;
  // A new window stays hidden until its page has rendered, and a hidden window cannot show a dialog.
  window?.show();
  return window;
}
