// Offers to start the default cluster on free ports if its usual ports are in use, for example by `highwater up` in a
// terminal.

import { app, dialog } from 'electron';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import { brokersMax } from '../../main/cluster/supervisor/topology.ts';
import { openApp, type AppOptions, type OpenedApp } from '../../main/host/app.ts';
import { findFreePortRange } from '../../main/host/workspaces/port-ranges.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';

/** Calls `openApp`, and offers free ports if the launch would start a cluster whose ports are in use. */
export async function openAppWithPortPrompt(
  options: AppOptions,
  startsCluster: (opened: OpenedApp) => boolean,
): Promise<OpenedApp> {
  const opened = await openApp(options);
  const error = opened.failure;
  if (!(error instanceof ClusterError) || error.code !== 'PORT_TAKEN' || !startsCluster(opened)) return opened;
  const port = await findFreePortRange(nodeRuntime().network, brokersMax, opened.workspaces.listPorts());
  await app.whenReady();
  const { response } = await dialog.showMessageBox({
    type: 'question',
    message: 'The cluster’s ports are in use',
    detail: `${error.message}.\n\nThe cluster can start on other ports. Its bootstrap address will then be 127.0.0.1:${port}.`,
    buttons: [`Start on port ${port}`, 'Leave it stopped'],
    defaultId: 0,
    cancelId: 1,
    noLink: true,
  });
  if (response !== 0) return opened;
  await opened.workspaces.close();
  return openApp({ ...options, engine: { ...options.engine, port } });
}
