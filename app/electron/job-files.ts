// Gives the engine's jobs the files that the user chooses in the system's dialogs.

import { dirname, join } from 'node:path';
import { app, BrowserWindow, dialog, ipcMain, type SaveDialogOptions } from 'electron';
import * as v from 'valibot';
import type { JobFiles } from '../../main/records/jobs/files/job-files.ts';
import { isAppUrl } from './app-protocol.ts';
import { toSaveOptions } from './save-options.ts';

const sharedFileSchema = v.object({ fileId: v.string(), path: v.string(), size: v.number(), modifiedMs: v.number() });

export function connectFileDialogs(files: JobFiles): void {
  // Only the preload script can send on this channel.
  ipcMain.on('highwater-file', ({ senderFrame }, message: unknown) => {
    if (senderFrame === null || senderFrame.parent !== null || !isAppUrl(senderFrame.url)) return;
    const { success, output } = v.safeParse(sharedFileSchema, message);
    if (success) files.offer(output.fileId, output);
  });
  let lastDirectory: string | null = null;
  files.chooseExportPath = async (fileName, directory) => {
    const options: SaveDialogOptions = {
      ...toSaveOptions(fileName),
      defaultPath: join(directory ?? lastDirectory ?? app.getPath('downloads'), fileName),
      properties: ['createDirectory', 'showOverwriteConfirmation'],
    };
    const window = BrowserWindow.getFocusedWindow();
    const { canceled, filePath } = await (window === null
      ? dialog.showSaveDialog(options)
      : dialog.showSaveDialog(window, options));
    if (canceled) return null;
    lastDirectory = dirname(filePath);
    return filePath;
  };
}
