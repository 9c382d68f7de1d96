// Exposes `request` and `subscribe` to the page. Nothing else may be exposed.

import { contextBridge, ipcRenderer } from 'electron';
import { ContractClient } from '../../main/contract/client.ts';
import type { HostMessage } from '../../main/contract/contract.ts';

const ipcChannel = 'highwater';

const client = new ContractClient(
  (message) => ipcRenderer.send(ipcChannel, message),
  // The context bridge drops the custom properties of an Error, so a failed request rejects with a plain object.
  (refusal) => refusal,
);
ipcRenderer.on(ipcChannel, (_event, message: HostMessage) => client.receive(message));

contextBridge.exposeInMainWorld('highwater', { request: client.request, subscribe: client.subscribe });
