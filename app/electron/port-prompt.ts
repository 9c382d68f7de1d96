// Offers to start the default cluster on free ports if its usual ports are in use, for example by `highwater up` in a
// terminal. A user who started the app from its icon has no other way to choose a port.

import { app, dialog } from 'electron';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import { brokersMax } from '../../main/cluster/supervisor/topology.ts';
import { prepareApp, type AppOptions } from '../../main/host/app.ts';
import { findFreePortRange } from '../../main/host/workspaces/port-ranges.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';

/**
 * Calls `prepareApp`, and offers free ports if the default cluster's ports are in use. Returns null if the user chooses
 * to quit.
 */
export async function prepareAppWithPortPrompt(
  options: AppOptions,
): Promise<Awaited<ReturnType<typeof prepareApp>> | null> {
  try {
    return await prepareApp(options);
  } catch (error) {
    if (!(error instanceof ClusterError) || error.code !== 'PORT_TAKEN') throw error;
    const port = await findFreePortRange(nodeRuntime().network, brokersMax, new Set());
    await app.whenReady();
    const { response } = await dialog.showMessageBox({
      type: 'question',
      message: 'The cluster’s ports are in use',
      detail: `${error.message}.\n\nThe cluster can start on other ports. Its bootstrap address will then be 127.0.0.1:${port}.`,
      buttons: [`Start on port ${port}`, 'Quit'],
      defaultId: 0,
      cancelId: 1,
      noLink: true,
    });
    return response === 0 ? prepareApp({ ...options, engine: { ...options.engine, port } }) : null;
  }
}
