// The app: the cluster that it was started with and all other workspaces. The browser and Electron shells host it.

import { checkBrokerConfigs } from './check-broker-configs.ts';
import { Engine, type EngineOptions } from './engine.ts';
import { ExternalCluster } from './external-cluster.ts';
import { nodeProcesses } from '../runtime/node/node-processes.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { Workspaces } from './workspaces/workspaces.ts';

export type AppOptions = {
  readonly engine: EngineOptions;
  /** The directory that contains the workspaces. */
  readonly root: string;
  readonly isRootEphemeral: boolean;
};

/** Locks the initial cluster's directory and prepares the app. Throws ClusterError on failure. */
export async function prepareApp(options: AppOptions): Promise<{ workspaces: Workspaces; engine: Engine }> {
  const { engine: first, root, isRootEphemeral } = options;
  const { brokerScript, dataDir, ephemeral = false } = first;
  const { advertise, onBrokerEnd } = first;
  const stays = {
    ...(advertise === undefined ? {} : { advertise }),
    ...(onBrokerEnd === undefined ? {} : { onBrokerEnd }),
  };
  const engine = await Engine.prepare(first).catch((error: unknown) => {
    if (isRootEphemeral) nodeRuntime().disk.removeTree(root);
    throw error;
  });
  const workspaces = new Workspaces({
    runtime: nodeRuntime(),
    processes: nodeProcesses(),
    root,
    isRootEphemeral,
    home: {
      dataDir,
      ephemeral,
      cluster: engine,
      // A persistent cluster reads its options from its directory when it is reopened. An ephemeral cluster's directory
      // has been deleted, so pass the original options again.
      reopen: () => Engine.prepare(ephemeral ? first : { ...stays, dataDir, brokerScript }),
    },
    open: ({ path, settings }, secrets) =>
      settings.kind === 'external'
        ? ExternalCluster.open({ runtime: nodeRuntime(), settings, secrets, path })
        : Engine.prepare({
            dataDir: path,
            brokerScript,
            ...(settings.advertise === undefined ? {} : { advertise: settings.advertise }),
          }),
    checkConfigs: checkBrokerConfigs,
  });
  return { workspaces, engine };
}
