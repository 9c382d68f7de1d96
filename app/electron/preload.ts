// Exposes `request`, `subscribe`, `shareFile` and `openProject` to the page. Nothing else may be exposed.

import { contextBridge, ipcRenderer, webUtils } from 'electron';
import { EngineApiClient } from '../../main/contract/client.ts';
import type { MessageFromEngine } from '../../main/contract/contract.ts';

const ipcChannel = 'highwater';

const client = new EngineApiClient(
  (message) => ipcRenderer.send(ipcChannel, message),
  // Reject a failed request with the plain error response instead of converting it to an Error, because the context
  // bridge drops an Error's custom properties.
  (refusal) => refusal,
  { isPaced: true },
);
ipcRenderer.on(ipcChannel, (_event, message: MessageFromEngine) => client.receive(message));

/**
 * Lets the engine read a file, and returns false if it is not on disk. Only a file that the user chose or dropped has a
 * path, so the page can never name a path of its own choosing.
 */
function shareFile(fileId: string, file: File): boolean {
  const path = webUtils.getPathForFile(file);
  if (path !== '') ipcRenderer.send('highwater-file', { fileId, path, size: file.size, modifiedMs: file.lastModified });
  return path !== '';
}

/** Opens a dropped project file or folder, and returns false if it is not on disk. With null, the user chooses a folder. */
function openProject(file: File | null): boolean {
  const path = file && webUtils.getPathForFile(file);
  if (path !== '') ipcRenderer.send('highwater-project', path);
  return path !== '';
}

const { request, subscribe } = client;
contextBridge.exposeInMainWorld('highwater', { request, subscribe, shareFile, openProject });
