// Exposes {request, subscribe} to the page, and nothing else, ever.

import { contextBridge, ipcRenderer } from 'electron';
import { ContractClient } from '../../main/contract/client.ts';
import type { HostMessage } from '../../main/contract/contract.ts';

const ipcChannel = 'highwater';

const client = new ContractClient(
  (message) => ipcRenderer.send(ipcChannel, message),
  // Only plain data crosses the context bridge whole: a refusal travels as an object, not as an Error.
  (refusal) => refusal,
);
ipcRenderer.on(ipcChannel, (_event, message: HostMessage) => client.receive(message));

contextBridge.exposeInMainWorld('highwater', { request: client.request, subscribe: client.subscribe });
