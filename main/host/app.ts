// Creates Highwater's backend for the web server and the Electron app. The backend manages all of the user's clusters.

import { checkBrokerConfigs } from '../cluster/supervisor/check-broker-configs.ts';
import { Engine } from './engine.ts';
import type { EngineOptions } from './engine-options.ts';
import { ExternalCluster } from './external-cluster.ts';
import { nodeProcesses } from '../runtime/node/node-processes.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { WorkspaceManager } from './workspaces/workspace-manager.ts';
import { readStartSources, withDroppedProject } from './start/start-sources.ts';
import { SavedConnectionGuard } from './saved-connection.ts';

export type AppOptions = {
  readonly engine: EngineOptions;
  /** The directory that contains the workspaces. */
  readonly root: string;
  readonly isRootEphemeral: boolean;
};

/**
 * Creates the workspace manager and the engine for the cluster that the app is launched with. Locks that cluster's
 * directory, but does not start its brokers. Throws ClusterError on failure.
 */
export async function prepareApp(options: AppOptions): Promise<{ workspaces: WorkspaceManager; engine: Engine }> {
  const { engine: first, root, isRootEphemeral } = options;
  const { brokerScript, dataDir, ephemeral = false } = first;
  const { disk } = nodeRuntime();
  const reopen = async (onEngineProgress?: EngineOptions['onEngineProgress'], wasDiscarded?: boolean) =>
    Engine.prepare({ ...(await readStartSources(disk, first, wasDiscarded)), onEngineProgress });
  const engine = await Engine.prepare(await withDroppedProject(disk, first)).catch((error: unknown) => {
    if (isRootEphemeral) nodeRuntime().disk.removeTree(root);
    throw error;
  });
  const workspaces = new WorkspaceManager({
    runtime: nodeRuntime(),
    processes: nodeProcesses(),
    root,
    isRootEphemeral,
    brokerScript,
    home: {
      dataDir,
      ephemeral,
      cluster: engine,
      reopen,
    },
    open: async ({ path, settings }, secrets, onEngineProgress) => {
      if (settings.kind === 'local')
        return Engine.prepare({ ...(await readStartSources(disk, { dataDir: path, brokerScript })), onEngineProgress });
      const saved = new SavedConnectionGuard(disk, path);
      return ExternalCluster.open({
        runtime: nodeRuntime(),
        settings,
        secrets,
        path,
        saved,
        expectedClusterId: saved.readClusterId(),
        keepsLagHistory: true,
        rehearsals: Engine.rehearsalServices(brokerScript),
      });
    },
    checkConfigs: checkBrokerConfigs,
  });
  return { workspaces, engine };
}
